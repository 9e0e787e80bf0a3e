"""The words that a claim of the network rests on: every field that it sets or changes gets its own."""

from __future__ import annotations

from bisect import bisect_left
from dataclasses import replace

from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.learned.trace import Mention, Reading
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Mark, Node, NodeKind
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.extras import hedges
from mercato.model import Certainty, Claim, ClaimKind, Deal, Document, Evidence, EvidenceRole, Stage

Words = Mention | Mark | Node | Sentence
_MANNER = frozenset({EvidenceRole.CONDITION, EvidenceRole.HEDGE})


class Grounds:
    """Finds the words for a candidate around the `token` that tells it best; `staged` tells its stage."""

    def __init__(
        self, document: Document, candidates: Candidates, candidate: Candidate, token: int, staged: int
    ) -> None:
        self.document = document
        self.candidates = candidates
        self.candidate = candidate
        self.token = token
        self.staged = staged
        self.number = bisect_left(candidates.trace.ends, token)
        self.sentence = candidates.trace.sentences[self.number]

    def held_like_its_neighbour(self, claim: Claim) -> Claim:
        """A move with the condition and certainty that the rules give another of the person's in the sentence."""
        row = self.sentence.row
        for other in self.candidates.all:
            known = other.proposed if other.being is self.candidate.being and other.kind is ClaimKind.MOVE else None
            if known is not None and row.start <= known.evidence[0].span.start < row.end:
                words = tuple(evidence for evidence in known.evidence if evidence.role in _MANNER)
                return replace(claim, condition=known.condition, certainty=known.certainty, evidence=words)
        return claim

    def hedged(self, claim: Claim) -> Claim:
        """A step that the text only supposes, with the word that says so: "could join"."""
        step, sentence = self._step(self.token), self.sentence
        if claim.certainty is not Certainty.REPORTED or step is sentence.row:
            return claim
        found = hedges(sentence.marks, sentence.events, (step.start, step.end))
        if (mark := next((mark for mark in found if mark.entry.category == "speculation"), None)) is None:
            return claim
        words = Evidence(EvidenceRole.HEDGE, self.document.span(mark.start, mark.end))
        return replace(claim, certainty=Certainty.SPECULATED, evidence=(*claim.evidence, words))

    def evidence(
        self, claim: Claim, base: Claim, home: ClubName | None, sum_: Mention | None, date: Mention | None
    ) -> tuple[Evidence, ...]:
        """The words of `base`, the claim as the rules had it, with others for each field that differs or has none."""
        changed: dict[EvidenceRole, Words | None] = {}
        if self.candidate.proposed is None:
            changed[EvidenceRole.TRIGGER] = self._step(self.token)
            changed[EvidenceRole.PERSON] = self._nearest(self.candidate.being)
            changed[EvidenceRole.TO] = self._nearest(self.candidate.club)
        if claim.stage not in (None, base.stage or Stage.INTEREST):
            changed[EvidenceRole.STAGE] = self._step(self.staged)
        if (claim.from_, claim.club) != (base.from_, base.club):
            changed[EvidenceRole.CLUB if claim.club else EvidenceRole.FROM] = self._nearest(home)
        shown = {evidence.role for evidence in base.evidence}
        if claim.fee != base.fee or EvidenceRole.FEE not in shown:
            changed[EvidenceRole.FEE] = sum_
        if claim.until != base.until or EvidenceRole.UNTIL not in shown:
            changed[EvidenceRole.UNTIL] = date
        if claim.deal is not base.deal or EvidenceRole.DEAL not in shown:
            changed[EvidenceRole.DEAL] = self._deal(claim.deal, sum_) if claim.deal else None
        kept = [e for e in base.evidence if e.role not in changed and e.role is not EvidenceRole.SOURCE]
        new = [Evidence(role, self.document.span(words.start, words.end)) for role, words in changed.items() if words]
        cited = [Evidence(EvidenceRole.SOURCE, link.span) for link in claim.attribution.chain if link.span]
        return (*kept, *new, *cited) if self.candidate.proposed else (*new, *kept, *cited)

    def _nearest(self, party: Being | ClubName | None) -> Mention | None:
        if party is None:
            return None
        mentions = self.candidates.mentions.get(party.key if isinstance(party, ClubName) else party, ())
        return min(mentions, key=lambda m: (m.sentence != self.number, abs(m.place - self.token)), default=None)

    def _step(self, token: int) -> Words:
        """The sentence's words for a step that stand nearest to person and club; all of it where no table has any."""
        trace = self.candidates.trace
        sentence = trace.sentences[bisect_left(trace.ends, token)]
        telling = self.candidates.at.get(token)
        if telling is not None and isinstance(telling.value, Event) and self._may_tell(telling, sentence):
            return telling
        parties = [m for party in (self.candidate.being, self.candidate.club) if (m := self._nearest(party))]
        steps = [node for node in sentence.nodes if node.kind is NodeKind.EVENT and self._may_tell(node, sentence)]
        if not steps:
            return sentence.row
        return min(steps, key=lambda step: sum(abs(step.start - party.start) for party in parties))

    def _may_tell(self, step: Words, sentence: Reading) -> bool:
        """No move rests on another's sale, and no stay on words for going: "was linked with Leeds, but is happy"."""
        unfit: list[Event | None] = []
        if self.candidate.kind is ClaimKind.STAY:
            unfit += (d.event for d in sentence.drafts if d.kind is not ClaimKind.STAY and d.stage is Stage.INTEREST)
        elif self.candidate.kind is ClaimKind.MOVE:
            sales = (event for event in sentence.events if event.frame == "sell" and event.people)
            unfit += (event for event in sales if self.candidate.being not in dict(event.people))
        return not any(event and event.span[0] < step.end and step.start < event.span[1] for event in unfit)

    def _deal(self, deal: Deal, sum_: Mention | None) -> Words:
        """The nearest words for such a deal; a fee makes one permanent."""
        if deal is Deal.PERMANENT and sum_ is not None:
            return sum_
        marks = [m for s in self.candidates.trace.sentences for m in s.marks if m.entry.category == "deal"]
        fitting = [m for m in marks if m.entry.name == deal] or [m for m in marks if deal.startswith(m.entry.name)]
        return (
            min(fitting, key=lambda mark: abs(mark.start - self.sentence.row.start))
            if fitting
            else self._step(self.token)
        )
