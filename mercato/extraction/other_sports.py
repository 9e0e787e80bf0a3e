"""News of other sports gives no claims: Real Madrid and Benfica sign basketball players too, in the same words.

The words are in `languages/<code>/sports.yaml`, and those of all languages in `lists/sports.yaml`.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from importlib.resources import files
from typing import NamedTuple

from mercato.extraction.grammar.word_lists import any_like
from mercato.extraction.grammar.word_tables import load_word_lists
from mercato.model import Block, BlockKind, Claim, Document
from mercato.model.folding import fold
from mercato.model.yaml_files import load_yaml

_LABEL = re.compile(r"\W{0,3}([^:,|/\])–—.\n]{2,30}?) ?(?:[:,|/\])–—]|[-.] )")
_PATH = re.compile(r"(?:[a-z]+://)?[^/]*/([^?#]*)/[^/?#]")  # its last part is the headline, and no section
_CLAUSE_END = re.compile(r"[.:;!?\n]")
_NEAR, _FAR = 40, 80  # characters around a sign in which words may set it aside, or make it a past
_SPARSE = 800  # characters; one sign in so many is a figure of speech
_LOOKED_AT = 20_000  # characters; bounds the time on hostile input
_TITLES = (BlockKind.HEADLINE, BlockKind.HEADING)


class SportWords(NamedTuple):
    """A pattern for each entry; the English table says what each holds."""

    sports: re.Pattern[str]
    sections: re.Pattern[str]
    signs: re.Pattern[str]
    hints: re.Pattern[str]
    football: re.Pattern[str]
    before_aside: re.Pattern[str]
    behind_aside: re.Pattern[str]
    pasts: re.Pattern[str]

    def is_section(self, words: str) -> bool:
        """Whether a label or a part of an address is nothing but the name of another sport."""
        return bool(self.sports.fullmatch(words) or self.sections.fullmatch(words))


@lru_cache(maxsize=16)
def sport_words(code: str) -> SportWords:
    """Those of a language, with those of all. Raises DataFileError where its table is wrong."""
    own = load_word_lists(code, "sports", SportWords._fields)
    shared = load_yaml(files("mercato.extraction").joinpath("lists", "sports.yaml"))
    lists = {name: frozenset((*own.get(name, ()), *shared.get(name, ()))) for name in SportWords._fields}
    lists["sections"] |= set(map(fold, lists["sections"] | lists["sports"]))  # as addresses have them
    return SportWords(*map(any_like, lists.values()))


def of_football(claims: list[Claim], document: Document) -> list[Claim]:
    """The claims but for those that an address, a label ("Handball: ...") or the words give to another sport."""
    if not claims:
        return claims
    words = sport_words(document.language or "en")
    if _is_filed_away(document.address, words):
        return []
    blocks = [block for block in document.blocks if block.kind.is_read]
    labelled = list(_labelled(document.text, blocks, words))
    if not any(labelled):
        return [] if _is_told_by_words(document.text, blocks, claims, words) else claims
    starts = [block.start for block in blocks]
    return [
        claim
        for claim in claims
        if {labelled[bisect_right(starts, told.span.start) - 1] for told in claim.evidence} != {True}
    ]


def _is_filed_away(address: str | None, words: SportWords) -> bool:
    """The narrowest section that names a sport tells: "/futbol/futbol-sala/", "/modalidades/futebol/"."""
    path = _PATH.match(address or "")
    parts = reversed(re.sub("[-_]", " ", path[1]).split("/")) if path else ()
    return words.is_section(next((one for one in parts if words.is_section(one) or words.football.search(one)), ""))


def _labelled(text: str, blocks: Sequence[Block], words: SportWords) -> Iterator[bool]:
    """Whether each block is of another sport. A headline's label holds for all, a heading's until the next one."""
    of_all = of_part = False
    for block in blocks:
        found = _LABEL.match(text, block.start, block.end)
        label = found[1] if found else text[block.start : block.end] if block.kind in _TITLES else ""
        is_other, is_ours = words.is_section(label), bool(words.football.fullmatch(label))
        if block.kind is BlockKind.HEADLINE:
            of_all = of_part = is_other
        elif block.kind is BlockKind.HEADING:
            of_part = is_other or (of_all and not is_ours)
        yield is_other or (of_part and not is_ours)


def _is_told_by_words(text: str, blocks: Sequence[Block], claims: Sequence[Claim], words: SportWords) -> bool:
    """Whether signs of other sports outnumber those of football: its words, and whom the register knows."""
    read = "\n".join(text[block.start : block.end] for block in blocks)[:_LOOKED_AT]
    sports = list(words.sports.finditer(read))
    hints = list(words.hints.finditer(read))
    names = {part for claim in claims for part in claim.person.name.split()}

    def count(found: Iterable[re.Match[str]]) -> int:
        return sum(not (one[0] in names or _is_aside(one, words)) for one in found)

    signs = count(sports) + count(words.signs.finditer(read)) + count(hints) // 2
    if signs <= len(read) // _SPARSE or any(words.pasts.search("".join(_around(one, _FAR))) for one in sports + hints):
        return False
    # "fútbol sala" holds the word for football.
    ours = (word for word in words.football.finditer(read) if not words.sports.match(read, word.start()))
    known = {claim.person.id for claim in claims if claim.person.id}
    is_between_ours = any(claim.from_ and claim.from_.id and claim.to and claim.to.id for claim in claims)
    return signs > sum(1 for _ in ours) + len(known) + is_between_ours


def _is_aside(sign: re.Match[str], words: SportWords) -> bool:
    """ "NFL legend", "like a quarterback": whether it is said of somebody else, or is a likeness."""
    before, _, behind = _around(sign, _NEAR)
    return bool(words.before_aside.search(before) or words.behind_aside.search(behind))


def _around(sign: re.Match[str], reach: int) -> tuple[str, str, str]:
    """A sign, with the characters of its sentence before and behind it, up to so many."""
    before, behind = sign.string[max(0, sign.start() - reach) : sign.start()], sign.string[sign.end() :][:reach]
    return _CLAUSE_END.split(before)[-1], sign[0], _CLAUSE_END.split(behind)[0]
