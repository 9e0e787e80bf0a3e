"""Edited articles: forecasts and records date their reports as rumours do, and credit no hindsight."""

import pytest

from mercato.interfaces.forecasting import open_store, open_world
from mercato.ledger import Ledger
from mercato.register.register import load_shipped
from tests.rumours.made import at
from tests.rumours.test_edits import AGAIN, BID, MORE, OFF, POSTS, Desk

MORNING = "07-01T06:00Z"


@pytest.fixture
def edited(tmp_path):
    """Of a page that is seen on 1 July and once more: its rumour, and its reports as forecasts have them."""

    def found(first, seen, second):
        with Ledger.open(tmp_path / "l.sqlite", create=True) as ledger, open_store(tmp_path / "l.sqlite") as store:
            desk = Desk(ledger, load_shipped())
            desk.sees("07-01T08", "AS", *first)
            desk.sees(seen, "AS", *second)
            return desk.rumour(), open_world(ledger, store, by_date=True).reports.reports

    return found


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ((MORNING, "Read on."), (MORNING, BID, POSTS)),
        ((MORNING, BID.replace("Watkins", "Wilkins"), POSTS), (MORNING, BID, POSTS)),
        ((MORNING, BID), (MORNING, MORE)),
        (("01-07T06:00Z", BID), (MORNING, BID, "The date was wrong.")),
        ((MORNING, BID), ("07-02T06:00Z", AGAIN)),
        ((MORNING, POSTS), (MORNING, BID, POSTS)),
    ],
    ids=["a teaser", "a name put right", "a sum added", "a date put right", "a daily column", "a blog"],
)
def test_an_edit_has_the_rumours_date_and_is_known_from_its_sight(edited, first, second):
    rumour, (*_, report) = edited(first, "07-02T12", second)
    when = rumour.reports[0].when
    assert (report.published_at, report.entry.when, report.filed_under) == (when.latest, when, rumour.window)
    assert report.known == at("2025-07-02T12")


@pytest.mark.parametrize(("first", "seen"), [("Read on.", "07-20"), (OFF, "07-02")], ids=["late", "another step"])
def test_a_rewritten_page_has_foretold_nothing(edited, first, seen):
    _, reports = edited((MORNING, first), seen, (MORNING, BID))
    assert reports[-1].published_at == at(f"2025-{seen}")


def test_nor_has_it_where_its_first_text_is_read_afterwards(tmp_path):
    with Ledger.open(tmp_path / "l.sqlite") as ledger, open_store(tmp_path / "l.sqlite") as store:
        desk = Desk(ledger, load_shipped())
        desk.sees("07-20", "AS", MORNING, BID)
        desk.sees("07-01T08", "AS", MORNING, "Read on.")
        (report,) = open_world(ledger, store, by_date=True).reports.reports
    assert report.published_at == at("2025-07-20")


def test_a_page_that_is_only_dated_anew_is_one_report(edited):
    rumour, (report,) = edited((MORNING, BID), "07-09T12", ("07-09T06:00Z", BID, "It rained."))
    assert report.published_at == rumour.reports[0].when.latest < at("2025-07-02")
