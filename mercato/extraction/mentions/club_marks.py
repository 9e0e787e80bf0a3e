"""The words that many clubs have in their names, by `club_words.yaml`: "SV", "Futebol Clube", "Union", "United"."""

from __future__ import annotations

import re
from functools import cache
from typing import ClassVar

import msgspec

from mercato.extraction.grammar.items import Item, ItemKind, Kind
from mercato.extraction.grammar.word_lists import club_words
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import Outlet

_LONGEST_ROW = 5  # items: "Club Social y Deportivo"
_GLUE = re.compile(r"\.? |[-/]|")


class Mark(Kind):
    """What such a word is to a name; each is one list of the table."""

    LETTERS: ClassVar[Mark]
    FORM: ClassVar[Mark]
    FILLER: ClassVar[Mark]
    OPENING: ClassVar[Mark]
    ENDING: ClassVar[Mark]


class Marks(msgspec.Struct, frozen=True):
    """Marks in a row: the places of its first and last item, and the sort of the first.

    Those that `tell_form` say what sort of club it is, so that nearly any word beside them is its name. The others may
    be a club by themselves, with a player beside it.
    """

    first: int
    last: int
    sort: Mark
    tell_form: bool


def mark_at(text: str, items: list[Item], at: int, parts: WordParts) -> Mark | None:
    """What an item is to a club's name, if anything."""
    item = items[at]
    if not text[item.start].isupper():
        return None
    written, marks = text[item.start : item.end], _marks()
    mark = marks.get(written.replace(".", ""), marks.get(written.lower()))
    if mark is not None and item.kind is ItemKind.COUNTRY:  # "l'US Avranches", but "the US coach"
        return mark if parts.joined and parts.is_definite(items, at) else None
    if mark is not None and item.kind is ItemKind.OUTLET:  # "l'AS Béziers", but "según AS", "el AS"
        is_foreign = isinstance(item.value, Outlet) and item.value.language != parts.language.code
        return mark if is_foreign and parts.is_definite(items, at) else None
    return mark


def marks_from(text: str, items: list[Item], first: int, parts: WordParts) -> Marks | None:
    """The row that begins at an item; a number or a small word may stand between two of its marks."""
    if (sort := mark_at(text, items, first, parts)) is None:
        return None
    last, sorts = first, {sort}
    for at in range(first + 1, min(first + _LONGEST_ROW, len(items))):
        item = items[at]
        if not touches(text, items, at) or item.kind is items[first].kind is ItemKind.CLUB:  # "Inter United"
            break
        if (mark := mark_at(text, items, at, parts)) is not None:
            last, sorts = at, sorts | {mark}
        elif last < at - 1 or not (item.kind is ItemKind.NUMBER or is_link(text, item)):
            break
    if last > first:
        return Marks(first, last, sort, tell_form=not sorts <= {Mark.OPENING, Mark.ENDING})
    return Marks(first, last, sort, sort in (Mark.LETTERS, Mark.FORM) and not _is_club(items[first], parts))


def may_close(text: str, mark: Item) -> bool:
    """Whether a mark that tells no form stands last in names: "Chesham United", "Cúcuta Deportivo"."""
    written, words = text[mark.start : mark.end].lower(), club_words()
    return written in words["endings"] or written in words["either_end"]


def is_link(text: str, item: Item) -> bool:
    """Whether it is one of the small words inside names."""
    return text[item.start : item.end] in club_words()["links"]


def touches(text: str, items: list[Item], at: int) -> bool:
    """Whether there is an item at a place, and no word between it and the one before; those of no table are none."""
    return 0 < at < len(items) and _GLUE.fullmatch(text, items[at - 1].end, items[at].start) is not None


def _is_club(mark: Item, parts: WordParts) -> bool:
    """Whether it is a club by itself in this language: "der VfB" is, a Brazilian's "Sport Club" is not."""
    if not isinstance(mark.value, ClubName):
        return False
    return not mark.value.nickname or any(entry.language in (None, parts.language.code) for entry in mark.names)


@cache
def _marks() -> dict[str, Mark]:
    """Letters as they are written, words in small letters."""
    words = club_words()
    lists = {"fillers": Mark.FILLER, "forms": Mark.FORM, "openings": Mark.OPENING, "letters": Mark.LETTERS}
    lists |= {"endings": Mark.ENDING, "rare_endings": Mark.ENDING}
    marks = {word: mark for name, mark in lists.items() for word in words[name]}
    return marks | {letters.upper(): Mark.LETTERS for letters in words["letters"]}
