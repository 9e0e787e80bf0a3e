"""Two words that say together what neither says alone: "gettare la spugna", "das Handtuch werfen".

`languages/<code>/idioms.txt` has `class: first second, ...` on each line. Each of the two is a word or a `stem*`, or
several with `|` between. They may stand in either order and some words apart, as German has them. Such a meeting may be
chance, so the rules take no notice of it; the network weighs it.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import lru_cache
from importlib.resources import files

from mercato.errors import DataFileError

_SHORTEST = 3  # letters of a stem
_FORM = rf"(?:\w{{{_SHORTEST},}}\*|\w+)"
_HALF = rf"{_FORM}(?:\|{_FORM})*"
_LINE = re.compile(rf"([a-z_]+): ({_HALF} {_HALF}(?:, {_HALF} {_HALF})*)")
_APART = 6  # places between the two words, at most
_KEPT = 65_536  # bounds memory on hostile input


class Idioms:
    """The idioms of one language. Number n has the halves 2n and 2n + 1."""

    def __init__(self, lines: Iterable[str], name: str) -> None:
        """Raises DataFileError at the first line that is not of the form; `name` is told in it."""
        self._classes: list[str] = []
        self._forms: dict[str, set[int]] = defaultdict(set)
        self._halves = lru_cache(maxsize=_KEPT)(self._find_halves)
        for number, line in enumerate(lines, 1):
            if told := _LINE.fullmatch(line.strip()):
                for idiom in told[2].split(", "):
                    self._add(told[1], idiom)
            elif line.strip() and not line.startswith("#"):
                raise DataFileError(
                    f"{name}:{number}: not `class: first second, ...` with stems of three letters or more, "
                    "as in `withdrawn: throw*|threw towel`."
                )

    @property
    def names(self) -> frozenset[str]:
        """All their classes."""
        return frozenset(self._classes)

    def _add(self, class_: str, idiom: str) -> None:
        for half, forms in enumerate(idiom.split(), 2 * len(self._classes)):
            for form in forms.split("|"):
                self._forms[form].add(half)
        self._classes.append(class_)

    def _find_halves(self, word: str) -> tuple[frozenset[int], frozenset[int]]:
        """The halves that a word is, and those that it needs beside it."""
        forms = (word, *(f"{word[:end]}*" for end in range(_SHORTEST, len(word) + 1)))
        halves = frozenset(half for form in forms for half in self._forms.get(form, ()))
        return halves, frozenset(half ^ 1 for half in halves)

    def among(self, words: Iterable[tuple[int, str]]) -> Iterator[tuple[int, str]]:
        """The place and the class of each word of an idiom; `words` are in small letters, each with its place."""
        waiting: list[tuple[int, frozenset[int]]] = []
        for place, word in words:
            halves, needed = self._halves(word)
            if halves:
                waiting = [other for other in waiting if place - other[0] <= _APART]
                for other, lacking in waiting:
                    for half in halves & lacking:
                        yield from ((at, self._classes[half // 2]) for at in (other, place))
                waiting.append((place, needed))


@lru_cache(maxsize=16)
def load_idioms(language: str) -> Idioms:
    """The idioms of a language; none where it has no such file."""
    path = files("mercato.extraction").joinpath("languages", language, "idioms.txt")
    lines = path.read_text(encoding="utf-8").splitlines() if path.is_file() else []
    return Idioms(lines, f"languages/{language}/idioms.txt")
