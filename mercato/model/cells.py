"""Tables as spreadsheets save them: where the header stands, how days are written, and what marks an empty cell."""

import csv
import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from itertools import chain, islice
from typing import NamedTuple

_MOST_ABOVE = 5  # lines above the header: Excel's `sep=;`, a title, empty rows
_TITLE_CELLS = 2  # a name and a date
_LOCAL_DAY = re.compile(r"(?<![0-9])([0-9]{1,2})([./-])([0-9]{1,2})\2([0-9]{4})(?![0-9])")
_MONTHS = 12
# As R, pandas, spreadsheets and databases write them. Case counts: Na and Nan are names.
_EMPTY = frozenset(
    ("NA", "N/A", "n/a", "<NA>", "NaN", "nan", "NaT", "None", "NULL", "null", "\\N", "#N/A", "#REF!", "#VALUE!")
)


class Header(NamedTuple):
    """The line that names the columns, counted from 1, and what parts them."""

    line: int
    delimiter: str
    names: list[str]
    strays: tuple[int, ...] = ()
    """The lines above it that are filled as rows are, and as no title is: sorting has moved the header down."""


def header_in(lines: Iterable[str], fits: Callable[[list[str]], bool]) -> Header:
    """The first line whose names fit; else the first with several, for the caller to say what it lacks."""
    marks, tried = ",;\t", []
    for number, line in enumerate(islice(lines, _MOST_ABOVE + 1), 1):
        if line.lstrip('"').lower().startswith("sep="):
            # Only one more to try: a spreadsheet that saves the file again keeps this line, and parts as it likes.
            marks += "|" if "|" in line else ""
            continue
        for mark in sorted(marks, key=line.count, reverse=True):
            with suppress(csv.Error):
                tried.append(Header(number, mark, next(csv.reader([line], delimiter=mark, skipinitialspace=True))))
    several = (one for one in tried if sum(map(bool, one.names)) > 1)
    header = next(chain((one for one in tried if fits(one.names)), several, tried), Header(1, ",", []))
    above = (one for one in tried if one.line < header.line and one.delimiter == header.delimiter)
    rows = (one for one in above if len(one.names) == len(header.names) and sum(map(bool, one.names)) > _TITLE_CELLS)
    return header._replace(strays=tuple(one.line for one in rows))


def column_name(cell: str) -> str:
    """`publish_date` for "Publish Date"."""
    return cell.strip().lower().replace(" ", "_")


def is_day_first(cells: Iterable[str]) -> bool | None:
    """Whether a table has 16/07/2025 and not 07/16/2025; None where no day after the 12th shows it, or they differ."""
    days = (day for cell in cells for day in _LOCAL_DAY.findall(cell))
    shown = {int(one) > _MONTHS for one, _, other, _ in days if max(int(one), int(other)) > _MONTHS}
    return shown.pop() if len(shown) == 1 else None


def is_local_day(cell: str) -> bool:
    """Whether a cell begins with a day whose year comes last."""
    return _LOCAL_DAY.match(cell) is not None


def with_iso_day(cell: str, day_first: bool | None) -> str:
    """The cell with the day that it begins with as YYYY-MM-DD, if the order is known. With dots the day comes first."""
    found = _LOCAL_DAY.match(cell)
    if found is None or (day_first is None and found[2] != "."):
        return cell
    day, month = found.group(1, 3) if day_first or found[2] == "." else found.group(3, 1)
    return f"{found[4]}-{month:0>2}-{day:0>2}{cell[found.end() :]}"


def filled(cell: str) -> str:
    """The cell, or nothing where it only marks that it is empty."""
    return "" if cell in _EMPTY else cell
