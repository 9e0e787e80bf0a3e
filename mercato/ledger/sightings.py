"""When an article had which text, and what follows where a text turns out to have been seen earlier."""

from __future__ import annotations

from datetime import UTC, datetime

from mercato.ledger.choices import count_earlier
from mercato.ledger.dialect import Database
from mercato.ledger.firsts import first_seen
from mercato.ledger.moments import stamp
from mercato.ledger.names import names_stored, note_names
from mercato.ledger.rows import insert
from mercato.model import Document

_SEEN_EARLIER = (
    "SELECT d.id, d.seen_at, min(s.seen_at) FROM document d JOIN sighting s ON s.document_id = d.id "
    "WHERE s.seen_at < d.seen_at GROUP BY d.number, d.id, d.seen_at ORDER BY d.number"
)


def note_sighting(database: Database, document: Document, seen: str, now: str) -> None:
    """Write down that an article had this text at a stamp, in the open transaction."""
    row = (document.key, document.id, seen, now)
    insert(database, "sighting", ("key", "document_id", "seen_at", "recorded_at"), row)


def first_sight(database: Database, document_id: str) -> str:
    """The stamp of the earliest sighting of a stored text."""
    return str(database.value(f"SELECT {first_seen()} FROM document d WHERE d.id = ?", (document_id,)))


def had_another_text(database: Database, document: Document, seen: str) -> bool:
    """Whether the article, as it stood at the moment of seeing, had another text than this one."""
    sql = "SELECT document_id FROM sighting WHERE key = ? AND seen_at <= ? ORDER BY seen_at DESC, number DESC LIMIT 1"
    last = database.value(sql, (document.key, seen))
    return last is not None and last != document.id


def redate(database: Database, document_id: str, seen: str) -> None:
    """Give a text without a date its place in lists by an earlier sighting, in the open transaction."""
    number = database.value("SELECT number FROM document WHERE id = ? AND published_at IS NULL", (document_id,))
    if isinstance(number, int):
        database.execute("INSERT INTO redating (document, dated_at) VALUES (?, ?)", (number, seen))
        note_names(database, number, names_stored(database, number - 1, number).get(number, set()))


def redate_all(database: Database) -> None:
    """Make that index from the sightings that are there, in the open transaction, while its table is empty."""
    for document_id, _, seen in database.execute(_SEEN_EARLIER):
        redate(database, str(document_id), str(seen))


def follow_earlier_sightings(database: Database) -> None:
    """For an older ledger: it noted an earlier sighting where the article had had another text, and left it at that."""
    now = stamp(datetime.now(UTC))
    for document_id, first, seen in database.execute(_SEEN_EARLIER):
        count_earlier(database, str(document_id), str(first), str(seen), now)
    redate_all(database)
