"""The words that a claim of the network rests on: every field that it sets or changes gets its own."""

from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import replace

from mercato.extraction.grammar.frames import STAYING
from mercato.extraction.learned.fields.stage_words import Phrase
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.trace import Mention, Reading
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Mark, Node, NodeKind
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.extras import hedges
from mercato.extraction.terms.term_tools import gap
from mercato.model import Certainty, Claim, ClaimKind, Deal, Document, Evidence, EvidenceRole, Stage

Words = Mention | Mark | Node | Sentence | Phrase | Wording
_MANNER = frozenset({EvidenceRole.CONDITION, EvidenceRole.HEDGE})
# The frames that tell nothing of a kind of claim; "none" is that of "will", "could" and their like.
_UNFIT = {
    ClaimKind.MOVE: ("none", *STAYING),
    ClaimKind.EXIT: ("none", "succeed"),
    ClaimKind.STAY: ("none", "succeed", "rival", "swap"),
}


class Grounds:
    """Finds the words for a candidate around the `token` that tells it best; `staged` are those for its stage."""

    def __init__(
        self, document: Document, candidates: Candidates, candidate: Candidate, token: int, staged: Words | None
    ) -> None:
        self.document = document
        self.candidates = candidates
        self.candidate = candidate
        self.token = token
        self.number = bisect_left(candidates.trace.ends, token)
        self.sentence = candidates.trace.sentences[self.number]
        self.staged = None if staged is None or self._is_a_suitors(staged) else staged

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
        self,
        claim: Claim,
        base: Claim,
        home: ClubName | None,
        sum_: Mention | None,
        date: Mention | None,
        purchase: Wording | None = None,
    ) -> tuple[Evidence, ...]:
        """The words of `base`, the claim as the rules had it, with others for each field that differs or has none."""
        changed: dict[EvidenceRole, Words | None] = {}
        if self.candidate.proposed is None:
            changed[EvidenceRole.TRIGGER] = self._trigger()
            changed[EvidenceRole.PERSON] = self._nearest(self.candidate.being)
            changed[EvidenceRole.TO] = self._nearest(self.candidate.club)
        if self.staged or claim.stage not in (None, base.stage or Stage.INTEREST):
            changed[EvidenceRole.STAGE] = self.staged or self._step(self.token)
        if (claim.from_, claim.club) != (base.from_, base.club):
            changed[EvidenceRole.CLUB if claim.club else EvidenceRole.FROM] = self._nearest(home)
        shown = {evidence.role for evidence in base.evidence}
        if claim.fee != base.fee or EvidenceRole.FEE not in shown:
            changed[EvidenceRole.FEE] = sum_
        if claim.until != base.until or EvidenceRole.UNTIL not in shown:
            changed[EvidenceRole.UNTIL] = date
        if purchase is not None:
            changed[EvidenceRole.DEAL] = purchase
        elif claim.deal is not base.deal or EvidenceRole.DEAL not in shown:
            changed[EvidenceRole.DEAL] = self._deal(claim.deal, sum_) if claim.deal else None
        kept = [e for e in base.evidence if e.role not in changed and e.role is not EvidenceRole.SOURCE]
        new = [Evidence(role, self.document.span(words.start, words.end)) for role, words in changed.items() if words]
        cited = [Evidence(EvidenceRole.SOURCE, link.span) for link in claim.attribution.chain if link.span]
        return (*kept, *new, *cited) if self.candidate.proposed else (*new, *kept, *cited)

    def _is_a_suitors(self, words: Words) -> bool:
        """Words are marked for a stage, of whatever kind: no stay rests on "was linked with"."""
        if self.candidate.kind is not ClaimKind.STAY:
            return False
        steps = [step for step in self.sentence.events if step.span[0] < words.end and words.start < step.span[1]]
        return any(step.frame != "none" and not self._may_tell(step, self.sentence) for step in steps)

    def _trigger(self) -> Words:
        """The words for the stage where they stand in the sentence that tells the claim; else that one's step."""
        row = self.sentence.row
        return self.staged if self.staged and row.start <= self.staged.start < row.end else self._step(self.token)

    def _nearest(self, party: Being | ClubName | None) -> Mention | None:
        if party is None:
            return None
        mentions = self.candidates.mentions.get(party.key if isinstance(party, ClubName) else party, ())
        mentions = [mention for mention in mentions if mention.start < mention.end]  # a publisher has no words
        return min(mentions, key=lambda m: (m.sentence != self.number, abs(m.place - self.token)), default=None)

    def _step(self, token: int) -> Words:
        """The sentence's words for such a step that stand nearest to person and club; all of it where it has none."""
        trace, at = self.candidates.trace, self.candidates.at
        number = bisect_left(trace.ends, token)
        sentence, places = trace.sentences[number], range(trace.ends[number - 1] if number else 0, trace.ends[number])
        telling = {event for event in sentence.events if self._may_tell(event, sentence)}
        events = {p: m for p in places if (m := at.get(p)) and isinstance(m.value, Event) and m.value in telling}
        if token in events:
            return events[token]
        parties = [m for party in (self.candidate.being, self.candidate.club) if (m := self._nearest(party))]
        steps: list[Words] = [*events.values(), *self._loose_steps(sentence)]
        if parties and parties[-1].sentence == number:  # what stands beyond another's step is another clause
            others = sorted(e.span[0] for e in sentence.events if e.frame != "none" and e not in telling)
            own = bisect_left(others, parties[-1].start)
            steps = [step for step in steps if bisect_left(others, step.start) == own]
        spans = [(party.start, party.end) for party in parties]
        return min(steps, key=lambda s: sum(gap((s.start, s.end), span) ** 2 for span in spans), default=sentence.row)

    def _may_tell(self, step: Event, sentence: Reading) -> bool:
        """No claim rests on a step of another kind, nor on one that is all about others."""
        kind, club = self.candidate.kind, self.candidate.club
        if step.frame in _UNFIT.get(kind, ()):
            return False
        drafts = [draft for draft in sentence.drafts if draft.event is step]
        if kind is ClaimKind.STAY and any(d.kind is not kind and d.stage is Stage.INTEREST for d in drafts):
            return False  # "was linked with Leeds, but is happy"
        if not step.people or self.candidate.being in dict(step.people + step.replaced) or step.frame == "swap":
            return True
        if club is None:  # the rules may have cut a list short
            return any(draft.kind is kind for draft in drafts)
        return step.frame != "sell" and any(buyer.name.key == club.key for buyer in step.buyers)

    def _loose_steps(self, sentence: Reading) -> Iterator[Node]:
        """Words for such a step of which the rules have made none."""
        for node in sentence.nodes:
            if node.kind is NodeKind.EVENT and not any(node.start in range(*e.span) for e in sentence.events):
                frames = {entry.get("frame") for entry in node.entries if entry.category == "event"}
                if frames.difference(_UNFIT.get(self.candidate.kind, ())):
                    yield node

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
