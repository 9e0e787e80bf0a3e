"""One "former" holds for a whole list: "ex-Hull and Leeds man", "l'ex attaccante di Genoa, Lecce e Torino"."""

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.phrases.nodes import Node
from mercato.extraction.phrases.phrase_tools import MODIFIERS

_TEAMS = (ItemKind.CLUB, ItemKind.COUNTRY)
_LONGEST = 24  # cells: bounds the time on hostile input


def former_before(cells: list[Node], last: int, used: list[bool]) -> int | None:
    """The cell of the word for "former" that opens a list of teams up to the cell `last`, if one does."""
    if cells[last].tag not in _TEAMS:
        return None
    at, least = last, max(last - _LONGEST, 0)
    while at > least and (cells[at].tag in _TEAMS or _is_joint(cells[at])):
        at -= 1
    listed = cells[at + 1 : last + 1]
    if sum(cell.tag in _TEAMS for cell in listed) < 2 or not _is_one_list(cells, at, last):
        return None
    while at > least and listed[0].has("prep", "of") and "former" not in cells[at].categories:
        if cells[at].categories.isdisjoint(MODIFIERS) and cells[at].key != "-":
            return None
        at -= 1
    is_unbroken = all(cells[one + 1].start - cells[one].end <= len("- ") for one in range(at, last))
    return at if "former" in cells[at].categories and is_unbroken and not any(used[at:last]) else None


def _is_joint(cell: Node) -> bool:
    return cell.key in (",", "-", "/") or cell.has("conjunctions") or cell.has("prep", "of")


def _is_one_list(cells: list[Node], opener: int, last: int) -> bool:
    """A comma parts the last two in "Former Hull, Leeds striker X"; behind "Harkin, ex-Hull," it ends a phrase."""
    partings = [cell.key for cell in cells[opener + 1 : last] if cell.key in (",", "/") or cell.has("conjunctions")]
    is_set_off = opener > 0 and cells[opener - 1].key == ","
    has_noun = not cells[last + 1].categories.isdisjoint(MODIFIERS)
    return bool(partings) and (partings[-1] != "," or (has_noun and not is_set_off))
