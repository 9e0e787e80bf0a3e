"""CSV: one document a row, under the names that the fields have in JSON Lines."""

import csv
import io
import re
from collections.abc import Iterator

from mercato.errors import DocumentSkipped
from mercato.model import Document
from mercato.sources.decoding import decode
from mercato.sources.jsonl import BODIES, FIELDS, address_as_id, field, read_row
from mercato.sources.plain import Declared
from mercato.sources.skips import Reason, skipped
from mercato.sources.worker import Parse

_COLUMNS = {name.lower(): name for names in (BODIES, *FIELDS.values()) for name in names}
_LONGEST_HEADER = 10_000
_SURELY = frozenset((".csv", "text/csv"))
_MAYBE = _SURELY | {".tsv", "text/tab-separated-values", ".txt", "text/plain", ""}


def sniff_csv(data: bytes, name: str, kind: str, charset: str | None = None) -> tuple[bool, str]:
    """Whether some bytes are CSV, and their text where it took decoding to tell. DocumentSkipped where that fails.

    `kind` is a file's suffix or a server's content type, empty where there is none.
    """
    text = decode(data, name, charset) if kind in _MAYBE else ""
    return kind in _SURELY or _delimiter_of(text) is not None, text


def _delimiter_of(text: str) -> str | None:
    """What parts the columns, where the first line names an id or an address among them, and a body."""
    header = re.split(r"[\r\n]", text[:_LONGEST_HEADER], maxsplit=1)[0]
    for mark in ",;\t":
        columns = set(map(_column, header.split(mark)))
        if columns & {*FIELDS["id"], *FIELDS["url"]} and columns & set(BODIES):
            return mark
    return None


def read_csv(text: str, name: str, declared: Declared, parse: Parse) -> Iterator[Document | DocumentSkipped]:
    """The documents of a table; a row that can't be read is a skip named by the line on which it begins."""
    if (delimiter := _delimiter_of(text)) is None:
        yield skipped(name, Reason.NO_COLUMNS)
        return
    csv.field_size_limit(max(csv.field_size_limit(), len(text)))  # a page in a cell is longer than the default
    rows = csv.reader(io.StringIO(text, newline=""), delimiter=delimiter, skipinitialspace=True, strict=True)
    line = 1
    try:
        columns = list(map(_column, next(rows)))
        line = rows.line_num + 1
        for cells in rows:
            row, where, line = dict(zip(columns, cells, strict=False)), f"{name}:{line}", rows.line_num + 1
            if any(cells[len(columns) :]):
                yield skipped(where, Reason.BROKEN_ROW, "It has more cells than there are columns")
            elif key := field(row, "id") or address_as_id(row):
                yield read_row(row, key, where, declared, parse)
            elif any(map(str.strip, cells)):
                yield skipped(where, Reason.BROKEN_ROW, "It has no id and no url")
    except csv.Error:  # nobody knows where the next row begins
        yield skipped(f"{name}:{line}", Reason.BROKEN_ROW, "Its quotes don't pair up, so no row below it was read")


def _column(cell: str) -> str:
    return _COLUMNS.get(cell.strip('" ').lower(), "")
