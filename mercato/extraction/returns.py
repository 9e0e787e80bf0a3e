"""Which moves are returns from loan, where the text says so: `languages/<code>/returns.yaml`.

The same words tell of a return and of the move after it ("recalled from Hull and sent to Stoke"). So a sentence is
looked at anew for each claim, with its names replaced by their parts in that claim.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from enum import StrEnum
from functools import cached_property, lru_cache
from itertools import product

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.signs import Signs, Word, load_signs, plain_words, signs_in
from mercato.extraction.learned.trace import Reading
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.extraction.phrases.nodes import Node
from mercato.extraction.topics import by_player, clubs_in
from mercato.model import AT_HAND, Claim, ClaimKind, Deal, Document, Evidence, EvidenceRole, Role, Span

_TO, _FROM, _CLUB = "<to>", "<from>", "<club>"
_HIM, _THEIRS, _PERSON = "<him>", "<theirs>", "<person>"
_BEHIND = 2  # words behind a phrase that may name whose loan it was: "after his loan at Hull"
_OTHER_SIDE = {EvidenceRole.TO: EvidenceRole.FROM, EvidenceRole.FROM: EvidenceRole.TO}


class Sign(StrEnum):
    """What a phrase tells; the English table says what each holds."""

    RETURN = "return"
    BACK = "back"
    LENT = "lent"
    UNLESS = "unless"
    AWAY = "away"
    HOME = "home"
    CUT_SHORT = "cut_short"
    HIRED = "hired"


@lru_cache(maxsize=16)
def load_returns(code: str) -> Signs:
    """The phrases of a language; none where it has no such file. Raises DataFileError where that is wrong."""
    return load_signs(code, "returns", Sign, {"him": [_HIM, _THEIRS]}, barred=(_TO, _FROM))


def with_returns(claims: list[Claim], document: Document, language: Language, read: Sequence[Reading]) -> list[Claim]:
    """The claims, each return from loan marked as one. Its loan is over, and so not the form of this move."""
    about = by_player(read)
    return [_marked(claim, document, language, about[claim.person.name]) for claim in claims]


def _marked(claim: Claim, document: Document, language: Language, read: Sequence[Reading]) -> Claim:
    is_bought = claim.fee is not None or claim.deal not in (None, Deal.LOAN)
    if claim.kind is not ClaimKind.MOVE or claim.role is not Role.PLAYER or is_bought:
        return claim
    sentences = [_Sentence(claim, document, language, reading) for reading in read]
    span = next(filter(None, (one.telling() for one in sentences)), None) or _told_apart(claim, sentences)
    if span is None:
        return claim
    kept = (words for words in claim.evidence if words.role is not EvidenceRole.DEAL)
    claim = replace(claim, loan_return=True, deal=None, evidence=(*kept, Evidence(EvidenceRole.LOAN_RETURN, span)))
    return _turned(claim) if _is_to_borrower(claim, document, read) else claim


def _told_apart(claim: Claim, sentences: Sequence[_Sentence]) -> Span | None:
    """The words for a loan, where others have him go back. With no third club beside him, he goes to its lender."""
    is_plain = claim.stage in AT_HAND and claim.from_ is not None and not claim.terms.length_years
    if not is_plain or any(one.has_third_club() for one in sentences):
        return None

    def told(*signs: Sign) -> Span | None:
        return next((span for one in sentences for sign in signs for span in one.spans(sign)), None)

    span = (told(Sign.BACK, Sign.HOME) and told(Sign.AWAY)) or (told(Sign.BACK) and told(Sign.CUT_SHORT))
    return span if span and not any(one.has(Sign.UNLESS) or one.has(Sign.HIRED) for one in sentences) else None


class _Sentence:
    """One as it stands to a claim."""

    def __init__(self, claim: Claim, document: Document, language: Language, reading: Reading) -> None:
        self._claim, self._document, self._language, self._reading = claim, document, language, reading
        self._table = load_returns(language.code)
        self._names = sorted(Word(node.start, node.end, key) for node in reading.nodes if (key := _part(node, claim)))

    def telling(self) -> Span | None:
        """The words by which it alone makes the claim a return."""
        if not any(name.key in (_TO, _THEIRS) for name in self._names):
            return None
        pairs = product(self._signs[Sign.BACK], self._signs[Sign.LENT])
        both = (range(min(a.start, b.start), max(a.stop, b.stop)) for a, b in pairs)
        # Who is only wanted back after a loan is as often wanted by a former club.
        phrases = (*self._signs[Sign.RETURN], *(both if self._claim.stage in AT_HAND else ()))
        told = next((at for at in phrases if _is_his(at, self._words, unnamed=_PERSON)), None)
        return self._span(told) if told and not self.has(Sign.UNLESS) else None

    def spans(self, sign: Sign) -> list[Span]:
        """The phrases of a sign that are said of the claim's person."""
        return [self._span(at) for at in self._signs[sign] if _is_his(at, self._words, unnamed=_HIM)]

    def has(self, sign: Sign) -> bool:
        """Whether a sign stands anywhere in it, be it as part of a name's phrase: "former club Leeds"."""
        row = self._reading.row
        return bool(self._signs[sign] or signs_in(self._plain(row.start, row.end), self._table)[sign])

    def has_third_club(self) -> bool:
        """Whether it names another club than the two of the claim."""
        row = self._reading.row
        return not clubs_in(self._reading, row.start, row.end) <= {self._claim.to, self._claim.from_}

    @cached_property
    def _words(self) -> list[Word]:
        row = self._reading.row
        words, reached = [], row.start
        for name in (*self._names, Word(row.end, row.end, ".")):
            words += [*self._plain(reached, name.start), name]
            reached = max(reached, name.end)
        return words

    @cached_property
    def _signs(self) -> dict[str, list[range]]:
        return signs_in(self._words, self._table)

    def _plain(self, start: int, end: int) -> list[Word]:
        return list(plain_words(self._document.text, start, end, self._language))

    def _span(self, at: range) -> Span:
        return self._document.span(self._words[at[0]].start, self._words[at[-1]].end)


