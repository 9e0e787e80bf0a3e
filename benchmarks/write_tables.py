"""Runs the benchmarks that a page of the documentation names, and puts their tables into it.

    python benchmarks/write_tables.py docs/reading.md                     # all of them, half an hour
    python benchmarks/write_tables.py docs/reading.md bench_asides.py     # some

The line above such a table says whose it is: `<!-- table 2 of bench_damage.py -->`. `git diff` then shows what has
changed; the words around a table are yours to keep true.
"""

import argparse
import re
import subprocess
import sys
from pathlib import Path

_TABLE = r"(?:^\|.*\n)+"
_MARKED = re.compile(rf"(?P<mark>^<!-- table (?P<number>[1-9]) of (?P<name>\S+) -->\n){_TABLE}", re.MULTILINE)


def with_tables(page: str, name: str, printed: str) -> str:
    """The page with the tables that a benchmark has `printed`. Exits where one that the page asks for is missing."""
    tables: list[str] = re.findall(_TABLE, printed, re.MULTILINE)

    def renewed(old: re.Match[str]) -> str:
        if old["name"] != name:
            return old[0]
        if int(old["number"]) > len(tables):
            raise SystemExit(f"{name} printed no table {old['number']}. Mend the mark in the page.")
        return old["mark"] + tables[int(old["number"]) - 1]

    return _MARKED.sub(renewed, page)


def main() -> None:
    """Write the page after each benchmark, so that one that fails costs no other's work."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("page", type=Path)
    parser.add_argument("benchmarks", nargs="*", help="only these, by their file names")
    asked = parser.parse_args()
    named = sorted({found["name"] for found in _MARKED.finditer(asked.page.read_text("utf-8"))})
    if unknown := set(asked.benchmarks).difference(named):
        parser.error(f"{asked.page} has no table of {', '.join(sorted(unknown))}; it names {', '.join(named)}")
    failed = []
    for name in asked.benchmarks or named:
        print(name, file=sys.stderr)
        command = [sys.executable, str(Path(__file__).with_name(name))]
        run = subprocess.run(command, stdout=subprocess.PIPE, encoding="utf-8", check=False)
        if run.returncode:
            failed.append(name)
        else:
            asked.page.write_text(with_tables(asked.page.read_text("utf-8"), name, run.stdout), "utf-8")
    if failed:
        raise SystemExit(f"Failed, and their tables are as they were: {', '.join(failed)}.")


if __name__ == "__main__":
    main()
