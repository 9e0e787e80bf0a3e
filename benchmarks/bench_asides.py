"""Does a plain sentence keep its claims when something that is no transfer news is put into it or beside it?

    python benchmarks/bench_asides.py [--errors]

Sentences and asides are in tests/extraction/asides.yaml. No labels are needed: the claims of the bare sentence are the
measure. Rules were made with these asides in view, so the table tells what is still wrong, not how often in real news.
A second table is of the sentences in stock_sentences.csv beside it; the errors of its part "aside" are never shown.
"""

import csv
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

import yaml
from labelled import REGISTER, ROOT, wants_errors

from mercato.engines.batches import Pace, claims_of, read_ahead
from mercato.extraction import RuleReader
from mercato.model import claims_to_row
from mercato.sources import document_from_text

FOLDER = ROOT / "tests" / "extraction"
KINDS = ("words", "names")
FIELDS = ("kind", "person", "to", "from", "club", "stage", "deal", "fee", "sources", "condition")
STEP = ("kind", "person", "to", "stage")  # a whole sentence may well name a source


def with_aside(sentence: str, place: str, aside: str) -> str:
    """The sentence with an aside at one of the places that the table knows."""
    bare = sentence.format("")
    return {
        "inside": sentence.format(f", {aside},").replace(",.", "."),
        "tail": f"{bare.removesuffix('.')} {aside}.".replace(" ,", ","),
        "before": f"{aside} {bare}",
        "behind": f"{bare} {aside}",
    }[place]


def readings(reader: RuleReader, texts: Sequence[str], language: str, fields: Sequence[str]) -> list[list[str]]:
    """For each text what its claims say, whatever their order."""
    documents = (document_from_text(text, key="aside", language=language, date="2025-07-10") for text in texts)
    found = (claims_to_row("aside", claims_of(read))["claims"] for _, read in read_ahead(reader, documents, Pace()))
    return [sorted(_said(claim, fields) for claim in claims) for claims in found]


def _said(claim: dict[str, Any], fields: Sequence[str]) -> str:
    return ", ".join(
        "on a condition" if name == "condition" else f"{name} {claim[name]}" for name in fields if claim[name]
    )


@dataclass(frozen=True, slots=True)
class Trial:
    """The plain sentences of a language, of whose claims these `fields` must not change."""

    reader: RuleReader
    language: str
    sentences: Sequence[str]
    fields: Sequence[str]

    def changed(self, asides: Sequence[tuple[str, str]], *, errors: bool) -> str:
        """The share of texts that are read otherwise, with each aside at its place in each sentence."""
        bare = readings(self.reader, [one.format("") for one in self.sentences], self.language, self.fields)
        texts = [with_aside(sentence, *aside) for aside in asides for sentence in self.sentences]
        found = zip(texts, readings(self.reader, texts, self.language, self.fields), bare * len(asides), strict=True)
        changed = [(text, claims) for text, claims, wanted in found if claims != wanted]
        for text, claims in changed if errors else ():
            print(text, *claims, sep="\n    ")
        return f"{len(changed) / len(texts):.2f} of {len(texts)}"


def main() -> None:
    """Print the share of texts whose claims are changed, by language and kind of aside."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    tables = yaml.safe_load((FOLDER / "asides.yaml").read_text(encoding="utf-8"))
    with (FOLDER / "stock_sentences.csv").open(encoding="utf-8") as file:
        stock = list(csv.DictReader(file))
    first = ["| language | changed by words | changed by names and sums |", "|---|---:|---:|"]
    second = ["| language | step changed, dev | step changed, aside |", "|---|---:|---:|"]
    for language, table in tables.items():
        trial = Trial(reader, language, table["sentences"], FIELDS)
        kinds = ([(place, aside) for place, some in table[kind].items() for aside in some] for kind in KINDS)
        first.append(f"| {language} | {' | '.join(trial.changed(asides, errors=errors) for asides in kinds)} |")
        trial, cells = replace(trial, fields=STEP), []
        for part in ("dev", "aside"):
            behind = [("behind", row["text"]) for row in stock if (row["language"], row["part"]) == (language, part)]
            cells.append(trial.changed(behind, errors=errors and part == "dev"))
        second.append(f"| {language} | {' | '.join(cells)} |")
    print(*first, "", *second, sep="\n")


if __name__ == "__main__":
    main()
