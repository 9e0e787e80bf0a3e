"""Fit the model that corrects the networks on brief texts, and say by those kept aside what it adds."""

import json
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

import numpy as np
from scipy.sparse import csr_array

from mercato.engines.batches import Pace, in_batches, usual_workers
from mercato.errors import Misused
from mercato.evaluation.logit import Floats, fit_corrections
from mercato.evaluation.network.examples import NOT_ASKED, as_read, example
from mercato.evaluation.runner import Annotated, GoldSet, evaluate_set
from mercato.evaluation.scoring import Report
from mercato.evaluation.training import fold, is_kept_aside
from mercato.extraction import RuleReader
from mercato.extraction.learned import Judge
from mercato.extraction.learned.briefs import (
    BRIEF_LENGTH,
    BRIEFS_FILE,
    BRIEFS_RECORD,
    Zone,
    steps_of,
    with_votes,
    zones_of,
)
from mercato.extraction.learned.inputs.candidates import Candidates
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.linear import LinearModel
from mercato.model import STEP_KINDS

# Hardly tuned: on folds of the items retold, other weights and penalties made little difference.
_REHEARSED = 1_200  # texts of a set that is not new: enough to keep what the networks read well
_UNSTRESSED = 0.3  # what a text counts against one that is stressed
_PENALTY = 20.0
_WORDS = 0.5  # how large a word's weight is expected to be, against a trait's or a class's
_FEWEST = 8  # steps that have a key, for it to get weights
_GRAIN = 2**-8  # log-odds to which weights are rounded; finer ones would be most of the file


class Lesson(NamedTuple):
    """A brief text of the set `source`, and how much it counts."""

    source: str
    text: Annotated
    weight: float


class _Step(NamedTuple):
    """A candidate. For each question (claimed, stage): the reader's log-odds, and the number of the answer."""

    keys: Ints
    odds: tuple[Floats, ...]
    answers: tuple[int, ...]
    weight: float


@dataclass(frozen=True, slots=True)
class FittedBriefs:
    """A model, how many `texts` of each set it has learned, and how those kept `aside` are read without and with it."""

    model: LinearModel
    texts: Mapping[str, int]
    aside: Mapping[str, Report]

    def write(self, folder: Path) -> None:
        """Writes the model, and beside it what it has learned from."""
        self.model.save(folder / BRIEFS_FILE)
        (folder / BRIEFS_RECORD).write_text(json.dumps({"texts": self.texts}, indent=1) + "\n", encoding="utf-8")


def lessons(sets: Sequence[GoldSet], new: Collection[str], stressed: Collection[str]) -> list[Lesson]:
    """All brief texts of the sets that are `new` or `stressed`, and some of each other. Raises Misused."""
    names = [some.name for some in sets]
    if unknown := [name for name in (*new, *stressed) if name not in names]:
        raise Misused(f"{unknown[0]}: no such set. Name one of {', '.join(names)}.")
    found = []
    for some in sets:
        texts = [text for text in some.texts() if len(text.document.text) <= BRIEF_LENGTH]
        if some.name not in (*new, *stressed):
            texts = sorted(texts, key=lambda text: fold(text.id, 2**32))[:_REHEARSED]
        found += [Lesson(some.name, text, 1.0 if some.name in stressed else _UNSTRESSED) for text in texts]
    return found


def fit_briefs(taught: Sequence[Lesson], reader: RuleReader, step: Callable[[], None]) -> FittedBriefs:
    """Fits on all texts but every twentieth; `step` is called for each. The same texts give the same model.

    Raises Misused where the reader has no networks, or the texts teach nothing.
    """
    if (judge := reader.judge) is None:
        raise Misused("This model corrects the networks, and those are switched off. Unset MERCATO_NETWORK.")
    aside = {one.text.id: one.text for one in taught if is_kept_aside(one.text.id)}

    def work(batch: list[Lesson]) -> list[list[_Step]]:
        return [[] if one.text.id in aside else list(_steps(one, reader, judge)) for one in batch]

    steps: list[_Step] = []
    for _, found in in_batches(work, taught, lambda one: len(one.text.document.text), Pace(workers=usual_workers())):
        step()
        steps += found
    model = _fitted(steps, judge.record.slope)
    kept = GoldSet("kept aside", {id_: text.gold for id_, text in aside.items()}, "", lambda id_: aside[id_].document)
    reports = {
        how: evaluate_set(kept, RuleReader(reader.register, judge=replace(judge, briefs=briefs))).report
        for how, briefs in (("alone", None), ("with the model", model))
    }
    return FittedBriefs(model, Counter(one.source for one in taught if one.text.id not in aside), reports)


def _steps(lesson: Lesson, reader: RuleReader, judge: Judge) -> Iterator[_Step]:
    """The odds are those that claims are decided by: with the rules' vote, and calibrated."""
    proposed, trace = reader.proposed(lesson.text.document)
    if trace is None or not (candidates := Candidates(trace, proposed)).all:
        return
    right = example(candidates, as_read(lesson.text.gold, candidates))
    scores, record = judge.ensemble.scores(candidates.inputs()), judge.record
    for at, keys in steps_of(candidates, scores, STEP_KINDS):
        claimed, stages = with_votes(candidates, scores, at)
        odds = np.array([0, record.slope * claimed + record.offset]), record.slope * stages
        yield _Step(keys, odds, (right["candidate.claimed"][at], right["candidate.stages"][at]), lesson.weight)


def _fitted(steps: Sequence[_Step], slope: float) -> LinearModel:
    """The weights are fitted to calibrated odds, and added to scores that `slope` is still to calibrate."""
    if sum(one.answers[0] for one in steps) < _FEWEST:
        raise Misused(f"Too few claims are found in texts of up to {BRIEF_LENGTH} characters. Give more of those.")
    keys, columns, counts = np.unique(np.hstack([one.keys for one in steps]), return_inverse=True, return_counts=True)
    scales = np.where(zones_of(keys) <= Zone.CLASS, 1, _WORDS).astype(np.float32)
    rows, often = np.cumsum([0, *(len(one.keys) for one in steps)]), counts >= _FEWEST
    traits, weights = csr_array((scales[columns], columns, rows))[:, often], np.array([one.weight for one in steps])

    def answering(question: int) -> Floats:
        odds, answers = np.array([s.odds[question] for s in steps]), np.array([s.answers[question] for s in steps])
        asked = answers != NOT_ASKED
        return fit_corrections(traits[asked], odds[asked], answers[asked], weights[asked] / _PENALTY)

    fitted = np.hstack([np.diff(answering(0)), answering(1)]) * scales[often, None] / slope
    rounded = ((fitted / _GRAIN).round() * _GRAIN).astype(np.float32)
    matter = abs(rounded).max(1) >= min(2 * _GRAIN, abs(rounded).max())
    return LinearModel(keys[often][matter], rounded[matter])
