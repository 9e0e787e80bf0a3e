"""Fit which strange names are clubs, by making the register forget some that it knows.

Annotated texts have few clubs that the register lacks, and many that it barely has. Read without those, a text shows
them as strangers, in their own words and places, and the whole register tells where they stand (distant supervision).
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from random import Random
from typing import NamedTuple

import numpy as np

from mercato.engines.batches import Pace, in_batches, usual_workers
from mercato.errors import Misused
from mercato.evaluation.logit import FEWEST, Choice, Floats, fit_logit
from mercato.evaluation.matching import same_club
from mercato.evaluation.network.examples import CLUBS
from mercato.evaluation.runner import Annotated
from mercato.evaluation.scoring import Match
from mercato.evaluation.training import FOLDS, fold
from mercato.extraction import RuleReader
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.learned.clubs import LIKELY, Stretch, Zone, chances
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.linear import LinearModel, zones_of
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.sentences import Sentence
from mercato.register import Register

_RARE = 1 / 750  # share of the texts that tell of a club which is forgotten, at most
_OF_A_NAME = 15  # examples; more would teach the name, and not its company
_TRAITS = 1.5  # how large a trait's weight is expected to be, against a word's


class Example(NamedTuple):
    """A run of capitals: the `name` that it is counted under, the keys of its stretches, and which are a club."""

    name: str
    keys: Sequence[Ints]
    right: Sequence[bool]


@dataclass(frozen=True, slots=True)
class FittedClubs:
    """A model fitted on all `examples`, and how one reads the names that were kept `aside` from it."""

    model: LinearModel
    examples: int
    aside: Match


def fit_clubs(texts: Sequence[Annotated], register: Register, step: Callable[[], None]) -> FittedClubs:
    """`step` is called for each text. The same texts give the same model. Raises Misused where they teach nothing."""
    examples = _some_of_each(examples_of(texts, register, rare_clubs(texts, register), step))
    aside = [one for one in examples if fold(one.name, FOLDS) == 0]
    model = _fitted([one for one in examples if fold(one.name, FOLDS)])
    return FittedClubs(_fitted(examples), len(examples), judged(aside, model))


def rare_clubs(texts: Sequence[Annotated], register: Register) -> frozenset[str]:
    """The ids of the men's clubs that few of the texts tell of, or one."""
    told = Counter(name for text in texts for name in _clubs_of(text))
    clubs = (club for club in register.clubs.values() if club.gender == "m" and not club.national)
    return frozenset(club.id for club in clubs if told[club.name] <= max(_RARE * len(texts), 1))


def without_names(register: Register, ids: Iterable[str]) -> Register:
    """A register that finds these clubs in no text. Their records stay, as people and outlets point to them."""
    nameless = {
        id_: replace(register.clubs[id_], name=id_, official="", names=(), nicknames=(), codes=(), city=(), grounds=())
        for id_ in ids
    }
    return replace(register, clubs=register.clubs | nameless)


def examples_of(
    texts: Iterable[Annotated], register: Register, forgotten: frozenset[str], step: Callable[[], None]
) -> Iterator[Example]:
    """The strange names of the texts, and those that the `forgotten` clubs become."""
    knowing, forgetful = (RuleReader(one, judge=False) for one in (register, without_names(register, forgotten)))

    def work(batch: list[Annotated]) -> list[list[Example]]:
        return [list(_examples(text, knowing, forgetful, forgotten)) for text in batch]

    for _, found in in_batches(work, texts, lambda text: len(text.document.text), Pace(workers=usual_workers())):
        step()
        yield from found


def _examples(
    text: Annotated, knowing: RuleReader, forgetful: RuleReader, forgotten: frozenset[str]
) -> Iterator[Example]:
    if (names := knowing.strange_names(text.document)) is None:
        return
    found = _found(names.rows)
    unknown = (club for club in _clubs_of(text) if not knowing.register.index.lookup(club))
    missed = [club for club in unknown if not any(same_club(club, one.name) for one in found.values())]
    for run in names.runs():
        yield _example(run, [any(same_club(one.name, club) for club in missed) for one in run])
    places = {place for place, one in found.items() if one.club and one.club.id in forgotten and not one.nickname}
    if not places or (names := forgetful.strange_names(text.document)) is None:
        return
    whole = places.intersection(_found(names.rows))
    for run in names.runs():
        right = [(one.start, one.end) in places for one in run]
        # Where the rules find the club all the same, a longer name is wrong.
        if any(right) or any(one.start < end and start < one.end for one in run for start, end in whole):
            yield _example(run, right)


def _example(run: Sequence[Stretch], right: Sequence[bool]) -> Example:
    return Example(run[int(np.argmax(right))].name, [one.keys for one in run], right)


def _found(rows: Iterable[Sentence]) -> dict[Offsets, ClubName]:
    items = (item for row in rows for item in row.items if not item.is_anaphor)
    return {(item.start, item.end): item.value for item in items if isinstance(item.value, ClubName)}


def _clubs_of(text: Annotated) -> set[str]:
    return {claim[field] for claim in text.gold for field in CLUBS if claim.get(field)}


def _some_of_each(examples: Iterable[Example]) -> list[Example]:
    shuffled, seen = list(examples), Counter[str]()
    Random(0).shuffle(shuffled)
    kept = []
    for one in shuffled:
        seen[one.name] += 1
        if seen[one.name] <= _OF_A_NAME:
            kept.append(one)
    return kept


def _fitted(examples: Sequence[Example]) -> LinearModel:
    if sum(any(one.right) for one in examples) < FEWEST:
        raise Misused("These texts have too few small clubs to learn from. Give more annotated texts.")
    return fit_logit([Choice(np.zeros(0, np.int64), one.keys, one.right) for one in examples], _scales)


def _scales(keys: Ints) -> Floats:
    return np.where(zones_of(keys) == Zone.TRAIT, _TRAITS, 1.0)


def judged(examples: Sequence[Example], model: LinearModel) -> Match:
    """In how many runs the right club is found, any is found, and there is one."""
    weighed = ((one, chances(one.keys, model)) for one in examples)
    told = [one.right[int(each.argmax())] for one, each in weighed if each.max() >= LIKELY]
    return Match(sum(told), len(told), sum(any(one.right) for one in examples))
