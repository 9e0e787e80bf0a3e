"""Parallel lists."""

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


@pytest.mark.parametrize(
    ("language", "text", "millions"),
    [
        ("en", "Leeds have signed Harkin and Marsh for 12 and 18 million pounds respectively.", [(12, 12), (18, 18)]),
        ("es", "El Getafe ficha a Soler y Ruiz por 12 y 18 millones, respectivamente.", [(12, 12), (18, 18)]),
        ("fr", "Lille a recruté Doumbé et Nevers pour respectivement 12 et 18 M€.", [(12, 12), (18, 18)]),
        ("en", "Leeds want Harkin, third and fifth respectively, for between £12 and 18 million.", [(12, 18)]),
        ("fr", "Lille a recruté Doumbé pour un prix entre 12 et 18 M€, respectivement.", [(12, 18)]),
    ],
)
def test_two_sums_with_one_unit_are_no_range(language: str, text: str, millions: list[tuple[int, int]]) -> None:
    assert [(claim.fee.low / 1e6, claim.fee.high / 1e6) for claim in steps(text, language=language)] == millions


def test_the_first_of_two_people_does_not_join_the_second() -> None:
    text = "La Roma ha ceduto Volpato e Missori al Sassuolo, rispettivamente per 10 e 15 milioni."
    assert {claim.to.name for claim in steps(text, "2025-07-10", "it") if claim.to} == {"Sassuolo"}
