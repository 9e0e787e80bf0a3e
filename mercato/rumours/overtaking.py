"""Which deals a signing excludes, and whether their talk has been told again since. Rumours and forecasts ask both."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from mercato.model import AT_HAND, LOANS, SETTLED, ClaimKind, Deal, Stage
from mercato.model.reports import Newness, Report, ReportRole
from mercato.rumours.news import OLD_NEWS
from mercato.rumours.paths import RETOLD_WITHIN

_STILL_RECALLED = timedelta(days=21)  # so long the articles on a signing name who else was in the running
_IN_EARNEST = (Stage.BID, Stage.REJECTED, *AT_HAND)


@dataclass(frozen=True)
class Business:
    """A deal with a club, or talk of one: its likeliest seller first, when its stage `turned`, when `last` told."""

    kind: ClaimKind
    club: str
    sellers: Sequence[str]
    deal: Deal | None
    stage: Stage | None
    is_done: bool
    turned: datetime
    last: datetime
    may_be_from_anyone: bool = True
    """Whether, as a loan that names no lender, it may be from whichever club buys him."""

    @property
    def is_for_a_time(self) -> bool:
        """Whether he may come back. A loan with an obligation to buy is a sale that is paid later."""
        return self.deal in (Deal.LOAN, Deal.LOAN_OPTION)

    def excludes(self, other: Business, *, is_sooner: bool = False) -> bool:
        """Whether it leaves no room for another. Who renews may be lent, and who is lent be sold in a later window."""
        if self.kind is ClaimKind.STAY:
            leaves = other.kind is ClaimKind.EXIT or (other.kind is ClaimKind.MOVE and other.club != self.club)
            return leaves and self.deal not in LOANS and other.deal not in LOANS
        if is_sooner and self.is_for_a_time and other.kind is not ClaimKind.EXIT:
            return False
        is_rival = self.kind is ClaimKind.MOVE and self.club not in (other.club, *other.sellers[:1])
        return is_rival and not self._lends_on(other) and not other._lends_on(self)

    def is_over_by(self, moment: datetime, done: Iterable[Business]) -> bool:
        """Whether by a moment he has left again the club that he joined: a coach may have two posts in one autumn."""
        exits = (one for one in done if one._leaves(self.club))
        return self.kind is ClaimKind.MOVE and any(self.turned < left.turned <= moment for left in exits)

    def _leaves(self, club: str) -> bool:
        if self.kind is ClaimKind.EXIT:
            return self.club == club
        return self.kind is ClaimKind.MOVE and self.deal not in LOANS and club in self.sellers[:1]

    def _lends_on(self, loan: Business) -> bool:
        """Whether a loan is from this club, which has just bought him. Texts often name no lender, or the seller."""
        if not (self.kind is loan.kind is ClaimKind.MOVE) or self.deal in LOANS or loan.deal not in LOANS:
            return False
        if self.stage not in SETTLED or (self.is_done and loan.last < self.turned):
            return False
        is_told = loan.stage in SETTLED or loan.last > self.turned
        is_lender = self.club in loan.sellers if loan.sellers else loan.may_be_from_anyone
        return (self.is_done and loan.is_done) or (is_told and is_lender)


@dataclass(frozen=True)
class Signing:
    """A new contract, an appointment or a move by the `reports` that have it done: one at least, oldest first.

    It `is_departure` where the person talked of has gone by it, and `is_sooner` where the talk is for a later window.
    """

    reports: Sequence[Report]
    is_departure: bool = False
    is_sooner: bool = False

    def overtakes(self, talk: Sequence[Report]) -> bool:
        """Whether none of some reports tells its story anew, in knowledge of this signing.

        Talk for a later window that only begins with the signing knows of it.
        """
        began = (self._signed_anew or self.reports[0]).when.latest
        if self.is_sooner and all(report.when.latest >= began for report in talk):
            return False
        return not any(map(self._is_outlived_by, talk))

    @cached_property
    def _word(self) -> Report:
        """The report from which on it counts."""
        return self._signed_anew or next((report for report in self.reports if report.announces), self.reports[0])

    @cached_property
    def _signed_anew(self) -> Report | None:
        """A club's word of a further contract: weeks after its last, to a later year. Else it recalls the old."""
        words: list[Report] = []
        for report in self.reports:
            if report.announces and report.until_year > (words[-1].until_year if words else ""):
                words.append(report)
        anew = [word for last, word in pairwise(words) if word.when.latest - last.when.latest > _STILL_RECALLED]
        return anew[-1] if anew and not self.is_departure else None

    @cached_property
    def _documents(self) -> set[str]:
        return {report.document_id for report in self.reports}

    def _is_outlived_by(self, report: Report) -> bool:
        """The articles on the signing itself look back on other suitors, and a day's papers come before its news."""
        at, signed = report.when.latest, self._word.when.latest
        if at < signed:
            return False
        if self._is_of_the_days_papers(report):
            at = signed
        is_beside, is_step = report.document_id in self._documents, Newness.NEW_STAGE in report.new
        if at > signed and not (is_beside and at - signed <= _recalled_for(report)):
            return not self._is_unknown_to(report)
        looks_ahead = self.is_sooner and report.names_time  # "has renewed, and may still be sold in the summer"
        if self.is_departure:
            return looks_ahead and is_step
        goes_ahead = report.stage in AT_HAND and (at > signed or (is_beside and is_step))
        return looks_ahead or (goes_ahead and not self._is_unknown_to(report))

    def _is_of_the_days_papers(self, report: Report) -> bool:
        """Whether a report of the signing's day, without an hour, is taken to be no later than that.

        Not so a new bid, where most of the day was still to come: a club may bid for one who has just renewed.
        """
        at, signed = report.when.latest, self._word.when.latest
        if not (report.published and at - timedelta(days=1) <= report.published.at <= signed):
            return False
        is_new_bid = report.stage is Stage.BID and Newness.NEW_STAGE in report.new
        return self.is_departure or not (is_new_bid and at - signed > signed - report.published.at)

    def _is_unknown_to(self, report: Report) -> bool:
        """Whether a report passes on nothing new, by somebody who may not have heard of the signing yet.

        Just after a club's own word that is anybody who tells no further step and no new fact.
        """
        since = report.when.latest - self._word.when.latest
        goes_further = Newness.NEW_STAGE in report.new or Newness.NEW_FACT in report.new
        if self._word.announces and since <= RETOLD_WITHIN and not goes_further:
            return True
        return report.role in (ReportRole.RELAY, ReportRole.ECHO) and since <= OLD_NEWS and not report.is_news


