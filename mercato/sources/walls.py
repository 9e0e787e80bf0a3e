"""A paywall or a notice that goes up before an article: the page changes, and the article has not."""

import re
from collections.abc import Iterable
from urllib.parse import unquote, urlsplit

from mercato.model import BlockKind, Document
from mercato.model.documents import ELLIPSIS_MARKS
from mercato.model.folding import fold
from mercato.sources.cues import cues
from mercato.sources.furniture import MAX_WALL, SENTENCE_END
from mercato.sources.skips import Reason, skipped

_NAME = re.compile(r"\b[A-ZÀ-ÞĀ-Ž]\w{2,}")
# Characters of a notice at most, and those within which it says what it is.
_MAX_NOTICE, _TOP = 2_000, 200
_COUNT = re.compile(r" \d[\d.,]*(?= )")  # a request for consent says how many partners the site has
_WORD = re.compile(r"[^\W\d_]{4,}")
_TELLING_WORDS = 3  # fewer may be the letters of an id, or "article.html"


def is_notice(document: Document, address: str, title: str | None = None) -> bool:
    """Whether a page tells of maintenance, a check for robots or consent, and not of what was asked for.

    A ground may be under maintenance too: a text with half the words of the listed title, or else of the address's
    end, is the article. Where there is only an id to go by, so is a page with a date of publication.
    """
    if len(document.text) > _MAX_NOTICE or not cues().notice.search(_COUNT.sub("", document.text[:_TOP])):
        return False
    asked = set(_WORD.findall(fold(title or unquote(urlsplit(address).path).rstrip("/").rpartition("/")[2])))
    if not title and len(asked) < _TELLING_WORDS and document.published:
        return False
    return not asked or 2 * len(asked.intersection(_WORD.findall(fold(document.text)))) < len(asked)


def ends_in_wall(document: Document) -> bool:
    """Whether a text says near its end that it is for those who pay: no other can be walled off."""
    return cues().wall.search(document.text[-MAX_WALL:]) is not None


def check_not_walled_off(document: Document, earlier: Iterable[Document]) -> None:
    """Raise DocumentSkipped where a paywall has gone up since: as the article's last text it would take all back.

    `earlier` is looked at only for a text that ends in a wall.
    """
    if ends_in_wall(document) and any(is_walled_off(document, one) for one in earlier):
        raise skipped(document.key, Reason.WALLED)


def is_walled_off(document: Document, earlier: Document) -> bool:
    """Whether a text is no more than a wall that the earlier one had not, behind a beginning of that one or none.

    In doubt it is not, as a correction must not be missed. A text that keeps its end is a version. So is one with new
    words before the wall, or with such in the headline or behind it that have a name of the earlier headline.
    """
    notice = cues().wall.search(document.text)
    if notice is None or cues().wall.search(earlier.text):
        return False
    wall = max((end.end() for end in SENTENCE_END.finditer(document.text, 0, notice.start())), default=0)
    if len(document.text) - wall > MAX_WALL:
        return False
    last = next((block for block in reversed(earlier.blocks) if block.kind.is_read), None)
    if last is None or earlier.text[last.start : last.end] in document.text:
        return False  # nothing was cut: it is a box that asks for subscribers
    names = set(_NAME.findall(earlier.title or earlier.text.partition("\n")[0]))
    for block in (block for block in document.blocks if block.kind.is_read):
        before = "" if block.kind is BlockKind.HEADLINE else document.text[block.start : min(block.end, wall)]
        rest = document.text[block.start + len(before) : block.end]
        if _is_new(before, earlier) or (_is_new(rest, earlier) and names.intersection(_NAME.findall(rest))):
            return False
    return True


def _is_new(words: str, earlier: Document) -> bool:
    return words.strip(ELLIPSIS_MARKS) not in earlier.text
