"""Fit the model of further terms on labelled texts, and say by stories kept aside how well it reads."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from mercato.errors import Misused
from mercato.evaluation.logit import FEWEST, Choice, fit_logit
from mercato.evaluation.scoring import Match
from mercato.evaluation.term_labels import LabelledText, Values, is_right
from mercato.extraction import RuleReader
from mercato.extraction.learned import Judge, Proposal
from mercato.extraction.learned.further.figures import Figures
from mercato.extraction.learned.further.model import TermModel, figure_keys, no_price_keys, owner_keys
from mercato.extraction.learned.further.quantities import FurtherTerm
from mercato.extraction.learned.further.questions import Question
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.inputs.wordings import wordings_of
from mercato.extraction.learned.linear import LinearModel

NO_PRICE = "no price"
"""Among the figures of a fit, beside the terms: the sums that are rather taken for no price than for one."""
_ASIDE = 5  # one story in so many is kept aside for the figures

Shown = Callable[[str, Sequence[LabelledText]], Iterable[LabelledText]]
"""Passes on the texts of a named pass, and may show how far it has come."""


@dataclass(frozen=True, slots=True)
class FittedTerms:
    """A model fitted on all texts, and how one did on the stories that were kept aside from it."""

    model: LinearModel
    aside: Mapping[str, Match]


class _Sum(NamedTuple):
    story: str
    traits: Ints
    is_no_price: bool


class _Example(NamedTuple):
    """The questions on a text, and the terms that its claims should have."""

    story: str
    questions: Sequence[Question]
    wanted: Mapping[int, Values]

    def is_answer(self, question: Question, owner: int) -> bool:
        """Whether a figure has the value of a claim's term; where that is told twice, both are."""
        return is_right(question.quantity.number, self.wanted.get(owner, {}).get(question.quantity.may_be))


def fit_terms(texts: Sequence[LabelledText], reader: RuleReader, shown: Shown) -> FittedTerms:
    """Fits which sums are no price, and then, on the claims that follow from that, whose term each figure is.

    The same texts give the same model. Raises Misused where the reader has no networks, or the labels teach nothing.
    """
    if reader.judge is None:
        raise Misused("Terms are learned beside the networks, and those are switched off. Unset MERCATO_NETWORK.")
    kept = set(sorted({text.story for text in texts})[1::_ASIDE])
    sums = list(_sums(shown("sums", texts), reader))
    prices = TermModel(_fitted(_of_sums(one for one in sums if one.story not in kept)))
    judge = Judge(reader.judge.ensemble, reader.judge.record, prices)
    examples = list(_examples(shown("terms", [text for text in texts if text.terms]), reader, judge))
    owners = TermModel(_fitted(_of_examples(one for one in examples if one.story not in kept)))
    aside = {
        term.value: _match(_verdicts(owners, term, [e for e in examples if e.story in kept])) for term in FurtherTerm
    }
    told = ((one.is_no_price, prices.odds_of_no_price(one.traits) > 0) for one in sums if one.story in kept)
    aside[NO_PRICE] = _match((is_no_price and is_told, is_told, is_no_price) for is_no_price, is_told in told)
    return FittedTerms(_fitted(_of_sums(sums)) | _fitted(_of_examples(examples)), aside)


def _sums(texts: Iterable[LabelledText], reader: RuleReader) -> Iterator[_Sum]:
    """The sums that the network may take for a price, where a label tells whether they are one."""
    for text in texts:
        if (trace := reader.proposed(text.document)[1]) is not None:
            figures = Figures(trace, wordings_of(trace))
            for at in figures.possible_fees():
                if (money := figures.all[at].money) and (is_no_price := text.is_no_price(money)) is not None:
                    yield _Sum(text.story, figures.traits(at), is_no_price)


def _examples(texts: Iterable[LabelledText], reader: RuleReader, judge: Judge) -> Iterator[_Example]:
    for text in texts:
        proposed, trace = reader.proposed(text.document)
        if trace is not None:
            claims, questions = judge.asked(Proposal(replace(text.document, text=trace.text), trace, proposed))
            yield _Example(text.story, questions, text.wanted(claims))


def _of_sums(sums: Iterable[_Sum]) -> list[Choice]:
    return [Choice(no_price_keys(one.traits), [no_price_keys(())], [one.is_no_price]) for one in sums]


def _of_examples(examples: Iterable[_Example]) -> list[Choice]:
    return [
        Choice(figure_keys(q), [owner_keys(q, at) for at in q.owners], [example.is_answer(q, at) for at in q.owners])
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


def _fitted(choices: Sequence[Choice]) -> LinearModel:
    if sum(sum(choice.right) for choice in choices) < FEWEST:
        raise Misused("These texts have too few labelled wages and terms on claims that are found. Give more labels.")
    return fit_logit(choices)
