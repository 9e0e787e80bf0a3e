"""Labels on the claims of annotated texts, beside what the reader makes of those claims."""

import argparse
import csv
from collections import Counter
from collections.abc import Iterator, Mapping
from itertools import groupby
from pathlib import Path

from mercato.engines.batches import Reader
from mercato.evaluation.matching import same_claim
from mercato.evaluation.runner import corpus_sets
from mercato.extraction import RuleReader
from mercato.model import Claim, Document
from mercato.model.schema import claim_to_schema
from mercato.register import load_register

ROOT = Path(__file__).resolve().parents[1]
PARTS = {"dev": ROOT / "retold" / "reports", "aside": ROOT / "retold" / "held_out" / "reports"}
FOLDERS = {**PARTS, "chains": ROOT / "corpus" / "held_out" / "chains"}
REGISTER = load_register(user=False)
Label = dict[str, str]


def wants_errors(description: str) -> bool:
    """Whether the command line asks for the errors of the part that rules are made on."""
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--errors", action="store_true", help="show what is wrong in the part dev")
    return bool(parser.parse_args().errors)


def labelled(name: str, part: str, reader: Reader | None = None) -> Iterator[tuple[Label, Document, Claim]]:
    """Every claim of a part that the reader finds, with its row of a table in tests/extraction."""
    reader, path = reader or RuleReader(REGISTER), ROOT / "tests" / "extraction" / name
    (reports,) = corpus_sets(FOLDERS[part])
    with path.open(encoding="utf-8") as file:
        rows = [label for label in csv.DictReader(file) if label["part"] == part]
    for text, labels in groupby(rows, key=lambda label: label["text"]):
        document = reports.document(text)
        if document is None:
            raise SystemExit(f"{path}: {text} is no text of {FOLDERS[part]}.")
        claims = reader.read(document)
        for label in labels:
            if claim := next((c for c in claims if same_claim(label, claim_to_schema(c))), None):
                yield label, document, claim


def print_shares(what: str, counts: Mapping[tuple[str, str], Counter[str]]) -> None:
    """A row for each part and kind of label, of which so many are "labelled", "told" and "right"."""
    print(f"| part | {what} | labelled | told | precision | recall |\n|---|---|---:|---:|---:|---:|")
    for (part, kind), n in counts.items():
        shares = " | ".join(f"{n['right'] / n[of]:.2f}" if n[of] else "" for of in ("told", "labelled"))
        print(f"| {part} | {kind} | {n['labelled']} | {n['told']} | {shares} |")
