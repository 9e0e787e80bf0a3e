"""Claims as every face asks for them: clubs and outlets are meant, and outlets are called, as rumours have it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from mercato.errors import Misused
from mercato.interfaces.board import dated
from mercato.interfaces.publishers import Publisher, Publishers, with_publisher
from mercato.model.languages import is_foreign, language_codes

if TYPE_CHECKING:
    from mercato.ledger import ClaimFilter, StoredClaim
    from mercato.rumours.book import RumourBook

_LOOKED_AT = 200
"""Documents of a publisher that are looked at together."""


def checked(asked: ClaimFilter) -> ClaimFilter:
    """The filter. Raises Misused where no claim can pass it: a language that is not read, days the wrong way round."""
    if is_foreign(asked.language):
        raise Misused(f"{asked.language!r} is no language that is read. There are: {', '.join(language_codes())}.")
    if asked.since and asked.until and asked.since > asked.until:
        raise Misused(f"`since` {asked.since} is later than `until` {asked.until}: no day lies between. Swap them.")
    return asked


def claims_asked(book: RumourBook, asked: ClaimFilter, publishers: Publishers | None = None) -> list[StoredClaim]:
    """The claims that a filter lets through, newest publication first; a club and an outlet by any of their names.

    `publishers` are those that a program which runs on keeps; else they are counted where an outlet is asked for.
    """
    if asked.outlet is not None:
        return claims_of_source(book, publishers or Publishers(book.names), asked.outlet, asked)[1]
    return [with_publisher(book.names, stored) for stored in book.view.claims(book.with_club_meant(asked))]


def claims_of_source(
    book: RumourBook, publishers: Publishers, name: str, asked: ClaimFilter
) -> tuple[Publisher | None, list[StoredClaim]]:
    """A publisher by any of its names, and the newest claims that it published or is credited with.

    Nobody where it is known from others alone. `asked` narrows the claims.
    """
    asked = book.with_club_meant(replace(asked, outlet=None))
    key = publishers.key(name)
    own = publishers.of(book.ledger.database, book.moment).get(key)
    found = _published(book, own.newest_first if own else [], asked)
    for said in dict.fromkeys([name, key, *([own.name] if own else [])]):
        found += book.view.claims(asked, outlet=said)
    once = {(stored.claim.id, stored.claim.reader): stored for stored in found}
    # Claims of one moment stand in one order, so that a list can be read page by page.
    newest = sorted(once.values(), key=lambda stored: (dated(stored), stored.claim.id), reverse=True)
    return own, [with_publisher(book.names, stored) for stored in newest[: asked.limit]]


def _published(book: RumourBook, numbers: Sequence[int], asked: ClaimFilter) -> list[StoredClaim]:
    """The claims in the documents of some numbers, newest first, as far as the filter's limit needs them."""
    found: list[StoredClaim] = []
    start, step = 0, min(asked.limit or _LOOKED_AT, _LOOKED_AT)  # without a filter so many documents mostly have enough
    while start < len(numbers) and not (asked.limit and _reaches_beyond(found, asked.limit)):
        found += book.view.claims_in(numbers[start : start + step], asked)
        start, step = start + step, _LOOKED_AT
    return found


def _reaches_beyond(claims: Sequence[StoredClaim], count: int) -> bool:
    """Whether claims, newest first, hold so many and all others of the last one's moment, which may sort before it."""
    return len(claims) > count and dated(claims[-1]) < dated(claims[count - 1])
