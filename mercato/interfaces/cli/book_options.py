"""What the commands on rumours share: the book of a ledger at a moment, `--as-of`, `--since`."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from time import monotonic
from typing import Any

import click

from mercato.interfaces.cli.options import moment
from mercato.interfaces.cli.output import progress, say
from mercato.interfaces.opening import book_of
lazy from mercato.errors import LedgerBusy, LedgerError
lazy from mercato.register import Register
lazy from mercato.rumours.book import RumourBook
lazy from mercato.rumours.store import Due

AS_PUBLISHED = "It goes by the moment it saw a text: read archives with `mercato read --as-published`."


def as_of_option[F: Callable[..., Any]](function: F) -> F:
    """`--as-of MOMENT`."""
    help_ = "As things stood: only what was published and seen by then."
    return click.option("--as-of", metavar="MOMENT", type=moment, help=help_)(function)


def since_moment(value: str) -> datetime:
    """A moment given as YYYY-MM-DD (the beginning of that day) or with a time, in UTC unless it says otherwise."""
    return moment(value, start=True)


@contextmanager
def open_book(
    ledger_file: Path | str | None,
    as_of: datetime | None = None,
    register: Register | None = None,
    *,
    joined: bool = True,
) -> Iterator[RumourBook]:
    """The book as `book_of` opens it. With `joined` its rumours are up to date; where that takes long it was said."""
    with book_of(ledger_file, as_of, register) as book:
        if joined and as_of is None:
            catch_up(book)
        yield book


def say_if_nothing_was_seen(book: RumourBook) -> None:
    """Tell why a view is empty whose moment lies before the first reading, as with an archive read in later."""
    if book.moment is not None and not book.view.counts().documents:
        say(f"The ledger had seen nothing by {book.moment:%Y-%m-%d %H:%M} UTC. {AS_PUBLISHED}")


def catch_up(book: RumourBook) -> None:
    """Join what is new, as `join` does.

    A ledger that may not be written to is left to be joined in memory; while another program writes, what is joined
    already has to do.
    """
    try:
        join(book)
    except LedgerBusy as error:
        say(f"The newest articles are not in the rumours yet. {error}")
    except LedgerError as error:
        if book.due().is_long:
            say(f"The tables can't be written, so each command joins all articles in memory. {error}")


def join(book: RumourBook) -> Due:
    """Join what is new into rumours, and say so where it takes long. Raises LedgerError."""
    due = book.due()
    if not due.is_long:
        book.update()
        return due
    why = f"all anew, as {due.why}" if due.why else "not joined yet"
    say(f"Joining {due.articles:,} articles into rumours ({why}); `mercato ledger upgrade` does it beforehand.")
    start = monotonic()
    with progress("joining articles", due.articles) as step:
        book.update(step)
    say(f"Joined in {monotonic() - start:.0f} s.")
    return due
