"""Fit the model of further terms on labelled texts, and say by stories kept aside how well it reads."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.optimize import minimize
from scipy.sparse import csr_array

from mercato.errors import Misused
from mercato.evaluation.scoring import Match
from mercato.evaluation.term_labels import LabelledText, Values, is_right
from mercato.extraction import RuleReader
from mercato.extraction.learned import Judge, Proposal
from mercato.extraction.learned.features import Features
from mercato.extraction.learned.further.figures import Figures
from mercato.extraction.learned.further.model import TermModel, figure_keys, owner_keys, pay_keys
from mercato.extraction.learned.further.quantities import FurtherTerm
from mercato.extraction.learned.further.questions import Question
from mercato.extraction.learned.layout import Ints

PAY = "no price"
"""Among the figures of a fit, beside the terms: the sums that are taken for pay and the like."""
_PENALTY = 5.0  # strength of the L2 penalty; from 1 to 10 it made little difference on texts kept aside
_FEWEST = 3  # a trait of fewer figures or pairs gets no weight
_SMALLEST = 0.004  # log-odds; smaller weights would be most of the file
_STEPS = 150
_ASIDE = 5  # one story in so many is kept aside for the figures

Shown = Callable[[str, Sequence[LabelledText]], Iterable[LabelledText]]
"""Passes on the texts of a named pass, and may show how far it has come."""


@dataclass(frozen=True, slots=True)
class FittedTerms:
    """A model fitted on all texts, and how one did on the stories that were kept aside from it."""

    model: TermModel
    aside: Mapping[str, Match]


class _Sum(NamedTuple):
    story: str
    traits: Features
    is_pay: bool


class _Example(NamedTuple):
    """The questions on a text, and the terms that its claims should have."""

    story: str
    questions: Sequence[Question]
    wanted: Mapping[int, Values]

    def is_answer(self, question: Question, owner: int) -> bool:
        """Whether a figure has the value of a claim's term; where that is told twice, both are."""
        return is_right(question.quantity.number, self.wanted.get(owner, {}).get(question.quantity.may_be))


class _Choice(NamedTuple):
    """The keys of a figure and those of each answer but "nobody", and which of the answers are right."""

    common: Ints
    answers: Sequence[Ints]
    right: Sequence[bool]


def fit_terms(texts: Sequence[LabelledText], reader: RuleReader, shown: Shown) -> FittedTerms:
    """Fits which sums are pay, and then, on the claims that follow from that, whose term each figure is.

    The same texts give the same model. Raises Misused where the reader has no networks, or the labels teach nothing.
    """
    if reader.judge is None:
        raise Misused("Terms are learned beside the networks, and those are switched off. Unset MERCATO_NETWORK.")
    kept = set(sorted({text.story for text in texts})[1::_ASIDE])
    sums = list(_sums(shown("sums", texts), reader))
    pay = _fitted(_of_sums(one for one in sums if one.story not in kept))
    judge = Judge(reader.judge.ensemble, reader.judge.record, pay)
    examples = list(_examples(shown("terms", [text for text in texts if text.terms]), reader, judge))
    owners = _fitted(_of_examples(one for one in examples if one.story not in kept))
    aside = {
        term.value: _match(_verdicts(owners, term, [e for e in examples if e.story in kept])) for term in FurtherTerm
    }
    told = ((one.is_pay, pay.is_pay(one.traits)) for one in sums if one.story in kept)
    aside[PAY] = _match((is_pay and is_told, is_told, is_pay) for is_pay, is_told in told)
    return FittedTerms(_fitted(_of_sums(sums)) | _fitted(_of_examples(examples)), aside)


def _sums(texts: Iterable[LabelledText], reader: RuleReader) -> Iterator[_Sum]:
    """The sums that the network may take for a price, where a label tells whether they are one."""
    for text in texts:
        if (trace := reader.proposed(text.document)[1]) is not None:
            figures = Figures(trace)
            for at in figures.possible_fees():
                if (money := figures.all[at].money) and (is_pay := text.is_pay(money)) is not None:
                    yield _Sum(text.story, figures.traits(at), is_pay)


def _examples(texts: Iterable[LabelledText], reader: RuleReader, judge: Judge) -> Iterator[_Example]:
    for text in texts:
        proposed, trace = reader.proposed(text.document)
        if trace is not None:
            claims, questions = judge.asked(Proposal(replace(text.document, text=trace.text), trace, proposed))
            yield _Example(text.story, questions, text.wanted(claims))


def _of_sums(sums: Iterable[_Sum]) -> list[_Choice]:
    return [_Choice(pay_keys(one.traits), [pay_keys(())], [one.is_pay]) for one in sums]


def _of_examples(examples: Iterable[_Example]) -> list[_Choice]:
    return [
        _Choice(figure_keys(q), [owner_keys(q, at) for at in q.owners], [example.is_answer(q, at) for at in q.owners])
        for example in examples
        for q in example.questions
    ]


def _verdicts(model: TermModel, term: FurtherTerm, examples: Iterable[_Example]) -> Iterator[tuple[bool, bool, bool]]:
    """For each claim that is found whether its term is right, is told, and is labelled."""
    for example in examples:
        answers = model.answers(question for question in example.questions if question.quantity.may_be is term)
        for owner, wanted in example.wanted.items():
            told = answers.get((owner, term))
            yield told is not None and example.is_answer(told, owner), told is not None, term in wanted


def _match(verdicts: Iterable[tuple[bool, bool, bool]]) -> Match:
    return Match(*map(sum, zip((0, 0, 0), *verdicts, strict=True)))


def _fitted(choices: Sequence[_Choice]) -> TermModel:
    """The weights with the least penalised log loss, by L-BFGS; the right answers of a choice count as one."""
    right = np.array([is_so for choice in choices for is_so in choice.right])
    if right.sum() < _FEWEST:
        raise Misused("These texts have too few labelled wages and terms on claims that are found. Give more labels.")
    of_answer = np.arange(len(choices)).repeat([len(choice.answers) for choice in choices])
    rows = [*(choice.common for choice in choices), *(keys for choice in choices for keys in choice.answers)]
    keys, columns, counts = np.unique(np.concatenate(rows), return_inverse=True, return_counts=True)
    traits = csr_array((np.ones(len(columns)), columns, np.cumsum([0, *map(len, rows)])))[:, counts >= _FEWEST]

    def loss(weights: NDArray[np.float64]) -> tuple[float, NDArray[np.float64]]:
        common, own = np.split(traits @ weights, [len(choices)])
        odds = np.exp(common[of_answer] + own)
        whole, rightly = 1 + np.bincount(of_answer, odds), np.bincount(of_answer, odds * right)
        rightly[rightly == 0] = 1  # the odds of "nobody"
        errors = odds / whole[of_answer] - odds * right / rightly[of_answer]
        slope = traits.T @ np.concatenate([np.bincount(of_answer, errors), errors])
        return np.log(whole / rightly).sum() + _PENALTY * (weights**2).sum() / 2, slope + _PENALTY * weights

    weights = minimize(loss, np.zeros(traits.shape[1]), jac=True, method="L-BFGS-B", options={"maxiter": _STEPS}).x
    matter = abs(weights) >= min(_SMALLEST, abs(weights).max())
    return TermModel(keys[counts >= _FEWEST][matter], weights[matter].astype(np.float32))
