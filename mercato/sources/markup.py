"""HTML where a text is expected, as feeds and their dumps give an article: it is told from text, and made a page."""

import re

from mercato.sources.mending import without_entities
from mercato.sources.wrapping import unwrapped

_NAMES = "html|body|article|p|div|span|a|b|i|u|em|strong|h[1-6]|ul|ol|li|blockquote|figure|table"
# A tag that closes, or one that can be nothing else: "<b" alone may be a comparison, "<a name>" a blank to fill.
_TAG = re.compile(rf"</(?:{_NAMES})>|<(?:p|br|div|html) ?/?>|<(?:{_NAMES}|img) [a-z-]{{1,30}}=", re.IGNORECASE)
_WHOLE_PAGE = re.compile(r"^\W*<!doctype|<(?:html|body)[\s>]", re.IGNORECASE)
_PARAGRAPH = re.compile(r"<(?:p|div)[\s>]", re.IGNORECASE)
_EMPTY_LINE = re.compile(r"\n[ \r]*\n")


def is_html(text: str) -> bool:
    """Whether a text has tags of HTML in it."""
    return _TAG.search(text) is not None


def unescaped(text: str) -> str:
    """The HTML that a text is, where its tags are escaped as in a feed's description; else the text as it is."""
    return bare if "&lt;" in text and not is_html(text) and is_html(bare := without_entities(text)) else text


def as_page(html: str) -> bytes:
    """The page, in UTF-8, that some HTML is or is the article of. Line ends part paragraphs where no tags do."""
    if not _WHOLE_PAGE.search(html):
        parts = _EMPTY_LINE.split(html) if _PARAGRAPH.search(html) else unwrapped(html).split("\n")
        html = f"<html><body><article>{''.join(map(_framed, parts))}</article></body></html>"
    return html.encode("utf-8", "replace")


def _framed(part: str) -> str:
    return part if _PARAGRAPH.search(part) else f"<p>{part}</p>"
