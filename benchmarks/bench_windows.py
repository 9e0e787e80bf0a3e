"""Is a claim filed under the window that its text means? On real reports retold, in six languages.

    python benchmarks/bench_windows.py [--errors]

The labels are in tests/extraction/windows.csv; windows_short.csv has made-up items of which most tell a time. Rules are
made on the parts "dev"; the errors of the parts "aside" are never shown. Claims that the reader doesn't find are not
counted. "By the day" is what comes of heeding no word of time.
"""

import argparse
import csv
import sys
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from mercato.evaluation.matching import same_claim  # noqa: E402
from mercato.evaluation.runner import corpus_sets  # noqa: E402
from mercato.extraction import RuleReader  # noqa: E402
from mercato.model import Claim, Document  # noqa: E402
from mercato.model.schema import claim_to_schema  # noqa: E402
from mercato.register import load_register  # noqa: E402
from mercato.rumours.entries import EntryMaker  # noqa: E402
from mercato.rumours.names import Names  # noqa: E402
from mercato.sources import document_from_text  # noqa: E402

LABELS = ROOT / "tests" / "extraction" / "windows.csv"
PARTS = {
    "dev": "that the rules were made on",
    "aside": "kept aside",
    "short dev": "short items that the rules were made on",
    "short aside": "short items kept aside",
}


class Filed(NamedTuple):
    """A labelled claim with the window that it `got`, and the one that its day alone would give."""

    label: dict[str, str]
    document: Document
    claim: Claim
    got: str
    by_day: str


def filed() -> Iterator[Filed]:
    """Every labelled claim that the reader finds."""
    register = load_register(user=False)
    reader, maker = RuleReader(register), EntryMaker(Names(register))
    (reports,) = corpus_sets(ROOT / "retold" / "reports")
    with LABELS.open(encoding="utf-8") as file:
        for text, labels in groupby(csv.DictReader(file), key=lambda label: label["text"]):
            document = reports.document(text)
            if document is None or document.published is None:
                raise SystemExit(f"{LABELS}: {text} is no dated text of retold/reports.")
            claims, day = reader.read(document), document.published.day
            for label in labels:
                wanted = {"kind": "move" if label["to"] else "exit", "person": label["person"], "to": label["to"]}
                if claim := next((c for c in claims if same_claim(wanted, claim_to_schema(c))), None):
                    by_day = maker.window(replace(claim, when=None), day)
                    yield Filed(label, document, claim, maker.window(claim, day), by_day)
    with LABELS.with_name("windows_short.csv").open(encoding="utf-8") as file:
        for label in csv.DictReader(file):
            document = document_from_text(label["text"], key="item", date=label["day"], language=label["language"])
            moves = (claim for claim in reader.read(document) if claim.to)
            if claim := next((c for c in moves if _goes_to(c, label["to"])), None):
                day = date.fromisoformat(label["day"])
                windows = maker.window(claim, day), maker.window(replace(claim, when=None), day)
                yield Filed(label, document, claim, *windows)


def _goes_to(claim: Claim, club: str) -> bool:
    said = claim_to_schema(claim)
    return same_claim({**said, "to": club}, said)


def main() -> None:
    """Print the share that is filed rightly, by part and language."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--errors", action="store_true", help="show what is wrong in the part dev")
    options = parser.parse_args()
    groups: dict[tuple[str, str], list[Filed]] = defaultdict(list)
    for one in filed():
        groups[one.label["part"], "all"].append(one)
        groups[one.label["part"], str(one.document.language)].append(one)
        if options.errors and one.label["part"].endswith("dev") and one.got != one.label["window"]:
            print(*one.label.values(), f"got {one.got}", one.claim.when and one.claim.when.text, sep=" | ")
    print("| labels | claims | right | by the day of the text alone |\n|---|---:|---:|---:|")
    for part, title in PARTS.items():
        print(f"| {title} | {_cells(groups.pop((part, 'all')))} |")
    print("\n| part | language | claims | right | by the day |\n|---|---|---:|---:|---:|")
    for (part, language), group in sorted(groups.items()):
        print(f"| {part} | {language} | {_cells(group)} |")


def _cells(group: list[Filed]) -> str:
    right = sum(one.got == one.label["window"] for one in group) / len(group)
    by_day = sum(one.by_day == one.label["window"] for one in group) / len(group)
    return f"{len(group):,} | {right:.3f} | {by_day:.3f}"


if __name__ == "__main__":
    main()
