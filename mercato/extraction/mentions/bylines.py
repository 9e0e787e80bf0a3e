"""Lines that name a text's writer or a photographer, in forms that only the names in them give away.

Under the headline he is the last one named: "the winger" of the first paragraph would be he, and "à Marseille" his
move. A heading with a player's name looks the same; but a text comes back to its player, or has one for each.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence, Set

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.date_lines import is_town
from mercato.extraction.mentions.names import PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import BlockKind, Document
from mercato.model.sentences import ends_in_full_stop

_LONGEST = 80  # characters
_TOP = 4  # blocks: a kicker, the headline and the standfirst may stand above it
_TITLE_WORDS = 5  # "Chief football correspondent in Madrid"
_MOST_WORDS = 2  # that are not small, beside names and titles: "2 hours ago"
_LINES = (BlockKind.STANDFIRST, BlockKind.HEADING, BlockKind.PARAGRAPH)
_OF_NEWS = (ItemKind.MONEY, ItemKind.AGE, ItemKind.LENGTH, ItemKind.PERCENT, ItemKind.DEMONYM)
_LONG_WORD = re.compile(r"[^\W\d_]{4,}")
_CREDITED = re.compile(r" ?/(?: ?[A-ZÀ-Þ][\w.-]*+| ?/| [a-z]{1,3}(?= )){1,5}")  # "/Ag. Palmeiras", " / Vasco da Gama"
_BEFORE_TOWN = re.compile(r" |(?:,| [-–—|•·]) (?:\w{1,5} )?")  # without a mark no word: "to Valencia" is news


def without_bylines(document: Document, rows: list[Sentence], parts: WordParts) -> list[Sentence]:
    """The sentences but for such lines, and for the title or the town on the line below a writer's name."""
    if rows and rows[0].kind is BlockKind.HEADLINE:
        rows = rows[: len(rows) - len(_signature(document.text, rows, parts))]
    text, sizes = document.text, Counter(row.block for row in rows)
    lines = {row.block: row for row in rows if sizes[row.block] == 1 and _is_line(text, row)}
    if not lines:
        return rows
    alike: dict[tuple[str, ...], set[Sentence]] = defaultdict(set)
    for row in lines.values():
        alike[tuple(item.key for item in row.items[:2])].add(row)  # the headings of a list begin alike
    # Below the news a name may be its source.
    last = max((row.block for row in rows if text[row.end - 1] == "."), default=0)
    top = [block for block in list(sizes)[:_TOP] if block < last]

    def may_be_one(row: Sentence) -> bool:
        return _is_credit(text, row) or (row.block in top and _only_names(text, row, parts))

    found = (some for some in alike.values() if all(map(may_be_one, some)))
    unread = {row.block for some in found if _are_of_strangers(text, some, rows, parts) for row in some}
    below = (at + 1 for at in (*unread, *_signed_blocks(document)))
    unread.update(at for at in below if at in lines and _is_desk(text, lines[at], parts))
    return [row for row in rows if row.block not in unread]


def _signature(text: str, rows: Sequence[Sentence], parts: WordParts) -> Sequence[Sentence]:
    """What follows the last full stop of an article: a stranger's name, or a paragraph that calls him a reporter."""
    paragraph = [row for row in rows if row.block == rows[-1].block]
    above = rows[-len(paragraph) - 1 : -len(paragraph)]
    if _is_name(text, rows[-1]):
        found = rows[-1:]
    elif above and _is_name(text, above[0]) and _is_titled_early(text, paragraph[0].start, parts):
        found = [*above, *paragraph]
    else:
        found = paragraph if _introduces(text, paragraph[0], parts) else []
    news = rows[: len(rows) - len(found)]
    if not found or len(news) < 2 or not ends_in_full_stop(text[news[-1].start : news[-1].end]):
        return []
    writer, *others = _names(text, found)
    is_of_him_alone = all(set(name) <= set(writer) for name in others)
    return found if is_of_him_alone and _are_of_strangers(text, {found[0]}, [*news, found[0]], parts) else []


def _is_name(text: str, row: Sentence) -> bool:
    places = [(item.kind, item.start, item.end) for item in row.items]
    return _is_line(text, row) and places == [(ItemKind.PERSON, row.start, row.end)]


def _introduces(text: str, row: Sentence, parts: WordParts) -> bool:
    """ "Ana Prado is a football writer"; a reporter who is cited does something else."""
    if len(row.items) < 2 or row.items[0].kind is not ItemKind.PERSON or row.items[0].start > row.start:
        return False
    return row.items[1].key in parts.language.words.get("be", ()) and _is_titled_early(text, row.items[1].end, parts)


