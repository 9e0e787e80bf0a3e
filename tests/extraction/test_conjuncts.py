"""People in one list."""

import pytest

from tests.extraction.reading import steps


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Hollbeck and Zorzetto lead race for Leeds hot seat"),
        ("fr", "Banc de Lille : Hollbeck et Zorzetto ont offert leurs services"),
        ("pt", "Hollbeck e Zorzetto não estão à venda no Braga"),
    ],
)
def test_the_same_is_told_of_each(language: str, text: str) -> None:
    assert sorted(claim.person.name for claim in steps(text, language=language)) == ["Hollbeck", "Zorzetto"]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds sign Hollbeck and Marsh is delighted"),
        ("es", "El Betis ficha a Hollbeck y Pellegrini sonríe"),
        ("pt", "Braga contrata Hollbeck e Zorzetto comemora"),
    ],
)
def test_not_of_one_who_opens_another_clause(language: str, text: str) -> None:
    assert [claim.person.name for claim in steps(text, language=language)] == ["Hollbeck"]


def test_none_is_the_club_of_another() -> None:
    claims = steps("Universidad de Chile se quedó con Rivero y Lucero, que ya firmaron", language="es")
    assert [claim.from_ for claim in claims] == [None, None]
