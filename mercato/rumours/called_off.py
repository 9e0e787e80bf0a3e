"""Rumours that the word on another has ended. No report of their own tells of it, so they are found by that other.

That is a signing, a new contract, another's appointment, a decision to stay, or the failure of a swap's other half.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from itertools import dropwhile

from mercato.errors import NotFound
from mercato.model import ENDS, ClaimKind, Deal, Stage
from mercato.model.reports import Report
from mercato.model.rumours import SURELY_READ, Rumour
from mercato.register.seasons import around
from mercato.rumours.book import RumourBook
from mercato.rumours.change import Change
from mercato.rumours.closing import DECIDED, had_ended, word_to_stay, words_of_signing
from mercato.rumours.filters import RumourFilter
from mercato.rumours.reading import marks, parts
from mercato.rumours.swaps import last_turn


def called_off(book: RumourBook, since: datetime) -> Iterator[Change]:
    """Those that were called off since a moment and still are, each with the other rumour's report that did it."""
    lately = RumourFilter(changed_since=since)
    decided = book.rumours(replace(lately, kinds=(ClaimKind.STAY,), stages=DECIDED))
    stays = [stay for stay in decided if any(rival.kind is ClaimKind.EXIT for rival in stay.rivals)]
    signings = [one for one in book.rumours(replace(lately, stages=(Stage.DONE,))) if one.is_reported_done]
    failed = book.rumours(replace(lately, kinds=(ClaimKind.MOVE,), stages=tuple(ENDS)))
    causes = {one.id: one for one in (*stays, *signings, *failed)}
    others = (*_of_the_same_people(book, (*stays, *signings)), *_candidates(book, signings), *_halves(book, failed))
    known = causes | {one.id: one for one in others}
    ended = (rumour for rumour in known.values() if _cause_of(rumour) in causes)
    return (change for change in _changes(book, ended, known) if change.report.known_at >= since)


def called_off_among(book: RumourBook, asked: RumourFilter) -> Iterator[Change]:
    """The same of any time, for the few rumours of a club or a person."""
    ended = [rumour for rumour in book.iterate(replace(asked, may_be_off=True)) if _cause_of(rumour)]
    known = {one.id: one for one in _of_the_same_people(book, ended)}
    for cause in sorted(set(filter(None, map(_cause_of, ended))) - known.keys()):
        with suppress(NotFound):  # it was joined anew meanwhile
            known[cause] = book.rumour(cause)
    return _changes(book, ended, known)


def unheard(book: RumourBook, changes: Iterable[Change], asked: RumourFilter) -> list[Change]:
    """Those of some endings that a filter lets through without their cause: else its report tells the same."""
    return [one for one in changes if one.cause and book.fits(one.rumour, asked) and not book.fits(one.cause, asked)]


def ending_id(book: RumourBook, change: Change) -> str:
    """What feeds and events know an ending by, made of the first reports that came in of both rumours."""
    both = (one for one in (change.rumour, change.cause) if one)
    return "/off/".join(book.change_id(Change(one, first_in(one))) for one in both)


def first_in(rumour: Rumour) -> Report:
    """The report that came in first: unlike the oldest, it stays so whatever is read later."""
    return min(rumour.reports, key=lambda report: report.arrival)


def _cause_of(rumour: Rumour) -> str | None:
    """The id of the rumour that has ended one, in the order of the statuses; None where it was over anyway."""
    signing = rumour.elsewhere or rumour.renewed or rumour.taken
    may_bid_again = signing and rumour.kind is ClaimKind.MOVE and rumour.stage is Stage.REJECTED
    if rumour.came_true or rumour.inferred_from or (rumour.stage in ENDS and not may_bid_again):
        return None
    return signing or rumour.called_off_by


def _changes(book: RumourBook, ended: Iterable[Rumour], known: Mapping[str, Rumour]) -> Iterator[Change]:
    for rumour in ended:
        cause = known.get(_cause_of(rumour) or "")
        if cause and (report := _word(book, rumour, cause, known)):
            # Its stage and its news are the other rumour's, and would be taken for this one's.
            yield Change(rumour, replace(report, stage=None, new=()), cause=cause)


def _word(book: RumourBook, rumour: Rumour, cause: Rumour, known: Mapping[str, Rumour]) -> Report | None:
    """The report of its cause that has ended a rumour. Talk that only began after a signing was never open."""
    if cause.stage in ENDS:
        return last_turn(cause)
    if cause.stage is not Stage.DONE:
        return word_to_stay(cause, rumour, [known[rival.id] for rival in rumour.rivals if rival.id in known])
    words = words_of_signing(cause)
    believed = list(dropwhile(lambda word: word.origin == words[0].origin and not _is_sure(book, word), words))
    word = next((one for one in believed if had_ended(rumour, cause, one)), next(iter(believed or words), None))
    return word if word and rumour.reports[0].when.latest <= word.when.latest else None


def _is_sure(book: RumourBook, word: Report) -> bool:
    """Whether a report has it done in words that the reader is sure of: else it ends nothing by itself."""
    claims = (book.view.claim_alone(id_).claim for id_ in word.claims)
    return any(one.confidence is None or one.confidence >= SURELY_READ for one in claims if one.stage is Stage.DONE)


def _of_the_same_people(book: RumourBook, rumours: Iterable[Rumour]) -> Iterator[Rumour]:
    for people in parts(sorted({rumour.person for rumour in rumours})):
        yield from book.iterate(RumourFilter(people=frozenset(people)))


def _candidates(book: RumourBook, signings: Iterable[Rumour]) -> Iterator[Rumour]:
    for club, window in sorted({(one.club_name, one.window) for one in signings if one.is_appointment}):
        yield from (one for one in book.iterate(RumourFilter(to=club, not_before=around(window)[0])) if one.taken)


def _halves(book: RumourBook, failed: Iterable[Rumour]) -> Iterator[Rumour]:
    for move in failed:
        if _is_told_with_a_swap(book, move):
            yield from book.iterate(RumourFilter(from_=move.club_name, window=move.window))


def _is_told_with_a_swap(book: RumourBook, move: Rumour) -> bool:
    """Spares most moves the search for a half. Their own form doesn't tell: a text may call only the other a swap."""
    texts = [report.document_id for report in move.reports]
    sql = f"SELECT 1 FROM claim WHERE document_id IN ({marks(texts)}) AND deal = ? LIMIT 1"
    return bool(book.ledger.database.value(sql, [*texts, Deal.SWAP.value]))
