"""Claims as every face asks for them: clubs and outlets are meant, and outlets are called, as rumours have it."""

from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from mercato.errors import Misused
from mercato.forecasting.kept import filed
from mercato.interfaces.board import dated
from mercato.interfaces.publishers import Publisher, Publishers, publisher_name
from mercato.ledger.rows import fold_outlet
from mercato.ledger.search import places_in_lists
from mercato.model.languages import is_foreign, language_codes
from mercato.rumours.contracts import NEWEST_CONTRACTS, Held, contracts_of
from mercato.rumours.filters import RumourFilter
from mercato.rumours.meant import other_names
from mercato.rumours.reading import parts

if TYPE_CHECKING:
    from mercato.ledger import ClaimFilter, StoredClaim
    from mercato.model.rumours import Rumour
    from mercato.rumours.book import RumourBook

_LOOKED_AT = 200
"""Documents of a publisher that are looked at together."""
_FURTHER = 8
"""Times as many claims are looked at where too few of a name were on the person meant."""


def checked(asked: ClaimFilter) -> ClaimFilter:
    """The filter. Raises Misused where no claim can pass it: a language that is not read, days the wrong way round."""
    if is_foreign(asked.language):
        raise Misused(f"{asked.language!r} is no language that is read. There are: {', '.join(language_codes())}.")
    if asked.since and asked.until and asked.since > asked.until:
        raise Misused(f"`since` {asked.since} is later than `until` {asked.until}: no day lies between. Swap them.")
    return asked


def as_meant(book: RumourBook, claims: Iterable[StoredClaim]) -> list[StoredClaim]:
    """Claims with their publisher's name as the outlet, and with the ids and the women's teams of their rumours."""
    maker = book.entry_maker()

    def meant(stored: StoredClaim) -> StoredClaim:
        source = replace(stored.source, outlet=publisher_name(book.names, stored.source.outlet, stored.source.address))
        return replace(stored, claim=maker.with_ids(stored.claim), source=source)

    return list(map(meant, claims))


def claims_asked(book: RumourBook, asked: ClaimFilter, publishers: Publishers | None = None) -> list[StoredClaim]:
    """The claims that a filter lets through, newest publication first; whoever is asked for by any of their names.

    `publishers` are those that a program which runs on keeps; else they are counted where an outlet is asked for.
    """
    publishers = publishers or Publishers(book.names)
    ask = partial(_of_any_side, book, publishers=publishers)
    found = _without_namesakes(book, asked.person, ask, asked) if asked.person in book.register.people else ask(asked)
    if asked.person:
        names, is_his = other_names(book, asked.person)
        for name in names:
            found += _those(is_his, ask, replace(asked, person=name))
    return _newest(found, asked.limit)


def _without_namesakes(
    book: RumourBook, id_: str, ask: Callable[[ClaimFilter], list[StoredClaim]], asked: ClaimFilter
) -> list[StoredClaim]:
    """The claims that the reader gave an id, less those on somebody who was split from its person."""
    maker = book.entry_maker()
    if not maker.judged.apart:
        return ask(asked)
    key = maker.judged.key(id_)

    def may_be_his(stored: StoredClaim) -> bool:
        node = maker.entry(0, stored.claim, stored.source).node
        return node == key or not maker.judged.are_apart(node, key)

    return _those(may_be_his, ask, asked)


def contracts_asked(book: RumourBook, person: str, theirs: Sequence[Rumour]) -> dict[str, Held]:
    """The last contract of each whom a name may mean, by his key; `theirs` are the rumours that the name finds."""
    return contracts_of(book, theirs, claims_asked(book, replace(NEWEST_CONTRACTS, person=person)))


def _those(
    fits: Callable[[StoredClaim], bool], ask: Callable[[ClaimFilter], list[StoredClaim]], asked: ClaimFilter
) -> list[StoredClaim]:
    """The claims that fit among those asked for, as far as the filter's limit needs them."""
    limit = asked.limit
    while True:
        every = ask(replace(asked, limit=limit))
        found = list(filter(fits, every))
        if not limit or len(every) < limit or len(found) >= (asked.limit or 0):
            return found
        limit *= _FURTHER


