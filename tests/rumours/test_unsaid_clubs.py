"""A renewal that names no club is with the one that the window's other reports have the person at."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from mercato.ledger import Ledger
from mercato.model import ClaimKind
from mercato.model.rumours import Rumour, RumourStatus
from mercato.register import Register
from mercato.rumours.status import status_of
from tests.rumours.made import book, move, say

HIM = "Tom Harkin"
TALK = move(HIM, "Leeds United", "Genk")
RENEWS = move(HIM, None, stage="done", kind=ClaimKind.STAY, until="2029")
SOLD = move(HIM, "Leeds United", "Genk", "agreed")


def rumours(ledger: Ledger, register: Register, *reports: tuple[str, dict[str, Any]]) -> dict[str, Rumour]:
    """By kind and club, once some outlets have spoken on these days of 2025."""
    for number, (day, claim) in enumerate(reports):
        say(ledger, f"2025-{day}", f"Paper {number}", claim)
    return {f"{one.kind.value} {one.club_name}": one for one in book(ledger, register, "2025-08-20").rumours()}


def test_it_ends_the_talk_of_a_move(ledger: Ledger, register: Register) -> None:
    found = rumours(ledger, register, ("07-01", TALK), ("07-10", RENEWS))
    assert found["stay Genk"].contract == "2029"
    assert status_of(found["move Leeds United"], date(2025, 7, 11)) is RumourStatus.OFF


@pytest.mark.parametrize(
    "reports",
    [
        [("07-01", RENEWS), ("07-10", TALK)],
        [("07-01", RENEWS), ("08-10", SOLD)],
        [("07-01", TALK), ("07-02", TALK), ("07-03", move(HIM, "Fulham", "Gent")), ("07-10", RENEWS)],
    ],
    ids=["his club is told later", "he is sold weeks later", "one text has him elsewhere"],
)
def test_it_is_with_his_club(ledger: Ledger, register: Register, reports: list[tuple[str, dict[str, Any]]]) -> None:
    assert "stay Genk" in rumours(ledger, register, *reports)


@pytest.mark.parametrize(
    "reports",
    [
        [("07-10", RENEWS)],
        [("07-01", SOLD), ("07-10", RENEWS)],
        [("07-10", RENEWS), ("07-11", SOLD)],
        [("07-01", TALK), ("07-03", move(HIM, "Fulham", "Gent")), ("07-10", RENEWS)],
    ],
    ids=["nobody tells his club", "he is sold", "the sale is told a day later", "reports disagree"],
)
def test_it_is_no_rumour(ledger: Ledger, register: Register, reports: list[tuple[str, dict[str, Any]]]) -> None:
    assert all(one.kind is ClaimKind.MOVE for one in rumours(ledger, register, *reports).values())
