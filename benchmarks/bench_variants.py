"""Are the texts kept aside still read when their form changes and their news doesn't?

    python benchmarks/bench_variants.py

The changes are those of `mercato.evaluation.network.variants` (tests of invariance: Ribeiro and others, 2020). Training
makes the same changes to other texts, so this shows whether they were learned, not how other changes would be borne.
"""

import argparse
import sys
from collections.abc import Iterator
from pathlib import Path
from random import Random

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from mercato.evaluation.network.fitting import lessons_of  # noqa: E402
from mercato.evaluation.network.variants import VARIANTS, Text  # noqa: E402
from mercato.evaluation.runner import GoldSet, evaluate_set, gold_folder_sets  # noqa: E402
from mercato.extraction import RuleReader  # noqa: E402
from mercato.register import load_register  # noqa: E402

FIGURES = ("move pairs", "stage", "sources", "silent")


def kept_aside(reader: RuleReader) -> Iterator[Text]:
    """Our own texts that training never sees."""
    for some in gold_folder_sets(ROOT / "corpus" / "held_out", None):
        pairs = ((text.document, text.gold) for text in some.texts())
        yield from (lesson.text for lesson in lessons_of(pairs, reader))


def main() -> None:
    """Print a row for the short texts as they are, and one for each change."""
    argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter).parse_args()
    reader = RuleReader(load_register(user=False))
    texts = list(kept_aside(reader))
    sets = {name: list(make(texts, Random(name))) for name, make in VARIANTS.items()}
    print("| | texts | person and destination, F1 | stage | sources, F1 | left alone |\n|---|" + "---:|" * 5)
    for name, some in {"short texts, unchanged": [text for text in texts if text.is_short], **sets}.items():
        gold = {str(at): list(one.gold) for at, one in enumerate(some)}
        documents = {str(at): one.document for at, one in enumerate(some)}
        figures = evaluate_set(GoldSet(name, gold, "", documents.get), reader).report.figures()
        if not any(gold.values()):  # without a claim there is no F1
            figures = {"silent": figures["silent"]}
        cells = " | ".join(f"{figures[figure]:.2f}" if figure in figures else "" for figure in FIGURES)
        print(f"| {name} | {len(some):,} | {cells} |")


if __name__ == "__main__":
    main()
