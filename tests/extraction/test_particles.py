"""Surnames that open with a small word, which may be a preposition too, and may end in a town."""

import pytest

from tests.extraction.reading import steps

DAY = "2025-07-10"


def moves(language: str, text: str) -> list[tuple[str, str | None]]:
    return [(claim.person.name, claim.from_ and claim.from_.name) for claim in steps(text, DAY, language)]


@pytest.mark.parametrize(
    ("language", "text", "person", "seller"),
    [
        ("nl", "Ajax wil Rik van Essen overnemen van FC Twente.", "Rik van Essen", "Twente"),
        ("nl", "Tom van Bergen vertrekt naar Ajax.", "Tom van Bergen", None),
        ("nl", "Ajax wil Van Rooij overnemen van FC Twente.", "Van Rooij", "Twente"),
        ("nl", "Van der Gaag vertrekt naar Ajax.", "Van der Gaag", None),
        ("en", "Van den Boomen joins Everton.", "Van den Boomen", None),
        ("en", "Everton have made a bid for Jeremy de León.", "Jeremy de León", None),
        ("en", "Everton have made a bid for De Los Santos.", "De Los Santos", None),
        ("de", "Van Zwam wechselt zu Everton.", "Van Zwam", None),
        ("de", "Everton will Marvin De Lima verpflichten.", "Marvin De Lima", None),
        ("fr", "N'Doye signe à Lens.", "N'Doye", None),
    ],
)
def test_the_small_word_is_of_the_name(language: str, text: str, person: str, seller: str | None) -> None:
    assert moves(language, text) == [(person, seller)]


@pytest.mark.parametrize(
    ("text", "person", "seller"),
    [
        ("Ajax haalt Brobbey van Leipzig.", "Brobbey", "RB Leipzig"),
        ("Ajax haalt Jorge van Utrecht.", "Jorge", "Utrecht"),  # some go by this first name alone
        ("Ajax haalt Gorka van Sevilla.", "Gorka", "Sevilla"),  # no Dutch surname is made of that town
        ("Ajax haalt Storm van Utrecht. Daan Storm tekent voor drie jaar.", "Daan Storm", "Utrecht"),
    ],
)
def test_it_is_a_preposition_before_his_club(text: str, person: str, seller: str) -> None:
    assert moves("nl", text) == [(person, seller)]


def test_a_preposition_may_open_the_sentence() -> None:
    assert moves("nl", "Van Brobbey neemt Ajax afscheid.") == [("Brobbey", "Ajax")]


def test_the_surname_alone_is_the_man_of_the_text() -> None:
    text = "Rik van Essen heeft een goed seizoen achter de rug. Van Essen vertrekt naar Ajax."
    assert moves("nl", text) == [("Rik van Essen", None)]
