"""Where a rumour stands at a moment: what depends on today, and therefore is not stored."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from mercato.model import ENDS, ClaimKind
from mercato.model.reports import TimeRange
from mercato.model.rumours import FusedFee, Momentum, Rumour, RumourStatus
from mercato.rumours.rates import Rates, fuse

WEEK = timedelta(days=7)


@dataclass(frozen=True, slots=True)
class Standing:
    """A rumour at a moment. `days_left` until its window closes, negative when it has."""

    status: RumourStatus
    momentum: Momentum
    news_this_week: int
    news_last_week: int
    last_news_at: datetime
    days_left: int
    fee: FusedFee | None

    @property
    def is_open(self) -> bool:
        """Whether it can still happen."""
        return self.status is RumourStatus.OPEN


def standing(rumour: Rumour, moment: datetime, rates: Rates | None = None) -> Standing:
    """Where a rumour stands at a moment, for which it was built."""
    news = [_out_by(report.when, moment) for report in rumour.reports if report.is_news]
    this, before = (sum(end - WEEK < at <= end for at in news) for end in (moment, moment - WEEK))
    return Standing(
        status=status_of(rumour, moment.date()),
        momentum=_momentum(this, before),
        news_this_week=this,
        news_last_week=before,
        last_news_at=rumour.last_news.when.latest,
        days_left=(rumour.closes - moment.date()).days,
        fee=fuse(rumour.fees, rates) if rates else None,
    )


def status_of(rumour: Rumour, day: date) -> RumourStatus:
    """The status alone, on a day: for those who look at many rumours."""
    if rumour.came_true:
        return RumourStatus.DONE
    if rumour.outcome is not None or rumour.elsewhere is not None:
        return RumourStatus.ELSEWHERE
    if rumour.renewed or rumour.taken:
        return RumourStatus.OFF  # for good: it is not time that ran out
    if day > rumour.closes:
        # The deadline ends a move, but bears a stay out. It is not done: talk of a stay may be of a contract, and
        # a move may have gone unreported.
        return RumourStatus.NO_MOVE_KNOWN if rumour.kind is ClaimKind.STAY else RumourStatus.WINDOW_CLOSED
    return RumourStatus.OFF if rumour.stage in ENDS or rumour.called_off_by else RumourStatus.OPEN


def _out_by(when: TimeRange, moment: datetime) -> datetime:
    """By when a report was out. One of today without an hour has been read, though its day is not over."""
    is_of_this_week = when.earliest is not None and moment - WEEK < when.earliest <= moment
    return min(when.latest, moment) if is_of_this_week else when.latest


def _momentum(this: int, before: int) -> Momentum:
    if not this and not before:
        return Momentum.QUIET
    if this == before:
        return Momentum.STEADY
    return Momentum.RISING if this > before else Momentum.FALLING
