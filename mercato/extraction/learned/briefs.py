"""A linear model that corrects the networks on exits and stays in a headline or a lead (stacking: Wolpert, 1992).

The networks have learned from articles and from made-up sentences, mostly on moves. A feed's items tell as often of a
sacking, a denial or a renewal, and say it only once. The model sees the networks' scores and the words around person
and club, and adds log-odds to two of those scores: that a step is claimed, and its stage. It learns from moves too, as
a denial has the same words there, but changes none: of those it spoiled about as many as it mended.
"""

from bisect import bisect, bisect_left
from collections.abc import Collection, Iterable, Iterator
from enum import IntEnum
from itertools import chain

import numpy as np

from mercato.extraction.grammar.wordings import MEANINGS
from mercato.extraction.learned.inputs.candidates import KINDS, Candidates
from mercato.extraction.learned.inputs.features import class_features, named
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.layers import STAGES, Array, Scores
from mercato.extraction.learned.linear import LinearModel, zoned
from mercato.extraction.learned.votes import sureness, voice_in
from mercato.model import STEP_KINDS, ClaimKind

BRIEFS_FILE, BRIEFS_RECORD = "briefs.npz", "briefs.json"
BRIEF_LENGTH = 400
"""Characters of the longest text that is corrected."""
COLUMNS = 1 + len(STAGES)
"""The weights of a key: for `claimed`, and for each stage."""

_HOPELESS = -7.0  # log-odds from which no correction brings a candidate back
_POSSIBLE = -1.0  # and from which its stage means something
# Log-odds by which a decision is overturned. With less, items retold are read a little better, plain sentences worse.
_CLEAR, _AGAINST_RULES, _TO_RESTAGE = 1.0, 1.5, 0.3
_BANDS = (-6, -4, -2, 0, 2, 4, 6)  # of log-odds
_NEAR, _PAIRED = 5, 8  # tokens around a name, and between two words that are weighed together: "deny ... sacking"
_ZONE_BITS, _KIND_BITS = 4, 2
_ANY_KIND = 3


class Zone(IntEnum):
    """What a key is of. A person and a club take five zones each: the name, the words on each side, the next ones."""

    TRAIT, CLASS, PAIR, TEXT, PERSON = range(5)
    CLUB = PERSON + 5


def zones_of(keys: Ints) -> Ints:
    """The zone of each key."""
    return np.asarray((keys >> _KIND_BITS) % 2**_ZONE_BITS)


def corrected(model: LinearModel, candidates: Candidates, scores: Scores) -> Scores:
    """The scores with what the model adds to exits and stays, unless that overturns a decision only narrowly.

    Not so in a text with a wording that settles who takes which part: those rules mend the networks' own faults.
    """
    steps = list(steps_of(candidates, scores, (ClaimKind.EXIT, ClaimKind.STAY)))
    if not steps or any(MEANINGS[wording.name].group == "parts" for wording in candidates.wordings):
        return scores
    claimed, stages = scores.claimed.copy(), scores.stages.copy()
    # The words of a move, and of a contract's end, are those of an exit too.
    others = (at for at, one in enumerate(candidates.all) if one.kind in (ClaimKind.MOVE, ClaimKind.CONTRACT))
    explained = {candidates.all[at].being for at in others if with_votes(candidates, scores, at)[0] > 0}
    for at, keys in steps:
        step, added, (before, staged) = candidates.all[at], model.scores(keys), with_votes(candidates, scores, at)
        after, restaged = before + added[0], staged + added[1:]
        margin = _AGAINST_RULES if step.proposed and before > 0 else _CLEAR
        if step.being not in explained and ((before > 0) == (after > 0) or abs(after) > margin):
            claimed[at] += added[0]
        if before < 0 or restaged.max() - restaged[staged.argmax()] > _TO_RESTAGE:
            stages[at] += added[1:]
    return scores._replace(claimed=claimed, stages=stages)


def with_votes(candidates: Candidates, scores: Scores, at: int) -> tuple[float, Array]:
    """The log-odds of a candidate and of its stages as claims are decided by them: with what the rules say."""
    candidate = candidates.all[at]
    vote, ruled = voice_in(candidates.trace) * sureness(candidate), candidate.proposed and candidate.proposed.stage
    return scores.claimed[at] + vote, scores.stages[at] + [vote * (stage is ruled) for stage in STAGES]


