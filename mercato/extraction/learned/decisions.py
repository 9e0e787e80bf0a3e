"""The network's scores become claims: those of the rules confirmed, changed or doubted, and those that they missed."""

import math
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Set
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import groupby

import numpy as np

from mercato.extraction.assembly import READER_VERSION
from mercato.extraction.drafts.draft import claim_id, held
from mercato.extraction.drafts.opinions import WISHES
from mercato.extraction.learned.attributions.citing import CITED_TOO, Citing
from mercato.extraction.learned.attributions.no_sources import is_no_source
from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.corrections.order import correct
from mercato.extraction.learned.corrections.parts import Parts
from mercato.extraction.learned.fields.add_ons import with_add_ons
from mercato.extraction.learned.fields.expiries import each_expiry_once, expiries_of_others, loan_or_renewal
from mercato.extraction.learned.fields.fees import fee_of, loan_fee, with_purchase, without_doubted_fee
from mercato.extraction.learned.fields.grounds import Grounds
from mercato.extraction.learned.fields.homes import home_among, home_by_rules, needs_no_club
from mercato.extraction.learned.fields.purchases import DEAL_OF, purchases_of
from mercato.extraction.learned.fields.qualifiers import Qualifiers
from mercato.extraction.learned.fields.roles import Roles
from mercato.extraction.learned.fields.stage_words import StageWords
from mercato.extraction.learned.fields.strangers import each_name_once
from mercato.extraction.learned.fields.vetoes import Vetoes
from mercato.extraction.learned.further.model import GRAVE_DOUBT, Doubts
from mercato.extraction.learned.further.questions import Told
from mercato.extraction.learned.hanging import Hanging
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.layout import SENTENCE, SOURCE, STEP, Inputs
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.layers import DEALS, STAGES, Scores
from mercato.extraction.learned.linear import LinearModel
from mercato.extraction.learned.votes import VOICE, sureness, voice_in
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.extraction.terms.money_kinds import or_usual
from mercato.model import (
    ENDS,
    LOANS,
    SETTLED,
    Attribution,
    Certainty,
    Claim,
    ClaimKind,
    Deal,
    Document,
    Evidence,
    EvidenceRole,
    Link,
    Money,
    Role,
    Stage,
)

# All of these are log-odds, chosen on the texts that training keeps aside.
_WORTH_TELLING = -2.5  # of a claim that the rules don't have; what is told by default is far above
_BELONGS = -1.0
_BESIDES = -1.0  # of add-ons or a total
_NO_DEAL = 1.0  # by how much "none is told" must be likelier than any deal
_FACTS = (ClaimKind.CONTRACT, ClaimKind.PRICE)
_LEAVING = (ClaimKind.MOVE, ClaimKind.EXIT)
_TERMS = (Money, str, Link)  # what a mention may give a claim: a sum, a date, a source


@dataclass(frozen=True, slots=True)
class Record:
    """What was fitted beside the weights: how scores become chances, and the least chance that is told by default."""

    slope: float = 1.0
    offset: float = 0.0
    threshold: float = 0.4

    def chance(self, log_odds: float) -> float:
        """The chance behind a score (Platt, 1999)."""
        return 1 / (1 + math.exp(-max(-30.0, min(30.0, self.slope * log_odds + self.offset))))


