"""Where a text names the outlet that had the news first and one that passed it on, which heads the chain?

    python benchmarks/bench_origins.py [--errors]

On the made-up items of tests/extraction/origins.csv. Rules are made on the part "dev"; the errors of the part "aside"
are never shown.
"""

import csv
from collections import Counter, defaultdict

from bench_denials import claim_on
from labelled import REGISTER, ROOT, Label, wants_errors

from mercato.evaluation.matching import same_outlet
from mercato.extraction import RuleReader
from mercato.model import Link

RIGHT, TURNED, ONE, NONE = VERDICTS = ("origin first", "relay first", "one of them", "no claim or no source")


def _is_called(link: Link, name: str) -> bool:
    return same_outlet(name, link.name) or any(one.id == link.id for one in REGISTER.outlets_called(name))


def verdict_on(label: Label, reader: RuleReader) -> str:
    """One of VERDICTS."""
    claim = claim_on(label, reader)
    chain = claim.attribution.chain if claim else ()
    origin, relay = (
        next((at for at, one in enumerate(chain) if _is_called(one, label[part])), None) for part in ("origin", "relay")
    )
    if origin is None or relay is None:
        return NONE if origin is relay else ONE
    return ONE if origin == relay else RIGHT if origin < relay else TURNED


def main() -> None:
    """Print the verdicts by part."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    with (ROOT / "tests" / "extraction" / "origins.csv").open(encoding="utf-8") as file:
        for label in csv.DictReader(file):
            verdict = verdict_on(label, reader)
            counts[label["part"]][verdict] += 1
            if errors and label["part"] == "dev" and verdict != RIGHT:
                print(verdict, label["text"], sep=" | ")
    print(f"| part | {' | '.join(VERDICTS)} |\n|---|{'---:|' * len(VERDICTS)}")
    for part, found in sorted(counts.items()):
        print(f"| {part} | {' | '.join(str(found[one]) for one in VERDICTS)} |")


if __name__ == "__main__":
    main()
