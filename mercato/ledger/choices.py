"""Which reading of a text the ledger goes by: each new one is chosen, and an earlier one can be chosen again."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from mercato.ledger.dialect import Database
from mercato.ledger.firsts import first_counted
from mercato.ledger.moments import stamp
from mercato.ledger.rows import CLAIM_COLUMNS, claim_row, evidence_rows, insert, link_rows, reader_of
from mercato.model import Claim, ReaderVersion
from mercato.model.amendments import HAND

UNCHOSEN = (
    "FROM reading r WHERE NOT EXISTS (SELECT 1 FROM choice h WHERE h.document_id = r.document_id "
    "AND h.reading >= r.number)"
)
"""The readings `r` that never counted, as an older mercato leaves them which goes on writing after an upgrade."""
READERS_CHOICES = (
    "SELECT h.reading, h.seen_at FROM choice h JOIN reading r ON r.number = h.reading "
    f"WHERE h.document_id = ? AND r.reader_name <> '{HAND}' ORDER BY h.number DESC"
)
"""Those of a text, the last first, without the readings that amendments have made of them."""


class Reading(NamedTuple):
    """A stored reading: its number, and the stamp of the moment from which it is there."""

    number: int
    seen_at: str


class _Choice(NamedTuple):
    number: int
    reading: int
    seen_at: str
    by_hand: bool


def readings_of(database: Database, document_id: str) -> dict[ReaderVersion, Reading]:
    """The readings of a text by their readers, the first one first."""
    columns = f"r.reader_name, r.reader_version, r.number, {first_counted('r', 'number')}"
    sql = f"SELECT {columns} FROM reading r WHERE r.document_id = ? ORDER BY r.number"
    return {reader_of(row): Reading(int(str(row[2])), str(row[3])) for row in database.execute(sql, (document_id,))}


def append_reading(
    database: Database, document_id: str, reader: ReaderVersion, claims: list[Claim], seen_at: datetime, now: datetime
) -> None:
    """Add one reader's claims, and go by them, in the open transaction."""
    columns = ("document_id", "reader_name", "reader_version", "claims", "seen_at", "recorded_at")
    row = (document_id, reader.name, reader.version, len(claims), stamp(seen_at), stamp(now))
    reading = insert(database, "reading", columns, row)
    choose(database, document_id, reading, stamp(seen_at), stamp(now))
    for place, claim in enumerate(claims):
        number = insert(database, "claim", CLAIM_COLUMNS, claim_row(claim, reading, place, seen_at, now))
        database.execute_many("INSERT INTO evidence VALUES (?, ?, ?, ?, ?, ?)", evidence_rows(claim, number))
        database.execute_many("INSERT INTO attribution_link VALUES (?, ?, ?, ?, ?, ?)", link_rows(claim, number))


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


def count_earlier(database: Database, document_id: str, first: str, seen: str, now: str) -> None:
    """Let the reading that a text had at its `first` sight count from an earlier one, and later ones as they did.

    No other is taken, as a newer reader's findings would slip into the past; nor an amended one, for the same reason.
    """
    sql = (
        "SELECT h.number, h.reading, h.seen_at, r.reader_name FROM choice h JOIN reading r ON r.number = h.reading "
        "WHERE h.document_id = ? ORDER BY h.number DESC"
    )
    rows = database.execute(sql, (document_id,))
    made = [_Choice(int(str(number)), int(str(reading)), str(at), by == HAND) for number, reading, at, by in rows]
    readers = _standing([one for one in made if not one.by_hand])
    if not readers or not seen < readers[-1].seen_at <= first:
        return
    # The choice written last counts, so those that are to outlast this one are written again behind it.
    for one in sorted({*readers, *_standing(made)}):
        choose(database, document_id, one.reading, seen if one == readers[-1] else one.seen_at, now)


def _standing(choices: Sequence[_Choice]) -> list[_Choice]:
    """Of some choices, the last written first, those that count at any moment."""
    found: list[_Choice] = []
    for one in choices:
        if not found or one.seen_at < found[-1].seen_at:
            found.append(one)
    return found


def _counts_since(database: Database, document_id: str, readings: set[int], since: str) -> bool:
    """Whether at every moment from a stamp on the text goes by one of these readings.

    The last choice alone does not tell: who went back for today may then want it for the past too.
    """
    for reading, seen_at in database.execute(READERS_CHOICES, (document_id,)):
        if reading not in readings:
            return False
        if str(seen_at) <= since:
            return True
    return False
