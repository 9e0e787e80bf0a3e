"""Where a quotation stands in a text: the same words, whatever the blanks, accents and marks around them."""

import re
import unicodedata

from mercato.model import Document, Span
from mercato.model.folding import fold

_SAME = str.maketrans(
    {"’": "'", "‘": "'", "ʼ": "'", "“": '"', "”": '"', "„": '"', "«": '"', "»": '"', "–": "-", "—": "-"}
)
_LONGEST = 400
"""Characters of a quotation; more is no evidence for one value but a copy of the text."""
_OMISSION = re.compile(r"[\[(]?(?:\.{3}|…)[\])]?")
_EDGES = r"""(?:[\[(](?:\.{3}|…)[\])]|[\s.,;:!?"'…])+"""
_OUTER = re.compile(rf"\A{_EDGES}|{_EDGES}\Z")
_OMITTED = r"(?!\w).{0,120}?(?<!\w)"  # the words of half a sentence
_ACCENTED = re.compile(r"[^\W\d_a-zA-Z]")


class Placer:
    """Finds quotations in a part of one document."""

    def __init__(self, document: Document, start: int, end: int) -> None:
        self.document = document
        self.start = start
        self.end = end
        self._text = _plain(document.text[start:end])

    def place(self, words: object, near: int | None = None) -> Span | None:
        """The span of `words`; None where they are not there. Of several the nearest to `near`, capitals first."""
        if not isinstance(words, str) or len(words) > _LONGEST:
            return None
        plain = _OUTER.sub("", _plain(unicodedata.normalize("NFC", words)))
        halves = [r"\s+".join(map(re.escape, half.split())) for half in _OMISSION.split(plain, maxsplit=1)]
        if not all(halves):
            return None
        before = r"(?<!\w)" if plain[0].isalnum() else ""
        after = r"(?!\w)" if plain[-1].isalnum() else ""
        found = [m.span() for m in re.finditer(before + _OMITTED.join(halves) + after, self._text, re.IGNORECASE)]
        if not found:
            return None
        aim = near - self.start if near is not None else 0
        low, high = min(
            found, key=lambda span: (self._text[span[0]].islower() and plain[0].isupper(), abs(span[0] - aim))
        )
        return self.document.span(self.start + low, self.start + high)


def _plain(text: str) -> str:
    """A character for each character: letters without accents, marks in one shape."""
    return _ACCENTED.sub(lambda letter: fold(letter[0])[:1] or letter[0], text.translate(_SAME))
