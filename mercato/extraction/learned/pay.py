"""Wages, lengths and ends of contracts for the network's claims: the rules have given them to their own steps only."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from mercato.extraction.grammar.items import Figure, ItemKind
from mercato.extraction.grammar.tenses import tenses_of
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.learned.trace import Mention, Reading
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import CLAUSE_MARKS, CLAUSE_WORDS
from mercato.extraction.terms.extras import in_years
from mercato.extraction.terms.term_tools import LINK_REACH, gap
from mercato.model import AT_HAND, LADDER, LOANS, Claim, ClaimKind, Document, Evidence, EvidenceRole, Stage, Terms

_SIGNED = (ClaimKind.MOVE, ClaimKind.STAY)
_OFFERED = (Stage.BID, *AT_HAND)
_OFFERING = frozenset({"renew", "offer_contract", "offered", "bid"})
_BINDING = _OFFERING | {"agree", "accept", "join", "acquire", "stay"}
_OTHER_YEARS = frozenset({"when", "careers", "contracts", "lengths_running"})  # gone by, to wait, or left to run
_LONGEST = 7  # years of a contract that is told by its length alone
_LENGTH_REACH = 40  # characters from a step to such a length
_LIMIT_REACH = 24  # characters from "until the summer of" to its year
_LOOKS_BACK = 2  # sentences in which he is named for whom "a four-year deal is ready"


class Pay:
    """Gives what a document tells of contracts to its claims, which are `told` with their candidates."""

    def __init__(self, document: Document, candidates: Candidates, told: Sequence[tuple[Candidate, Claim]]) -> None:
        self._document = document
        self._candidates = candidates
        self._told = told
        self._dates: dict[int, list[tuple[str, Mention]]] = {}
        for mention in candidates.trace.mentions:
            if isinstance(mention.value, str) and document.text[mention.end - 1].isdigit():
                self._dates.setdefault(mention.sentence, []).append((mention.value, mention))

    def claims(self) -> list[Claim]:
        """The claims, where each length or wage that none has goes to the one that it is most likely of."""
        claims = [claim for _, claim in self._told]
        taken = {(evidence.role, evidence.span) for claim in claims for evidence in claim.evidence}
        for number, reading in enumerate(self._candidates.trace.sentences):
            for words, terms in (*self._offered(reading), *self._ends(number)):
                at = None if (words.role, words.span) in taken else self._owner(number, words)
                if at is not None and self._may_have(claims[at], words, reading):
                    claims[at] = _with(claims[at], terms, words)
        return claims

    def _offered(self, reading: Reading) -> Iterator[tuple[Evidence, Terms]]:
        """The lengths and wages of a sentence."""
        extras, items = self._candidates.trace.extras, reading.row.items
        for span, years in list(extras.lengths(items, reading.marks)) or _bare_lengths(reading):
            yield Evidence(EvidenceRole.LENGTH, self._document.span(*span)), Terms(length_years=years)
        for span, wage in extras.wages(items, reading.marks):
            yield Evidence(EvidenceRole.WAGE, self._document.span(*span)), Terms(wage=wage)

    def _ends(self, sentence: int) -> Iterator[tuple[Evidence, Terms]]:
        """ "signs until 2029": the dates of a sentence that are a limit in a later year, and no claim's `until`."""
        trace, day = self._candidates.trace, self._candidates.trace.resolver.day
        row, limit = trace.sentences[sentence].row, any_of(trace.language.words["until_words"])
        for date, mention in self._dates.get(sentence, ()):
            is_new = all(date[:4] != (claim.until or "")[:4] for _, claim in self._told)
            since = max(row.start, mention.start - _LIMIT_REACH)
            if is_new and day and date[:4] > str(day.year) and limit.search(trace.text, since, mention.end):
                words = self._document.span(mention.start, mention.end)
                yield Evidence(EvidenceRole.END, words), Terms(contract_until=date)

    def _owner(self, sentence: int, words: Evidence) -> int | None:
        """Of the claims on whoever is spoken of last the one that ranks first; none where two rank alike."""
        trace, claimed = self._candidates.trace, {candidate.being for candidate, _ in self._told}
        place = words.span.start
        near = [
            m
            for m in trace.mentions
            if isinstance(m.value, Being) and 0 <= sentence - m.sentence <= _LOOKS_BACK
            if m.value in claimed or (trace.resolver.is_player(m.value) and (m.value.people or m.value.positions))
        ]
        # A report on one deal goes on without naming him; but "until 2027" is then as often his own club's hold.
        if not near and words.role is not EvidenceRole.END:
            offered = [
                at for at, (_, claim) in enumerate(self._told) if claim.kind in _SIGNED and claim.stage in _OFFERED
            ]
            return offered[0] if len(offered) == 1 else None
        last = min(near, key=lambda m: (-m.sentence, m.start > place, abs(m.start - place)), default=None)
        ranks = {
            at: self._rank(candidate, claim, sentence, place)
            for at, (candidate, claim) in enumerate(self._told)
            if last is not None and candidate.being is last.value and claim.kind in _SIGNED
        }
        best = max(ranks.values(), default=None)
        first = [at for at, rank in ranks.items() if rank == best]
        return first[0] if len(first) == 1 else None

    def _rank(self, candidate: Candidate, claim: Claim, sentence: int, place: int) -> tuple[bool, int, int]:
        """Whether the claim's club is named in the sentence, how far it has come, and how near that club stands."""
        club = candidate.club or candidate.being.club
        mentions = self._candidates.mentions.get(club.key, ()) if club else ()
        gaps = [abs(mention.start - place) for mention in mentions if mention.sentence == sentence]
        return bool(gaps), LADDER.index(claim.stage) if claim.stage in LADDER else 0, -min(gaps, default=0)

    def _may_have(self, claim: Claim, words: Evidence, reading: Reading) -> bool:
        """A loan's length is no contract's, and what was signed in the past belongs to no move that is still open."""
        if words.role is EvidenceRole.END and (claim.kind is not ClaimKind.MOVE or claim.stage not in AT_HAND):
            return False
        keeps_contract = claim.stage is Stage.INTEREST or claim.deal in LOANS
        if words.role is EvidenceRole.WAGE and keeps_contract and not _offers(reading):
            return False  # of one who is only wanted, or borrowed, pay is mostly what he has now
        lent = words.role is not EvidenceRole.WAGE and claim.deal in LOANS
        if lent or any(evidence.role is words.role for evidence in claim.evidence):
            return False
        tenses, row = tenses_of(self._document.language or "en"), reading.row
        stretches = tenses.stretches(self._document.text, row.start, row.end)
        past = any(stretch.is_past and stretch.start <= words.span.start < stretch.end for stretch in stretches)
        return claim.stage is Stage.DONE or not past


