"""A headline that tells several unrelated news: "Arsenal bid for Eze, Chelsea want Garnacho | Isak wants out".

Read as one sentence, the buyer of one becomes the seller of the next. Each part read by itself would lose more: most
headlines with a comma are one story.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.list_words import list_words
from mercato.extraction.learned.inputs.trace import Reading
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.model import STEP_KINDS, Block, BlockKind, Claim, ClaimKind, ClubRef, Document, EvidenceRole

_MARK = re.compile(r"(?<!\d)[,;]|[,;](?!\d)|(?<!\S)(?:[|/•·–—-]|\+{2,3})(?!\S)|\?(?= )")
_BRACKETS = re.compile(r"\([^()]{0,80}\)")
_WORD = re.compile(r"\w+")
_NAME = re.compile(r"\w+(?:['’-]\w+){0,3}")
_SMALL_WORD = re.compile(r"(?<!\w)[a-zß-ÿ]+['’]?")
_ELIDED = re.compile(r"(?<=['’])")
# A quotation, a second sentence, or what only a post has.
_ONE_STORY = re.compile(r"[\"“„«#@\u2600-\u2bff\U0001f000-\U0001faff]|(?<=\w{4})[.!] ")
_WIDEST = 200  # characters of a headline
_TERMS = frozenset({EvidenceRole.FEE, EvidenceRole.DEAL})


class _Part(NamedTuple):
    """A stretch of the headline, the surnames of the claims' people that stand in it, and its clubs."""

    start: int
    end: int
    people: frozenset[str]
    clubs: frozenset[ClubRef | None]


def unmixed(claims: list[Claim], document: Document, language: Language, read: Sequence[Reading]) -> list[Claim]:
    """The claims without the sellers and terms that they have from other news of the headline."""
    line = _headline(document) if claims else None
    if line is None or list_words(language.code).ties.search(document.text, line.start, line.end):
        return claims
    ticker = _Ticker(document.text, line, language, read, claims)
    return list(map(ticker.own, claims)) if ticker.is_several() else claims


def _headline(document: Document) -> Block | None:
    """The first line, where it is a headline that has parts. A feed's item may have nothing else."""
    first = next((block for block in document.blocks if block.kind.is_read), None)
    if first is None or first.end - first.start > _WIDEST:
        return None
    line = document.text[first.start : first.end]
    is_prose = line.endswith((".", ")")) and not line.endswith("...")
    is_headline = first.kind is BlockKind.HEADLINE or (first.kind is BlockKind.PARAGRAPH and not is_prose)
    return first if is_headline and _MARK.search(line) and not _ONE_STORY.search(line) else None


def _surname(claim: Claim) -> str:
    return claim.person.name.rpartition(" ")[2].lower()


