"""What a text tells without saying it outright: a past window, a condition turned round, a club, a source."""

from __future__ import annotations

import pytest

from mercato.extraction.learned.allusions import regional_words
from mercato.extraction.learned.trace import Trace
from mercato.extraction.names import ClubName
from mercato.model import ClaimKind, Link, Money
from mercato.sources import document_from_text
from tests.extraction.reading import reader, steps


def traced(language: str, text: str) -> Trace:
    _, trace = reader().proposed(document_from_text(text, key="test", date="2021-07-01", language=language))
    assert trace is not None
    return trace


@pytest.mark.parametrize(
    ("text", "window"),
    [
        ("Roma winger Ada Novello, who was wanted by Arsenal in the summer, is fit again.", "2021-summer"),
        ("Arsenal tried to sign Roma winger Ada Novello in the summer.", "2021-summer"),
        ("Arsenal want to sign Roma winger Ada Novello in the summer.", "2022-summer"),
        ("Roma winger Ada Novello is wanted by Arsenal in January.", "2022-winter"),
    ],
)
def test_the_verb_tells_which_summer_is_meant(text: str, window: str) -> None:
    (claim,) = steps(text, "2021-09-10")
    assert claim.when is not None
    assert claim.when.window == window


def test_the_past_of_another_clause_is_not_the_claims() -> None:
    (claim,) = steps("Arsenal eye Roma winger Ada Novello after losing two forwards last summer.", "2021-11-10")
    assert claim.when is None


@pytest.mark.parametrize(
    ("clause", "kind", "negated"),
    [
        ("if they sign Harry Kane", ClaimKind.MOVE, False),
        ("if they fail to sign Harry Kane", ClaimKind.MOVE, True),
        ("if Harry Kane does not stay", ClaimKind.STAY, True),
        ("unless Harry Kane leaves", ClaimKind.EXIT, True),
    ],
)
def test_a_condition_may_be_turned_round(clause: str, kind: ClaimKind, negated: bool) -> None:
    (said,) = [c.condition for c in steps(f"Arsenal will move for Roma winger Ada Novello {clause}.") if c.condition]
    assert (said.kind, said.negated) == (kind, negated)


@pytest.mark.parametrize(
    ("language", "text", "words", "club"),
    [
        ("it", "Il Napoli tratta con l'Empoli. I toscani chiedono di più.", "toscani", "Empoli"),
        ("it", "Il Napoli tratta con il Genoa. I toscani guardano.", "toscani", None),
        ("en", "Milan have written to Club Brugge. The Belgians are slow.", "Belgians", "Club Brugge"),
        ("en", "Jurgen Klopp has a new winger.", "Jurgen Klopp", "Liverpool"),
    ],
)
def test_a_club_may_be_alluded_to(language: str, text: str, words: str, club: str | None) -> None:
    meant = {
        text[m.start : m.end]: m.value.name for m in traced(language, text).mentions if isinstance(m.value, ClubName)
    }
    assert meant.get(words) == club


def test_every_town_of_a_region_has_a_club() -> None:
    assert not regional_words().keys() - {club.city[0].text for club in reader().register.clubs.values() if club.city}


@pytest.mark.parametrize(
    ("language", "text", "source"),
    [
        ("es", "El Betis quiere a Isco, según El Faro de Huelva.", "El Faro de Huelva"),
        ("en", "Arsenal want Isco. (Islington Bugle)", "Islington Bugle"),
        ("en", "Dundee want Isco, according to Tayside Sport.", "Tayside Sport"),
        ("en", "Record says that Benfica want Isco.", "Record"),
        ("it", "Il Bayern vuole Isco, secondo Sky Deutschland.", "Sky Deutschland"),
    ],
)
def test_a_source_is_found_by_where_it_stands(language: str, text: str, source: str) -> None:
    assert source in [m.value.name for m in traced(language, text).mentions if isinstance(m.value, Link)]


def test_sums_in_words() -> None:
    found = traced("it", "Costa un milione e mezzo. Altri due sono legati ai gol.").mentions
    assert [m.value.low for m in found if isinstance(m.value, Money)] == [1_500_000, 2_000_000]


@pytest.mark.parametrize(
    ("language", "text", "people"),
    [
        ("de", "Jan Hollbeck und Baris Ekinov kommen im Januar.", ["Jan Hollbeck", "Baris Ekinov"]),
        ("en", "They say that Les Gones want Samir Al-Rawi.", ["Samir Al-Rawi"]),
    ],
)
def test_names_that_look_like_months_and_clubs(language: str, text: str, people: list[str]) -> None:
    assert [being.name for being in traced(language, text).resolver.beings] == people
