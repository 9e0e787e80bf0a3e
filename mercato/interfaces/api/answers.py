"""Questions and their answers as plain records; API, pages and exports ask here, so that they say the same."""

from collections.abc import Iterable, Sequence, Sized
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import msgspec

from mercato.errors import Misused, NotFound
from mercato.forecasting.kept import KeptForecast, filed
from mercato.interfaces.api.envelope import NO_CURSOR, cursor_of, paged, place_of
from mercato.interfaces.board import dated
from mercato.interfaces.claims import as_meant, claims_asked, claims_of_source
from mercato.interfaces.desk import Desk
from mercato.interfaces.publishers import Publisher, Publishers, publisher_name
from mercato.interfaces.wording.claims import as_record
from mercato.interfaces.wording.rumours import record
from mercato.ledger import ClaimFilter, LedgerView, StoredClaim, StoredDocument
from mercato.ledger.moments import stamp, unstamp
from mercato.model import ClaimKind, Stage
from mercato.model.folding import fold
from mercato.model.rumours import Rumour, RumourStatus
from mercato.register.seasons import check_name, is_name
from mercato.rumours.book import RumourBook
from mercato.rumours.corrections import Corrections
from mercato.rumours.filters import RumourFilter
from mercato.rumours.meant import sources_meant

NEWEST_CLAIMS = 50
"""Claims shown of a source, a person or a club; `/claims` has them all."""
_NAMESAKES = 200
"""People of one name whose forecasts are looked up; a database takes only so many conditions."""


def checked_window(window: str | None) -> str | None:
    """A window's label, also of "summer 2025" as pages write it; Misused for what is none."""
    if window is not None and is_name(turned := "-".join(reversed(window.lower().split()))):
        return turned
    return None if window is None else check_name(window)


def rumour_filter(
    *,
    kinds: list[ClaimKind],
    stages: list[Stage],
    statuses: list[RumourStatus],
    window: str | None = None,
    **rest: Any,
) -> RumourFilter:
    """A filter from what a request says."""
    return RumourFilter(
        kinds=tuple(kinds), stages=tuple(stages), statuses=tuple(statuses), window=checked_window(window), **rest
    )


def rumour_record(book: RumourBook, rumour: Rumour) -> dict[str, Any]:
    """A rumour with where it stands."""
    return record(rumour, book.standing(rumour))


def rumour_place(rumour: Rumour) -> str:
    """What a cursor knows a rumour by. With news it moves to the top, and is no longer the row to go on from."""
    return f"{rumour.id}/{rumour.last_news.document_id}"


def claim_record(stored: StoredClaim) -> dict[str, Any]:
    """A claim in the fields of `mercato claims --json`."""
    return as_record(stored)


def document_of(view: LedgerView, id_: str) -> StoredDocument:
    """A document. Raises NotFound without a word of where the ledger lies."""
    try:
        return view.document(id_)
    except NotFound:
        raise NotFound(f"There is no document {id_[:64]!r} in this ledger.") from None


def claims_of_document(book: RumourBook, stored: StoredDocument) -> list[StoredClaim]:
    """The claims of one text at the book's moment, by its last reading."""
    return as_meant(book, book.view.claims_of(stored.document.id))


def document_record(book: RumourBook, stored: StoredDocument) -> dict[str, Any]:
    """A document with its text, blocks and claims."""
    document = stored.document
    return {
        "id": document.id,
        "key": document.key,
        "version": stored.version,
        "text": document.text,
        "blocks": msgspec.to_builtins(document.blocks),
        "address": document.address,
        "outlet": publisher_name(book.names, document.outlet, document.address),
        "title": document.title,
        "author": document.author,
        "published": str(document.published) if document.published else None,
        "language": document.language,
        "seen_at": stored.seen_at.isoformat(),
        "recorded_at": stored.recorded_at.isoformat(),
        "claims": [claim_record(claim) for claim in claims_of_document(book, stored)],
    }


def source_claims(
    book: RumourBook, publishers: Publishers, name: str, asked: ClaimFilter, count: int
) -> tuple[Publisher | None, list[StoredClaim]]:
    """A publisher by any of its names, and so many of the newest claims that it published or is credited with.

    Nobody where it is known from others alone. `asked` narrows the claims. Raises NotFound.
    """
    own, claims = claims_of_source(book, publishers, name, replace(asked, limit=count))
    if own is None and not claims:
        something_said(name, claims_asked(book, ClaimFilter(outlet=name, limit=1), publishers))
    return own, claims