def _offers(reading: Reading) -> bool:
    has_length = any(mark.entry.category == "lengths" for mark in reading.marks)
    return has_length or any(event.frame in _OFFERING for event in reading.events)


def _bare_lengths(reading: Reading) -> Iterator[tuple[Offsets, float]]:
    """ "ha accettato cinque anni": years without a word for a contract, in the clause of a step that binds."""
    others = [(mark.start, mark.end) for mark in reading.marks if mark.entry.category in _OTHER_YEARS]
    steps = [event.span for event in reading.events if event.frame in _BINDING and not event.background]
    for item in reading.row.items:
        if item.kind is ItemKind.LENGTH and isinstance(item.value, Figure):
            span, years = (item.start, item.end), in_years(item.value)
            is_free = 0 < years <= _LONGEST and all(gap(span, other) > LINK_REACH for other in others)
            if is_free and any(_is_joined(reading, step, span) for step in steps):
                yield span, years


def _is_joined(reading: Reading, step: Offsets, words: Offsets) -> bool:
    """Whether words follow a step closely, with nothing between that begins a clause or tells a point in time."""
    between = [node for node in reading.nodes if step[1] <= node.start < words[0]]
    parted = any(node.key in CLAUSE_MARKS or not node.categories.isdisjoint(CLAUSE_WORDS) for node in between)
    is_point = bool(between) and (between[-1].has("prep", "place") or between[-1].has("prep", "source"))
    return step[0] <= words[0] <= step[1] + _LENGTH_REACH and not parted and not is_point


def _with(claim: Claim, terms: Terms, words: Evidence) -> Claim:
    together = replace(
        claim.terms,
        wage=terms.wage or claim.terms.wage,
        length_years=terms.length_years or claim.terms.length_years,
        contract_until=terms.contract_until or claim.terms.contract_until,
    )
    return replace(claim, terms=together, evidence=(*claim.evidence, words))
