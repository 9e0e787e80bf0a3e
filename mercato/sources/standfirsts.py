"""The lines between a headline and the box of the article's text, which the main text comes without."""

from __future__ import annotations

from itertools import islice
from typing import Any

from mercato.sources.cues import cues
from mercato.sources.page_head import letters

_BELOW = 3  # elements under a headline: byline, picture, standfirst
_LEAST_WORDS = 4  # fewer are a section's name
_LONGEST = 500  # characters; a box called "lead" may hold the whole article
_NOT_IN_A_LINE = ("figure", "figcaption", "img", "time", "ul", "br", "script", "style")


def standfirst_of(tree: Any, description: str | None) -> str:
    """The words just under the headline that the template calls a standfirst, or that describe the page; or none."""
    headline = tree.find(".//h1")
    if headline is None:
        return ""
    box = headline if headline.getnext() is not None else headline.getparent()
    for element in islice(box.itersiblings("*"), _BELOW):
        is_box = next(element.iter(*_NOT_IN_A_LINE), None) is not None or len(element.findall(".//p")) > 1
        if is_box or element.tag not in ("p", "div", "h2", "h3"):
            continue
        words = " ".join(element.text_content().split())
        is_called_so = cues().standfirst_class.search(f"{element.get('class', '')} {element.get('itemprop', '')}")
        is_line = len(words.split()) >= _LEAST_WORDS and len(words) <= _LONGEST
        if is_line and (is_called_so or letters(words) == letters(description or "")):
            return words
    return ""