def source_record(book: RumourBook, publishers: Publishers, name: str) -> dict[str, Any]:
    """What a source published or is credited with, under all its names. Raises NotFound."""
    own, claims = source_claims(book, publishers, name, ClaimFilter(), NEWEST_CLAIMS)
    return source_head(publishers, own, name) | {"claims": [claim_record(stored) for stored in claims]}


def source_head(publishers: Publishers, own: Publisher | None, name: str) -> dict[str, Any]:
    """What a source is called, and how many of its texts were read from when to when."""
    return {
        "outlet": own.name if own else publishers.names.source_name(publishers.key(name), name),
        "documents": own.documents if own else 0,
        "first": own.first if own else None,
        "last": own.last if own else None,
    }


def person_rumours(book: RumourBook, name: str) -> tuple[dict[str, list[str]], list[Rumour]]:
    """The spellings of everybody whom a name may mean, by key, and their rumours."""
    found = book.rumours(RumourFilter(person=name))
    named: dict[str, set[str]] = {}
    for rumour in found:
        named.setdefault(rumour.person, set()).update(rumour.names)
    return {key: sorted(names) for key, names in named.items()}, found


def claims_page(
    book: RumourBook, asked: ClaimFilter, publishers: Publishers, limit: int, cursor: str | None
) -> tuple[list[StoredClaim], str | None]:
    """One page of claims, and the cursor of the next.

    A cursor names its claim's moment and counts from there, so that a page costs the same however deep it lies.
    """
    begins = _moment_of(cursor) if cursor is not None else None
    page, following = paged(
        lambda count: claims_asked(book, replace(asked, limit=count, dated_by=begins), publishers),
        _claim_place, limit, cursor,
    )  # fmt: skip
    if following is not None and (ends := dated(page[-1])) != begins:
        following = cursor_of(sum(dated(stored) == ends for stored in page) - 1, _claim_place(page[-1]))
    return page, following


def _claim_place(stored: StoredClaim) -> str:
    return f"{stamp(dated(stored))} {stored.claim.id}"


def _moment_of(cursor: str) -> datetime:
    """The moment that `_claim_place` wrote. Raises Misused."""
    try:
        return unstamp(place_of(cursor)[1].partition(" ")[0]).astimezone(UTC)
    except ValueError, OverflowError:
        raise Misused(NO_CURSOR) from None


def newest_claims(
    book: RumourBook, person: str | None = None, club: str | None = None, count: int = NEWEST_CLAIMS
) -> list[dict[str, Any]]:
    """So many of the newest claims on a person or a club, careers and contracts among them."""
    asked = ClaimFilter(person=person, club=club, limit=count)
    return [claim_record(stored) for stored in claims_asked(book, asked)]


def records_of_source(publishers: Publishers, records: list[dict[str, Any]], name: str) -> list[dict[str, Any]]:
    """Of the kept records that of a source, by any of its names."""
    keys = sources_meant(publishers.names, {record["source"]: record["name"] for record in records}, name)
    return [record for record in records if record["source"] in keys]


def kept_forecasts_of(
    desk: Desk, person: str | None, window: str | None, moment: datetime | None, count: int
) -> list[tuple[str, KeptForecast]]:
    """Kept forecasts with their ids, the latest moment first; of everybody, or of whom a name means in rumours."""
    people: list[str] = []
    if person is not None:
        with desk.book() as book:
            people = _keys_meant(book, person, book.rumours(RumourFilter(person=person)))
    return desk.kept.forecasts(people, checked_window(window), moment, count)


def _keys_meant(book: RumourBook, person: str, his: Iterable[Rumour]) -> list[str]:
    """The keys under which the forecasts of a name may be kept."""
    keys = list(dict.fromkeys(key for rumour in his for key in book.person_keys(rumour)))
    return [person, fold(person), *(known.id for known in book.register.people_called(person)), *keys[:_NAMESAKES]]


