"""JSON Lines: one document a line, with `id` and `text` and what else is known of it."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import IO, Any

import msgspec

from mercato.errors import DocumentSkipped
from mercato.model import Document
from mercato.sources.dates import parse_moment
from mercato.sources.normalise import normalise
from mercato.sources.plain import Declared, document_from_text
from mercato.sources.skips import Reason, RecordSkipped, skipped

_DRAIN = 1 << 20
"""Bytes at a time in which the rest of an over-long line is passed over."""


class CutLine(bytes):
    """The beginning of a line that is longer than allowed."""


class _Required(msgspec.Struct):
    """What a row must have."""

    id: str | int
    text: str


def looks_like_records(line: bytes) -> bool:
    """Whether the first line of an input is a JSON Lines record, whole or not."""
    line = line.removeprefix(b"\xef\xbb\xbf").lstrip()
    if not line.startswith(b"{"):
        return False
    try:
        fields = msgspec.json.decode(line)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        # `{"id": ...` cut short is a broken record rather than prose.
        return line.startswith((b'{"', b"{ "))
    return isinstance(fields, dict)


def bounded_lines(stream: IO[bytes], limit: int, first: bytes | None = None) -> Iterator[bytes]:
    """The lines of a stream, none held beyond `limit` bytes: a longer one comes as a CutLine, its rest is dropped.

    `first` is a line that was taken from the stream already.
    """
    line = first or stream.readline(limit + 1)
    while line:
        if len(line) <= limit or line.endswith(b"\n"):
            yield line
        else:
            while (rest := stream.readline(_DRAIN)) and not rest.endswith(b"\n"):
                pass
            yield CutLine(line[:limit])
        line = stream.readline(limit + 1)


def read_lines(
    stream: IO[bytes], name: str, declared: Declared, limit: int, first: bytes | None = None
) -> Iterator[Document | DocumentSkipped]:
    """The documents of a stream of JSON lines; a line that can't be read is a skip named `name:line`.

    `limit` is the greatest length of one line in bytes; `first` is a line that was taken from the stream already. Only
    one line is held at a time.
    """
    for number, line in enumerate(bounded_lines(stream, limit, first), 1):
        where = f"{name}:{number}"
        if isinstance(line, CutLine):
            yield skipped(where, Reason.TOO_LARGE, f"The line is longer than {limit:,} bytes")
        elif not (bare := line.removeprefix(b"\xef\xbb\xbf")).isspace():
            yield _read_record(bare, where, declared)


def document_from_row(row: Mapping[str, Any], declared: Declared, name: str | None = None) -> Document:
    """The document that a row with `id` and `text` is; `declared` holds for what the row leaves out.

    A field of another form than text, and a date that can't be read, count as left out. `source` is what many
    collections call the outlet. DocumentSkipped, under `name` or else the id, where there is no text.
    """
    date, authors = _words(row.get("date")), row.get("author")
    if isinstance(authors, list):
        authors = "; ".join(filter(None, map(_words, authors)))
    source = (_words(row.get("source")) or "").removeprefix("www.")
    return document_from_text(
        row["text"],
        key=str(row["id"]),
        title=_words(row.get("title")) or declared.title,
        date=date if date and parse_moment(date) else declared.date,
        address=_words(row.get("url")) or declared.address,
        outlet=_words(row.get("outlet")) or declared.outlet or source or None,
        language=_words(row.get("language")) or declared.language,
        author=_words(authors) or declared.author,
        fetched=declared.fetched,
        name=name,
    )


def _words(value: object) -> str | None:
    """A field as text; a whole number is one too: a year, a day as 20250609, seconds since 1970."""
    if isinstance(value, bool) or not isinstance(value, str | int):
        return None
    return normalise(str(value)).strip() or None


def _read_record(line: bytes, where: str, declared: Declared) -> Document | DocumentSkipped:
    try:
        # Python's own parser, as it takes what Python's writes: NaN for an empty cell, half of a pictogram.
        row = json.loads(line.decode("utf-8"))
        key = normalise(str(msgspec.convert(row, _Required).id))
    except (ValueError, msgspec.ValidationError, RecursionError) as error:
        return skipped(where, Reason.BROKEN_LINE, _what_is_wrong(line, error))
    try:
        return document_from_row(row | {"id": key}, declared, where)
    except DocumentSkipped as skip:
        return RecordSkipped(where, skip.reason, f"Its id is {key!r}. {skip.advice}", key)


def _what_is_wrong(line: bytes, error: Exception) -> str:
    if isinstance(error, RecursionError):
        return "It is nested too deeply"
    if isinstance(error, UnicodeDecodeError):
        return f"Byte {error.start + 1} is not UTF-8"
    message = str(error).rstrip(".")
    if isinstance(error, json.JSONDecodeError):
        message = f"Its JSON is malformed at character {error.pos + 1}"
    shown = line[:60].decode("utf-8", "replace").strip()
    return f"{message}; it begins {shown!r}"
