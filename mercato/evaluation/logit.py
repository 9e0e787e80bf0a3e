"""Fit logits: the choice of one among some answers or of none (McFadden, 1974), and corrections to given odds."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.optimize import minimize
from scipy.sparse import csr_array
from scipy.special import log_softmax

from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.linear import LinearModel

FEWEST = 3
"""A key that fewer choices or answers have gets no weight."""
_PENALTY = 5.0  # strength of the L2 penalty; from 1 to 10 it made little difference on texts kept aside
_SMALLEST = 0.004  # log-odds; smaller weights would be most of the file
_STEPS, _CORRECTING_STEPS = 150, 50

Floats = NDArray[np.float64]


class Choice(NamedTuple):
    """The keys that all answers share, those of each answer but "none", and which of them are right."""

    common: Ints
    answers: Sequence[Ints]
    right: Sequence[bool]


def fit_logit(choices: Sequence[Choice], scale: Callable[[Ints], Floats] | None = None) -> LinearModel:
    """The weights with the least penalised log loss, by L-BFGS; the right answers of a choice count as one.

    `scale` tells for some keys how large their weights are expected to be, against the usual.
    """
    right = np.array([is_so for choice in choices for is_so in choice.right])
    of_answer = np.arange(len(choices)).repeat([len(choice.answers) for choice in choices])
    rows = [*(choice.common for choice in choices), *(keys for choice in choices for keys in choice.answers)]
    keys, columns, counts = np.unique(np.concatenate(rows), return_inverse=True, return_counts=True)
    traits = csr_array((np.ones(len(columns)), columns, np.cumsum([0, *map(len, rows)])))[:, counts >= FEWEST]
    keys = keys[counts >= FEWEST]
    scales = scale(keys) if scale else np.ones(len(keys))

    def loss(weights: Floats) -> tuple[float, Floats]:
        common, own = np.split(traits @ (weights * scales), [len(choices)])
        odds = np.exp(common[of_answer] + own)
        whole, rightly = 1 + np.bincount(of_answer, odds), np.bincount(of_answer, odds * right)
        rightly[rightly == 0] = 1  # the odds of "none"
        errors = odds / whole[of_answer] - odds * right / rightly[of_answer]
        slope = scales * (traits.T @ np.concatenate([np.bincount(of_answer, errors), errors]))
        return np.log(whole / rightly).sum() + _PENALTY * (weights**2).sum() / 2, slope + _PENALTY * weights

    weights = scales * minimize(loss, np.zeros(len(keys)), jac=True, method="L-BFGS-B", options={"maxiter": _STEPS}).x
    matter = abs(weights) >= min(_SMALLEST, abs(weights).max())
    return LinearModel(keys[matter], weights[matter].astype(np.float32))


def fit_corrections(traits: csr_array, odds: Floats, answers: Ints, counts: Floats) -> Floats:
    """What each trait adds to the log-`odds` of each answer: a multinomial logit with an offset, by L-BFGS.

    Each row has one of the `answers`, and `counts` so much against a standard normal prior on the weights.
    """
    right = np.eye(odds.shape[1])[answers]

    def loss(flat: Floats) -> tuple[float, Floats]:
        logs = log_softmax(odds + traits @ flat.reshape(-1, odds.shape[1]).astype(np.float32), axis=1)
        slope = traits.T @ (counts[:, None] * (np.exp(logs) - right)).astype(np.float32)
        return (flat**2).sum() / 2 - (counts[:, None] * right * logs).sum(), slope.ravel() + flat

    start = np.zeros(traits.shape[1] * odds.shape[1])
    found: Floats = minimize(loss, start, jac=True, method="L-BFGS-B", options={"maxiter": _CORRECTING_STEPS}).x
    return found.reshape(-1, odds.shape[1])
