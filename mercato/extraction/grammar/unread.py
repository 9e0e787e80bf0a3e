"""Words that are better left unread where they stand: "a fee close to £12m" brings no deal close.

`languages/<code>/unread.txt` has one phrase on each line, with those words in brackets: `fee|sum (close to) <money>`.

    a|b_c       "a", or the two words "b c"          a|b?        it may be missing
    ..          up to four words of the clause       ,           a comma
    <club>  <outlet>   a name of that kind           <money>  <date>   such a figure; only as the last
    <start>     the head of a sentence or clause     <end>       a mark, or the end of the sentence
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from mercato.errors import DataFileError
from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.tokens import Offsets, one_of
from mercato.model.languages import language_folders

_LINE = re.compile(r"(?:([^()]+) )?\(([^()]+)\)(?: ([^()]+?))??(?: (<money>|<date>))?")
_WORD = re.compile(r"\w+")
# Patterns see each character of a name as one of these letters, which no text of ours has.
_MASKS = {ItemKind.CLUB: "ǁ", ItemKind.OUTLET: "ǂ"}
_SIGNS = {
    "..": r"(?:[^\s.,;:!?]{1,40}+ ?){0,4}?",
    ",": ", ?",
    "<start>": r"(?:^|(?<=^ )|(?<=[,;:] ))",
    "<end>": r"(?= ?(?:[.,;:!]|$))",
    **{KEYS[kind]: f"{mask}+ ?" for kind, mask in _MASKS.items()},
}


class _Phrase(NamedTuple):
    pattern: re.Pattern[str]
    figure: str | None
    words: frozenset[str]
    """A sentence without any of them is not searched."""


class Unread:
    """The phrases of one language."""

    def __init__(self, lines: Iterable[str], name: str) -> None:
        """Raises DataFileError at the first line that is not of the form; `name` is told in it."""
        self._by_word: dict[str, list[_Phrase]] = {}
        for number, line in enumerate(map(str.strip, lines), 1):
            if not line or line.startswith("#"):
                continue
            if (phrase := _phrase(line)) is None:
                raise DataFileError(f"{name}:{number}: not `words (unread words) words`, as in `(close to) <money>`.")
            for word in phrase.words:
                self._by_word.setdefault(word, []).append(phrase)

    def spans(self, text: str, start: int, end: int, items: Sequence[Item]) -> Iterator[Offsets]:
        """Where such words stand in a sentence with these `items`; never over a person or a figure."""
        words = _WORD.findall(text[start:end].lower())
        phrases = dict.fromkeys(phrase for word in words for phrase in self._by_word.get(word, ()))
        if not phrases:
            return
        valued = [item for item in items if item.value is not None]
        keys = {at: item.key for item in valued if item.kind not in _MASKS for at in range(item.start, item.end)}
        masks = {at: _MASKS[item.kind] for item in valued if item.kind in _MASKS for at in range(item.start, item.end)}
        sentence = "".join(masks.get(at, text[at]) for at in range(start, end))
        for pattern, figure, _ in phrases:
            for match in pattern.finditer(sentence):
                first, last = (start + at for at in match.span(1))
                if figure in (None, keys.get(start + match.end())) and keys.keys().isdisjoint(range(first, last)):
                    yield first, last


def _phrase(line: str) -> _Phrase | None:
    """None where a line has no brackets, an unknown sign, or no word that must be there."""
    if (parts := _LINE.fullmatch(line)) is None:
        return None
    before, unread, behind = (some.split() for some in parts.groups("")[:3])
    plain = [slot for slot in (*unread, *before, *behind) if slot.removesuffix("?") not in _SIGNS]
    needed = next((slot for slot in plain if not slot.endswith("?")), None)
    if needed is None or any("<" in slot for slot in plain):
        return None
    pattern = rf"(?<!\w){_pattern(before)}({_pattern(unread)}){_pattern(behind)}"
    words = frozenset(re.split(r"[\W_]", choice.lstrip("-"))[0] for choice in needed.split("|"))
    return _Phrase(re.compile(pattern, re.IGNORECASE), parts[4], words)


def _pattern(slots: Iterable[str]) -> str:
    return "".join(f"(?:{_slot(slot[:-1])})?" if slot.endswith("?") else _slot(slot) for slot in slots)


def _slot(slot: str) -> str:
    """A sign, or whole words with the space behind them."""
    return _SIGNS.get(slot) or rf"(?:{one_of(slot.split('|'))})\b ?".replace("_", " ").replace("'", "['’]")


@lru_cache(maxsize=16)
def load_unread(code: str) -> Unread:
    """Those of a language; none where it has no such file."""
    path = language_folders().joinpath(code, "unread.txt")
    lines = path.read_text(encoding="utf-8").splitlines() if path.is_file() else ()
    return Unread(lines, f"extraction/languages/{code}/unread.txt")