def _is_titled_early(text: str, start: int, parts: WordParts) -> bool:
    words = text[start : start + _LONGEST].split()[:_TITLE_WORDS]
    return any_of(parts.language.words["reporter_nouns"]).search(" ".join(words)) is not None


def _is_line(text: str, row: Sentence) -> bool:
    is_short = row.end - row.start <= _LONGEST and text[row.end - 1] not in ".!?:"
    return row.kind in _LINES and is_short and bool(row.items)


def _signed_blocks(document: Document) -> Iterable[int]:
    """The bylines that a label has given away."""
    dated = ((at, block) for at, block in enumerate(document.blocks) if block.kind is BlockKind.DATELINE)
    return [at for at, block in dated if document.author and document.author in document.text[block.start : block.end]]


def _is_credit(text: str, row: Sentence) -> bool:
    name = row.items[0]
    return name.kind is ItemKind.PERSON and _CREDITED.fullmatch(text, name.end, row.end) is not None


def _only_names(text: str, row: Sentence, parts: WordParts) -> bool:
    """Whether a line has people and no news of them: no step, no terms, no club but as a town or in a title."""
    people, keys = [item for item in row.items if item.kind is ItemKind.PERSON], [item.key for item in row.items]
    if not people or any(item.kind in _OF_NEWS or parts.opens_step(keys, at) for at, item in enumerate(row.items)):
        return False
    names = [item for item in row.items if item.kind not in (ItemKind.WORD, ItemKind.MARK)]
    words = [word for word in _LONG_WORD.finditer(text, row.start, row.end) if not _is_inside(word.start(), names)]
    # "By" or "From our correspondent" may open it; "via" or "Source:" would make him a source, "also" a further target.
    first, is_titled = row.items[0], _has_title(text, row, parts)
    role = parts.language.preposition_roles.get(first.key)
    if first.start > row.start or not (first in names or role == "agent" or (role == "source" and is_titled)):
        return False
    if is_titled:
        return len(words) < _TITLE_WORDS
    clubs = (at for at, item in enumerate(row.items) if item.kind is ItemKind.CLUB)
    return len(words) <= _MOST_WORDS and all(_is_where(text, row.items, at, people[-1], parts) for at in clubs)


def _is_where(text: str, items: list[Item], at: int, writer: Item, parts: WordParts) -> bool:
    """Whether a club's name is the town where he writes. With an article it is none: "Ortega, al Valencia"."""
    is_set_off = _BEFORE_TOWN.fullmatch(text, writer.end, items[at].start) is not None
    return is_set_off and is_town(items[at]) and not parts.is_definite(items, at)


def _is_inside(place: int, items: Iterable[Item]) -> bool:
    return any(item.start <= place < item.end for item in items)


def _has_title(text: str, row: Sentence, parts: WordParts) -> bool:
    return any_of(parts.language.words["reporter_nouns"]).search(text, row.start, row.end) is not None


def _is_desk(text: str, row: Sentence, parts: WordParts) -> bool:
    """Whether a line is a reporter's title or his town."""
    first = row.items[0]
    is_title = text.count(" ", row.start, row.end) < _TITLE_WORDS and _has_title(text, row, parts)
    return is_title or (is_town(first) and (first.start, first.end) == (row.start, row.end))


def _are_of_strangers(text: str, lines: Set[Sentence], rows: Sequence[Sentence], parts: WordParts) -> bool:
    """Whether they all have the same full names, which the text has nowhere else."""
    first = next(iter(lines))
    names = _names(text, [first])
    is_known = any(isinstance(item.value, PersonName) and item.value.is_well_known for item in first.items)
    if is_known or any(len(name) < 2 for name in names) or any(_names(text, [row]) != names for row in lines):
        return False
    others = {name[-1] for name in _names(text, (row for row in rows if row not in lines))}
    if not others.isdisjoint(word for name in names for word in name):
        return False
    # A name and nothing else may be a strange club's, or that of the only one whom the text could be about.
    given = names[0][0]
    return len(first.items) > 1 or (bool(others) and (given.endswith(".") or parts.is_given_name(given)))


def _names(text: str, rows: Iterable[Sentence]) -> list[list[str]]:
    """The words of each person's name as it is written, in one case."""
    people = (item for row in rows for item in row.items if item.kind is ItemKind.PERSON)
    return [text[item.start : item.end].title().split() for item in people]
