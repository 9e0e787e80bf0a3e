"""Forecasts: what is said of a person, a window and a moment, with interval and reasons, and how it turned out."""

import hashlib
import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date, datetime
from typing import Any

import msgspec

from mercato.forecasting.cases import ELSEWHERE, Case, CaseMaker
from mercato.forecasting.chances import ON_LOAN, Chance, Reason
from mercato.forecasting.conditions import decided
from mercato.forecasting.destinations import Destination
from mercato.forecasting.features import newest_is_ahead, pair_signals, person_signals
from mercato.forecasting.hazard import Rows, probabilities, reference_window
from mercato.forecasting.model import Model, interval
from mercato.forecasting.signals import Signal
from mercato.model.counting import counted
from mercato.register.seasons import SeasonWindow

STALE_DAYS = 90
"""After so many days without a report nothing is said: the forecast would rest on the season alone."""

_REASONS = 4
_LEAST_REASON = 0.05  # weights are in logarithms of a hazard: less than 5 % of a change is no reason


@dataclass(frozen=True, slots=True)
class Forecast:
    """What was said of a person and a window at a moment. `chances` add up to one; where there is too little, none.

    Nor are there any where the move is known already: `joined` is its club then, and `why_not` says who told it.
    """

    person: str
    person_key: str
    window: str
    moment: datetime
    model: str
    data: str
    chances: tuple[Chance, ...] = ()
    why_not: str = ""
    joined: str = ""

    @property
    def id(self) -> str:
        """The same words on the same data by the same model are one forecast."""
        return hashlib.sha256(msgspec.json.encode(as_json(self), order="deterministic")).hexdigest()[:24]

    def of(self, outcome: str) -> float:
        """The chance of an outcome; one that was not named shares in "elsewhere", and has none of its own."""
        return next((chance.probability for chance in self.chances if chance.outcome == outcome), 0.0)


def forecast(model: Model, case: Case) -> Forecast:
    """What the model says of a case, or why it says nothing."""
    base = Forecast(
        person=case.person.name,
        person_key=case.key,
        window=case.window,
        moment=case.moment,
        model=model.version,
        data=data_digest(case),
        why_not=too_little(case),
    )
    if (move := case.settled) is not None and move.to is not None:
        when = f" on {move.day}" if move.day else ""
        # Before the window opens he has not moved yet, unless he had no club.
        verb = "signed for" if case.day < reference_window(case).opens else "joined"
        return replace(base, why_not=f"{verb} {move.to.name}{when}, by {move.said_by}", joined=move.to.name)
    if base.why_not:
        return base
    if any(destination.is_signed for destination in case.destinations):  # else the other chances would drift
        case = replace(case, day=max(report.day for report in case.reports))
    rows = model.rows([case])
    said = probabilities(rows, model.weights.values, model.weights.sharpness, model.weights.shift)[0]
    ranges = interval(model, rows, 0)
    names = {destination.key: destination.club.name for destination in case.destinations}
    borrowers = {destination.key: (ON_LOAN,) for destination in case.destinations if destination.is_borrower}
    conditions = {
        d.key: (Reason("condition", 1.0, found.sentence),) for d in case.destinations if (found := decided(case, d))
    }
    held = {destination.key: _held(case, destination, base.moment.date()) for destination in case.destinations}
    reasons = _reasons(model, case, rows)
    chances = []
    for outcome, probability in said.items():
        low, high = ranges.get(outcome, (None, None))
        name = names.get(outcome, outcome)
        notes = (*held.get(outcome, ()), *borrowers.get(outcome, ()), *conditions.get(outcome, ()))
        why = (*notes, *reasons[outcome]) if outcome in reasons else ()
        chances.append(Chance(outcome, name, probability, low, high, why))
    ordered = sorted(chances, key=lambda chance: (-chance.probability, chance.outcome))
    return replace(base, chances=tuple(ordered))


