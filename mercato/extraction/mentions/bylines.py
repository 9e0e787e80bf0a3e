"""A writer or a photographer whose name stands on a line of its own, without "By" or "Photo".

Under the headline he is the last one named, and "the winger" of the first paragraph would be he. A heading with a
player's name looks the same; but a text comes back to its player, or has such a heading for each.
"""

import re
from collections import Counter
from collections.abc import Sequence, Set

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.names import PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import BlockKind
from mercato.register import NameKind

_LONGEST = 80  # characters
_TOP = 3  # blocks above it: a kicker, the headline, the standfirst
_TITLE_WORDS = 5  # "Chief football correspondent in Madrid"
_LINES = (BlockKind.STANDFIRST, BlockKind.HEADING, BlockKind.PARAGRAPH)
_CREDITED = re.compile(r" ?/(?: ?[A-ZÀ-Þ][\w.-]*+| ?/| [a-z]{1,3}(?= )){1,5}")  # "/Ag. Palmeiras", " / Vasco da Gama"
_BEFORE_TITLE = re.compile(r"(?:,| [-–|•·]) ")
_BEFORE_TOWN = re.compile(r" (?:[|•·] )?")  # no word: "to Valencia" is news
_STATE = re.compile(r"(?: \([A-Z]{2,3}\))?")


def without_bylines(text: str, rows: list[Sentence], parts: WordParts) -> list[Sentence]:
    """The sentences but for such lines, and the title or the town on the line below one."""
    sizes = Counter(row.block for row in rows)
    lines = {row.block: row for row in rows if sizes[row.block] == 1 and _is_line(text, row)}
    named = [row for row in lines.values() if isinstance(row.items[0].value, PersonName)]
    if not named:
        return rows
    credits = {row for row in named if _CREDITED.fullmatch(text, row.items[0].end, row.end)}
    signed = {row for row in named if _is_signed(text, row, parts)}
    blocks = list(sizes)
    is_placed = {row.block for row in signed} <= {*blocks[1 : _TOP + 1], blocks[-1]}
    groups = (credits, signed) if is_placed else (credits,)
    unread = {row.block for some in groups if _are_of_a_stranger(some, rows, parts) for row in some}
    unread.update([at + 1 for at in unread if at + 1 in lines and _is_desk(text, lines[at + 1], parts)])
    return [row for row in rows if row.block not in unread]


def _is_line(text: str, row: Sentence) -> bool:
    is_short = row.end - row.start <= _LONGEST and text[row.end - 1] not in ".!?:"
    return row.kind in _LINES and is_short and bool(row.items) and row.items[0].start == row.start


def _is_signed(text: str, row: Sentence, parts: WordParts) -> bool:
    """Whether nothing follows the name but a reporter's title, or where he is."""
    name, *rest = row.items
    mark = _BEFORE_TITLE.match(text, name.end)
    if name.end == row.end or (mark and _is_title(text[mark.end() : row.end], parts)):
        return True
    place = next(filter(_is_place, rest), None)
    return bool(
        place and _BEFORE_TOWN.fullmatch(text, name.end, place.start) and _STATE.fullmatch(text, place.end, row.end)
    )


def _is_desk(text: str, row: Sentence, parts: WordParts) -> bool:
    """Whether a line is a reporter's title or his town."""
    return _is_title(text[row.start : row.end], parts) or (_is_place(row.items[0]) and row.items[0].end == row.end)


def _is_title(words: str, parts: WordParts) -> bool:
    return words.count(" ") < _TITLE_WORDS and any_of(parts.language.words["reporter_nouns"]).search(words) is not None


def _is_place(item: Item) -> bool:
    return item.kind is ItemKind.CITY or any(name.kind is NameKind.CITY for name in item.names)


def _are_of_a_stranger(lines: Set[Sentence], rows: Sequence[Sentence], parts: WordParts) -> bool:
    """Whether they all have one full name that the text has nowhere else."""
    names = [name for row in lines if isinstance(name := row.items[0].value, PersonName)]
    if len({name.name.casefold() for name in names}) != 1 or names[0].is_well_known:
        return False
    words = names[0].name.casefold().split()
    values = (item.value for row in rows if row not in lines for item in row.items)
    others = {name.name.casefold().rpartition(" ")[2] for name in values if isinstance(name, PersonName)}
    # With nothing behind it the name may be a strange club's, or that of the only one whom the text could be about.
    is_bare = all(row.items[0].end == row.end for row in lines)
    may_be_subject = is_bare and not (others and parts.is_given_name(words[0].capitalize()))
    return len(words) > 1 and others.isdisjoint(words) and not may_be_subject
