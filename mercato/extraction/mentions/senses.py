"""Names that are plain words too, told apart by the words around them: "im Derby" is no club, "Long joins" a man.

The phrases are in `senses.yaml` of each language. They have lexicons of their own: a word that the other tables knew
would change what rules and network see of every text that has it.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache

from mercato.errors import DataFileError
from mercato.extraction.grammar.items import NO_NAME, Item, ItemKind
from mercato.extraction.grammar.language import check_keys, load_table
from mercato.extraction.grammar.lexicon import Lexicon
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.names import PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import NameKind

_NAME, _START = "_", "<start>"
_GROUPS = ("plain", "people")
_REACH = 6  # items on either side of a name; more than any phrase has
_TAIL = 30  # characters behind the last item, for a headline may end in words that no table has
_WORD = re.compile(r"[^\W_]+(?:['’](?=\w))?|[^\s_]")
_SLOTS = ((NameKind.DEMONYM, "<demonym>"), (NameKind.CLUB, "<club>"), (NameKind.COUNTRY, "<country>"))


def mark_plain_words(text: str, rows: Sequence[Sentence], parts: WordParts) -> None:
    """Takes the names from words that stand in their plain sense, before they count as clubs that the text names."""
    for item in _in_phrases(text, rows, _phrases(parts.language.code)["plain"]):
        item.kind, item.key = ItemKind.WORD, text[item.start : item.end].lower()
        item.names, item.value = (), NO_NAME


def name_plain_people(text: str, rows: Sequence[Sentence], parts: WordParts) -> None:
    """Makes people of plain words that are surnames too, where they do what only somebody can."""
    for item in _in_phrases(text, rows, _phrases(parts.language.code)["people"]):
        if item.kind is ItemKind.WORD:
            name = text[item.start : item.end]
            item.become(ItemKind.PERSON, PersonName(name, parts.by_surname(name)))


def _in_phrases(text: str, rows: Sequence[Sentence], phrases: Mapping[str, list[Lexicon]]) -> Iterator[Item]:
    for items in (row.items for row in rows):
        for at, item in enumerate(items):
            if text[item.start].isupper() and (lexicons := phrases.get(text[item.start : item.end].lower())):
                keys = _around(text, items, at)
                if any(one.match(keys, first) for one in lexicons for first in range(keys.index(_NAME) + 1)):
                    yield item


def _around(text: str, items: list[Item], at: int) -> list[str]:
    """The words around an item, also those that no table has and that are no items therefore."""
    # In "ein Blick-Reporter" the article is the reporter's.
    first = at if text.startswith("-", items[at].end) else max(at - _REACH, 0)
    keys, reached = [], items[first].start
    for place, item in enumerate(items[first : at + _REACH], first):
        slots = [slot for kind, slot in _SLOTS if any(entry.kind is kind for entry in item.names)][:1]
        if place == at:
            slots = [_START, _NAME] if opens(items, at) and text[item.start - 1 : item.start] != "-" else [_NAME]
        words = text[reached : item.start if slots else item.end]
        keys += [*_WORD.findall(words.lower().replace("’", "'")), *slots]
        reached = item.end
    return keys + _WORD.findall(text[reached : reached + _TAIL].partition("\n")[0].lower())


@lru_cache(maxsize=16)
def _phrases(code: str) -> dict[str, dict[str, list[Lexicon]]]:
    """By group and word. Raises DataFileError where a key or a pattern of the table is wrong."""
    found: dict[str, dict[str, list[Lexicon]]] = {group: {} for group in _GROUPS}
    table = load_table(code, "senses", optional=True)
    check_keys(code, "senses", table, _GROUPS)
    for group, entries in table.items():
        place = f"extraction/languages/{code}/senses.yaml, entry {group!r}"
        for entry in entries:
            lexicon = Lexicon({})
            for pattern in entry["phrases"]:
                if _NAME not in pattern.split():
                    raise DataFileError(f"{place}: {pattern!r} has no {_NAME} where the name stands")
                lexicon.add(pattern, group, group)
            for word in entry["words"].split():
                found[group].setdefault(word, []).append(lexicon)
    return found
