"""CSV: one document a row, under the names that the fields have in JSON Lines."""

import csv
import io
from collections.abc import Iterator
from itertools import islice

from mercato.errors import DocumentSkipped
from mercato.model import Document
from mercato.model.cells import Header, column_name, header_in, is_day_first, with_iso_day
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
    if kind in _SURELY or (header := _header_of(text)) is None:
        return kind in _SURELY, text
    # Any line of a page's script may look like a header. A spreadsheet fills a title's row up with empty cells.
    above = islice(io.StringIO(text[:_LONGEST_HEADER], newline=""), header.line - 1)
    return all(line.rstrip('"\r\n').endswith(header.delimiter) for line in above), text


def _header_of(text: str) -> Header | None:
    header = header_in(io.StringIO(text[:_LONGEST_HEADER], newline=""), _names_article)
    return header if _names_article(header.names) else None


def _names_article(names: list[str]) -> bool:
    columns = set(map(_column, names))
    return bool(columns & {*FIELDS["id"], *FIELDS["url"]} and columns & set(BODIES))


def read_csv(text: str, name: str, declared: Declared, parse: Parse) -> Iterator[Document | DocumentSkipped]:
    """The documents of a table; a row that can't be read is a skip named by the line on which it begins."""
    if (header := _header_of(text)) is None:
        yield skipped(name, Reason.NO_COLUMNS)
        return
    yield from (skipped(f"{name}:{line}", Reason.BROKEN_ROW, "It stands above the header") for line in header.strays)
    rows = list(_rows(text, header))
    _, names = rows[0]  # a name may run over several lines, of which the header knows the first
    columns = list(map(_column, names or ()))
    if twice := next((one for one in _COLUMNS.values() if columns.count(one) > 1), None):
        yield skipped(name, Reason.COLUMN_TWICE, f"It has two columns for `{twice}`")
        return
    # Only the column of dates shows their order: an article may quote a day as another country writes it.
    dated = [at for at, column in enumerate(columns) if column in FIELDS["date"]]
    day_first = is_day_first(cells[at] for _, cells in rows if cells for at in dated if at < len(cells))
    for line, cells in rows:
        where = f"{name}:{line}"
        if cells is None:
            yield skipped(where, Reason.BROKEN_ROW, "A quote is left open or not doubled, so no row below was read")
            return
        if cells == names:  # again where files were joined
            continue
        row = dict(zip(columns, cells, strict=False))
        row |= {column: with_iso_day(row[column], day_first) for column in FIELDS["date"] if column in row}
        if any(cells[len(columns) :]):
            yield skipped(where, Reason.BROKEN_ROW, "It has more cells than there are columns")
        elif key := field(row, "id") or address_as_id(row):
            yield read_row(row, key, where, declared, parse)
        elif any(map(str.strip, cells)):
            yield skipped(where, Reason.BROKEN_ROW, "It has no id and no url")


def _rows(text: str, header: Header) -> Iterator[tuple[int, list[str] | None]]:
    """Each row from the header on, with its first line; None, and no more, where its quotes are broken."""
    csv.field_size_limit(max(csv.field_size_limit(), len(text)))  # a page in a cell is longer than the default
    lines = islice(io.StringIO(text, newline=""), header.line - 1, None)
    rows, line = csv.reader(lines, delimiter=header.delimiter, skipinitialspace=True, strict=True), header.line
    try:
        for cells in rows:
            yield line, cells
            line = header.line + rows.line_num
    except csv.Error:  # nobody knows where the next row begins
        yield line, None


def _column(cell: str) -> str:
    return _COLUMNS.get(column_name(cell), "")
