"""JSON Lines in, one reading a line out: streamed, in order, on one process or on several.

Memory stays bounded whatever the length of the input. A line that can't be read costs that line alone.
"""

import json
import re
from collections.abc import Generator, Iterable, Iterator, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import partial
from typing import Any, NamedTuple, NoReturn

import msgspec

from mercato.engines.batches import ONE_BY_ONE, Pace, Read, Reader, in_batches, read_ahead, read_together
from mercato.errors import DocumentSkipped, ReaderFailed, SourceUnusable, described
from mercato.model import Claim, Document, claims_to_row
from mercato.model.languages import is_foreign
from mercato.sources import Declared
from mercato.sources.jsonl import CutLine, body_of, document_from_row, field, unread_date, with_whole_id
from mercato.sources.skips import Reason
from mercato.sources.worker import Parse, here

BOM = b"\xef\xbb\xbf"
_ID = re.compile(rb'\s*\{\s*"id"\s*:\s*("(?:[^"\\]|\\["\\/bfnrt])*"|-?[0-9]+)')


class Trouble(StrEnum):
    """Why a line gave no claims, or may lack some."""

    NOT_JSON = "not a JSON object"
    TOO_LONG = "too long"
    NO_ID = "no id"
    NO_TEXT = "no text"
    OTHER_LANGUAGE = "in a language that is not read"
    NO_DATE = "with a date that can't be read"
    SKIPPED = "not readable as a text"
    READER_FAILED = "the reader failed"

    @property
    def is_failure(self) -> bool:
        """Whether something is wrong with the line or with us; an empty or a foreign text is nobody's fault.

        One without a date is still answered.
        """
        return self not in (Trouble.NO_TEXT, Trouble.OTHER_LANGUAGE, Trouble.NO_DATE)


@dataclass(frozen=True, slots=True)
class LineOptions:
    """What holds for lines that don't say otherwise, the least confidence of a claim, and where HTML is parsed."""

    language: str | None = None
    date: str | None = None
    threshold: float = 0.0
    parse: Parse = here


class _LeftToParentError(Exception):
    """A worker has met HTML, and the parser with its deadline and its memory cap is the parent's."""


@dataclass(frozen=True, slots=True)
class Reading:
    """What became of one line: the JSON row to print (None for a line without an id), and what was wrong with it."""

    number: int
    row: bytes | None
    trouble: Trouble | None = None
    detail: str = ""


class _Text(NamedTuple):
    """A line that holds a document, and the id that it is answered under."""

    number: int
    id: str | int
    document: Document
    written_date: str


def confident(claims: Sequence[Claim], threshold: float) -> list[Claim]:
    """The claims that are at least so sure; one that states no confidence stays."""
    return [c for c in claims if c.confidence is None or c.confidence >= threshold]


def encode(row: dict[str, Any]) -> bytes:
    """A row as one line of JSON without the line's end; escaped where the text holds what UTF-8 can't write."""
    try:
        return msgspec.json.encode(row)
    except UnicodeEncodeError:
        return json.dumps(row).encode("ascii")


def read_line(number: int, line: bytes, reader: Reader, options: LineOptions) -> Reading:
    """Read one line; never raises for what stands in it."""
    opened = _opened(number, line, options)
    if isinstance(opened, Reading):
        return opened
    return _reading(opened, read_together(reader, [opened.document])[0], options.threshold)


def _opened(number: int, line: bytes, options: LineOptions) -> _Text | Reading:
    """The text of a line, or why it has none."""
    if isinstance(line, CutLine):
        detail = f"more than {len(line):,} bytes; set MERCATO_MAX_BYTES to read it"
        return _refused(number, line, Trouble.TOO_LONG, detail)
    try:
        row = with_whole_id(json.loads(line.rstrip(b"\r\n")))
    except json.JSONDecodeError as fault:  # its own words count lines from this one
        why = fault.msg.removesuffix(" at")
        return _refused(number, line, Trouble.NOT_JSON, f"{why} at character {fault.pos + 1}")
    except (ValueError, RecursionError) as fault:
        return _refused(number, line, Trouble.NOT_JSON, str(fault))
    if not isinstance(row, dict):
        return Reading(number, None, Trouble.NOT_JSON, f"it is a {type(row).__name__}")
    if row.get("id") is None:
        row["id"] = field(row, "url")
    if not isinstance(row["id"], str | int):
        return Reading(number, None, Trouble.NO_ID, 'give each line an "id" or a "url"')
    if not body_of(row)[0]:
        return _answered(number, row["id"], [], Trouble.NO_TEXT)
    try:
        return _Text(number, row["id"], row_document(row, options), unread_date(row))
    except _LeftToParentError:
        raise
    except Exception as fault:
        return _failed(number, row["id"], fault)


