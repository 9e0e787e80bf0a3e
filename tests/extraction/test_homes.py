"""Who leaves, stays or has a contract has a club, though the networks doubt each by itself."""

import pytest

from tests.extraction.reading import steps


def told(language: str, text: str) -> set[str]:
    claims = steps(text.format("Tobias Hollbeck"), "2026-01-08", language)
    return {f"{one.kind} {club.name if (club := one.goal) else '?'}" for one in claims}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("es", "{} asegura que es mentira que haya puesto a disposición su cargo de técnico del Lille"),
    ],
)
def test_who_leaves_leaves_the_only_club(language: str, text: str) -> None:
    assert told(language, text) == {"exit Lille"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "{} will leave when his contract ends in June, and Lille want him."),
        ("en", "Lille have made a bid for {}, whose contract runs until 2028."),
        ("en", "{} snubs Lille to sign new deal"),
        ("de", "{} verlängert trotz Angebot aus Lille"),
        ("de", "{} will seinen Vertrag nicht verlängern. Lille ist an ihm interessiert."),
    ],
)
def test_a_suitor_is_not_his_club_for_being_the_only_one(language: str, text: str) -> None:
    assert {one for one in told(language, text) if not one.endswith("?")} == {"move Lille"}
