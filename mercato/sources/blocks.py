"""The parts of an article: a text is cut into blocks, and each is told what it is."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from mercato.model import Block, BlockKind
from mercato.model.sentences import ends_in_full_stop
from mercato.sources.bylines import MAX_LINE, is_byline, is_top_line, stamp_at
from mercato.sources.cues import Cues, cues
from mercato.sources.furniture import mark_furniture
from mercato.sources.pieces import MAX_CAPTION, MAX_CREDIT, MAX_REQUEST, Piece, cut, is_credit, may_be_caption
from mercato.sources.tables import is_row

# Widths in characters. Headlines of news sites stay under 150, headings inside a text under 100.
_MAX_HEADLINE, _MAX_HEADING, _MAX_STANDFIRST = 160, 100, 260
_MAX_INSIDE, _MAX_POST = 400, 1000
# A box of links to other stories holds no more.
_MAX_LINKS = 6
# Date lines and bylines stand among the first few lines.
_TOP = 6
_NUMBERED = re.compile(r"(\d{1,2})[.)] ")
_BULLET = re.compile(r"[-•*·▪►‣◦●] ")
_POST_SIGNATURE = re.compile(r"[-–—] [^\n]{1,60}\(@\w{1,15}\)|pic\.(?:twitter|x)\.com/\w")
# A stop may be followed by closing quotes and brackets, and in posts by pictograms.
_FULL_STOP = re.compile(r"[.!…;:,](?:[\"”»'’)\]]*| ?[\u2190-\u2bff\ufe0f\U0001f000-\U0001faff ]+)$|[.!?…][\"”»'’]$")
# A sentence that ends inside the line, other than after an abbreviation ("St. Pauli"); or one before a bracket.
_PROSE = re.compile(r"\w{4}\.(?: +\W?[A-ZÀ-Þ]| ?\([^()]{1,80}\)$)")
_AROUND_LABEL = " .:·|…-–—"
_QUOTED = "\"“«„'‘"


@dataclass(frozen=True, slots=True)
class _Found:
    """What the text as a whole holds, so that blocks need not be searched for what is nowhere."""

    inside: tuple[str, ...]
    credits: bool
    posts: bool


def blocks_of(text: str, headline_end: int = 0) -> tuple[Block, ...]:
    """The blocks of a normalised text; `headline_end` > 0 says that the text begins with its headline."""
    words = cues()
    pieces = [Piece(0, headline_end, BlockKind.HEADLINE)] if headline_end else []
    pieces.extend(cut(text, headline_end, words))
    return classify(text, pieces)


def classify(text: str, pieces: Sequence[Piece]) -> tuple[Block, ...]:
    """Each piece with its kind: what cutting or the page's marks have settled stays, the rest is told by its form."""
    words = cues()
    lowered = text.lower()
    inside = tuple(cue for cue in words.inside if cue in lowered)
    found = _Found(inside, any(cue in lowered for cue in words.credit_words), "@" in text or "pic." in text)
    kinds = [piece.kind or _by_words(text, piece, words, found) for piece in pieces]
    _mark_labelled_captions(text, pieces, kinds, words)
    _mark_date_lines(text, pieces, kinds)
    _mark_items(text, pieces, kinds)
    mark_furniture(text, pieces, kinds, words)
    _mark_date_lines(text, pieces, kinds)  # those that a menu has pushed down
    _mark_signature(text, pieces, kinds)
    _mark_stamps(text, pieces, kinds)
    _mark_links(text, pieces, kinds, words)
    _mark_top(text, pieces, kinds)
    _mark_headings(text, pieces, kinds)
    return tuple(
        Block(kind or BlockKind.PARAGRAPH, piece.start, piece.end) for piece, kind in zip(pieces, kinds, strict=True)
    )


def _by_words(text: str, piece: Piece, words: Cues, found: _Found) -> BlockKind | None:
    """The kind that the block's own words give away."""
    width = piece.end - piece.start
    openings = words.starts.match, words.follow.match, words.footer.match, words.path.match, words.comments.fullmatch
    if width <= MAX_REQUEST and any(opens(text, piece.start, piece.end) for opens in openings):
        return BlockKind.BOILERPLATE
    # A desk's byline with a date or a name is left to be a date line: it tells of the text.
    if words.names_line.fullmatch(text, piece.start, piece.end) and not is_top_line(text[piece.start : piece.end]):
        return BlockKind.BOILERPLATE
    if width <= _MAX_INSIDE:
        lowered = text[piece.start : piece.end].lower()
        if lowered.strip(_AROUND_LABEL) in words.whole or any(cue in lowered for cue in found.inside):
            return BlockKind.BOILERPLATE
    if text[piece.start] == "©" and is_credit(text[piece.start : piece.end]):
        return BlockKind.CREDIT
    if text[piece.start] == "©" and may_be_caption(text, piece):
        return BlockKind.CAPTION
    if found.credits and width <= MAX_CAPTION and (kind := _by_credit(text, piece, words)):
        return kind
    is_dated = width <= MAX_REQUEST and words.caption_end.search(
        text, max(piece.start, piece.end - MAX_CREDIT), piece.end
    )
    if is_dated and not _PROSE.search(text, piece.start, piece.end):
        return BlockKind.CAPTION
    if found.posts and width <= _MAX_POST and _POST_SIGNATURE.search(text, piece.start, piece.end):
        return BlockKind.QUOTED_POST
    return None


