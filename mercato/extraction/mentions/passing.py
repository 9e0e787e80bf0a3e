"""What a text names in passing only: where somebody was born, whom he has played against or is likened to.

A lone club beside a player is nearly always his own, and would be taken for that. The words are in `passing.yaml` of
each language, apart from the other tables: a word that those knew would change what is seen of every text that has it.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import product

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language, check_keys, load_table
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.sentences import Sentence

Words = tuple[str, ...]

_KEYS = ("before_clubs", "behind_clubs", "before_people", "behind_people")
NO_CLUB = ""
"""The value of a town that stands for none."""
_REACH = 60  # characters that hold any phrase of the tables


class Passing:
    """Tells by the words before and behind a name, in one language."""

    def __init__(self, language: Language) -> None:
        """Raises DataFileError where its table has a wrong key."""
        table = load_table(language.code, "passing", optional=True)
        check_keys(language.code, "passing", table, _KEYS)
        self._phrases = {key: _phrases(table.get(key, ())) for key in _KEYS}
        self._lengths = {len(phrase) for phrases in self._phrases.values() for phrase in phrases}
        self._articles = language.articles
        # "the win over Ceuta, who have signed X", "a goal against Lyon's keeper"
        self._telling_more = language.words["relatives"] | language.words["position_nouns"] | {"'"}

    def settle(self, text: str, rows: Sequence[Sentence]) -> None:
        """Of what is never named in another way, a club or a town becomes a mere place, and a person is dropped."""
        named: dict[object, list[tuple[Sentence, Item]]] = defaultdict(list)
        for row in rows:
            for item in row.items:
                if (key := _key(item)) is not None:
                    named[key].append((row, item))
        for mentions in named.values():
            for row, item in mentions if all(self._is_passing(text, *mention) for mention in mentions) else ():
                if item.kind is ItemKind.PERSON:
                    row.items.remove(item)
                else:
                    item.become(ItemKind.CITY, NO_CLUB)

    def _is_passing(self, text: str, row: Sentence, item: Item) -> bool:
        sort = "people" if item.kind is ItemKind.PERSON else "clubs"
        before = _words(text[max(row.start, item.start - _REACH) : item.start])
        behind = _words(text[item.end : min(row.end, item.end + _REACH)])
        bare = before[:-1] if before and before[-1] in self._articles else before
        leading, following = self._phrases[f"before_{sort}"], self._phrases[f"behind_{sort}"]
        is_beside = any(
            before[-count:] in leading or bare[-count:] in leading or behind[:count] in following
            for count in self._lengths
        )
        return is_beside and self._telling_more.isdisjoint(behind[:1])


def _key(item: Item) -> object:
    """What the mentions of one club, town or person have in common; None for any other item."""
    if isinstance(item.value, ClubName):
        return item.value.key
    if isinstance(item.value, PersonName):
        return item.kind, item.value.name.rpartition(" ")[2]
    return item if item.kind is ItemKind.CITY else None


def _words(text: str) -> Words:
    """In small letters; an elided word is one, a mark at a word's end is dropped, and a hyphen is a space."""
    parted = text.lower().replace("’", "'").replace("'", "' ").replace("-", " ")
    return tuple(word for written in parted.split() if (word := written.rstrip(".,;")))


def _phrases(entries: Iterable[str]) -> frozenset[Words]:
    """All that some entries stand for: "brother|father plays for" are two."""
    return frozenset(phrase for entry in entries for phrase in product(*(word.split("|") for word in entry.split())))
