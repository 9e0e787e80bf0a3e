"""A club's view has the bids for those whom it has lent out, whichever club the texts have them at."""

from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from mercato.forecasting.kept import Kept
from mercato.forecasting.moves import one_move
from mercato.forecasting.store import ForecastStore
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Deal
from mercato.register import Register
from mercato.rumours.book import RumourBook
from mercato.rumours.club_view import club_view
from mercato.rumours.rates import load_rates
from tests.rumours.made import book, move, say
from tests.rumours.test_paths import ADA

Told = tuple[str, dict[str, Any]]

LENT = ("2024-08-20", move(ADA, "Everton", "Roma", "done", deal=Deal.LOAN_OPTION))
BID = move(ADA, "Arsenal", "Everton", "bid")
BOUGHT = move(ADA, "Everton", "Roma", "done", deal=Deal.PERMANENT)


def outs(ledger: Ledger, register: Register, club: str, day: str | None, window: str | None = None) -> list[str]:
    return [rumour.club_name for rumour in club_view(book(ledger, register, day), club, window).outs]


@pytest.mark.parametrize("seller", ["Everton", None, "Roma"])
@pytest.mark.parametrize("month", ["2025-01", "2025-07"])
def test_a_bid_for_a_loanee_is_among_his_owners_outs(
    ledger: Ledger, register: Register, seller: str | None, month: str
) -> None:
    say(ledger, LENT[0], "AS", LENT[1])
    say(ledger, f"{month}-09", "Marca", move("Ben Okoro", "Ajax", "Roma"))
    say(ledger, f"{month}-10", "Bild", move(ADA, "Arsenal", seller, "bid"))
    say(ledger, f"{month}-11", "Kicker", move("Dan Petit", "Fulham", "Roma"))
    window = "2025-winter" if month == "2025-01" else "2025-summer"
    assert outs(ledger, register, "Roma", f"{month}-12") == ["Fulham", "Arsenal", "Ajax"]
    assert outs(ledger, register, "Roma", None, window) == ["Fulham", "Arsenal", "Ajax"]
    assert outs(ledger, register, "Roma", None, "2024-summer") == ["Everton"]


NOT_THEIRS: dict[str, list[Told]] = {
    "the loan was only talked of": [(LENT[0], LENT[1] | move(ADA, "Everton", "Roma", "talks")), ("2025-07-10", BID)],
    "the borrower must buy her": [(LENT[0], LENT[1] | {"deal": Deal.LOAN_OBLIGATION}), ("2025-07-10", BID)],
    "she was bought in the winter": [LENT, ("2025-01-10", BOUGHT), ("2025-07-10", BID)],
    "she was bought a month ago": [LENT, ("2025-06-10", BOUGHT), ("2025-07-10", BID)],
    "she was released": [
        LENT,
        ("2025-06-10", move(ADA, None, "Roma", "done", kind=ClaimKind.EXIT)),
        ("2025-07-10", BID),
    ],
    "she is said to be at a third club": [LENT, ("2025-07-10", move(ADA, "Arsenal", "Ajax", "bid"))],
    "the loan is long ago": [LENT, ("2026-01-10", BID)],
    "a winter's loan is over": [("2025-01-20", LENT[1]), ("2026-01-10", BID)],
    "the talk is older than the loan": [("2024-08-01", move(ADA, "Arsenal", None, "bid")), LENT],
}


@pytest.mark.parametrize("news", NOT_THEIRS.values(), ids=NOT_THEIRS)
def test_not_where_she_is_not_known_to_be_theirs(ledger: Ledger, register: Register, news: list[Told]) -> None:
    for day, claim in news:
        say(ledger, day, "AS", claim)
    everything = club_view(book(ledger, register), "Roma", open_only=False)
    assert "Arsenal" not in [rumour.club_name for rumour in everything.outs]


@pytest.mark.parametrize(("listed", "shown"), [(ADA, []), ("Ben Okoro", ["Arsenal"])])
def test_nor_once_a_list_has_her_go_elsewhere(
    ledger: Ledger, register: Register, tmp_path: Path, listed: str, shown: list[str]
) -> None:
    for day, claim in (LENT, ("2025-01-05", move(ADA, "Fulham", "Roma")), ("2025-07-10", move(ADA, "Arsenal"))):
        say(ledger, day, "AS", claim)
    with ForecastStore(tmp_path / "moves.sqlite") as store:
        store.add_moves([one_move("list", {"player": listed, "day": "2025-01-15", "from": "Roma", "to": "Ajax"})])
    with closing(Kept(tmp_path / "moves.sqlite")) as kept:
        view = club_view(RumourBook(ledger, register, load_rates(), listed=kept), "Roma", "2025-summer")
    assert [rumour.club_name for rumour in view.outs] == shown
