"""The clubs that a person is linked with for one window: which word on each stands, and what has ended it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cached_property
from itertools import takewhile

from mercato.forecasting.outcomes import club_key
from mercato.forecasting.reports import Report
from mercato.forecasting.talk import Story, Subject
from mercato.model import AT_HAND, ENDS, LOANS, SETTLED, ClaimKind, ClubRef, Deal, Stage, rung
from mercato.register import Register, WindowKind
from mercato.register.seasons import SeasonWindow, order
from mercato.rumours.names import is_own_site
from mercato.rumours.paths import RETOLD_WITHIN

RUN_UP_DAYS = 21
"""So long before a winter window opens, clubs do its business."""
_AGAINST = (Stage.WITHDRAWN, Stage.DENIED)  # a refusal is not among them: it shows that the buyer is in earnest
_STANDS_FOR = timedelta(days=7)
"""For so long a paper that tells of less than "close" is behind the news rather than ahead of it."""


@dataclass(frozen=True)
class Destination:
    """A club that a person is linked with: the reports on the pair in this window's time, oldest first.

    `stage` is that of their rumour in this window. `overtaken_by` is a signing with another club that has ended the
    talk: nothing was said since.
    """

    club: ClubRef
    window: SeasonWindow
    reports: tuple[Report, ...]
    earlier: int
    stage: Stage | None = None
    overtaken_by: Report | None = None

    @property
    def key(self) -> str:
        """What the club is filed under."""
        return club_key(self.club)

    @property
    def last(self) -> Report:
        """The newest report of the pair."""
        return self.reports[-1]

    @cached_property
    def backing(self) -> tuple[Report, ...]:
        """The reports that speak for the move: that it is denied, however often, is no talk of it."""
        return () if self.overtaken_by else tuple(report for report in self.reports if report.stage not in _AGAINST)

    @cached_property
    def steps(self) -> tuple[Report, ...]:
        """The reports whose steps still count: those since the move was last denied or given up, and that one."""
        if self.overtaken_by:
            return ()
        ends = [place for place, report in enumerate(self.reports) if report.stage in _AGAINST]
        if self.word.stage in _AGAINST:
            return (self.word,)
        return self.reports[ends[-1] :] if ends and not self.is_settled else self.reports

    @cached_property
    def word(self) -> Report:
        """The report whose step stands: the newest, unless that only lags behind.

        An end, or a signing in its time, stands as long as the rumour has it; a step that is near stands for a week.
        """
        told = next((report for report in reversed(self.reports) if report.stage is self.stage), self.last)
        if self.stage in ENDS or (self.stage is Stage.DONE and self._is_in_time(told)):
            return told
        going = takewhile(lambda report: report.stage not in ENDS, reversed(self.reports))
        lately = [report for report in going if self.last.published - report.published <= _STANDS_FOR]
        near = (report for step in reversed(AT_HAND) for report in lately if report.stage is step)
        return next(near, self.last)

    @property
    def is_loan(self) -> bool:
        """Whether a loan is spoken of."""
        return any(r.deal in LOANS for r in self.reports)

    @property
    def is_borrower(self) -> bool:
        """Whether the person is said to "stay" there: the club has him on loan."""
        return any(report.entry.claim.kind is ClaimKind.STAY for report in self.reports)

    @property
    def is_settled(self) -> bool:
        """Whether it stands at agreed or done for this window, said while that is open or a winter's is near."""
        return not self.overtaken_by and self.word.stage in SETTLED and self._is_in_time(self.word)

    @property
    def is_agreed_ahead(self) -> bool:
        """Whether it stands at agreed or done, and the deal is said to be for this window: a pre-contract."""
        is_dated = any(r.stage in SETTLED and r.window == self.window.name for r in self.steps)
        return is_dated and self.word.stage in SETTLED and self.word.published < self.window.opens

    def _is_in_time(self, report: Report) -> bool:
        """A free agent may be signed between the windows too, and anybody where the deal is said to be for this one."""
        window = self.window
        first = window.opens - timedelta(days=RUN_UP_DAYS if window.kind is WindowKind.WINTER else 0)
        dated = (r for r in self.reports if r.stage in SETTLED and r.entry.claim.when and r.filed_under == window.name)
        began = first <= report.published or (report.stage is Stage.DONE and (report.deal is Deal.FREE or any(dated)))
        return began and report.published <= window.closes and report.filed_under == window.name


def renewals(stories: Mapping[Subject, Story], register: Register) -> Iterator[Report]:
    """Of each new contract that stands as signed the first report, and the club's own."""
    for (kind, _, _), story in stories.items():
        if kind is ClaimKind.STAY and story.stage is Stage.DONE:
            first, *later = (report for report in story.reports if report.stage is Stage.DONE)
            yield first
            yield from (report for report in later if _announces_a_stay(report, register))


def signed_for_good(stories: Mapping[Subject, Story], register: Register) -> Iterator[Report]:
    """The first reports of sales and new contracts that stand. Who is lent, or lent for longer, may yet be sold."""
    borrowers = set()
    for (kind, club, _), story in stories.items():
        if kind is ClaimKind.MOVE and story.stage is Stage.DONE:
            since = takewhile(lambda report: report.stage not in _AGAINST, reversed(story.reports))
            done = [report for report in since if report.stage is Stage.DONE]
            if next((r.deal for r in (*done, *reversed(story.reports)) if r.deal), None) in LOANS:
                borrowers.add(club)
            else:
                yield from done[-1:]
    yield from (r for r in renewals(stories, register) if r.deal not in LOANS and r.entry.club not in borrowers)


def with_signings(
    destinations: Sequence[Destination], others: Sequence[Report], register: Register
) -> tuple[Destination, ...]:
    """The destinations, each with the signing that has ended it: that of a rival among them, or one of `others`."""
    signings = [*(d.word for d in destinations if d.stage is Stage.DONE and d.is_settled), *others]
    return tuple(
        replace(d, overtaken_by=next((s for s in signings if _ends(s, d, register)), None)) for d in destinations
    )


def _announces_a_stay(report: Report, register: Register) -> bool:
    return report.club is not None and is_own_site(report.club, report.outlet.key, register)


def _is_told_since(destination: Destination, signing: Report, register: Register) -> bool:
    """Who repeats an old step and sum just after a club has announced a new contract has not heard of that yet."""
    at = signing.published_at
    since = [report for report in destination.reports if report.published_at > at]
    if not (since and _announces_a_stay(signing, register)):
        return bool(since)
    before = [report for report in destination.reports if report.published_at <= at]
    reached, fees = max((rung(report.stage) for report in before), default=-1), {None, *(r.fee for r in before)}
    return any(r.published_at - at > RETOLD_WITHIN or rung(r.stage) > reached or r.fee not in fees for r in since)


def _ends(signing: Report, destination: Destination, register: Register) -> bool:
    """Whether a signing ends the talk of a destination. Who renews, or is bought, may well be lent at once."""
    club = signing.to or signing.club
    if club is None or _is_told_since(destination, signing, register):
        return False
    if destination.word.stage is Stage.DONE and destination.is_settled:
        return False
    is_sooner = order(signing.filed_under) < order(destination.window.name)
    if is_sooner and destination.last.published_at == signing.published_at:
        return False  # "has renewed, and may still be sold in the summer"
    if club_key(club) == destination.key:
        return is_sooner and signing.kind is ClaimKind.MOVE and signing.window is not None  # said to be brought forward
    if signing.kind is ClaimKind.STAY:
        return not destination.is_loan
    seller = destination.last.from_
    return seller is None or club_key(seller) != club_key(club)
