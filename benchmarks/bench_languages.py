"""How fast is each language read, against English?

    python benchmarks/bench_languages.py

The texts are the held-out news of the corpus, which were written to one brief in all languages. The languages take
turns, and each counts with its best pass by processor time, so that a busy machine does not tilt the ratios.
"""

import time
from pathlib import Path

from mercato.evaluation.runner import corpus_sets
from mercato.extraction import RuleReader
from mercato.model import Document
from mercato.register import load_register

NEWS = Path(__file__).resolve().parents[1] / "corpus" / "held_out" / "news"
PASSES = 9


def main() -> None:
    """Print the time for 1,000 characters of each language."""
    (news,) = corpus_sets(NEWS)
    texts: dict[str, list[Document]] = {}
    for document in filter(None, map(news.document, news.gold)):
        texts.setdefault(str(document.language), []).append(document)
    reader = RuleReader(load_register(user=False))
    passes = [{code: _milliseconds(reader, some) for code, some in texts.items()} for _ in range(PASSES)]
    best = {code: min(one[code] for one in passes) for code in texts}
    for code, milliseconds in best.items():
        print(f"{code}: {milliseconds:.1f} ms for 1,000 characters, {milliseconds / best['en']:.2f} times English")


def _milliseconds(reader: RuleReader, documents: list[Document]) -> float:
    start = time.process_time()
    for document in documents:
        reader.read(document)
    return 1e6 * (time.process_time() - start) / sum(len(document.text) for document in documents)


if __name__ == "__main__":
    main()