def is_behind(said: KeptForecast, his: Iterable[Rumour], corrections: Corrections) -> bool:
    """Whether any rumour on a forecast's person has changed since: the chances of one window add up."""
    heeded = (rumour for rumour in his if rumour.window == said.window and not rumour.loan_return)
    return any(_has_changed(rumour, said, corrections) for rumour in heeded)


def _has_changed(rumour: Rumour, said: KeptForecast, corrections: Corrections) -> bool:
    return said.is_behind(rumour) or (said.said_at is not None and corrections.came_after(said.said_at, rumour))


def with_old_chances(book: RumourBook, chances: Sequence[tuple[Rumour, KeptForecast]]) -> set[str]:
    """The ids of the rumours that have had news since their forecast, or whose rivals have.

    All rivals are asked for at once: on a past day each question goes through every rumour.
    """
    corrections = Corrections(book)
    old = {rumour.id for rumour, said in chances if _has_changed(rumour, said, corrections)}
    in_doubt = [(rumour, said) for rumour, said in chances if rumour.rivals and rumour.id not in old]
    theirs: dict[str, list[Rumour]] = {rumour.person: [] for rumour, _ in in_doubt}
    for rumour in book.rumours(RumourFilter(people=frozenset(theirs))) if theirs else ():
        theirs[rumour.person].append(rumour)
    return old | {rumour.id for rumour, said in in_doubt if is_behind(said, theirs[rumour.person], corrections)}


def last_chances(desk: Desk, book: RumourBook, rumours: Iterable[Rumour]) -> dict[str, dict[str, Any]]:
    """By the id of each rumour that has one: the forecast last `said`, the chance `of` it, whether it `is_behind`."""
    latest = ((r, desk.kept.latest_of(r, book.person_keys(r), book.moment)) for r in rumours)
    chances = [(rumour, said) for rumour, said in latest if said and said.of(rumour)]
    old = with_old_chances(book, chances)
    return {r.id: {"said": said, "of": said.of(r), "is_behind": r.id in old} for r, said in chances}


def latest_forecasts_of(desk: Desk, book: RumourBook, person: str, count: int) -> list[dict[str, Any]]:
    """Of so many `kept_forecasts_of` a name the last for each person and window, whatever keys he has had."""
    rumours = book.rumours(RumourFilter(person=person))
    if book.moment:  # a name means whom it does today
        kept = kept_forecasts_of(desk, person, None, book.moment, count)
    else:
        kept = desk.kept.forecasts(_keys_meant(book, person, rumours), None, None, count)
    whose = {filed(key): rumour.person for rumour in rumours for key in book.person_keys(rumour)}
    whose |= {filed(rumour.person): rumour.person for rumour in rumours}  # a former key may be a namesake's own
    latest: dict[tuple[str, str], KeptForecast] = {}
    for _, said in kept:
        key = whose.get(said.person_key, said.person_key), said.window
        if said.moment == latest.get(key, said).moment:  # of one moment, the one written down last
            latest[key] = said
    theirs = {key: book.rumours(RumourFilter(people=frozenset([key]))) for key, _ in latest}
    corrections = Corrections(book)
    return [
        msgspec.to_builtins(said) | {"before_latest_news": is_behind(said, theirs[key], corrections)}
        for (key, _), said in latest.items()
    ]


def closed_page(
    closed: list[dict[str, Any]], limit: int, cursor: str | None
) -> tuple[list[dict[str, Any]], str | None]:
    """One page of the closed forecasts, and the cursor of the next."""
    return paged(
        lambda count: closed[:count], lambda row: f"{row['person_key']}/{row['window']}/{row['moment']}", limit, cursor
    )


def something_said(name: str, *found: Sized) -> None:
    """Raise NotFound where nothing at all is said of a name."""
    if not any(len(part) for part in found):
        raise NotFound(f"Nothing is said of {name[:80]!r} in this ledger.")


def club_is_named(book: RumourBook, name: str, claims: Sized) -> None:
    """Raise NotFound where a club has neither these claims nor a rumour."""
    something_said(name, claims, book.rumours(RumourFilter(club=name, limit=1)))


def takes_part(book: RumourBook, name: str, chains: Sized) -> None:
    """Raise NotFound where a name is in none of these chains, and no club or person of a rumour."""
    if not len(chains):
        club_is_named(book, name, book.rumours(RumourFilter(person=name, limit=1)))
