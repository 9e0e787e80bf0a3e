"""Looking things up: names by their beginning and as texts write them, documents by their ids, who published them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime

from mercato.ledger.dialect import Database
from mercato.ledger.names import NameRole, as_words
from mercato.ledger.queries import Where, visible_documents

_LINKED = "SELECT l.name FROM attribution_link l JOIN claim c ON c.number = l.claim WHERE c.document_id = ? AND "
_SAID_IN = {
    role: [
        f"SELECT {column}_name FROM claim WHERE document_id = ? AND ({column}_folded = ? OR {column}_id = ?) LIMIT 1"
        for column in columns
    ]
    for role, columns in ((NameRole.PERSON, ("person",)), (NameRole.CLUB, ("to", "from", "club")))
} | {
    NameRole.OUTLET: [
        "SELECT outlet FROM document WHERE id = ? AND (outlet_folded = ? OR outlet_folded = ?)",
        _LINKED + "(l.name_folded = ? OR l.name_id = ?) LIMIT 1",
    ]
}
"""Where a document holds a name as it is written: asked with the document, and the folded name or id twice."""


def names_begun(database: Database, role: NameRole, words: list[str], most: int) -> list[tuple[int, str]]:
    """Number and text of the names with these folded words, the last of which may be only begun; shortest first."""
    where = Where(["w.word >= ?", "w.word < ?", "n.role = ?"], [words[-1], words[-1] + "\U0010ffff", role.value])
    for word in words[:-1]:
        where.add("' ' || n.text || ' ' LIKE ? ESCAPE '\\'", as_words(word))
    sql = (
        "SELECT DISTINCT n.number, n.text, length(n.text) AS size FROM name_word w JOIN name n ON n.number = w.name"
        f"{where.sql} ORDER BY size, n.text LIMIT ?"
    )
    rows = database.execute(sql, [*where.parameters, most])
    return [(int(str(number)), str(text)) for number, text, _ in rows]


def name_numbers(database: Database, role: NameRole, texts: Sequence[str]) -> dict[str, int]:
    """The numbers of those among some folded names or ids that are there; as many as one statement takes."""
    sql = f"SELECT text, number FROM name WHERE role = ? AND text IN ({', '.join('?' * len(texts))})"
    return {str(text): int(str(number)) for text, number in database.execute(sql, (role.value, *texts))}


def ids_begun(database: Database, role: NameRole, prefix: str) -> list[str]:
    """The ids in claims that begin with a prefix."""
    sql = "SELECT text FROM name WHERE role = ? AND text >= ? AND text < ?"
    return [str(text) for (text,) in database.execute(sql, (role.value, prefix, prefix + "\U0010ffff"))]


def as_written(database: Database, role: NameRole, name: int, text: str, moment: datetime | None) -> str | None:
    """A name, given by number and text, as the newest document of the moment writes it; None where none has it."""
    where = Where(["nd.name = ?"], [name])
    visible_documents(where, moment)
    head = f"FROM name_document nd JOIN document d ON d.number = nd.document{where.sql}"
    rows = database.execute(f"SELECT d.id {head} ORDER BY nd.dated_at DESC LIMIT 1", where.parameters)
    for said_in in _SAID_IN[role] if rows else ():
        for (said,) in database.execute(said_in, (rows[0][0], text, text)):
            return str(said)
    return None


def document_numbers(database: Database, ids: Sequence[str]) -> list[int]:
    """The numbers of the documents of some ids; as many as one statement takes."""
    rows = database.execute(f"SELECT number FROM document WHERE id IN ({', '.join('?' * len(ids))})", ids)
    return [int(str(number)) for (number,) in rows]


def document_at(database: Database, number: int) -> str | None:
    """The id of the document of a number; None where there is none."""
    return next((str(id_) for (id_,) in database.execute("SELECT id FROM document WHERE number = ?", (number,))), None)


def publications(
    database: Database, after: int, moment: datetime | None
) -> Iterator[tuple[int, str | None, str | None, str]]:
    """Number, outlet, address and `dated_at` of the documents of a moment that have a higher number than `after`."""
    where = Where(["d.number > ?"], [after])
    visible_documents(where, moment)
    sql = f"SELECT d.number, d.outlet, d.address, d.dated_at FROM document d{where.sql}"
    for number, outlet, address, dated_at in database.execute(sql, where.parameters):
        yield int(str(number)), _text(outlet), _text(address), str(dated_at)


def _text(value: object) -> str | None:
    return None if value is None else str(value)
