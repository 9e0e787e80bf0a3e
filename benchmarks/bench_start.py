"""How long does somebody wait for a command that has little to do? Most of that is loading, not reading.

    python benchmarks/bench_start.py [--against CHECKOUT]

Each command is a new process in an empty home. They take turns, and each counts with the median of its runs by the
clock. `--against` runs those of another checkout between ours: the machine changes too much to compare two runs.
"""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from pathlib import Path
from statistics import median

ROOT = Path(__file__).resolve().parents[1]
RUNS = 7
ARTICLE = "mercato/samples/documents/perin-1.txt"
COMMANDS = {"--help": ["--help"], "extract ARTICLE": ["extract", ARTICLE], "demo": ["demo"]}


def main() -> None:
    """Measure and print."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", type=Path, metavar="CHECKOUT", help="the folder of another version")
    against = parser.parse_args().against
    if against and not (against / "mercato" / "__main__.py").is_file():
        parser.error(f"{against} is no checkout of mercato; make one with `git worktree add`")
    seconds = _measured([ROOT, against] if against else [ROOT])
    print("| mercato | seconds | times `--help` |" + (" times the other checkout |" if against else ""))
    print("|---|---:|---:|" + ("---:|" if against else ""))
    for name in COMMANDS:
        ours = seconds[name, ROOT]
        beside = f" {ours / seconds[name, against]:.2f} |" if against else ""
        print(f"| `{name}` | {ours:.1f} | {ours / seconds['--help', ROOT]:.0f} |{beside}")


def _measured(checkouts: list[Path]) -> dict[tuple[str, Path], float]:
    """The first run of each does not count: it compiles the modules, as installing does."""
    runs: dict[tuple[str, Path], list[float]] = defaultdict(list)
    with tempfile.TemporaryDirectory() as home:
        settings = {"PATH": os.defpath, "HOME": home, "PYTHONPYCACHEPREFIX": home}
        for _ in range(1 + RUNS):
            for name, arguments in COMMANDS.items():
                for checkout in checkouts:
                    command, start = [sys.executable, "-m", "mercato", *arguments], time.perf_counter()
                    subprocess.run(command, cwd=checkout, env=settings, capture_output=True, check=True)
                    runs[name, checkout].append(time.perf_counter() - start)
    return {key: median(some[1:]) for key, some in runs.items()}


if __name__ == "__main__":
    main()
