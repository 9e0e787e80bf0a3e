"""From the name of a ledger, or from none, to the open ledger and its book of rumours."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import datetime
from pathlib import Path

from mercato.settings import LEDGER, home, ledger_path
lazy from mercato.forecasting.kept import Kept
lazy from mercato.forecasting.tables import store_place
lazy from mercato.ledger import Ledger
lazy from mercato.ledger.address import as_place
lazy from mercato.register import Register, load_register
lazy from mercato.rumours.book import RumourBook
lazy from mercato.rumours.rates import load_rates


def ledger_place(given: Path | str | None) -> Path | str:
    """Where the ledger is that was named, or the user's own. Raises Misused for an address of another form."""
    if given is not None:
        return as_place(given) if isinstance(given, str) else given.expanduser()
    return as_place(LEDGER.value) if LEDGER.value else ledger_path()


def open_ledger(given: Path | str | None, *, create: bool = False) -> Ledger:
    """The ledger that was named, or the user's."""
    return Ledger.open(ledger_place(given), create=create)


def rates_path() -> Path:
    """Where the daily rates lie that `mercato rates update` loads."""
    return home() / "rates.csv"


def outbox_path() -> Path:
    """Where the outbox of alerts lies."""
    return home() / "alerts.sqlite"


@contextmanager
def book_of(
    given: Path | str | None, as_of: datetime | None = None, register: Register | None = None, *, create: bool = False
) -> Iterator[RumourBook]:
    """The book of the ledger that was named, or of the user's; the register is loaded where none is given.

    With `create`, a ledger that isn't there is made. Raises LedgerError.
    """
    with open_ledger(given, create=create) as ledger, closing(Kept(store_place(ledger_place(given)))) as kept:
        yield RumourBook(ledger, register or load_register(), load_rates(rates_path()), as_of, listed=kept)
