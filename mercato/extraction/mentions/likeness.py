"""Whether a word that no list has looks like a surname: "Grabowski" does, "Angriffslust" does not."""

import math
from collections import Counter
from collections.abc import Iterable
from functools import cache

from mercato.model.languages import common_words, listed_words

_LETTERS = (3, 4)  # of the pieces that are counted
_UNSEEN = 0.5  # is added to each count


class Likeness:
    """Tells surnames from words by their runs of letters: naive Bayes (after Cucerzan and Yarowsky, 1999)."""

    def __init__(self, surnames: Iterable[str], words: Iterable[str]) -> None:
        self._surnames = Counter(piece for name in surnames for piece in _pieces(name))
        self._words = Counter(piece for word in words for piece in _pieces(word))
        self._scale = self._surnames.total() / (self._words.total() or 1)

    def log_odds(self, word: str) -> float:
        """Of being a surname, where as many are surnames as not."""
        counts = ((self._surnames[piece], self._words[piece] * self._scale) for piece in _pieces(word))
        return sum(math.log((ours + _UNSEEN) / (theirs + _UNSEEN)) for ours, theirs in counts) / len(_LETTERS)


@cache
def likeness(code: str) -> Likeness:
    """For a language, from the lists of surnames and of its common words."""
    return Likeness(listed_words("lists/surnames.txt"), common_words(code))


def _pieces(word: str) -> list[str]:
    marked = f"^{word.lower()}$"
    return [marked[at : at + length] for length in _LETTERS for at in range(len(marked) - length + 1)]
