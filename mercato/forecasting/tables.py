"""The tables of outcomes and forecasts: in a file beside the ledger's, or in the database of a ledger on a server."""

import os
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path
from typing import Any, Protocol

import apsw
import msgspec

from mercato.errors import LedgerError, NoRight
from mercato.ledger import Ledger
from mercato.ledger.dialect import POSTGRES, Row
from mercato.ledger.sqlite import may_make, may_write

COLUMNS = {
    "move": 'id, person, "window", said_by, recorded_at, body',
    "forecast": 'id, person, "window", moment, model, said_at, body',
    "kept": "name, said_at, body",
}
"""What is given of a row. Each has a `rowid` besides, which counts up."""
CORRECTION = "correction"
"""The name of the rows of `kept` that say of moves, by their ids, whether they count from then on."""
_DEFINED = {
    "move": """id TEXT PRIMARY KEY, person TEXT NOT NULL, "window" TEXT, said_by TEXT NOT NULL,
        recorded_at TEXT NOT NULL, body TEXT NOT NULL""",
    "forecast": """id TEXT PRIMARY KEY, person TEXT NOT NULL, "window" TEXT NOT NULL, moment TEXT NOT NULL,
        model TEXT NOT NULL, said_at TEXT NOT NULL, body TEXT NOT NULL""",
    "kept": "name TEXT NOT NULL, said_at TEXT NOT NULL, body TEXT NOT NULL",
}
_INDEXES = (
    'CREATE INDEX IF NOT EXISTS move_of ON move("window", person)',
    'CREATE INDEX IF NOT EXISTS forecast_of ON forecast(person, "window", moment)',
    "CREATE UNIQUE INDEX IF NOT EXISTS kept_of ON kept(name, said_at)",
)
_APPLICATION_ID = 0x6D636663  # "mcfc"
_AT_A_TIME = 10_000  # rows of a copy
_BUSY_MS = 10_000


class Tables(Protocol):
    """A connection to the tables, to which rows are only added. All its errors are LedgerError."""

    def rows(self, sql: str, parameters: Sequence[str | int] = ()) -> list[Row]:
        """The rows of a question; none while the tables are not there."""

    def append(self, table: str, rows: Sequence[Row]) -> int:
        """Adds the rows that are not there yet, all or none of them; how many those were."""

    def close(self) -> None:
        """Closes the connection."""


def store_place(ledger: Path | str) -> Path | str:
    """Where the outcomes and forecasts of a ledger lie."""
    return store_places(ledger)[0]


def store_places(ledger: Path | str) -> list[Path | str]:
    """The place in use, then any other. Those of a link lie beside its file, unless some lie beside the link."""
    if isinstance(ledger, str):
        return [ledger]
    if not (os.path.lexists(ledger) and ledger.is_symlink()):
        return [_beside(ledger)]
    own, real = _beside(ledger), _beside(Path(os.path.realpath(ledger)))
    return [one for one in (own, real) if os.access(one, os.F_OK)] or [own if _is_read_only(real) else real]


def _beside(ledger: Path) -> Path:
    return ledger.with_name(f"{ledger.stem}.forecasts.sqlite")


def open_tables(place: Path | str, create: bool) -> Tables:
    """The tables at a path or an address; without `create` for reading only. Raises LedgerError.

    Whoever may only read can open them too: `append` raises NoRight then.
    """
    return _OnServer(place) if isinstance(place, str) else _InFile(place, create)


def copy_tables(source: Path | str, target: Path | str) -> int:
    """Adds to a store the rows of another that it lacks, with their moments; how many. Raises LedgerError."""
    added = 0
    with closing(open_tables(source, create=False)) as old:
        for table, columns in COLUMNS.items():
            sql, reached = f"SELECT rowid, {columns} FROM {table} WHERE rowid > ? ORDER BY rowid LIMIT {_AT_A_TIME}", 0
            while rows := old.rows(sql, (reached,)):
                with closing(open_tables(target, create=True)) as new:
                    added += new.append(table, [row[1:] for row in rows])
                reached = int(str(rows[-1][0]))
    return added


def withdrawn(tables: Tables, until: str) -> frozenset[str]:
    """The ids of the moves that stood withdrawn at a moment."""
    sql = "SELECT body FROM kept WHERE name = ? AND said_at <= ? ORDER BY said_at"
    counts: dict[str, bool] = {}
    for (body,) in tables.rows(sql, (CORRECTION, until)):
        counts |= msgspec.json.decode(str(body))
    return frozenset(id_ for id_ in counts if not counts[id_])


def _insert(table: str) -> str:
    marks = ", ".join("?" for _ in COLUMNS[table].split())
    return f"INSERT INTO {table}({COLUMNS[table]}) VALUES ({marks}) ON CONFLICT DO NOTHING"


