"""Is a move read as on or as off, where a negation or a word of denying stands beside it? On made-up items.

    python benchmarks/bench_denials.py [--errors]

They are in tests/extraction, a file for each of SETS. Rules are made on the parts "dev"; the errors of the parts
"aside" are never shown. A move is "turned round" where it is on and read as refused, given up or denied, or the
reverse. A last table tells who is credited with a denial, in refuted.csv.
"""

import csv
from collections import Counter, defaultdict

from labelled import REGISTER, ROOT, Label, wants_errors

from mercato.evaluation.matching import same_claim, same_outlet
from mercato.extraction import RuleReader
from mercato.model import ENDS, Claim, Stage
from mercato.model.schema import claim_to_schema
from mercato.sources import document_from_text

DAY = "2027-01-02"
SETS = ("denials", "contrasts", "stock_clauses")
RIGHT, OTHER, TURNED, MISSED = VERDICTS = ("right", "another stage", "turned round", "not found")


def claim_on(label: Label, reader: RuleReader) -> Claim | None:
    """The move of a row as its text is read."""
    text = label["text"].replace(r"\n", "\n\n")
    claims = reader.read(document_from_text(text, key="item", date=DAY, language=label["language"]))
    return next((one for one in claims if same_claim(label | {"kind": "move"}, claim_to_schema(one))), None)


def verdict_on(label: Label, reader: RuleReader) -> str:
    """One of VERDICTS."""
    claim, wanted = claim_on(label, reader), Stage(label["stage"])
    stage = claim and claim.stage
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


def print_sources(reader: RuleReader, *, errors: bool) -> None:
    """Of the moves that are read at their stage, how many are credited to who is contradicted, and to who says so."""
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    with (ROOT / "tests" / "extraction" / "refuted.csv").open(encoding="utf-8") as file:
        for label in csv.DictReader(file):
            claim = claim_on(label, reader)
            for column in ("refuted", "sources") if claim and claim.stage == label["stage"] else ():
                for name in filter(None, label[column].split(";")):
                    is_credited = claim is not None and any(same_outlet(name, one) for one in claim.attribution.sources)
                    counts[label["part"]].update({column: 1, f"{column} credited": is_credited})
                    if errors and label["part"] == "dev" and is_credited is (column == "refuted"):
                        print(column, name, label["text"], sep=" | ")
    print(
        "\n| part | outlets contradicted | credited all the same | true sources | credited |\n|---|---:|---:|---:|---:|"
    )
    for part, n in sorted(counts.items()):
        print(f"| {part} | {n['refuted']} | {n['refuted credited']} | {n['sources']} | {n['sources credited']} |")


def main() -> None:
    """Print a table for each set."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    for name in SETS:
        print_table(name, reader, errors=errors)
    print_sources(reader, errors=errors)


if __name__ == "__main__":
    main()
