"""Labels of the further terms of deals: a table `terms.csv` in a folder of annotated texts. See `docs/corpus.md`."""

import csv
import math
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from mercato.errors import DataFileError
from mercato.evaluation.matching import ClaimRow, fold, same_claim
from mercato.evaluation.runner import corpus_sets
from mercato.model import Claim, Document, Money
from mercato.model.schema import claim_to_schema

LABELS = "terms.csv"
COLUMNS = ("length", "ends", "wage", "add_ons", "purchase", "sell_on")
ON_PAY = "terms"
ON_SUMS = "sums"
"""Sorts of texts that are written about pay and other sums: in them every sum that no claim has is no price."""

Values = Mapping[str, float]
"""The value of each term that a claim has."""


class LabelledText(NamedTuple):
    """An annotated text, with the terms of each of its claims; `terms` is None where the table doesn't name it."""

    document: Document
    claims: Sequence[ClaimRow]
    terms: Sequence[Values] | None
    sort: str

    @property
    def story(self) -> str:
        """The surname that its first claim is about: texts on one person are kept aside together."""
        return fold(self.claims[0]["person"]).rpartition(" ")[2]

    def wanted(self, found: Sequence[Claim]) -> dict[int, Values]:
        """The terms that some claims should have, by their place; nothing for one that is not annotated."""
        rows = [claim_to_schema(claim) for claim in found]
        twins = [[at for at, row in enumerate(rows) if same_claim(gold, row)] for gold in self.claims]
        return {some[0]: values for some, values in zip(twins, self.terms or (), strict=False) if some}

    def is_no_price(self, sum_: Money) -> bool | None:
        """Whether a sum of the text is neither the price of a claim nor part of one; None where no label tells."""
        fees = [claim["fee"] for claim in self.claims if claim["fee"]]
        prices = [amount for fee in fees for amount in (fee["low"], fee["high"], fee["high"] - fee["low"])]
        prices += [values.get(term) for values in self.terms or () for term in ("add_ons", "purchase")]
        is_price = any(is_right(amount, price) for amount in (sum_.low, sum_.high) for price in prices)
        is_wage = any(is_right(sum_.low, values.get("wage")) for values in self.terms or ())
        if is_price:
            return None if is_wage else False
        return is_wage or self.sort in (ON_PAY, ON_SUMS) or None


def labelled_texts(folder: Path) -> Iterator[LabelledText]:
    """The texts of a folder that its table names, that have a fee, or that are written about sums.

    Raises DataFileError where the table is missing, is not of the form, or names what the folder doesn't have.
    """
    path = folder / LABELS
    labels = _labels(path)
    for annotated in corpus_sets(folder):
        sort = annotated.name.rpartition("/")[2]
        for text_id, claims in annotated.gold.items():
            own = labels.pop(text_id, None)
            keys = ((claim["kind"], claim["person"], claim["to"] or "") for claim in claims)
            terms = None if own is None else [own.pop(key, {}) for key in keys]
            if own:
                raise DataFileError(f"{path}: {text_id} has no claim {list(own)}. Write each as the text's file does.")
            teaches = terms or any(claim["fee"] or sort == ON_SUMS for claim in claims)
            if teaches and (document := annotated.document(text_id)):
                yield LabelledText(document, claims, terms, sort)
    if labels:
        raise DataFileError(f"{path}: {next(iter(labels))} is no text of {folder}. Take out its rows.")


def _labels(path: Path) -> dict[str, dict[tuple[str, str, str], Values]]:
    labels: dict[str, dict[tuple[str, str, str], Values]] = {}
    try:
        with path.open(encoding="utf-8", newline="") as file:
            for row in csv.DictReader(file, restval=""):
                own = labels.setdefault(row["text"], {})
                if values := {term: float(row[term]) for term in COLUMNS if row[term]}:
                    own[row["kind"], row["person"], row["to"]] = values
    except (OSError, ValueError, KeyError, csv.Error) as fault:
        raise DataFileError(
            f"{path}: no labels can be read from it ({fault}). "
            f"It needs the columns text, kind, person, to, and numbers under {', '.join(COLUMNS)}."
        ) from fault
    return labels


def is_right(told: float | None, wanted: float | None) -> bool:
    """Whether a value is the one labelled."""
    return told is not None and wanted is not None and math.isclose(told, wanted, rel_tol=1e-4)
