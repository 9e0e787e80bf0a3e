"""Conditions that no word opens: in "Geht Kobel, kommt Atubolu" both clauses begin with their verb."""

import re

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.sentences import Sentence

_FIRST = re.compile(r"(?:[^:,]{1,60}: )?[\"„“]?(\w+) (\w+)")  # a headline's "BVB: " may stand before it
_NEXT = re.compile(r", (\w+) (\w*)")


class VerbFirst:
    """Finds such conditions in a language that has `consequents`, the words that may open what follows from one."""

    def __init__(self, text: str, language: Language) -> None:
        self._text = text
        self._consequents = language.words.get("consequents", frozenset())
        self._auxiliaries = language.words.get("auxiliaries", frozenset())
        self._no_verbs = language.words.get("no_verbs", frozenset())
        self._finite = language.verbs.finite

    def spans(self, row: Sentence) -> list[Offsets]:
        """The condition that opens a sentence, if one does; a question has its verb first for another reason."""
        first = _FIRST.match(self._text, row.start, row.end) if self._consequents and not row.is_question else None
        if first is None or not self._is_finite(verb := first[1].lower()):
            return []
        if verb in self._no_verbs or first[2] in self._auxiliaries:
            return []  # spelt like one: "Sein Vertrag endet", "Verhandelt wird noch"
        for comma in _NEXT.finditer(self._text, first.end(), row.end):
            if self._is_finite(comma[2] if comma[1] in self._consequents else comma[1]):
                return [(first.start(1), comma.start())]
        return []

    def _is_finite(self, word: str) -> bool:
        return word in self._finite or word in self._auxiliaries
