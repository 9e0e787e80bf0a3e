"""A renewal that names no club is with the one that the window's other reports have the person at."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from mercato.ledger import Ledger
from mercato.model import Certainty, ClaimKind
from mercato.model.rumours import Rumour, RumourStatus
from mercato.register import Register
from mercato.rumours.status import status_of
from tests.rumours.made import book, move, say

HIM = "Tom Harkin"
TALK = move(HIM, "Leeds United", "Genk")
RENEWS = move(HIM, None, stage="done", kind=ClaimKind.STAY, until="2029")
CLOSE = move(HIM, "Leeds United", "Genk", "advanced")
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
        [("07-01", TALK), ("07-10", RENEWS), ("07-12", CLOSE)],
        [("07-01", SOLD), ("07-05", move(HIM, "Leeds United", "Genk", "withdrawn")), ("07-10", RENEWS)],
    ],
    ids=[
        "his club is told later",
        "sold weeks later",
        "one text has him elsewhere",
        "a paper lags",
        "a sale fell through",
    ],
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
        [("07-08", CLOSE), ("07-10", RENEWS)],
        [("07-01", TALK), ("07-10", RENEWS | {"certainty": Certainty.ASKED})],
        [
            ("07-01", move(HIM, "Fulham")),
            ("07-02", move(HIM, None, None, None, kind=ClaimKind.PRICE, club="Fulham")),
            ("07-10", RENEWS),
        ],
    ],
    ids=["nobody tells his club", "sold", "the sale is told later", "reports disagree", "close", "asked", "a suitor's"],
)
def test_it_is_no_rumour(ledger: Ledger, register: Register, reports: list[tuple[str, dict[str, Any]]]) -> None:
    assert all(one.kind is ClaimKind.MOVE for one in rumours(ledger, register, *reports).values())


@pytest.mark.parametrize(("step", "until"), [(TALK, "2030"), (SOLD, None)])
def test_a_contract_is_the_running_one_unless_he_is_sold(
    ledger: Ledger, register: Register, step: dict[str, Any], until: str | None
) -> None:
    bound = move(HIM, None, None, None, kind=ClaimKind.CONTRACT, until="2030")
    assert rumours(ledger, register, ("07-01", step), ("07-10", bound))["move Leeds United"].contract == until
