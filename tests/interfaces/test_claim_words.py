"""The words that stand beside a term are that term's."""

from dataclasses import replace

from mercato.interfaces.wording.claims import fields
from mercato.model import ClaimKind, Evidence, EvidenceRole, Money, MoneyKind, Span, Terms
from tests.interfaces.conftest import hostile_document
from tests.rumours.made import move


def test_the_words_of_the_fee_do_not_stand_for_another_amount() -> None:
    fee, worth = Money(40e6, 40e6, "GBP"), Money(60e6, 60e6, "GBP", MoneyKind.VALUATION)
    evidence = (Evidence(EvidenceRole.FEE, Span(0, 4, "£40m")),)
    claim = replace(hostile_document()[1][0], fee=fee, terms=Terms((fee, worth)), evidence=evidence)
    words = {field.name: field.words for field in fields(claim)}
    assert (words["fee"], words["valuation"]) == (("£40m",), ())


def test_a_release_clause_is_not_shown_as_an_asking_price(at_home) -> None:
    clause = Money(80e6, 80e6, "GBP", MoneyKind.RELEASE_CLAUSE)
    at_home.say("2025-01-02", "Marca", move("Ada Novello", None, stage=None) | {"kind": ClaimKind.PRICE, "fee": clause})
    page = at_home.page("/person/Ada Novello")
    assert "GBP 80,000,000 (release clause)" in page
    assert "asking price" not in page


def test_an_end_of_the_fee_is_not_shown_as_a_second_fee() -> None:
    fee, other = Money(125e6, 150e6, "EUR"), (Money(125e6, 125e6, "EUR"), Money(90e6, 90e6, "EUR"))
    claim = replace(hostile_document()[1][0], fee=fee, terms=Terms((fee, *other)))
    shown = [field.value for field in fields(claim) if field.name == "fee"]
    assert shown == ["EUR 125,000,000 to 150,000,000", "EUR 90,000,000"]
