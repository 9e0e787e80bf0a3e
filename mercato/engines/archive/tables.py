"""JSON Lines and Parquet: rows with a text or a page, one at a time, none beyond its limit."""

import gzip
import io
import json
import zlib
from collections.abc import Iterator
from datetime import datetime
from typing import IO, Any, cast
from urllib.parse import unquote

import msgspec
lazy import pyarrow as pa
lazy import pyarrow.parquet as pq

from mercato.engines.archive.payload import ZSTANDARD
from mercato.engines.archive.records import Bad, Fault, Limits, Page, Record
from mercato.errors import described
from mercato.model import Precision, years
from mercato.sources import Declared
from mercato.sources.dates import is_date, parse_moment
from mercato.sources.jsonl import BODIES, FIELDS, body_of, declared_in, field, key_of, page_beside, unread_date
from mercato.sources.markup import as_page
from mercato.sources.normalise import normalise

_DRAIN = 1 << 20
_ROWS = 64
_GROUP_BYTES = 2 << 30
_IN_FOLDERS = ("date", "fetched", "language", "outlet")  # not `source`: in a folder's name that may be the crawler
_NO_VALUE = "__HIVE_DEFAULT_PARTITION__"

Partition = tuple[tuple[str, str], ...]
"""Fields that hold for all rows of a file, with their values."""


def partition_of(path: str) -> Partition:
    """What folders such as `date=2025-06-09` tell: Hive, Spark and Arrow leave that column out of the files."""
    pairs = (unquote(folder).partition("=") for folder in path.split("/")[:-1])
    columns = {name: value for name, _, value in pairs if value and value != _NO_VALUE}
    told = ((meaning, field(columns, meaning)) for meaning in _IN_FOLDERS)
    return tuple((meaning, value) for meaning, value in told if value and (meaning != "date" or is_date(value)))


def _completed(fields: dict[str, Any], partition: Partition) -> dict[str, Any]:
    return fields | {meaning: value for meaning, value in partition if not field(fields, meaning)}


def read_jsonl(file: IO[bytes], name: str, limits: Limits, partition: Partition = ()) -> Iterator[Record]:
    """The rows of JSON Lines, compressed by gzip or zstandard or not at all."""
    number = 0
    try:
        stream = _opened(file)
        while line := stream.readline(limits.page_bytes + 1):
            number += 1
            where = f"{name}:{number}"
            if len(line) > limits.page_bytes and not line.endswith(b"\n"):
                yield Bad(where, Fault.TOO_LARGE, f"more than {limits.page_bytes:,} bytes")
                if not _drained(stream, limits):
                    yield Bad(where, Fault.REST_UNREADABLE, "the line does not end")
                    return
            elif not line.isspace():
                yield _row(line.removeprefix(b"\xef\xbb\xbf") if number == 1 else line, where, partition)
    except (OSError, EOFError, zlib.error, ValueError) as fault:
        yield Bad(f"{name}:{number + 1}", Fault.REST_UNREADABLE, described(fault)[:200])


def _opened(file: IO[bytes]) -> IO[bytes]:
    head = file.read(4)
    file.seek(0)
    if head[:2] == b"\x1f\x8b":
        return cast(IO[bytes], gzip.GzipFile(fileobj=file))
    if head == ZSTANDARD:
        return cast(IO[bytes], io.BufferedReader(pa.CompressedInputStream(file, "zstd"), 1 << 16))
    return cast(IO[bytes], io.BufferedReader(file, 1 << 16))


def _drained(stream: IO[bytes], limits: Limits) -> bool:
    """Pass over the rest of a line; whether it came to its end."""
    left = limits.passed_over
    while left > 0:
        rest = stream.readline(_DRAIN)
        left -= len(rest)
        if not rest or rest.endswith(b"\n"):
            return True
    return False


def _parsed(line: bytes) -> Any:
    try:
        return msgspec.json.decode(line)
    except msgspec.DecodeError:
        # The slower parser takes what Python's own writes: NaN for an empty cell, half of a pictogram.
        return json.loads(line.decode("utf-8"))