def _by_credit(text: str, piece: Piece, words: Cues) -> BlockKind | None:
    width = piece.end - piece.start
    if words.photo.match(text, piece.start, piece.end) and is_credit(text[piece.start : piece.end]):
        return BlockKind.CREDIT
    tail = text[max(piece.start, piece.end - 60) : piece.end].lower().rstrip(" .)]")
    if not tail.endswith(words.agencies):
        return None
    agency = max((name for name in words.agencies if tail.endswith(name)), key=len)
    before = tail[: -len(agency)].rstrip(" ")
    if " " not in before or before.endswith(("/", "©", "|", "via", ":", "by")):
        return BlockKind.CREDIT if width <= len(agency) + 40 else BlockKind.CAPTION
    is_set_off = before.endswith(("@", "-", "–", ".")) or before[-1].isdigit()
    return BlockKind.CAPTION if is_set_off and may_be_caption(text, piece) else None


def _mark_date_lines(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None]) -> None:
    """Lines at the top that say nothing but when the text was written, or by whom.

    Above the first sentence, lines that are not read don't count towards the top.
    """
    is_in_body = False
    for at in islice((at for at, kind in enumerate(kinds) if kind is None or kind.is_read), _TOP):
        if is_in_body and at >= _TOP:
            return
        is_in_table = at > 0 and all(is_row(text[one.start : one.end]) for one in pieces[at - 1 : at + 1])
        line = text[pieces[at].start : pieces[at].end]
        if kinds[at] is None and not is_in_table and is_top_line(line, first=at == 0):
            kinds[at] = BlockKind.DATELINE
        else:
            is_in_body = is_in_body or line.endswith(".")


def _mark_signature(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None]) -> None:
    """A byline below the last paragraph."""
    untold = [at for at, kind in enumerate(kinds) if kind is None]
    if len(untold) < 2:
        return
    before, last = (text[pieces[at].start : pieces[at].end] for at in untold[-2:])
    if len(last) <= MAX_LINE and ends_in_full_stop(before) and not last.endswith(".") and is_byline(last):
        kinds[untold[-1]] = BlockKind.DATELINE


def _mark_stamps(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None]) -> None:
    """The stamp under a post is not read. It dates a text that is that post, and no article that shows one."""
    stamps = [at for at, piece in enumerate(pieces) if stamp_at(text, piece.start, piece.end) == piece.start]
    for at in stamps:
        kinds[at] = kinds[at] or BlockKind.BOILERPLATE
    is_post = len(text) <= _MAX_POST and not {BlockKind.HEADLINE, BlockKind.DATELINE}.intersection(kinds)
    if is_post and stamps == [len(pieces) - 1]:
        kinds[-1] = BlockKind.DATELINE


def _mark_labelled_captions(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None], words: Cues) -> None:
    """What follows a label such as "Image caption,", on its line, or on the next if that has no full stop."""
    is_announced = False
    for at, piece in enumerate(pieces):
        label = words.caption_label.match(text, piece.start, piece.end)
        if (label and may_be_caption(text, piece)) or (is_announced and _is_open_line(text, piece, _MAX_HEADLINE)):
            kinds[at] = BlockKind.CAPTION
        is_announced = label is not None and label.end() == piece.end


def _mark_links(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None], words: Cues) -> None:
    """The headlines of other stories, under a line that only announces them, or behind a label inside the article."""
    body = next((one.end for one in pieces if one.end - one.start > _MAX_HEADING and text[one.end - 1] == "."), None)
    for at, piece in enumerate(pieces):
        is_inside = body is not None and body < piece.start
        is_pointed_at = is_inside and kinds[at] is None and words.pointer.match(text, piece.start, piece.end)
        if is_pointed_at and _is_open_line(text, piece, _MAX_HEADLINE):
            kinds[at] = BlockKind.BOILERPLATE
        if kinds[at] not in (BlockKind.BOILERPLATE, BlockKind.HEADING):
            continue
        label = words.links.match(text, piece.start, piece.end)
        is_alone = label is not None and not any(map(str.isalnum, text[label.end() : piece.end]))
        is_box = text[piece.start : piece.end].lower().strip(_AROUND_LABEL) in words.boxes
        if not (is_alone or (is_box and is_inside)):
            continue
        kinds[at] = BlockKind.BOILERPLATE
        links = list(_links_below(text, pieces, kinds, at))
        # A box may have lost its links, and the next heading of the article follows.
        for link in links if is_alone or len(links) > 1 else ():
            kinds[link] = BlockKind.BOILERPLATE