class Decisions:
    """What the network says of the candidates of one document, and the claims that follow."""

    def __init__(
        self, document: Document, found: Candidates, given: Inputs, scores: Scores, record: Record, doubts: Doubts
    ) -> None:
        """The `doubts` of sums are taken off what the network says of them."""
        self.document = document
        self.candidates = found
        self.scores = scores
        self.record = record
        self._voice = voice_in(found.trace)
        wordings = found.wordings
        self._vetoes = Vetoes(found, wordings)
        self._other_expiries = expiries_of_others(found.trace, wordings)
        self._odds = Odds(found, wordings, scores)
        self._claimed = self._odds.claimed
        self._parts = Parts(self._odds, wordings)
        correct(self._odds, wordings)
        self._roles = Roles(self._odds, self._parts, wordings, scores)
        likely = [one for at, one in enumerate(found.all) if self._confidence(at) >= record.threshold]
        self._citing = Citing(found, likely)
        self._qualifiers = Qualifiers(found, wordings, likely)
        self._stage_words = StageWords(found.trace, given, scores)
        self._terms = {m.place: m for m in found.trace.mentions if isinstance(m.value, _TERMS) and not self._is_void(m)}
        self._tokens: list[int] = given["cue.token"][given["tie.cue"]].tolist()
        lowered = np.zeros(len(found.trace.tokens))
        lowered[[sum_.place for sum_ in doubts]] = list(doubts.values())
        voiced = scores.belongs + VOICE * (given["tie.voice"] == 1)
        self._belongs: list[float] = (voiced - lowered[self._tokens]).tolist()
        self._doubted = {sum_ for sum_, doubt in doubts.items() if doubt > GRAVE_DOUBT}
        self._no_fees = self._vetoes.no_fees | self._odds.shares
        self._sorts: list[int] = given["cue.sort"][given["tie.cue"]].tolist()
        self._first_tie: list[int] = given["tie.candidate"].searchsorted(np.arange(len(found.all) + 1)).tolist()
        deals = {one: self._deal(found.all.index(one)) for one in likely if one.kind in _LEAVING}
        self._purchases = purchases_of(found, wordings, deals)

    def drafts(self, least: float) -> tuple[list[Told], Hanging]:
        """The claims that are worth telling and have the `least` chance, still with the conditions of the rules."""
        people = groupby(enumerate(self.candidates.all), key=lambda pair: pair[1].being)
        least = min(least, self.record.threshold)  # what is told by default bears on the others, whoever asks
        drafted = [Told(*pair, self._tied(pair[0])) for _, his in people for pair in self._of_person(dict(his), least)]
        return drafted, Hanging(self.candidates, self.scores, [one for one in drafted if self._is_told(one.claim)])

    def claims(self, least: float, conditions: LinearModel | None) -> tuple[list[Told], list[Claim]]:
        """The claims that are told by default, and others that are worth telling and have the `least` chance."""
        drafted, hanging = self.drafts(least)
        decided = {one.candidate: hanging.decided(one, conditions) for one in drafted}
        plain = {candidate for candidate, one in decided.items() if one.is_plain}
        found = list(self._unvetoed([(candidate, one.claim) for candidate, one in decided.items()], plain))
        likely = [pair for pair in found if self._is_told(pair[1])]
        told = self._with_person_facts(each_expiry_once(loan_or_renewal(likely, self.candidates.trace.resolver.day)))
        others = [claim for _, claim in found if not self._is_told(claim)]
        return [Told(one, claim, self._tied(one)) for one, claim in told], others + self.candidates.beyond

    def _tied(self, candidate: Candidate) -> dict[int, int]:
        """A candidate's tie to each of its tokens."""
        return {self._tokens[tie]: tie for tie in self._ties(self.candidates.all.index(candidate))}

    def _is_possible(self, candidate: Candidate) -> bool:
        return not (self._vetoes.is_mispaired(candidate) or self._vetoes.is_a_source(candidate.club, self._cited))

    @cached_property
    def _cited(self) -> list[Mention]:
        """The names that are taken for the source of some likely claim."""
        likely = (at for at, score in enumerate(self._claimed) if score > 0)
        ties = (tie for at in likely for tie in self._ties(at) if self._sorts[tie] == SOURCE)
        return [self.candidates.at[self._tokens[tie]] for tie in ties if self._belongs[tie] >= CITED_TOO]

    def _ties(self, at: int) -> range:
        return range(self._first_tie[at], self._first_tie[at + 1])

    def _confidence(self, at: int) -> float:
        return round(self.record.chance(self._claimed[at]), 4)

    def _is_told(self, claim: Claim) -> bool:
        return (claim.confidence or 0) >= self.record.threshold

    def _with_person_facts(self, told: list[tuple[Candidate, Claim]]) -> Iterator[tuple[Candidate, Claim]]:
        """Age and the like stand on one claim of a person: that of the rules may be gone, or there was none."""
        ruled = {
            c.being: c.proposed.person_facts for c in self.candidates.all if c.proposed and c.proposed.person_facts
        }
        done = {candidate.being for candidate, claim in told if claim.person_facts}
        for candidate, claim in told:
            if candidate.being in done:
                yield candidate, claim
            else:
                done.add(candidate.being)
                facts = ruled.get(candidate.being) or self.candidates.trace.careers.person_facts(candidate.being)
                yield candidate, replace(claim, person_facts=facts)

    def _unvetoed(
        self, found: list[tuple[Candidate, Claim]], plain: Set[Candidate]
    ) -> Iterator[tuple[Candidate, Claim]]:
        """What a `plain` one hangs on is no claim, nor is an old renewal, nor an exit that only tells a free post."""
        conditions = [
            (candidate.being, claim.condition.span)
            for candidate, claim in found
            if candidate in plain and claim.condition and claim.condition.span and self._is_told(claim)
        ]
        hiring = [claim.to for _, claim in found if claim.role is Role.COACH and claim.to and self._is_told(claim)]
        for candidate, claim in each_name_once(found):
            if claim.stage is Stage.DONE and self._vetoes.is_history(candidate):
                continue
            if claim.kind not in _FACTS and self._vetoes.is_bystander(candidate):
                continue
            is_replaced = claim.kind is ClaimKind.EXIT and claim.stage is Stage.DONE and claim.from_ in hiring
            if is_replaced and self._vetoes.is_told_in_passing(candidate):
                continue
            of_others = [span for being, span in conditions if being is not candidate.being]
            if claim.kind in _FACTS or not self._vetoes.is_only_a_condition(candidate, of_others):
                yield candidate, claim

    def _of_person(self, his: dict[int, Candidate], least: float) -> Iterator[tuple[Candidate, Claim]]:
        """Nobody moves to his own club, and a move needs no exit beside it."""
        worth = (at for at, candidate in his.items() if candidate.proposed or self._claimed[at] >= _WORTH_TELLING)
        told = [at for at in worth if self._confidence(at) >= least and self._is_possible(his[at])]
        if not told:
            return
        home = home_among(his, self._odds, self._may_be_home)
        moving = False
        for at in told:
            lender = self._odds.lent_by.get(at)
            if (at == home and not lender) or (moving and his[at].kind is ClaimKind.EXIT):
                continue
            claim = self._claim(at, his[at], lender or (his[home].club if home is not None else None))
            if claim is not None:
                moving = moving or (claim.stage not in ENDS and self._is_told(claim))
                yield his[at], claim

    def _may_be_home(self, at: int) -> bool:
        """No player is his country's, and a club that is named only for another is not his."""
        candidate = self.candidates.all[at]
        being, club = candidate.being, candidate.club
        if club is None or not self._is_possible(candidate):
            return False
        if club.is_national and self._roles.of([at]) is Role.PLAYER:
            return False
        return being.is_at(club) or not self._vetoes.is_anothers(being, club)

    def _claim(self, at: int, candidate: Candidate, home: ClubName | None) -> Claim | None:
        """A candidate's claim. None without what it needs: a contract its end, a price its sum, most a club."""
        kind, being, known = candidate.kind, candidate.being, candidate.proposed
        leaves = kind in _LEAVING
        if home is None and kind is not ClaimKind.MOVE:
            home = home_by_rules(candidate, self._odds)
        ties = self._ties(at)
        other_expiries = self._other_expiries.get(kind, set())
        not_his = other_expiries.union(self._vetoes.dealt_to_others(being), self._no_fees if leaves else ())
        terms = {tie: term for tie in ties if (term := self._terms.get(self._tokens[tie])) and term not in not_his}
        terms = {tie: one for tie, one in terms.items() if one not in self._doubted or self._belongs[tie] >= _BELONGS}
        stage = None if kind in _FACTS else self._stage(self._odds.staged_as.get(at, at))
        purchase = self._purchases.get(candidate)
        deal = DEAL_OF[purchase.name] if purchase else self._deal(at) if leaves else None
        priced = kind is ClaimKind.PRICE or (leaves and deal is not Deal.FREE)
        dated = kind in (ClaimKind.CONTRACT, ClaimKind.STAY) or deal in LOANS
        if kind is ClaimKind.MOVE and stage is Stage.DONE:
            terms = {tie: term for tie, term in terms.items() if not self._vetoes.is_new_clause(term)}
        sum_ = self._term(terms, Money, _BELONGS) if priced else None
        if sum_ and stage not in (*SETTLED, *ENDS):
            sum_ = self._qualifiers.last_offer(candidate, sum_, terms.values())
        sum_ = loan_fee(sum_, terms.values()) if sum_ and deal in LOANS else sum_
        date = (self._odds.ends_at.get(at) or self._term(terms, str, _BELONGS)) if dated else None
        ruled = known.until if known and dated and known.until not in [m.value for m in other_expiries] else None
        fee, until = fee_of(sum_, known), str(date.value) if date else ruled
        fee = fee or (known.fee if known and kind is ClaimKind.PRICE else None)
        fee, add_ons = self._with_add_ons(fee, sum_, terms, deal)
        if kind in _FACTS and not (fee or until):
            return None
        if not (home or leaves or needs_no_club(candidate, stage, self._odds)):
            return None
        grounds = self._grounds(at, stage, (sum_ or date) if kind in _FACTS else None)
        if known is None and stage in WISHES and grounds.sentence.is_opinion:
            return None
        role = self._roles.of(self._telling(at))
        if role is Role.PLAYER and self._vetoes.is_call_up(candidate):
            return None
        base = known or self._new(candidate, grounds)
        claim = replace(
            base,
            id=claim_id(self.document, kind, base.person, club_ref(candidate.club or home), READER_VERSION),
            from_=club_ref(home) if leaves else None,
            club=None if leaves else club_ref(home),
            role=role,
            stage=stage,
            deal=deal or (Deal.PERMANENT if fee and leaves else None),
            fee=fee and or_usual(fee, kind, deal),
            terms=without_doubted_fee(base, fee),
            until=until,
            attribution=self._sources(candidate, stage, terms, sum_, base.attribution),
            confidence=self._confidence(at),
        )
        evidence = grounds.evidence(claim, base, home, sum_, date, purchase) + add_ons
        claim, price = with_purchase(claim, sum_, terms.values()) if sum_ else (claim, None)
        evidence += (Evidence(EvidenceRole.FEE, self.document.span(price.start, price.end)),) if price else ()
        certainty = held(claim.certainty, kind, stage, cited=bool(claim.attribution.chain))
        return replace(claim, certainty=certainty, evidence=evidence)

    def _is_void(self, mention: Mention) -> bool:
        """Whether a source or a sum is none, or a year gone by: no news ends then."""
        if isinstance(mention.value, Money):
            return mention in self.candidates.trace.no_sums
        if isinstance(mention.value, Link):
            return self._parts.is_named_otherwise(mention) or is_no_source(mention, self.candidates)
        day = self.candidates.trace.resolver.day
        return isinstance(mention.value, str) and day is not None and mention.value < str(day.year)

    def _grounds(self, at: int, stage: Stage | None, fact: Mention | None) -> Grounds:
        """Where a claim is told: a fact at its figure, a step where the network has looked most."""
        candidate, ties = self.candidates.all[at], self._ties(at)
        told = self._heeded(ties)
        staged = self._odds.told_by.get(at) or (self._stage_words.of(stage, ties) if stage else None)
        if candidate.kind is ClaimKind.MOVE:
            told = self._tokens[max(ties, key=lambda tie: self.scores.tells[tie])]
        return Grounds(self.document, self.candidates, candidate, fact.place if fact else told, staged)

    def _heeded(self, ties: range) -> int:
        """The token of the step or the sentence that a candidate's stage rests on most."""
        steps = (tie for tie in ties if self._sorts[tie] in (STEP, SENTENCE))
        return self._tokens[max(steps, key=lambda tie: self.scores.heeded[tie])]

    def _new(self, candidate: Candidate, grounds: Grounds) -> Claim:
        """A claim that the rules have missed; how it is held is taken from one of theirs in the same sentence."""
        cited = self.candidates.trace.attribution.citations.get(grounds.number)
        claim = Claim(
            id="",
            document_id=self.document.id,
            kind=candidate.kind,
            person=candidate.being.ref,
            to=club_ref(candidate.club),
            attribution=Attribution(tuple(cited.links) if cited else ()),
            certainty=Certainty.ASKED if grounds.sentence.row.is_question else Certainty.REPORTED,
            reader=READER_VERSION,
        )
        if candidate.kind in _FACTS:
            return claim
        return grounds.hedged(grounds.held_like_its_neighbour(claim) if candidate.kind is ClaimKind.MOVE else claim)

    def _telling(self, at: int) -> list[int]:
        """The candidates that tell a person's role, one for all his claims: a contract or a price says little of it."""
        his = self._odds.his[self.candidates.all[at].being]
        told = [other for other in his if self._confidence(other) >= self.record.threshold] or [at]
        return [other for other in told if his[other].kind not in _FACTS] or told

    def _stage(self, at: int) -> Stage:
        candidate, ties = self.candidates.all[at], self._ties(at)
        logits: dict[Stage, float] = dict(zip(STAGES, self.scores.stages[at].tolist(), strict=True))
        if candidate.proposed and candidate.proposed.stage:
            logits[candidate.proposed.stage] += self._voice * sureness(candidate)
        heeded = bisect_left(self.candidates.trace.ends, self._heeded(ties))
        vetoed, ruled_out = self._vetoes.stages(candidate, heeded), self._odds.ruled_out.get(at, ())

        def likeliest(stages: Iterable[Stage]) -> Stage:
            """Where the rules contradict each other, the words that say it outright hold."""
            return max(stages, key=lambda one: (one not in ruled_out, one not in vetoed, logits[one]))

        stage = likeliest(self._qualifiers.left(candidate, likeliest(logits), heeded))
        return Stage.BID if stage is Stage.REJECTED and self._vetoes.is_outbid(candidate) else stage

    def _deal(self, at: int) -> Deal | None:
        at = self._odds.dealt_as.get(at, at)
        candidate = self.candidates.all[at]
        logits = dict(zip(DEALS, self.scores.deals[at].tolist(), strict=True))
        logits[None] -= _NO_DEAL
        logits |= dict.fromkeys(self._odds.deals_ruled_out.get(at) or self._vetoes.deals(candidate.being), -math.inf)
        if candidate.proposed and candidate.proposed.deal:
            logits[candidate.proposed.deal] += self._voice * sureness(candidate)
        deal = self._vetoes.as_worded(max(logits, key=logits.__getitem__))
        return None if deal is Deal.PERMANENT and self._is_sale_by_no_fee(at) else deal

    def _is_sale_by_no_fee(self, at: int) -> bool:
        """Whether no word tells of a sale, and the network may have taken one from a sum that is no fee."""
        sums = (self._terms.get(self._tokens[tie]) for tie in self._ties(at))
        return not self._vetoes.tells_of_sale and not (self._no_fees | self._doubted).isdisjoint(sums)

    def _term(self, terms: dict[int, Mention], sort: type, least: float) -> Mention | None:
        """The sum or the date that belongs to a claim most likely, with these log-odds at `least`."""
        ties = (tie for tie, mention in terms.items() if isinstance(mention.value, sort))
        best = max(ties, key=self._belongs.__getitem__, default=None)
        return terms[best] if best is not None and self._belongs[best] >= least else None

    def _with_add_ons(
        self, fee: Money | None, sum_: Mention | None, terms: dict[int, Mention], deal: Deal | None
    ) -> tuple[Money | None, tuple[Evidence, ...]]:
        if fee is None or sum_ is None:
            return fee, ()
        besides = {term for tie, term in terms.items() if self.scores.besides[tie] >= _BESIDES}
        fee, told = with_add_ons(fee, sum_, terms.values(), besides, deal, self.candidates.trace)
        return fee, (Evidence(EvidenceRole.FEE, self.document.span(told.start, told.end)),) if told else ()

    def _sources(
        self,
        candidate: Candidate,
        stage: Stage | None,
        terms: dict[int, Mention],
        sum_: Mention | None,
        ruled: Attribution,
    ) -> Attribution:
        spans = {link.span for link in ruled.chain}
        named = {
            term: (self.scores.belongs[tie] + VOICE * (term.value.span in spans), self.scores.besides[tie])
            for tie, term in terms.items()
            if isinstance(term.value, Link) and not self._vetoes.only_values(term, sum_)
        }
        return self._citing.chain(candidate, stage, named, ruled)
