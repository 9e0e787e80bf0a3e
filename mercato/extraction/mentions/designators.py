"""The words that many clubs have in their names, by `club_words.yaml`: "SV", "Futebol Clube", "Union", "United"."""

import re
from enum import IntEnum, auto
from functools import cache

import msgspec

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.word_lists import club_words
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import Outlet

_LONGEST_RUN = 5  # items: "Club Social y Deportivo"
_GLUE = re.compile(r"\.? |[-/]|")


class Designator(IntEnum):
    """What such a word is to a name; each is one list of the table."""

    LETTERS = 0
    FORM = auto()
    FILLER = auto()
    OPENING = auto()
    ENDING = auto()


class Run(msgspec.Struct, frozen=True):
    """Designators in a row: the places of its first and last item, and the sort of the first.

    Those that `tell_form` say what sort of club it is, so that nearly any word beside them is its name. The others may
    be a club by themselves, with a player beside it.
    """

    first: int
    last: int
    sort: Designator
    tell_form: bool


def designator_at(text: str, items: list[Item], at: int, parts: WordParts) -> Designator | None:
    """What an item is to a club's name, if anything."""
    item = items[at]
    if not text[item.start].isupper():
        return None
    written, sorts = text[item.start : item.end], _designators()
    sort = sorts.get(written.replace(".", ""), sorts.get(written.lower()))
    if sort is not None and item.kind is ItemKind.COUNTRY:  # "l'US Avranches", but "the US coach"
        return sort if parts.joined and parts.is_definite(items, at) else None
    if sort is not None and item.kind is ItemKind.OUTLET:  # "l'AS Béziers", but "según AS", "el AS"
        is_foreign = isinstance(item.value, Outlet) and item.value.language != parts.language.code
        return sort if is_foreign and parts.is_definite(items, at) else None
    return sort


def run_from(text: str, items: list[Item], first: int, parts: WordParts) -> Run | None:
    """The run that begins at an item; a number or a small word may stand between two of its designators."""
    if (sort := designator_at(text, items, first, parts)) is None:
        return None
    last, sorts = first, {sort}
    for at in range(first + 1, min(first + _LONGEST_RUN, len(items))):
        item = items[at]
        if not touches(text, items, at) or item.kind is items[first].kind is ItemKind.CLUB:  # "Inter United"
            break
        if (further := designator_at(text, items, at, parts)) is not None:
            last, sorts = at, sorts | {further}
        elif last < at - 1 or not (item.kind is ItemKind.NUMBER or is_link(text, item)):
            break
    if last > first:
        return Run(first, last, sort, tell_form=not sorts <= {Designator.OPENING, Designator.ENDING})
    return Run(first, last, sort, sort in (Designator.LETTERS, Designator.FORM) and not _is_club(items[first], parts))


def may_close(text: str, item: Item) -> bool:
    """Whether a designator that tells no form stands last in names: "Chesham United", "Cúcuta Deportivo"."""
    written, words = text[item.start : item.end].lower(), club_words()
    return written in words["endings"] or written in words["either_end"]


def is_link(text: str, item: Item) -> bool:
    """Whether it is one of the small words inside names."""
    return text[item.start : item.end] in club_words()["links"]


def touches(text: str, items: list[Item], at: int) -> bool:
    """Whether there is an item at a place, and no word between it and the one before; those of no table are none."""
    return 0 < at < len(items) and _GLUE.fullmatch(text, items[at - 1].end, items[at].start) is not None


def _is_club(item: Item, parts: WordParts) -> bool:
    """Whether it is a club by itself in this language: "der VfB" is, a Brazilian's "Sport Club" is not."""
    if not isinstance(item.value, ClubName):
        return False
    return not item.value.nickname or any(entry.language in (None, parts.language.code) for entry in item.names)


@cache
def _designators() -> dict[str, Designator]:
    """Letters as they are written, words in small letters."""
    words = club_words()
    lists = {
        "fillers": Designator.FILLER,
        "forms": Designator.FORM,
        "openings": Designator.OPENING,
        "letters": Designator.LETTERS,
    }
    lists |= {"endings": Designator.ENDING, "rare_endings": Designator.ENDING}
    sorts = {word: sort for name, sort in lists.items() for word in words[name]}
    return sorts | {letters.upper(): Designator.LETTERS for letters in words["letters"]}