def _held(case: Case, destination: Destination, today: date) -> tuple[Reason, ...]:
    """A line on the day as of which a destination is judged, where that is an earlier one."""
    day = case.as_for(destination).day
    if day == today or not (destination.is_signed or destination.waits_for_winter):
        return ()
    why = "a move reported as done does not fade" if destination.is_signed else "a deal does not fade before its window"
    return (Reason("held", 1.0, f"as on {day}: {why}"),)


def too_little(case: Case) -> str:
    """Why nothing can be said of a case; empty where something can."""
    if not case.destinations:
        return "no destination has been named since the last window"
    newest = case.reports[-1].published
    if (case.day - newest).days > STALE_DAYS:
        return f"nothing was reported for {(case.day - newest).days} days"
    if all(destination.window.days_left(case.day) < 0 for destination in case.destinations):
        return "the window is over"
    return ""


def data_digest(case: Case) -> str:
    """Of the reports that the case rests on."""
    signings = (d.overtaken_by for d in case.destinations if d.overtaken_by)
    claims = dict.fromkeys(report.claim_id for report in (*case.reports, *signings))
    return hashlib.sha256("|".join(claims).encode()).hexdigest()[:16]


def _reasons(model: Model, case: Case, rows: Rows) -> dict[str, tuple[Reason, ...]]:
    """For each outcome the signals that move its hazard most, against the mean of the cases the model was fitted on."""
    found: dict[str, tuple[Reason, ...]] = {}
    usual = _usual(model)
    for number, key in enumerate(rows.keys[0]):
        if key == ELSEWHERE:
            then, prefix, window = case, "else: ", reference_window(case)
            signals = person_signals(case, model.learned)
        else:
            destination = case.destinations[number]
            then, prefix, window = case.as_for(destination), "to: ", destination.window
            signals = pair_signals(then, destination, model.learned)
        if (left := window.days_left(then.day)) < 0:
            found[key] = (Reason("closed", 0.0, f"the window closed on {window.closes}{_if_assumed(window)}"),)
            continue
        times = (
            *_season(then, window, float(rows.offsets[number])),
            *_time(model, float(rows.values[number, -1]), left, window),
        )
        reasons = _strongest(model, signals, prefix, usual, times)
        if key != ELSEWHERE and destination.called_off_by:  # none of the pair's own reports tells why it has fallen
            reasons.sort(key=lambda reason: reason.signal != newest_is_ahead.__name__)
        found[key] = tuple(reasons[:_REASONS])
    return found


def _time(model: Model, value: float, left: int, window: SeasonWindow) -> tuple[Reason, ...]:
    """What the days left do to a hazard; `value` is 0 before the window opens, and for what is agreed."""
    effect = float(model.weights.values[-1] * model.weights.sharpness * (value - model.weights.means[-1]))
    if not value or abs(effect) < _LEAST_REASON:
        return ()
    sentence = f"the window closes in {counted(left, 'day')}" if left else "the window's last day"
    return (Reason("time_left", round(math.exp(effect), 3), sentence + _if_assumed(window)),)


def _if_assumed(window: SeasonWindow) -> str:
    return "" if window.certain else ", by assumed dates"


def _season(case: Case, window: SeasonWindow, offset: float) -> tuple[Reason, ...]:
    """What the season does to a hazard: talk for a winter window is worth less than for a summer's."""
    if abs(offset) < _LEAST_REASON:
        return ()
    ahead = (window.opens - case.day).days
    sentence = "a winter window"
    if ahead > 0:
        sentence += f", {counted(ahead, 'day')} before it opens{_if_assumed(window)}"
    return (Reason("season", round(math.exp(offset), 3), sentence),)


def _usual(model: Model) -> Mapping[str, float]:
    """The mean value of each signal where its part of the row is used at all."""
    means = dict(zip(model.columns, model.weights.means, strict=True))
    pairs, others = means["to: any destination"], means["else: elsewhere"]
    return {name: mean / (pairs if name.startswith("to: ") else others) for name, mean in means.items()}


