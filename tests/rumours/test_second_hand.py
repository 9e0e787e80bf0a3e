"""Reports that name no outlet, and are no origin all the same."""

from __future__ import annotations

from typing import Any

import pytest

from mercato.ledger import Ledger
from mercato.model import Attribution, Link, LinkKind
from mercato.register import Register
from tests.rumours.made import book, move, say


def resting_on(kind: LinkKind, name: str, stage: str = "interest") -> dict[str, Any]:
    return move("Ada Novello", "Arsenal", stage=stage, attribution=Attribution((Link(kind, name),)))


def heard(ledger: Ledger, register: Register) -> tuple[list[str], list[str]]:
    """The independent origins of the one rumour, and the roles of its reports."""
    (rumour,) = book(ledger, register).rumours()
    return [node.name for node in rumour.independent_origins], [report.role.value for report in rumour.reports]


@pytest.mark.parametrize(
    ("kind", "expected"),
    [
        (LinkKind.PRESS, (["Marca"], ["origin", "relay"])),
        (LinkKind.UNNAMED, (["Marca", "Bild"], ["origin", "confirmation"])),
    ],
)
def test_other_media_confirm_nothing_and_an_outlets_own_sources_do(
    ledger: Ledger, register: Register, kind: LinkKind, expected: tuple[list[str], list[str]]
) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"))
    say(ledger, "2024-07-02", "Bild", resting_on(kind, "unnamed"))
    assert heard(ledger, register) == expected


def test_hearsay_alone_has_one_origin_however_many_tell_it(ledger: Ledger, register: Register) -> None:
    for day, outlet in enumerate(("Bild", "AS", "Kicker"), 1):
        say(ledger, f"2024-07-0{day}", outlet, resting_on(LinkKind.PRESS, "unnamed media"))
    assert heard(ledger, register) == (["Bild"], ["origin", "relay", "relay"])


@pytest.mark.parametrize(
    ("day", "voice", "stage", "origins"),
    [
        ("2024-07-02", "Arteta", "interest", 1),
        ("2024-07-09", "Arteta", "interest", 2),
        ("2024-07-02", "Edu Gaspar", "interest", 2),
        ("2024-07-02", "Arteta", "bid", 2),
    ],
)
def test_one_press_conference_is_one_origin(
    ledger: Ledger, register: Register, day: str, voice: str, stage: str, origins: int
) -> None:
    say(ledger, "2024-07-01", "Marca", resting_on(LinkKind.VOICE, "Mikel Arteta"))
    say(ledger, day, "Bild", resting_on(LinkKind.VOICE, voice, stage))
    assert len(heard(ledger, register)[0]) == origins


def test_a_denial_says_by_whom(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Bild", resting_on(LinkKind.VOICE, "Mikel Arteta", "denied"))
    (rumour,) = book(ledger, register).rumours()
    assert [report.voices for report in rumour.denials] == [("Mikel Arteta",)]


def test_who_tells_that_it_is_off_confirms_nothing(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"))
    for day, outlet in (("2024-07-02", "Bild"), ("2024-07-03", "AS")):
        say(ledger, day, outlet, move("Ada Novello", "Arsenal", stage="withdrawn"))
    assert heard(ledger, register)[1] == ["origin", "update", "confirmation"]