def _is_read_only(path: Path) -> bool:
    """Whether the file, or the folder that it is to be made in, is there and may not be written to."""
    if os.access(path, os.F_OK):
        return not may_write(path)
    return os.access(path.parent, os.F_OK) and not may_make(path)


class _InFile:
    def __init__(self, path: Path, create: bool) -> None:
        self._path = path
        self._connection: apsw.Connection | None = None
        self._read_only = _is_read_only(path)
        if create and not self._read_only:
            try:
                path.parent.mkdir(parents=True, exist_ok=True)
                self._prepare(self._connected(create=True))
            except (OSError, apsw.Error) as error:
                raise LedgerError(f"{path} can't be opened for outcomes and forecasts: {error}.") from None

    def _connected(self, create: bool = False) -> apsw.Connection:
        if self._connection is None:
            # A reader too has to roll back the journal of a writer that was killed.
            flags = apsw.SQLITE_OPEN_READONLY if self._read_only else apsw.SQLITE_OPEN_READWRITE
            self._connection = apsw.Connection(str(self._path), flags | apsw.SQLITE_OPEN_CREATE if create else flags)
            self._connection.set_busy_timeout(_BUSY_MS)
            self._connection.pragma("query_only", not create)
        return self._connection

    def _prepare(self, connection: apsw.Connection) -> None:
        owner = connection.pragma("application_id")
        if owner not in (0, _APPLICATION_ID) or (owner == 0 and self.rows("SELECT 1 FROM sqlite_master")):
            raise LedgerError(f"{self._path} is some other program's file. Move it away, or give another ledger.")
        with connection:
            connection.pragma("application_id", _APPLICATION_ID)
            for table, columns in _DEFINED.items():
                connection.execute(f"CREATE TABLE IF NOT EXISTS {table}({columns})")
                for verb in ("UPDATE", "DELETE"):
                    connection.execute(
                        f"CREATE TRIGGER IF NOT EXISTS {table}_no_{verb.lower()} BEFORE {verb} ON {table} "
                        f"BEGIN SELECT RAISE(ABORT, 'rows are only added: no {verb} on {table}'); END"
                    )
            connection.execute(";".join(_INDEXES))

    def rows(self, sql: str, parameters: Sequence[str | int] = ()) -> list[Row]:
        if self._connection is None and not self._path.exists():
            return []
        try:
            return list(self._connected().execute(sql, parameters))
        except apsw.Error as error:
            if "no such table" in str(error):  # a file of an earlier version, or one that is just being made
                return []
            raise LedgerError(f"{self._path} can't be read: {error}. Move it away and restore a backup.") from None

    def append(self, table: str, rows: Sequence[Sequence[Any]]) -> int:
        if self._read_only:
            raise NoRight(f"{self._path}: no right to write to it or its folder. Change the rights.")
        connection = self._connected()
        before = connection.total_changes()
        try:
            with connection:
                connection.executemany(_insert(table), rows)
        except apsw.Error as error:
            raise LedgerError(f"{self._path} can't be written: {error}. Nothing of this call was stored.") from None
        return connection.total_changes() - before

    def close(self) -> None:
        if self._connection is not None:
            self._connection.close()
            self._connection = None


class _OnServer:
    def __init__(self, address: str) -> None:
        self._address = address
        self._ledger: Ledger | None = None
        self._there = False

    def _opened(self, create: bool = False) -> Ledger:
        if self._ledger is None:
            self._ledger = Ledger.open(self._address, create)
        return self._ledger

    def _is_there(self) -> bool:
        self._there = self._there or self._opened().database.has_table("kept")
        return self._there

    def _prepare(self) -> None:
        database = self._opened().database
        if database.has_table("kept"):  # not remembered yet: a failure may take the tables back
            return
        for table, columns in _DEFINED.items():
            create = POSTGRES.table(f"CREATE TABLE {table}(rowid BIGSERIAL UNIQUE, {columns})")
            for statement in (create, *POSTGRES.forbid_changes(table)):
                database.execute(statement)
        for statement in _INDEXES:
            database.execute(statement)

    def rows(self, sql: str, parameters: Sequence[str | int] = ()) -> list[Row]:
        return self._opened().database.execute(sql, parameters) if self._is_there() else []

    def append(self, table: str, rows: Sequence[Row]) -> int:
        with self._opened(create=True).deriving() as database:
            self._prepare()
            last = database.value(f"SELECT coalesce(max(rowid), 0) FROM {table}")
            database.execute_many(_insert(table), rows)
            return int(str(database.value(f"SELECT count(*) FROM {table} WHERE rowid > ?", (last,))))

    def close(self) -> None:
        if self._ledger is not None:
            self._ledger.close()
            self._ledger = None
