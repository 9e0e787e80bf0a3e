"""Parallel lists."""

from __future__ import annotations

import pytest

from mercato.extraction.learned.corrections.respective import of_the_others
from tests.extraction.reading import candidates, steps


@pytest.mark.parametrize(
    ("text", "not_harkins"),
    [
        ("Fulham lend Tom Harkin and Joe Marsh to Leeds and Everton respectively.", {"Everton"}),
        ("Fulham want Tom Harkin and Joe Marsh. They play for Leeds and Everton respectively.", {"Everton"}),
        ("Leeds and Everton want Tom Harkin and Joe Marsh, who cost £5m and £8m respectively.", {"£8m"}),
        ("Leeds and Everton want Tom Harkin and Joe Marsh.", set()),
        ("Leeds, Hull and Everton want Tom Harkin and Joe Marsh respectively.", set()),
        ("Leeds and Everton want Tom Harkin and Joe Marsh, who have scored nine and six goals respectively.", set()),
    ],
)
def test_the_list_beside_the_word_is_dealt_out_to_as_many_people(text: str, not_harkins: set[str]) -> None:
    found = candidates(text)
    assert {text[m.start : m.end] for m in of_the_others(found.trace).get(found.people[0], ())} == not_harkins


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Mario Soler and Pablo Ruiz are wanted by Leganes and Eibar respectively."),
        ("es", "El Getafe cede a Mario Soler y Pablo Ruiz al Leganés y al Eibar, respectivamente."),
    ],
)
def test_each_goes_to_his_own_club(language: str, text: str) -> None:
    moves = {(claim.person.name, claim.to.name) for claim in steps(text, language=language)}
    assert moves == {("Mario Soler", "Leganés"), ("Pablo Ruiz", "Eibar")}
