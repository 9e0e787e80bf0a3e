"""A bare town that opens a report is no club of the story: "TORINO -", "Bremen.". Fuller date lines: `lead_ins`."""

import re
from collections.abc import Sequence

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.passing import NO_CLUB
from mercato.extraction.mentions.sentences import Sentence
from mercato.model import BlockKind

_BEHIND_TOWN = re.compile(r"(?:, [A-Z]\w{1,15})?(?: ?(?:--|[-–—]) |\.-|\. |/)[ \"“«„]?[A-ZÀ-Þ¿¡]")
_COLON = re.compile(r": [A-ZÀ-Þ]")
_EARLY = 2  # paragraphs, of which one may be the standfirst
_BRIEF = 6  # sentences, the town's own among them


def settle_date_line(text: str, rows: Sequence[Sentence]) -> None:
    """Makes a mere place of the town that opens a report without an agency.

    An item of a round-up opens so too, and is of that club: it has others beside it, or names that club again, or is
    brief and has not two clubs for a move.
    """
    paragraphs = {row.block: row for row in reversed(rows) if row.kind is not BlockKind.HEADLINE and row.items}
    heads = {block: head for block, row in paragraphs.items() if (head := _head(text, row))}
    if len(heads) != 1 or not heads.keys() <= set(sorted(paragraphs)[:_EARLY]):
        return
    (town,) = heads.values()
    if not is_town(town):
        return
    others = (item.value for row in rows for item in row.items if item is not town)
    clubs = {club.key for club in others if isinstance(club, ClubName)}
    there = {town.value.key} if isinstance(town.value, ClubName) else {name.id for name in town.names}
    is_item = town.kind is ItemKind.CLUB and len(rows) <= _BRIEF and len(clubs) < 2
    if clubs and clubs.isdisjoint(there) and not is_item:
        town.become(ItemKind.CITY, NO_CLUB)


def _head(text: str, row: Sentence) -> Item | None:
    """The town or club at a paragraph's head, or behind its keywords: "CALCIOMERCATO MILAN / ROMA –"."""
    behind = next((at + 1 for at, item in enumerate(row.items[:-1]) if item.key == "/"), 0)
    first = row.items[behind if text[row.start : row.items[behind].start].isupper() else 0]
    is_named = first.kind is ItemKind.CLUB or is_town(first)
    return first if is_named and _is_set_off(text, first) else None


def _is_set_off(text: str, name: Item) -> bool:
    """Before a colon only in capitals and in a report, as in Asia's papers: "Napoli: ..." is a rubric."""
    is_loud = name.start > 0 and text[name.start : name.end].isupper()
    return bool(_BEHIND_TOWN.match(text, name.end) or (is_loud and _COLON.match(text, name.end)))


def is_town(item: Item) -> bool:
    """Whether its words are the name of a town, though they may have been taken for a club."""
    return item.kind in (ItemKind.CLUB, ItemKind.CITY) and item.may_be_town
