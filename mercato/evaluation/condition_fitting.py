"""Fit the model of conditions on annotated texts, and say by those kept aside how well it reads."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

import numpy as np

from mercato.engines.batches import Pace, in_batches, usual_workers
from mercato.errors import Misused
from mercato.evaluation.corpus import CONDITION_WORDS, rationales
from mercato.evaluation.logit import FEWEST, Choice, Floats, fit_logit
from mercato.evaluation.matching import same_claim
from mercato.evaluation.runner import Annotated, GoldSet
from mercato.evaluation.scoring import Match
from mercato.evaluation.suppositions import is_one_sentence, with_supposition
from mercato.evaluation.training import is_kept_aside
from mercato.extraction import RuleReader
from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.learned import Judge, Proposal
from mercato.extraction.learned.hanging import Option, Zone, chosen
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.linear import LinearModel, zones_of
from mercato.model.schema import claim_to_schema

_WORDS = 0.3  # how large a word's weight is expected to be, against a trait's
_MEETS = 0.4  # share of the shorter that a clause and a quotation of it have in common, at least
_SUPPOSED = 3  # one text in so many is read once more, with an "if" that is no condition


@dataclass(frozen=True, slots=True)
class FittedConditions:
    """A model fitted on all texts; on those kept aside from one, the networks' figures `alone` and `with` it."""

    model: LinearModel
    aside: dict[str, Match]


class Example(NamedTuple):
    """A claim that is found: its options, whether each is right, and whether it has a condition at all."""

    text: str
    options: Sequence[Option]
    right: Sequence[bool]
    hangs: bool


def lessons(sets: Sequence[GoldSet]) -> list[Annotated]:
    """The texts to fit on: all, and some of those that are not kept aside with a supposition in them.

    Every lone sentence gets one: behind it an "if" misleads most.
    """
    texts = [text for some in sets for text in some.texts()]
    taken = (one for at, one in enumerate(texts) if at % _SUPPOSED == 0 or is_one_sentence(one.document.text))
    varied = (with_supposition(one) for one in taken if not is_kept_aside(one.id))
    return texts + [text for text, _ in filter(None, varied)]


def fit_conditions(texts: Iterable[Annotated], reader: RuleReader, step: Callable[[], None]) -> FittedConditions:
    """Fits which clause a claim hangs on. `step` is called for each text. The same texts give the same model.

    Raises Misused where the reader has no networks, or the texts teach nothing.
    """
    examples = list(examples_of(texts, reader, step))
    aside = [one for one in examples if is_kept_aside(one.text)]
    model = _fitted(one for one in examples if not is_kept_aside(one.text))
    return FittedConditions(_fitted(examples), {"alone": judged(aside, None), "with the model": judged(aside, model)})


def examples_of(texts: Iterable[Annotated], reader: RuleReader, step: Callable[[], None]) -> Iterator[Example]:
    """One for each annotated move, exit and stay that is found in a text with a condition or the like."""
    if reader.judge is None:
        raise Misused("Conditions are learned beside the networks, and those are switched off. Unset MERCATO_NETWORK.")
    judge = Judge(reader.judge.ensemble, reader.judge.record)

    def work(batch: list[Annotated]) -> list[list[Example]]:
        return [list(_examples(text, reader, judge)) for text in batch]

    for _, found in in_batches(work, texts, lambda text: len(text.document.text), Pace(workers=usual_workers())):
        step()
        yield from found


def _examples(text: Annotated, reader: RuleReader, judge: Judge) -> Iterator[Example]:
    text_id, document, gold = text
    proposed, trace = reader.proposed(document) if any(claim["stage"] for claim in gold) else ([], None)
    if trace is None:
        return
    if not (any(isinstance(m.value, Clause) for m in trace.mentions) or any(claim["condition"] for claim in gold)):
        return  # nothing to learn and nothing to miss
    for claim, options in judge.weighed(Proposal(replace(document, text=trace.text), trace, proposed)):
        row = claim_to_schema(claim)
        if wanted := next((one for one in gold if one["stage"] and same_claim(one, row)), None):
            hangs, quoted = bool(wanted["condition"]), rationales(wanted, document.text, CONDITION_WORDS)
            # Where no words are quoted any clause may be the one.
            right = [hangs and (not quoted or _meets(option.clause.span, quoted)) for option in options]
            light = [one._replace(clause=Clause(one.clause.span, [])) for one in options]  # they cross processes
            yield Example(text_id, light, right, hangs)


def _meets(words: Offsets, quoted: Iterable[Offsets]) -> bool:
    """Whether some words are more or less one of the quotations."""
    start, end = words
    return any(min(end, last) - max(start, first) > _MEETS * min(end - start, last - first) for first, last in quoted)


def _fitted(examples: Iterable[Example]) -> LinearModel:
    """A claim whose condition is none of its options teaches nothing."""
    nothing = np.zeros(0, np.int64)
    teaching = (one for one in examples if one.options and any(one.right) is one.hangs)
    choices = [Choice(nothing, [option.keys for option in one.options], one.right) for one in teaching]
    if sum(any(choice.right) for choice in choices) < FEWEST:
        raise Misused("These texts have too few conditions on claims that are found. Give more annotations with `if`.")
    return fit_logit(choices, _scales)


def _scales(keys: Ints) -> Floats:
    return np.where(zones_of(keys) == Zone.TRAIT, 1.0, _WORDS)


def judged(examples: Sequence[Example], model: LinearModel | None) -> Match:
    """How many claims get the right clause, get any, and have a condition."""
    told = [(one, option) for one in examples if (option := chosen(one.options, model))]
    right = sum(is_so for one, it in told for option, is_so in zip(one.options, one.right, strict=True) if option is it)
    return Match(right, len(told), sum(one.hangs for one in examples))
