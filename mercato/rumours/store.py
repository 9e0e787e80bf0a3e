"""The derived store: rumours kept in tables of their own beside the ledger's, and brought up to date by what is new.

The tables may be dropped at any time. A new document touches its own blocks of names and its own persons' windows, a
verdict those of the people it is about; making all of it again from the ledger gives the same rows.
"""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from zlib import crc32

import msgspec

from mercato.errors import LedgerBusy
from mercato.ledger import Ledger
from mercato.ledger.dialect import Database
from mercato.model.rumours import Rumour
from mercato.register import Register
from mercato.register.tables import shipped_digest
from mercato.rumours.kept_prints import KeptPrints
from mercato.rumours.names import Names
from mercato.rumours.prints import Print
from mercato.rumours.reading import (
    articles_since,
    marks,
    state_of,
)
from mercato.rumours.tables import FORM, INDEXES, TABLES
from mercato.rumours.taking import Taking
from mercato.rumours.verdicts import judged, verdicts
from mercato.version import __version__

_FIRST_PAGE, _PAGE = 60, 500
"""Rumours fetched at once: most callers want a screenful."""
_LATEST = "9999"
"""After every moment in a column that sorts as text."""
_BATCH = 5_000
"""Articles taken in at once where many are new: enough that a block is settled once for many of them."""

_LEFT_ALONE = 30.0
"""Seconds for which a program that asks again and again leaves joining to the one that writes."""
_FOLLOWER_WAITS, _FOLLOWER_PAUSES = 0.5, 5.0
"""Seconds for which a server waits for one that writes, as a reader waits with it; and until it waits again."""
_FORM = f"{FORM} of {__version__}"

LONG = 1_000
"""Articles whose joining is noticed: some seconds, more where much is said of the same people."""
_MADE_ANEW = {
    "form": "they are of another version's form",
    "register": "the register has changed",
}
"""By what of its state the store has to be made again, and how that is told."""

_RUMOUR = msgspec.json.Decoder(Rumour)
_PRINT = msgspec.json.Decoder(Print)


@dataclass(frozen=True, slots=True)
class Due:
    """What the next update takes in: so many articles; `why` says why all are joined anew, where they are."""

    articles: int = 0
    why: str = ""

    @property
    def is_long(self) -> bool:
        """Whether it takes so long that whoever waits should be told."""
        return self.articles >= LONG


