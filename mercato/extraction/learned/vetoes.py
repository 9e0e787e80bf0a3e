"""What the rules know for sure, and the network may not overrule: it can't compare sums, and overlooks a "not"."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection

from mercato.extraction.conditions import Clause
from mercato.extraction.drafts.draft import Draft, DraftKey, draft_key
from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import ENDS, LADDER, Claim, ClaimKind, Stage


class Vetoes:
    """Stages and clubs that one document rules out."""

    def __init__(self, candidates: Candidates) -> None:
        self._candidates = candidates
        trace = candidates.trace
        self._clauses = [mention for mention in trace.mentions if isinstance(mention.value, Clause)]
        self._drafts: dict[DraftKey, list[Draft]] = defaultdict(list)
        self._persists: dict[Being, bool] = {}
        for sentence in trace.sentences:
            for draft in sentence.drafts:
                club = draft.club if draft.kind is ClaimKind.MOVE else None  # as the candidates have it
                self._drafts[draft_key(draft.kind, draft.being, club)].append(draft)
            for event in sentence.events:
                for being, _ in event.people if event.entry.get("core") == Stage.WITHDRAWN else ():
                    self._persists[being] = event.negated and self._persists.get(being, True)

    def stages(self, candidate: Candidate) -> Collection[Stage]:
        """The stages that a step can't have which the rules have as going on.

        What has prevailed has not failed, and is no more than one step short of where the rules have it. Nobody is
        given up where every withdrawal from him is negated.
        """
        stage = candidate.proposed.stage if candidate.proposed else None
        if stage is None or stage in ENDS:
            return ()
        if any(draft.event and draft.event.prevails and draft.stage is stage for draft in self._of(candidate)):
            return (*ENDS, *LADDER[: max(LADDER.index(stage) - 1, 0)])
        return (Stage.WITHDRAWN,) if self._persists.get(candidate.being) else ()

    def _of(self, candidate: Candidate) -> list[Draft]:
        return self._drafts[draft_key(candidate.kind, candidate.being, candidate.club)]

    def is_outbid(self, candidate: Candidate) -> bool:
        """Whether an offer is told that is above all that were refused."""
        drafts = self._of(candidate)
        refused = [draft for draft in drafts if draft.stage is Stage.REJECTED]
        return bool(refused) and any(all(map(draft.outbids, refused)) for draft in drafts)

    def is_told_aside(self, being: Being, claim: Claim) -> bool:
        """Whether the rules have a move as told of somebody in passing, though he is named in a condition."""
        drafts = self._drafts[ClaimKind.MOVE, id(being), (claim.to.id or claim.to.name.casefold()) if claim.to else ""]
        return any(not (draft.event and draft.event.conditional) for draft in drafts)

    def is_anothers(self, being: Being, club: ClubName) -> bool:
        """Whether a club is named nowhere but in a condition on another player: "if Kane leaves Tottenham"."""
        mentions, is_player = self._candidates.mentions, self._candidates.trace.resolver.is_player
        for clause in self._clauses:
            if all(clause.start <= mention.start < clause.end for mention in mentions[club.key]):
                people = self._candidates.people
                inside = [one for one in people if any(clause.start <= m.start < clause.end for m in mentions[one])]
                return being not in inside and any(map(is_player, inside))
        return False
