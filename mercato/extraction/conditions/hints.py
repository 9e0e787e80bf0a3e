"""What may be a condition though no "if" opens it. The rules make nothing of these; the learned step weighs them."""

import re
from collections.abc import Iterator
from functools import lru_cache

from mercato.extraction.conditions.clauses import Clause, clause_of
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Row
from mercato.extraction.steps.event import Event

Parsed = tuple[Sentence, Row, list[Event]]
"""A sentence with its nodes and its steps."""
_PART = re.compile(r"\w(?:[^,;:]{0,300}\w)?")  # of a sentence, between its commas
_LONGEST_CASE = 400  # characters of what "in that case" looks back on


class Hints:
    """Finds them in the sentences of one document."""

    def __init__(self, text: str, language: Language) -> None:
        none: frozenset[str] = frozenset()
        self._text = text
        self._prerequisite = any_of(language.words.get("prerequisites", none))
        self._supposing = _openings(language.words.get("supposing", none))
        self._reflexive = _phrases(language.words.get("reflexives", none))
        self._then = any_of(language.words.get("in_that_case", none) | language.words.get("otherwise", none))

    def is_reflexive(self, row: Sentence, start: int) -> bool:
        """Whether the word for "if" at `start` is the pronoun that is spelled like it: "pode se tornar"."""
        return any(
            found.start() <= start < found.end() for found in self._reflexive.finditer(self._text, row.start, row.end)
        )

    def parts(self, row: Sentence, nodes: Row, events: list[Event], sentence: int) -> list[Clause]:
        """What must come first or is supposed: "but must first sell Harkin", "Partendo Sensi, ..."."""
        return [clause_of(span, nodes, events, sentence) for span in self._parts(row, events)]

    def _parts(self, row: Sentence, events: list[Event]) -> Iterator[Offsets]:
        """Each from comma to comma; a step before its words is what waits: "can join only after"."""
        for part in _PART.finditer(self._text, row.start, row.end):
            if words := self._prerequisite.search(self._text, *part.span()):
                waits = any(part.start() <= event.span[0] and event.span[1] <= words.start() for event in events)
                yield (words if waits else part).start(), part.end()
            elif self._supposing.match(self._text, *part.span()):
                yield part.span()

    def case(
        self, row: Sentence, nodes: Row, events: list[Event], sentence: int, before: Parsed | None
    ) -> list[Clause]:
        """ "Harkin may leave. In that case": the words that look back, with the step that they look back on."""
        words = self._then.search(self._text, row.start, row.end)
        if words is None:
            return []
        if before is None or any(event.people and event.span[1] <= words.start() for event in events):
            before = row, nodes, events
        told, its_nodes, its_events = before
        if not 0 < words.start() - told.start <= _LONGEST_CASE:
            return []
        clause = clause_of((told.start, min(told.end, words.start())), its_nodes, its_events, sentence)
        clause.span, clause.recalled_by = (told.start, words.end()), words.span()
        return [clause]


@lru_cache(maxsize=32)
def _openings(phrases: frozenset[str]) -> re.Pattern[str]:
    """Matches one of these phrases with more words behind it."""
    return re.compile(rf"{_phrases(phrases).pattern} \w", re.IGNORECASE)


@lru_cache(maxsize=32)
def _phrases(phrases: frozenset[str]) -> re.Pattern[str]:
    """Finds one of these phrases; in a phrase "-ndo" is any word that ends so, but for a name."""
    choices = (" ".join(map(_word, phrase.split())) for phrase in sorted(phrases))
    return re.compile(rf"\b(?:{'|'.join(choices) or '(?!)'})\b", re.IGNORECASE)


def _word(word: str) -> str:
    return rf"(?<! (?=(?-i:[A-ZÀ-Þ])))\w{{2,}}{re.escape(word[1:])}" if word.startswith("-") else re.escape(word)
