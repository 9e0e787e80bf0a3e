"""A surname alone and no club: it ends the talk of the register's man only where no other may be meant."""

from dataclasses import replace
from datetime import date
from typing import Any

import pytest

from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.reports import KnownBy
from mercato.forecasting.worlds import build_world
from mercato.interfaces.claims import claims_asked
from mercato.ledger import ClaimFilter, Ledger
from mercato.model import ClaimKind
from mercato.register import Person, Register
from mercato.rumours.verdicts import Judged, VerdictKind, record, withdraw
from tests.rumours.made import book, move, say, tables

RASMUS = "Q66467324"
TALK = move("Rasmus Hojlund", "Napoli", "Manchester United", "talks", id=RASMUS)
RENEWS = move("Hojlund", None, stage="done", kind=ClaimKind.STAY, id=RASMUS)
OSCAR = move("Oscar Hojlund", "Stuttgart", "Eintracht Frankfurt")


def tell(ledger: Ledger, renewal: dict[str, Any] = RENEWS) -> None:
    say(ledger, "2025-07-01", "AS", TALK)
    say(ledger, "2025-07-10", "Bild", renewal)


def is_ended(ledger: Ledger, register: Register) -> bool:
    """By the kept rumours, which must be those of a rebuild and of joining in memory."""
    kept = book(ledger, register)
    found, rows = kept.rumours(), tables(ledger)
    kept.rebuild()
    assert (tables(ledger), book(ledger, register, "2100-01-01").rumours()) == (rows, found)
    return any(one.renewed for one in found)


@pytest.mark.parametrize(
    ("day", "other", "ends"),
    [
        ("2025-07-02", OSCAR, False),
        ("2024-07-02", OSCAR, False),
        ("2025-07-20", OSCAR, False),
        ("2025-07-02", move("Hojlund", "Stuttgart", "Eintracht Frankfurt"), False),
        ("2021-07-02", OSCAR, True),
        ("2025-07-02", move("R. Hojlund", "Milan", "Manchester United"), True),
        ("2025-07-02", move("Hojlund", "Milan"), True),
        ("2025-07-02", move("Oscar Hjulund", "Stuttgart", "Eintracht Frankfurt"), True),
    ],
    ids=["a brother", "last year", "told later", "at another club", "long ago", "himself", "a surname", "only alike"],
)
def test_a_namesake_in_the_ledger(
    ledger: Ledger, register: Register, day: str, other: dict[str, Any], ends: bool
) -> None:
    tell(ledger)
    assert is_ended(ledger, register)
    say(ledger, day, "Kicker", other)
    assert is_ended(ledger, register) is ends


@pytest.mark.parametrize(
    "renewal",
    [
        move("Rasmus Hojlund", None, stage="done", kind=ClaimKind.STAY, id=RASMUS),
        move("Hojlund", None, stage="done", kind=ClaimKind.STAY, id=RASMUS, club="Manchester United"),
    ],
    ids=["his given name", "his club"],
)
def test_anything_more_tells_who_it_is(ledger: Ledger, register: Register, renewal: dict[str, Any]) -> None:
    tell(ledger, renewal)
    say(ledger, "2025-07-02", "Kicker", OSCAR)
    assert is_ended(ledger, register)


def with_emil(register: Register, **more: Any) -> Register:
    emil = replace(Person("tm:1", "Emil Højlund", born="2005", club_id="tm:33", shipped=False), **more)
    return replace(register, people=register.people | {emil.id: emil})


@pytest.mark.parametrize(
    ("more", "ends"),
    [
        ({}, False),
        ({"born": ""}, False),
        ({"born": "1970", "role": "coach"}, False),
        ({"born": "1970"}, True),
        ({"role": "agent"}, True),
        ({"club_id": ""}, True),
    ],
    ids=["a player", "of any age", "a coach", "retired", "an agent", "without a club"],
)
def test_a_namesake_in_the_register(ledger: Ledger, register: Register, more: dict[str, Any], ends: bool) -> None:
    tell(ledger)
    assert is_ended(ledger, with_emil(register, **more)) is ends


@pytest.mark.parametrize("merged", ["tm:1", "n:hojlund"])
def test_a_merge_leaves_no_doubt_until_it_is_taken_back(ledger: Ledger, register: Register, merged: str) -> None:
    tell(ledger)
    register = with_emil(register)
    assert not is_ended(ledger, register)
    number = record(ledger, VerdictKind.SAME, merged, RASMUS, "me")
    assert is_ended(ledger, register)
    withdraw(ledger, number, "me")
    assert not is_ended(ledger, register)


def test_his_claims_are_found_before_anything_is_joined(ledger: Ledger, register: Register) -> None:
    tell(ledger)
    assert len(claims_asked(book(ledger, register), ClaimFilter(person="Rasmus Hojlund"))) == 2


def test_a_forecast_knows_of_the_namesake_from_his_day_on(ledger: Ledger, register: Register) -> None:
    tell(ledger)
    say(ledger, "2025-07-20", "Kicker", OSCAR)
    maker = CaseMaker(build_world(ledger.claims(), [], register, KnownBy.PUBLISHED, Judged(), lambda _: ()))
    cases = (maker.case(RASMUS, "2025-summer", date(2025, 7, day)) for day in (15, 25))
    assert [case.destinations[0].overtaken_by is not None for case in cases if case] == [True, False]
