"""What commands share in printing: JSON lines, tables, marked text, progress. Rich is imported only where it is used.

Results go to standard output, talk to standard error. On a terminal results are styled; in a pipe or a file they are
plain, whole and never cut to a width.
"""

import json
import sys
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import pairwise
from typing import Any, Protocol

lazy from rich import box
lazy from rich.console import Console
lazy from rich.padding import Padding
lazy from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn
lazy from rich.table import Table
lazy from rich.text import Text

from mercato.interfaces.wording.harmless import one_line, safe
lazy from mercato.interfaces.readers import stop_asking, tally_lines
lazy from mercato.interfaces.wording.claims import Mark

STYLES = {
    "person": "bold cyan",
    "to": "bold green",
    "from": "bold yellow",
    "club": "bold yellow",
    "source": "magenta",
    "trigger": "bold white on blue",
    "stage": "bold white on blue",
    "condition": "italic red",
    "hedge": "dim italic",
}
_OTHER_STYLE = "underline"
_GAP = 3  # characters between two columns on a terminal
_LONGEST_WORD = 20  # a moment with its seconds; what is longer is an address or a path, and may be broken
LONG_TEXT = 500_000
"""Characters from which the reading of one text is a wait: seconds, and minutes for megabytes."""


class Step(Protocol):
    """Called when `count` more pieces of a long work are done."""

    def __call__(self, count: int = 1) -> None:
        """Count `count` pieces as done."""


def styled() -> bool:
    """Whether results go to a terminal."""
    return sys.stdout.isatty()


def say(message: str) -> None:
    """Talk: one line on standard error, which a pipe does not see. Indented, it belongs to the line before."""
    indent = "  " if message.startswith("  ") else ""
    print(indent + one_line(message), file=sys.stderr)


def warn_if_long(name: str, text: str) -> None:
    """Say what the silence is about before a very long text is read: its claims come only when all of it is."""
    if len(text) >= LONG_TEXT:
        say(
            f"{name}: has a very long text; reading it may take minutes. "
            "Where it is many articles, give them as JSON Lines, one a line."
        )


@contextmanager
def cost_told(reader: object, prefix: str = "") -> Iterator[None]:
    """Around work in which a model may be asked: what that came to is said however the work ends."""
    try:
        yield
    finally:
        try:
            stop_asking(reader)
        finally:  # Ctrl-C ends the waiting for the last answers
            for line in tally_lines(reader):
                say(prefix + line)


def print_json(record: Any) -> None:
    """One JSON line; letters stay letters."""
    print(json.dumps(record, ensure_ascii=False))


def print_lines(lines: Iterable[str]) -> None:
    """Plain lines, safe for a terminal."""
    for line in lines:
        print(safe(line))


def print_table(columns: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    """A table: rich on a terminal, else columns aligned with spaces and nothing cut. None prints as empty.

    On a terminal too narrow for the columns, each row is a list of its cells under their names.
    """
    cells = [[one_line("" if cell is None else str(cell)) for cell in row] for row in rows]
    if styled():
        _print_rich_table(columns, cells)
        return
    widths = [max(map(len, column)) for column in zip(columns, *cells, strict=True)]
    for line in (list(columns), *cells):
        print("  ".join(cell.ljust(width) for cell, width in zip(line, widths, strict=True)).rstrip())


def _print_rich_table(columns: Sequence[str], cells: list[list[str]]) -> None:
    console = Console()
    widths = _widths([columns, *cells], console.width - _GAP * len(columns))
    if widths is None:
        table = Table.grid(padding=(0, 2))
        table.add_column(style="bold")
        table.add_column(overflow="fold")
        for row in cells:
            for column, cell in zip(columns, row, strict=True):
                if cell:
                    table.add_row(column, Text(cell))
            table.add_row()
    else:
        table = Table(box=box.SIMPLE_HEAD, pad_edge=False)
        for column, width in zip(columns, widths, strict=True):
            table.add_column(column, overflow="fold", width=width)
        for row in cells:
            table.add_row(*(Text(cell) for cell in row))
    console.print(table)


def _widths(rows: list[Sequence[str]], room: int) -> list[int] | None:
    """Widths of columns in which no id, figure or name is broken; None where `room` is too small for that."""
    columns = list(zip(*rows, strict=True))
    longest = (max((len(word) for cell in column for word in cell.split()), default=1) for column in columns)
    widths = [min(word, _LONGEST_WORD) for word in longest]
    if sum(widths) > room:
        return None
    whole = [max(map(len, column)) for column in columns]
    while sum(widths) < room and (short := [at for at, width in enumerate(widths) if width < whole[at]]):
        widths[min(short, key=widths.__getitem__)] += 1
    return widths


def bracketed(text: str, marks: Iterable[Mark]) -> str:
    """The text with every marked run in square brackets; runs that overlap or touch become one."""
    parts, position = [], 0
    for start, end in _merged(marks, len(text)):
        parts += [safe(text[position:start]), "[", safe(text[start:end]), "]"]
        position = end
    return "".join([*parts, safe(text[position:])])


def print_marked(text: str, marks: Iterable[Mark], indent: str = "") -> None:
    """The text with its marks: coloured by label on a terminal, else in square brackets."""
    known = list(marks)
    if not styled():
        for line in bracketed(text, known).split("\n"):
            print(f"{indent}{line}".rstrip())
        return

    Console(highlight=False).print(Padding(_rich_text(text, known), (0, 0, 0, len(indent))))


def _rich_text(text: str, marks: list[Mark]) -> Any:
    rich_text = Text()
    edges = sorted({0, len(text), *(min(m.start, len(text)) for m in marks), *(min(m.end, len(text)) for m in marks)})
    styles: dict[int, str] = {}
    for mark in marks:  # where marks overlap, the first one counts
        for start in edges[bisect_left(edges, mark.start) : bisect_left(edges, mark.end)]:
            styles.setdefault(start, STYLES.get(mark.label, _OTHER_STYLE))
    for start, end in pairwise(edges):
        rich_text.append(safe(text[start:end]), style=styles.get(start, ""))
    return rich_text


def _merged(marks: Iterable[Mark], length: int) -> Iterator[tuple[int, int]]:
    """The marked runs in order, joined where they overlap or touch, inside the text."""
    current: tuple[int, int] | None = None
    for mark in sorted(marks):
        start, end = max(mark.start, 0), min(mark.end, length)
        if start >= end:
            continue
        if current and start <= current[1]:
            current = (current[0], max(current[1], end))
            continue
        if current:
            yield current
        current = (start, end)
    if current:
        yield current


@contextmanager
def progress(label: str, total: int | None = None, *, prints_meanwhile: bool = False) -> Iterator[Step]:
    """A progress bar on standard error for long work; nothing at all where that is no terminal.

    With `prints_meanwhile`, results are printed as the work goes on: then there is a bar only where they go elsewhere
    than to the terminal, as they show by themselves how far it has come.
    """
    if not sys.stderr.isatty() or (prints_meanwhile and styled()):
        yield _no_step
        return

    columns = (TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn(), TimeElapsedColumn())
    # Left to itself the bar would take over standard output too, and send results to standard error.
    with Progress(*columns, console=Console(stderr=True), transient=True, redirect_stdout=False) as bar:
        task = bar.add_task(label, total=total)

        def step(count: int = 1) -> None:
            bar.advance(task, count)

        yield step


def _no_step(count: int = 1) -> None:
    """Counts nothing: nobody is watching."""
