"""Atom feeds of what is new: of everything, a club, a person, a source; the same as JSON with `?format=json`."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from heapq import nlargest
from typing import Annotated, Literal
from urllib.parse import quote
from xml.sax.saxutils import escape, quoteattr

from fastapi import APIRouter, Query, Request
from starlette.responses import Response

from mercato.interfaces.api.answers import claim_record, source_claims
from mercato.interfaces.api.envelope import answer
from mercato.interfaces.api.reading import AsOf, AtDesk, Part
from mercato.interfaces.desk import Desk
from mercato.interfaces.publishers import is_from
from mercato.interfaces.web.show import address, at_report
from mercato.interfaces.wording.claims import clubs
from mercato.interfaces.wording.harmless import one_line
from mercato.interfaces.wording.news import (
    called_off_line,
    change_line,
    change_record,
    claim_words,
    ending_words,
    listed_line,
    report_words,
)
from mercato.ledger import ClaimFilter, LedgerView, StoredClaim, TextsAtHand
from mercato.register.seasons import around, order
from mercato.rumours.book import RumourBook
from mercato.rumours.called_off import called_off_among, ending_id, unheard
from mercato.rumours.change import Change
from mercato.rumours.filters import RumourFilter
from mercato.rumours.listed import ended_by_lists_among, listing_id
from mercato.rumours.retractions import edited

_ENTRIES = 50
_LONGEST = 300
_NEVER = datetime(1970, 1, 1, tzinfo=UTC)
_EDITS = timedelta(days=14)
"""So long an edit stays in a feed. They are sought in all articles, and a quiet feed may reach back for years."""

router = APIRouter()
Form = Annotated[Literal["atom", "json"], Query(alias="format")]


@router.get("/feed")
def everything(request: Request, desk: AtDesk, as_of: AsOf, form: Form = "atom") -> Response:
    """The newest reports with news, and those that were lately edited away or are back."""
    return _feed(request, desk, as_of, form, RumourFilter())


@router.get("/feed/club/{name:path}")
def club(request: Request, desk: AtDesk, name: Part, as_of: AsOf, form: Form = "atom") -> Response:
    """Those on a club; a club of which nothing is said has an empty feed, as something may be said tomorrow."""
    return _feed(request, desk, as_of, form, RumourFilter(club=name))


@router.get("/feed/person/{name:path}")
def person(request: Request, desk: AtDesk, name: Part, as_of: AsOf, form: Form = "atom") -> Response:
    """Those on a person."""
    return _feed(request, desk, as_of, form, RumourFilter(person=name))


@router.get("/feed/source/{name:path}")
def source(request: Request, desk: AtDesk, name: Part, as_of: AsOf, form: Form = "atom") -> Response:
    """The newest claims that a source published or is credited with, and in Atom the edits of such reports.

    Raises NotFound for one that nobody knows.
    """
    with desk.book(as_of) as book:
        _, claims = source_claims(book, desk.publishers, name, ClaimFilter(), _ENTRIES)
        if form == "json":
            return answer([claim_record(stored) for stored in claims])
        view = TextsAtHand(book.view, (stored.source.id for stored in claims))
        entries = [_of_claim(view, stored) for stored in claims]
        edits = (one for one in edited(book, _lately(book), RumourFilter()) if is_from(book.names, name, one.report))
        entries[:0] = (_of_change(book, book.view, one) for one in nlargest(_ENTRIES, edits, key=lambda one: one.at))
        return _atom(request, f"mercato: {name}", entries)


def _feed(request: Request, desk: Desk, as_of: datetime | None, form: str, asked: RumourFilter) -> Response:
    with desk.book(as_of) as book:
        name = asked.club or asked.person
        title = f"mercato: {book.called(name)}" if name else "mercato"
        newest = book.arrivals(asked, _ENTRIES)
        if name:
            newest = _with_endings(book, asked, newest)
        newest = _with_edits(book, asked, newest)
        if form == "json":
            return answer([change_record(change) for change in newest])
        view = TextsAtHand(book.view, (change.report.document_id for change in newest))
        return _atom(request, title, [_of_change(book, view, change) for change in newest])


def _with_endings(book: RumourBook, asked: RumourFilter, newest: list[Change]) -> list[Change]:
    """Some news with the rumours that were ended among them, by lists or by reports that the feed would not have."""
    if not newest:
        return newest
    # A big club has thousands of rumours, and those of earlier windows have long been over.
    recent = replace(asked, not_before=around(min((change.rumour.window for change in newest), key=order))[0])
    ended = unheard(book, called_off_among(book, recent), asked)
    listed = ended_by_lists_among(book, newest[-1].report.seen_at, recent)
    return nlargest(_ENTRIES, (*newest, *ended, *listed), key=lambda change: change.arrival)


def _with_edits(book: RumourBook, asked: RumourFilter, newest: list[Change]) -> list[Change]:
    """Some entries with the reports that were edited away or are back: a reader of feeds keeps what has dropped out."""
    oldest = newest[-1].arrival[0] if len(newest) == _ENTRIES else _NEVER
    found = edited(book, max(oldest, _lately(book)), asked)
    return nlargest(_ENTRIES, (*newest, *found), key=lambda change: change.arrival)


def _lately(book: RumourBook) -> datetime:
    return max(book.now, _NEVER) - _EDITS


@dataclass(frozen=True, slots=True)
class Entry:
    """An entry of a feed. `id` holds no address, so that it stays when the server moves; `path` is its page."""

    id: str
    title: str
    at: datetime
    path: str
    summary: str


def _of_change(book: RumourBook, view: LedgerView, change: Change) -> Entry:
    rumour, report = change.rumour, change.report
    if change.listed_at:
        page = address("rumour", rumour.id)
        return Entry(listing_id(book, rumour), listed_line(rumour), change.listed_at, page, str(rumour.outcome))
    if cause := change.cause:
        title, said = called_off_line(rumour, report, cause), ending_words(view, report, cause)
        return Entry(ending_id(book, change), title, report.seen_at, at_report(cause, report.document_id, {}), said)
    # No rumour has a report that is edited away, but its old text is kept.
    path = address("document", report.document_id) if change.retracted_at else at_report(rumour, report.document_id, {})
    return Entry(book.change_id(change, view), change_line(change), change.arrival[0], path, report_words(view, report))


def _of_claim(view: LedgerView, stored: StoredClaim) -> Entry:
    claim = stored.claim
    stage = f" ({claim.stage.value})" if claim.stage else ""
    title = f"{claim.person.name}: {claim.kind.value} {clubs(claim)}{stage}"
    page = address("document", stored.source.id)
    return Entry(f"claim/{claim.id}", title, stored.source.seen_at, page, claim_words(view, stored))


def _atom(request: Request, title: str, entries: Sequence[Entry]) -> Response:
    """An Atom feed."""
    base = str(request.base_url).rstrip("/")
    own = quote(request.scope["path"].encode("utf-8", "replace"))
    page = own.removeprefix("/feed") or "/"
    updated = max((entry.at for entry in entries), default=_NEVER)
    body = (
        '<?xml version="1.0" encoding="utf-8"?>\n<feed xmlns="http://www.w3.org/2005/Atom">\n'
        f"<title>{_text(title)}</title>\n<id>tag:mercato,2026:{own}</id>\n"
        f"<updated>{_moment(updated)}</updated>\n<author><name>mercato</name></author>\n"
        f'<link href={quoteattr(base + page)}/>\n<link rel="self" href={quoteattr(base + own)}/>\n'
        f"{''.join(_entry(base, entry) for entry in entries)}</feed>\n"
    )
    return Response(body.encode("utf-8", "replace"), media_type="application/atom+xml")


def _entry(base: str, entry: Entry) -> str:
    return (
        f"<entry><title>{_text(entry.title)}</title><id>tag:mercato,2026:{entry.id}</id>"
        f"<updated>{_moment(entry.at)}</updated><link href={quoteattr(base + entry.path)}/>"
        f"<summary>{_text(entry.summary)}</summary></entry>\n"
    )


def _moment(at: datetime) -> str:
    return at.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def _text(text: str) -> str:
    """A text as XML may hold it, with control and direction characters as escapes."""
    return escape(one_line(text, _LONGEST)).replace("\ufffe", "").replace("\uffff", "")
