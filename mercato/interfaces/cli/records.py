"""`mercato records` and `mercato source NAME`: how often what outlets and journalists said came true."""

import shlex
from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
lazy import difflib

import click

from mercato.errors import Misused, NotFound
from mercato.forecasting.kept import RECORDS
from mercato.interfaces.cli.forecast import by_date_option, keeping
from mercato.interfaces.cli.options import WholeNumber, day, json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_table, say
from mercato.interfaces.forecasting import (
    RATE_NOTE,
    RECORD_COLUMNS,
    as_plain,
    open_store,
    open_world,
    record_row,
    records_of,
)
from mercato.interfaces.opening import book_of, ledger_place, open_ledger
lazy from mercato.forecasting.records import Count, Record
lazy from mercato.interfaces.claims import claims_asked
lazy from mercato.ledger import ClaimFilter
lazy from mercato.model.folding import fold
lazy from mercato.register import load_register
lazy from mercato.rumours.filters import has_words
lazy from mercato.rumours.meant import sources_meant
lazy from mercato.rumours.names import Names

_SHOWN = 12


@click.command()
@ledger_option
@json_option
@by_date_option
@click.option("--since", metavar="DAY", type=day, help="Rumours told on this day or later.")
@click.option("--until", metavar="DAY", type=day, help="Rumours told on this day or earlier.")
@click.option(
    "--limit", type=WholeNumber(1), default=40, show_default=True, help="So many sources, most rumours first."
)
def records(
    ledger_file: Path | str | None, as_json: bool, by_date: bool, since: date | None, until: date | None, limit: int
) -> None:
    """The record of every source, with its counts. Sources are listed by how much they told, never ranked.

    Without --since and --until the records are kept, and the pages show them as they were last kept.
    """
    found = _all(ledger_file, by_date, since, until)
    if as_json:
        for record in found[:limit]:
            print_json(as_plain(record))
    elif any(record.all.n for record in found):
        print_table(RECORD_COLUMNS, map(record_row, found[:limit]))
        _footnote(found[:limit])
    _hint(found, period=bool(since or until), by_date=by_date)


@click.command()
@ledger_option
@json_option
@by_date_option
@click.argument("name")
@click.option("--since", metavar="DAY", type=day, help="Rumours told on this day or later.")
@click.option("--until", metavar="DAY", type=day, help="Rumours told on this day or earlier.")
def source(
    ledger_file: Path | str | None, as_json: bool, by_date: bool, name: str, since: date | None, until: date | None
) -> None:
    """The record of one outlet or journalist: counts, rate, interval, first and later, by club, stage and month."""
    found = _all(ledger_file, by_date, since, until)
    keys = sources_meant(Names(load_register()), {record.source: record.name for record in found}, name)
    record = next((one for one in found if one.source in keys), None)
    if record is None:
        by_name = {fold(key): one for one in found for key in (one.source, one.name)}
        holding = [key for key in by_name if has_words([key], name)]  # a short part is not like the whole
        if not holding and _has_claims(ledger_file, name):
            days = " in those days" if since or until else ""
            raise NotFound(
                f"{name!r} has claims here, but no rumour that counts for a record{days}: "
                "only talk of a move to a named club does, not an announcement or a report of a move already made. "
                f"`mercato claims --outlet {shlex.quote(name)}` lists them."
            )
        near = dict.fromkeys(by_name[key].name for key in holding or difflib.get_close_matches(fold(name), by_name))
        raise NotFound(
            f"No source {name!r} has told a rumour here; `mercato records` lists those that have.",
            tuple(near)[:_SHOWN],
        )
    if as_json:
        print_json(as_plain(record))
        return
    print(f"{record.name} ({record.group}): {record.says}")
    print_table(RECORD_COLUMNS, [record_row(record)])
    for title, parts in (("club", record.by_club), ("stage", record.by_stage), ("month", record.by_month)):
        print_table((f"by {title}", "rumours", "true"), _parts(parts))
    _footnote([record])
    _hint([record], period=bool(since or until), by_date=by_date)


def _has_claims(ledger_file: Path | str | None, name: str) -> bool:
    with book_of(ledger_file) as book:
        return bool(claims_asked(book, ClaimFilter(outlet=name, limit=1)))


def _footnote(shown: Sequence[Record]) -> None:
    if any(record.rate is not None for record in shown):
        say(RATE_NOTE)


def _hint(found: Sequence[Record], *, period: bool, by_date: bool) -> None:
    """Say what is missing where no rumour has a known outcome."""
    dates = "" if by_date else " For an archive that was read in later, add --by-date."
    if not found and period:
        say(f"No rumour was told in those days. Give other days with --since and --until.{dates}")
    elif not any(record.all.n for record in found):
        say(
            "No rumour of a known outcome yet. `mercato outcomes import FILE` takes completed moves; "
            f"they count once their window is over.{dates}"
        )


def _parts(parts: Mapping[str, Count]) -> list[tuple[object, ...]]:
    return [(name, count.n, count.true) for name, count in list(parts.items())[:_SHOWN]]


def _all(ledger_file: Path | str | None, by_date: bool, since: date | None, until: date | None) -> Sequence[Record]:
    if since and until and since > until:
        raise Misused(f"--since {since} is later than --until {until}. Swap them, or leave one out.")
    with open_ledger(ledger_file) as ledger, open_store(ledger_place(ledger_file)) as store:
        found = records_of(open_world(ledger, store, by_date=by_date), since, until)
        if found and since is None and until is None:
            with keeping():
                store.keep(RECORDS, [as_plain(record) for record in found])
    return found
