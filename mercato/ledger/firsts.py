"""Since when a text or a reading is there, as SQL.

A row's own `seen_at` and `dated_at` are only those that it came with: an archive may tell later that its text was seen
before. Rows don't change, so sightings and choices are asked.
"""

NOT_SEEN = ("not seen", "sighting")
"""Kind and subject of the verdicts that take a sighting back; their object is its number."""
TAKEN_BACK = "SELECT CAST(n.object AS BIGINT) FROM verdict n WHERE n.kind = '{}' AND n.subject = '{}'".format(*NOT_SEEN)
"""Those numbers. All have one subject, so that its index gives them once for a statement, not for each row."""


def stands(sighting: str = "s") -> str:
    """The condition that a sighting was not taken back."""
    return f"{sighting}.number NOT IN ({TAKEN_BACK})"


def first_seen(document: str = "d") -> str:
    """The moment of a document's earliest sighting."""
    earlier = f"f.document_id = {document}.id AND f.seen_at < {document}.seen_at AND {stands('f')}"
    return f"COALESCE((SELECT min(f.seen_at) FROM sighting f WHERE {earlier}), {document}.seen_at)"


def first_counted(row: str, reading: str) -> str:
    """The moment from which a reading, or a claim of it, is there; `reading` is the row's column with its number."""
    its = f"f.document_id = {row}.document_id AND f.reading = {row}.{reading}"
    return f"COALESCE((SELECT min(f.seen_at) FROM choice f WHERE {its}), {row}.seen_at)"


DATED = f"COALESCE(d.published_at, {first_seen()})"
"""The moment that lists go by, of a document `d`."""


def still_dated(document: str, dated_at: str) -> str:
    """The condition that an entry of an index by date is its document's valid one: none is ever taken out."""
    valid = f"SELECT {first_seen('e')} FROM document e WHERE e.number = g.document"
    return f"NOT EXISTS (SELECT 1 FROM redating g WHERE g.document = {document} AND {dated_at} <> ({valid}))"
