"""An article's text in several boxes, with advertisements between: the search for the main text keeps only one."""

import re
from typing import Any

_OF_TEXT = re.compile(r"(?:article|entry|post|story)[-_]{0,2}(?:body|content|text)$", re.IGNORECASE)
_BETWEEN = ("p", "h2", "h3", "h4", "blockquote")  # what belongs to the text where it stands between two such boxes


def join_text_boxes(tree: Any) -> None:
    """Put into the first such box what stands in its siblings of the same name, and the text between them."""
    first = next((box for box in tree.iter("div", "section") if _name(box) and box.find("p") is not None), None)
    if first is None:
        return
    name, between = _name(first), []
    for box in list(first.itersiblings("*")):
        if box.tag == "h1" or box.find(".//h1") is not None:
            return  # the next article of an endless page
        if box.tag in _BETWEEN:
            between.append(box)
        elif _name(box) == name:
            box.attrib.clear()
            first.extend([*between, box])
            between = []


def _name(box: Any) -> str:
    """The class or property by which a template calls a box one of the article's text; else none."""
    names = f"{box.get('class', '')} {box.get('itemprop', '')}".split()
    return next((name for name in names if _OF_TEXT.search(name)), "")