def _row(line: bytes, where: str, partition: Partition) -> Record:
    try:
        fields = _parsed(line)
    except (ValueError, RecursionError) as fault:
        return Bad(where, Fault.BROKEN_LINE, str(fault)[:200])
    if not isinstance(fields, dict):
        return Bad(where, Fault.BROKEN_LINE, f"it is a {type(fields).__name__}")
    return page_of(_completed(fields, partition), where)


def read_parquet(file: IO[bytes], name: str, limits: Limits, partition: Partition = ()) -> Iterator[Record]:
    """The rows of a Parquet file, by small batches of the columns that are known."""
    number = 0
    try:
        # What the file says of its sizes is not believed: strings and lists in its metadata are bounded.
        table = pq.ParquetFile(file, thrift_string_size_limit=1 << 26, thrift_container_size_limit=1 << 20)
        columns = [c for c in table.schema_arrow.names if c in _KNOWN]
        if not columns and table.metadata.num_rows:
            has = ", ".join(table.schema_arrow.names)[:200]
            yield Bad(f"{name}:1", Fault.REST_UNREADABLE, f"no column `text` or `html`; rename one of {has}")
            return
        for group in range(table.metadata.num_row_groups):
            size = table.metadata.row_group(group).total_byte_size
            if size > _GROUP_BYTES:
                yield Bad(f"{name}:{number + 1}", Fault.TOO_LARGE, f"a row group of {size:,} bytes")
                continue
            for batch in table.iter_batches(_ROWS, row_groups=[group], columns=columns, use_threads=False):
                for fields in _in_microseconds(batch).to_pylist():
                    number += 1
                    yield page_of(_completed(fields, partition), f"{name}:{number}", limits)
    except (OSError, ValueError, MemoryError, OverflowError, pa.ArrowException) as fault:
        yield Bad(f"{name}:{number + 1}", Fault.REST_UNREADABLE, described(fault)[:200])


def _in_microseconds(batch: Any) -> Any:
    """Python's moments have no nanoseconds, and Arrow would rather fail than drop them."""
    columns = (c.with_type(pa.timestamp("us", c.type.tz)) if pa.types.is_timestamp(c.type) else c for c in batch.schema)
    return pa.Table.from_batches([batch]).cast(pa.schema(columns), safe=False)


_KNOWN = frozenset((*BODIES, *(one for names in FIELDS.values() for one in names)))


def page_of(fields: dict[str, Any], where: str, limits: Limits | None = None) -> Record:
    """The page or text that a row holds. What is not of the type that it should be is taken as not given."""
    body, is_page = body_of(fields)
    if not body and not (field(fields, "title") and any(isinstance(fields.get(name), str) for name in BODIES)):
        return Bad(where, Fault.BROKEN_LINE, "no `text` and no `html`")
    try:
        data = body.encode() if isinstance(body, str) else bytes(body)
    except UnicodeEncodeError:
        data = normalise(str(body)).encode()
    if limits is not None and len(data) > limits.page_bytes:
        return Bad(where, Fault.TOO_LARGE, f"{len(data):,} bytes")
    declared = declared_in(fields, Declared(fetched=_fetched(fields)))
    key = key_of(fields, declared)
    if not key:
        return Bad(where, Fault.NO_ADDRESS, "no `url` and no `id`")
    if is_page and isinstance(body, str):
        data = as_page(data.decode())
    has_id = field(fields, "id") is not None
    unread = "" if declared.date else unread_date(fields)
    beside = "" if declared.date else page_beside(fields)
    if limits is not None and len(beside) > limits.page_bytes:
        beside = ""
    charset = "utf-8" if isinstance(body, str) else None
    return Page(where, key, data, declared, is_page, charset, has_id, unread, beside)


def _fetched(fields: dict[str, Any]) -> datetime | None:
    """When a row was crawled. A month or a year doesn't say, and 1970 is what an empty cell becomes."""
    moment = parse_moment(field(fields, "fetched") or "")
    if moment is None or moment.precision in (Precision.MONTH, Precision.YEAR):
        return None
    return moment.at if moment.at.year >= years.FIRST_OF_THE_WEB else None
