"""From the sources that the network ties to a claim to its chain; where the text's own words say more, they hold."""

from collections.abc import Mapping, Sequence

from mercato.extraction.citations.attribution import ends_in_brackets
from mercato.extraction.learned.attributions.credits import closing_credit, first_outlets, refuted_outlets
from mercato.extraction.learned.attributions.no_sources import is_title
from mercato.extraction.learned.attributions.reach import Reach
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.mentions.beings import Being
from mercato.model import Attribution, Link, Stage

CITED = 0.0  # log-odds, chosen on the texts that training keeps aside
CITED_TOO = -1.0  # of a source in one sentence with a cited one: a chain is told as a whole
_POSSIBLE = -0.8  # of one that stands with the suitor, where the claim has no other; chosen likewise


class Citing:
    """Makes the chains of one document's claims."""

    def __init__(self, candidates: Candidates, likely: Sequence[Candidate]) -> None:
        self._reach = Reach(candidates, likely)
        self._candidates = candidates
        self._refuted = refuted_outlets(candidates.wordings, candidates.trace.text)
        self._first = first_outlets(candidates.wordings)
        self._closing = closing_credit(candidates.trace)
        self._chains = candidates.trace.attribution.chains

    def chain(
        self,
        candidate: Candidate,
        stage: Stage | None,
        named: Mapping[Mention, tuple[float, float]],
        ruled: Attribution,
    ) -> Attribution:
        """Whom the text names for a claim, origin first: as the rules have them where both agree.

        Each source that is `named` has the log-odds that it is the claim's, and that it is the origin.
        """
        if stage is Stage.DENIED:
            named = {one: odds for one, odds in named.items() if one not in self._refuted}
        citing = {source.sentence for source, (cited, _) in named.items() if cited >= CITED}
        sources = [one for one, (cited, _) in named.items() if one.sentence in citing and cited >= CITED_TOO]
        sources = [one for one in sources if named[one][0] >= CITED or self._is_of_chain(one, sources)]
        sources = [one for one in sources if not self._is_for_others(candidate.being, one)] or sources
        possible = [one for one, (cited, _) in named.items() if cited >= _POSSIBLE and self._is_plain(one)]
        sources = self._reach.within(candidate, sources, possible)
        sources += [one for one in self._closing if one not in sources]
        first = {one.start: -1 for one in sources if one in self._first}
        ranks = self._chains.said_ranks | first
        sources.sort(key=lambda one: (one in self._closing, ranks.get(one.start, 0), -named.get(one, (0, 0))[1]))
        chain = self._chains.of([one.value for one in sources if isinstance(one.value, Link)])
        agreed = {link.name for link in chain} == {link.name for link in ruled.chain}
        return Attribution(ruled.chain if agreed and not first else tuple(chain))

    def _is_of_chain(self, source: Mention, beside: Sequence[Mention]) -> bool:
        """Whether a doubtful name belongs to the cited ones: a stranger near an outlet has mostly just spoken to it."""
        link, others = source.value, [one.value for one in beside if one is not source]
        if not isinstance(link, Link) or self._is_plain(source):
            return True
        outlets = (one for one in others if isinstance(one, Link))
        return is_title(link.name) or any(self._chains.stands_with(link, one, loosely=False) for one in outlets)

    def _is_plain(self, source: Mention) -> bool:
        """Whether a name is a source beyond doubt: the register has it, or the rules find it cited."""
        cited = self._candidates.trace.attribution.citations.get(source.sentence)
        is_cited = cited is not None and any(link.span and link.span.start == source.start for link in cited.links)
        return is_cited or (isinstance(source.value, Link) and source.value.id is not None)

    def _is_for_others(self, being: Being, source: Mention) -> bool:
        """Whether a source is the credit in brackets of a paragraph on other players, as in a round-up."""
        trace, mentions = self._candidates.trace, self._candidates.mentions
        row = trace.sentences[source.sentence].row
        if not ends_in_brackets(row):
            return False

        def is_there(one: Being) -> bool:
            return any(trace.sentences[mention.sentence].row.block == row.block for mention in mentions[one])

        return not is_there(being) and any(map(trace.resolver.is_player, filter(is_there, self._candidates.people)))
