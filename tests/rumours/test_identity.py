"""Which rumour a claim belongs to, where its words leave that open."""

from itertools import permutations
from typing import Any

import pytest

from mercato.ledger import Ledger
from mercato.model import ClaimKind, ClubRef, Deal, PersonRef, Role
from mercato.model.rumours import ListedMove
from mercato.register import Register
from mercato.rumours.filters import RumourFilter
from mercato.rumours.outcomes import with_outcome
from tests.rumours.made import book, move, say

ADA = "Ada Novello"
STAYS = move(ADA, None, kind=ClaimKind.STAY, club="Arsenal")


@pytest.mark.parametrize(
    ("day", "fields", "window"),
    [
        ("2021-09-01", {"stage": "talks"}, "2021-summer"),
        ("2021-09-01", {"stage": "interest"}, "2022-winter"),
        ("2021-09-02", {"stage": "talks"}, "2022-winter"),
        ("2021-09-03", {"stage": "agreed"}, "2021-summer"),
        ("2021-09-15", {"stage": "agreed"}, "2022-winter"),
        ("2021-09-15", {"stage": "done"}, "2021-summer"),
        ("2021-09-15", {"stage": "done", "deal": Deal.FREE}, "2022-winter"),
        ("2021-09-15", {"stage": "done", "role": Role.COACH}, "2022-winter"),
        ("2021-02-07", {"stage": "done"}, "2021-winter"),
        ("2021-02-15", {"stage": "done"}, "2021-summer"),
    ],
)
def test_after_a_deadline(ledger: Ledger, register: Register, day: str, fields: dict[str, Any], window: str) -> None:
    say(ledger, day, "Marca", move(ADA, "Arsenal", "Roma", **fields))
    assert [rumour.window for rumour in book(ledger, register).rumours(RumourFilter())] == [window]


@pytest.mark.parametrize(
    ("before", "stays_apart"),
    [
        pytest.param([move(ADA, "Arsenal", "Roma")], False, id="on loan"),
        pytest.param([move(ADA, "Arsenal", "Roma", "done")], True, id="has arrived"),
        pytest.param([move(ADA, "Arsenal", "Roma"), move(ADA, "Lazio", "Arsenal")], True, id="her own club"),
        pytest.param([move(ADA, "Arsenal")], True, id="no seller"),
    ],
)
def test_staying_at_a_club_that_would_buy_her_is_that_move(
    ledger: Ledger, register: Register, before: list[dict[str, Any]], stays_apart: bool
) -> None:
    say(ledger, "2024-05-01", "Marca", *before)
    say(ledger, "2024-05-09", "Bild", STAYS)
    rumours = book(ledger, register).rumours(RumourFilter())
    (told,) = (rumour for rumour in rumours if rumour.reports[-1].outlet == "Bild")
    assert told.kind is (ClaimKind.STAY if stays_apart else ClaimKind.MOVE)


@pytest.mark.parametrize(
    ("stage", "day", "kinds"),
    [
        ("agreed", "03", ["move"]),
        ("done", "03", ["move"]),
        ("done", "28", ["stay", "move"]),
        ("interest", "03", ["stay", "move"]),
    ],
)
def test_a_contract_signed_in_the_days_of_an_arrival_is_that_move(
    ledger: Ledger, register: Register, stage: str, day: str, kinds: list[str]
) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal", stage=stage))
    say(ledger, f"2024-07-{day}", "Bild", move(ADA, None, stage="done", kind=ClaimKind.STAY, club="Arsenal"))
    rumours = book(ledger, register).rumours(RumourFilter())
    assert [rumour.kind for rumour in rumours] == kinds
    assert rumours[0].stage == "done"


@pytest.mark.parametrize(
    ("said", "clubs"),
    [
        (["Todesfelde", "SV Todesfelde"], ["SV Todesfelde"]),
        (["1. FC Kleinau 08", "FC Kleinau", "Kleinau"], ["1. FC Kleinau 08"]),
        (["SV Kleinau", "TSV Kleinau", "Kleinau"], ["Kleinau", "SV Kleinau", "TSV Kleinau"]),
        (["Kleinau", "Kleinau II", "Kleinau United"], ["Kleinau", "Kleinau II", "Kleinau United"]),
    ],
)
def test_a_club_that_the_register_lacks_is_one_with_and_without_its_prefix(
    ledger: Ledger, register: Register, said: list[str], clubs: list[str]
) -> None:
    for day, club in enumerate(said, 1):
        say(ledger, f"2024-07-0{day}", "Marca", move(ADA, club))
    assert sorted(rumour.club_name for rumour in book(ledger, register).rumours()) == clubs


@pytest.mark.parametrize("said", list(permutations(["Todesfelde", "SV Todesfelde"])))
def test_a_saga_and_a_list_may_leave_the_prefix_out(ledger: Ledger, register: Register, said: tuple[str, str]) -> None:
    for day, club in zip(("2024-07-01", "2025-01-05"), said, strict=True):
        say(ledger, day, "Marca", move(ADA, club))
    held = book(ledger, register)
    later, first = held.rumours()
    assert later.continues == first.id
    listed = ListedMove(PersonRef(ADA), None, ClubRef(said[1]), None, "a list")
    assert with_outcome(first, [listed], held.names).came_true


@pytest.mark.parametrize(
    ("person", "role", "clubs"),
    [
        (ADA, Role.PLAYER, {"Chelsea Women"}),
        (ADA, Role.COACH, {"Chelsea", "Chelsea Women"}),
        ("Raheem Sterling", Role.PLAYER, {"Chelsea", "Chelsea Women"}),
    ],
)
def test_one_report_tells_for_all_that_a_player_is_a_woman(
    ledger: Ledger, register: Register, person: str, role: Role, clubs: set[str]
) -> None:
    for day, club in (("2024-07-01", "Chelsea"), ("2024-07-05", "Chelsea Women"), ("2025-01-05", "Chelsea")):
        say(ledger, day, "Marca", move(person, club, role=role))
    assert {rumour.club_name for rumour in book(ledger, register).rumours()} == clubs


def test_a_womens_team_that_the_register_lacks_is_one_club_and_not_the_mens(ledger: Ledger, register: Register) -> None:
    for day, club in (("2024-07-01", "Getafe"), ("2024-07-05", "Getafe Women")):
        say(ledger, day, "Marca", move(ADA, club, "Chelsea"))
    held = book(ledger, register)
    (rumour,) = held.rumours()
    assert rumour.club_name == "Getafe Women"
    assert [held.names.club_name(key, "") for key in rumour.from_keys] == ["Chelsea Women"]
    assert held.names.country(rumour.club) == "ESP"


@pytest.mark.parametrize(
    ("name", "to", "from_", "is_known"),
    [
        ("Pedro", "Zenit", "Flamengo", False),
        ("Pedro", "Flamengo", "Lazio", True),
        ("Pedro", "Flamengo", None, True),
        ("Pedro Rodríguez", "Zenit", "Flamengo", True),
        ("Pedri", "Zenit", "Flamengo", True),
    ],
)
def test_a_bare_given_name_at_another_club_is_another_man(
    ledger: Ledger, register: Register, name: str, to: str, from_: str | None, is_known: bool
) -> None:
    say(ledger, "2024-11-11", "Marca", move(name, to, from_))
    (rumour,) = book(ledger, register).rumours()
    assert (rumour.person in register.people) is is_known
