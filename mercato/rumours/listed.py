"""Rumours that a list of completed moves has ended. No report tells of it, so they are found by the list's new rows."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from datetime import date, datetime, timedelta
from functools import cache, partial

from mercato.model import ClaimKind, PersonRef, Stage
from mercato.model.folding import fold
from mercato.model.rumours import Rumour, RumourStatus
from mercato.rumours.book import RumourBook
from mercato.rumours.called_off import first_in
from mercato.rumours.change import Change
from mercato.rumours.filters import RumourFilter
from mercato.rumours.outcomes import Listed, folded_names, moves_for, names_sought, with_outcome
from mercato.rumours.people import other_forms
from mercato.rumours.status import status_of

_FRESH = timedelta(days=7)
"""A move that is older when it is listed is no news, as a text isn't to alerts: a list of past years tells nothing."""


def ended_by_lists(book: RumourBook, since: datetime) -> Iterator[Change]:
    """Those that a fresh move has made done or called off since a moment, as long as no report tells the same."""
    return _ended(book, since, partial(_on, book))


def ended_by_lists_among(book: RumourBook, since: datetime, asked: RumourFilter) -> Iterator[Change]:
    """The same for a club or a person, whose rumours are read once: a list may bring thousands of rows on others."""
    ended = cache(lambda: _by_name(book, filter(_is_news, book.iterate(asked))))

    def on(person: PersonRef) -> Iterator[Rumour]:
        for name in sorted({*folded_names(person.name), fold(person.id or "")}):
            yield from ended().get(name, ())

    return _ended(book, since, on)


def listing_id(book: RumourBook, rumour: Rumour) -> str:
    """What feeds know such an ending by. A corrected list that turns it round is news again."""
    return f"{book.change_id(Change(rumour, first_in(rumour)))}/listed/{'done' if rumour.came_true else 'off'}"


def _ended(book: RumourBook, since: datetime, on: Callable[[PersonRef], Iterable[Rumour]]) -> Iterator[Change]:
    if book.listed is None:
        return
    last, told = book.listed.moves_listed(), set()
    for at, person in book.listed.news(since, book.moment, _FRESH):
        for rumour in on(person):
            was_there = any(report.seen_at <= at for report in rumour.reports)
            if (
                rumour.id not in told
                and was_there
                and _is_news(rumour)
                and _turned(book, book.listed, rumour, at, last)
            ):
                told.add(rumour.id)
                yield Change(rumour, replace(rumour.last_news, stage=None, new=()), listed_at=at)


def _on(book: RumourBook, person: PersonRef) -> Iterator[Rumour]:
    """The rumours that a row may be about, some of them twice."""
    names = {form for name in folded_names(person.name) for form in (name, *other_forms(name))}
    for name in sorted(filter(None, {*names, person.id})):
        yield from book.iterate(RumourFilter(person=name))


def _by_name(book: RumourBook, rumours: Iterable[Rumour]) -> dict[str, list[Rumour]]:
    found: dict[str, list[Rumour]] = {}
    for rumour in rumours:
        for name in set(map(fold, names_sought(rumour, book.register))):
            found.setdefault(name, []).append(rumour)
    return found


def _is_news(rumour: Rumour) -> bool:
    """Whether a list has it otherwise than its reports. After a refused bid another may have followed."""
    if rumour.outcome is None:
        return False
    is_refused = rumour.kind is ClaimKind.MOVE and rumour.stage is Stage.REJECTED
    by_reports = status_of(replace(rumour, outcome=None, stage=None if is_refused else rumour.stage), date.min)
    if rumour.came_true:
        return by_reports is not RumourStatus.DONE
    return by_reports in (RumourStatus.OPEN, RumourStatus.DONE)


def _turned(book: RumourBook, listed: Listed, rumour: Rumour, at: datetime, last: int) -> bool:
    """Whether it came to what it is by the row of a moment: a second list, or a corrected one, has the move again."""

    def is_so(moment: datetime) -> bool:
        moves = moves_for(rumour, listed, book.register, moment, last)
        then = with_outcome(replace(rumour, outcome=None), moves, book.names).outcome
        return then is not None and then.came_true == rumour.came_true

    return is_so(at) and not is_so(at - timedelta.resolution)
