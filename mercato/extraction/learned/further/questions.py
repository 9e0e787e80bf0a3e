"""How each figure of a text stands to each claim: what the model of further terms is asked."""

import math
from bisect import bisect, bisect_left
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter
from typing import NamedTuple

import numpy as np

from mercato.extraction.learned.further.figures import Figures
from mercato.extraction.learned.further.quantities import FurtherTerm, Quantity
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.features import Features, named
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.layers import Scores
from mercato.extraction.learned.neighbours import neighbours
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import SETTLED, Claim, ClaimKind, Evidence, EvidenceRole, rung

WITH_TERMS = (ClaimKind.MOVE, ClaimKind.STAY)
_MOST_OWNERS = 8  # claims that are weighed for one figure
_TELLING = frozenset({EvidenceRole.FEE, EvidenceRole.TRIGGER, EvidenceRole.STAGE, EvidenceRole.UNTIL})
_FAR = 3  # sentences
_SEVERAL = 3
# Amounts are told by the step that they fall into.
_TOKENS = (2, 4, 8, 16)
_LOG_ODDS = (-6, -3, -1, 1, 3)
_RATIOS = (0.05, 0.12, 0.25, 0.5, 0.999, 1.001, 2)


class Told(NamedTuple):
    """A claim that is told, with its candidate and that one's tie to each token that may speak for it."""

    candidate: Candidate
    claim: Claim
    ties: Mapping[int, int]


class Question(NamedTuple):
    """A figure with its traits, and the traits of each pair of it and a claim, by that one's place among those told.

    `resting` is what evidence of each claim already has the figure's words.
    """

    quantity: Quantity
    traits: Ints
    owners: dict[int, Features]
    resting: Mapping[int, list[Evidence]]


class Questions:
    """A question for each figure of a document that is no fee, and may be a term of a move or a stay that is `told`."""

    def __init__(self, figures: Figures, candidates: Candidates, scores: Scores, told: Sequence[Told]) -> None:
        trace = candidates.trace
        self._mentions, self._trace, self._scores, self._told = candidates.mentions, trace, scores, told
        self._deals = [at for at, one in enumerate(told) if one.claim.kind in WITH_TERMS]
        self._figures = figures
        claimed, is_player = {one.candidate.being for one in told}, trace.resolver.is_player
        people = ((m, m.value) for m in trace.mentions if isinstance(m.value, Being))
        self._players = [mention for mention, being in people if being in claimed or is_player(being)]
        self._clubs = [mention for mention in trace.mentions if isinstance(mention.value, ClubName)]

    def __iter__(self) -> Iterator[Question]:
        for at, (figure, resting) in enumerate(zip(self._figures.all, self._resting(), strict=True)):
            if any(self._is_fee(figure, self._told[claim].claim, words) for claim, words in resting.items()):
                continue
            deals = (d for d in self._deals if figure.may_be is not FurtherTerm.ENDS or self._told[d].claim.to)
            near = sorted(deals, key=lambda deal: -self._heeded(self._told[deal], figure))[:_MOST_OWNERS]
            owners = {d: named(*sorted({*self._of_pair(figure, d, near, resting.get(d, ()))})) for d in near}
            if owners:
                taken = {f"is {w.role} of a {self._told[c].claim.kind}" for c, some in resting.items() for w in some}
                traits = np.concatenate([self._figures.traits(at), np.array(named(*sorted(taken)), np.int64)])
                yield Question(figure, traits, owners, resting)

    def _resting(self) -> list[dict[int, list[Evidence]]]:
        """For each figure and claim the evidence that overlaps the figure."""
        found: list[dict[int, list[Evidence]]] = [defaultdict(list) for _ in self._figures.all]
        for claim, one in enumerate(self._told):
            for words in one.claim.evidence:
                first = bisect(self._figures.all, words.span.start, key=attrgetter("end"))
                for at in range(first, bisect_left(self._figures.all, words.span.end, key=attrgetter("start"))):
                    found[at][claim].append(words)
        return found

    @staticmethod
    def _is_fee(figure: Quantity, claim: Claim, resting: list[Evidence]) -> bool:
        is_amount = claim.fee is not None and claim.fee.low == figure.number
        return is_amount and any(words.role is EvidenceRole.FEE for words in resting)

    def _heeded(self, one: Told, figure: Quantity) -> float:
        """How much the network heeds the figure's sentence for a claim's stage."""
        tie = one.ties.get(self._trace.ends[figure.sentence])
        return -math.inf if tie is None else float(self._scores.heeded[tie])

    def _of_pair(self, figure: Quantity, deal: int, near: list[int], resting: Sequence[Evidence]) -> Iterator[str]:
        """The claim's state and rank among the `near` ones, and where its words stand."""
        candidate, claim, _ = one = self._told[deal]
        yield from (f"claim {claim.kind} {claim.stage}", f"claim {claim.kind} {claim.role}", f"claim {claim.deal}")
        yield f"tense {self._figures.tense(figure)} {claim.stage in SETTLED}"  # what is signed is told in the past
        yield f"heeded {min(near.index(deal), _SEVERAL)} of {min(len(near), _SEVERAL)}"
        his = [rung(self._told[d].claim.stage) for d in near if self._told[d].candidate.being is candidate.being]
        yield f"furthest {rung(claim.stage) == max(his)} of {min(len(his), _SEVERAL)}"
        for words in resting:
            yield from (f"is its {words.role}", f"is its {words.role} {claim.deal}")
        for words in (words for words in claim.evidence if words.role in _TELLING and words not in resting):
            apart = figure.sentence - bisect_left(self._trace.ends, self._figures.token(words.span.start))
            yield f"its {words.role} {max(-_FAR, min(_FAR, apart))} {words.span.start < figure.start}"
        if figure.money:
            yield f"of its fee {claim.fee and bisect(_RATIOS, figure.number / (claim.fee.low or 1))}"
        yield from self._of_ties(figure, one)
        home = candidate.being.club
        yield from self._distances("person", candidate.being, self._players, figure)
        for what, club in ((f"{claim.kind} club", candidate.club or home), ("home", candidate.club and home)):
            yield from self._distances(what, club.key, self._clubs, figure) if club else ()

    def _of_ties(self, figure: Quantity, one: Told) -> Iterator[str]:
        """What the network says of the claim at the figure, and at its sentence."""
        scores = self._scores
        said = {"tells": scores.tells, "heeded": scores.heeded, "belongs": scores.belongs, "besides": scores.besides}
        for what, token in (
            ("sentence", self._trace.ends[figure.sentence]),
            ("figure", self._figures.token(figure.start)),
        ):
            tie = one.ties.get(token)
            yield f"{what} tied {tie is not None}"
            if tie is not None:
                yield from (f"{what} {name} {bisect(_LOG_ODDS, float(of[tie]))}" for name, of in said.items())

    def _distances(self, what: str, party: Being | str, rivals: list[Mention], figure: Quantity) -> Iterator[str]:
        """How far a party's nearest mention on either side is, and how many of its `rivals` stand between."""
        place = self._figures.token(figure.start)
        for side, mention, between in neighbours(self._mentions.get(party, []), rivals, place):
            apart = min(abs(mention.sentence - figure.sentence), _FAR)
            yield from (f"{what} {side} {apart} {between}", f"{what} {side} past {between}")
            if not apart:
                yield f"{what} {side} by {bisect(_TOKENS, abs(mention.place - place))}"