class RumourStore:
    """The rumours of a ledger, kept in its own tables."""

    def __init__(self, ledger: Ledger, register: Register) -> None:
        self._ledger = ledger
        self._register = register
        self._busy_until = 0.0
        self.names = Names(register)

    @cached_property
    def _fingerprint(self) -> str:
        """That of the register, which does not change while the store is open."""
        return fingerprint(self._register)

    @property
    def state(self) -> tuple[tuple[str, str], ...]:
        """What the store holds so far; it changes whenever something is taken in."""
        return tuple(sorted(self._held_state(self._ledger.database).items()))

    @property
    def is_current(self) -> bool:
        """Whether everything in the ledger is in the store."""
        database = self._ledger.database
        return self._held_state(database) == self._wanted_state()

    @property
    def was_busy(self) -> bool:
        """Whether another program was writing a moment ago, so long that it was not worth the wait."""
        return time.monotonic() < self._busy_until

    @property
    def is_usable(self) -> bool:
        """Whether the tables can be asked, though the newest articles may not be in them yet."""
        return self._held_state(self._ledger.database).get("form") == _FORM

    def _is_of_others(self, held: Mapping[str, str]) -> bool:
        return held.get("form") == _FORM and held["register"] != self._fingerprint

    def due(self) -> Due:
        """What the next update takes in."""
        database = self._ledger.database
        held, wanted = self._held_state(database), self._wanted_state()
        if held == wanted:
            return Due()
        why = _why_anew(held, wanted)
        return Due(len(articles_since(database, *_numbers({} if why else held))), why)

    def update(self, step: Callable[[int], None] | None = None) -> int:
        """Bring the store up to date; how many articles were taken in, which `step` is told of as they are.

        Raises LedgerBusy, LedgerError.
        """
        try:
            return 0 if self.is_current else self._update(step, anew=True)
        except LedgerBusy:
            self._busy_until = time.monotonic() + _LEFT_ALONE
            raise

    def follow(self) -> bool:
        """Take in what is new, for a program that asks again and again; whether the tables can be asked.

        They are used as they are while another program writes, and where one has joined them with another register:
        that is newer than ours, and joining them with ours again would have two programs undo each other's work.
        """
        if self.was_busy and self._ledger.database.has_writer():
            return self.is_usable
        self._busy_until = 0.0
        if self.is_current:
            return True
        try:
            with self._ledger.waiting(_FOLLOWER_WAITS):
                self._update(None, anew=False)
        except LedgerBusy:
            self._busy_until = time.monotonic() + _FOLLOWER_PAUSES
        return self.is_usable

    def _update(self, step: Callable[[int], None] | None, *, anew: bool) -> int:
        """For a store that is behind."""
        if not anew and self._is_of_others(self._held_state(self._ledger.database)):
            return 0
        with self._ledger.deriving() as database:
            held = self._held_state(database)
            if not anew and self._is_of_others(held):
                return 0
            return self._take_in(database, held, step)

    def _take_in(self, database: Database, held: Mapping[str, str], step: Callable[[int], None] | None) -> int:
        """Go on from a state, or from nothing, in the open transaction."""
        wanted = self._wanted_state()
        if not held or _why_anew(held, wanted):
            self._clear(database)
            held = {}
        taking = Taking(database, self.names, judged(verdicts(database), self.names))
        if held and held["verdicts"] != wanted["verdicts"]:
            taking.verdicts(judged(verdicts(database, last=int(held["verdicts"])), self.names))
        articles = articles_since(database, *_numbers(held))
        for start in range(0, len(articles), _BATCH):
            batch = articles[start : start + _BATCH]
            taking.articles(batch)
            if step is not None:
                step(len(batch))
        database.execute("DELETE FROM rumour_state")
        database.execute_many("INSERT INTO rumour_state VALUES (?, ?)", sorted(wanted.items()))
        return len(articles)

    def rebuild(self, step: Callable[[int], None] | None = None) -> int:
        """Make everything again from the ledger; how many articles were taken in."""
        with self._ledger.deriving() as database:
            return self._take_in(database, {}, step)

    def rumours(self, where: str = "", parameters: Sequence[object] = ()) -> list[Rumour]:
        """The rumours that a condition on table `rumour` lets through, the latest published news first."""
        return list(self.iterate(where, parameters))

    def iterate(
        self,
        where: str = "",
        parameters: Sequence[object] = (),
        *,
        key: str | None = None,
        not_before: int | None = None,
        few: bool = False,
    ) -> Iterator[Rumour]:
        """The same one by one, so that who needs a few does not pay for all.

        `key` (see `club_key_of`, `word_key_of`) finds those of a club or with a word by an index; a condition may ask
        its row `k`. `few` says that the condition lets few through: then they are found first and sorted after.
        `not_before` is the order of the earliest window.
        """
        database = self._ledger.database
        dated, id_ = ("k.dated", "k.rumour") if key else ("r.dated", "r.id")
        table = "rumour_key k JOIN rumour r ON r.id = k.rumour" if key else "rumour r"
        earliest = f"{'k' if key else 'r'}.window_order >= {not_before:d}" if not_before is not None else ""
        parts = ("k.key = ?" if key else "", earliest, where, f"({dated}, {id_}) < (?, ?)")
        conditions = [part for part in parts if part]
        # Sorted by an expression, no index gives the order, and the planner looks for one that narrows.
        by = f"{dated} || '' DESC, {id_} DESC" if few and not key else f"{dated} DESC, {id_} DESC"
        sql = f"SELECT {dated}, {id_} FROM {table} WHERE {' AND '.join(conditions)} ORDER BY {by} LIMIT ?"
        last: tuple[object, ...] = (_LATEST, "")
        page = _FIRST_PAGE
        while True:
            rows = database.execute(sql, (*([key] if key else []), *parameters, *last, page))
            ids = [str(row[1]) for row in rows]
            held = f"SELECT id, body FROM rumour WHERE id IN ({marks(ids)})"
            bodies = {str(one): str(body) for one, body in database.execute(held, ids)} if ids else {}
            yield from (_RUMOUR.decode(bodies[one]) for one in ids if one in bodies)
            if len(rows) < page:
                return
            last, page = tuple(rows[-1]), min(2 * page, _PAGE)

    def changed_at(self, count: int, keys: Sequence[str] = ()) -> datetime | None:
        """The moment since which so many rumours have changed, of all or under some keys; None with fewer."""
        among = f"rumour_key WHERE key IN ({marks(keys)})" if keys else "rumour"
        sql = f"SELECT last_news FROM {among} ORDER BY last_news DESC LIMIT 1 OFFSET ?"
        found = self._ledger.database.value(sql, (*keys, count - 1))
        return datetime.fromisoformat(str(found)) if found else None

    def prints(self, ids: Sequence[str]) -> Mapping[str, Print]:
        """Prints of documents, without keeping those that are not kept yet."""
        return KeptPrints(self._ledger.database, self._register).read(ids)

    def _wanted_state(self) -> dict[str, str]:
        database = self._ledger.database
        sighting, choice, last_verdict = (number or 0 for number in state_of(database))
        return {
            "form": _FORM,
            "register": self._fingerprint,
            "verdicts": str(last_verdict),
            "reading": str(choice),
            "sighting": str(sighting),
        }

    def _held_state(self, database: Database) -> dict[str, str]:
        if not database.has_table("rumour_state"):
            return {}
        return {str(name): str(value) for name, value in database.execute("SELECT name, value FROM rumour_state")}

    def _clear(self, database: Database) -> None:
        # On a server a dropped table keeps all readers waiting until the commit, and its grants are gone.
        if self.is_usable and all(map(database.has_table, TABLES)):
            for table in TABLES:
                database.execute(f"DELETE FROM {table}")
            return
        for table, statement in TABLES.items():
            if database.has_table(table):
                database.execute(f"DROP TABLE {table}")
            database.execute(database.dialect.table(statement))
        for statement in INDEXES:
            database.execute(statement)


def _numbers(held: Mapping[str, str]) -> tuple[int, int, int]:
    """The last choice of a reading, sighting and verdict that a state took in."""
    return int(held.get("reading", "0")), int(held.get("sighting", "0")), int(held.get("verdicts", "0"))


def _why_anew(held: Mapping[str, str], wanted: Mapping[str, str]) -> str:
    """Why a store in a state has to be made again; empty where it hasn't, or where there is none."""
    return next((why for name, why in _MADE_ANEW.items() if held and held.get(name) != wanted[name]), "")


def fingerprint(register: Register) -> str:
    """Changes when the register knows other people, clubs, outlets or windows, and with any cell of its tables."""
    sizes = (register.clubs, register.people, register.outlets, register.journalists, register.windows)
    names = "\n".join(f"{p.id} {p.name} {p.club_id}" for p in register.people.values())
    clubs = "\n".join(f"{c.id} {c.name} {c.country}" for c in register.clubs.values())
    known = "".join((names, clubs, str(register.windows), shipped_digest(), *register.imported))
    return f"{'-'.join(str(len(held)) for held in sizes)}-{crc32(known.encode()):08x}"
