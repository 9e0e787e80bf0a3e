"""Names and days inside a sentence lose their tags before the main text of a page is sought.

That search takes a short paragraph with several links for navigation, and drops buttons and times wherever they stand.
In transfer news each club and each player is a link.
"""

from __future__ import annotations

import re
from typing import Any

_INLINE = ("a", "button", "time")
_STRESS = ("strong", "b", "em", "i", "u", "span")
_LONGEST = 35  # characters of a name; a link to another story has more
_LEAST_WORDS = 3  # in small letters and outside of links: no row of tags has them
_SMALL_WORD = re.compile(r" [a-zß-ÿ]")
_SENTENCE = re.compile(r"[.!?][\"”“»’]?(?: \([^()]{1,60}\))?$")
_OUTSIDE_LINKS = "text() | span/text()"


def untag_sentences(tree: Any) -> None:
    """Makes plain spans of the short elements that stand inside the sentences of a page."""
    is_prose: dict[Any, bool] = {}
    for element in tree.iter(*_INLINE):
        holder = next((one for one in element.iterancestors() if one.tag not in _STRESS), None)
        if holder is None or not _is_inside_sentence(element):
            continue
        if holder not in is_prose:
            is_prose[holder] = _is_prose(holder)
        if is_prose[holder]:
            element.tag = "span"
            element.attrib.clear()


def _is_inside_sentence(element: Any) -> bool:
    """A button or a time behind the last stop, or between two sentences, is rather the page's own."""
    if not (element.tag == "a" or goes_on(element)) or element.get("aria-hidden") == "true":
        return False
    return len(element.text_content()) <= _LONGEST


def goes_on(element: Any) -> bool:
    """Whether what follows an element is the rest of a sentence."""
    tail = element.tail or ""
    return tail.startswith(tuple(",.)'’")) or _SMALL_WORD.match(tail) is not None


def words_before(element: Any) -> str:
    """The text between an element and the tag before it."""
    if (previous := element.getprevious()) is not None:
        return previous.tail or ""
    return getattr(element.getparent(), "text", None) or ""


def _is_prose(holder: Any) -> bool:
    words = _SMALL_WORD.findall("".join(holder.xpath(_OUTSIDE_LINKS)))
    return len(words) >= _LEAST_WORDS and _SENTENCE.search(holder.text_content().rstrip()[-80:]) is not None
