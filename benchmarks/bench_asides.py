"""Does a plain sentence keep its claims when something that is no transfer news is put into it or beside it?

    python benchmarks/bench_asides.py [--errors]

Sentences and asides are in tests/extraction/asides.yaml. No labels are needed: the claims of the bare sentence are the
measure. Rules were made with these asides in view, so the table tells what is still wrong, not how often in real news.
"""

from collections.abc import Sequence
from typing import Any

import yaml
from labelled import REGISTER, ROOT, wants_errors

from mercato.engines.batches import Pace, claims_of, read_ahead
from mercato.extraction import RuleReader
from mercato.model import claims_to_row
from mercato.sources import document_from_text

KINDS = ("words", "names")
FIELDS = ("kind", "person", "to", "from", "club", "stage", "deal", "fee", "sources")


def with_aside(sentence: str, place: str, aside: str) -> str:
    """The sentence with an aside at one of the places that the table knows."""
    bare = sentence.format("")
    return {
        "inside": sentence.format(f", {aside},").replace(",.", "."),
        "tail": f"{bare.removesuffix('.')} {aside}.".replace(" ,", ","),
        "before": f"{aside} {bare}",
        "behind": f"{bare} {aside}",
    }[place]


def readings(reader: RuleReader, texts: Sequence[str], language: str) -> list[list[str]]:
    """For each text what its claims say, whatever their order."""
    documents = (document_from_text(text, key="aside", language=language, date="2025-07-10") for text in texts)
    found = (claims_of(read) for _, read in read_ahead(reader, documents, Pace()))
    return [sorted(map(_said, claims_to_row("aside", claims)["claims"])) for claims in found]


def _said(claim: dict[str, Any]) -> str:
    told = [f"{name} {claim[name]}" for name in FIELDS if claim[name]]
    return ", ".join([*told, "on a condition"] if claim["condition"] else told)


def main() -> None:
    """Print the share of texts whose claims are changed, by language and kind of aside."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    tables = yaml.safe_load((ROOT / "tests" / "extraction" / "asides.yaml").read_text(encoding="utf-8"))
    rows = []
    for language, table in tables.items():
        sentences, cells = table["sentences"], [language]
        bare = readings(reader, [sentence.format("") for sentence in sentences], language)
        for kind in KINDS:
            asides = [(place, aside) for place, some in table[kind].items() for aside in some]
            texts = [with_aside(sentence, *aside) for aside in asides for sentence in sentences]
            found = zip(texts, readings(reader, texts, language), bare * len(asides), strict=True)
            changed = [(text, claims) for text, claims, wanted in found if claims != wanted]
            cells.append(f"{len(changed) / len(texts):.2f} of {len(texts)}")
            for text, claims in changed if errors else ():
                print(text, *claims, sep="\n    ")
        rows.append(f"| {' | '.join(cells)} |")
    print("| language | changed by words | changed by names and sums |\n|---|---:|---:|", *rows, sep="\n")


if __name__ == "__main__":
    main()
