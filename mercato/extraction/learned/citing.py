"""From the sources that the network ties to a claim to its chain; where the text's own words say more, they hold."""

from __future__ import annotations

from bisect import bisect
from collections.abc import Iterable, Mapping

from mercato.extraction.citations.attribution import ends_in_brackets
from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.learned.trace import Mention
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import Node, NodeKind
from mercato.model import Attribution, Link

CITED = 0.0  # log-odds, chosen on the texts that training keeps aside
CITED_TOO = -1.0  # of a source in one sentence with a cited one: a chain is told as a whole


class Citing:
    """Makes the chains of one document's claims."""

    def __init__(self, candidates: Candidates) -> None:
        self._candidates = candidates
        self._chains = candidates.trace.attribution.chains

    def chain(
        self, candidate: Candidate, named: Mapping[Mention, tuple[float, float]], ruled: Attribution
    ) -> Attribution:
        """Whom the text names for a claim, origin first: as the rules have them where both agree.

        Each source that is `named` has the log-odds that it is the claim's, and that it is the origin.
        """
        citing = {source.sentence for source, (cited, _) in named.items() if cited >= CITED}
        sources = [one for one, (cited, _) in named.items() if one.sentence in citing and cited >= CITED_TOO]
        sources = [one for one in sources if not self._is_for_others(candidate.being, one)] or sources
        sources = [one for one in sources if not self._is_of_other_clause(candidate, one, sources)]
        sources.sort(key=lambda one: (self._chains.said_ranks.get(one.start, 0), -named[one][1]))
        chain = self._chains.of([one.value for one in sources if isinstance(one.value, Link)])
        agreed = {link.name for link in chain} == {link.name for link in ruled.chain}
        return Attribution(ruled.chain if agreed else tuple(chain))

    def _is_for_others(self, being: Being, source: Mention) -> bool:
        """Whether a source is the credit in brackets of a paragraph on other players, as in a round-up."""
        trace, mentions = self._candidates.trace, self._candidates.mentions
        row = trace.sentences[source.sentence].row
        if not ends_in_brackets(row):
            return False
        people = self._candidates.people
        there = [
            one for one in people if any(trace.sentences[m.sentence].row.block == row.block for m in mentions[one])
        ]
        return being not in there and any(map(trace.resolver.is_player, there))

    def _is_of_other_clause(self, candidate: Candidate, source: Mention, sources: list[Mention]) -> bool:
        """ "A say Leeds want X, while B say Hull want Y": a contrast parts a source from a move that has its own."""
        if candidate.club is None or len(sources) < 2:
            return False
        nodes = self._candidates.trace.sentences[source.sentence].nodes
        turns = [node.start for node in nodes if node.has("contrasts")]

        def clauses(parts: Iterable[Mention | Node]) -> set[int]:
            return {bisect(turns, part.start) for part in parts if nodes[0].start <= part.start < nodes[-1].end}

        its, theirs = clauses(self._candidates.mentions[candidate.club.key]), clauses([source])
        has_step = theirs <= clauses(node for node in nodes if node.kind is NodeKind.EVENT)
        return has_step and its.isdisjoint(theirs) and not its.isdisjoint(clauses(sources))
