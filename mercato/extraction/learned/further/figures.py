"""What is known of each figure of a text by itself and its sentence, before any claim is."""

import math
from bisect import bisect
from collections.abc import Iterator, Sequence
from itertools import chain

import numpy as np

from mercato.extraction.grammar.tenses import Stretch, tenses_of
from mercato.extraction.grammar.times import Time
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.further.quantities import Quantity, quantities
from mercato.extraction.learned.inputs.features import named
from mercato.extraction.learned.inputs.layout import Ints, distinct
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.terms.scene import times_of

_ZONES = np.array([
    (0, 1), (-1, 0), (-2, 0), (-4, 0), (-8, 0), (-16, 0), (1, 2), (1, 3), (1, 6), (1, 12), (-3, 4), (-6, 7), (-40, 40),
])  # fmt: skip
"""Stretches of tokens, counted from the figure's, whose words count in any order."""
_ZONE_BITS = 4
_YEARS_AHEAD = (1, 2, 3, 4, 5, 6)
_LIMIT_REACH = 24  # characters from "until the summer of" to its year
_TIME_REACH = 40


class Figures:
    """`all` quantities of a text, and the traits of each."""

    def __init__(self, trace: Trace, wordings: Sequence[Wording]) -> None:
        self.trace = trace
        self.all = quantities(trace, wordings)
        self._starts = [start for start, _ in trace.spans]
        self._traits: dict[int, Ints] = {}
        self._dated: dict[int, tuple[list[Stretch], list[Time]]] = {}

    def token(self, character: int) -> int:
        """The place of the token that a character belongs to."""
        return max(bisect(self._starts, character) - 1, 0)

    def traits(self, at: int) -> Ints:
        """Of the figure at this place among all."""
        if at not in self._traits:
            figure = self.all[at]
            own = {*self._of_figure(figure), *self._of_sentence(figure), *self._of_neighbours(at)}
            self._traits[at] = np.concatenate([self._around(figure), named(*sorted(own))])
        return self._traits[at]

    def tense(self, figure: Quantity) -> tuple[bool, bool]:
        """Whether a figure's clause has a verb of the past, and one of now or later."""
        own = (one for one in self._dating(figure.sentence)[0] if one.start <= figure.start < one.end)
        return next(((bool(one.past), one.present) for one in own), (False, False))

    def possible_fees(self) -> list[int]:
        """The places of the sums that the network may take for a fee or a price."""
        return [at for at, one in enumerate(self.all) if one.money and not one.pay]

    def _bounds(self, sentence: int) -> tuple[int, int]:
        """The place of its first token, and of the one behind its last."""
        return self.trace.ends[sentence - 1] + 1 if sentence else 0, self.trace.ends[sentence] + 1

    def _dating(self, sentence: int) -> tuple[list[Stretch], list[Time]]:
        """Its stretches of one tense, and its times."""
        if sentence not in self._dated:
            trace, reading = self.trace, self.trace.sentences[sentence]
            stretches = tenses_of(trace.language.code).stretches(trace.text, reading.row.start, reading.row.end)
            times = times_of(reading.row.items, reading.marks, trace.resolver.day, behind=False)
            self._dated[sentence] = stretches, times
        return self._dated[sentence]

    def _around(self, figure: Quantity) -> Ints:
        """The words of its sentence as the network is told them, once for each zone that they stand in."""
        tokens, place, (first, last) = self.trace.tokens, self.token(figure.start), self._bounds(figure.sentence)
        own = tokens[first:last]
        features = np.fromiter(chain.from_iterable(own), np.int64)
        apart = np.arange(first - place, last - place).repeat([len(token) for token in own])
        zone, at = np.nonzero((apart >= _ZONES[:, :1]) & (apart < _ZONES[:, 1:]))
        return distinct(features[at] << _ZONE_BITS | (zone + 1))

    def _of_figure(self, figure: Quantity) -> Iterator[str]:
        """Its size, and what the tables make of it."""
        day = self.trace.resolver.day
        yield "figure"
        if money := figure.money:
            yield f"pay {figure.pay}"
            yield f"money {money.kind} {money.low < money.high}"
            yield f"size {round(2 * math.log10(max(money.low, 1)))} {figure.pay}"
        elif figure.date:
            yield f"years ahead {day and bisect(_YEARS_AHEAD, figure.number - day.year)}"
        else:
            yield f"number {figure.number}"

    def _of_sentence(self, figure: Quantity) -> Iterator[str]:
        """The phrases, steps and times that the rules have found in it."""
        trace = self.trace
        reading = trace.sentences[figure.sentence]
        yield f"block {reading.row.kind.value}"
        for mark in reading.marks:
            yield f"sentence has {mark.entry.category}"
            if mark.start < figure.end and figure.start < mark.end:
                yield f"inside {mark.entry.category}"
        yield from (f"sentence has {event.frame} {event.background}" for event in reading.events)
        yield f"tense {self.tense(figure)}"
        limit, since = any_of(trace.language.words["until_words"]), max(reading.row.start, figure.start - _LIMIT_REACH)
        yield f"is a limit {limit.search(trace.text, since, figure.end) is not None}"
        for time in self._dating(figure.sentence)[1]:
            yield f"time {time.past} {time.start < figure.start} {abs(time.start - figure.start) <= _TIME_REACH}"

    def _of_neighbours(self, at: int) -> Iterator[str]:
        """Terms come in company: "four years at 1.5 million", "from 2 million to 3"."""
        figure = self.all[at]
        for side, some in (("before", self.all[max(at - 1, 0) : at]), ("after", self.all[at + 1 : at + 2])):
            for other in (other for other in some if abs(other.sentence - figure.sentence) <= 1):
                yield f"{side} {other.may_be} {other.sentence == figure.sentence}"
                if other.may_be is figure.may_be:
                    yield f"{side} greater {other.number > figure.number} {bool(other.pay)}"
