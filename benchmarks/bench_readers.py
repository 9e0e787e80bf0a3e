"""The three readers side by side on real reports retold, and beside them a second annotator.

    python benchmarks/bench_readers.py [--docs docs/model-reader.md]

No model is asked: its answers were recorded once, and go through the reader's checks as any would.
"""

import argparse
import sys
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from bench_quality import FIGURES, figures_of
from bench_reading import write_into
from bench_speakers import judged
from bench_terms import counted
from labelled import PARTS, REGISTER, labelled

from mercato.engines.batches import Reader
from mercato.evaluation.corpus import load_corpus
from mercato.evaluation.runner import Result, corpus_sets, evaluate_set
from mercato.evaluation.scoring import Report, score
from mercato.evaluation.term_labels import labelled_texts
from mercato.extraction import RuleReader
from mercato.extraction.asked import CombinedReader
from tests.extraction.replay import RECORDED, replaying

SHOWN = ("move pairs", "all claims", "stage", "from", "deal", "fee", "conditions", "sources")
SECOND = "a second annotator"


def _row(title: str, cells: Mapping[str, str]) -> str:
    return f"| {title} | {' | '.join(cells.get(name, '') for name in ('rules', 'combined', 'model', SECOND))} |"


def _terms(reader: Reader) -> str:
    texts = (text for text in labelled_texts(PARTS["aside"].parent) if text.terms)
    return _shares(sum((one for text in texts for one in counted(text, reader).values()), Counter()))


def _speakers(reader: Reader) -> str:
    count: Counter[str] = Counter()
    for label, _, claim in labelled("speakers.csv", "aside", reader):
        for _, wanted, told, right in judged(label, claim):
            count.update(labelled=wanted, told=told, right=right)
    return _shares(count)


def _shares(count: Counter[str]) -> str:
    return f"{count['right'] / count['told']:.2f}, {count['right'] / count['labelled']:.2f}"


def _table(results: Mapping[str, Result], second: Report) -> Iterator[str]:
    reports = {name: result.report for name, result in results.items()} | {SECOND: second}
    yield _row(f"{second.texts} texts, {second.move_pairs.gold:,} moves", {name: name for name in reports})
    yield "|---|" + "---:|" * len(reports)
    for figure in SHOWN:
        yield _row(FIGURES[figure], {name: f"{figures_of(one)[figure]:.2f}" for name, one in reports.items()})
    for figure in ("move pairs", "stage"):
        least = {name: min(one.figures()[figure] for one in r.by_language.values()) for name, r in results.items()}
        yield _row(f"{FIGURES[figure]}, in the worst language", {name: f"{one:.2f}" for name, one in least.items()})


def main() -> None:
    """Measure and print."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--docs", type=Path, help="a page to put the table into")
    docs = parser.parse_args().docs
    (reports,) = corpus_sets(PARTS["aside"])
    documents = {id_: document for id_ in reports.gold if (document := reports.document(id_))}
    models = {name: replaying("reports.jsonl", documents, REGISTER) for name in ("combined", "model")}
    readers: dict[str, Reader] = {
        "rules": RuleReader(REGISTER),
        "combined": CombinedReader(RuleReader(REGISTER, threshold=0.0), models["combined"]),
        "model": models["model"],
    }
    results = {name: evaluate_set(reports, reader) for name, reader in readers.items()}
    asked = {name: f"{model.tally.asked / len(documents):.2f}" for name, model in models.items()}
    second = {text.id: text.claims for text in load_corpus(RECORDED / "second_annotation.txt")}
    lines = [
        *_table(results, score(reports.gold, second)),
        _row("further terms: precision, recall", {name: _terms(reader) for name, reader in readers.items()}),
        _row("voices and unnamed sources: the same", {name: _speakers(reader) for name, reader in readers.items()}),
        _row("share of the texts that is asked about", asked),
    ]
    print("\n".join(lines))
    if docs:
        write_into(docs, lines)


if __name__ == "__main__":
    main()