def _links_below(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None], label: int) -> Iterator[int]:
    """The items of a list, or the lines without a stop."""
    for at in range(label + 1, min(label + 1 + _MAX_LINKS, len(pieces))):
        form = kinds[label + 1]
        is_link = form is BlockKind.LIST_ITEM or (form is None and _is_open_line(text, pieces[at], _MAX_HEADLINE))
        if kinds[at] is not form or not is_link:
            return
        yield at


def _mark_items(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None]) -> None:
    """Bullets, and numbers where the neighbour counts on: "1. FC Köln" alone is a club."""
    numbers: list[int | None] = []
    for piece in pieces:
        numbered = _NUMBERED.match(text, piece.start, piece.end)
        numbers.append(int(numbered.group(1)) if numbered else None)
    for at, piece in enumerate(pieces):
        if kinds[at] is not None:
            continue
        number = numbers[at]
        before = numbers[at - 1] if at else None
        after = numbers[at + 1] if at + 1 < len(numbers) else None
        counts_on = number is not None and (before == number - 1 or after == number + 1)
        if counts_on or _BULLET.match(text, piece.start, piece.end):
            kinds[at] = BlockKind.LIST_ITEM


def _mark_top(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None]) -> None:
    """Headline and standfirst: the lines without a full stop that stand above the first paragraph."""
    titled = BlockKind.HEADLINE in kinds
    opening: list[int] = []
    for at, piece in enumerate(pieces):
        if kinds[at] is not None:
            continue
        if not _is_open_line(text, piece, _MAX_STANDFIRST if titled or opening else _MAX_HEADLINE):
            break
        opening.append(at)
    else:
        # Nothing but open lines: a list or a single sentence, and no line of it heads the others.
        return
    # More than a kicker, a headline and a standfirst is not the top of an article.
    if not opening or len(opening) > 3:
        return
    if not titled:
        headline = next((at for at in opening if text.count(" ", pieces[at].start, pieces[at].end) >= 4), opening[0])
        kinds[headline] = BlockKind.HEADLINE
        for at in opening:
            if at < headline:
                kinds[at] = BlockKind.HEADING
    for at in opening:
        kinds[at] = kinds[at] or (BlockKind.HEADING if _is_question(text, pieces[at]) else BlockKind.STANDFIRST)


def _mark_headings(text: str, pieces: Sequence[Piece], kinds: list[BlockKind | None]) -> None:
    """A short line without a full stop, with a paragraph after it."""
    following_is_prose = False
    for at in range(len(pieces) - 1, -1, -1):
        if kinds[at] is not None:
            # A picture or a "read more" between a heading and its paragraph does not part them.
            if kinds[at] not in (BlockKind.CAPTION, BlockKind.CREDIT, BlockKind.BOILERPLATE):
                following_is_prose = kinds[at] in (BlockKind.PARAGRAPH, BlockKind.LIST_ITEM, BlockKind.QUOTED_POST)
            continue
        if following_is_prose and _is_open_line(text, pieces[at], _MAX_HEADING):
            kinds[at] = BlockKind.HEADING
            following_is_prose = False
        else:
            following_is_prose = not _is_open_line(text, pieces[at], _MAX_HEADING)


def _is_question(text: str, piece: Piece) -> bool:
    return text[piece.end - 1] == "?"


def _is_open_line(text: str, piece: Piece, width: int) -> bool:
    """Whether the piece is a line of at most `width` characters that begins large and has no full stop."""
    if piece.end - piece.start > width:
        return False
    if _FULL_STOP.search(text, max(piece.start, piece.end - 12), piece.end):
        return False
    # "... for the keeper (Daily Mirror)": short news with its source, which no headline gives at such length.
    if text[piece.end - 1] == ")" and piece.end - piece.start > _MAX_HEADING:
        return False
    if text.find(".", piece.start, piece.end) >= 0 and _PROSE.search(text, piece.start, piece.end):
        return False
    first = text[piece.start]
    return not first.islower() and (first.isalnum() or first in _QUOTED or first in "¿¡£€$#")
