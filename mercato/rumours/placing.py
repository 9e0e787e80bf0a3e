"""The window of a report that names no time: that of its day, unless it goes on with a story of another window.

Who passes on "Chelsea want him in the summer" without the summer does not make it January's story, nor does who denies
it. All is decided by a few traits of each entry, which are kept, so that no claim has to be read for it again.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import NamedTuple

import msgspec

from mercato.model import AT_HAND, ENDS, LOANS, SETTLED, ClaimKind, Role, Stage, rung
from mercato.register.seasons import order
from mercato.rumours.closing import UNBROKEN
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names
from mercato.rumours.paths import RETOLD_WITHIN, UNDOING, sourced

FileKey = tuple[str, str]
"""Person and window: the entries that are built together."""

_PASSED_ON = timedelta(days=14)
_UNDONE_AHEAD = timedelta(days=60)
_ANSWERED = timedelta(days=7)
_LAST_DAYS = timedelta(days=4)
"""So near a deadline clubs pay to have at once whom they had signed for later."""
_TALK = (None, Stage.INTEREST, Stage.TALKS)


class Trail(msgspec.Struct, array_like=True, frozen=True, gc=False):
    """What places an entry. `window` is the one that it has by itself; `timed` where its text names that.

    `sources` are the keys of its path, origin first. It is `early` where it is told before its window opens,
    which `closes` on that day.
    """

    number: int
    kind: ClaimKind
    club: str
    window: str
    at: datetime
    stage: Stage | None
    sources: tuple[str, ...]
    timed: bool
    early: bool
    closes: date
    is_staff: bool
    is_loan: bool

    @property
    def cites(self) -> bool:
        """Whether it passes on what another said."""
        return len(self.sources) > 1

    @property
    def is_transfer(self) -> bool:
        """Whether it is on a player's move for good. A loan now and a purchase in the summer are two deals."""
        return self.kind is ClaimKind.MOVE and not (self.is_staff or self.is_loan)


class Placed(NamedTuple):
    """A claim with the window that it was given."""

    number: int
    document: str
    window: str
    is_fact: bool


def trail_of(entry: Entry, names: Names) -> Trail | None:
    """None of a fact about somebody, which stays where it is."""
    if not entry.is_rumour:
        return None
    claim, at = entry.claim, entry.when.latest
    season = names.register.calendar.window(entry.window, names.country(entry.club))
    return Trail(
        entry.number, claim.kind, entry.club, entry.window, at, claim.stage, sourced([entry], names).keys,
        timed=claim.when is not None, early=at.date() < season.opens, closes=season.closes,
        is_staff=claim.role is Role.COACH, is_loan=claim.deal in LOANS or claim.loan_return,
    )  # fmt: skip


def placed_in(entry: Entry, window: str) -> Entry:
    """The entry in a window, which may not be its own."""
    return entry if window == entry.window else replace(entry, window=window, moved_from=entry.window)


def windows_of(trails: Iterable[Trail], *, hindsight: bool = True) -> dict[int, str]:
    """The windows of all entries on one person, by their numbers. With `hindsight` a deal takes in its run-up."""
    pairs: dict[tuple[ClaimKind, str], list[Trail]] = {}
    found: dict[int, str] = {}
    for trail in trails:
        pairs.setdefault((trail.kind, trail.club), []).append(trail)
        found[trail.number] = trail.window
    for story in pairs.values():
        if any(trail.window != story[0].window for trail in story):
            # Of one day, a source comes before who cites it, and a story before its denial.
            story.sort(key=lambda t: (t.at, not t.timed, t.stage in ENDS, len(t.sources), t.number))
            _place(story, found)
            _place_ends(story, found)
            if hindsight:
                _place_run_up(story, found)
    return found


def _place(story: Sequence[Trail], found: dict[int, str]) -> None:
    """Put into `found` where the reports on one pair of person and club belong."""
    told_for: set[str] = set()
    last_word: dict[str, Trail] = {}  # of each source, among the reports that stay in their own window
    standing: Trail | None = None  # the last report that takes nothing back
    deal: Trail | None = None  # the last that has it agreed or done for a later window, while none says otherwise
    for trail in story:
        if deal and _retells(trail, deal):
            found[trail.number] = deal.window
        elif not trail.timed and (trail.cites or trail.window not in told_for):
            source = last_word.get(trail.sources[0])
            if source and _passes_on(trail, source):
                found[trail.number] = source.window
            elif standing and trail.window not in told_for and _undoes(trail, standing.at, found[standing.number]):
                found[trail.number] = found[standing.number]
        if found[trail.number] == trail.window:
            last_word.update(dict.fromkeys(trail.sources, trail))
        if _is_dated_deal(trail):
            deal = trail
        elif deal and (found[trail.number] != deal.window or trail.stage in ENDS):
            deal = None
        if trail.stage not in UNDOING:
            told_for.add(found[trail.number])
            standing = trail
    for run in _runs(trail for trail in story if trail.is_staff and not trail.timed):
        last = next((trail for trail in run if trail.stage is Stage.DONE), run[-1])
        found.update(dict.fromkeys((trail.number for trail in run), found[last.number]))


