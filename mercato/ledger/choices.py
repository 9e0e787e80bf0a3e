"""Which reading of a text the ledger goes by: each new one is chosen, and an earlier one can be chosen again."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from mercato.ledger.dialect import Database
from mercato.ledger.rows import reader_of
from mercato.model import ReaderVersion

UNCHOSEN = (
    "FROM reading r WHERE NOT EXISTS (SELECT 1 FROM choice h WHERE h.document_id = r.document_id "
    "AND h.reading >= r.number)"
)
"""The readings `r` that never counted, as an older mercato leaves them which goes on writing after an upgrade."""


class Reading(NamedTuple):
    """A stored reading: its number, and the stamp of the moment from which it is there."""

    number: int
    seen_at: str


def readings_of(database: Database, document_id: str) -> dict[ReaderVersion, Reading]:
    """The readings of a text by their readers, the first one first."""
    sql = "SELECT reader_name, reader_version, number, seen_at FROM reading WHERE document_id = ? ORDER BY number"
    return {reader_of(row): Reading(int(str(row[2])), str(row[3])) for row in database.execute(sql, (document_id,))}


def choose(database: Database, document_id: str, reading: int, seen: str, now: str) -> None:
    """Go by the reading of a number from the stamp `seen` on, in the open transaction."""
    database.execute(
        "INSERT INTO choice (document_id, reading, seen_at, recorded_at) VALUES (?, ?, ?, ?)",
        (document_id, reading, seen, now),
    )


def choose_again(database: Database, document_id: str, readings: Sequence[Reading], seen: str, now: str) -> bool:
    """Go by the last of some readings again, unless one of them counts from `seen` on already; whether it was done."""
    # Before a reading was made its claims are not there: chosen for that time, it would leave the text without any.
    since = max(seen, readings[-1].seen_at)
    if _counts_since(database, document_id, {reading.number for reading in readings}, since):
        return False
    choose(database, document_id, readings[-1].number, since, now)
    return True


def _counts_since(database: Database, document_id: str, readings: set[int], since: str) -> bool:
    """Whether at every moment from a stamp on the text goes by one of these readings.

    The last choice alone does not tell: who went back for today may then want it for the past too.
    """
    sql = "SELECT reading, seen_at FROM choice WHERE document_id = ? ORDER BY number DESC"
    for reading, seen_at in database.execute(sql, (document_id,)):
        if reading not in readings:
            return False
        if str(seen_at) <= since:
            return True
    return False
