"""Is a claim filed under the window that its text means? On real reports retold, in six languages.

    python benchmarks/bench_windows.py [--errors]

The labels are in tests/extraction/windows.csv; windows_short.csv has made-up items of which most tell a time, and
windows_january.csv made-up articles of January on moves for the summer or for the winter. Rules are made on the parts
"dev"; the errors of the parts "aside" are never shown. Claims that the reader doesn't find are not counted.
"By the day" is what comes of heeding no word of time.
"""

from __future__ import annotations

import csv
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from itertools import groupby
from typing import NamedTuple

from labelled import REGISTER, ROOT, made_up, wants_errors

from mercato.evaluation.matching import same_claim
from mercato.evaluation.runner import corpus_sets
from mercato.extraction import RuleReader
from mercato.model import Claim, Document
from mercato.model.schema import claim_to_schema
from mercato.rumours.entries import EntryMaker
from mercato.rumours.names import Names

LABELS = ROOT / "tests" / "extraction" / "windows.csv"


class Filed(NamedTuple):
    """A labelled claim with the window that it `got`, and the one that its day alone would give."""

    label: dict[str, str]
    document: Document
    claim: Claim
    got: str
    by_day: str


def filed() -> Iterator[Filed]:
    """Every labelled claim that the reader finds."""
    reader, maker = RuleReader(REGISTER), EntryMaker(Names(REGISTER))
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
    for name in ("windows_short.csv", "windows_january.csv"):
        for label, document, claim in made_up(name, reader):
            if claim:
                day = date.fromisoformat(label["day"])
                windows = maker.window(claim, day), maker.window(replace(claim, when=None), day)
                yield Filed(label, document, claim, *windows)


def main() -> None:
    """Print the share that is filed rightly, by part and language."""
    errors = wants_errors(__doc__)
    groups: dict[tuple[str, str], list[Filed]] = defaultdict(list)
    for one in filed():
        groups[one.label["part"], "all"].append(one)
        groups[one.label["part"], str(one.document.language)].append(one)
        if errors and one.label["part"].endswith("dev") and one.got != one.label["window"]:
            print(*one.label.values(), f"got {one.got}", one.claim.when and one.claim.when.text, sep=" | ")
    print("| part | language | claims | right | by the day |\n|---|---|---:|---:|---:|")
    for (part, language), group in sorted(groups.items()):
        right = sum(one.got == one.label["window"] for one in group) / len(group)
        by_day = sum(one.by_day == one.label["window"] for one in group) / len(group)
        print(f"| {part} | {language} | {len(group):,} | {right:.3f} | {by_day:.3f} |")


if __name__ == "__main__":
    main()