def _is_dated_deal(trail: Trail) -> bool:
    return trail.is_transfer and trail.timed and trail.early and trail.stage in SETTLED


def _retells(trail: Trail, deal: Trail) -> bool:
    """Whether a report tells of a deal for a later window, without the time. A new step may be for now."""
    if trail.timed or not trail.is_transfer or trail.stage in ENDS or order(trail.window) >= order(deal.window):
        return False
    may_be_sooner = trail.at.date() > trail.closes - _LAST_DAYS or trail.stage not in (Stage.INTEREST, None)
    return trail.at - deal.at <= (RETOLD_WITHIN if may_be_sooner else _PASSED_ON)


def _place_run_up(story: Sequence[Trail], found: dict[int, str]) -> None:
    """What has led to a deal for a later window is part of it, unless it shows a try of its own for an earlier."""
    for place, deal in enumerate(story):
        if not _is_dated_deal(deal):
            continue
        before = [trail for trail in story[:place] if order(found[trail.number]) < order(deal.window)]
        if not before or deal.at - before[-1].at > UNBROKEN or deal.at.date() > before[-1].closes:
            continue
        run_up = [trail for trail in before if found[trail.number] == found[before[-1].number]]
        is_over = any(trail.stage is Stage.DONE and deal.at - trail.at > RETOLD_WITHIN for trail in run_up)
        if not is_over and all(trail.is_transfer and not trail.timed and trail.stage not in ENDS for trail in run_up):
            found.update(dict.fromkeys((trail.number for trail in run_up), deal.window))


def _passes_on(trail: Trail, source: Trail) -> bool:
    """Whether a report retells what its origin has said for a later window, or for one that has just closed."""
    ahead, since = order(source.window) - order(trail.window), trail.at - source.at
    if ahead > 0:
        is_relay = trail.cites and (trail.stage is source.stage or 0 <= rung(trail.stage) < rung(source.stage))
        return source.timed and since <= _PASSED_ON and (is_relay or (trail.early and trail.stage in _TALK))
    is_late = trail.cites and since <= RETOLD_WITHIN and trail.kind is not ClaimKind.STAY
    looks_ahead = trail.stage is Stage.INTEREST and source.stage is not Stage.INTEREST  # "will try again"
    return ahead == -1 and is_late and not looks_ahead


def _undoes(trail: Trail, told: datetime, window: str) -> bool:
    """Whether a report ends a story that was last `told` for another window. For an open one see `_place_ends`."""
    ahead, since = order(window) - order(trail.window), trail.at - told
    is_near = trail.early and since <= _UNDONE_AHEAD if ahead > 0 else ahead == -1 and since <= _ANSWERED
    return trail.stage in UNDOING and is_near


def _place_ends(story: Sequence[Trail], found: dict[int, str]) -> None:
    """In an open window an end may mean "not now". It is a later window's only while nothing is told for this one.

    Who contradicts it at once, with the step that was reached, speaks of that later window too.
    """
    later: list[Trail] = []  # the reports for a later window since the last for the open one
    told_for: set[str] = set()
    for trail in story:
        if later and found[trail.number] == trail.window and not (trail.timed or trail.early):
            window = found[later[-1].number]
            if order(window) > order(trail.window) and trail.window not in told_for and _answers(trail, later):
                found[trail.number] = window
        if _is_dated_deal(trail):
            told_for.clear()  # the talks have led to it
        told_for.add(found[trail.number])
        if (trail.timed and trail.early) or order(found[trail.number]) > order(trail.window):
            later.append(trail)
        else:
            later = []


def _answers(trail: Trail, later: Sequence[Trail]) -> bool:
    """Whether it is a prompt denial, the end of a deal that is not signed yet, or takes back either."""
    reached, since = max(later, key=lambda one: rung(one.stage)), trail.at - later[-1].at
    if reached.stage is Stage.DONE or (trail.is_loan and not reached.is_loan):
        return False
    if trail.stage not in UNDOING:
        return later[-1].stage in UNDOING and trail.stage is reached.stage and since <= _ANSWERED
    return since <= _UNDONE_AHEAD if reached.stage in AT_HAND else trail.stage is Stage.DENIED and since <= _ANSWERED


def _runs(story: Iterable[Trail]) -> Iterator[list[Trail]]:
    """The unbroken stories of a coach, whom no deadline binds: each up to a silence, or to its being done."""
    run: list[Trail] = []
    for trail in story:
        if run and (
            trail.at - run[-1].at > UNBROKEN or (run[-1].stage is Stage.DONE and trail.stage is not Stage.DONE)
        ):
            yield run
            run = []
        run.append(trail)
    if run:
        yield run


def by_window(claims: Sequence[Placed]) -> dict[str, list[int]]:
    """The numbers of one person's claims by window. A fact also stands in the later windows that its text tells of."""
    told_for: dict[str, set[str]] = {}
    for claim in claims:
        told_for.setdefault(claim.document, set()).add(claim.window)
    found: dict[str, list[int]] = {}
    for claim in claims:
        for window in told_for[claim.document]:
            if window == claim.window or (claim.is_fact and order(window) > order(claim.window)):
                found.setdefault(window, []).append(claim.number)
    return found
