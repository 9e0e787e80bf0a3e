"""A plain text is cut into pieces: its lines, and what stands on one line but is two things."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise

from mercato.model import BlockKind
from mercato.sources.bylines import stamp_at
from mercato.sources.cues import Cues, cues

# Longer blocks are prose, whatever they begin with; captions of agencies stay well below.
MAX_CAPTION = 700
# Credits of photographers and requests to the reader stay under these widths; a paragraph of news is above the last.
MAX_CREDIT, MAX_REQUEST, _LEAST_NEWS = 100, 300, 60
# A caption that only its credit gives away is one sentence.
_MAX_BARE_CAPTION = 160
_MAX_FOOTER = 400
_CAPTION_SENTENCES = 2  # with more before a credit in brackets, a paragraph has run into it
_FULL_SENTENCE = re.compile(r"\w{3}[.!?] ")
_POINTS = re.compile(r"\w? ?[:>|]")
_LINE = re.compile(r"\S[^\n]*")
_SENTENCE_END = re.compile(r"[.!?…][\"”»’)]? +")
_ITEM_CREDIT = re.compile(r"[.!?][\"”»’]? \([^\W_][^()\n.]{1,60}(?:\.\w{2,4})?\)(?:, [a-z]{3,12})?(?= [A-ZÀ-Þ]|$)")
_FULL_NAME = re.compile(r" [A-ZÀ-Þ]\w+ [A-ZÀ-Þ]")
_SMALL_WORD = re.compile(r"(?<!\S)[a-zß-ÿ]+(?!\S)")


@dataclass(frozen=True, slots=True)
class Piece:
    """Characters `start` to `end` of a text, without spaces at the ends; `kind` where cutting has settled it."""

    start: int
    end: int
    kind: BlockKind | None = None


def cut(text: str, start: int, words: Cues) -> Iterator[Piece]:
    """The pieces of `text` from `start` on, in order, without overlap; spaces between them belong to none."""
    for number, line in enumerate(_LINE.finditer(text, start)):
        begin, end = line.span()
        if number == 0 and (dated := words.dated.match(text, begin, end)):
            yield Piece(begin, dated.end(), BlockKind.DATELINE)
            begin = _skip_spaces(text, dated.end(), end)
        footer = words.footer.search(text, max(begin, end - _MAX_FOOTER), end)
        tail = footer.start() if footer else stamp_at(text, begin + 1, end) or end
        for piece in _around_adverts(text, begin, tail, words):
            for item in (piece,) if piece.kind else _items(text, piece):
                yield from (item,) if item.kind else _without_trailer(text, item, words)
        yield from trimmed(text, tail, end, BlockKind.BOILERPLATE)


def is_credit(line: str) -> bool:
    """Whether what may be a photo credit is made of names: "FOTO: he has landed for his medical" is news."""
    if line.lower().startswith(cues().also_outlets) and "/" not in line:
        return len(line) <= MAX_CREDIT and (line.count(" ") <= 2 or not _SMALL_WORD.search(line))
    return len(line) <= MAX_CREDIT and ("/" in line or len(_SMALL_WORD.findall(line)) <= 3)


def may_be_caption(text: str, piece: Piece, credit: int = 0) -> bool:
    """Whether a line is short but for the characters of its `credit`, and has an article beside it: a post has none."""
    width = piece.end - piece.start
    return width - credit <= _MAX_BARE_CAPTION and len(text) - width >= _LEAST_NEWS


def trimmed(text: str, start: int, end: int, kind: BlockKind | None = None) -> Iterator[Piece]:
    """The piece from `start` to `end` without outer spaces, or none where nothing is left."""
    start = _skip_spaces(text, start, end)
    while end > start and text[end - 1].isspace():
        end -= 1
    if end > start:
        yield Piece(start, end, kind)


def _skip_spaces(text: str, start: int, end: int) -> int:
    while start < end and text[start].isspace():
        start += 1
    return start


def _items(text: str, piece: Piece) -> Iterator[Piece]:
    """ "... want X. (Marca) ... want Y. (Bild)": a line that ends in a credit is cut behind each credit before it."""
    ends = [credit.end() for credit in _ITEM_CREDIT.finditer(text, piece.start, piece.end)]
    for start, end in pairwise((piece.start, *(ends if ends[-1:] == [piece.end] else (piece.end,)))):
        yield from trimmed(text, start, end)


def _without_trailer(text: str, piece: Piece, words: Cues) -> Iterator[Piece]:
    """A paragraph apart from the link, request or notice of rights that ends its line; a caption by its credit."""
    start, end = piece.start, piece.end
    # In an article a few words before a request belong to it; in a post they may be all the news.
    least = 0 if end == len(text) <= MAX_REQUEST else _LEAST_NEWS
    for stop in _SENTENCE_END.finditer(text, max(start + least, end - MAX_REQUEST), end):
        before = text[max(start, stop.end() - MAX_REQUEST) : stop.end()]
        if _opens_trailer(text[stop.end() : end], words) and not _holds_notice(before, words):
            yield from trimmed(text, start, stop.end())
            yield Piece(stop.end(), end, BlockKind.BOILERPLATE)
            return
    credit = words.closing_credit.search(text, max(start, end - MAX_CREDIT), end)
    is_headline = start == 0 and credit is not None and credit["bare"]  # "... (Foto Ufficiali)"
    if credit is None or is_headline or not is_credit(credit.group()) or words.photo.match(text, start, end):
        yield piece
    elif may_be_caption(text, piece, len(credit[0])):
        yield Piece(start, end, BlockKind.CAPTION)
    else:
        yield from trimmed(text, start, credit.start())
        yield Piece(credit.start(), end, BlockKind.CREDIT)


def _opens_trailer(rest: str, words: Cues) -> bool:
    link = words.links.match(rest)
    if link and (link.group().isupper() or _POINTS.match(rest, link.end() - 1)):
        return True
    first, *more = _SENTENCE_END.split(rest, 1)
    is_request = words.starts.match(rest) and not (link or more or _FULL_NAME.search(rest))  # these may be news
    return bool(is_request or words.follow.match(rest)) or _holds_notice(first, words)


def _holds_notice(line: str, words: Cues) -> bool:
    lowered = line.lower()
    return any(cue in lowered for cue in words.inside)


def _around_adverts(text: str, start: int, end: int, words: Cues) -> Iterator[Piece]:
    """One line, cut where the label of an advertisement stands between its sentences."""
    reached = start
    for label in words.advert.finditer(text, start, end):
        if label.start() == reached or text.endswith((". ", "! ", "? "), start, label.start()):
            yield from _captions(text, reached, label.start(), words)
            yield Piece(*label.span(), BlockKind.BOILERPLATE)
            reached = label.end() + 1
    yield from _captions(text, reached, end, words)


def _captions(text: str, start: int, end: int, words: Cues) -> Iterator[Piece]:
    """One line, and where a photo credit in brackets ends inside it, what stands before and after apart."""
    head = min(end, start + MAX_CAPTION)
    # Both patterns are slow beside a search for the one character that each of them needs.
    placed = words.place_date.match(text, start, head) if text.find(":", start, start + 130) >= 0 else None
    is_opened = end == head and text.startswith(words.caption_openers, start)
    caption = BlockKind.CAPTION if is_opened or (placed and placed.group(1).isupper()) else None
    bracket = max(text.find("(", start, head), text.find("[", start, head))
    credit = words.credit.search(text, start, head) if bracket >= 0 else None
    if credit is None:
        yield from trimmed(text, start, end, caption)
        return
    rest = _skip_spaces(text, credit.end(), end)
    # An agency in brackets amid prose may be a source of news; only opening words or the end of the line make it a
    # photo credit.
    if rest < end and caption is None and not words.photo.match(text, credit.start() + 1):
        yield from trimmed(text, start, end)
        return
    if caption is None and len(_FULL_SENTENCE.findall(text, start, credit.start())) > _CAPTION_SENTENCES:
        yield from trimmed(text, start, credit.start())
        start = credit.start()
    kind = BlockKind.CREDIT if credit.start() == start else BlockKind.CAPTION
    yield from trimmed(text, start, credit.end(), kind)
    yield from trimmed(text, rest, end)
