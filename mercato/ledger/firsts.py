"""Since when a text or a reading is there, as SQL.

A row's own `seen_at` and `dated_at` are only those that it came with: an archive may tell later that its text was seen
before. Rows don't change, so sightings and choices are asked.
"""

from __future__ import annotations

NOT_SEEN = "not seen"
"""The kind of the verdict that takes a sighting back; its subject is the article, its object the sighting's number."""


def stands(sighting: str = "s") -> str:
    """The condition that a sighting was not taken back."""
    named = f"n.subject = {sighting}.key AND n.object = CAST({sighting}.number AS TEXT)"
    return f"NOT EXISTS (SELECT 1 FROM verdict n WHERE n.kind = '{NOT_SEEN}' AND {named})"


def first_seen(document: str = "d") -> str:
    """The moment of a document's earliest sighting."""
    earliest = f"SELECT min(f.seen_at) FROM sighting f WHERE f.document_id = {document}.id AND {stands('f')}"
    return f"COALESCE(({earliest}), {document}.seen_at)"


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
