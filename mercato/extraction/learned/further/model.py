"""Whose term a figure is, if anybody's: a conditional logit (McFadden, 1974) over the claims near it and "nobody".

Before any claim is made, a logistic regression over the same traits tells which sums are no price: pay,
an earlier fee, what a club has spent or owes.
"""

import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

import numpy as np

from mercato.extraction.learned.further.figures import Figures
from mercato.extraction.learned.further.quantities import FurtherTerm
from mercato.extraction.learned.further.questions import Question
from mercato.extraction.learned.inputs.features import Features
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.linear import LinearModel
from mercato.model import Money

TERMS_FILE = "terms.npz"
_LIKELY = 0.35  # chance from which a term is told; chosen on reports kept aside in training, for four right in five
_WEIGHT = 2.5  # against the networks; chosen on folds of the texts that they have not learned from
GRAVE_DOUBT = -_WEIGHT * math.log(0.3)
"""The doubt of a sum that is a price three times in ten. With less it may still be a fee's add-ons or its total."""
_SLOTS = {term: slot for slot, term in enumerate(FurtherTerm, 1)}
_ANY_TERM, _NO_PRICE, _SLOT_BITS = 0, len(FurtherTerm) + 1, 3
_SURE = 30.0  # log-odds

Doubts = Mapping[Mention, float]
Answers = dict[tuple[int, FurtherTerm], Question]
"""For a claim's place and a term the question whose figure that is."""


def figure_keys(question: Question) -> Ints:
    """The weights that count for all claims of a question: each term has its own."""
    return _keys(question.traits, _SLOTS[question.quantity.may_be])


def owner_keys(question: Question, owner: int) -> Ints:
    """The weights that count for one claim. Who is spoken of is the same for all terms, so they share some."""
    traits = np.array(question.owners[owner], np.int64)
    return np.concatenate([_keys(traits, _SLOTS[question.quantity.may_be]), _keys(traits, _ANY_TERM)])


def no_price_keys(traits: Ints | Features) -> Ints:
    """The weights that count for a sum being no price."""
    return _keys(traits, _NO_PRICE)


def _keys(traits: Ints | Features, slot: int) -> Ints:
    return np.asarray(traits, np.int64) << _SLOT_BITS | slot


@dataclass(frozen=True, slots=True)
class TermModel:
    """Answers by the weights of a `linear` model."""

    linear: LinearModel

    def doubts(self, figures: Figures) -> Doubts:
        """For each sum of a text, by how much its log-odds of being some claim's price are lowered.

        That is the log of this model's chance that it is a price at all, weighed: a product of experts (Hinton, 2002).
        Years such as "2+1", which only look like a sum, are beyond any doubt.
        """
        judged = [(figures.all[at], self.odds_of_no_price(figures.traits(at))) for at in figures.possible_fees()]
        judged += ((figure, math.inf) for figure in figures.all if figure.may_be is not FurtherTerm.WAGE)
        odds_at = {character: odds for figure, odds in judged for character in range(figure.start, figure.end)}
        sums = (one for one in figures.trace.mentions if isinstance(one.value, Money) and one.start in odds_at)
        return {one: _WEIGHT * float(np.logaddexp(0, odds_at[one.start])) for one in sums}

    def odds_of_no_price(self, traits: Ints) -> float:
        """The log-odds that a sum with these traits is no price of any deal that its text tells."""
        return self.linear.score(no_price_keys(traits))

    def answers(self, questions: Iterable[Question]) -> Answers:
        """Each figure that is likely enough a term goes to its likeliest claim, which keeps the surest of each term."""
        likely = []
        for question in questions:
            common = self.linear.score(figure_keys(question))
            scores = np.array([common + self.linear.score(owner_keys(question, owner)) for owner in question.owners])
            odds = np.exp(scores.clip(-_SURE, _SURE))
            chances = odds / (1 + odds.sum())
            if chances.max() >= _LIKELY:
                likely.append((chances.max(), list(question.owners)[chances.argmax()], question))
        likely.sort(key=lambda one: one[0])
        return {(owner, question.quantity.may_be): question for _, owner, question in likely}
