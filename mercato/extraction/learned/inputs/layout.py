"""How the tokens of a document stand to each other: all distances that the network is told."""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import Mark
from mercato.extraction.steps.event import Event
from mercato.model import Link, Money

Ints = NDArray[np.int64]
Inputs = dict[str, Ints]
"""A document as the network takes it. A column "tie.cue" has for each tie the number of its cue."""

WORD, CLUB, SENTENCE, STEP, DEAL, SUM, DATE, SOURCE, CONDITION = SORTS = range(9)
"""What a token is as a cue."""
_SORTS = {ClubName: CLUB, Money: SUM, str: DATE, Link: SOURCE, Event: STEP, Mark: DEAL, Clause: CONDITION}
_WORDS = np.array((1, 2, 3, 5, 8, 13, 21))  # distances inside a sentence are told by the step that they fall into
_SENTENCES = 3  # and others by sentences, up to so many, inside a paragraph or not
_BETWEEN = 3  # none, one, or more other mentions
DISTANCES = 1 + (len(_WORDS) + 1 + 2 * _SENTENCES) * _BETWEEN
SLOTS = 6
"""How many sources are weighed for each sentence."""
_AHEAD, _BEHIND = 3, 5  # sentences before and behind a source that are told apart
_PARAGRAPHS = 3
COVER_DISTANCES = 1 + (_AHEAD + 1 + _BEHIND) * _PARAGRAPHS * 2


def distinct(values: Ints) -> Ints:
    """In order and each once, as by `np.unique`, which takes several times as long."""
    ordered = np.sort(values)
    return np.concatenate([ordered[:1], ordered[1:][ordered[1:] > ordered[:-1]]])


def as_one(documents: Sequence[Inputs]) -> Inputs:
    """Several documents as one: a column that numbers the rows of a table goes on counting."""
    sizes = {name.split(".")[0]: [len(document[name]) for document in documents] for name in documents[0]}
    columns = {}
    for name in documents[0]:
        table, *_, target = name.split(".")
        columns[name] = np.concatenate([document[name] for document in documents])
        if target in sizes:
            columns[name] += np.repeat(np.cumsum([0, *sizes[target][:-1]]), sizes[table])
    return columns


class Layout:
    """Where each party is spoken of, for asking how any token stands to it."""

    def __init__(self, trace: Trace, places: Ints, parties: Ints) -> None:
        count = len(trace.tokens)
        self.sentence = np.searchsorted(trace.ends, np.arange(count))
        self.party = np.zeros(count, np.int64)
        self.party[places] = parties
        self.sort = np.zeros(count, np.int64)
        self.sort[[m.place for m in trace.mentions]] = [_SORTS.get(type(m.value), WORD) for m in trace.mentions]
        self.sort[trace.ends] = SENTENCE
        # How many mentions of clubs and of people stand up to each token.
        self.clubs = (self.sort == CLUB).cumsum()
        self.people = (self.party > 0).cumsum() - self.clubs
        self._block = np.array([reading.row.block for reading in trace.sentences])[self.sentence]
        # One line on which each party has a stretch of its own, so that one search serves all; with a stop at each end.
        self._line = np.concatenate([[-1], parties * count + places, [(parties[-1] + 1) * count]])

    def around(self, table: str, parties: Ints, tokens: Ints, others: Ints) -> Inputs:
        """A party's nearest mention on either side of each token, and its distance; else the token itself and 0."""
        count = len(self.sort)
        at = self._line.searchsorted(parties * count + tokens, side="right")
        found = self._line[np.array([at - 1, at])] - parties * count
        known = (found >= 0) & (found < count)
        found = np.where(known, found, tokens)
        sentences = np.minimum(abs(self.sentence[found] - self.sentence[tokens]), _SENTENCES)
        far = len(_WORDS) + sentences + _SENTENCES * (self._block[found] != self._block[tokens])
        steps = np.where(sentences, far, _WORDS.searchsorted(abs(found - tokens)))
        between = others[np.maximum(found, tokens) - 1] - others[np.minimum(found, tokens)]
        distance = known * (1 + steps * _BETWEEN + np.minimum(np.maximum(between, 0), _BETWEEN - 1))
        return {
            f"{table}.before.token": found[0], f"{table}.after.token": found[1],
            f"{table}.since": distance[0], f"{table}.until": distance[1],
        }  # fmt: skip

    def slots(self, tokens: Ints) -> Ints:
        """The slot of each token that is a source: they are dealt out in turn, so that neighbours never share one."""
        return np.flatnonzero(self.sort == SOURCE).searchsorted(tokens) % SLOTS

    def covers(self) -> Inputs:
        """For each sentence and slot the nearest source, which may *cover* it; else its own end, at distance 0."""
        sources, ends = np.flatnonzero(self.sort == SOURCE), np.flatnonzero(self.sort == SENTENCE)[:, None]
        own, tokens = self.sentence[ends], ends.repeat(SLOTS, 1)
        for slot in range(min(SLOTS, len(sources))):
            dealt = sources[slot::SLOTS]
            tokens[:, slot] = dealt[abs(self.sentence[dealt] - own).argmin(1)]
        cited = self.sentence[tokens]
        before = self.sentence[sources].searchsorted(np.arange(len(ends) + 1))  # sources, for each sentence
        interrupted = np.where(own > cited, before[own + 1] - before[cited + 1], before[cited] - before[own]) > 0
        paragraphs = np.minimum(abs(self._block[ends] - self._block[tokens]), _PARAGRAPHS - 1)
        steps = ((own - cited).clip(-_AHEAD, _BEHIND) + _AHEAD) * _PARAGRAPHS + paragraphs
        distance = (tokens != ends) * (1 + 2 * steps + interrupted)
        return {"cover.token": tokens.ravel(), "cover.sentence": own.repeat(SLOTS), "cover.distance": distance.ravel()}