def steps_of(candidates: Candidates, scores: Scores, kinds: Collection[ClaimKind]) -> Iterator[tuple[int, Ints]]:
    """The number and the keys of each candidate of these kinds that has any chance; none in a longer text."""
    if len(candidates.trace.text) <= BRIEF_LENGTH:
        brief = _Brief(candidates, scores)
        asked = (at for at, step in brief.steps.items() if step.kind in kinds and scores.claimed[at] > _HOPELESS)
        yield from ((at, brief.keys(at)) for at in asked)


class _Brief:
    def __init__(self, candidates: Candidates, scores: Scores) -> None:
        self._candidates, self._scores, self._trace = candidates, scores, candidates.trace
        self.steps = {at: one for at, one in enumerate(candidates.all) if one.kind in STEP_KINDS}
        known, tokens = class_features(self._trace.language.code), self._trace.tokens
        self._classes = [(place, one) for place, token in enumerate(tokens) for one in known.intersection(token)]
        pairs = ((a, b) for first, a in self._classes for second, b in self._classes if 0 < second - first <= _PAIRED)
        self._common = [_zoned(chain(*tokens), Zone.TEXT), _zoned((31 * a + b for a, b in pairs), Zone.PAIR)]

    def keys(self, at: int) -> Ints:
        """Each feature counts twice: for this kind of claim, and for any."""
        step, mentions = self.steps[at], self._candidates.mentions
        sentences = self._candidates.sentences_of(step.being)
        classes = (one for place, one in self._classes if bisect_left(self._trace.ends, place) in sentences)
        zoned = [
            *self._common,
            _zoned(named(*self._heard(at)) + self._candidates.traits[at], Zone.TRAIT),
            _zoned(classes, Zone.CLASS),
            *self._around(mentions[step.being], Zone.PERSON),
            *self._around(mentions[step.club.key] if step.club else [], Zone.CLUB),
        ]
        keys = np.concatenate(zoned) << _KIND_BITS
        return np.concatenate([keys + KINDS.index(step.kind), keys + _ANY_KIND])

    def _around(self, mentions: list[Mention], first: Zone) -> Iterator[Ints]:
        for zone, (start, end) in enumerate(((0, 1), (-_NEAR, 0), (1, _NEAR + 1), (-1, 0), (1, 2)), first):
            tokens = (token for m in mentions for token in self._trace.tokens[max(m.place + start, 0) : m.place + end])
            yield _zoned(chain(*tokens), zone)

    def _heard(self, at: int) -> Iterator[str]:
        """What the networks make of a step, of the person's other steps, and of everybody else's."""
        scores, being = self._scores, self.steps[at].being
        his = [other for other, step in self.steps.items() if step.being is being and other != at]
        moves = [other for other in his if self.steps[other].club]
        theirs = [other for other, step in self.steps.items() if step.being is not being]
        yield from ("step", f"coach {scores.coach[at] > 0}", f"stage {scores.stages[at].argmax()}")
        yield from (f"claimed {_band(scores.claimed[[at]])}", f"of others {_band(scores.claimed[theirs])}")
        yield from (f"home {_band(scores.home[[at]])}", f"home elsewhere {_band(scores.home[moves])}")
        yield from (f"clubs {min(len(moves), 3)}", f"people {min(len(self._candidates.people), 3)}")
        likeliest = {self.steps[other].kind: other for other in sorted(his, key=scores.claimed.item)}
        for kind, other in likeliest.items():
            yield f"{kind} {_band(scores.claimed[[other]])}"
            if scores.claimed[other] > _POSSIBLE:
                yield f"{kind} at {scores.stages[other].argmax()}"


def _band(scores: Iterable[float]) -> int:
    """That of the highest."""
    return bisect(_BANDS, max(scores, default=_HOPELESS))


def _zoned(features: Iterable[int], zone: int) -> Ints:
    return zoned(features, zone, _ZONE_BITS)
