"""`mercato person NAME`: all rumours on somebody."""

from datetime import date, datetime
from pathlib import Path

import click

from mercato.errors import Misused
from mercato.interfaces.cli.book_options import as_of_option, open_book, say_if_nothing_was_seen
from mercato.interfaces.cli.options import json_option, ledger_option
from mercato.interfaces.cli.output import print_lines, print_table, say
lazy from mercato.interfaces.claims import claims_asked, contracts_asked
lazy from mercato.interfaces.cli.rumours import show as show_rumours
lazy from mercato.interfaces.wording.claims import SHORT_ID, cited, money
lazy from mercato.ledger import ClaimFilter
lazy from mercato.model import ClaimKind
lazy from mercato.rumours.book import RumourBook
lazy from mercato.rumours.filters import RumourFilter

_PRICES = 5


@click.command()
@click.argument("name")
@ledger_option
@json_option
@as_of_option
def person(name: str, ledger_file: Path | str | None, as_json: bool, as_of: datetime | None) -> None:
    """List everything that is said of a person: each destination and window, stays, exits and prices.

    NAME is whole words of the name, or an id.
    """
    if not name.strip():
        raise Misused("NAME is empty. Give words of a name, or an id; `mercato rumours` lists everybody.")
    with open_book(ledger_file, as_of) as book:
        say_if_nothing_was_seen(book)
        show(book, name, as_json)


def show(book: RumourBook, name: str, as_json: bool) -> None:
    """Print who is meant, and all rumours as a table; or the rumours as JSON lines."""
    found = book.rumours(RumourFilter(person=name))
    if not as_json:
        contracts = contracts_asked(book, name, found)
        for key in dict.fromkeys(rumour.person for rumour in found):
            theirs = [rumour for rumour in found if rumour.person == key]
            names = sorted({name for rumour in theirs for name in rumour.names})
            contract = f" · contract until {held.situation.every_end}" if (held := contracts.pop(key, None)) else ""
            print_lines([f"{theirs[0].person_name} ({key}) · named as: {', '.join(names)}{contract}"])
        for key, held in contracts.items():
            print_lines([f"{held.situation.person} ({key}) · contract until {held.situation.every_end}"])
    show_rumours(book, found, as_json)
    if not as_json:
        show_prices(book, name)
    if not found:
        say(
            f"Nothing is said of {name!r} moving or staying in {book.ledger.place}. `mercato claims --person` has "
            "contracts too, and `mercato register show` knows other spellings."
        )


def show_prices(book: RumourBook, name: str, until: date | None = None) -> None:
    """Print what was last said, by a day, to be asked for somebody, and his clause: these are of no single rumour."""
    rows = [
        (
            *(told.claim.id[:SHORT_ID], told.source.published or "", told.claim.person.name),
            told.claim.club.name if told.claim.club else "",
            *(fee.kind.value.replace("_", " "), money(fee), cited(told.claim) or told.source.outlet),
        )
        for told in claims_asked(book, ClaimFilter(person=name, kinds=(ClaimKind.PRICE,), until=until, limit=_PRICES))
        if (fee := told.claim.fee)
    ]
    if rows:
        print_lines(["", "latest prices"])
        print_table(("claim", "published", "person", "at", "kind", "sum", "said by"), rows)
