"""The SQLite file of a watch: opening and checking it, transactions, and errors that say what to do."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Self

import apsw

from mercato.engines.watch.tables import APPLICATION_ID, SCHEMA, VERSION
from mercato.errors import LedgerError

_BUSY_MS = 10_000


class StateFile:
    """An open file with the watch's tables; `WatchState` knows what is in them."""

    def __init__(self, path: Path | None) -> None:
        """Open or make the file; None keeps all in memory. LedgerError where it can't be used."""
        self.path = path
        with self._explained():
            if path is not None:
                path.parent.mkdir(parents=True, exist_ok=True)
            self._db = apsw.Connection(":memory:" if path is None else str(path))
        try:
            with self._explained():
                self._prepare()
        except BaseException:
            self._db.close()
            raise

    def close(self) -> None:
        """Close the file."""
        self._db.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        self.close()

    def try_writing(self) -> None:
        """Write something that changes nothing; LedgerError where that is not possible."""
        with self._transaction():
            self._db.execute(f"PRAGMA user_version={VERSION}")

    def _prepare(self) -> None:
        self._db.set_busy_timeout(_BUSY_MS)
        tables = self._value("SELECT count(*) FROM sqlite_master")
        if tables and self._value("PRAGMA application_id") != APPLICATION_ID:
            raise LedgerError(
                f"{self.path} is an SQLite file, but not of `mercato watch`. Give another path (--state)."
            )
        if self._value("PRAGMA user_version") > VERSION:
            raise LedgerError(
                f"{self.path} was made by a newer mercato. Upgrade mercato, or give another path (--state)."
            )
        # A power cut may take back the last seconds: then they are fetched again, and the ledger adds nothing twice.
        self._db.execute("PRAGMA journal_mode=WAL")
        self._db.execute("PRAGMA synchronous=NORMAL")
        if not tables:
            with self._db:
                self._db.execute(f"PRAGMA application_id={APPLICATION_ID}")
                self._db.execute(SCHEMA)
                self._db.execute(f"PRAGMA user_version={VERSION}")

    @contextmanager
    def _transaction(self) -> Iterator[None]:
        with self._explained(), self._db:
            yield

    @contextmanager
    def _explained(self) -> Iterator[None]:
        try:
            yield
        except (apsw.Error, OSError) as error:
            raise LedgerError(
                f"{self.path}: the state of the watch can't be read or written ({error}). Check the disk and the "
                "rights, or give another path (--state); deleting the file costs nothing but asking everything anew."
            ) from error

    def _rows(self, sql: str, parameters: Sequence[Any] = ()) -> list[tuple[Any, ...]]:
        with self._explained():
            return self._db.execute(sql, tuple(parameters)).fetchall()

    def _value(self, sql: str, parameters: Sequence[object] = ()) -> Any:
        rows = self._rows(sql, parameters)
        return rows[0][0] if rows else None
