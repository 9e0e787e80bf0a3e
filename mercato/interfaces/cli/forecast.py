"""`mercato forecast`, `train` and `score`: say how likely, learn from what came of it, judge what was said."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime
from functools import cache
from pathlib import Path
from typing import Any

import click

from mercato.errors import MercatoError, Misused, NoRight
from mercato.forecasting.kept import SCORES
from mercato.interfaces.cli.options import InputPath, WholeNumber, day, day_of_news, json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_table, say
from mercato.interfaces.forecasting import (
    FORECAST_COLUMNS,
    JUDGEMENT_COLUMNS,
    Asked,
    forecast_rows,
    forecasts_for,
    judgement_row,
    needs_numbers,
    open_store,
    open_world,
    why_none,
)
from mercato.interfaces.opening import ledger_place, open_ledger
from mercato.interfaces.wording.windows import assumed
from mercato.model.counting import counted
lazy from mercato.forecasting.cases import CaseMaker
lazy from mercato.forecasting.forecasts import as_json as as_plain
lazy from mercato.forecasting.forecasts import judge
lazy from mercato.forecasting.model import load, save
lazy from mercato.forecasting.periods import cases_between
lazy from mercato.forecasting.scoring import summary, totals
lazy from mercato.interfaces.wording.people import people_shown


def by_date_option[F: Callable[..., Any]](function: F) -> F:
    """`--by-date`."""
    return click.option(
        "--by-date",
        is_flag=True,
        help="A report is known from its date on; for archives read in later. Else from when the ledger saw it.",
    )(function)


def _known_by(at: date | None) -> date:
    """Nothing is known of a day to come: its window would count as over, with only those who have moved by now."""
    return min(at or date.max, datetime.now(UTC).date())


@contextmanager
def keeping() -> Iterator[None]:
    """Around what keeps an answer: whoever may only read the ledger gets it all the same, and is told."""
    try:
        yield
    except NoRight as error:
        say(f"This is shown, but not kept. {error}")


@contextmanager
def writing(out: Path) -> Iterator[None]:
    """Around what writes to `--out`."""
    try:
        yield
    except OSError as fault:
        raise MercatoError(f"{out}: can't be written ({fault.strerror or fault}). Give another --out.") from None


@click.command()
@ledger_option
@json_option
@by_date_option
@click.argument("name", required=False)
@click.option("--window", metavar="WINDOW", help="Such as 2025-summer; else those of NAME's rumours, or the next.")
@click.option("--as-of", "--at", "at", metavar="DAY", type=day_of_news, help="As of the end of that day; else now.")
@click.option("--model", "model_file", type=InputPath(path_type=Path), help="A model of your own (`mercato train`).")
@click.option("--limit", type=WholeNumber(1), default=20, show_default=True, help="At most so many forecasts.")
def forecast(
    ledger_file: Path | str | None,
    as_json: bool,
    by_date: bool,
    name: str | None,
    window: str | None,
    at: date | None,
    model_file: Path | None,
    limit: int,
) -> None:
    """How likely each destination, elsewhere and staying are for NAME (or for all in the news); kept for `score`."""
    needs_numbers()

    place, asked = ledger_place(ledger_file), Asked(name, window, at)
    with open_ledger(ledger_file) as ledger, open_store(place) as store:
        world = open_world(ledger, store, by_date=by_date)
        model = load(model_file)
        found = forecasts_for(world, asked, model)
        said, new = found[:limit], 0
        with keeping():
            new = store.add_forecasts(said)
    if said and at and at > _known_by(at):
        say(f"{at} is yet to come: this is what silence until then would leave. It is shown, but not kept.")
    if as_json:
        for one in said:
            print_json({"id": one.id, **as_plain(one)})
    elif said:
        called = people_shown({one.person_key: one.person for one in found}, world.register)
        print_table(FORECAST_COLUMNS, [row for one in said for row in forecast_rows(one, called[one.person_key])])
    if not said:
        say(why_none(world, asked))
    else:
        say(f"{counted(len(said), 'forecast')} by model {said[0].model}, {new} of them new and kept.")
    buyers = (world.register.clubs.get(chance.outcome) for one in said for chance in one.chances)
    countries = (club.country for club in buyers if club and club.country)
    if note := assumed(world.register, (one.window for one in said), countries):
        say(note)
    if len(found) > limit:
        say(f"These are the first of {len(found):,}; the others are not kept. --limit {len(found)} takes all.")
    if said and at and at.isoformat() < model.data.known_until:
        say(
            f"The model has learned from what was known on {model.data.known_until}: for {at} that is hindsight. "
            "`mercato backtest` fits on the past alone."
        )


@click.command()
@ledger_option
@json_option
@by_date_option
@click.option("--since", metavar="DAY", type=day, help="Learn from reports of this day on.")
@click.option("--until", metavar="DAY", type=day, help="Learn from what was known on this day; else today.")
@click.option("--draws", type=click.IntRange(0, 500), default=40, show_default=True, help="Resamples for intervals.")
@click.option("--out", type=click.Path(path_type=Path), required=True, help="Where the model goes, as JSON.")
def train(
    ledger_file: Path | str | None,
    as_json: bool,
    by_date: bool,
    since: date | None,
    until: date | None,
    draws: int,
    out: Path,
) -> None:
    """Fit a model on the ledger's reports and what came of them. The same data give the same file."""
    if since and until and since > until:
        raise Misused(f"--since {since} is later than --until {until}. Swap them, or leave one out.")
    with open_ledger(ledger_file) as ledger, open_store(ledger_place(ledger_file)) as store:
        world = open_world(ledger, store, by_date=by_date)
    from mercato.forecasting.model import train as fit

    last, maker = _known_by(until), CaseMaker(world)
    cases = cases_between(maker, since or date.min, last)
    model = fit(cases, [maker.label(case, last) for case in cases], last, draws)
    with writing(out):
        save(model, out)
    data = model.data
    if as_json:
        print_json({"model": model.version, "file": str(out), **{k: getattr(data, k) for k in data.__slots__}})
    else:
        print(
            f"{out}: model {model.version}, {data.cases:,} cases of {data.people:,} people ({data.came_true:,} of "
            f"{data.pairs:,} links came true) known by {data.known_until}; {data.unknown_left_out:,} unknown, left out"
        )


