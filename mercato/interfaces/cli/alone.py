"""Commands of which only one may run at a time on a file of theirs."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from mercato.errors import LedgerBusy
lazy from mercato.ledger.lock import WriterLock


@contextmanager
def alone_with(path: Path, command: str, otherwise: str = "") -> Iterator[None]:
    """Keep a file for this process; LedgerBusy where another has it. `otherwise` is further advice."""
    with ExitStack() as held:
        try:
            held.enter_context(WriterLock(path, wait=0.0))
        except LedgerBusy:
            advice = f"Let that one go on, or end it first. {otherwise}".strip()
            raise LedgerBusy(f"{path}: another `mercato {command}` is running with this file. {advice}") from None
        yield