def _newest(found: Iterable[StoredClaim], limit: int | None) -> list[StoredClaim]:
    """Lists that are newest first as one. Claims of one moment keep their order, so it can be read page by page."""
    once = {(stored.claim.id, stored.claim.reader): stored for stored in found}
    return sorted(once.values(), key=dated, reverse=True)[:limit]


def _of_any_side(book: RumourBook, asked: ClaimFilter, publishers: Publishers) -> list[StoredClaim]:
    """The claims that name what is asked for, and those that mean a women's team by the name of the men's."""
    if asked.outlet is not None:
        found = claims_of_source(book, publishers, asked.outlet, asked)[1]
    else:
        found = as_meant(book, book.view.claims(book.with_club_meant(asked)))
    if not needs_rumours(book, asked):
        return found
    reports = [report for rumour in book.rumours(RumourFilter(club=asked.club)) for report in rumour.reports]
    told = {claim for report in reports for claim in report.claims}
    texts = parts({report.document_id for report in reports})
    places = sorted((place for part in texts for place in places_in_lists(book.ledger.database, part)), reverse=True)
    there = _newest_in(book, [number for _, number in places], replace(asked, club=None), among=told)
    return _newest([*found, *as_meant(book, there)], asked.limit)


def needs_rumours(book: RumourBook, asked: ClaimFilter) -> bool:
    """Whether a women's team is asked for: which claims are on it is known from its rumours alone."""
    return asked.club is not None and book.names.is_womens(book.club_key(asked.club))


def claims_of_source(
    book: RumourBook, publishers: Publishers, name: str, asked: ClaimFilter
) -> tuple[Publisher | None, list[StoredClaim]]:
    """A publisher by any of its names, and the newest claims that it published or is credited with.

    Nobody where it is known from others alone. `asked` narrows the claims.
    """
    asked = book.with_club_meant(replace(asked, outlet=None))
    counted = publishers.of(book.ledger.database, book.moment)  # first: the key goes by the spellings met
    key = publishers.key(name)
    own = counted.get(key)
    found = _newest_in(book, own.newest_first if own else [], asked)
    spellings = [*map(filed, publishers.spellings.all(key)), *([own.name] if own else []), name, key]
    # Those that fold alike find the same. The last of them is kept, as that may be an id too.
    for said in {fold_outlet(said): said for said in spellings}.values():
        found += book.view.claims(asked, outlet=said)
    once = {(stored.claim.id, stored.claim.reader): stored for stored in found}
    # Claims of one moment stand in one order, so that a list can be read page by page.
    newest = sorted(once.values(), key=lambda stored: (dated(stored), stored.claim.id), reverse=True)
    return own, as_meant(book, newest[: asked.limit])


def _newest_in(
    book: RumourBook, numbers: Sequence[int], asked: ClaimFilter, among: Container[str] | None = None
) -> list[StoredClaim]:
    """The claims in some documents, newest first, as far as the filter's limit needs them; all, or of some ids."""
    found: list[StoredClaim] = []
    start, step = 0, min(asked.limit or _LOOKED_AT, _LOOKED_AT)  # without a filter so many documents mostly have enough
    while start < len(numbers) and not (asked.limit and _reaches_beyond(found, asked.limit)):
        there = book.view.claims_in(numbers[start : start + step], asked)
        found += (stored for stored in there if among is None or stored.claim.id in among)
        start, step = start + step, _LOOKED_AT
    return found


def _reaches_beyond(claims: Sequence[StoredClaim], count: int) -> bool:
    """Whether claims, newest first, hold so many and all others of the last one's moment, which may sort before it."""
    return len(claims) > count and dated(claims[-1]) < dated(claims[count - 1])
