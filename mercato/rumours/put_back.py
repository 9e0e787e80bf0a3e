"""Articles that have gone back to an earlier text. Their reports are as old as that text, so they are no news."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from mercato.ledger.firsts import stands
from mercato.ledger.moments import stamp, unstamp
from mercato.model.reports import Report
from mercato.model.rumours import Rumour
from mercato.rumours.book import RumourBook
from mercato.rumours.filters import RumourFilter

PutBack = tuple[Rumour, Report, datetime]
"""A report in its rumour, and the moment since which its article has had the text of now."""

_EDITED_TWICE = (
    "SELECT s.key, max(s.seen_at), count(DISTINCT s.document_id), count(*) FROM sighting s "
    f"WHERE s.key IN (SELECT key FROM sighting WHERE seen_at >= ?) AND s.seen_at <= ? AND {stands()} "
    "GROUP BY s.key HAVING count(*) > 2 ORDER BY max(s.seen_at), s.key"
)


class Edited(NamedTuple):
    """An article, the stamp of its last edit, and whether it has had a text twice."""

    article: str
    at: str
    went_back: bool


def edited_twice(book: RumourBook, since: datetime) -> Iterator[Edited]:
    """The articles in which something can be back: edited twice or more, last since a moment; the oldest edit first."""
    for article, at, texts, sightings in book.ledger.database.execute(_EDITED_TWICE, (stamp(since), stamp(book.now))):
        yield Edited(str(article), str(at), went_back=texts not in (1, sightings))


def put_back(book: RumourBook, since: datetime) -> Iterator[PutBack]:
    """The reports of the articles that have had a text twice and were edited since a moment, the oldest edit first."""
    for article, at, went_back in edited_twice(book, since):
        for last in book.view.documents(article, versions="latest") if went_back else ():
            yield from ((rumour, report, unstamp(at)) for rumour, report in reports_of(book, last.document.id))


def reports_of(book: RumourBook, text: str) -> list[tuple[Rumour, Report]]:
    """The reports of the text with an id, each in its rumour."""
    people = {one.claim.person.name for one in book.view.claims_of(text)}
    theirs = {one.id: one for name in sorted(people) for one in book.iterate(RumourFilter(person=name))}
    return [(rumour, one) for rumour in theirs.values() for one in rumour.reports if one.document_id == text]