class RivalReport(NamedTuple):
    """A report on a deal beside a move that is done, its origin, and whether it has him at his new club."""

    report: Report
    origin: str
    knows_of_move: bool


def goes_on(steps: Iterable[RivalReport], move: Business, words: Sequence[Report]) -> bool:
    """Whether a deal is newly agreed after the `words` of a move in its window, or two origins have a bid or more.

    That is more than a paper that lags: the move may be false or cut short, or he is passed on. Talk that has him
    at his new club counts from the first word of the move, other talk from the last, and not against an announced sale.
    """
    is_certain = not move.is_for_a_time and any(word.announces for word in words)
    since_first, since_last = (Signing(some, is_departure=True) for some in (words, words[-1:]))
    origins = set()
    for report, origin, knows_of_move in steps:
        is_behind = since_first.overtakes([report]) if knows_of_move else is_certain or since_last.overtakes([report])
        if report.stage in _IN_EARNEST and not is_behind:
            if report.stage is Stage.AGREED and Newness.NEW_STAGE in report.new:
                return True
            origins.add(origin)
    return len(origins) > 1


def _recalled_for(report: Report) -> timedelta:
    """How long after a signing such a report may only look back, in an article that tells of the signing too."""
    if Newness.NEW_STAGE in report.new:
        return RETOLD_WITHIN if report.stage in (Stage.TALKS, Stage.BID) else OLD_NEWS
    return _STILL_RECALLED if report.stage is Stage.INTEREST else OLD_NEWS
