"""A renewal or an exit that names no club is of the one that the window's other reports have the person at."""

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
GONE = move(HIM, "Leeds United", "Genk", "done")
WANTS_OUT = move(HIM, None, kind=ClaimKind.EXIT)
LEAVES = move(HIM, None, stage="done", kind=ClaimKind.EXIT)


def rumours(ledger: Ledger, register: Register, *reports: tuple[str, dict[str, Any]]) -> dict[str, Rumour]:
    """By kind and club, once some outlets have spoken on these days of 2025."""
    for number, (day, claim) in enumerate(reports):
        say(ledger, f"2025-{day}", f"Paper {number}", claim)
    return {f"{one.kind.value} {one.club_name}": one for one in book(ledger, register, "2025-12-20").rumours()}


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


def bound_to(club: str) -> dict[str, Any]:
    return move(HIM, None, None, None, kind=ClaimKind.CONTRACT, club=club, until="2030")


EXITS = {
    "his club was told": ([("07-01", TALK), ("07-10", WANTS_OUT)], "Genk"),
    "it is told later": ([("07-01", WANTS_OUT), ("08-10", TALK)], "Genk"),
    "by a contract": ([("07-01", bound_to("Genk")), ("07-10", LEAVES)], "Genk"),
    "the farewell of a sale": ([("07-09", GONE), ("07-09", bound_to("Leeds United")), ("07-10", LEAVES)], "Genk"),
    "the sale is told next": ([("07-10", LEAVES), ("07-12", GONE)], "Genk"),
    "a sale was taken back": (
        [("07-01", GONE), ("07-03", move(HIM, "Leeds United", "Genk", "denied")), ("08-10", WANTS_OUT)],
        "Genk",
    ),
    "months at his new club": (
        [("07-01", GONE), ("11-01", bound_to("Leeds United")), ("11-10", WANTS_OUT)],
        "Leeds United",
    ),
    "nobody tells his club": ([("07-10", WANTS_OUT)], None),
    "only a suitor": ([("07-01", move(HIM, "Fulham")), ("07-02", bound_to("Fulham")), ("07-10", WANTS_OUT)], None),
    "reports disagree": ([("07-01", TALK), ("07-03", move(HIM, "Fulham", "Gent")), ("07-10", WANTS_OUT)], None),
    "weeks after a sale": ([("07-01", GONE), ("08-10", WANTS_OUT)], None),
    "a farewell after the deadline": ([("08-31", GONE), ("09-04", bound_to("Leeds United")), ("09-09", LEAVES)], None),
    "his next club": ([("07-10", LEAVES), ("07-12", bound_to("Leeds United"))], None),
    "his next club may sell him": ([("07-01", LEAVES), ("08-20", move(HIM, "Fulham", "Leeds United"))], None),
}


@pytest.mark.parametrize("name", EXITS)
def test_an_exit_is_from_his_club_where_that_is_plain(ledger: Ledger, register: Register, name: str) -> None:
    reports, club = EXITS[name]
    found = rumours(ledger, register, *reports).values()
    assert [one.club_name for one in found if one.kind is ClaimKind.EXIT] == ([club] if club else [])


def test_an_exit_joins_the_one_that_names_the_club(ledger: Ledger, register: Register) -> None:
    found = rumours(ledger, register, ("07-01", move(HIM, None, "Genk", kind=ClaimKind.EXIT)), ("07-10", WANTS_OUT))
    assert len(found["exit Genk"].independent_origins) == 2


def test_an_exit_without_a_club_is_no_witness_that_he_has_arrived(ledger: Ledger, register: Register) -> None:
    later = ("11-01", move(HIM, "Fulham", "Leeds United")), ("11-10", WANTS_OUT)
    found = rumours(ledger, register, ("07-01", TALK), *later)
    assert "exit Leeds United" in found
    assert not found["move Leeds United"].came_true
