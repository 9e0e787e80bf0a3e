"""What the words of football news mean: some sixty classes of words in each language.

`languages/<code>/thesaurus.txt` has `class: word, stem*, ...` on each line; a stem stands for all words that begin with
it. The network looks at classes and not only at words, so that a word which no training text has is not lost on it.
"""

import re
from collections.abc import Iterable
from functools import lru_cache
from importlib.resources import files

from mercato.errors import DataFileError

_LINE = re.compile(r"([a-z_]+): ([^\s,]+(?:, [^\s,]+)*)")
_KEPT = 65_536  # words whose meanings are remembered; bounds memory on hostile input
_SHORTEST = 3  # letters of a stem
NOTHING: frozenset[str] = frozenset()


class Thesaurus:
    """The classes of one language's words."""

    def __init__(self, lines: Iterable[str], name: str) -> None:
        """Raises DataFileError at the first line that is not of the form; `name` is told in it."""
        self._words: dict[str, frozenset[str]] = {}
        self._stems: dict[str, frozenset[str]] = {}
        self._known: dict[str, frozenset[str]] = {}
        for number, line in enumerate(lines, 1):
            if not line.strip() or line.startswith("#"):
                continue
            told = _LINE.fullmatch(line.strip())
            if told is None:
                raise DataFileError(f"{name}:{number}: not `class: word, stem*, ...`, as in `want: eye, admir*`.")
            for entry in told[2].split(", "):
                word = entry.removesuffix("*")
                if word != entry and len(word) < _SHORTEST:
                    raise DataFileError(
                        f"{name}:{number}: {entry!r} is too short a stem; write at least three letters."
                    )
                table = self._words if word == entry else self._stems
                table[word] = table.get(word, NOTHING) | {told[1]}

    @property
    def names(self) -> frozenset[str]:
        """All its classes."""
        return NOTHING.union(*self._words.values(), *self._stems.values())

    def classes(self, word: str) -> frozenset[str]:
        """The classes of a word in small letters: as written, else by the longest stem."""
        found = self._known.get(word)
        if found is None:
            stems = (word[:end] for end in range(len(word), _SHORTEST - 1, -1))
            found = self._words.get(word) or next((self._stems[s] for s in stems if s in self._stems), NOTHING)
            if len(self._known) < _KEPT:
                self._known[word] = found
        return found


@lru_cache(maxsize=16)
def load_thesaurus(language: str) -> Thesaurus | None:
    """The thesaurus of a language; None where it has none."""
    path = files("mercato.extraction").joinpath("languages", language, "thesaurus.txt")
    if not path.is_file():
        return None
    return Thesaurus(path.read_text(encoding="utf-8").splitlines(), f"languages/{language}/thesaurus.txt")
