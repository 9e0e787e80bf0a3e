"""Numbers that are sums without saying so, and those that only look so."""

import pytest

from mercato.model import Money
from tests.extraction.reading import candidates
from tests.extraction.test_deal_parts import SOLD, moves


def sums(language: str, rest: str) -> list[tuple[float, float]]:
    """Those that the network may choose from behind the fee of 20 millions, in millions."""
    trace = candidates(SOLD[language] + rest, language).trace
    found = (one.value for one in trace.mentions if one not in trace.no_sums)
    return [(one.low / 1e6, one.high / 1e6) for one in found if isinstance(one, Money)][1:]


@pytest.mark.parametrize(
    ("language", "rest", "low", "high"),
    [
        ("es", ". El Celta daba 16 más seis en variables.", 16, 22),
        ("it", ". Il Lecce lo valuta tra i 35 e i 40.", 35, 40),
        ("pt", ". O Porto só dava 15 ou 16.", 15, 16),
        ("de", ". Bochum wollte nur 900.000 geben.", 0.9, 0.9),
        ("fr", ". Nantes ne proposait que 300 000.", 0.3, 0.3),
        ("it", ". Il record resta di centottanta milioni.", 180, 180),
    ],
)
def test_a_bare_number_is_read_with_all_that_belongs_to_it(language: str, rest: str, low: float, high: float) -> None:
    assert sums(language, rest)[0] == (low, high)


@pytest.mark.parametrize(
    ("language", "rest"),
    [
        ("es", ". Llevará el dorsal 22."),
        ("es", ". El '10' firma mañana."),
        ("pt", ". A resposta chega até o dia 31."),
        ("de", ". Er spielte zuletzt in der U21."),
        ("en", ". The papers were signed at 22:57."),
        ("en", " after their 3-2 defeat."),
        ("en", ". He made his debut when he was 17."),
        ("en", ". They also like Joe Marsh, 27, of Luton."),
        ("it", ". Il suo agente ne vuole 3 all'anno."),
        ("en", ". Some 120,000 fans watched the clip."),
        ("de", ". Zur Vorstellung kamen 30.000."),
    ],
)
def test_what_numbers_something_else_is_no_sum(language: str, rest: str) -> None:
    assert sums(language, rest) == []


def test_a_day_is_not_taken_for_the_fee() -> None:
    text = "El Valencia debe ingresar 20 millones antes del día 30 y habla con el Betis sobre Pablo Cortina."
    assert {claim.fee.low for claim in moves(text, "es") if claim.fee} <= {20e6}


def test_add_ons_too_great_for_any_ledger_are_no_part_of_a_sum() -> None:
    assert all(high < 1e9 for _, high in sums("en", f" and another for 300,000 plus £{'9' * 400}m in add-ons."))


@pytest.mark.parametrize(
    "terms",
    ["in prestito biennale da 10 milioni con obbligo di riscatto a 40", "pagando 10 milioni per due anni di prestito"],
)
def test_what_a_loan_of_some_years_costs_is_no_pay(terms: str) -> None:
    (claim,) = moves(f"Il Como prende Marco Rossini dal Lecce {terms}.", "it")
    assert claim.fee is not None
    assert (claim.fee.low, claim.terms.wage) == (10e6, None)
