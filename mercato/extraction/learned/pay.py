"""Wages, lengths and ends of contracts for the network's claims: the rules have given them to their own steps only."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from mercato.extraction.grammar.tenses import tenses_of
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.learned.trace import Mention, Reading
from mercato.extraction.mentions.beings import Being
from mercato.model import AT_HAND, LADDER, LOANS, Claim, ClaimKind, Document, Evidence, EvidenceRole, Stage, Terms

_SIGNED = (ClaimKind.MOVE, ClaimKind.STAY)
_OFFERING = frozenset({"renew", "offer_contract", "offered", "bid"})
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
                at = None if (words.role, words.span) in taken else self._owner(number, words.span.start)
                if at is not None and self._may_have(claims[at], words, reading):
                    claims[at] = _with(claims[at], terms, words)
        return claims

    def _offered(self, reading: Reading) -> Iterator[tuple[Evidence, Terms]]:
        """The lengths and wages of a sentence. Pay that is told alone is as often what he has now."""
        extras, items = self._candidates.trace.extras, reading.row.items
        lengths = list(extras.lengths(items, reading.marks))
        for span, years in lengths:
            yield Evidence(EvidenceRole.LENGTH, self._document.span(*span)), Terms(length_years=years)
        if lengths or any(event.frame in _OFFERING for event in reading.events):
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

    def _owner(self, sentence: int, place: int) -> int | None:
        """Of the claims on whoever is spoken of last the one that ranks first; none where two rank alike."""
        trace, claimed = self._candidates.trace, {candidate.being for candidate, _ in self._told}
        near = [
            m
            for m in trace.mentions
            if isinstance(m.value, Being) and 0 <= sentence - m.sentence <= _LOOKS_BACK
            if m.value in claimed or trace.resolver.is_player(m.value)
        ]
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
        lent = words.role is not EvidenceRole.WAGE and claim.deal in LOANS
        if lent or any(evidence.role is words.role for evidence in claim.evidence):
            return False
        tenses, row = tenses_of(self._document.language or "en"), reading.row
        stretches = tenses.stretches(self._document.text, row.start, row.end)
        past = any(stretch.is_past and stretch.start <= words.span.start < stretch.end for stretch in stretches)
        return claim.stage is Stage.DONE or not past


def _with(claim: Claim, terms: Terms, words: Evidence) -> Claim:
    together = replace(
        claim.terms,
        wage=terms.wage or claim.terms.wage,
        length_years=terms.length_years or claim.terms.length_years,
        contract_until=terms.contract_until or claim.terms.contract_until,
    )
    return replace(claim, terms=together, evidence=(*claim.evidence, words))
