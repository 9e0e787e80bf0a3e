"""`mercato rates`: exchange rates against the euro."""

import csv
from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from pathlib import Path

import click

from mercato.errors import DataFileError, DocumentSkipped, Misused, SourceUnusable
from mercato.interfaces.cli.options import day, json_option
from mercato.interfaces.cli.output import print_json, print_lines, say
from mercato.interfaces.files import written_whole
from mercato.interfaces.opening import rates_path
from mercato.model.counting import counted
lazy from mercato.rumours.rates import load_rates, parse_daily, refuse_misread
lazy from mercato.sources.fetch import ask

BANK = "https://www.ecb.europa.eu/stats/eurofxref/eurofxref-hist.zip"
_LIMIT = 64_000_000
_TYPES = frozenset(
    (
        "text/csv",
        "text/plain",
        "application/csv",
        "application/zip",
        "application/x-zip-compressed",
        "application/octet-stream",
        "",
    )
)


@click.group()
def rates() -> None:
    """Exchange rates against the euro: daily ones once loaded, else a year's average, and the figure says "about"."""


@rates.command()
@click.argument("source", metavar="[FILE|URL]", default=BANK)
@json_option
def update(source: str, as_json: bool) -> None:
    """Load the European Central Bank's daily rates, from its address or from a copy (eurofxref-hist.csv or .zip)."""
    data = _fetched(source) if "://" in source else _read(Path(source))
    found = parse_daily(data, source)
    if not any(len(code) == 3 and code.isupper() for of_day in found.daily.values() for code in of_day):
        raise DataFileError(f"{source}: has rates for no currency. Name the columns by their codes: Date,USD,GBP.")
    refuse_misread(found, source)
    _keep(found.daily)
    if as_json:
        print_json({"days": len(found.days), "first": str(found.days[0]), "last": str(found.days[-1])})
    say(f"Daily rates of {counted(len(found.days), 'day')}, {found.days[0]} to {found.days[-1]}, in {rates_path()}.")


@rates.command()
@click.argument("amount", type=float)
@click.argument("currency")
@click.option("--on", "on", metavar="DATE", type=day, help="The day of the rate; today if not given.")
@json_option
def convert(amount: float, currency: str, on: date | None, as_json: bool) -> None:
    """Convert an amount to euros at the rate of a day."""
    if not 0 <= amount < float("inf"):
        raise Misused(f"{amount} is no amount of money. Give a number from 0 on, such as 45000000.")
    found = load_rates(rates_path()).to_euros(amount, currency.upper(), on or date.today())
    if found is None:
        raise Misused(
            f"No rate for {currency.upper()!r} on that day. A currency goes by its code, such as GBP. `mercato rates "
            "update` loads those that the central bank has, or others from a file of your own (Date,SAR)."
        )
    if as_json:
        print_json({"eur": found.amount, "about": found.about, "year": found.year})
        return
    about = f"about (average of {found.year}) " if found.about else ""
    print_lines([f"{about}EUR {found.amount:,.2f}"])


def _read(path: Path) -> bytes:
    try:
        if path.stat().st_size > _LIMIT:
            raise DataFileError(f"{path}: larger than any file of rates ({_LIMIT:,} bytes).")
        return path.read_bytes()
    except OSError as error:
        raise SourceUnusable(f"{path}: can't be read ({error.strerror}). Give the bank's eurofxref-hist.csv.") from None


def _fetched(address: str) -> bytes:
    try:
        answer = ask(address, _LIMIT, types=_TYPES)
    except DocumentSkipped as skipped:
        raise SourceUnusable(f"{address}: {skipped.reason}. Save the bank's file and give its path.") from None
    if not 200 <= answer.status < 300:
        raise SourceUnusable(f"{address}: answered with status {answer.status}. Save the file and give its path.")
    return answer.data


def _keep(new: Mapping[date, Mapping[str, float]]) -> None:
    """Over the rates that are there, whole or not at all: past fees are converted by those of their day."""
    path = rates_path()
    try:
        old = load_rates(path).daily
    except DataFileError:
        say(f"{path} could not be read, and is made anew.")
        old = {}
    rows = [{"Date": on, **old.get(on, {}), **new.get(on, {})} for on in sorted({*old, *new})]
    with suppress(OSError):  # writing then says what is wrong
        path.parent.mkdir(parents=True, exist_ok=True)
    with written_whole(path) as beside, beside.open("w", encoding="utf-8", newline="") as file:
        table = csv.DictWriter(file, list(dict.fromkeys(name for row in rows for name in row)))
        table.writeheader()
        table.writerows(rows)