@click.command()
@ledger_option
@json_option
@by_date_option
@click.option("--as-of", "--at", "at", metavar="DAY", type=day, help="Judge by what was known on that day; else today.")
@click.option("--each", is_flag=True, help="List each forecast with what came of it, as --json does.")
def score(ledger_file: Path | str | None, as_json: bool, by_date: bool, at: date | None, each: bool) -> None:
    """Judge the kept forecasts whose window is over. The scores are kept for the pages."""
    needs_numbers()

    with open_ledger(ledger_file) as ledger, open_store(ledger_place(ledger_file)) as store:
        world = open_world(ledger, store, by_date=by_date)
        kept = store.forecasts()
        last = _known_by(at)
        dated = cache(lambda: CaseMaker(open_world(ledger, store, by_date=True)))
        judged = judge(kept, CaseMaker(world), last, None if by_date else dated)
        over = sum(world.outcomes.window_known_at(said.window) <= last for _, said in kept)
        if judged and at is None:
            with keeping():
                store.keep(SCORES, summary(judged))
    for one in judged:
        if as_json:
            print_json(
                {
                    "id": one.forecast.id, "person": one.forecast.person, "window": one.forecast.window,
                    "moment": one.forecast.moment.isoformat(), "said_at": one.said_at.isoformat(),
                    "model": one.forecast.model, "happened": one.happened, "probability": one.probability,
                }
            )  # fmt: skip
    if not as_json and judged:
        if each:
            called = people_shown({one.forecast.person_key: one.forecast.person for one in judged}, world.register)
            rows = (judgement_row(one, called[one.forecast.person_key]) for one in judged)
            print_table(JUDGEMENT_COLUMNS, sorted(rows))
            print()
        print_table(
            ("model", "forecasts", "unknown", "log score", "Brier (all outcomes)", "given to what happened"),
            totals(judged),
        )
    say(f"{counted(len(kept), 'forecast')} kept, {over} of them with their window over.")
    if late := sum(one.is_said_later for one in judged):
        say(f"{late:,} of those had --as-of an earlier day than they were made on: they were not said beforehand.")
    if over > len(judged):
        say(f"{over - len(judged):,} not judged: without chances, or made on the day of the move or later.")
    if judged and all(one.happened is None for one in judged):
        say("No outcome is known. `mercato outcomes import FILE` takes completed moves.")
    if any(one.happened is None for one in judged):
        say(
            "Unknown outcomes are left out, so the scores may be of those who moved alone. That somebody stayed is "
            "known from a full list, imported after the window: `mercato outcomes import FILE --covers LEAGUE`."
        )
