"""Whether some words tell what is so now, of the parties in hand: their factuality (Saurí and Pustejovsky, 2009).

A wording overrules the networks, and knows nothing of the words around it. Those that take it back are in a
language's `factuality.yaml`. In doubt it is void, and the networks decide.
"""

import re
from collections.abc import Iterator
from functools import cached_property, lru_cache
from typing import NamedTuple

from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.tenses import tenses_of
from mercato.extraction.grammar.word_lists import any_like, any_of
from mercato.extraction.grammar.word_tables import load_word_lists
from mercato.extraction.learned.inputs.trace import Reading, Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import CLAUSE_MARKS

_GOVERNED = 3  # words from a verb to what it governs: "failed to secure an option"
_BEHIND = 4  # words from a step to its time or place behind it
_FRONTED = 7  # characters before a time that opens its sentence: "In the "


class Cues(NamedTuple):
    """The entries of `factuality.yaml`."""

    bygone: re.Pattern[str]
    now: re.Pattern[str]
    unreal: re.Pattern[str]
    third_parties: re.Pattern[str]
    side_matters: re.Pattern[str]
    limits: re.Pattern[str]
    deductions: re.Pattern[str]


@lru_cache(maxsize=16)
def cues_of(code: str) -> Cues:
    """Those of a language; what it leaves out is never found. Raises DataFileError where its table is wrong."""
    table = load_word_lists(code, "factuality", Cues._fields)
    return Cues(*(any_like(frozenset(table.get(name, ()))) for name in Cues._fields))


class Factuality:
    """Of the words from the character `start` to `end` in a sentence."""

    def __init__(self, trace: Trace, sentence: Reading, start: int, end: int) -> None:
        self._trace, self._text, self._words = trace, trace.text, trace.language.words
        self._sentence, self._row, self._start, self._end = sentence, sentence.row, start, end
        self._cues = cues_of(trace.language.code)

    def is_news(self) -> bool:
        """Whether nothing speaks against it, not even a past year anywhere before them."""
        follows_year = any(year < self._start for year in self._past_years)
        return not (follows_year or self._is_supposed() or self.is_unreal() or self.is_bygone())

    def _is_supposed(self) -> bool:
        """Whether they stand in a condition, or behind "unclear whether"."""
        clauses = (m.value for m in self._trace.among(self._row.start, self._row.end) if isinstance(m.value, Clause))
        if any(one.span[0] < self._start < one.span[1] for one in clauses if not (one.is_aim or one.recalled_by)):
            return True
        doubting = any_of(self._words.get("doubting", frozenset()))
        return bool(doubting.search(self._text, self._row.start, self._start))

    def is_unreal(self) -> bool:
        """Whether they stand behind "had hoped to", "refuse to"."""
        return any(self._governors(self._cues.unreal))

    def is_bygone(self) -> bool:
        """Whether they are background, by a time that is gone by.

        A text that opens with last summer has no other news: "Leeds wanted him last summer, but he chose Hull".
        """
        years = self._past_years
        if any(year < self._start and "," not in self._text[year : self._start] for year in years):
            return True
        # "last season's top scorer" dates nothing.
        cues = (cue for cue in self._found(self._cues.bygone) if not self._text.startswith(("'", "’"), cue.end()))
        return any(map(self._are_dated_by, (*years, *(cue.start() for cue in cues), *self._fronted_times())))

    def is_of_a_side_matter(self) -> bool:
        """ "his squad number is yet to be announced"; but "number nine Harkin" is a man."""
        gaps = (self._trace.among(start, self._start + 1) for start in self._governors(self._cues.side_matters))
        return any(not any(isinstance(one.value, Being) for one in gap) for gap in gaps)

    def has_third_party(self) -> bool:
        """Whether they are said of a suitor without a name: "an English club", "a bid from Turkey"."""
        countries = (item.start for item in self._row.items if item.kind is ItemKind.COUNTRY)
        people = self._sentence.nodes.people  # "the England winger"
        abroad = (country for country in countries if not any(one.start <= country < one.end for one in people))
        return any(map(self._is_beside, (*abroad, *(cue.start() for cue in self._found(self._cues.third_parties)))))

    def is_limited(self) -> bool:
        """Whether their sentence sets a sum, a month or a proviso: "not above 20m", "not unless he asks"."""
        has_figure = any(item.kind in (ItemKind.MONEY, ItemKind.DATE) for item in self._row.items)
        return has_figure or any(self._found(self._cues.limits))

    def has_deduction(self) -> bool:
        """Whether their sentence tells a fee from a share of it: "20m, of which they must pass on a tenth"."""
        return any(self._found(self._cues.deductions))

    def _found(self, cues: re.Pattern[str]) -> Iterator[re.Match[str]]:
        return cues.finditer(self._text, self._row.start, self._row.end)

    def _governors(self, cues: re.Pattern[str]) -> Iterator[int]:
        """The ends of those that stand just before them in their clause."""
        joints = any_of(self._words["contrasts"] | self._words["conjunctions"])
        for cue in cues.finditer(self._text, self._row.start, self._start):
            gap = self._text[cue.end() : self._start]
            if len(gap.split()) <= _GOVERNED and CLAUSE_MARKS.isdisjoint(gap) and not joints.search(gap):
                yield cue.end()

    def _is_beside(self, at: int) -> bool:
        """Whether a character is in their clause, or in the one that they answer with "but"."""
        gap = self._text[self._end : at] if at >= self._start else self._text[at : self._start]
        if any_of(self._words["conjunctions"] | self._words["relatives"]).search(gap):
            return False
        if at >= self._start:
            return len(gap.split()) <= _BEHIND and "," not in gap.rstrip(", ")
        answers = any_of(self._words["contrasts"]).search(self._text, at, self._end)
        return gap.count(",") <= (1 if answers or at - self._row.start <= _FRONTED else 0)

    @cached_property
    def _past_years(self) -> list[int]:
        day, mentions = self._trace.resolver.day, self._trace.among(self._row.start, self._row.end)
        return [one.start for one in mentions if day and isinstance(one.value, str) and one.value[:4] < str(day.year)]

    def _fronted_times(self) -> Iterator[int]:
        """ "In July the talks came to nothing": a month or a season opens a sentence in the past tense."""
        months = (item.start for item in self._row.items if item.kind is ItemKind.DATE)
        seasons = (mark.start for mark in self._sentence.marks if mark.entry.category == "seasons")
        if (first := min((*months, *seasons), default=self._row.end)) - self._row.start <= _FRONTED:
            stretches = tenses_of(self._trace.language.code).stretches(self._text, self._row.start, self._row.end)
            if not any(stretch.present for stretch in stretches) and any(stretch.past for stretch in stretches):
                yield first

    def _are_dated_by(self, time: int) -> bool:
        if not self._is_beside(time) or self._cues.now.search(self._text, self._row.start, max(time, self._end)):
            return False
        is_in_aside = any_of(self._words["relatives"]).search(self._text, self._row.start, time)
        return time >= self._start or bool(is_in_aside) or self._sentence is not self._trace.sentences[0]
