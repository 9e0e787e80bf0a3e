"""Where a text names the outlet that had the news first and one that passed it on, which heads the chain?

    python benchmarks/bench_origins.py

On the made-up items of tests/extraction/origins.csv. No rule is made on them, so their errors are never shown.
"""

from __future__ import annotations

import csv
from collections import Counter, defaultdict

from bench_denials import claim_on
from labelled import REGISTER, ROOT, Label

from mercato.evaluation.matching import same_outlet
from mercato.extraction import RuleReader

RIGHT, TURNED, ONE, NONE = VERDICTS = ("origin first", "relay first", "one of them", "no claim or no source")


def verdict_on(label: Label, reader: RuleReader) -> str:
    """One of VERDICTS."""
    claim = claim_on(label, reader)
    sources = claim.attribution.sources if claim else ()
    origin, relay = (
        next((at for at, one in enumerate(sources) if same_outlet(label[part], one)), None)
        for part in ("origin", "relay")
    )
    if origin is None or relay is None:
        return NONE if origin is relay else ONE
    return RIGHT if origin <= relay else TURNED


def main() -> None:
    """Print the verdicts by language."""
    reader = RuleReader(REGISTER)
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    with (ROOT / "tests" / "extraction" / "origins.csv").open(encoding="utf-8") as file:
        for label in csv.DictReader(file):
            verdict = verdict_on(label, reader)
            counts["all"][verdict] += 1
            counts[label["language"]][verdict] += 1
    print(f"| language | {' | '.join(VERDICTS)} |\n|---|{'---:|' * len(VERDICTS)}")
    for language, found in sorted(counts.items()):
        print(f"| {language} | {' | '.join(str(found[one]) for one in VERDICTS)} |")


if __name__ == "__main__":
    main()
