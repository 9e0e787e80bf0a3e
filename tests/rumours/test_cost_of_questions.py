"""What the pages ask again and again, counted in SQLite's own steps: the same on any machine."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from itertools import product
from pathlib import Path
from typing import Any

import apsw
import pytest

from mercato.interfaces.claims import claims_asked
from mercato.ledger import ClaimFilter, Ledger, TextsAtHand
from mercato.model import ClaimKind, Stage
from mercato.register import Register
from mercato.rumours.book import RumourBook
from mercato.rumours.filters import RumourFilter
from tests.rumours.made import at, book, move, say

_FIRST_HALVES = ("Ash", "Brad", "Clif", "Dun", "Fair", "Gold", "Hart", "King", "Marsh", "West")
_SECOND_HALVES = ("bury", "croft", "field", "gate", "land", "more", "shaw", "ton", "wick", "worth")
NAMES = [f"Tom {one}{other}" for one, other in product(_FIRST_HALVES, _SECOND_HALVES)]
EARLIER = ["Ada Novello", "Bea Quintero", "Cleo Rasmus"]


@pytest.fixture(scope="module")
def joined(tmp_path_factory: pytest.TempPathFactory, register: Register) -> Iterator[RumourBook]:
    """One club that is after many, and one that was after a few before that."""
    with Ledger.open(tmp_path_factory.mktemp("cost") / "ledger.sqlite") as ledger:
        for day, name in enumerate(EARLIER, start=1):
            say(ledger, f"2025-06-0{day}", "Marca", move(name, "Everton"))
        for name in NAMES:
            say(ledger, "2025-07-01", "Marca", move(name, "Arsenal"))
        made = book(ledger, register)
        assert len(made.rumours()) == len(NAMES) + len(EARLIER)
        yield made


def connection_of(joined: RumourBook) -> Any:
    return joined.ledger.database._connection


def steps(joined: RumourBook, ask: Callable[[], object]) -> int:
    taken: list[None] = []
    connection_of(joined).set_progress_handler(lambda: bool(taken.append(None)), 1, id="test")
    ask()
    connection_of(joined).set_progress_handler(None, id="test")
    return len(taken)


@contextmanager
def statements(joined: RumourBook) -> Iterator[list[str]]:
    asked: list[str] = []
    connection_of(joined).trace_v2(apsw.SQLITE_TRACE_STMT, lambda event: asked.append(event["sql"]), id="test")
    yield asked
    connection_of(joined).trace_v2(0, None, id="test")


def test_a_rumour_is_found_by_its_id_without_a_look_at_the_others(joined: RumourBook) -> None:
    wanted = joined.rumours()[0].id
    nobody = RumourFilter(person="Nobody")
    assert steps(joined, lambda: joined.rumour(wanted)) < steps(joined, lambda: joined.rumours(nobody)) + len(NAMES)


@pytest.mark.parametrize("asked", [{"stages": (Stage.DONE,)}, {"changed_since": at("2025-08-01")}], ids=str)
def test_a_clubs_rumours_of_another_stage_or_day_stay_unread(joined: RumourBook, asked: dict[str, Any]) -> None:
    by_key = steps(joined, lambda: joined.rumours(RumourFilter(club="Arsenal", **asked)))
    by_row = steps(joined, lambda: joined.rumours(RumourFilter(club="Arsenal", kinds=(ClaimKind.STAY,))))
    assert by_key < by_row - 2 * len(NAMES)


def test_a_statement_with_a_limit_is_planned_once(joined: RumourBook) -> None:
    planned: list[int] = []

    def authorizer(action: int, *_: object) -> int:
        planned.append(action)
        return apsw.SQLITE_OK

    connection_of(joined).authorizer = authorizer
    for limit in (1, 2, 3):
        joined.ledger.database.execute("SELECT id FROM rumour ORDER BY person LIMIT ?", (limit,))
    connection_of(joined).authorizer = None
    assert planned.count(apsw.SQLITE_SELECT) == 1


def test_a_clubs_contracts_are_found_without_a_look_at_its_other_texts(joined: RumourBook) -> None:
    big, small = (ClaimFilter(club=club, kinds=(ClaimKind.CONTRACT,), limit=10) for club in ("Arsenal", "Everton"))
    assert steps(joined, lambda: joined.view.claims(big)) < steps(joined, lambda: joined.view.claims(small)) + len(
        NAMES
    )


def test_the_news_of_a_quiet_club_are_not_sought_among_those_of_all(joined: RumourBook) -> None:
    """Each look goes over all that the club has, so there should be one."""
    with statements(joined) as asked:
        found = joined.arrivals(RumourFilter(club="Everton"), 2)
    assert [change.rumour.person_name for change in found] == EARLIER[:0:-1]
    assert sum("OFFSET" in sql for sql in asked) == 1


def test_texts_at_hand_are_not_asked_for_again(joined: RumourBook) -> None:
    changes = joined.arrivals(RumourFilter(), 20)
    at_hand = TextsAtHand(joined.view, (change.report.document_id for change in changes))
    with statements(joined) as asked:
        ids = [joined.change_id(change, at_hand) for change in changes]
        texts = [at_hand.document(change.report.document_id) for change in changes]
    assert (asked, len(texts)) == ([], 20)
    assert ids == [joined.change_id(change) for change in changes]


@pytest.fixture(scope="module")
def womens(tmp_path_factory: pytest.TempPathFactory, register: Register) -> Iterator[RumourBook]:
    """Two teams that the register knows by their men's alone; texts call one of them as that."""
    with Ledger.open(tmp_path_factory.mktemp("cost") / "ledger.sqlite") as ledger:
        for number, name in enumerate(NAMES):
            say(ledger, f"2025-07-{1 + number * 7 % 25:02}", "Marca", move(name, "Genk", "Chelsea Women"))
        say(ledger, "2025-07-01", "Marca", move("Ada Novello", "Gent Women"))
        made = book(ledger, register)
        assert {rumour.club for rumour in made.rumours()} == {"n:genk women", "n:gent women"}
        yield made


def test_a_womens_team_is_found_without_a_look_at_the_others(womens: RumourBook) -> None:
    small, big = (RumourFilter(club=club) for club in ("Gent Women", "Genk Women"))
    assert 3 * steps(womens, lambda: womens.rumours(small)) < steps(womens, lambda: womens.rumours(big))


def test_a_few_claims_of_a_womens_team_are_the_first_of_all(womens: RumourBook) -> None:
    every = ClaimFilter(club="Genk Women")
    assert len(claims_asked(womens, every)) == len(NAMES)
    for limit in (1, 2, 5, 50):
        assert claims_asked(womens, replace(every, limit=limit)) == claims_asked(womens, every)[:limit]


def test_a_clubs_contracts_of_later_days_stay_unread(tmp_path: Path, register: Register) -> None:
    contract = move("Ada Novello", None, stage=None, kind=ClaimKind.CONTRACT, club="Arsenal", until="2027-06")
    asked = ClaimFilter(club="Arsenal", kinds=(ClaimKind.CONTRACT,), limit=1)
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        first = say(ledger, "2025-06-01", "Marca", contract)
        for _ in NAMES:
            say(ledger, "2025-07-01", "Marca", contract)
        then = book(ledger, register, "2025-06-15")
        with statements(then) as run:
            (found,) = then.view.claims(asked)
    assert found.source.id == first.id
    assert sum("c.body" in sql for sql in run) == 1
