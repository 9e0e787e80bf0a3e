"""Talk that is ended by the word on another rumour, though nothing is signed."""

from typing import Any

import pytest

from mercato.ledger import Ledger
from mercato.model import Certainty, ClaimKind, Condition, Deal
from mercato.register import Register
from tests.rumours.made import book, move, say
from tests.rumours.test_paths import ADA
from tests.rumours.test_turns import bound, statuses, step, tell

LEAVES = move(ADA, None, "Roma", kind=ClaimKind.EXIT)
STAYS = bound(ClaimKind.STAY, "Roma", None, "advanced")


@pytest.mark.parametrize(
    ("leaves", "day", "stays", "status"),
    [
        (LEAVES, "10", STAYS, "off"),
        (LEAVES, "10", bound(ClaimKind.STAY, "Roma", None, "agreed"), "off"),
        (LEAVES, "10", bound(ClaimKind.STAY, "Roma", None, "talks"), "open"),
        (LEAVES, "10", bound(ClaimKind.STAY, "Lyon", None, "advanced"), "open"),
        (LEAVES, "10", STAYS | {"certainty": Certainty.SPECULATED}, "open"),
        (LEAVES, "10", STAYS | {"condition": Condition("if they qualify")}, "open"),
        (LEAVES, "10", STAYS | {"until": "2024"}, "open"),
        (LEAVES, "10", STAYS | {"until": "2025"}, "off"),
        (LEAVES, "05", STAYS, "open"),
        (LEAVES | {"deal": Deal.LOAN}, "10", STAYS, "open"),
        (move(ADA, None, "Roma", "agreed", kind=ClaimKind.EXIT), "10", STAYS, "open"),
    ],
)
def test_a_decision_to_stay_ends_the_talk_of_an_exit(
    ledger: Ledger, register: Register, leaves: dict[str, Any], day: str, stays: dict[str, Any], status: str
) -> None:
    tell(ledger, ("04", "AS", step("interest")), ("05", "Marca", leaves), (day, "Bild", stays))
    found = statuses(ledger, register)
    assert (found["exit Roma"], found["move Arsenal"]) == (status, "open")


@pytest.mark.parametrize(("cites", "status"), [((), "open"), (("Marca",), "off")])
def test_an_exit_that_is_told_anew_is_open_again(
    ledger: Ledger, register: Register, cites: tuple[str, ...], status: str
) -> None:
    again = move(ADA, None, "Roma", kind=ClaimKind.EXIT, cites=cites)
    tell(ledger, ("05", "Marca", LEAVES), ("10", "Bild", STAYS), ("12", "AS", again))
    assert statuses(ledger, register)["exit Roma"] == status


HERS, HIS = step("talks", deal=Deal.SWAP), move("Carl Holt", "Roma", "Arsenal", "talks", deal=Deal.SWAP)


@pytest.mark.parametrize("moment", ["2099-07-30", None])
@pytest.mark.parametrize(
    ("beside", "day", "other", "status"),
    [
        ([], "02", HERS, "off"),
        ([], "20", HERS, "open"),
        ([], "02", step("interest"), "open"),
        ([move("Ivo Marsh", "Roma", "Arsenal", deal=Deal.SWAP)], "02", HERS, "open"),
    ],
    ids=["a swap alone", "told again", "wanted for herself", "another may go instead"],
)
def test_a_swap_falls_through_as_a_whole(
    ledger: Ledger,
    register: Register,
    beside: list[dict[str, Any]],
    day: str,
    other: dict[str, Any],
    status: str,
    moment: str | None,
) -> None:
    say(ledger, "2099-07-05", "AS", HERS, HIS, *beside)
    say(ledger, f"2099-07-{day}", "Marca", other)
    say(ledger, "2099-07-10", "Bild", move("Carl Holt", "Roma", "Arsenal", "withdrawn"))
    held = book(ledger, register, moment)
    assert [held.standing(one).status for one in held.rumours() if one.person_name == ADA] == [status]


@pytest.mark.parametrize(
    ("day", "stage", "status"),
    [("20", "agreed", "open"), ("07", "agreed", "open"), ("20", "interest", "off"), ("07", "bid", "off")],
)
def test_a_sale_that_is_under_way_since_outdates_the_decision_to_stay(
    ledger: Ledger, register: Register, day: str, stage: str, status: str
) -> None:
    tell(ledger, ("05", "Marca", LEAVES), ("10", "Bild", STAYS), (day, "AS", step(stage)))
    assert statuses(ledger, register)["exit Roma"] == status


@pytest.mark.parametrize(
    ("first", "beside"),
    [(step("bid", 100, deal=Deal.SWAP), []), (HERS, [step("talks")])],
    ids=["money and a player", "the talks go on without him"],
)
def test_a_purchase_outlives_the_refusal_of_who_was_thrown_in(
    ledger: Ledger, register: Register, first: dict[str, Any], beside: list[dict[str, Any]]
) -> None:
    say(ledger, "2024-07-05", "AS", first, HIS)
    say(ledger, "2024-07-10", "AS", move("Carl Holt", "Roma", "Arsenal", "rejected"), *beside)
    assert statuses(ledger, register) == {"move Arsenal": "open", "move Roma": "off"}


def test_a_half_that_has_come_true_after_all_calls_nothing_off(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-05", "AS", HERS, HIS)
    say(ledger, "2024-07-10", "AS", move("Carl Holt", "Roma", "Arsenal", "rejected"))
    for outlet in ("AS", "Bild"):
        say(ledger, "2025-01-10", outlet, move("Carl Holt", "Lyon", "Roma"))
    assert not any(one.called_off_by for one in book(ledger, register).rumours())
