"""The signals of a person, whatever the destination; see `features`."""

import math
from datetime import timedelta
from itertools import takewhile

from mercato.forecasting.cases import Case
from mercato.forecasting.moves import Move, MoveKind
from mercato.forecasting.outcomes import same_club
from mercato.forecasting.reports import Report
from mercato.forecasting.signals import NOTHING, Learned, Signal, millions, personal
from mercato.model import AT_HAND, ENDS, SETTLED, ClaimKind, Stage
from mercato.model.counting import counted
from mercato.register import WindowKind


def _standing(case: Case, kind: ClaimKind) -> list[Report]:
    """The reports of a kind since it was last refused, given up or denied, newest first."""
    return list(takewhile(lambda r: r.stage not in ENDS, (r for r in reversed(case.reports) if r.kind is kind)))


def _of_staying(case: Case) -> list[Report]:
    """The standing reports of staying since the last move that is done: who is sold or lent may have renewed first."""
    moves = (one.word for one in case.destinations if one.is_signed)
    left = max((report.published_at for report in moves), default=None)
    return [report for report in _standing(case, ClaimKind.STAY) if left is None or report.published_at > left]


def contract_ends(case: Case) -> list[str]:
    """The ends that the contract is said to have, oldest report first; a signed renewal voids those told before."""
    renewals = [r.published_at for r in _standing(case, ClaimKind.STAY) if r.stage is Stage.DONE]
    since = (r for r in case.reports if not renewals or r.published_at >= renewals[-1])
    ends = [r.until for r in since if r.kind is ClaimKind.CONTRACT and r.until]
    return ends if ends or renewals else _ends_told_before(case)


def _ends_told_before(case: Case) -> list[str]:
    """Those of earlier windows with the club that he is at, since he last agreed to anything."""
    since = takewhile(lambda r: r.stage not in SETTLED, reversed(case.older))
    contracts = (r for r in since if r.kind is ClaimKind.CONTRACT)
    ends = [r.until for r in contracts if r.until and r.club and case.current and same_club(r.club, case.current)]
    return [until for until in reversed(ends) if until[:4] >= case.window[:4]]


@personal
def wants_out(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Reports in the last 60 days that the person may leave, without a destination, as a logarithm."""
    count = sum(1 for r in _standing(case, ClaimKind.EXIT) if (case.day - r.published).days <= 60)
    return Signal(math.log1p(count), f"{counted(count, 'report')} that the person may leave")


@personal
def said_to_stay(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Reports in the last 60 days of staying or a new contract, as a logarithm."""
    count = sum(1 for r in _of_staying(case) if (case.day - r.published).days <= 60)
    return Signal(math.log1p(count), f"{counted(count, 'report')} of staying or a new contract")


@personal
def stay_settled(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Whether staying or a new contract was reported as close, agreed or signed; in the window before, too."""
    endings = (one.overtaken_by for one in case.destinations if one.overtaken_by)
    sooner = (r for r in endings if r.kind is ClaimKind.STAY and r.filed_under != case.window)
    found = any(r.stage in AT_HAND for r in (*_of_staying(case), *sooner))
    return Signal(float(found), "staying or a new contract reported as all but settled")


@personal
def contract_runs_out(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Whether the contract was reported to end in the year of a summer window, or before."""
    if case.window.endswith(WindowKind.WINTER):
        return NOTHING
    ends = [until for until in contract_ends(case) if until[:4].isdigit()]
    if not ends:
        return NOTHING
    years = int(ends[-1][:4]) - int(case.window[:4])
    return Signal(max(-1.0, min(1.0, 0.75 - 0.5 * years)), f"contract reported until {ends[-1]}")


@personal
def age(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Age in tens of years above 25; 0 where it is not known."""
    years = _age(case)
    return NOTHING if years is None else Signal((years - 25) / 10, f"age {years:.0f}")


@personal
def age_far_from_prime(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """The square of the age above 25 in tens of years; 0 where it is not known."""
    years = _age(case)
    return NOTHING if years is None else Signal(((years - 25) / 10) ** 2, f"age {years:.0f}")


def _age(case: Case) -> float | None:
    known = case.record.age_on(case.day) if case.record else None
    if known is not None:
        return sum(known) / 2
    told = [r.age for r in case.reports if r.age is not None] or [m.age for m in case.moves if m.age is not None]
    return float(told[-1]) if told else None


@personal
def keeper(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Whether the person keeps goal."""
    return Signal(float(bool(case.record and case.record.position == "goalkeeper")), "a goalkeeper")


@personal
def moved_lately(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Whether a permanent move in the last 14 months is known."""
    found = _recent(case, (MoveKind.PERMANENT, MoveKind.FREE, MoveKind.UNKNOWN))
    return Signal(float(found is not None), f"moved to {found.to.name} lately" if found and found.to else "")


@personal
def lent_lately(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Whether a loan in the last 14 months is known."""
    found = _recent(case, (MoveKind.LOAN,))
    return Signal(float(found is not None), f"lent to {found.to.name} lately" if found and found.to else "")


def _recent(case: Case, kinds: tuple[MoveKind, ...]) -> Move | None:
    oldest = case.day - timedelta(days=425)
    book = case.world.outcomes
    return next((m for m in reversed(case.moves) if m.kind in kinds and book.known_at(m) >= oldest), None)


@personal
def once_dear(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """The highest fee once paid for the person, as a logarithm above 5 million euros; 0 where none is known."""
    fees = [m.fee_eur for m in case.moves if m.fee_eur]
    return Signal(math.log(max(fees) / 5e6) / 2, f"once cost {millions(max(fees))} million") if fees else NOTHING


@personal
def unknown_to_register(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Whether the register doesn't know the person: mostly the young and the lesser known."""
    return Signal(float(case.record is None), "not in the register")


@personal
def much_talked_of(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """On how many days of the last month the person was reported on, as a logarithm."""
    count = len({r.published for r in case.reports if (case.day - r.published).days <= 30})
    return Signal(math.log1p(count), f"in the news on {counted(count, 'day')} of the last month")


@personal
def someone_is_close(case: Case, learned: Learned) -> Signal:  # noqa: ARG001
    """Whether some destination is reported as close or further: if that fails, a rival is likelier than a stranger."""
    near = [(r.published_at, d.club.name) for d in case.destinations for r in d.steps if r.stage in AT_HAND]
    if not near:
        return NOTHING
    return Signal(1.0, f"close to {max(near)[1]}, so ready to leave for one of the clubs named")
