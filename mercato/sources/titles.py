"""Titles as sites write them for a browser's tab: with the site's name behind, which would be read as a club."""

from __future__ import annotations

import re

from mercato.model.folding import fold
from mercato.sources.canonical import host_of

_LAST_PART = re.compile(r"(.+) ([-–—|·»]|::) (.{2,60})")
_SECTION = re.compile(r" \| [^\s|]+(?: [^\s|]+)?$")
_LEAST_SPACES = 2  # of a headline: before "| Sport" may stand a rubric, and behind it the news


def without_site(title: str, outlet: str | None, address: str | None = None) -> str:
    """A title without the name or the domain of its own site behind it, and without the sections before that."""
    last = _LAST_PART.fullmatch(title)
    if last is None or _letters(last[3]) not in _names(outlet, address):
        return title
    title = last[1]
    while last[2] == "|" and (bare := _SECTION.sub("", title)) != title and bare.count(" ") >= _LEAST_SPACES:
        title = bare
    return title


def _names(outlet: str | None, address: str | None) -> set[str]:
    """What a site may call itself: "Tutto Juve", "TuttoJuve.com"."""
    names = (outlet or "", host_of(address or "").removeprefix("www."))
    return {_letters(part) for name in names for part in (name, name.partition(".")[0])} - {""}


def _letters(name: str) -> str:
    return "".join(filter(str.isalnum, fold(name)))
