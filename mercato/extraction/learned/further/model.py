"""Whose term a figure is, if anybody's: a conditional logit (McFadden, 1974) over the claims near it and "nobody".

Before any claim is made, a logistic regression over the same traits tells which sums are pay and no price.
"""

from collections.abc import Iterable
from dataclasses import dataclass

import numpy as np

from mercato.extraction.learned.further.figures import Figures
from mercato.extraction.learned.further.quantities import FurtherTerm
from mercato.extraction.learned.further.questions import Question
from mercato.extraction.learned.inputs.features import Features
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.linear import LinearModel

TERMS_FILE = "terms.npz"
_LIKELY = 0.35  # chance from which a term is told; chosen on reports kept aside in training, for four right in five
_SURELY_PAY = 0.85  # log-odds, seven in ten: the networks are overruled, and a lost fee is worse than a stray one
_SLOTS = {term: slot for slot, term in enumerate(FurtherTerm, 1)}
_ANY_TERM, _PAY, _SLOT_BITS = 0, len(FurtherTerm) + 1, 3
_SURE = 30.0  # log-odds

Answers = dict[tuple[int, FurtherTerm], Question]
"""For a claim's place and a term the question whose figure that is."""


def figure_keys(question: Question) -> Ints:
    """The weights that count for all claims of a question: each term has its own."""
    return _keys(question.traits, _SLOTS[question.quantity.may_be])


def owner_keys(question: Question, owner: int) -> Ints:
    """The weights that count for one claim. Who is spoken of is the same for all terms, so they share some."""
    traits = np.array(question.owners[owner], np.int64)
    return np.concatenate([_keys(traits, _SLOTS[question.quantity.may_be]), _keys(traits, _ANY_TERM)])


def pay_keys(traits: Ints | Features) -> Ints:
    """The weights that count for a sum being pay, or anything else that no club gets for a player."""
    return _keys(traits, _PAY)


def _keys(traits: Ints | Features, slot: int) -> Ints:
    return np.asarray(traits, np.int64) << _SLOT_BITS | slot


@dataclass(frozen=True, slots=True)
class TermModel:
    """Answers by the weights of a `linear` model."""

    linear: LinearModel

    def no_prices(self, figures: Figures) -> set[int]:
        """The characters of what only looks like a price: sums that are taken for pay, and years such as "2+1"."""
        pay = (figures.all[at] for at in figures.possible_fees() if self.is_pay(figures.traits(at)))
        others = (figure for figure in figures.all if figure.may_be is not FurtherTerm.WAGE)
        return {place for figure in (*pay, *others) for place in range(figure.start, figure.end)}

    def is_pay(self, traits: Ints) -> bool:
        """Whether a sum with these traits is taken for pay."""
        return self.linear.score(pay_keys(traits)) > _SURELY_PAY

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