def _part(node: Node, claim: Claim) -> str:
    """What a noun phrase is to the claim; empty for other words. Who is called a third club's does not return."""
    if not node.people:
        return _side(node.clubs[0].settled, claim) if node.clubs and node.clubs[0].settled else ""
    his = next((one for one in node.people if one.being and one.being.name == claim.person.name), None)
    if his is None or his.being is None:
        return _PERSON if any(one.being for one in node.people) else ""
    if his.being.club and _side(his.being.club, claim) == _CLUB:
        return _PERSON
    is_theirs = any(relation == "current" and _side(club, claim) == _TO for club, relation in his.clubs)
    return _THEIRS if is_theirs else _HIM


def _side(club: ClubName, claim: Claim) -> str:
    return _CLUB if club.is_national else {claim.from_: _FROM, claim.to: _TO}.get(club_ref(club), _CLUB)


def _is_his(at: range, words: Sequence[Word], unnamed: str) -> bool:
    """Whether some words are said of the claim's person, and of no third club; of `unnamed` where nobody is named."""
    keys = [word.key for word in words]
    if _PERSON in keys[at.start : at.stop] or _CLUB in keys[at.start : at.stop + _BEHIND]:
        return False
    around = (*reversed(keys[: at.stop]), *keys[at.stop :])
    return next((key for key in around if key in (_HIM, _THEIRS, _PERSON)), unnamed) != _PERSON


def _is_to_borrower(claim: Claim, document: Document, read: Sequence[Reading]) -> bool:
    """Whether the register has the loan the other way round: "Hull's striker" is what owner and borrower call him."""
    beings = (one.being for reading in read for node in reading.nodes.people for one in node.people if one.being)
    person = next((being.person for being in beings if being.ref == claim.person), None)
    if not (person and document.published and claim.to and claim.from_):
        return False
    spells = {(one.club_id, "loan" in one.flags) for one in person.spells if one.may_run_on(document.published.day)}
    return {(claim.to.id, True), (claim.from_.id, False)} <= spells


def _turned(claim: Claim) -> Claim:
    evidence = tuple(replace(words, role=_OTHER_SIDE.get(words.role, words.role)) for words in claim.evidence)
    return replace(claim, to=claim.from_, from_=claim.to, evidence=evidence)
