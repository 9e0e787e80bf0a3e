"""Names that have lost their spaces ("want to signTobias Hollbeckfrom") are read as if they had them.

Who takes a page's text with every tag stripped gets each linked or bold name so. Where one ends is a guess that needs
the register, so the stored text stays as it came.
"""

import re
from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence, Set
from dataclasses import replace
from functools import partial
from itertools import pairwise
from typing import NamedTuple

from mercato.extraction.grammar.tokens import LINK
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.capitals import with_spans
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import Block, Claim, Document, Span

_CAPITAL = "[A-ZÀ-ÖØ-ÞĆČĐİŁŠŞŽ]"
_SMALL = "[a-zß-ÿćčš]"
_JOINT = re.compile(rf"{_CAPITAL}(?:(?<={_SMALL}.)|(?<={_CAPITAL}.)(?={_SMALL}))")  # "signTobias", "FCPorto"
_COMMA = re.compile(rf",(?={_CAPITAL})")
_WORD = re.compile(rf"{LINK}|[@#/=_]\w+|\b\w{{1,40}}+\.[a-z]|([^\W\d_]+)")
_LONGEST = 60  # letters of a name with a word on either side
_SHORTEST = 3  # letters of a name
_LEAST = 2  # names without a space before them, for a habit
_SURE_TAIL = 3  # letters; with fewer a word may be an ending: "Milan|o", "Robert|s"


class Unglued(NamedTuple):
    """A document with spaces `added`, by their places in it, and the text as it was `written`."""

    document: Document
    written: str
    added: Sequence[int] = ()

    def as_written(self, claim: Claim) -> Claim:
        """A claim of the document, with its spans in the text as it was written."""
        return with_spans(claim, self._span) if self.added else claim

    def _span(self, span: Span) -> Span:
        start, end = (at - bisect_left(self.added, at) for at in (span.start, span.end))
        return Span(start, end, self.written[start:end])


def unglued(document: Document, parts: WordParts) -> Unglued:
    """The document with its names set apart, if some word plainly runs into a name."""
    text = document.text
    gaps = _gaps(text, parts) if _JOINT.search(text) else []
    if not gaps:
        return Unglued(document, text)
    spaced, added = _with_spaces(text, gaps)
    blocks = tuple(
        Block(one.kind, one.start + bisect_right(gaps, one.start), one.end + bisect_left(gaps, one.end))
        for one in document.blocks
    )
    return Unglued(replace(document, text=spaced, blocks=blocks), text, added)


def _with_spaces(text: str, gaps: Sequence[int]) -> tuple[str, list[int]]:
    """The text with a space in each gap, and where these stand in it."""
    pieces = (text[start:end] for start, end in pairwise((0, *gaps, len(text))))
    return " ".join(pieces), [at + earlier for earlier, at in enumerate(gaps)]


def _gaps(text: str, parts: WordParts) -> list[int]:
    """Where a space is missing, in order."""
    runs = {start: run for start, run in _runs(text).items() if _JOINT.search(run)}
    if not any(_shows_damage(run, text[start + len(run) : start + len(run) + 2], parts) for start, run in runs.items()):
        return []
    before = [start + at for start, run in runs.items() for at in _at_capitals(run, parts)]
    spaced, added = _with_spaces(text, before)
    opened = {at + 1 for at in added} | {comma.end() for comma in _COMMA.finditer(spaced)}
    behind = _NameEnds(spaced, parts).places(opened)
    return sorted((*before, *(at - bisect_left(added, at) for at in behind)))


def _runs(text: str) -> dict[int, str]:
    """Runs of letters by where they begin, but for those of addresses, handles and hashtags."""
    return {run.start(): run[1] for run in _WORD.finditer(text) if run[1] and len(run[1]) <= _LONGEST}


def _shows_damage(run: str, following: str, parts: WordParts) -> bool:
    """ "signHollbeck" and "StürmerTobias H", but not "talkSPORT", "theScore" or "SuperMario"."""
    *others, last = (run[start:end] for start, end in pairwise((0, *_at_capitals(run, parts), len(run))))
    if not others:
        return False
    is_word = others[0].islower() and parts.is_word(others[0])
    is_first_name = following[:1] == " " and following[1:].isupper() and parts.is_given_name(last)
    if is_first_name and (is_word or len(others[-1]) > _SHORTEST):
        return True
    return is_word and len(others[0]) > 1 and (_is_name(last, parts) or not parts.is_word(last))


def _at_capitals(run: str, parts: WordParts) -> Iterator[int]:
    """Where further words begin in a run of letters."""
    start = 0
    for joint in _JOINT.finditer(run):
        if _parts_at(run[start:], joint.start() - start, parts):
            yield (start := joint.start())


