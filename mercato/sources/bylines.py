"""The lines under a headline that say who wrote a text, and when."""

import re
from collections.abc import Iterator

from mercato.model import Block, BlockKind, Moment, Precision
from mercato.sources.cues import cues
from mercato.sources.dates import parse_moment

MAX_LINE = 120
_PARTS = re.compile(r" [|·•] ")
_CLOCK = r"\d\d?:\d\d(?: [AaPp]\.? ?[Mm]\.?)?"
_CLOCK_FIRST = re.compile(rf"^({_CLOCK}) · ([^·]+?)(?= ·|$)")  # as under a post
# Behind time and day may stand how often a post was seen: "1.2M Views", "3,4 Mio. Mal angezeigt".
_STAMP = re.compile(rf"(?<!\S){_CLOCK} · [^·]{{6,30}}?(?: ·(?: \d\S*(?: [^\s·]+){{0,3}})?)? *$")
_SITE = re.compile(r"^[\w-]+(?:\.[a-z]{2,4}){1,2} [|·•] ")
_DIGIT = re.compile(r"\d")
_BETWEEN = " ,|·•-–—"
_BEHIND_NAME = re.compile(r" ?[,|·•/–—-](?: |$)| [,|·•–—-]| \(?@")


def publisher(outlet: str | None, author: str | None) -> str | None:
    """The outlet; where that is a platform, the author: a post is its writer's."""
    return author if author and (outlet or "").lower().removesuffix(".com") in cues().platforms else outlet


def is_top_line(line: str, first: bool = False) -> bool:
    """Whether a line is a date, a byline, both, or the text's age."""
    return len(line) <= MAX_LINE and bool(moment_of(line) or is_byline(line, first) or cues().ago.fullmatch(line))


def is_byline(line: str, first: bool = False) -> bool:
    """Whether a line is a label and names. Behind them may stand a post or an outlet, but no sentence.

    The `first` line of a text may be a headline with a capital on each word: a byline there has one name of two words.
    """
    byline = cues().byline.match(line)
    if byline is None or (first and byline[1].count(" ") > 1):
        return False
    rest = line[byline.end() :]
    return not rest or (_BEHIND_NAME.match(rest) is not None and not any(map(_is_small, rest.split())))


def _is_small(word: str) -> bool:
    return word.islower() and "@" not in word


def stamp_at(text: str, start: int, end: int) -> int | None:
    """Where a post's stamp begins, if these characters end in one: "3:14 PM · Jul 4, 2025 · 1.2M Views"."""
    found = _STAMP.search(text, max(start, end - MAX_LINE), end)
    if found is None or not moment_of(found[0].strip(_BETWEEN)):
        return None
    # Without a count of views, a time behind a small word is the sentence's own: "booked for 15:00 · 4 July 2025".
    word = text[max(start, end - MAX_LINE) : found.start()].rstrip().rpartition(" ")[2]
    return None if found[0].count("·") == 1 and word.isalpha() and word.islower() else found.start()


def moment_in(text: str, blocks: tuple[Block, ...]) -> Moment | None:
    """The publication date that a text gives itself in a date line; the earliest, as others tell of changes."""
    moments = filter(None, map(moment_of, _top_lines(text, blocks)))
    return min(moments, key=lambda moment: moment.latest, default=None)


def author_in(text: str, blocks: tuple[Block, ...]) -> str | None:
    """The names in a text's byline."""
    return next((byline[1] for line in _top_lines(text, blocks) if (byline := cues().byline.search(line))), None)


def _top_lines(text: str, blocks: tuple[Block, ...]) -> Iterator[str]:
    return (text[block.start : block.end] for block in blocks if block.kind is BlockKind.DATELINE)


def moment_of(line: str) -> Moment | None:
    """The day or finer moment that a line begins with, but for a byline, a site, a town and a word such as "Published".

    A month is enough only as crawls write it: "date 2019-11".
    """
    if not _DIGIT.search(line):
        return None
    if dated := cues().dated.fullmatch(line):
        return parse_moment(dated[1])
    line = _CLOCK_FIRST.sub(r"\2 \1", line)
    if byline := cues().byline.search(line):
        line = line[: byline.start()] if _DIGIT.search(line, 0, byline.start()) else line[byline.end() :]
    first = _PARTS.split(cues().town.sub("", _SITE.sub("", line.strip(_BETWEEN))))[0]
    label = cues().date_label.match(first)
    written = first[label.end() :] if label else first
    if label and (second := cues().date_label.search(written)):  # "Published ... Updated ..."
        written = written[: second.start()].rstrip(_BETWEEN)
    written = cues().behind_date.sub("", written)
    moment = parse_moment(written)
    return moment if moment and moment.precision in (Precision.DAY, Precision.MINUTE, Precision.SECOND) else None
