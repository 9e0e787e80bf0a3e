"""What a list of completed moves, or its silence, makes of a rumour."""

from collections.abc import Callable
from contextlib import closing
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from mercato.forecasting.kept import Kept
from mercato.forecasting.moves import one_move
from mercato.forecasting.store import ForecastStore
from mercato.ledger import Ledger
from mercato.model import ClaimKind
from mercato.register import Register
from mercato.rumours.book import RumourBook
from mercato.rumours.club_view import club_view
from mercato.rumours.rates import load_rates
from mercato.rumours.status import status_of
from tests.rumours.made import move, say

Status = Callable[..., str]
LEAVES = move("Mattia Perin", None, "Juventus", kind=ClaimKind.EXIT)


@pytest.fixture
def status(ledger: Ledger, register: Register, tmp_path: Path) -> Status:
    """Where the rumour of one claim of June stands on a day, with one listed move of July or none."""

    def found(claim: dict[str, Any], row: dict[str, str] | None = None, day: date = date(2025, 10, 1)) -> str:
        say(ledger, "2025-06-10", "Tuttosport", claim)
        with ForecastStore(tmp_path / "moves.sqlite") as store:
            store.add_moves([one_move("list", {"player": "Mattia Perin", "day": "2025-07-15", **row})] if row else [])
        with closing(Kept(tmp_path / "moves.sqlite")) as kept:
            (rumour,) = RumourBook(ledger, register, load_rates(), listed=kept).rumours()
        return status_of(rumour, day).value

    return found


@pytest.mark.parametrize("left", ["Juventus", "Genoa", ""])
def test_an_exit_is_done_whichever_club_the_list_has_the_person_leave(status: Status, left: str) -> None:
    assert status(LEAVES, {"from": left, "to": "Como", "age": "32"}) == "done"


def test_a_row_under_another_spelling_is_found_by_the_persons_id(status: Status, register: Register) -> None:
    (id_,) = (person.id for person in register.people.values() if person.name == "Mattia Perin")
    assert status(move("Mattia Perin", "Como"), {"player": "PERIN M.", "player_id": id_, "to": "Como"}) == "done"


@pytest.mark.parametrize(
    ("row", "day", "expected"),
    [
        (None, date(2025, 7, 1), "open"),
        (None, date(2025, 10, 1), "no move known"),
        ({"from": "Juventus", "to": "Como"}, date(2025, 10, 1), "elsewhere"),
        ({"to": "Juventus", "kind": "renewal"}, date(2025, 10, 1), "done"),
    ],
)
def test_a_stay_that_outlasts_its_window_does_not_read_like_a_failed_move(
    status: Status, row: dict[str, str] | None, day: date, expected: str
) -> None:
    assert status(move("Mattia Perin", None, kind=ClaimKind.STAY, club="Juventus"), row, day) == expected


@pytest.mark.parametrize(("listed", "ends"), [([], ["2099"]), (["Como"], [])])
def test_a_listed_move_to_a_club_of_no_rumour_ends_the_old_contract(
    ledger: Ledger, register: Register, tmp_path: Path, listed: list[str], ends: list[str]
) -> None:
    bound = move("Mattia Perin", None, stage=None, kind=ClaimKind.CONTRACT, club="Juventus", until="2099")
    say(ledger, "2025-06-10", "Tuttosport", move("Mattia Perin", "AC Milan", "Juventus"), bound)
    row = {"player": "Mattia Perin", "day": "2025-07-15", "from": "Juventus"}
    with ForecastStore(tmp_path / "moves.sqlite") as store:
        store.add_moves([one_move("list", row | {"to": club}) for club in listed])
    with closing(Kept(tmp_path / "moves.sqlite")) as kept:
        view = club_view(RumourBook(ledger, register, load_rates(), listed=kept), "Juventus", open_only=False)
    assert [contract.until for contract in view.contracts] == ends


def test_a_clubs_view_of_a_past_window_has_what_is_over(ledger: Ledger, register: Register) -> None:
    say(ledger, "2025-06-10", "Tuttosport", LEAVES)
    held = RumourBook(ledger, register, load_rates())
    assert [len(club_view(held, "Juventus", window).outs) for window in (None, "2025-summer")] == [0, 1]
