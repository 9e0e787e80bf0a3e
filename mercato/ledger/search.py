"""Looking things up: names by their beginning and as texts write them, documents by their ids, who published them."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from mercato.ledger.dialect import Database, Row
from mercato.ledger.firsts import DATED, TAKEN_BACK, still_dated
from mercato.ledger.moments import unstamp
from mercato.ledger.names import NameRole, as_words
from mercato.ledger.queries import Where, chosen_reading, latest_version, visible_documents

_COLUMNS = {NameRole.PERSON: ("c.person",), NameRole.CLUB: ("c.to", "c.from", "c.club")}
_SAID_IN = {
    role: " ".join(f"WHEN n.text IN ({column}_folded, {column}_id) THEN {column}_name" for column in columns)
    for role, columns in _COLUMNS.items()
} | {
    NameRole.OUTLET: "WHEN n.text = d.outlet_folded THEN d.outlet ELSE (SELECT l.name FROM attribution_link l "
    "WHERE l.claim = c.number AND n.text IN (l.name_folded, l.name_id) LIMIT 1)"
}
"""The branches of a CASE that gives name `n` as document `d` or its claim `c` writes it, else nothing."""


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


def as_written(database: Database, role: NameRole, name: int, moment: datetime | None) -> str | None:
    """The name of a number as the newest claim in force at the moment, or a publisher, writes it; else None."""
    return next((str(said) for said, _ in _saying(database, role, name, moment, 1)), None)


def claims_on(database: Database, person: int, moment: datetime | None, most: int) -> list[int]:
    """The numbers of the newest claims in force at the moment whose person has the name of a number."""
    return [int(str(claim)) for _, claim in _saying(database, NameRole.PERSON, person, moment, most)]


def _saying(database: Database, role: NameRole, name: int, moment: datetime | None, most: int) -> list[Row]:
    """The index of names forgets nothing: it also leads to claims that were struck, edited away or read anew."""
    said, chosen = f"CASE {_SAID_IN[role]} END", Where(["c.document_id = d.id"])
    chosen_reading(chosen, moment)
    where = Where(["n.number = ?", "nd.name = n.number", "d.number = nd.document", f"{said} IS NOT NULL"], [name])
    where.add(still_dated("nd.document", "nd.dated_at"))
    visible_documents(where, moment)
    latest_version(where, moment)
    # SQLite keeps the order of a CROSS JOIN: from the name's newest document on, no further than is needed.
    sql = (
        f"SELECT {said}, c.number FROM name n CROSS JOIN name_document nd CROSS JOIN document d "
        f"LEFT JOIN claim c ON {' AND '.join(chosen.conditions)}{where.sql} ORDER BY nd.dated_at DESC LIMIT ?"
    )
    return database.execute(sql, [*chosen.parameters, *where.parameters, most])


def places_in_lists(database: Database, ids: Sequence[str]) -> list[tuple[str, int]]:
    """The date that lists go by and the number, of the documents of some ids; as many as one statement takes."""
    sql = f"SELECT {DATED}, d.number FROM document d WHERE d.id IN ({', '.join('?' * len(ids))})"
    return [(str(dated), int(str(number))) for dated, number in database.execute(sql, ids)]


def document_at(database: Database, number: int) -> str | None:
    """The id of the document of a number; None where there is none."""
    return next((str(id_) for (id_,) in database.execute("SELECT id FROM document WHERE number = ?", (number,))), None)


def publications(
    database: Database, after: int, moment: datetime | None
) -> Iterator[tuple[int, str | None, str | None, str]]:
    """Number, outlet, address and `dated_at` of the documents of a moment that have a higher number than `after`."""
    where = Where(["d.number > ?"], [after])
    visible_documents(where, moment)
    sql = f"SELECT d.number, d.outlet, d.address, {DATED} FROM document d{where.sql}"
    for number, outlet, address, dated_at in database.execute(sql, where.parameters):
        yield int(str(number)), _text(outlet), _text(address), str(dated_at)


def moved_back(database: Database) -> tuple[object, ...]:
    """A number that grows when a text without a date gets another place, and that of the last sighting of any text."""
    # With all sightings of their articles: one that was taken back may be noted again, and has its place already.
    undone = f"SELECT count(*) FROM sighting t JOIN sighting s ON s.key = t.key WHERE t.number IN ({TAKEN_BACK})"
    sql = f"SELECT (SELECT count(*) FROM redating) + ({undone}), (SELECT max(number) FROM sighting)"
    return database.execute(sql)[0]


def came_with(database: Database, document_id: str) -> datetime:
    """The moment of seeing with which a text was first stored; no earlier sighting changes it."""
    return unstamp(str(database.value("SELECT seen_at FROM document WHERE id = ?", (document_id,))))


def _text(value: object) -> str | None:
    return None if value is None else str(value)
