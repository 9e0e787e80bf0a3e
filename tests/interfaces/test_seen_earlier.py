"""A text that turns out to have been seen earlier: what is kept in memory follows, and nobody is told of it again."""

from __future__ import annotations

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
