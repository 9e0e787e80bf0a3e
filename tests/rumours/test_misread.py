"""What is misread: a move to the club that most reports have the person at, and what no text surely says."""

from dataclasses import replace
from typing import Any

import pytest

from mercato.interfaces.wording.news import news_line
from mercato.interfaces.wording.rumours import record, row
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Deal
from mercato.model.rumours import RumourOutcome
from mercato.register import Register
from tests.rumours.made import book, move, say

HER = "Ada Novello"
SALE = move(HER, "Leeds United", "Genk", "talks")


def told(ledger: Ledger, register: Register, *reports: tuple[str, dict[str, Any]]) -> dict[str, int]:
    """By each destination how many reports its rumour has, once some outlets have spoken on these days of 2025."""
    for number, (day, claim) in enumerate(reports):
        say(ledger, f"2025-{day}", f"Paper {number}", claim)
    return {one.club_name: len(one.reports) for one in book(ledger, register).rumours() if one.kind is ClaimKind.MOVE}


def test_a_deal_that_others_tell_the_other_way_round_is_that_deal(ledger: Ledger, register: Register) -> None:
    misread = move(HER, "Genk", "Leeds United", "agreed")
    assert told(ledger, register, ("07-01", SALE), ("07-02", SALE), ("07-03", misread)) == {"Leeds United": 3}


def test_talk_of_a_move_to_ones_own_club_is_left_out(ledger: Ledger, register: Register) -> None:
    assert told(ledger, register, ("07-01", move(HER, "Genk")), ("07-02", SALE), ("07-03", SALE)) == {"Leeds United": 2}


@pytest.mark.parametrize(
    "reports",
    [
        [("07-01", SALE), ("07-02", move(HER, "Genk", "Leeds United"))],
        [("07-01", SALE), ("07-02", SALE), ("07-03", move(HER, "Genk", "Chelsea", "bid"))],
        [("06-01", move(HER, "Genk")), ("08-01", SALE), ("08-02", SALE)],
        [*[("06-01", move(HER, "Leeds United", "Genk", "done"))] * 2, ("08-01", move(HER, "Genk", "Leeds United"))],
        [*[("06-01", SALE | {"deal": Deal.LOAN})] * 2, ("06-02", move(HER, "Genk", "Leeds United"))],
        [
            *[("06-01", move(HER, None, stage=None, kind=ClaimKind.SPELL, club="Genk"))] * 2,
            ("06-02", move(HER, "Genk")),
        ],
    ],
    ids=["one against one", "a bid for a loanee", "signed since", "bought back", "back from a loan", "a former club"],
)
def test_what_may_be_true_stays(ledger: Ledger, register: Register, reports: list[tuple[str, dict[str, Any]]]) -> None:
    assert told(ledger, register, *reports)["Genk"] == 1


def test_a_clubs_own_word_is_not_turned_round(ledger: Ledger, register: Register) -> None:
    say(ledger, "2025-07-03", "arsenal.com", move(HER, "Arsenal", "Genk", "done"))
    misread = move(HER, "Genk", "Arsenal", "agreed")
    assert told(ledger, register, ("07-01", misread), ("07-02", misread))["Arsenal"] == 1


@pytest.mark.parametrize(("confidences", "is_marked"), [((0.5, 0.6), True), ((0.5, 0.9), False), ((0.5, None), False)])
def test_what_no_text_surely_says_is_marked(
    ledger: Ledger, register: Register, confidences: tuple[float | None, ...], is_marked: bool
) -> None:
    told(ledger, register, *(("07-01", SALE | {"confidence": one}) for one in confidences))
    shelf = book(ledger, register)
    (rumour,) = shelf.rumours()
    standing = shelf.standing(rumour)
    assert ("talks (misread?)" in row(rumour, standing)) is is_marked
    assert ("may be misread" in news_line(rumour, rumour.reports[0])) is is_marked
    assert record(rumour, standing)["may_be_misread"] is is_marked
    assert not replace(rumour, outcome=RumourOutcome(True, "Leeds United", None, "a list")).may_be_misread


@pytest.mark.parametrize(
    ("first", "day", "seller", "joined"),
    [
        (SALE, "07-02", "Leeds United", True),
        (SALE, "07-02", "Chelsea", False),
        (SALE, "08-02", "Leeds United", False),
        (move(HER, "Leeds United", "Genk", "done"), "07-02", "Leeds United", False),
        (SALE | {"deal": Deal.LOAN_OPTION}, "07-02", "Leeds United", True),
        (move(HER, "Leeds United", "Genk", "done", deal=Deal.LOAN), "07-02", "Leeds United", False),
    ],
    ids=["the same deal", "another club", "weeks later", "no way back", "talk of a loan", "no recall"],
)
def test_a_denial_that_is_read_the_wrong_way_round_ends_the_deal_that_was_told(
    ledger: Ledger, register: Register, first: dict[str, Any], day: str, seller: str, joined: bool
) -> None:
    found = told(ledger, register, ("07-01", first), (day, move(HER, "Genk", seller, "denied")))
    assert found == ({"Leeds United": 2} if joined else {"Leeds United": 1, "Genk": 1})


def test_a_denial_that_others_bear_out_is_not_turned_by_a_misread_text(ledger: Ledger, register: Register) -> None:
    misread, denial = move(HER, "Genk", "Leeds United", "talks"), move(HER, "Leeds United", "Genk", "denied")
    found = told(ledger, register, ("07-01", move(HER, "Lyon", "Genk")), ("07-02", misread), ("07-03", denial))
    assert found == {"Lyon": 1, "Leeds United": 2}
