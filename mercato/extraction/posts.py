"""Which post a step of somebody who is no player is about: `languages/<code>/posts.yaml`.

A title says either what he is ("Leeds assistant Tom Harkin") or what he would be ("as assistant"). An exit or a stay
is about the former, a move about the latter.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from enum import StrEnum
from functools import lru_cache
from itertools import chain
from typing import NamedTuple

from mercato.errors import DataFileError
from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language, check_keys, load_table
from mercato.extraction.grammar.lexicon import Lexicon
from mercato.extraction.learned.inputs.trace import Reading
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.masking import CLUB, PERSON, Word, masked
from mercato.extraction.phrases.nodes import Node
from mercato.extraction.terms.dating import STEP_ROLES
from mercato.model import (
    AT_HAND,
    STEP_KINDS,
    Claim,
    ClaimKind,
    Document,
    Evidence,
    EvidenceRole,
    Post,
    Role,
    Span,
    Stage,
)

_TITLE = "<title>"
_NOBODY = ""
_BRIEF = 4
"""Sentences. In so short a text on one person, a title that is nobody's by its place is his."""
_MASKS = {ItemKind.PERSON: PERSON, ItemKind.CLUB: CLUB}
_BEFORE_AGE = re.compile(r" [^\W\d]{1,2} \d")  # a preposition, and no article
_LONGEST, _MOST = 600, 60  # characters of a sentence, and sentences of a text: they bound the time on hostile input


class Sort(StrEnum):
    """What a title is of; the English table says what each holds."""

    PLAIN = "plain"
    PERMANENT = "permanent"
    CARETAKER = "caretaker"
    ASSISTANT = "assistant"
    DEPUTY = "deputy"
    SPECIALIST = "specialist"
    YOUTH = "youth"
    WOMEN = "women"
    DIRECTOR = "director"


_POSTS = {
    Sort.PERMANENT: Post.COACH,
    Sort.CARETAKER: Post.CARETAKER,
    Sort.ASSISTANT: Post.ASSISTANT,
    Sort.DEPUTY: Post.ASSISTANT,
    Sort.SPECIALIST: Post.ASSISTANT,
    Sort.YOUTH: Post.YOUTH_COACH,
    Sort.WOMEN: Post.WOMENS_COACH,
    Sort.DIRECTOR: Post.DIRECTOR,
}
_TRADES = (Sort.SPECIALIST, Sort.DIRECTOR)
"""Who is one of these is that at his next club too."""
_SAID_OF = {Sort.CARETAKER: (ClaimKind.MOVE,), Sort.PERMANENT: (ClaimKind.MOVE, ClaimKind.STAY)}
"""The steps of which a phrase of these sorts tells a post, once they are at hand."""


class Frame(StrEnum):
    """What the words around a title make of it."""

    NO_POST = "no_post"
    HAD = "had"
    GETS = "gets"
    HAS = "has"


class Table(NamedTuple):
    """A language's `titles`, the `phrases` that tell a post without one, and the `frames` in which a title stands."""

    titles: Lexicon
    phrases: Lexicon
    frames: Lexicon


class Told(NamedTuple):
    """A post that some `words` of a `sentence` give to somebody: one that he `gets`, or else one that he has."""

    sort: Sort
    words: Span
    sentence: range
    gets: bool
    is_title: bool

    @property
    def is_of_staff(self) -> bool:
        """Whether it is said of no player."""
        return self.is_title and self.sort is not Sort.DEPUTY


@lru_cache(maxsize=16)
def load_posts(code: str) -> Table:
    """That of a language; an empty one where it has no such file. Raises DataFileError where that is wrong."""
    table = load_table(code, "posts", optional=True)
    check_keys(code, "posts", table, ("lists", *Table._fields))

    def lexicon(part: str, names: type[StrEnum]) -> Lexicon:
        found = Lexicon({}, lists=table.get("lists"), barred={_TITLE})
        for name, patterns in table.get(part, {}).items():
            try:
                for pattern in patterns:
                    found.add(pattern, part, names(name))
            except ValueError as fault:
                where = f"extraction/languages/{code}/posts.yaml, entry {name!r} of {part!r}"
                raise DataFileError(f"{where}: {fault}; known keys: {', '.join(names)}") from fault
        return found

    return Table(lexicon("titles", Sort), lexicon("phrases", Sort), lexicon("frames", Frame))


