"""Sentences by their marks alone: enough to find one again in another text of an article."""

import re
from bisect import bisect_left, bisect_right
from functools import lru_cache
from itertools import pairwise

from mercato.model.documents import Span

_SHORTENED = r"(?<!\b[A-Z])(?<!\b[A-Z][a-z])(?<!\s\d)(?<!\s\d\d)(?<!\d\s[A-Z][a-z]{2})"
_SURE_END = re.compile(rf"""(?:{_SHORTENED}\.|[!?])["'”“’»«)]*[^\S\n](?![a-z])|\n""")
"""Not in "St. Pauli", "1. FC" or "4 Mio. Euro": half a sentence would hide what is changed in the other half."""
_MARKS = re.compile(r"(?<=[^\W\d])\W+(?=\w)")  # not those of a figure: 4.5 is not 4-5
_MEANT = re.compile(r"\w+|[?£€$%]")


def ends_in_full_stop(line: str) -> bool:
    """Whether a line closes as prose does, inside quotes or not."""
    return line.rstrip("\"”“»«'’").endswith(".")


class Sentences:
    """Those of one text. Two are the same where they differ only in commas, blanks, capitals and the like."""

    def __init__(self, text: str) -> None:
        self._text = text
        self._bounds = [0, *(end.end() for end in _SURE_END.finditer(text)), len(text)]
        self._all = [" ".join(_MEANT.findall(text[start:end].casefold())) for start, end in pairwise(self._bounds)]

    def around(self, words: Span) -> list[str]:
        """The bare words of the sentence of some words; of several, where they run over a full stop."""
        return self._all[self._number(words) : bisect_left(self._bounds, words.end)]

    def has(self, words: Span, of: Sentences) -> bool:
        """Whether it has the sentence in which some words `of` another text stand."""
        return all(sentence in self._all for sentence in of.around(words))

    def find(self, words: Span, of: Sentences) -> Span | None:
        """Some words `of` another text, in the same sentence of this one."""
        if not self.has(words, of):
            return None
        told = of.around(words)
        at = self._all.index(told[0])
        start, *_, end = self._bounds[at : at + len(told) + 1]
        aim = start + words.start - of._bounds[of._number(words)]
        pattern = r"\W+".join(map(re.escape, _MARKS.split(words.text)))
        places = re.compile(pattern, re.IGNORECASE).finditer(self._text, start, end)
        found = min(places, key=lambda place: abs(place.start() - aim), default=None)
        return Span(*found.span(), found[0]) if found else None

    def _number(self, words: Span) -> int:
        return bisect_right(self._bounds, words.start) - 1


@lru_cache(maxsize=16)
def sentences_of(text: str) -> Sentences:
    """Kept, as one text is held against many others."""
    return Sentences(text)
