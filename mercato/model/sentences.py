"""The sentence around some words, by its marks alone: enough to find it again in another text of an article."""

from __future__ import annotations

import re

from mercato.model.documents import Span

SENTENCE_END = re.compile(r"(?<=[.!?])\s|\n")
_REACH = 300  # characters to either side of some words in which the ends of their sentence are looked for


def sentence_around(text: str, words: Span) -> Span:
    """It holds the words whole, also where they run over a full stop."""
    start = words.start - len(SENTENCE_END.split(text[max(0, words.start - _REACH) : words.start])[-1])
    end = words.end + len(SENTENCE_END.split(text[words.end : words.end + _REACH])[0])
    return Span(start, end, text[start:end])
