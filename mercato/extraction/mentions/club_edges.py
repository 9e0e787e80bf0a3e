"""Where the name of a known club begins and ends, when the register has it shorter."""

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.mentions.names import ClubName


def club_end(text: str, items: list[Item], at: int, club: Item, suffixes: frozenset[str]) -> int:
    """Where a club's name ends that was found shorter: behind "FC", a further word of it or its initials."""
    item = items[at]
    if item.start - club.end == 1 and (item.key in suffixes or _goes_on(text, club, item)):
        return at + 1
    return initials_end(text, items, at)


def _goes_on(text: str, last: Item, item: Item) -> bool:
    """ "La Real Sociedad": a further word of the club's name behind a shorter name of it."""
    club = last.value.club if isinstance(last.value, ClubName) else None
    if club is None or item.kind is not ItemKind.WORD or not text[item.start].isupper():
        return False
    return item.key in club.name.lower().split()


def opens_club(last: Item, item: Item, suffixes: frozenset[str]) -> bool:
    """ "FC Arsenal": what sort of club it is, before a name that the register has without it."""
    return last.key in suffixes and last.kind is ItemKind.WORD and item.start - last.end == 1


def initials_end(text: str, items: list[Item], at: int) -> int:
    """The end of "C. F." behind a club's name; `at` where there is none."""
    end = at
    while (
        end + 1 < len(items)
        and len(items[end].key) == 1
        and text[items[end].start].isupper()
        and items[end + 1].key == "."
    ):
        end += 2
    return end if end >= at + 4 else at
