"""`mercato mcp`: the ledger's questions for assistants."""

from pathlib import Path

import click

from mercato.interfaces.cli.book_options import catch_up
from mercato.interfaces.cli.options import ledger_option
from mercato.interfaces.opening import ledger_place, rates_path
lazy from mercato.interfaces.assistants import make_server
lazy from mercato.interfaces.desk import Desk
lazy from mercato.register import load_register
lazy from mercato.rumours.rates import load_rates


@click.command()
@ledger_option
def mcp(ledger_file: Path | str | None) -> None:
    """Answer an assistant's questions on standard input and output (Model Context Protocol). Nothing is written.

    For an assistant that starts its servers itself: command `mercato`, arguments `mcp`.
    """
    place = ledger_place(ledger_file)
    desk = Desk(place, load_register(), load_rates(rates_path()), create=ledger_file is None)
    try:
        with desk.book() as book:
            catch_up(book)
        make_server(desk).run("stdio")
    finally:
        desk.close()
