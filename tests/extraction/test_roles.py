"""Player or coach? The rows of `roles.csv`: words that show a coach, beside their look-alikes."""

import csv
from pathlib import Path

import pytest

from tests.extraction.reading import steps

with Path(__file__).with_name("roles.csv").open(encoding="utf-8", newline="") as file:
    ROWS = [(row["language"], row["role"], row["text"]) for row in csv.DictReader(file)]


@pytest.mark.parametrize(("language", "role", "text"), ROWS)
def test_the_words_tell_the_role(language: str, role: str, text: str) -> None:
    assert {claim.role for claim in steps(text, "2025-07-10", language) if "Hollbeck" in claim.person.name} == {role}


@pytest.mark.parametrize(
    ("day", "role", "text"),
    [
        ("2014-01-10", "player", "Wayne Rooney refuses to discuss a new Manchester United contract"),
        ("2022-05-10", "coach", "Wayne Rooney refuses to discuss a new Derby contract"),
        ("2015-10-27", "coach", "Hoffenheim appoint Julian Nagelsmann"),
        ("2020-08-28", "coach", "Arsenal appoint Carlos Cuesta as assistant coach"),
    ],
)
def test_a_coach_of_today_was_a_player_when_he_was_young(day: str, role: str, text: str) -> None:
    assert {claim.role for claim in steps(text, day)} == {role}
