"""What a page has around its article, told by several lines together: menus, teasers, comments, a paywall's offer.

Each names clubs and players beside the article's own, and would lend them to its claims. To lose news is worse, so no
rule goes by the shortness of lines alone: a list of signings has that too.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby, takewhile

from mercato.model import BlockKind
from mercato.model.sentences import ends_in_full_stop
from mercato.sources.cues import Cues
from mercato.sources.pieces import MAX_REQUEST, Piece

Kinds = list[BlockKind | None]
_ENTRY = re.compile(r"(?:[-•*·] |\d\d?\. )?((?:[A-ZÀ-Þ\d&][\w'’-]{0,20}+ ?){1,3})")
_LEAST_ENTRIES, _LEAST_SECTIONS = 4, 2
_BREAKS_OFF = re.compile(r" [a-zß-ÿ]{1,30}(?:…|\.\.\.| \[…\])$")
_LEAST_TEASERS = 3
_MAX_TAIL = 3_000  # characters of comments and boxes below those links
_LEAST_ARTICLE = 300  # characters of prose; fewer may be a standfirst
_LEAST_PARAGRAPH = 100  # characters; a shorter sentence may announce a list
_FIRST_COMMENT = re.compile(r"1\. .{1,40} [a-z]{2,10} ?:")  # "1. Somebody says:"
# A headline, and no entry of a list: that has brackets or fewer words.
_PLUS_LINK = re.compile(r"(?:\+|>>>?) [\"“'‘]?[A-ZÀ-Þ][^\s()]*(?: [^\s()]+){4,25}(?<!\.)")
MAX_WALL = 1_000
"""Characters that a wall spends on its notice and its offers; behind a longer one the article goes on."""
SENTENCE_END = re.compile(r"[.!?…]\s|\n")


def mark_furniture(text: str, pieces: Sequence[Piece], kinds: Kinds, words: Cues) -> None:
    """Makes boilerplate of such lines."""
    for at in (*_offers(text, pieces, words), *_neighbours(text, pieces, words)):
        if kinds[at] is not BlockKind.HEADLINE:
            kinds[at] = BlockKind.BOILERPLATE
    if len(pieces) <= _LEAST_TEASERS:
        return
    lines = [text[piece.start : piece.end] for piece in pieces]
    links = _plus_links(lines, kinds)
    for at in (*_menus(lines, pieces, words), *_teasers(lines, kinds), *_comments(lines, words), *links):
        if kinds[at] in (None, BlockKind.LIST_ITEM):
            kinds[at] = BlockKind.BOILERPLATE


def _offers(text: str, pieces: Sequence[Piece], words: Cues) -> Iterator[int]:
    """Lines with a subscription's price, in a text that ends in a paywall. Not all below a wall: news may follow."""
    tail = max(0, len(text) - MAX_WALL)
    if (wall := words.wall.search(text, tail)) is None:
        return
    for at, piece in enumerate(pieces):
        is_near = piece.start >= tail and piece.end - piece.start <= MAX_REQUEST
        if is_near and (price := words.offer.search(text, piece.start, piece.end)):
            may_begin_with_news = SENTENCE_END.search(text, piece.start, min(price.start(), wall.start()))
            if not may_begin_with_news:
                yield at


def _neighbours(text: str, pieces: Sequence[Piece], words: Cues) -> Iterator[int]:
    """A blog's links to the story before and the one after, below its first line."""
    if pair := words.neighbours.search(text, max(1, len(text) - _MAX_TAIL)):
        yield from (at for at, piece in enumerate(pieces) if pair.start() <= piece.start < pair.end())


def _menus(lines: Sequence[str], pieces: Sequence[Piece], words: Cues) -> Iterator[int]:
    """Runs of mere names with some of a site's sections among them. A wider gap ends one: a heading may follow."""
    entries = [_entry(line, words) for line in lines]
    for is_entry, group in groupby(range(len(lines)), key=lambda at: entries[at] is not None):
        if not is_entry:
            continue
        first, *others = group
        gaps = {at: pieces[at].start - pieces[at - 1].end for at in others}
        run = range(first, next((at for at in gaps if gaps[at] > gaps[first + 1]), first + 1 + len(gaps)))
        if len(run) >= _LEAST_ENTRIES and len(words.sections & {entries[at] for at in run}) >= _LEAST_SECTIONS:
            is_above_prose = run.stop < len(lines) and lines[run.stop].endswith(".")
            yield from run[:-1] if is_above_prose else run  # the last may be a short headline


def _entry(line: str, words: Cues) -> str | None:
    """What a line would be called in a menu, in small letters."""
    if found := _ENTRY.fullmatch(line):
        return found[1].lower()
    return line.lower() if line.lower() in words.sections else None


def _teasers(lines: Sequence[str], kinds: Kinds) -> list[int]:
    """The beginnings of other stories, one after the other below the article's last full stop."""
    untold = [at for at, kind in enumerate(kinds) if kind is None]
    cut = list(takewhile(lambda at: len(lines[at]) <= MAX_REQUEST and _BREAKS_OFF.search(lines[at]), reversed(untold)))
    if len(cut) < _LEAST_TEASERS:
        return []
    is_below = sum(len(lines[at]) for at in untold[: -len(cut)] if lines[at].endswith(".")) > _LEAST_ARTICLE
    return cut if is_below else []


def _plus_links(lines: Sequence[str], kinds: Kinds) -> Iterator[int]:
    """Headlines behind a plus or ">>", as sites put them between paragraphs. Under a label a plus marks an arrival."""
    is_below_prose = False
    for at, line in enumerate(lines):
        if is_below_prose and _PLUS_LINK.fullmatch(line):
            yield at
        elif kinds[at] is None:
            is_below_prose = len(line) > _LEAST_PARAGRAPH and ends_in_full_stop(line)


def _comments(lines: Sequence[str], words: Cues) -> range:
    """All from the count of comments on, where the first of them follows: the count alone may stand above the text."""
    prose = 0
    for at, line in enumerate(lines[:-1]):
        if prose > _LEAST_ARTICLE and _FIRST_COMMENT.fullmatch(lines[at + 1]) and words.comments.fullmatch(line):
            return range(at, len(lines))
        prose += len(line) * line.endswith(".")
    return range(0)
