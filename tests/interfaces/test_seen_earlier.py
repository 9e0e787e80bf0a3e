"""A text that turns out to have been seen earlier: what is kept in memory follows, and nobody is told of it again."""

from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from mercato.interfaces.alerts.finding import from_rumours
from mercato.interfaces.alerts.rules import Rule
from mercato.interfaces.api.live import Listener
from mercato.interfaces.desk import Desk
from mercato.interfaces.ingest import Shelf
from mercato.interfaces.publishers import Publishers
from mercato.ledger import Ledger
from mercato.register import load_register
from mercato.rumours.filters import RumourFilter
from mercato.rumours.rates import load_rates
from tests.interfaces.home import Home
from tests.ledger.made import RULES_1, at, claim, document
from tests.rumours.pages import WANTED, sees

UNDATED = document(published=None)


@pytest.fixture
def desk(tmp_path: Path) -> Iterator[Desk]:
    with closing(Desk(tmp_path / "ledger.sqlite", load_register(user=False), load_rates(), create=True)) as made:
        yield made


def test_a_listener_does_not_hear_of_it_again(desk: Desk) -> None:
    now = datetime.now(UTC)
    listener, heard = Listener(desk, RumourFilter(), now - timedelta(minutes=4)), []
    for minutes in (1, 2, 60):
        with desk.book() as book:
            book.ledger.append(UNDATED, [claim(UNDATED)], now - timedelta(minutes=minutes))
        heard.append(len(listener.news()))
    assert heard == [1, 0, 0]


def test_an_alert_keeps_its_key_though_its_report_goes_to_another_window(desk: Desk) -> None:
    alerts = []
    with desk.book() as book:
        for seen in ("10-01T08", "07-01T08"):
            sees(book.ledger, seen, WANTED, date=None)
            alerts += from_rumours(book, Rule("all"), at("2025-06-01"))
        assert list(from_rumours(book, Rule("all"), at("2025-09-30"))) == []
    assert [alert.body["window"] for alert in alerts] == ["2026-winter", "2025-summer"]
    assert alerts[0].key == alerts[1].key


@pytest.mark.parametrize(("dated", "first"), [(True, "2025-06-09"), (False, "2025-06-10")])
def test_publishers_are_counted_anew(desk: Desk, dated: bool, first: str) -> None:
    text = document() if dated else UNDATED
    with desk.book() as book:
        publishers, database = Publishers(book.names), book.ledger.database
        book.ledger.append(text, [], at("2025-06-20"))
        assert publishers.of(database, at("2025-06-15")) == {}
        book.ledger.append(text, [], at("2025-06-10"))
        for moment in (None, at("2025-06-15")):
            assert [(one.documents, one.first) for one in publishers.of(database, moment).values()] == [(1, first)]


@pytest.mark.parametrize("step", [1, -1])
def test_as_published_takes_no_edit_back_to_the_date_of_its_page(tmp_path: Path, step: int) -> None:
    first, edit = document("Milan want Perin."), document("Milan have signed Perin.")
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        ledger.append(first, [claim(first)], at("2025-06-12"))
        ledger.append(edit, [claim(edit)], at("2025-06-20"))
        shelf = Shelf(ledger, as_published=True)
        for text in [first, edit][::step] * 2:
            shelf.append(text, [claim(text)], RULES_1)
        assert [one.source.id for one in ledger.as_of(at("2025-06-11")).claims()] == [first.id]
        assert [(one.source.id, one.source.seen_at) for one in ledger.claims()] == [(edit.id, at("2025-06-20"))]
        assert shelf.seen_later(edit)
        assert ledger.database.value("SELECT count(*) FROM sighting") == 3


def test_publishers_follow_a_sighting_that_is_taken_back_and_noted_again(desk: Desk) -> None:
    with desk.book() as book:
        publishers, ledger = Publishers(book.names), book.ledger

        def firsts() -> list[list[str]]:
            return [
                [one.first for one in publishers.of(ledger.database, on).values()] for on in (None, at("2025-06-15"))
            ]

        ledger.append(UNDATED, [], at("2025-06-20"))
        for _ in range(2):
            ledger.append(UNDATED, [], at("2025-06-10"))
            assert firsts() == [["2025-06-10"], ["2025-06-10"]]
            ledger.withdraw_sightings(at("2025-06-10").date(), "Ada")
            assert firsts() == [["2025-06-20"], []]


def test_a_wrong_date_is_taken_back_and_the_right_one_given(at_home: Home, tmp_path: Path) -> None:
    def first_seen() -> list[str]:
        return sorted(row["reports"][0]["seen_at"][:10] for row in at_home.rows("rumours"))

    one, other = texts = [str(tmp_path / name) for name in ("one.txt", "other.txt")]
    Path(one).write_text("Arsenal have made a £40m bid for Aston Villa striker Ollie Watkins.")
    Path(other).write_text("Chelsea have made a £50m bid for Aston Villa midfielder Morgan Rogers.")
    at_home.run("read", *texts)
    today = first_seen()
    assert "amend --not-seen" in at_home.run("read", *texts, "--as-published", "--date", "2015-06-09").err
    assert first_seen() == ["2015-06-09"] * 2

    assert "but to 2015-06-09" in at_home.run("amend", one, "--not-seen", "2025-06-09", code=1).err
    (row,) = at_home.rows("amend", one, "--not-seen", "2015-06-09")
    assert (row["document"]["key"], row["not_seen"]) == (one, "2015-06-09")
    assert first_seen() == ["2015-06-09", row["seen_at"][:10]]
    assert "came with stays: --strike" in at_home.run("amend", one, "--not-seen", "2015-06-09", code=1).err
    assert f"now seen {today[1]}" in at_home.run("amend", "--not-seen", "2015-06-09").out
    assert first_seen() == today
    assert "No text was moved back" in at_home.run("amend", "--not-seen", "2015-06-09", code=1).err

    at_home.run("read", *texts, "--as-published", "--date", "2025-06-09")
    assert first_seen() == ["2025-06-09"] * 2
    for misuse in (("June",), ("2025-06-09", "--strike", one), ("2025-06-09", "--list")):
        at_home.run("amend", "--not-seen", *misuse, code=2)
