"""Rows of a table, with bars between their cells, and cards, with a line for each: "From: Lyon"."""

from collections.abc import Sequence
from itertools import pairwise

from mercato.extraction.grammar.list_words import Column, Label, ListWords, Phrase
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.tabular.cells import Cell
from mercato.extraction.tabular.names import trimmed

Head = Column | Phrase[Label]
"""What stands above a column: "Fee", or a label, as in "Club | In | Out"."""

_KEY = 30  # characters that hold any key of a card
_CARD = 8  # lines of a card
_OTHER_SIDE = {Column.FROM: Column.TO, Column.TO: Column.FROM}


def cells_of(text: str, start: int, end: int) -> list[Offsets]:
    """The cells of a line; none where it has no bar."""
    if text.find("|", start, end) < 0:
        return []
    start, end = start + (text[start] == "|"), end - (text[end - 1] == "|")
    bars = [start - 1, *(at for at in range(start, end) if text[at] == "|"), end]
    return [(left + 1, right) for left, right in pairwise(bars)]


def header_of(text: str, cells: Sequence[Offsets], words: ListWords) -> list[Head]:
    """What the columns hold, where these cells are a table's header. Beside "From" alone, "Club" is where he goes."""
    heads = [_head(text, *trimmed(text, *cell), words) for cell in cells]
    if 2 * heads.count(Column.OTHER) > len(heads):
        return []
    if Column.PERSON not in heads:
        labels = {head.meaning for head in heads if isinstance(head, Phrase)}
        return heads if {Label.ARRIVALS, Label.DEPARTURES} <= labels else []
    sides = [side for side in _OTHER_SIDE if side in heads]
    club = _OTHER_SIDE[sides[0]] if len(sides) == 1 else Column.CLUB
    return [Column.OTHER if isinstance(head, Phrase) else club if head is Column.CLUB else head for head in heads]


def _head(text: str, start: int, end: int, words: ListWords) -> Head:
    label = words.labels.of(text[start:end])
    return words.columns.of(text[start:end]) or (Phrase(label, start, end) if label else Column.OTHER)


def card_at(text: str, lines: Sequence[Offsets], at: int, words: ListWords) -> list[Cell]:
    """The card that begins with a line: a name, and below it "From: ...", "To: ...". Empty where there is none."""
    cells: list[Cell] = [_keyed(text, *lines[at], words) or (Column.PERSON, *lines[at])]
    for line in lines[at + 1 : at + _CARD] if cells[0][0] is Column.PERSON else ():
        if (cell := _keyed(text, *line, words)) is None or cell[0] is Column.PERSON:
            break
        cells.append(cell)
    return cells if any(cell[0] in _OTHER_SIDE for cell in cells) else []


def _keyed(text: str, start: int, end: int, words: ListWords) -> Cell | None:
    colon = text.find(":", start, min(end, start + _KEY))
    column = words.columns.of(text[slice(*trimmed(text, start, colon))]) if colon > 0 else None
    return (column, colon + 1, end) if column else None
