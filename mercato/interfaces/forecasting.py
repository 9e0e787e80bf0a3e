"""What the commands on outcomes and forecasts share: opening the world of a ledger, and tables for showing."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import UTC, date, datetime
from functools import partial
from pathlib import Path
from typing import Any
lazy from difflib import get_close_matches

from mercato.errors import MercatoError, NotFound, needing
lazy from mercato.forecasting.cases import CaseMaker, World
lazy from mercato.forecasting.forecasts import STALE_DAYS, Forecast, Judgement, forecast
lazy from mercato.forecasting.identity import registered
lazy from mercato.forecasting.kept import filed
lazy from mercato.forecasting.model import Model
lazy from mercato.forecasting.outcomes import end_of
lazy from mercato.forecasting.periods import windows_meant
lazy from mercato.forecasting.records import Record, records, told_by
lazy from mercato.forecasting.reports import KnownBy, Report
lazy from mercato.forecasting.store import ForecastStore
lazy from mercato.forecasting.tables import store_place
lazy from mercato.forecasting.worlds import build_world
lazy from mercato.ledger import Ledger, LedgerView
lazy from mercato.model.folding import fold
lazy from mercato.register import load_register
lazy from mercato.register.seasons import check_name, order
lazy from mercato.rumours.filters import also_called, has_words
lazy from mercato.rumours.names import Names
lazy from mercato.rumours.reading import history
lazy from mercato.rumours.verdicts import judged, verdicts

RECORD_COLUMNS = ("source", "group", "rumours", "true", "rate", "90 %", "first", "later", "denied", "lead", "unknown")
RATE_NOTE = (
    "The rate is an estimate, not true/rumours: it is drawn toward that of the source's group, "
    "the more the fewer its rumours."
)
FORECAST_COLUMNS = ("person", "window", "outcome", "chance", "90 %", "because")
JUDGEMENT_COLUMNS = ("person", "window", "as of", "model", "happened", "chance given")


def needs_numbers() -> None:
    """Raise NotInstalled without SciPy, which forecasts and records need."""
    with needing("Forecasting", extra="forecast"):
        import scipy  # noqa: F401


def open_store(ledger: Path | str) -> ForecastStore:
    """The store of outcomes and forecasts that belongs to a ledger: beside its file, or on its server."""
    needs_numbers()

    return ForecastStore(store_place(ledger))


def kept_forecasts(ledger: Path | str) -> list[tuple[datetime, Forecast]]:
    """The forecasts kept for a ledger, each with when it was said; none where the libraries for numbers are missing."""
    try:
        store = open_store(ledger)
    except MercatoError:
        return []
    with store:
        return store.forecasts()


def open_world(ledger: Ledger, store: ForecastStore, *, by_date: bool) -> World:
    """All that a ledger and its store know. With `by_date` a report is known from its date on, not from first sight."""
    known_by = KnownBy.PUBLISHED if by_date else KnownBy.SEEN
    claims = ledger.claims(versions="all")
    texts = partial(history, ledger.database)
    register = load_register()
    known = judged(verdicts(ledger.database), Names(register))
    return build_world(claims, store.moves(), register, known_by, known, texts)


def texts_of(view: LedgerView) -> dict[str, str]:
    """The texts of all documents, by id."""
    return {stored.document.id: stored.document.text for stored in view.documents()}


@dataclass(frozen=True, slots=True)
class Asked:
    """Whose forecast is asked for: a name (whole words) or id, a window, a day; the reports settle what is None."""

    name: str | None = None
    window: str | None = None
    day: date | None = None


def forecasts_for(world: World, asked: Asked, model: Model) -> list[Forecast]:
    """A forecast for everybody who is asked for and was reported on; the surest news first.

    Those of one person stand together, the nearest window first.
    """
    maker = CaseMaker(world)
    day = asked.day or datetime.now(UTC).date()
    window = check_name(asked.window) if asked.window else None
    found: list[list[Forecast]] = []
    for key, reports in _meant(world, asked.name, day).items():
        if asked.name is None and (day - max(report.published for report in reports)).days > STALE_DAYS:
            continue
        windows = [window] if window else _windows_for(maker, reports, day, by_name=bool(asked.name))
        cases = (maker.case(key, name, day) for name in windows)
        found.append([forecast(model, case) for case in cases if case is not None])
    return [said for his in sorted(found, key=_likeliest_move, reverse=True) for said in his]


def _likeliest_move(forecasts: Sequence[Forecast]) -> float:
    return max((c.probability for said in forecasts for c in said.chances if c.outcome != "stay"), default=-1)


def _meant(world: World, name: str | None, day: date) -> dict[str, list[Report]]:
    """By their keys the people who are asked for, with the reports known on a day."""
    keys = (filed(name), *also_called(world.register, name)) if name else ()

    def fits(key: str, reports: Sequence[Report]) -> bool:
        known = registered(key, world.register)
        names = {known.name if known else "", *(report.person.name for report in reports)}
        return name is None or key in keys or has_words(map(fold, names - {""}), name)

    found = {key: world.reports.of_person(key, end_of(day)) for key in world.reports.people(end_of(day))}
    return {key: reports for key, reports in found.items() if fits(key, reports)}


def _windows_for(maker: CaseMaker, reports: Sequence[Report], day: date, *, by_name: bool) -> list[str]:
    """The windows that a person is forecast for where none is asked."""
    his = _open_windows(maker, reports, day)
    if by_name and his:
        return his
    last, calendar = _last_windows(maker, reports), maker.world.calendar
    if day > calendar.last_close(last[-1]):
        return [calendar.current(day).name]
    # The club of the newest word may have to wait, while others can still sign him.
    return [*(window for window in his if order(window) < order(last[0])), *last]


def _open_windows(maker: CaseMaker, reports: Sequence[Report], day: date) -> list[str]:
    """The windows that a person's rumours are for, as far as they are not over where the club is."""
    return sorted({r.filed_under for r in reports if r.entry.is_rumour and not maker.looks_back(r, day)}, key=order)


