"""Words that are better left unread where they stand: "a fee close to £12m" brings no deal close.

`languages/<code>/unread.txt` has one phrase on each line, with those words in brackets: `fee|sum (close to) <money>`.
"a|b" is either word, `_` joins the words of one choice, and a phrase may end in `<money>`, `<date>`, or `<end>`
for a mark or the end of the sentence.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

from mercato.errors import DataFileError
from mercato.extraction.grammar.items import Item
from mercato.extraction.grammar.tokens import Offsets, one_of
from mercato.model.languages import language_folders

_LINE = re.compile(r"(?:([^()<>]+) )?\(([^()<>]+)\)(?: ([^()<>]+))?(?: (<money>|<date>)|( <end>))?")
_END = r"(?= ?(?:[.,;:!]|$))"
_WORD = re.compile(r"\w+")


class Unread:
    """The phrases of one language."""

    def __init__(self, lines: Iterable[str], name: str) -> None:
        """Raises DataFileError at the first line that is not of the form; `name` is told in it."""
        self._by_first_word: dict[str, list[tuple[re.Pattern[str], str | None]]] = {}
        for number, line in enumerate(map(str.strip, lines), 1):
            if not line or line.startswith("#"):
                continue
            if (parts := _LINE.fullmatch(line)) is None:
                raise DataFileError(f"{name}:{number}: not `words (unread words) words`, as in `(close to) <money>`.")
            before, unread, behind, figure, ends = parts.groups()
            closing = _pattern(behind) + (_END if ends else "")
            pattern = re.compile(f"{_pattern(before)}({_pattern(unread)}){closing}", re.IGNORECASE)
            for first in {re.split(r"[\W_]", choice)[0] for choice in (before or unread).split()[0].split("|")}:
                self._by_first_word.setdefault(first, []).append((pattern, figure))

    def spans(self, text: str, start: int, end: int, items: Sequence[Item]) -> Iterator[Offsets]:
        """Where such words stand in a sentence with these `items`; never in a name or a figure."""
        found = [
            (match, figure)
            for word in _WORD.finditer(text, start, end)
            for pattern, figure in self._by_first_word.get(word[0].lower(), ())
            if (match := pattern.match(text, word.start(), end))
        ]
        valued = [item for item in items if item.value is not None] if found else []
        keys = {at: item.key for item in valued for at in range(item.start, item.end)}
        for match, figure in found:
            if figure in (None, keys.get(match.end())) and keys.keys().isdisjoint(range(*match.span(1))):
                yield match.span(1)


def _pattern(words: str | None) -> str:
    """Whole words, each with the space behind it."""
    choices = (one_of(word.split("|")) for word in (words or "").split())
    return "".join(rf"(?:{choice})\b ?" for choice in choices).replace("_", " ").replace("'", "['’]")


@lru_cache(maxsize=16)
def load_unread(code: str) -> Unread:
    """Those of a language; none where it has no such file."""
    path = language_folders().joinpath(code, "unread.txt")
    lines = path.read_text(encoding="utf-8").splitlines() if path.is_file() else ()
    return Unread(lines, f"extraction/languages/{code}/unread.txt")