def _reading(text: _Text, read: Read, threshold: float) -> Reading:
    if isinstance(read, SourceUnusable):
        raise read  # no fault of this line: where nobody answers, the next would fare no better
    if isinstance(read, Exception):
        return _failed(text.number, text.id, read)
    if not read and is_foreign(text.document.language):
        return _answered(text.number, text.id, [], Trouble.OTHER_LANGUAGE, str(text.document.language))
    if text.written_date and text.document.published is None:
        advice = f"{text.written_date[:40]!r}; read without one. Write it as 2025-06-09"
        return _answered(text.number, text.id, confident(read, threshold), Trouble.NO_DATE, advice)
    return _answered(text.number, text.id, confident(read, threshold))


def _failed(number: int, id_: str | int, fault: Exception) -> Reading:
    """One text must not end a night's run: it is counted and named."""
    if isinstance(fault, ReaderFailed):
        return _answered(number, id_, [], Trouble.READER_FAILED, fault.fault)
    if not isinstance(fault, DocumentSkipped):
        return _answered(number, id_, [], Trouble.READER_FAILED, described(fault))
    if fault.reason == Reason.EMPTY.value:
        return _answered(number, id_, [], Trouble.NO_TEXT, fault.reason)
    return _answered(number, id_, [], Trouble.SKIPPED, f"{fault.reason}. {fault.advice}")


def _refused(number: int, line: bytes, trouble: Trouble, detail: str) -> Reading:
    """A broken or over-long line is answered all the same where its id stands near its beginning."""
    found = _ID.match(line)
    if found is not None:
        with suppress(ValueError):  # it only looks like JSON
            return _answered(number, json.loads(found.group(1)), [], trouble, detail)
    return Reading(number, None, trouble, detail)


def _answered(
    number: int, id_: str | int, claims: list[Claim], trouble: Trouble | None = None, detail: str = ""
) -> Reading:
    answer = claims_to_row(str(id_), claims)
    answer["id"] = id_  # as it was given: a number stays one
    return Reading(number, encode(answer), trouble, detail and f"id {id_}: {detail}")


def row_document(row: Mapping[str, Any], options: LineOptions | None = None) -> Document:
    """The document that a row with `id` and `text` is; what is not text is taken as not given.

    Raises DocumentSkipped where the text can't be one.
    """
    options = options or LineOptions()
    return document_from_row(row, Declared(date=options.date, language=options.language), parse=options.parse)


def read_lines(
    lines: Iterable[bytes], reader: Reader, options: LineOptions, pace: Pace = ONE_BY_ONE
) -> Generator[Reading]:
    """Read lines in their order; blank ones are passed over. Raises SourceUnusable if a worker process dies."""
    numbered = ((n, line) for n, line in enumerate(_without_mark(lines), 1) if line.strip())
    if pace.threads:
        yield from _read_waiting(numbered, reader, options, pace)
        return
    is_guarded = pace.workers > 1 and options.parse is not here
    work = partial(_read_batch, reader, replace(options, parse=_leave_to_parent) if is_guarded else options)
    with closing(in_batches(work, numbered, lambda line: len(line[1]), pace)) as done:
        for line, reading in done:
            yield reading or read_line(*line, reader, options)


def _read_waiting(
    numbered: Iterable[tuple[int, bytes]], reader: Reader, options: LineOptions, pace: Pace
) -> Generator[Reading]:
    """Where the time goes into waiting for a model, lines are opened here, HTML too, and the threads only ask."""
    opened = (_opened(*line, options) for line in numbered)
    done = read_ahead(reader, opened, pace, lambda one: one.document if isinstance(one, _Text) else None)
    with closing(done):
        for one, read in done:
            yield _reading(one, read, options.threshold) if isinstance(one, _Text) else one


def _without_mark(lines: Iterable[bytes]) -> Iterator[bytes]:
    """The lines without the byte order mark that some editors put first."""
    for number, line in enumerate(lines):
        yield line.removeprefix(BOM) if number == 0 and line.startswith(BOM) else line


def _read_batch(reader: Reader, options: LineOptions, batch: Sequence[tuple[int, bytes]]) -> list[Reading | None]:
    """What became of each numbered line; None for one that is left to the parent."""
    opened: list[_Text | Reading | None] = []
    for line in batch:
        try:
            opened.append(_opened(*line, options))
        except _LeftToParentError:
            opened.append(None)
    found = read_together(reader, [one.document if isinstance(one, _Text) else None for one in opened])
    return [
        _reading(one, read, options.threshold) if isinstance(one, _Text) else one
        for one, read in zip(opened, found, strict=True)
    ]


def _leave_to_parent(*_: object) -> NoReturn:
    raise _LeftToParentError
