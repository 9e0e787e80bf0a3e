"""Since when a text or a reading is there, as SQL.

A row's own `seen_at` and `dated_at` are only those that it came with: an archive may tell later that its text was seen
before. Rows don't change, so sightings and choices are asked.
"""

from __future__ import annotations


def first_seen(document: str = "d") -> str:
    """The moment of a document's earliest sighting."""
    earliest = f"SELECT min(f.seen_at) FROM sighting f WHERE f.document_id = {document}.id"
    return f"COALESCE(({earliest}), {document}.seen_at)"


def first_counted(row: str, reading: str) -> str:
    """The moment from which a reading, or a claim of it, is there; `reading` is the row's column with its number."""
    its = f"f.document_id = {row}.document_id AND f.reading = {row}.{reading}"
    return f"COALESCE((SELECT min(f.seen_at) FROM choice f WHERE {its}), {row}.seen_at)"


DATED = "COALESCE(d.published_at, (SELECT min(f.dated_at) FROM redating f WHERE f.document = d.number), d.dated_at)"
"""The moment that lists go by, of a document `d`."""


def still_dated(document: str, dated_at: str) -> str:
    """The condition that an entry of an index by date is its document's valid one: none is ever taken out."""
    return f"NOT EXISTS (SELECT 1 FROM redating f WHERE f.document = {document} AND f.dated_at < {dated_at})"
