"""Rows as CSV that no spreadsheet runs, and as Parquet."""

import csv
import io
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from mercato.errors import needing
from mercato.interfaces.exports.rows import column_type
from mercato.interfaces.files import written_whole

_FORMULA = re.compile(r'^(?=[\t\r\n])|(?:^|(?<=[;\t\r\n]))(?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])')
"""Where a spreadsheet could see a formula begin: in much of Europe it parts cells by semicolons, and not by commas."""
_ROWS = 20_000
"""Rows in a group of a Parquet file: small enough to hold, large enough to compress."""


def csv_lines(columns: Sequence[str], rows: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    """A header and a line for each row."""
    yield csv_line(columns)
    yield from (csv_line([row[name] for name in columns]) for row in rows)


def csv_line(cells: Iterable[object]) -> str:
    """A line of CSV in which nothing is a formula; None is an empty cell."""
    line = io.StringIO()
    csv.writer(line).writerow(map(harmless, cells))
    return line.getvalue()


def harmless(cell: object) -> object:
    """The cell, with an apostrophe before all that a spreadsheet could run, also after blanks."""
    if not isinstance(cell, str):
        return "" if cell is None else cell
    return _FORMULA.sub("'", cell)


def write_parquet(columns: Sequence[str], rows: Iterable[Mapping[str, Any]], path: Path) -> int:
    """Write a Parquet file, whole or not at all; how many rows. Each column has its `column_type`.

    Raises NotInstalled without pyarrow, MercatoError where the file can't be written.
    """
    with needing("Parquet", extra="archive"):
        import pyarrow as pa
        import pyarrow.parquet as pq
    types = {bool: pa.bool_(), int: pa.int32(), float: pa.float64(), str: pa.string()}
    schema = pa.schema([(name, types[column_type(name)]) for name in columns])
    count = 0
    with (
        written_whole(path) as beside,
        beside.open("wb") as file,
        pq.ParquetWriter(file, schema, compression="zstd") as writer,
    ):
        for group in _groups(rows):
            cells = {name: [_plain(row[name], column_type(name)) for row in group] for name in columns}
            writer.write_table(pa.table(cells, schema))
            count += len(group)
    return count


def _groups(rows: Iterable[Mapping[str, Any]]) -> Iterator[list[Mapping[str, Any]]]:
    group: list[Mapping[str, Any]] = []
    for row in rows:
        group.append(row)
        if len(group) == _ROWS:
            yield group
            group = []
    if group:
        yield group


def _plain(value: object, column: type) -> object:
    """Text that UTF-8 can hold, and in a column of floats no whole number: Arrow refuses a vast one."""
    if column is float and isinstance(value, int):
        return float(value)
    return value.encode("utf-8", "replace").decode() if isinstance(value, str) else value