class _Ticker:
    def __init__(
        self, text: str, line: Block, language: Language, read: Sequence[Reading], claims: Sequence[Claim]
    ) -> None:
        self._text, self._line, self._language, self._claims = text, line, language, claims
        self._items = [item for reading in read for item in reading.row.items]
        self._top = [item for item in self._items if item.start < line.end]
        self._deals = [mark.start for reading in read for mark in reading.marks if mark.entry.category == "deal"]
        around = (language.articles, language.preposition_roles, language.words["conjunctions"])
        self._no_verbs = language.words["player_nouns"].union(*around)
        colon = text.find(": ", line.start, line.end)
        is_label = colon >= 0 and not self._part(line.start, colon).clubs  # "Rumour mill:"
        marked = self._between_marks(colon + 1 if is_label else line.start)
        self._found = [half for part in marked for half in self._halves(part)]
        self._news = list(self._joined())

    def is_several(self) -> bool:
        """Whether two parts have each a deal of their own, and no club stands above it all: "Milan: ..."."""
        if [part for part in self._found if self._has_club_tag(part)] == self._found[:1]:
            return False
        told = sum(any(self._is_told_in(claim, part) for claim in self._claims) for part in self._news)
        return told >= 2 or (told == 1 and sum(bool(part.clubs) and self._has_verb(part) for part in self._news) >= 3)

    def own(self, claim: Claim) -> Claim:
        """A claim without the seller, the fee and the deal that only other parts tell."""
        own = [part for part in self._news if _surname(claim) in part.people]
        others = [part for part in self._news if part not in own and not self._bears_on(part, own)]
        if not own or claim.kind not in STEP_KINDS:
            return claim
        foreign = {one.role for one in claim.evidence if _is_in(one.span.start, others)} & _TERMS
        if any(_is_in(start, own) for start in self._deals):
            foreign -= {EvidenceRole.DEAL}
        is_told_below = any(
            one.role is EvidenceRole.FROM and one.span.start >= self._line.end for one in claim.evidence
        )
        if self._is_anothers(claim, others) and not is_told_below:
            claim, foreign = replace(claim, from_=None), foreign | {EvidenceRole.FROM}
        if EvidenceRole.FEE in foreign:
            claim = replace(claim, fee=None, terms=replace(claim.terms, amounts=()))
        deal = None if EvidenceRole.DEAL in foreign else claim.deal
        return replace(claim, deal=deal, evidence=tuple(one for one in claim.evidence if one.role not in foreign))

    def _bears_on(self, part: _Part, own: Sequence[_Part]) -> bool:
        """A part on nobody heads all others, or goes on behind a comma: "Arsenal agree X deal, Chelsea accept £52m"."""
        has_person = part.people or any(item.kind is ItemKind.PERSON for item in self._inside(part.start, part.end))
        follows = self._text[part.start - 1] == "," and any(one.end == part.start - 1 for one in own)
        return not has_person and (follows or part is self._news[0])

    def _is_told_in(self, claim: Claim, part: _Part) -> bool:
        return _surname(claim) in part.people and claim.goal in part.clubs

    def _is_anothers(self, claim: Claim, others: Sequence[_Part]) -> bool:
        """Whether the club left is named in other parts alone. Several may leave one club that buys nobody."""
        named = [one for one in self._items if isinstance(one.value, ClubName) and club_ref(one.value) == claim.from_]
        may_be_shared = claim.kind is ClaimKind.EXIT and all(one.to != claim.from_ for one in self._claims)
        return bool(named) and not may_be_shared and all(_is_in(item.start, others) for item in named)

    def _between_marks(self, begin: int) -> Iterator[_Part]:
        line, start = _BRACKETS.sub(lambda found: "_" * len(found[0]), self._text[begin : self._line.end]), begin
        for mark in (*_MARK.finditer(line), None):
            end = begin + mark.start() if mark else self._line.end
            if self._text[start:end].strip():
                yield self._part(start, end)
            start = begin + mark.end() if mark else end

    def _part(self, start: int, end: int) -> _Part:
        written = self._text[start:end].lower()
        words = frozenset((*_NAME.findall(written), *_WORD.findall(written)))
        clubs = (item.value for item in self._inside(start, end) if isinstance(item.value, ClubName))
        people = words.intersection(map(_surname, self._claims))
        return _Part(start, end, people, frozenset(club_ref(club) for club in clubs if not club.is_national))

    def _inside(self, start: int, end: int) -> list[Item]:
        return [item for item in self._top if start <= item.start < end]

    def _halves(self, part: _Part) -> Iterator[_Part]:
        """A part, cut at each "and" that has news on both sides."""
        for word in list_words(self._language.code).between_news.finditer(self._text, part.start, part.end):
            before, after = self._part(part.start, word.start()), self._part(word.end(), part.end)
            if before.people and after.people and after.clubs and self._has_verb(before):
                yield before
                part = after
        yield part

    def _has_verb(self, part: _Part) -> bool:
        """Whether it has a word beside names and what stands around them: "Taremi al Fulham" has none."""
        words = (word.replace("’", "'") for word in _SMALL_WORD.findall(self._text, part.start, part.end))
        return any(len(word) > 1 and word not in self._no_verbs for word in words)

    def _is_lone_name(self, part: _Part) -> bool:
        names = [item for item in self._inside(part.start, part.end) if item.kind in (ItemKind.CLUB, ItemKind.PERSON)]
        return len(names) == 1 and not self._has_verb(part)

    def _has_club_tag(self, part: _Part) -> bool:
        """ "Milan, ...", "Arsenal transfer news: ..."."""
        colon = self._text.find(":", part.start, part.end)
        return bool(self._part(part.start, colon).clubs if colon >= 0 else part.clubs and self._is_lone_name(part))

    def _joined(self) -> Iterator[_Part]:
        """A lone name goes with the part behind it; a part without a verb shares that of the one before a comma."""
        held = self._found[:1]
        for part in self._found[1:]:
            is_verbless = part.clubs and part.people and not self._has_verb(part)
            shares_verb = is_verbless and self._has_verb(held[-1]) and self._text[part.start - 1] not in ";|/+•"
            if self._is_lone_name(held[-1]) or shares_verb or self._goes_on(part):
                held[-1] = self._part(held[-1].start, part.end)
            else:
                held.append(part)
        yield from held

    def _goes_on(self, part: _Part) -> bool:
        """Behind a comma it has no subject of its own: ", reunited with X at Stoke", ", do Coritiba"."""
        word = self._text[part.start : part.end].split()[0]
        opens = _ELIDED.split(word)[0].replace("’", "'") in self._language.articles
        is_small = word.islower() and not opens and not list_words(self._language.code).between_news.match(word)
        return is_small and self._text[part.start - 1] == ","


def _is_in(place: int, parts: Sequence[_Part]) -> bool:
    return any(part.start <= place < part.end for part in parts)
