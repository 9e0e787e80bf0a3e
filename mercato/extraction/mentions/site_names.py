"""The name of a text's own site behind its headline is no club and no source: "... - Tutto Juve"."""

import re
from urllib.parse import urlsplit

from mercato.model import Document
from mercato.model.folding import fold
from mercato.register import NameKind, Register

_LONGEST = 400  # characters of a headline
_LAST_PART = re.compile(r"(.+) ([-–—|·»]|::) (.{2,60})")
_SECTION = re.compile(r" \| ([A-ZÀ-Þ][^\W\d]+(?: [A-ZÀ-Þ][^\W\d]+)?)$")  # "Transfer News", and not "Deal agreed"
_LEAST_SPACES = 2  # of a headline: before a bar may stand a rubric, and behind it the news


def without_site(document: Document, register: Register) -> str:
    """The text with spaces for that name and the sections before it. A club's name stays: its site says "we"."""
    line = document.text[:_LONGEST].partition("\n")[0]
    last = _LAST_PART.fullmatch(line)
    if last is None or _letters(last[3]) not in _names(document):
        return document.text
    if register.is_club(last[3].partition(".")[0]) or register.club_behind(last[3]):
        return document.text
    kept = last[1]
    while last[2] == "|" and (section := _SECTION.search(kept)):
        if _is_only_a_club(section[1], register) or kept.count(" ", 0, section.start()) < _LEAST_SPACES:
            break
        kept = kept[: section.start()]
    return kept.ljust(len(line)) + document.text[len(line) :]


def _is_only_a_club(name: str, register: Register) -> bool:
    """ "Sport" is a club too, and a paper."""
    return register.is_club(name) and all(entry.kind is not NameKind.OUTLET for entry in register.index.lookup(name))


def _names(document: Document) -> set[str]:
    """What its site may call itself: "Tutto Juve", "TuttoJuve.com"."""
    try:
        host = urlsplit(document.address or "").hostname or ""
    except ValueError:
        host = ""
    names = (document.outlet or "", host.removeprefix("www."))
    return {_letters(part) for name in names for part in (name, name.partition(".")[0])} - {""}


def _letters(name: str) -> str:
    return "".join(filter(str.isalnum, fold(name)))
