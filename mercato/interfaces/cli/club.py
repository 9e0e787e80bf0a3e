"""`mercato club NAME`: who may come, go and stay, how contracts stand, what is looked for."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import click
lazy import msgspec

from mercato.interfaces.cli.book_options import as_of_option, open_book, say_if_nothing_was_seen
from mercato.interfaces.cli.options import json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_lines, print_table, say
from mercato.model import Stage
from mercato.model.counting import counted
lazy from mercato.interfaces.finding import doubts_about
lazy from mercato.interfaces.wording.rumours import COLUMNS, record, row
lazy from mercato.model.rumours import Rumour
lazy from mercato.rumours.book import RumourBook
lazy from mercato.rumours.club_view import club_view

_SILENT = timedelta(days=60)


@click.command()
@click.argument("name")
@ledger_option
@json_option
@as_of_option
@click.option("--window", metavar="WINDOW", help="One transfer window, such as 2025-summer.")
@click.option("--all", "everything", is_flag=True, help="Also what is over, and interest that is no longer told.")
def club(
    name: str,
    ledger_file: Path | str | None,
    as_json: bool,
    as_of: datetime | None,
    window: str | None,
    everything: bool,
) -> None:
    """Show a club's business: ins, outs, stays, contracts said to run, positions it is said to look for."""
    with open_book(ledger_file, as_of) as book:
        say_if_nothing_was_seen(book)
        show(book, name, window, everything, as_json)


def show(book: RumourBook, name: str, window: str | None, everything: bool, as_json: bool) -> None:
    """Print a club's business as tables, or as one JSON line."""
    view = club_view(book, name, window, open_only=not everything)
    parts = (("in", view.ins), ("out", view.outs), ("stay", view.stays))
    for doubt in doubts_about(book, name, (*view.ins, *view.outs, *view.stays)):
        say(doubt)
    if view.cut:
        which = ", ".join(view.cut)
        say(f"Of {which} only those with the latest news are shown; `mercato rumours --club` has them all.")
    if as_json:
        print_json(
            _as_json(view.contracts, view.sought)
            | {part: [record(r, book.standing(r)) for r in found] for part, found in parts}
        )
        return
    for part, found in parts:
        _show_part(book, part, found, everything=not view.open_only)
    if view.contracts:
        print_lines(["contracts"])
        print_table(("person", "until", "said by", "conflict"), [c.row for c in view.contracts])
    if view.sought:
        print_lines(["looked for"])
        print_table(("position", "names"), [(s.position, ", ".join(s.people)) for s in view.sought])
    if view.is_empty:
        more = " that is current; --all also shows what is over." if view.open_only else "."
        say(f"Nothing is said of anybody joining, leaving or staying at {name!r}{more}")


def _show_part(book: RumourBook, part: str, found: Sequence[Rumour], everything: bool) -> None:
    """A big club is linked with hundreds between two windows; mere interest that nobody tells any more is counted."""
    since = book.now - _SILENT
    shown = [r for r in found if everything or r.stage is not Stage.INTEREST or r.reports[-1].when.latest >= since]
    if found:
        print_lines([part])
    if shown:
        print_table(COLUMNS, (row(r, book.standing(r)) for r in shown))
    if silent := len(found) - len(shown):
        print_lines([f"{counted(silent, 'rumour')} of mere interest, not told for {_SILENT.days} days: see --all"])


def _as_json(contracts: Any, sought: Any) -> dict[str, Any]:
    return {"contracts": msgspec.to_builtins(contracts), "sought": msgspec.to_builtins(sought)}