def _strongest(
    model: Model, signals: Mapping[str, Signal], prefix: str, usual: Mapping[str, float], times: tuple[Reason, ...]
) -> list[Reason]:
    weights = dict(zip(model.columns, model.weights.values, strict=True))
    effects: dict[str, tuple[str, float]] = {}  # signals that tell one fact (age, and its square) are one reason
    for name, signal in signals.items():
        column = prefix + name
        effect = weights[column] * model.weights.sharpness * (signal.value - usual[column])
        if signal.sentence and signal.value:
            first, before = effects.get(signal.sentence, (name, 0.0))
            effects[signal.sentence] = (first, before + effect)
    moves = [(abs(math.log(reason.factor)), reason) for reason in times]
    for sentence, (name, effect) in effects.items():
        if abs(effect) >= _LEAST_REASON:
            moves.append((abs(effect), Reason(name, round(math.exp(effect), 3), sentence)))
    moves.sort(key=lambda each: -each[0])
    return [reason for _, reason in moves]


@dataclass(frozen=True, slots=True)
class Judgement:
    """A forecast and what came of it; `happened` is None where that can't be known, and then it counts nowhere."""

    forecast: Forecast
    said_at: datetime
    happened: str | None
    probability: float | None

    @property
    def is_said_later(self) -> bool:
        """Whether it was made for an earlier day than its own, and so not said beforehand."""
        return self.said_at.date() > self.forecast.moment.date()


def judge(
    kept: Sequence[tuple[datetime, Forecast]],
    maker: CaseMaker,
    as_of: date,
    by_date: Callable[[], CaseMaker] | None = None,
) -> list[Judgement]:
    """What came of the forecasts whose window was over by a day. Outcomes are sought as they are known that day.

    One that was made after the move is not judged, even where the list with its date came in later.
    `by_date` gives the cases with reports known from their dates, for the forecasts that were made on those.
    """
    found = []
    for said_at, said in kept:
        if not said.chances or maker.world.outcomes.window_known_at(said.window) > as_of:
            continue
        its_maker, case = _made_on(said, maker, by_date)
        if case is not None and case.settled is not None:
            continue
        label = its_maker.label(case, as_of) if case else None
        happened = _as_named(label, said, case) if case and label else None
        found.append(Judgement(said, said_at, happened, None if happened is None else said.of(happened)))
    return found


def _made_on(
    said: Forecast, maker: CaseMaker, by_date: Callable[[], CaseMaker] | None
) -> tuple[CaseMaker, Case | None]:
    """A forecast's case with its maker. Whether it went by dates, only the digest of its reports tells."""
    asked = said.person_key, said.window, said.moment.date()
    case = maker.case(*asked)
    if by_date is None or (case and data_digest(case) == said.data):
        return maker, case
    dated = (other := by_date()).case(*asked)
    return (other, dated) if dated and (case is None or data_digest(dated) == said.data) else (maker, case)


def _as_named(label: str, said: Forecast, case: Case) -> str:
    """The outcome under the key that the forecast had for it: an import may have given its club another since."""
    if any(chance.outcome == label for chance in said.chances):
        return label
    now = {destination.key: destination.reports for destination in case.destinations}
    called = {report.to.name for report in now.get(label, ()) if report.to}
    return next((one.outcome for one in said.chances if one.outcome not in now and one.name in called), ELSEWHERE)


def as_json(forecast_: Forecast) -> dict[str, Any]:
    """A forecast as plain values."""
    return {**asdict(forecast_), "moment": forecast_.moment.isoformat()}


def from_json(value: Mapping[str, Any]) -> Forecast:
    """The forecast that `as_json` wrote down."""
    chances = tuple(
        Chance(**{**chance, "reasons": tuple(Reason(**reason) for reason in chance["reasons"])})
        for chance in value["chances"]
    )
    return Forecast(**{**value, "moment": datetime.fromisoformat(value["moment"]), "chances": chances})
