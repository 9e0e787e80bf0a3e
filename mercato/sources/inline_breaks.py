"""Sentences that a scraper broke around each link and each bold name are joined again.

Who takes a page's text with a line end for every tag gets the very names that matter on lines of their own.
"""

import re
from collections.abc import Iterator

from mercato.sources.bylines import is_top_line
from mercato.sources.cues import cues
from mercato.sources.tables import is_row
from mercato.sources.wrapping import CLINGS, joined

_LONGEST = 35  # characters of a name in a tag; no text is wrapped so narrowly
_CLOSED = re.compile(r"[.!?…][\"”“»'’)]?$")
_SMALL = re.compile(r"\([^()]{1,80}\)(?:,| [a-zß-ÿ])|(?!https?://|www\.|pic\.)[a-zß-ÿ]")


def without_inline_breaks(text: str) -> str:
    """The normalised text with each such sentence on one line. Lines that end in no stop, as a list's, stay apart."""
    return "\n".join(line for run in _runs(text.split("\n")) for line in ([joined(run)] if _is_broken(run) else run))


def _runs(lines: list[str]) -> Iterator[list[str]]:
    """The lines in groups that may be one paragraph."""
    run = lines[:1]
    for at in range(1, len(lines)):
        before, line, behind = lines[at - 1], lines[at], "".join(lines[at + 1 : at + 2])
        # A line by itself may be a heading, if it is the first or ends in a name; unless a space shows that it goes on.
        may_head = len(run) == 1 and (at == 1 or before.rpartition(" ")[2].istitle())
        is_open = before.endswith(" ") or not (may_head or _CLOSED.search(before[-2:]))
        if not ((_goes_on(line) or (is_open and _is_tagged(line, behind))) and _is_prose(before) and _is_prose(line)):
            yield run
            run = []
        run.append(line)
    yield run


def _goes_on(line: str) -> bool:
    return bool(CLINGS.match(line) or _SMALL.match(line.lstrip()))


def _is_tagged(line: str, behind: str) -> bool:
    """Whether a line is a few words that their sentence goes on behind."""
    return len(line) < _LONGEST and line[:1].isalnum() and not _CLOSED.search(line.rstrip()) and _goes_on(behind)


def _is_prose(line: str) -> bool:
    line, words = line.strip(), cues()
    is_boilerplate = line[:1].isupper() and (line.lower() in words.whole or words.starts.match(line))
    return bool(line) and not (is_boilerplate or words.photo.match(line) or is_top_line(line) or is_row(line))


def _is_broken(run: list[str]) -> bool:
    return any(map(_is_tagged, run, run[1:], strict=False)) and _CLOSED.search(run[-1].rstrip()[-2:]) is not None
