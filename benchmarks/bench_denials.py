"""Is a move read as on or as off, where a negation or a word of denying stands beside it? On made-up items.

    python benchmarks/bench_denials.py [--errors]

They are in tests/extraction, a file for each of SETS. Rules are made on the parts "dev"; the errors of the parts
"aside" are never shown. A move is "turned round" where it is on and read as refused, given up or denied, or the
reverse.
"""

from __future__ import annotations

import csv
from collections import Counter, defaultdict

from labelled import REGISTER, ROOT, Label, wants_errors

from mercato.evaluation.matching import same_claim
from mercato.extraction import RuleReader
from mercato.model import ENDS, Stage
from mercato.model.schema import claim_to_schema
from mercato.sources import document_from_text

DAY = "2027-01-02"
SETS = ("denials", "contrasts", "stock_clauses")
RIGHT, OTHER, TURNED, MISSED = VERDICTS = ("right", "another stage", "turned round", "not found")


def verdict_on(label: Label, reader: RuleReader) -> str:
    """One of VERDICTS."""
    text, wanted = label["text"].replace(r"\n", "\n\n"), Stage(label["stage"])
    claims = reader.read(document_from_text(text, key="item", date=DAY, language=label["language"]))
    stage = next((one.stage for one in claims if same_claim(label | {"kind": "move"}, claim_to_schema(one))), None)
    if stage is None:
        return MISSED
    return RIGHT if stage is wanted else OTHER if (stage in ENDS) is (wanted in ENDS) else TURNED


def print_table(name: str, reader: RuleReader, *, errors: bool) -> None:
    """The verdicts on one set by part, for the moves that are on and those that are off."""
    counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    with (ROOT / "tests" / "extraction" / f"{name}.csv").open(encoding="utf-8") as file:
        for label in csv.DictReader(file):
            verdict = verdict_on(label, reader)
            counts[label["part"], "off" if label["stage"] in ENDS else "on"][verdict] += 1
            if errors and label["part"] == "dev" and verdict != RIGHT:
                print(verdict, label["stage"], label["text"], sep=" | ")
    print(f"\n| {name.replace('_', ' ')} | the move is | {' | '.join(VERDICTS)} |\n|---|---|{'---:|' * len(VERDICTS)}")
    for (part, state), found in sorted(counts.items()):
        print(f"| {part} | {state} | {' | '.join(str(found[one]) for one in VERDICTS)} |")


def main() -> None:
    """Print a table for each set."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    for name in SETS:
        print_table(name, reader, errors=errors)


if __name__ == "__main__":
    main()
