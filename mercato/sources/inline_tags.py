"""Names and days inside a sentence lose their tags before the main text of a page is sought.

That search takes a short paragraph with several links for navigation, and drops buttons and times wherever they stand.
In transfer news each club and each player is a link, or a span whose class ("related-player") may be that of a box.
"""

import re
from typing import Any

from mercato.sources.cues import cues

_INLINE = ("a", "button", "time", "span")
_STRESS = ("strong", "b", "em", "i", "u", "span")
_LONGEST = 35  # characters of a name; a link to another story has more
_LEAST_WORDS = 3  # in small letters and outside of links: no row of tags has them
_SMALL_WORD = re.compile(r" [a-zß-ÿ]")
_SENTENCE = re.compile(r"[.!?][\"”“»’]?(?: \([^()]{1,60}\))?$")
_BEFORE_NAME = re.compile(r"(?:\b[a-zß-ÿ]+[\s'’]|[,.:]\s|^\s*\w{1,3}[\s'’])\s*$")  # the last: an article
_HIDDEN = re.compile("hid(?:e|den)")
_OUTSIDE_LINKS = "text() | span/text()"


def untag_sentences(tree: Any) -> None:
    """Makes plain spans of the short elements that stand inside the sentences of a page."""
    is_prose: dict[Any, bool] = {}
    for element in tree.iter(*_INLINE):
        if not _is_inside_sentence(element):
            continue
        holder = next((one for one in element.iterancestors() if one.tag not in _STRESS), None)
        if holder is None:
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
    return len(element.text_content()) <= _LONGEST and (element.tag != "span" or _is_name(element))


def _is_name(span: Any) -> bool:
    """Whether a span is a name that its sentence needs. Right behind another name it is rather a card on that."""
    name, before = span.text_content().strip(), words_before(span)
    if not name or name.lower() in cues().whole or _HIDDEN.search(span.get("class", "")):
        return False
    has_place = _BEFORE_NAME.search(before[-_LONGEST:]) if before.strip() else span.getprevious() is None
    return bool(has_place and name[0].isupper() and name.split()[-1][0].isupper())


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