def _last_windows(maker: CaseMaker, reports: Sequence[Report]) -> list[str]:
    """The windows that the newest word of a destination was for, else the newest report."""
    last = next((report for report in reversed(reports) if report.to is not None), reports[-1])
    return windows_meant(maker, last.node, last.day)


def why_none(world: World, asked: Asked) -> str:
    """Why there is no forecast, and what to ask instead. Raises NotFound for a name that no report has."""
    day, whom = asked.day or datetime.now(UTC).date(), "anybody" if asked.name is None else repr(asked.name)
    ever = [report for reports in _meant(world, asked.name, date.max).values() for report in reports]
    if not ever and asked.name is not None:
        said = f"No report in this ledger is on a player called {whom}; coaches and directors get no forecast."
        raise NotFound(said, _nearest(world, asked.name))
    if not ever:
        return "No report on a player is in this ledger yet; `mercato read` takes in texts."
    if any(report.published <= day < report.day for report in ever):
        return f"Reports on {whom} are dated by {day}, but were read in later. --by-date counts them from their dates."
    known = sorted((report for report in ever if report.day <= day), key=lambda report: report.published_at)
    if not known:
        return (
            f"The first report on {whom} is known from {min(r.day for r in ever)}, after {day}. Give a later --as-of."
        )
    last = known[-1]
    nothing = f"Nothing is reported on {whom} for {asked.window or 'the window at hand'} by {day}."
    if last in world.returns(last.node, end_of(day)):
        return f"The last report on {whom} is of a return from loan, which gets no forecast: `mercato rumours` has it."
    if last.day > world.calendar.last_close(last.filed_under):
        return f"{nothing} The last report is on {last.filed_under}, which was over by then: `mercato rumours` has it."
    return f"{nothing} The last is known from {last.day}: try --as-of {last.day} --window {last.filed_under}."


def _nearest(world: World, name: str) -> tuple[str, ...]:
    """The players reported on whose name, or a word of it, comes close."""
    names = sorted({report.person.name for report in world.reports.reports}, key=lambda each: (len(each), each))
    by_part = {part: each for each in names for part in (fold(each), *fold(each).split())}
    return tuple(dict.fromkeys(by_part[part] for part in get_close_matches(fold(name), by_part, cutoff=0.75)))


def forecast_rows(said: Forecast, person: str) -> list[tuple[str, ...]]:
    """A forecast as lines of a table, the likeliest outcome first."""
    if said.why_not:
        outcome = (said.joined, "settled") if said.joined else ("no figure", "")
        return [(person, said.window, *outcome, "", said.why_not)]
    return [
        (
            person if number == 0 else "",
            said.window if number == 0 else "",
            chance.name,
            f"{chance.probability:.0%}",
            "" if chance.low is None or chance.high is None else f"{chance.low:.0%} to {chance.high:.0%}",
            "; ".join(r.sentence + (f" (x{r.factor:.2g})" if r.factor != 1 else "") for r in chance.reasons[:3]),
        )
        for number, chance in enumerate(said.chances)
    ]


def judgement_row(judged: Judgement, person: str) -> tuple[str, ...]:
    """A forecast and what came of it as one line of a table."""
    said = judged.forecast
    happened = next((one.name for one in said.chances if one.outcome == judged.happened), judged.happened)
    given = "" if judged.probability is None else f"{judged.probability:.0%}"
    return person, said.window, str(said.moment.date()), said.model, happened or "unknown", given


def record_row(record: Record) -> tuple[str, ...]:
    """A record as one line of a table: counts always, a rate only where there is enough to say."""
    sure = record.rate is not None and record.low is not None and record.high is not None
    return (
        record.name,
        record.group,
        str(record.all.n),
        str(record.all.true),
        f"{record.rate:.0%}" if sure else "too few to say",
        f"{record.low:.0%} to {record.high:.0%}" if sure else "",
        f"{record.firsts.true}/{record.firsts.n}",
        f"{record.copies.true}/{record.copies.n}",
        f"{record.denied.true}/{record.denied.n}",
        "" if record.lead_days is None else f"{record.lead_days:.0f} d",
        str(record.unknown),
    )


def records_of(world: World, since: date | None, until: date | None) -> Sequence[Record]:
    """The records of all sources for the rumours of a period, by what is known of them today."""
    today = datetime.now(UTC).date()
    return records(told_by(world, since or date.min, until or today, today), world.register)


def as_plain(record: Record) -> dict[str, Any]:
    """A record as plain values, its words among them."""
    return {**asdict(record), "says": record.says}
