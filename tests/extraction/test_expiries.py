"""Whose end a date is: the running contract's, the new one's, or a loan's."""

import pytest

from mercato.extraction.grammar.language import load_language
from tests.extraction.reading import ends


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Fulham are in talks to extend Tom Harkin's contract, which runs until 2027."),
        ("fr", "Lens veut prolonger Tom Harkin, sous contrat jusqu'en 2027."),
        ("es", "El Betis negocia la renovación de Tom Harkin, con contrato hasta 2027."),
    ],
)
def test_a_renewal_does_not_end_with_the_running_contract(language: str, text: str) -> None:
    assert ends(language, text) == {"stay": None, "contract": "2027"}


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("en", "Tom Harkin has signed a new Fulham deal. His previous contract was due to expire in 2027.", None),
        ("pt", "Tom Harkin, que terminava contrato, renovou com o Braga até 2030.", "2030"),
        ("de", "Tom Harkin hat seinen bis 2026 laufenden Vertrag beim SC Freiburg bis 2030 verlängert.", "2030"),
    ],
)
def test_nor_with_the_one_that_it_replaces(language: str, text: str, until: str | None) -> None:
    assert ends(language, text)["stay"] == until


def test_a_contract_on_offer_is_not_the_sellers() -> None:
    assert ends("it", "Il Torino tratta Tom Harkin con il Genoa: pronto un contratto fino al 2030.") == {"move": None}


@pytest.mark.parametrize(("day", "until"), [("2025-04-10", "2026"), ("2025-07-10", "2026"), ("2025-10-10", "2027")])
def test_next_season_is_the_first_that_has_not_begun(day: str, until: str) -> None:
    assert ends("en", "Tom Harkin's contract at Fulham expires at the end of next season.", day) == {"contract": until}


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("en", "Tom Harkin is under contract at Burnley until June '28.", "2028-06"),
        ("en", "Tom Harkin's Burnley deal ends in the summer of '27.", "2027"),
        ("en", "Tom Harkin's Burnley deal runs to the end of the 26/27 season.", "2027"),
        ("it", "Tom Harkin rinnova con il Genoa fino al '28.", "2028"),
        ("pt", "O Santos renovou com Tom Harkin até dezembro de 27.", "2027-12"),
        ("de", "Tom Harkin ist bis zum 30.06.28 an Union Berlin gebunden.", "2028-06"),
    ],
)
def test_a_year_may_have_two_digits(language: str, text: str, until: str) -> None:
    assert list(ends(language, text).values()) == [until]


@pytest.mark.parametrize(
    ("language", "text", "dates"),
    [
        ("it", "Il Pisa chiede 25/26 milioni.", []),
        ("it", "La punta, nata nel '97, segna al 28'.", []),
        ("es", "Una oferta en junio de 25 millones por el '21'.", ["XXXX-06"]),
        ("it", "Belloni, esploso nel '24, è della Roma.", []),
        ("fr", "Publié le 10/07/25 à 14h30", []),
        ("pt", "Marcou 12 golos em 24/25 e assinou.", []),
        ("en", "He came through in '21.", []),
        ("de", "Er spielte bis zur Saison 23/24 in Mainz.", []),
        ("en", "He completed 29/30 passes.", []),
        ("es", "Hizo una oferta en junio de 25, pero piden más.", ["XXXX-06"]),
        ("en", "They meet on 24/25 June.", ["XXXX-06-25"]),
    ],
)
def test_other_pairs_of_digits_are_no_year(language: str, text: str, dates: list[str]) -> None:
    assert [figure.date for figure in load_language(language).figures.read(text) if figure.date] == dates


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("es", "Tom Harkin se va cedido al Getafe tras renovar hasta 2029.", None),
        ("it", "Tom Harkin al Torino in prestito con obbligo di riscatto, contratto fino al 2030.", None),
        ("it", "Tom Harkin al Torino in prestito fino al 2027 con obbligo di riscatto.", "2027"),
    ],
)
def test_a_loan_does_not_end_with_a_contract_years_ahead(language: str, text: str, until: str | None) -> None:
    assert ends(language, text)["move"] == until


@pytest.mark.parametrize(
    ("language", "text", "until"),
    [
        ("en", "Leeds want Genk defender Tom Harkin. He is out of contract in a year.", "2026"),
        ("it", "Il Milan vuole Tom Harkin, in scadenza con la Juventus tra un anno.", "2026"),
        ("it", "Il Milan vuole Tom Harkin. L'inglese è legato alla Juventus per altre due stagioni.", "2027"),
        ("es", "El Arsenal quiere a Tom Harkin. Su contrato con el Celta expira en doce meses.", "2026"),
        ("de", "Lazio will Tom Harkin. Er ist noch für zwei Jahre an den BVB gebunden.", "2027"),
        ("de", "Der Vertrag von Tom Harkin beim BVB läuft nach der kommenden Saison aus. Lazio will ihn.", "2026"),
        ("fr", "Leverkusen veut recruter Tom Harkin, en fin de contrat à Nice dans un an.", "2026"),
        ("pt", "O Benfica quer Tom Harkin, que termina contrato com o Wolverhampton daqui a um ano.", "2026"),
    ],
)
def test_an_end_is_counted_from_the_day_of_the_text(language: str, text: str, until: str) -> None:
    assert ends(language, text)["contract"] == until
