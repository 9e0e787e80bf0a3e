"""Whose end a date is: the running contract's, the new one's, or a loan's."""

from __future__ import annotations

import pytest

from tests.extraction.reading import steps


def ends(language: str, text: str, day: str = "2025-07-10") -> dict[str, str | None]:
    return {claim.kind.value: claim.until for claim in steps(text, day, language)}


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
