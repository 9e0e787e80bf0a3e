"""Does a headline keep its claims when stock words are hung on it: "...: the details", "...; veja valores"?

    python benchmarks/bench_tails.py [--errors]

The headlines are real ones retold (retold/feeds), the tails are in tests/extraction/tails.csv. No labels are needed:
the claims of the bare headline are the measure. The errors of the part "aside" are never shown.
"""

import csv
from collections import defaultdict
from collections.abc import Sequence

from bench_asides import STEP, readings
from labelled import REGISTER, ROOT, wants_errors

from mercato.evaluation.runner import corpus_sets
from mercato.extraction import RuleReader

HEADLINES = 30  # of each language
PARTS = ("dev", "aside")


def headlines() -> dict[str, list[str]]:
    """By language some with news and without a tail of their own, from all through its file."""
    (feeds,) = corpus_sets(ROOT / "retold" / "feeds")
    found = defaultdict(list)
    for one in feeds.texts():
        text = one.document.text
        if one.gold and text[-1].isalnum() and not set(text) & set("\n:;"):
            found[one.document.language or "en"].append(text)
    return {language: some[:: len(some) // HEADLINES][:HEADLINES] for language, some in found.items()}


def changes(reader: RuleReader, language: str, bare: Sequence[str], forms: Sequence[str]) -> dict[str, int]:
    """For each form, how many of the headlines are read otherwise in it."""
    before = readings(reader, bare, language, STEP)
    dressed = {form: readings(reader, [form.format(one) for one in bare], language, STEP) for form in forms}
    return {
        form: sum(one != other for one, other in zip(before, after, strict=True)) for form, after in dressed.items()
    }


def main() -> None:
    """A row for each language."""
    shows_errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    with (ROOT / "tests" / "extraction" / "tails.csv").open(encoding="utf-8", newline="") as file:
        rows = list(csv.DictReader(file))
    print("| language | step changed, dev | step changed, aside |\n|---|---:|---:|")
    for language, bare in headlines().items():
        cells = []
        for part in PARTS:
            forms = [row["form"] for row in rows if (row["part"], row["language"]) == (part, language)]
            changed = changes(reader, language, bare, forms)
            cells.append(f"{sum(changed.values()) / (len(forms) * len(bare)):.2f} of {len(forms) * len(bare)}")
            for form, count in changed.items() if shows_errors and part == "dev" else ():
                print(f"{count} of {len(bare)} changed: {form}\n" if count else "", end="")
        print(f"| {language} | {' | '.join(cells)} |")


if __name__ == "__main__":
    main()
