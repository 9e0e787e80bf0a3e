"""On whose word a finished claim rests besides outlets: a voice, other media that have no name, or insiders.

A *voice* is quoted in person, in direct or reported speech. To put words in somebody's mouth is worse than to miss that
he spoke, so a claim has one only where its own step stands in what he says. This comes last, as it holds for the claims
of the rules and of the networks alike.
"""

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from itertools import pairwise

from mercato.extraction.citations.utterances import PARTING, OwnWords, Utterance, Utterances, joins
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.speech import Act, Cue
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Row
from mercato.model import SETTLED, Attribution, Claim, Document, Evidence, EvidenceRole, Link, LinkKind, Span, Stage

NAMELESS = {
    Act.PRESS: Link(LinkKind.PRESS, "unnamed media"),
    Act.INSIDERS: Link(LinkKind.UNNAMED, "unnamed sources"),
}
_ANNOUNCED = (*SETTLED, Stage.DENIED)


class Speakers:
    """Gives the claims of a document their voices and their sources without a name."""

    def __init__(self, document: Document, language: Language, read: Sequence[tuple[Sentence, Row]]) -> None:
        self._document, self._language, self._read = document, language, read
        self._starts = [row.start for row, _ in read]
        self._named: dict[Utterance, set[str]] = {}

    def credited(self, claims: list[Claim]) -> list[Claim]:
        """The claims, each with these links before the outlets of its chain."""
        return [self._credited(claim) if claim.stage else claim for claim in claims]

    def _credited(self, claim: Claim) -> Claim:
        steps = [e.span for e in claim.evidence if e.role is EvidenceRole.STAGE]
        steps = steps or [e.span for e in claim.evidence if e.role is EvidenceRole.TRIGGER]
        voice = self._voice(claim, steps)
        nameless = None if claim.attribution.sources else next(filter(None, map(self._nameless, steps)), None)
        return with_speaker(with_speaker(claim, nameless), voice)

    def _nameless(self, step: Span) -> Link | None:
        sentence = self._utterances.sentences[self._number(step.start)]
        cue = next((c for c in sentence.cues if c.act in NAMELESS and _covers(sentence, c, step.start)), None)
        return cue and replace(NAMELESS[cue.act], span=self._document.span(cue.start, cue.end))

    def _voice(self, claim: Claim, steps: list[Span]) -> Link | None:
        said = self._telling(claim, steps)
        if said is None or (voice := said.speaker.voice) is None:
            return None
        if any(voice.name in name for name in claim.attribution.sources):
            return None  # he is cited as a journalist
        if said.speaker.is_club:
            return voice if voice.name in (club.name for club in (claim.to, claim.from_, claim.club) if club) else None
        if said.is_direct:
            return None if voice.name in self._named_in(said) else voice  # nobody calls himself by his name
        # A stranger without a post, who only tells of others, is more often a reporter.
        being = said.speaker.being
        is_stranger = being is not None and being.role == "player" and not being.people and not being.current
        return None if is_stranger and voice.name != claim.person.name else voice

    def _telling(self, claim: Claim, steps: list[Span]) -> Utterance | None:
        """What is said with a claim's step in it; else a club's announcement that names the person."""
        for step in steps:
            number = self._number(step.start)
            is_aside = _is_aside(self._utterances.sentences[number], step.start)
            for said in self._utterances.said[number]:
                # The verb of speech may be the step itself: "has denied".
                is_in = said.start <= step.start if said.is_direct else said.start < step.end and not is_aside
                if is_in and step.start < said.end:
                    return said
        return self._announced.get(claim.person.name) if claim.stage in _ANNOUNCED else None

    @cached_property
    def _announced(self) -> dict[str, Utterance]:
        """For each person the first words of a club that name him."""
        said = (one for some in reversed(self._utterances.said) for one in some if one.speaker.is_club)
        return {name: one for one in dict.fromkeys(said) for name in self._named_in(one)}

    def _named_in(self, said: Utterance) -> set[str]:
        if said not in self._named:
            read = self._read[self._number(said.start) : self._number(said.end - 1) + 1]
            mentions = (one for _, nodes in read for node in nodes.people for one in node.people if one.name)
            self._named[said] = {one.being.name for one in mentions if one.being and said.start <= one.start < said.end}
        return self._named[said]

    def _number(self, place: int) -> int:
        """Of the sentence that a character stands in."""
        return bisect_right(self._starts, place) - 1

    @cached_property
    def _utterances(self) -> Utterances:
        return Utterances(self._document, self._language, self._read)


def with_speaker(claim: Claim, link: Link | None) -> Claim:
    """The claim with a voice or a source without a name at the head of its chain, and the words for that."""
    if link is None or link.span is None:
        return claim
    words = Evidence(EvidenceRole.VOICE if link.kind is LinkKind.VOICE else EvidenceRole.SOURCE, link.span)
    return replace(claim, attribution=Attribution((link, *claim.attribution.chain)), evidence=(*claim.evidence, words))


def _covers(sentence: OwnWords, cue: Cue, place: int) -> bool:
    """Whether a cue stands in the clause of a step, or is a tag behind it that brings in no further club."""
    between = [node for node in sentence.nodes if min(cue.end, place) <= node.start < max(cue.start, place)]
    if cue.start > place and between and between[-1].key in PARTING:
        return not any(node.clubs for node in sentence.nodes if node.start >= cue.end and node.role is None)
    return not any(joins(node) or node.has("background") for node in between)


def _is_aside(sentence: OwnWords, place: int) -> bool:
    """Whether a place is in a relative clause between commas: the writer's, though it stands in reported speech."""
    before = [node for node in sentence.nodes if node.start <= place]
    opened = [second for first, second in pairwise(before) if first.key in PARTING]
    return bool(opened) and opened[-1].has("relatives")
