"""Does a claim rest on the words that a careful reader would quote? On the real reports retold that are kept aside.

    python benchmarks/bench_evidence.py

Asked are the claims that are found at the right stage. Their words are those for the stage, else those for the step.
They *meet* the annotation if they overlap one of its rationales, which a whole sentence does easily; *overlap* is the
F1 of their characters with the rationale that fits best (DeYoung and others, 2020).
"""

import argparse
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from statistics import mean

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from mercato.evaluation.corpus import rationales  # noqa: E402
from mercato.evaluation.matching import same_claim  # noqa: E402
from mercato.evaluation.runner import GoldSet, corpus_sets  # noqa: E402
from mercato.extraction import RuleReader  # noqa: E402
from mercato.model import Claim  # noqa: E402
from mercato.model.schema import claim_to_schema  # noqa: E402
from mercato.register import load_register  # noqa: E402


def overlap(claim: Claim, start: int, end: int) -> float:
    """The F1 of a claim's words with the characters from `start` to `end`."""
    words = claim.wording
    assert words is not None
    return 2 * max(min(end, words.end) - max(start, words.start), 0) / (end - start + len(words.text))


def overlaps(annotated: GoldSet, reader: RuleReader) -> Iterator[tuple[str, float]]:
    """The language and the overlap of each claim that is asked."""
    for _, document, gold in annotated.texts():
        for claim in (claim for claim in reader.read(document) if claim.stage):
            row = claim_to_schema(claim)
            twin = next((one for one in gold if one["stage"] == claim.stage and same_claim(one, row)), {})
            if places := rationales(twin, document.text):
                yield str(document.language), max(overlap(claim, *place) for place in places)


def main() -> None:
    """Print a row for all claims, and one for each language."""
    argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter).parse_args()
    (reports,) = corpus_sets(ROOT / "retold" / "held_out" / "reports")
    groups = defaultdict(list)
    for language, share in overlaps(reports, RuleReader(load_register(user=False))):
        groups["all"].append(share)
        groups[language].append(share)
    print("| language | claims | meet | overlap |\n|---|---:|---:|---:|")
    for language, shares in sorted(groups.items()):
        print(f"| {language} | {len(shares):,} | {mean(map(bool, shares)):.2f} | {mean(shares):.2f} |")


if __name__ == "__main__":
    main()
