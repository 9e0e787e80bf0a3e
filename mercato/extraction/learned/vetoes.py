"""What the rules know for sure, and the network may not overrule: it can't compare sums, and overlooks a "not"."""

from __future__ import annotations

from collections import defaultdict

from mercato.extraction.conditions import Clause
from mercato.extraction.drafts.draft import Draft, DraftKey, draft_key
from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import ENDS, Stage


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
                self._drafts[draft.key].append(draft)
            for event in sentence.events:
                for being, _ in event.people if event.entry.get("core") == Stage.WITHDRAWN else ():
                    self._persists[being] = event.negated and self._persists.get(being, True)

    def is_not_given_up(self, candidate: Candidate) -> bool:
        """Whether the rules have the step as going on, and every withdrawal from its person is negated."""
        stage = candidate.proposed.stage if candidate.proposed else None
        return stage is not None and stage not in ENDS and self._persists.get(candidate.being, False)

    def is_outbid(self, candidate: Candidate) -> bool:
        """Whether an offer is told that is above all that were refused."""
        drafts = self._drafts[draft_key(candidate.kind, candidate.being, candidate.club)]
        refused = [draft for draft in drafts if draft.stage is Stage.REJECTED]
        return bool(refused) and any(all(map(draft.outbids, refused)) for draft in drafts)

    def is_anothers(self, being: Being, club: ClubName) -> bool:
        """Whether a club is named nowhere but in a condition on another player: "if Kane leaves Tottenham"."""
        mentions, is_player = self._candidates.mentions, self._candidates.trace.resolver.is_player
        for clause in self._clauses:
            if all(clause.start <= mention.start < clause.end for mention in mentions[club.key]):
                people = self._candidates.people
                inside = [one for one in people if any(clause.start <= m.start < clause.end for m in mentions[one])]
                return being not in inside and any(map(is_player, inside))
        return False
