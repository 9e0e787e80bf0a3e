"""The names in a list. Its layout tells where one stands, so one that no register has is read as well as any."""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from functools import cache, cached_property

from mercato.extraction.coreference.register_facts import RegisterFacts
from mercato.extraction.grammar.items import Item
from mercato.extraction.grammar.list_words import list_words
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.club_choice import ClubChoice
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import Document, PersonRef
from mercato.register import NameKind

_WORD = re.compile(r"[^\s/]+")
_OF_NAMES = re.compile(r"[\w .'’&/-]+")
_SEASON = re.compile(r"20[1-4]\d|\bU-?\d\d")
_LONGEST = 6  # words of a name
_CODE = 3  # letters of a country's, a position's or a club's code
_NO_CLUBS = frozenset({NameKind.COUNTRY, NameKind.DEMONYM, NameKind.COMPETITION, NameKind.OUTLET})


def trimmed(text: str, start: int, end: int) -> Offsets:
    """From the first letter or figure to the last."""
    while start < end and not text[start].isalnum():
        start += 1
    while start < end and not text[end - 1].isalnum():
        end -= 1
    return start, end


@cache
def _small_words() -> frozenset[str]:
    return name_words()["particles"] | name_words()["club_links"]


class ListNames:
    """Tells names from words in one document. `items` gives those of its sentences, named; it is asked once at most."""

    def __init__(
        self, document: Document, parts: WordParts, choice: ClubChoice, items: Callable[[], Iterable[Item]]
    ) -> None:
        self._text, self._parts, self._choice, self._items = document.text, parts, choice, items
        self.register = parts.register
        self._day = document.published.day if document.published else None
        self.year = self._day.year if self._day else None

    def is_name(self, start: int, end: int) -> bool:
        """Whether all words have a capital, but for particles and figures inside: "Micky van de Ven", "Altona 93"."""
        words = _WORD.findall(self._text, start, end)
        if not 0 < len(words) <= _LONGEST or not _OF_NAMES.fullmatch(self._text, start, end):
            return False
        is_large = [word[0].isalnum() and not word.islower() for word in words]
        is_whole = all(large or word in _small_words() for large, word in zip(is_large, words, strict=True))
        return is_whole and is_large[0] and is_large[-1] and not self._text[start:end].isdigit()

    def may_be_person(self, start: int, end: int) -> bool:
        """Whether a name is nothing else: a figure, plain words, a country, a journalist, a club of several words."""
        name = self._text[start:end]
        is_taken = " " in name and (self.register.is_club(name) or name.casefold() in self.register.journalist_names)
        if is_taken or any(map(str.isdigit, name)) or not self.is_name(start, end):
            return False
        return self.is_somebody(start, end) or not (self.are_mere_words(start, end) or self.is_other(start, end))

    def is_registered(self, start: int, end: int) -> bool:
        """Whether the register has a person of this full name."""
        return " " in self._text[start:end] and bool(self.register.people_called(self._text[start:end]))

    def is_somebody(self, start: int, end: int) -> bool:
        """Whether a full name is the register's, or begins with a given name."""
        given, _, rest = self._text[start:end].partition(" ")
        return bool(rest) and (self._parts.is_given_name(given) or self.is_registered(start, end))

    def may_be_club(self, start: int, end: int) -> bool:
        """Whether a strange name is nothing else: no person, league or season, no plain words."""
        if self.has_club_word(start, end):
            return True
        is_else = self.is_somebody(start, end) or self.is_other(start, end) or _SEASON.search(self._text, start, end)
        return not (is_else or self.are_mere_words(start, end))

    def has_club_word(self, start: int, end: int) -> bool:
        """Whether "FC", "Rovers" or the like is among its words."""
        return not name_words()["club"].isdisjoint(_WORD.findall(self._text[start:end].lower()))

    def is_word(self, word: str) -> bool:
        """Whether it is a word of the language."""
        return self._parts.is_word(word)

    def are_mere_words(self, start: int, end: int) -> bool:
        """Whether they only have capitals as a heading has: "Injured", "Still Under Contract"."""
        parts, language = self._parts, self._parts.language
        words = set(_WORD.findall(self._text[start:end].lower())).difference(
            language.articles, language.preposition_roles
        )
        return all(parts.is_mere_word(word) or (parts.nouns and parts.is_noun(word)) for word in words)

    def tells_a_step(self, start: int, end: int) -> bool:
        """Whether some words are those of a sentence on a deal: "bid rejected", "no offers yet"."""
        language = self._parts.language
        keys = [token[0].lower() for token in language.tokens.finditer(self._text, start, end)]
        found = (language.lexicon.match(keys, at) for at in range(len(keys)))
        if list_words(language.code).unsettled.search(self._text, start, end) or not language.negations.isdisjoint(
            keys
        ):
            return True
        return any(match and "event" in match[1].categories for match in found)

    def long_names(self, start: int, end: int) -> list[Offsets]:
        """Where a stretch has names of the register: an "and" may be part of one."""
        return [(start + hit.start, start + hit.end) for hit in self.register.index.find(self._text[start:end])]

    def is_known_club(self, start: int, end: int) -> bool:
        """Whether a shipped club has exactly this name."""
        return self.register.is_club(self._text[start:end])

    def is_other(self, start: int, end: int) -> bool:
        """Whether it is a country, a league or an outlet, and no club."""
        entries = self.register.index.lookup(self._text[start:end])
        clubs = (self.register.clubs[entry.id] for entry in entries if entry.kind is NameKind.CLUB)
        return any(entry.kind in _NO_CLUBS for entry in entries) and all(club.national for club in clubs)

    def is_outlet(self, start: int, end: int) -> bool:
        """Whether an outlet has exactly this name, and no club."""
        return self.is_other(start, end) and bool(self.register.index.ids(self._text[start:end], NameKind.OUTLET))

    def best_club(self, names: Sequence[Offsets]) -> Offsets | None:
        """Of the names beside a person the one of his other club: "(Betis, España)", "(DEF, Arsenal, Ing)"."""
        possible = [name for name in names if not self.is_other(*name)]
        ranked = sorted(possible, key=lambda name: (name[1] - name[0] <= _CODE, not self.is_known_club(*name)))
        return ranked[0] if ranked else None

    def club(self, start: int, end: int) -> ClubName:
        """The club that is called so: as in a sentence, else the register's of that name, else a strange one."""
        written = self._text[start:end]
        ids = self.register.index.ids(written, NameKind.CLUB)
        for item, name in self.clubs_in(start, end):
            rest = _WORD.findall(self._text, start, item.start) + _WORD.findall(self._text, item.end, end)
            is_all = all(len(word) <= _CODE and word.lower() in name_words()["club"] for word in rest)
            if is_all and not (ids and name.nickname):
                return name
        if ids:
            club = self.register.clubs[self._choice.among(list(ids), written, self._named)]
            return ClubName(club.name, club)
        return ClubName(written)

    def clubs_in(self, start: int, end: int) -> list[tuple[Item, ClubName]]:
        """The clubs that a stretch of text names."""
        first, last = (bisect_left(self._clubs, at, key=lambda found: found[0].start) for at in (start, end))
        return [(item, name) for item, name in self._clubs[first:last] if item.end <= end]

    def person(self, start: int, end: int, clubs: Iterable[ClubName]) -> PersonRef:
        """Somebody between these clubs; with the register's id where he is no mere namesake."""
        name = self._text[start:end]
        facts = RegisterFacts(self.register, self._day)
        facts.named = frozenset(club.key for club in clubs)
        people = self.register.people_called(name) or self._parts.by_surname(name)
        there = [person for person in people if facts.has_club_in_text(person)]
        being = Being(name)
        being.people = tuple(one for one in (there or people) if facts.may_be_meant(one, being))
        return being.ref if there or " " in name else PersonRef(name)

    @cached_property
    def _clubs(self) -> list[tuple[Item, ClubName]]:
        return [(item, item.value) for item in self._items() if isinstance(item.value, ClubName)]

    @cached_property
    def _named(self) -> Counter[str]:
        return Counter(name.key for _, name in self._clubs if name.club)
