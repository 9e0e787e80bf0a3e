"""How far a source reaches in a text that tells of several suitors: who is cited for one has not told of the other.

The network gives a text's only source to all of its claims, also to the outlet's own scoop beside "meanwhile Marca have
him close to Betis". That would credit the scoop to Marca.
"""

from bisect import bisect
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from mercato.extraction.citations.utterances import PARTING
from mercato.extraction.grammar.frames import STAYING
from mercato.extraction.grammar.speech import Act
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.trace import Mention, Reading
from mercato.model import BlockKind, ClaimKind, Link

_STAY = ""  # a stay's story, beside the keys of suitors


class _Place(NamedTuple):
    """Where a story is spoken of."""

    story: str
    sentence: int
    start: int


class Reach:
    """The stories of a document, each a suitor's or a stay, and which of them each source is cited for."""

    def __init__(self, candidates: Candidates, likely: Sequence[Candidate]) -> None:
        self._candidates, self._trace, self._likely = candidates, candidates.trace, likely

    def within(self, candidate: Candidate, sources: list[Mention], possible: Sequence[Mention]) -> list[Mention]:
        """Those of its likely `sources` that may be a candidate's; else the `possible` ones that stand with its story.

        Who is cited for other stories alone doesn't take the place of this one's own source or of the outlet's own
        word, and behind that word nobody does who isn't cited for just this story. Nor does he reach back over it,
        where the outlet reports at first hand: an article that retells another's often names that late, for all of it.
        """
        story = _story(candidate)
        if story is None or not (sources or possible):
            return sources
        vouched = next((at for at, start in self._own_words if story in self._cited_for[start]), None)
        others = [one for one in sources if self._cited_for[one.start] and story not in self._cited_for[one.start]]
        if vouched is not None:
            others += [one for one in sources if one.sentence > vouched and not self._cited_for[one.start]]
        elif not any(story in self._cited_for[source.start] for source in sources):
            others = [one for one in others if self._own_words and self._is_told_before(story, one.sentence)]
        left = [source for source in sources if source not in others]
        return left or [one for one in possible if vouched is None and story in self._cited_for[one.start]]

    def _is_told_before(self, story: str, sentence: int) -> bool:
        """Whether a story stands in the body of the text before a sentence, and not in that one."""
        told = {place.sentence for place in self._places if place.story == story}
        body = (at for at in told if self._trace.sentences[at].row.kind is not BlockKind.HEADLINE)
        return sentence not in told and any(at < sentence for at in body)

    @cached_property
    def _places(self) -> list[_Place]:
        stories = {story for one in self._likely if (story := _story(one)) is not None}
        mentions = self._candidates.mentions
        places = [_Place(key, m.sentence, m.start) for key in stories - {_STAY} for m in mentions[key]]
        for at, sentence in enumerate(self._trace.sentences) if _STAY in stories else ():
            places += (_Place(_STAY, at, event.span[0]) for event in sentence.events if event.frame in STAYING)
        return places

    @cached_property
    def _own_words(self) -> list[tuple[int, int]]:
        """In which sentence and at which character the outlet vouches for something itself."""
        trace = self._trace
        starts = [sentence.row.start for sentence in trace.sentences]
        phrases = [cue.start for cues in trace.cues for cue in cues if cue.act is Act.OWN]
        return [(bisect(starts, start) - 1, start) for start in sorted(phrases + trace.attribution.publisher_named)]

    @cached_property
    def _cited_for(self) -> dict[int, set[str]]:
        """By the character at which a source or an own word begins, the stories that stand with it; often none."""
        starts: dict[int, list[int]] = {}
        sources = ((m.sentence, m.start) for m in self._trace.mentions if isinstance(m.value, Link))
        for sentence, start in (*sources, *self._own_words):
            starts.setdefault(sentence, []).append(start)
        places: dict[int, list[_Place]] = {}
        for place in self._places:
            places.setdefault(place.sentence, []).append(place)
        found = (_dealt_out(self._trace.sentences[at], some, places.get(at, ())) for at, some in starts.items())
        cited = dict(pair for pairs in found for pair in pairs)
        for at, citation in self._trace.attribution.citations.items():  # "the same outlet says"
            again = (link.span.start for link in citation.links if link.span and at not in starts)
            for start in cited.keys() & again:
                cited[start].update(place.story for place in places.get(at, ()) if cited[start])
        return cited


def _story(candidate: Candidate) -> str | None:
    if candidate.kind is ClaimKind.STAY:
        return _STAY
    return candidate.club.key if candidate.club else None


def _dealt_out(sentence: Reading, sources: list[int], places: Iterable[_Place]) -> Iterator[tuple[int, set[str]]]:
    """A source has the stories of its clause; else those of the last clause before it with any, else of the first."""
    breaks = [node.start for node in sentence.nodes if node.key in PARTING or node.has("contrasts")]
    clauses: dict[int, list[str]] = {}
    for place in sorted(places, key=lambda place: (place.start, place.story)):
        clauses.setdefault(bisect(breaks, place.start), []).append(place.story)
    opening = {bisect(breaks, node.start): node for node in reversed(sentence.nodes) if node.key not in PARTING}
    for start in sources:
        own = bisect(breaks, start)
        nearest = max((one for one in clauses if one <= own), default=min(clauses, default=own))
        is_relative = nearest < own and own in opening and opening[own].has("relatives")
        stories = clauses.get(nearest, [])
        yield start, set(stories[-1:] if is_relative else stories)  # a relative clause tells of whom it stands behind
