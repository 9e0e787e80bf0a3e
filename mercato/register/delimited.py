"""A list as spreadsheets save it: its encoding, its delimiter, cells of several lines, days in a country's order."""

import codecs
import csv
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from mercato.errors import DataFileError
from mercato.model.cells import filled, header_in, is_day_first, is_local_day, with_iso_day

WESTERN = "Windows-1252"
_LONGEST_ROW = 20  # lines: a quotation mark that is not closed within them was left open
_TIME = re.compile(r"[ T][0-9]{1,2}:[0-9]{2}(?::[0-9]{2})?Z?$")
_WORKBOOKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # how .xlsx and .ods begin, and .xls


@dataclass(frozen=True, slots=True)
class Fault:
    """A row that can't be read, and why."""

    line: int
    reason: str


def refuse_workbook(path: Path, content: bytes) -> None:
    """Raise DataFileError where a file is a spreadsheet's own, not a list saved from it."""
    if content.startswith(_WORKBOOKS):
        raise DataFileError(f'{path} is a workbook or an archive, no CSV. Save the list as "CSV UTF-8".')


class Delimited:
    """The header and the rows of a file. A row that is broken spoils no other."""

    def __init__(self, content: bytes, fits: Callable[[list[str]], bool], *, ragged: bool = False) -> None:
        """`fits` tells the header by its names. `ragged` rows may have more or fewer cells than that."""
        if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
            content = content.decode("utf-16", "replace").encode()
        # No other encoding says what it is. Where not one letter beyond ASCII is UTF-8, this is the likeliest.
        western = not content.isascii() and content.decode("utf-8", "ignore").isascii()
        self.encoding = WESTERN if western else "UTF-8"
        self._lines = content.removeprefix(codecs.BOM_UTF8).splitlines()
        self.header = header_in((line.decode(self.encoding, "replace") for line in self._lines), fits)
        self._ragged = ragged

    def __iter__(self) -> Iterator[tuple[int, list[str] | Fault]]:
        """Each row that is not empty, with the number of its first line."""
        yield from ((line, Fault(line, "a row above the header; move that to the top")) for line in self.header.strays)
        at = self.header.line
        while at < len(self._lines):
            cells, lines = self._cells(at, 1), 1
            if isinstance(cells, Fault) and self._lines[at].count(b'"') % 2:
                cells, lines = self._of_several_lines(at) or (cells, 1)
            if cells:
                yield at + 1, cells
            at += lines

    def day(self, cell: str) -> str:
        """A day as YYYY-MM-DD where it is in a country's order and the file shows which; else the cell, less a time."""
        day = _TIME.sub("", cell)
        return with_iso_day(day, self._day_first) if is_local_day(day) else day

    @cached_property
    def _day_first(self) -> bool | None:
        return is_day_first([b"\n".join(self._lines).decode("ascii", "replace")])

    def _of_several_lines(self, at: int) -> tuple[list[str], int] | None:
        for lines in range(2, _LONGEST_ROW + 1):
            if not isinstance(cells := self._cells(at, lines), Fault):
                return cells, lines
        return None

    def _cells(self, at: int, lines: int) -> list[str] | Fault:
        """The cells of these lines as one row; none where all are empty, or are the header again."""
        try:
            text = b" ".join(self._lines[at : at + lines]).decode(self.encoding)
            said = next(csv.reader([text], delimiter=self.header.delimiter, skipinitialspace=True, strict=True))
        except UnicodeDecodeError as error:
            return Fault(at + 1, f"not {self.encoding} at byte {error.start + 1} of the line")
        except csv.Error as error:
            return Fault(at + 1, f"no CSV: {error}")
        cells = list(map(filled, map(" ".join, map(str.split, said))))
        if not any(cells) or said == self.header.names:  # the latter where files were joined
            return []
        if len(cells) != len(self.header.names) and not self._ragged:
            return Fault(at + 1, f"{len(cells)} cells, but the header has {len(self.header.names)}")
        return cells
