"""Where the towns of `towns.txt` stand in a sentence, whatever they mean there."""

from collections.abc import Iterator
from typing import NamedTuple

from mercato.extraction.grammar.items import NO_NAME, Item, ItemKind
from mercato.extraction.grammar.word_lists import last_names, name_words, towns
from mercato.extraction.mentions.designators import Designator, designator_at
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register.index import fold_name

_LONGEST = 5  # items: "La Roche-sur-Yon"
_LETTERS = range(2, 5)


class Town(NamedTuple):
    """A town in a sentence: the places of its first and last item, and its characters, which may be fewer."""

    items: list[Item]
    first: int
    last: int
    start: int
    end: int


class Gazetteer:
    """The towns of one language, and its adjectives of towns that clubs are called by: "Scafatese"."""

    def __init__(self, parts: WordParts) -> None:
        self._parts, self._words = parts, parts.language.words
        self._listed = towns(parts.language.code)
        self._endings = tuple(self._words.get("club_adjectives", ()))

    def is_adjective(self, name: str) -> bool:
        """Whether it only ends like one of those."""
        return name not in self._listed and name.endswith(self._endings)

    def among(self, text: str, items: list[Item]) -> Iterator[Town]:
        """The longest from each word with a capital on, that the register has not as a whole."""
        taken = 0
        for at, item in enumerate(items):
            town = self.town_at(text, items, at) if at >= taken and text[item.start].isupper() else None
            if town and town.first >= taken:
                yield town
                taken = town.last + 1

    def town_at(self, text: str, items: list[Item], at: int) -> Town | None:
        """The one that opens with an item, or is inside it."""
        item = items[at]
        for last in range(min(at + _LONGEST, len(items)) - 1, at, -1):
            if text[item.start : items[last].end].replace("’", "'") in self._listed:
                is_named = items[last].names and last == at + 1 and item.key in self._parts.language.articles
                return None if is_named else self._whole(text, items, at, last)  # "La Roma"
        if item.kind is not ItemKind.WORD or item.names:
            return None
        written = text[item.start : item.end]
        if written in self._listed or written.endswith(self._endings):
            town = self._whole(text, items, at, at)
            is_word = item.value is NO_NAME or self._parts.is_word(written) or self._parts.is_noun(item.key)
            is_closed = town.last > at and not self._parts.nouns and item.key not in self._parts.vocabulary
            return None if is_word and not is_closed else town
        start, end = self._part(written, opens(items, at))
        return Town(items, at, at, item.start + start, item.start + end) if end else None

    def _whole(self, text: str, items: list[Item], first: int, last: int) -> Town:
        """With what else is of the club's name: "Bath City", "UP Plasencia"."""
        if first > 0 and _is_beside(text, items, first) and self._are_letters(text, items[first - 1]):
            first -= 1
        elif _is_beside(text, items, last + 1) and self._closes(text, items, last + 1):
            last += 1
        return Town(items, first, last, items[first].start, items[last].end)

    def _are_letters(self, text: str, item: Item) -> bool:
        """Whether it is a few capitals that stand for nothing known."""
        written = text[item.start : item.end]
        if item.kind is not ItemKind.WORD or not written.isupper() or len(written) not in _LETTERS:
            return False
        words = name_words()
        return not (self._parts.is_word(written) or item.key in words["outlet"] or item.key in words["organisation"])

    def _closes(self, text: str, items: list[Item], at: int) -> bool:
        return designator_at(text, items, at, self._parts) is Designator.ENDING or self._are_letters(text, items[at])

    def _part(self, word: str, is_first: bool) -> tuple[int, int]:
        """Where a town is in a word: "Bocholts", "Bocholt-Stürmer", the affair "Rossi-Fasano"; (0, 0) for none."""
        parts, (head, _, tail) = self._parts, word.partition("-")
        if not tail:
            is_owner = word.endswith(parts.genitive) and not (parts.is_surname(word) or parts.is_given_name(word))
            return (0, len(word) - 1) if is_owner and self._is_plain(word[:-1]) and not parts.is_word(word) else (0, 0)
        if parts.is_well_known(word):
            return 0, 0
        if parts.nouns:
            return (0, len(head)) if self._is_plain(head) and parts.is_common_noun(tail) else (0, 0)
        is_affair = "dropped_subjects" in self._words["switches"] or parts.is_surname(head) or parts.is_surname(tail)
        if not (is_first and is_affair and tail[0].isupper()) or self._is_plain(head) == self._is_plain(tail):
            return 0, 0
        return (0, len(head)) if self._is_plain(head) else (len(head) + 1, len(word))

    def _is_plain(self, word: str) -> bool:
        """Whether it is a town, and neither a word nor anybody's name."""
        return word in self._listed and not self._parts.is_word(word) and not self.may_be_somebody(word)

    def may_be_somebody(self, name: str) -> bool:
        """Whether people are called so."""
        parts, first = self._parts, name.split()[0]
        has_given_name = parts.is_given_name(first) and first.lower() not in parts.language.articles  # "Les Mureaux"
        return fold_name(name) in last_names() or has_given_name or bool(parts.by_last_names(name))


def _is_beside(text: str, items: list[Item], at: int) -> bool:
    """Whether there is an item at a place, and only a space between it and the one before."""
    return at < len(items) and text[items[at - 1].end : items[at].start] == " "
