"""A move that is told in the winter is for the summer where any sentence on its person says so, and nowhere else."""

from __future__ import annotations

import pytest

from mercato.model import Claim, EvidenceRole
from tests.extraction.reading import steps

DAY = "2025-01-15"
SIGNED = "Stoke have signed Tom Ashby from Hull. "
LATER = [
    ("en", SIGNED + "His contract takes effect from the start of next season.", "from the start of next season"),
    ("en", SIGNED + "He will see out the season with Hull.", "see out the season"),
    ("en", SIGNED + "He will finish the season in Yorkshire before moving south.", "finish the season"),
    ("en", "First summer signing for Stoke\n\n" + SIGNED, "First summer signing"),
    ("de", "Mainz verpflichtet Tom Ashby aus Bochum zum Sommer. Er hat bereits unterschrieben.", "zum Sommer"),
    (
        "es",
        "El Betis ha fichado a Tom Ashby, del Elche. El central seguirá hasta junio en el Elche.",
        "seguirá hasta junio",
    ),
    ("fr", "Lens engage Ashby pour 2025-2026\n\nLens a officialisé la venue de Tom Ashby.", "pour 2025-2026"),
    ("it", "Il Genoa ha acquistato Tom Ashby dal Pisa. Il difensore finirà la stagione al Pisa.", "finirà la stagione"),
    ("pt", "Ashby garantido para a próxima época\n\nO Braga chegou a acordo por Tom Ashby.", "para a próxima época"),
]
NOW = {
    "a limit": ("de", "Mainz hat Tom Ashby verpflichtet. Er erhält einen Vertrag bis zum Sommer."),
    "a length": ("pt", "Tom Ashby assinou pelo Braga para esta e para a próxima época. O médio assinou ontem."),
    "an option": ("en", SIGNED + "He has an option for next season."),
    "a look back": ("en", SIGNED + "He has not scored since his move from Luton in the summer."),
    "another year": ("en", SIGNED + "He has plans for the summer of 2027."),
    "a stranger": ("en", SIGNED + "A goalkeeper will arrive in the summer."),
    "another player": ("en", SIGNED + "Defender Ben Orton will arrive in the summer."),
    "the club's plans": ("en", SIGNED + "Stoke are building for next season."),
    "at the new club": ("en", SIGNED + "He will finish the season with Stoke."),
    "a negation": ("en", SIGNED + "He will not see out the season with Hull."),
    "a change of plan": ("en", SIGNED + "He looked set to stay at Hull until the summer, but a fee is now agreed."),
    "he plays at once": ("en", SIGNED + "He is one for next season. He could make his debut on Saturday."),
    "lent back": (
        "en",
        "Stoke have signed Tom Ashby from Hull and loaned him back. He will see out the season with Hull.",
    ),
    "another calendar": ("pt", "Ashby garantido para a próxima temporada\n\nO Flamengo contratou Tom Ashby."),
}


def move(text: str, language: str = "en", day: str = DAY) -> Claim:
    return next(claim for claim in steps(text, day, language) if claim.to and claim.person.name == "Tom Ashby")


@pytest.mark.parametrize(("language", "text", "words"), LATER)
def test_the_summer_is_found_apart_from_the_step(language: str, text: str, words: str) -> None:
    claim = move(text, language)
    assert claim.when
    assert claim.when.window == "2025-summer"
    assert [one.span.text for one in claim.evidence if one.role is EvidenceRole.WHEN] == [words]


@pytest.mark.parametrize("name", NOW)
def test_a_summer_that_dates_something_else_leaves_it_in_the_winter(name: str) -> None:
    language, text = NOW[name]
    when = move(text, language).when
    assert when is None or when.window == "2025-winter"


@pytest.mark.parametrize(("day", "window"), [("2024-11-15", "2025-summer"), ("2024-07-15", None)])
def test_it_holds_from_the_autumn_on(day: str, window: str | None) -> None:
    when = move("First summer signing for Stoke\n\n" + SIGNED, day=day).when
    assert (when and when.window) == window


@pytest.mark.parametrize(
    ("limit", "window"), [(" this month", "2025-winter"), (" before the deadline", "2025-winter"), ("", None)]
)
def test_a_move_that_is_ruled_out_for_now_is_so_for_the_winter_alone(limit: str, window: str | None) -> None:
    when = move(f"Stoke will not sign Hull striker Tom Ashby{limit}.").when
    assert (when and when.window) == window


@pytest.mark.parametrize(
    ("sequel", "window"),
    [
        ("The move has been brought forward.", "2025-winter"),
        ("The move has not been brought forward.", "2025-summer"),
        ("They hope to bring the move forward.", "2025-summer"),
    ],
)
def test_a_deal_for_the_summer_is_the_winters_once_it_is_brought_forward(sequel: str, window: str) -> None:
    when = move(f"Stoke have agreed to sign Tom Ashby from Hull in the summer. {sequel}").when
    assert (when and when.window) == window