def with_posts(claims: list[Claim], document: Document, language: Language, read: Sequence[Reading]) -> list[Claim]:
    """The claims, each step with its post where the text tells one. Who has a title is no player."""
    steps = [claim for claim in claims if claim.kind in STEP_KINDS]
    moving = {claim.person.name: False for claim in steps}
    moving |= {claim.person.name: True for claim in steps if claim.kind is ClaimKind.MOVE}
    told: dict[str, list[Told]] = defaultdict(list)
    is_brief, claimed = len(read) <= _BRIEF, {claim.person.name for claim in claims}
    for reading in read[:_MOST] if steps else ():
        may_tell = is_brief or any(one.name in claimed for one in _beings(reading))
        if may_tell and reading.row.end - reading.row.start <= _LONGEST:
            for name, post in _Sentence(document.text, language, reading, moving).posts():
                told[name].append(post)
    if not told:
        return claims
    staff = {name for name, posts in told.items() if any(one.is_of_staff for one in posts)} - _players(read)
    # The title of a goalkeeping coach has a position in it.
    staff |= {name for name, posts in told.items() if any(one.sort is Sort.SPECIALIST for one in posts)}
    has_head_coach = any(one.sort is Sort.PLAIN for one in chain(*told.values()))
    if is_brief and len(moving) == 1 and not has_head_coach:
        told[steps[0].person.name] += told[_NOBODY]
    cast = (_as_staff(claim) if claim.person.name in staff else claim for claim in claims)
    return [_marked(claim, told[claim.person.name], is_brief=is_brief) for claim in cast]


def _as_staff(claim: Claim) -> Claim:
    """His earlier spells may well be a player's."""
    return claim if claim.kind is ClaimKind.SPELL else replace(claim, role=Role.COACH)


def _players(read: Sequence[Reading]) -> set[str]:
    """Those who have a position in the text, or play by the register."""
    beings = (one for reading in read for one in _beings(reading))
    return {one.name for one in beings if one.positions or (one.person and one.person.role == Role.PLAYER)}


def _beings(reading: Reading) -> Iterator[Being]:
    return (one.being for node in reading.nodes.people for one in node.people if one.being)


def _marked(claim: Claim, told: Sequence[Told], *, is_brief: bool) -> Claim:
    if claim.role is not Role.COACH or claim.kind not in STEP_KINDS:
        return claim
    told = [one for one in told if one.is_title or _is_of_step(one, claim, is_brief=is_brief)]
    if any(one.sort in _TRADES for one in told):  # a director who stays for good is no head coach
        told = [one for one in told if one.is_title or one.sort is not Sort.PERMANENT]
    gets, has = [one for one in told if one.gets], [one for one in told if not one.gets]
    if claim.kind is ClaimKind.MOVE:
        kept = (*_TRADES, Sort.CARETAKER) if claim.stage is Stage.DONE else _TRADES
        fitting = gets or [one for one in has[:1] if one.sort in kept]
    else:
        promotions = [one for one in gets if one.sort is Sort.PERMANENT and claim.kind is ClaimKind.STAY]
        fitting = promotions or has[:1] or gets
    found = next((one for one in fitting if one.sort is not Sort.PLAIN), None)
    if found is None:
        return claim
    return replace(claim, post=_POSTS[found.sort], evidence=(*claim.evidence, Evidence(EvidenceRole.POST, found.words)))


def _is_of_step(phrase: Told, claim: Claim, *, is_brief: bool) -> bool:
    """In an article a phrase must stand with the step. Anything may be "for now" or "for good", a refusal too."""
    if phrase.sort in _SAID_OF and (claim.kind not in _SAID_OF[phrase.sort] or claim.stage not in AT_HAND):
        return False
    return is_brief or any(one.span.start in phrase.sentence for one in claim.evidence if one.role in STEP_ROLES)


