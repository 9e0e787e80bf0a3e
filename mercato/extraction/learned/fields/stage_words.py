"""The words that tell a claim's stage, as the network marks them: "had an offer turned down", "è a un passo"."""

import re
from typing import NamedTuple

import numpy as np

from mercato.extraction.learned.inputs.layout import Inputs
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.layers import STAGES, Scores
from mercato.model import Stage

# Chosen on the texts that training keeps aside.
_LEAST = 0.02  # chance of the most telling word
_EDGE = 0.3  # share of its chance that the words beside it need
_REACH = 8.0  # tokens over which the heed for a cue fades to half
_FAINT = 0.002  # chance times heed, below which words are no claim's
# What an apostrophe joins to a word outside a phrase is no part of it: "Leeds's talks", "suivi par l'OM".
_CLINGING = re.compile(r"(?<=\w['’])\w\b")
_ELIDED = re.compile(r"['’]\w\w")


class Phrase(NamedTuple):
    """Where some words begin and end, in characters."""

    start: int
    end: int


class StageWords:
    """Each token has a chance of telling a stage, whoever's it is; a claim's are those beside the cues it heeds."""

    def __init__(self, trace: Trace, given: Inputs, scores: Scores) -> None:
        self._trace = trace
        self._sentence = given["token.sentence"]
        self._cues = given["cue.token"][given["tie.cue"]]
        self._heeded = scores.heeded
        self._parties = {node.start for one in trace.sentences for node in (*one.nodes.people, *one.nodes.clubs)}
        odds = np.exp(scores.wording.clip(-20, 20))
        odds[trace.ends] = 0  # so no phrase runs over the end of a sentence
        self._chances = odds / (1 + odds.sum(1, keepdims=True))
        self._telling = self._chances.sum(1)
        self._peaks = np.flatnonzero(self._telling >= _LEAST)

    def of(self, stage: Stage, ties: range) -> Phrase | None:
        """The words for the stage of the candidate with these `ties`; None where none stand out."""
        its = slice(ties.start, ties.stop)  # NumPy would make a list of a range
        peaks, cues, heeded = self._peaks, self._cues[its], self._heeded[its]
        # A sentence's own token is as near to its first word as to its last.
        apart = np.where(self._telling[cues] > 0, abs(peaks[:, None] - cues), _REACH)
        near = (self._sentence[peaks, None] == self._sentence[cues]) / (1 + (apart / _REACH) ** 2)
        fitting = self._chances[peaks, STAGES.index(stage)]
        weights = fitting * (near * np.exp(heeded - heeded.max())).sum(1)
        return self._around(peaks[weights.argmax()]) if weights.max(initial=0) > _FAINT else None

    def _around(self, token: int) -> Phrase | None:
        """The run of telling tokens that holds this one, from word to word; who takes the step is not the first."""
        first, last, least = token, token, _EDGE * self._telling[token]
        while self._telling[first - 1] >= least:
            first -= 1
        while self._telling[last + 1] >= least:
            last += 1
        text, spans = self._trace.text, self._trace.spans[first : last + 1]
        words = [(start, end) for start, end in spans if any(map(str.isalnum, text[start:end]))]
        starts = [start for start, _ in words if not (start in self._parties or _CLINGING.match(text, start))]
        ends = [end for _, end in words if not _ELIDED.match(text, end)]
        return Phrase(starts[0], ends[-1]) if starts and ends and starts[0] < ends[-1] else None
