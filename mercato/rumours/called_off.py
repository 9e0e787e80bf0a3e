"""Rumours that the word on another has ended. No report of their own tells of it, so they are found by that other."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime

from mercato.model import ENDS, ClaimKind, Deal
from mercato.model.reports import Report
from mercato.model.rumours import Rumour
from mercato.rumours.book import Change, RumourBook
from mercato.rumours.closing import DECIDED, word_to_stay
from mercato.rumours.filters import RumourFilter
from mercato.rumours.reading import marks
from mercato.rumours.swaps import last_turn


def called_off(book: RumourBook, since: datetime) -> Iterator[Change]:
    """Those that were called off since a moment and still are, each with the other rumour's report that did it."""
    for rumour, report in (*_exits(book, since), *_halves(book, since)):
        is_over_anyway = rumour.stage in ENDS or rumour.came_true or rumour.elsewhere or rumour.renewed
        if report.known_at >= since and not is_over_anyway:
            # Its stage and its news are the other rumour's, and would be taken for this one's.
            yield Change(rumour, replace(report, stage=None, new=()), called_off_by=rumour.called_off_by)


def _exits(book: RumourBook, since: datetime) -> Iterator[tuple[Rumour, Report]]:
    decided = book.rumours(RumourFilter(kinds=(ClaimKind.STAY,), stages=DECIDED, changed_since=since))
    stays = {stay.id: stay for stay in decided if any(rival.kind is ClaimKind.EXIT for rival in stay.rivals)}
    people = frozenset(stay.person for stay in stays.values())
    theirs = {one.id: one for one in book.rumours(RumourFilter(people=people))} if people else {}
    for rumour in theirs.values():
        stay = stays.get(rumour.called_off_by or "")
        others = [theirs[rival.id] for rival in rumour.rivals if rival.id in theirs]
        if stay and (word := word_to_stay(stay, rumour, others)):
            yield rumour, word


def _halves(book: RumourBook, since: datetime) -> Iterator[tuple[Rumour, Report]]:
    for failed in book.rumours(RumourFilter(kinds=(ClaimKind.MOVE,), stages=tuple(ENDS), changed_since=since)):
        if _is_told_with_a_swap(book, failed):
            back = book.iterate(RumourFilter(from_=failed.club_name, window=failed.window))
            yield from ((one, last_turn(failed)) for one in back if one.called_off_by == failed.id)


def _is_told_with_a_swap(book: RumourBook, move: Rumour) -> bool:
    """Spares most moves the search for a half. Their own form doesn't tell: a text may call only the other a swap."""
    texts = [report.document_id for report in move.reports]
    sql = f"SELECT 1 FROM claim WHERE document_id IN ({marks(texts)}) AND deal = ? LIMIT 1"
    return bool(book.ledger.database.value(sql, [*texts, Deal.SWAP.value]))
