"""The words of lists and tables of transfers: `languages/<code>/lists.yaml`. The English table explains each group."""

import re
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple

from mercato.errors import DataFileError
from mercato.extraction.grammar.language import load_language, load_table
from mercato.extraction.grammar.tokens import Offsets, one_of
from mercato.extraction.grammar.word_lists import any_of


class Label(StrEnum):
    """What a list is of."""

    ARRIVALS = "arrivals"
    DEPARTURES = "departures"
    COMPLETED = "completed"
    TARGETS = "targets"
    RUMOURS = "rumours"
    TALKS = "talks"
    MAY_LEAVE = "may_leave"
    RENEWALS = "renewals"
    RETURNS = "returns"
    STAFF = "staff"
    SQUAD = "squad"


UNMADE = (Label.TARGETS, Label.RUMOURS, Label.TALKS, Label.MAY_LEAVE)
"""The labels of moves that are not made."""
BESIDE = (Label.STAFF, Label.SQUAD)
"""The labels of people who do not move."""


class Column(StrEnum):
    """What a cell holds."""

    PERSON = "person"
    FROM = "from"
    TO = "to"
    CLUB = "club"
    TERMS = "terms"
    OTHER = "other"


class Term(StrEnum):
    """What an entry says beside its names. The deals come in the order in which one overrules another."""

    OBLIGATION = "loan+obligation"
    OPTION = "loan+option"
    PERMANENT = "permanent"
    LOAN = "loan"
    SWAP = "swap"
    FREE = "free"
    RETURNS = "returns"
    GONE = "gone"
    UNDISCLOSED = "undisclosed"
    COACH = "coach"
    BOTH = "both"
    FILLER = "fillers"


class Mood(StrEnum):
    """Why a list is no news of moves that were made; the later overrules."""

    TEAM_NEWS = "team_news"
    DOUBT = "doubts"
    RETROSPECT = "retrospects"


class Phrase[Meaning: StrEnum](NamedTuple):
    """Words of a text that a table has."""

    meaning: Meaning
    start: int
    end: int

    @property
    def place(self) -> Offsets:
        """Where they begin and end."""
        return self.start, self.end


class Phrases[Meaning: StrEnum]:
    """Some groups of phrases, found as whole words in any case."""

    def __init__(self, groups: Mapping[Meaning, Sequence[str]]) -> None:
        self._meanings = {_plain(phrase): meaning for meaning, phrases in groups.items() for phrase in phrases}
        choices = one_of(self._meanings).replace("'", "['’]")
        self.pattern = re.compile(rf"(?<![\w'’])(?:{choices})(?:(?<=['’.])|(?![\w'’]))", re.IGNORECASE)

    def of(self, words: str) -> Meaning | None:
        """What these words mean as a whole."""
        return self._meanings.get(_plain(words))

    def find(self, text: str, start: int, end: int) -> Iterator[Phrase[Meaning]]:
        """The phrases in a stretch of text, of overlapping ones the first and longest."""
        for found in self.pattern.finditer(text, start, end):
            if (meaning := self.of(found[0])) is not None:
                yield Phrase(meaning, *found.span())


def _plain(words: str) -> str:
    return words.lower().replace("’", "'")


class ListWords:
    """The table of one language; empty where it has none."""

    def __init__(self, code: str) -> None:
        """Raises DataFileError where a group is unknown."""
        self._code, self._table = code, load_table(code, "lists", optional=True)
        self.vague = Phrases(vague := self._groups("vague_labels", Label))
        plain = self._groups("labels", Label)
        self.labels = Phrases({label: [*plain.get(label, ()), *vague.get(label, ())] for label in Label})
        self.moods = Phrases({mood: self._table.get(mood, ()) for mood in Mood})
        self.beside_labels = frozenset(self._table.get("beside_labels", ()))
        self.unsettled = any_of(frozenset((*self._table.get("unsettled", ()), *self._table.get("doubts", ()))))
        self.ties = any_of(frozenset(self._table.get("ties", ())))
        self.between_news = any_of(frozenset(self._table.get("between_news", ())))
        self.columns = Phrases(self._groups("columns", Column))
        self.sides = Phrases(self._groups("sides", Column))
        terms = self._groups("terms", Term)
        fillers = [*load_language(code).words["position_nouns"], *terms.pop(Term.FILLER, ())]
        self.terms = Phrases({Term.FILLER: fillers, **terms})

    def _groups[Meaning: StrEnum](self, key: str, names: type[Meaning]) -> dict[Meaning, list[str]]:
        try:
            return {names(name): phrases for name, phrases in self._table.get(key, {}).items()}
        except ValueError as fault:
            place = f"extraction/languages/{self._code}/lists.yaml, {key}"
            raise DataFileError(f"{place}: {fault}; known: {', '.join(names)}") from fault


list_words = lru_cache(maxsize=16)(ListWords)
