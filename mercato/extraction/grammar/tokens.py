"""What a token is: one pattern for all languages, with the possessive endings of one."""

import re
from collections.abc import Iterable

Offsets = tuple[int, int]
"""Where words begin and end in a text, in characters; a `Span` of the model has the words too."""
LINK = r"(?:https?://|pic\.(?:twitter|x)\.com/)\S+"
"""An address: one token, whatever names and figures seem to stand in it."""
WILDCARD = "*"
"""In the words of some tables it stands for more letters: "expir*"."""
QUOTES = frozenset("\"„“”«»‘’'")
_SURNAME_PREFIX = r"(?-i:(?<=[a-z,] )[DMN])"  # "D'Errico", "N'diaye": inside a sentence no elided word has a capital
_PARTS = "{0,50}"  # of a word or a number; the matcher keeps a frame for each, so an endless one would fill the memory


def without_case_twins(text: str) -> str:
    """Patterns that ignore case take "İ", "ı" and "ſ" for plain letters, and `lower` does not: they become those."""
    return text.replace("İ", "I").replace("ı", "i").replace("ſ", "s")


def one_of(words: Iterable[str]) -> str:
    """A pattern for one of the words, the longest first; of none, one that never matches.

    Words that begin alike share their beginning, as in a trie: `re` tries choices one by one, at each place of a text.
    """
    return _choices(sorted(set(words), key=lambda word: (-len(word), word))) or "(?!)"


def _choices(words: list[str]) -> str:
    rests: dict[str, list[str]] = {}
    for word in words:
        rests.setdefault(word[:1], []).append(word[1:])
    # Where two branches may match at one place, as "M" and "m" or a wildcard may, only a row keeps the longest first.
    if len(rests) == len(words) or WILDCARD in rests or len(set(map(str.lower, rests))) < len(rests):
        return "|".join(map(re.escape, words))
    return "|".join(
        f"{re.escape(first)}(?:{_choices(some)})" if len(some) > 1 else re.escape(first + some[0])
        for first, some in rests.items()
    )


def token_pattern(possessive: frozenset[str], elisions: frozenset[str] = frozenset()) -> re.Pattern[str]:
    """Handles and addresses, words with their possessive ending apart, numbers, marks: one group for each.

    `elisions` are words that lose their end before a vowel ("dell'", "l'"): each is a word of its own.
    """
    endings = one_of(possessive)
    elided = one_of(word.rstrip("'") for word in elisions)
    elided = rf"(?!{_SURNAME_PREFIX})(?:{elided})['’](?= ?\w| ?$)|" if elisions else ""
    word = rf"{elided}[^\W\d_]+(?:[-/][^\W_]+|['’](?!(?:{endings})\b)[^\W\d_]+){_PARTS}"
    return re.compile(rf"(@\w+|#\w+)|({LINK})|({word})(['’](?:{endings})\b)?|(\d+(?:[.,]\d+){_PARTS})|(\S)", re.I)


class WordKeys(dict[str, str]):
    """What patterns see of a word as written: its lower case, or nothing where it can matter to no reading.

    That is a lower-case word which no table of the language holds. Words are looked up once and then kept.
    """

    def __init__(self, vocabulary: frozenset[str]) -> None:
        self.vocabulary = vocabulary

    def __missing__(self, written: str) -> str:
        straight = written.replace("’", "'")
        key = straight.lower()
        if written.islower() and straight not in self.vocabulary:
            key = ""
        if len(self) < 65_536:  # bounds memory on hostile input
            self[written] = key
        return key
