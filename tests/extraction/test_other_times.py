"""A year or a person in an aside is not that of the step beside it."""

import pytest

from mercato.model import ClaimKind, Stage
from tests.extraction.reading import read, steps

DAY = "2025-07-10"


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin, who made his debut in 2021, has signed for Fulham."),
        ("en", "Tom Harkin has joined Fulham after making his name in 2019."),
        ("en", "Fulham signed Tom Harkin today after his 34 goals in 2024."),
        ("en", "Fulham have signed Tom Harkin, a cup winner in 2021."),
        ("de", "Union Berlin hat Tom Harkin verpflichtet, der 2021 Meister wurde."),
        ("it", "Il Parma ha acquistato Tom Harkin, campione d'Italia nel 2021."),
        ("es", "El Girona ha fichado a Tom Harkin, que debutó en 2021."),
        ("fr", "Lille a recruté Tom Harkin, champion de France en 2021."),
        ("pt", "O Benfica contratou Tom Harkin, que foi campeão em 2021."),
    ],
)
def test_a_signing_is_news_beside_the_year_of_something_else(language: str, text: str) -> None:
    assert [(claim.kind, claim.stage) for claim in read(text, DAY, language)] == [(ClaimKind.MOVE, Stage.DONE)]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin joined Fulham after the 2018 World Cup."),
        ("en", "Tom Harkin joined Fulham, then in the Championship, in 2021."),
        ("en", "Tom Harkin, who joined Fulham in 2021, is fit."),
        ("it", "Tom Harkin, nel 2021, ha firmato con il Parma."),
    ],
)
def test_a_signing_of_an_earlier_year_is_none(language: str, text: str) -> None:
    assert not steps(text, DAY, language)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin, who played alongside Joe Marsh at youth level, is set to join Leicester City."),
        ("fr", "Tom Harkin, qui a toujours eu Zinédine Zidane pour idole, a signé à Toulouse."),
        ("es", "Tom Harkin, amigo íntimo de Mikel Oyarzabal, negocia su renovación con Osasuna."),
        ("it", "Tom Harkin, che porta il numero 10 in onore di Roberto Baggio, è vicino al Torino."),
    ],
)
def test_who_stands_in_an_aside_does_not_take_the_step(language: str, text: str) -> None:
    assert [claim.person.name for claim in steps(text, DAY, language)] == ["Tom Harkin"]


@pytest.mark.parametrize(
    "text", ["Tom Harkin has impressed since joining Leeds in 2021.", "Tom Harkin, who joined Leeds in 2021, is fit."]
)
def test_a_spell_keeps_its_year(text: str) -> None:
    (spell,) = read(text, DAY)
    assert "2021" in {evidence.span.text for evidence in spell.evidence}
