"""Figures that look like millions and measure something else: a player's height or weight, the length of a shot."""

import re
from collections.abc import Mapping
from typing import Any

from mercato.extraction.grammar.sums import SumReader
from mercato.extraction.grammar.tokens import one_of

# The metre is a small "m". Millions are so too, but not at a man's height or apart from their number.
_HEIGHT = r"(?:1[.,][5-9]|2[.,][01])\d"
_METRES = re.compile(rf"(?:{_HEIGHT}[ -]?|\d+(?:[.,]\d+)? )m\b")
_WEIGHT = r"(?:[5-9]|10)\d"
_REACH = 40  # characters of a phrase before and behind its number


class Measures:
    """Tells them in one language. `data` is its `figures.yaml`, of which they have the phrases `no_sums`."""

    def __init__(self, data: Mapping[str, Any], sums: SumReader) -> None:
        numbers = {"#": rf"\d+(?:[.,]\d+)?|{sums.in_words}", "<height>": _HEIGHT, "<weight>": _WEIGHT}
        phrases = [
            r"\s?".join(f"(?:{numbers.get(word) or one_of(word.split('|'))})" for word in phrase.split())
            for phrase in data.get("no_sums", ())
        ]
        self._phrase = re.compile(rf"\b(?:{'|'.join(phrases) or one_of(())})\b", re.I)

    def is_one(self, text: str, start: int) -> bool:
        """Whether the number at `start` is one, unless it names a currency."""
        phrases = self._phrase.finditer(text, max(start - _REACH, 0), start + _REACH)
        return bool(_METRES.match(text, start)) or any(one.start() <= start < one.end() for one in phrases)
