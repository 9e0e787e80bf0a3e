"""The words that stand beside a term are that term's."""

from __future__ import annotations

from dataclasses import replace

from mercato.interfaces.wording.claims import fields
from mercato.model import Evidence, EvidenceRole, Money, MoneyKind, Span, Terms
from tests.interfaces.conftest import hostile_document


def test_the_words_of_the_fee_do_not_stand_for_another_amount() -> None:
    fee, worth = Money(40e6, 40e6, "GBP"), Money(60e6, 60e6, "GBP", MoneyKind.VALUATION)
    evidence = (Evidence(EvidenceRole.FEE, Span(0, 4, "£40m")),)
    claim = replace(hostile_document()[1][0], fee=fee, terms=Terms((fee, worth)), evidence=evidence)
    words = {field.name: field.words for field in fields(claim)}
    assert (words["fee"], words["valuation"]) == (("£40m",), ())