class _Sentence:
    """The posts that one sentence tells. `moving` has the people with a step, and whether that is a move."""

    def __init__(self, text: str, language: Language, reading: Reading, moving: Mapping[str, bool]) -> None:
        self._text, self._table, self._reading, self._moving = text, load_posts(language.code), reading, moving
        names = (Word(item.start, item.end, _MASKS[item.kind]) for item in reading.row.items if item.kind in _MASKS)
        self._words = [*masked(text, reading.row, names, language), Word(reading.row.end, reading.row.end, ".")]

    def posts(self) -> Iterator[tuple[str, Told]]:
        """Each with the name of whose it is."""
        words, sorts = self._with_titles()
        frames = list(_found(words, self._table.frames)) if sorts else []
        for place, sort in sorts.items():
            around = {Frame(name): words[at.start : at.stop] for at, name in frames if place in at}
            if Frame.NO_POST not in around:
                yield from self._titled(sort, words[place], around)
        for at, name_of_sort in _found(self._words, self._table.phrases):
            told = self._told(Sort(name_of_sort), self._words[at.start : at.stop], gets=True, is_title=False)
            yield from ((name, told) for name in self._meant(told.words))

    def _with_titles(self) -> tuple[list[Word], dict[int, Sort]]:
        """The words with each title as one, and the sorts of those by their places."""
        words: list[Word] = []
        sorts, reached = {}, 0
        for at, name in _found(self._words, self._table.titles):
            if at.start >= reached:
                words += self._words[reached : at.start]
                sorts[len(words)], reached = Sort(name), at.stop
                words.append(Word(self._words[at.start].start, self._words[at.stop - 1].end, _TITLE))
        return words + self._words[reached:], sorts

    def _titled(self, sort: Sort, title: Word, around: Mapping[Frame, Sequence[Word]]) -> list[tuple[str, Told]]:
        """A title beside a name is that man's, and one that he has unless the frame of getting it names him too."""
        named = next((word for word in around.get(Frame.HAS, ()) if word.key == PERSON), None)
        gets = Frame.GETS in around and (named is None or named in around[Frame.GETS])
        told = self._told(sort, [title], gets=gets, is_title=True)
        if named:
            names = self._described(named.start)
        elif gets:
            names = self._meant(told.words)
        else:
            names = self._described(title.start) or self._aged(title) or self._unnamed()
        if Frame.HAD in around:
            names = [name for name in names if not self._moving.get(name, any(self._moving.values()))]
        return [(name, told) for name in names]

    def _described(self, place: int) -> list[str]:
        """Whom the noun phrase with that character stands for."""
        mentions = (one for node in self._reading.nodes.people for one in node.people if one.start <= place < one.end)
        return [one.being.name for one in mentions if one.being][:1]

    def _aged(self, title: Word) -> list[str]:
        """Whom the age in "the 51-year-old coach" or "o treinador de 51 anos" stands for: it is a phrase by itself."""
        link = _BEFORE_AGE.match(self._text, title.end)
        ages = (one for node in self._reading.nodes.people for one in node.people if one.age and not one.name)
        beside = (one for one in ages if one.end + 1 == title.start or (link and link.end() - 1 == one.start))
        return [one.being.name for one in beside if one.being]

    def _meant(self, words: Span) -> list[str]:
        """Those of the nearest phrase with a step, before the words if there is one; who moves goes before others."""
        people = [
            node for node in self._reading.nodes.people if not (node.owner or node.start <= words.start < node.end)
        ]
        before = [node for node in people if node.start < words.start]
        nodes = [*reversed(before), *people[len(before) :]]
        stepping = (self._stepping(node, moves) for moves in (True, False) for node in nodes)
        return next(filter(None, stepping), self._unnamed())

    def _unnamed(self) -> list[str]:
        """Beside a name a title is another man's: "the sporting director has met Tom Harkin"."""
        return [] if any(word.key == PERSON for word in self._words) else [_NOBODY]

    def _stepping(self, node: Node, moves: bool) -> list[str]:
        return [one.being.name for one in node.people if one.being and self._moving.get(one.being.name) is moves]

    def _told(self, sort: Sort, words: Sequence[Word], *, gets: bool, is_title: bool) -> Told:
        start, end, row = words[0].start, words[-1].end, self._reading.row
        return Told(sort, Span(start, end, self._text[start:end]), range(row.start, row.end), gets, is_title)


def _found(words: Sequence[Word], lexicon: Lexicon) -> Iterator[tuple[range, str]]:
    """The longest phrase from each word on, with the name of its group."""
    return ((at, entry.name) for at, entries in lexicon.phrases([word.key for word in words]) for entry in entries)
