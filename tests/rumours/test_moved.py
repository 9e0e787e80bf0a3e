"""An article at a second address of its outlet is one report, in rumours and forecasts."""

import pytest

from mercato.forecasting.reports import KnownBy, reports_from
from mercato.ledger import Ledger
from mercato.register import Register
from mercato.rumours.verdicts import Judged
from tests.rumours.made import book
from tests.rumours.pages import WANTED, sees

DAY = {"date": "2025-07-01", "title": "A striker"}


@pytest.mark.parametrize(
    ("first", "second", "more", "count"),
    [
        ({}, {"title": "A new headline"}, "", 1),
        (DAY, DAY, "", 1),
        (DAY, DAY | {"title": "The day's gossip"}, "", 2),
        ({}, {"date": "2025-07-01T07:00Z"}, "", 2),
        ({}, {"page": "bild.de/a"}, "", 2),
        ({}, {}, "Chelsea want Ollie Watkins.", 3),
    ],
    ids=["same minute", "same day and title", "same day only", "later", "another outlet", "says more"],
)
def test_how_many_reports(ledger: Ledger, register: Register, first: dict, second: dict, more: str, count: int) -> None:
    held = book(ledger, register)
    sees(ledger, "07-02T08", WANTED, **first)
    before = held.rumours()
    sees(ledger, "07-02T09", WANTED, more, **{"page": "as.com/b"} | second)
    assert sum(len(rumour.reports) for rumour in held.rumours()) == count
    assert (held.rumours() == before) is (count == 1)
    assert len(reports_from(ledger.claims(), held.names, Judged(), KnownBy.SEEN, lambda _: ()).reports) == count


@pytest.mark.parametrize(
    ("saved", "outlets"), [({}, ["AS"]), ({"outlet": None}, ["AS", "unknown"]), ({"outlet": "Bild"}, ["Bild", "AS"])]
)
def test_an_article_does_not_follow_its_saved_page(
    ledger: Ledger, register: Register, saved: dict, outlets: list[str]
) -> None:
    sees(ledger, "07-02T08", WANTED, page="as.com/saved", address=None, **saved)
    sees(ledger, "07-02T09", WANTED)
    (rumour,) = book(ledger, register).rumours()
    assert [report.outlet for report in rumour.reports] == outlets
