"""Sums, dates, deals and credits as each language writes them."""

import pytest

from mercato.extraction.grammar.language import load_language
from mercato.model import ClaimKind
from tests.extraction.reading import read


@pytest.mark.parametrize(
    ("language", "text", "millions"),
    [
        ("it", "30+5 milioni", (30, 35)),
        ("en", "€55+5m", (55, 60)),
        ("en", "£40m + 20% of a later sale", (40, 40)),
        ("en", "fifty-five million euros", (55, 55)),
        ("es", "treinta y cinco millones", (35, 35)),
        ("pt", "vinte e cinco milhões", (25, 25)),
        ("de", "fünfundzwanzig Millionen", (25, 25)),
        ("it", "quarantadue milioni", (42, 42)),
        ("es", "12'5 millones", (12.5, 12.5)),
        ("de", "anderthalb Millionen", (1.5, 1.5)),
        ("en", "half a million pounds", (0.5, 0.5)),
        ("it", "40 milioni, di cui 5 di bonus", (35, 40)),
        ("fr", "35 M€ (dont 5 M€ de bonus)", (30, 35)),
        ("es", "40 millones, de los cuales cinco en variables", (35, 40)),
        ("it", "40 milioni più 5 di bonus", (40, 45)),
    ],
)
def test_a_sum(language: str, text: str, millions: tuple[float, float]) -> None:
    sums = [figure.money for figure in load_language(language).figures.read(text) if figure.money]
    assert [(money.low / 1e6, money.high / 1e6) for money in sums] == [millions]


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("en", "Arsenal's Ben White is under contract until the end of the 2026-27 season.", "2027"),
        ("en", "Ben White's contract with Arsenal expires next year.", "2026"),
        ("it", "Il contratto di Mike Maignan con il Milan scade il prossimo anno.", "2026"),
        ("de", "Der Vertrag von Joshua Kimmich beim FC Bayern läuft bis zum 30.06.2029.", "2029-06"),
    ],
)
def test_the_end_of_a_contract(language: str, text: str, until: str) -> None:
    claims = read(text, "2025-10-10", language)
    assert [claim.until for claim in claims if claim.kind is ClaimKind.CONTRACT] == [until]


@pytest.mark.parametrize(
    ("language", "text", "net"),
    [
        ("it", "La Juventus vuole Victor Osimhen: pronto un ingaggio da 6 milioni.", None),
        ("it", "La Juventus offre a Victor Osimhen 6 milioni netti a stagione.", True),
        ("es", "El Atlético ha ofrecido a Victor Osimhen una ficha de 6 millones netos.", True),
    ],
)
def test_a_wage_is_no_fee(language: str, text: str, net: bool | None) -> None:
    (claim,) = read(text, language=language)
    assert claim.terms.wage is not None
    assert (claim.fee, claim.terms.wage.low, claim.terms.wage.net) == (None, 6e6, net)


def test_a_year_before_a_sum_makes_no_range() -> None:
    figures = load_language("it").figures.read("fino al 2030 a 6 milioni, per quattro anni e mezzo")
    assert [f.date or f.number or (f.money and f.money.low) for f in figures] == ["2030", 6e6, 4.5]


@pytest.mark.parametrize(
    ("language", "text", "deal"),
    [
        ("it", "La Juventus vuole Victor Osimhen in prestito senza diritto di riscatto.", "loan"),
        ("pt", "João Mário foi emprestado ao Besiktas sem opção de compra.", "loan"),
        ("en", "Rashford has joined Barcelona on loan with an option but no obligation to buy.", "loan+option"),
        ("es", "El Real Madrid traspasa a Nico Paz al Como por 6 millones con opción de recompra.", "permanent"),
    ],
)
def test_an_option_that_is_ruled_out_or_the_sellers_is_none(language: str, text: str, deal: str) -> None:
    assert [claim.deal for claim in read(text, language=language) if claim.to] == [deal]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Juventus want Victor Osimhen, TuttoMercatoWeb reports, citing Marca."),
        ("it", "Secondo TMW, che cita Marca, la Juventus vuole Victor Osimhen."),
    ],
)
def test_who_is_cited_was_first(language: str, text: str) -> None:
    (claim,) = read(text, language=language)
    assert [link.name for link in claim.attribution.chain] == ["Marca", "TuttoMercatoWeb"]
