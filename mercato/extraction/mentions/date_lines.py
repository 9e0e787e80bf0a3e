"""Where a report is filed is no club of the story: "München (dpa) -", "(ANSA) - MILANO, 12 GEN -", "Bremen."."""

import re
from collections.abc import Sequence

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.passing import NO_CLUB
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import BlockKind
from mercato.register import NameKind
from mercato.register.records import OutletKind

_PLACE = r"[^\W\d_][^\n(),.:]{1,30}?"
_WHERE = rf"{_PLACE}(?:, {_PLACE})?"  # a town, and its country
_DAY = r"(?:, (?:\d[\w .]{3,20}?|\w{3,9}\.? \d\d?))"
_DASH = r"\.? ?[-–—]"
_DATE_LINE = re.compile(
    rf"^(?P<before>{_WHERE}{_DAY}? )?\((?P<agency>[\w /]{{2,20}})\){_DASH}(?P<behind> {_PLACE}{_DAY}{_DASH})?", re.M
)
_OPENS = re.compile(rf"\){_DASH}")
_NAME = r"[A-ZÀ-Þ][\w.]{0,15}(?: (?:[a-z]{2,3} )?[A-ZÀ-Þ][\w.]{0,15}){0,2}"
_WITH_STATE = re.compile(rf"^{_NAME}, {_NAME}{_DAY}?\.-(?= )", re.M)  # "Monterrey, Nuevo León.-", as in Mexico
_BEHIND_TOWN = re.compile(r"(?:, [A-Z]\w{1,15})?(?: ?(?:--|[-–—]) |\.-|\. |/)[ \"“«„]?[A-ZÀ-Þ¿¡]")
_EARLY = 2  # paragraphs, of which one may be the standfirst
_BRIEF = 6  # sentences, the town's own among them


def without_places(text: str, parts: WordParts) -> str:
    """The text with spaces for the place and the day of its date lines. The agency stays: it is a source."""
    if ".- " in text:
        text = _WITH_STATE.sub(lambda line: " " * len(line[0]), text)
    if not _OPENS.search(text):
        return text

    def blanked(line: re.Match[str]) -> str:
        if not any(_is_agency(name, parts) for name in line["agency"].split("/")):
            return line[0]
        before, behind = len(line["before"] or ""), len(line["behind"] or "")
        return " " * before + line[0][before : len(line[0]) - behind] + " " * behind

    return _DATE_LINE.sub(blanked, text)


def _is_agency(name: str, parts: WordParts) -> bool:
    outlets = (entry for entry in parts.register.index.lookup(name) if entry.kind is NameKind.OUTLET)
    return any(parts.register.outlets[entry.id].kind is OutletKind.AGENCY for entry in outlets)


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
    return first if is_named and _BEHIND_TOWN.match(text, first.end) else None


def is_town(item: Item) -> bool:
    """Whether its words are the name of a town, though they may have been taken for a club."""
    return item.kind in (ItemKind.CLUB, ItemKind.CITY) and item.may_be_town