def _parts_at(run: str, at: int, parts: WordParts) -> bool:
    """Whether a capital inside a run begins a new word: not in "McHollbeck" or "MilanNews"."""
    left, right = run[:at], run[at:]
    if left.istitle() and left.lower() in name_words()["particles"] and left.lower() not in parts.common:
        return False
    wholes = (run, *(head for head in _heads(run, parts) if len(head) > at))
    is_known = partial(_is_name, parts=parts) if run[0].isupper() else parts.register.index.lookup  # "toThe" is no Toth
    if any(is_known(whole) or parts.register.outlet_respaced(whole) for whole in wholes):
        return False
    right = right[: joint.start()] if (joint := _JOINT.search(right, 1)) else right
    is_named = any(_is_name(head, parts) for head in (right, *_heads(right, parts)))
    if left.islower():
        return is_named or not right.isupper()
    if parts.is_word(left):
        return is_named or not (right.isupper() or parts.is_word(right))
    return is_named and (left.isupper() or len(left) > _SHORTEST)


def _heads(word: str, parts: WordParts) -> list[str]:
    """What is left of a word without each plain word that it ends in."""
    return [word[:at] for at in range(_SHORTEST, len(word)) if word[at:].islower() and parts.is_word(word[at:])]


def _is_name(word: str, parts: WordParts) -> bool:
    is_persons = parts.is_surname(word) or parts.is_given_name(word) or parts.is_borne(word)
    return is_persons or bool(parts.register.index.lookup(word))


class _NameEnds:
    """Tells where in "Hollbeckfrom" the name ends, by the lists of names and by the rest of the text."""

    def __init__(self, text: str, parts: WordParts) -> None:
        self._text, self._runs, self._parts = text, _runs(text), parts
        self._written = {run for start, run in self._runs.items() if text[start - 1] not in "'’" or len(run) > 1}
        known = {run for hit in parts.register.index.find(text) for run in _runs(text[hit.start : hit.end]).values()}
        strange = (run for run in self._written - known if run[0].isupper() and not parts.is_word(run))
        self._heads = {run: _heads(run, parts) for run in strange if not _is_name(run, parts)}
        self._forms = Counter(head for heads in self._heads.values() for head in heads)

    def places(self, opened: Set[int]) -> list[int]:
        """Where names end without a space; `opened` is where they begin without one."""
        due = set(self._last_words(opened))
        vouched = {start: head for start in self._runs if (head := self._head(start, guessing=False))}
        guessed = {start: head for start in due if (head := self._head(start, guessing=True))}
        if vouched.keys().isdisjoint(due | opened) and (len(opened) < _LEAST or len(guessed) < len(due)):
            return []  # a slip of the hand, or only the spaces before names are lost
        return [start + len(head) for start, head in (guessed | vouched).items()]

    def _last_words(self, opened: Set[int]) -> Iterator[int]:
        """Where the last word of each such name begins, if a space follows: a stripped tag has none behind it."""
        is_open = False
        for start, run in self._runs.items():
            end = start + len(run)
            following = self._text[end : end + 2]
            is_open = is_open or start in opened
            runs_on = following[:1] in (" ", "-") and following[1:].isupper() and end + 1 not in opened
            if is_open and not runs_on and following[:1] == " ":
                yield start
            is_open = is_open and runs_on

    def _head(self, start: int, *, guessing: bool) -> str | None:
        run = self._runs[start]
        if self._forms[run]:
            return None  # it is the name that other words are glued to
        heads = [head for head in self._heads.get(run, ()) if guessing or self._is_vouched(start, head)]
        return max(heads, key=lambda head: self._rank(head, run[len(head) :]), default=None)

    def _is_vouched(self, start: int, head: str) -> bool:
        tail, before = self._runs[start][len(head) :], self._text[max(0, start - _LONGEST) : start]
        if any(hit.start < len(before) < hit.end for hit in self._parts.register.index.find(before + head)):
            return tail not in self._parts.genitive
        is_told = head in self._written or self._forms[head] > 1
        is_word = len(tail) >= _SURE_TAIL or tail in self._written or (is_told and len(tail) > 1)
        if self._parts.is_word(head):
            return is_word and is_told and _is_name(head, self._parts)
        is_preposition = len(tail) >= _SURE_TAIL and tail in self._parts.language.preposition_roles
        return is_word and (is_told or (len(head) > _SHORTEST and (is_preposition or _is_name(head, self._parts))))

    def _rank(self, head: str, tail: str) -> tuple[int, int]:
        signs = self._forms[head] + (head in self._written) + _is_name(head, self._parts) + (tail in self._written)
        return signs, len(tail)
