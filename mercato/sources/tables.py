"""Tables, of a page or with tabs between their cells, become lines with bars: a row is read as a whole."""

import copy
import re
from collections.abc import Iterable, Iterator
from typing import Any

BAR = " | "
_SENTENCE = re.compile(r"[a-zß-ÿ]{2}[.!?][\"”»]?(?:\s|$)")
_CELL = 80  # characters of a cell that is data, though it may end in a stop
_COLUMNS = 20  # a table of data has no more; this bounds what a hostile one has copied
_TABS = 2  # inside a line that is a row


def repeat_spanning_cells(tree: Any) -> None:
    """Copies a cell of data that spans rows into each of them: the extraction of the main text knows no spans."""
    for table in tree.iter("table"):
        spanning: dict[int, tuple[Any, int]] = {}  # by column: the cell, and how many more rows have it
        for row in table.xpath("./tr | ./*/tr"):
            for column, (cell, left) in sorted(spanning.items()):
                row.insert(column, copy.deepcopy(cell))
                spanning[column] = cell, left - 1
            spanning = {column: held for column, held in spanning.items() if held[1]}
            for column, cell in enumerate(row[:_COLUMNS]):
                rows = cell.get("rowspan", "")[:3]
                if rows.isdecimal() and int(rows) > 1 and _is_small(cell):
                    del cell.attrib["rowspan"]
                    spanning[column] = cell, int(rows) - 1


def _is_small(cell: Any) -> bool:
    return len(cell.text_content()) <= _CELL and sum(1 for _ in cell.iter()) <= _COLUMNS


def lines_of(rows: Iterable[list[str]]) -> Iterator[str]:
    """A line for each row of data. A table that only lays a page out gives its cells one by one.

    Cells of several lines are data only below a row that has none such, as a header is.
    """
    is_data = False
    for cells in rows:
        lines = [[line for line in cell.split("\n") if line.strip()] for cell in cells]
        is_data = is_data or all(len(cell) <= 1 for cell in lines)
        is_prose = any(len(cell) > _CELL and _SENTENCE.search(cell) for cell in cells)
        if is_data and sum(map(bool, lines)) > 1 and not is_prose:
            yield (" " if cells[0].endswith(":") else BAR).join("; ".join(cell) or "-" for cell in lines)
        else:
            yield from cells


def with_bars(text: str) -> str:
    """A text in which a table was pasted, with bars for the tabs of its rows."""
    lines = text.split("\n") if "\t" in text else []
    rows = {at for at, line in enumerate(lines) if line.strip().count("\t") >= _TABS}
    if not any(at + 1 in rows for at in rows):
        return text
    return "\n".join(line.strip().replace("\t", BAR) if at in rows else line for at, line in enumerate(lines))


def is_row(line: str) -> bool:
    """Whether a line has the bars of a table's row."""
    return line.count(BAR) >= _TABS
