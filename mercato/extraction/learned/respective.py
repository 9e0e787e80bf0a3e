"""Parallel lists: "Harkin and Marsh join Leeds and Everton respectively". The network can't count."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.terms.term_tools import gap
from mercato.model import Money

_APART = 4  # tokens from one of a list to the next: "Leeds, and to Everton"
_BESIDE = 16  # characters; further away the word is said of other things, such as goals


def of_the_others(trace: Trace) -> dict[Being, set[Mention]]:
    """For each person of such a list the clubs or sums that are not his; nothing where the lists differ in length."""
    found: dict[Being, set[Mention]] = {}
    respectively = any_of(trace.language.words.get("respectively", frozenset()))
    if not respectively.search(trace.text):
        return found
    people: list[Being] = []
    for number, mentions in groupby(trace.mentions, key=lambda mention: mention.sentence):
        named, row = [m for m in mentions if m.hides > m.start], trace.sentences[number].row
        players = (m.value for m in named if isinstance(m.value, Being) and trace.resolver.is_player(m.value))
        people = list(dict.fromkeys(players)) or people  # "The pair are on loan from ..."
        if (word := respectively.search(trace.text, row.start, row.end)) is None:
            continue
        for some in _lists(named):
            if len(some) == len(people) and gap((some[0].start, some[-1].end), word.span()) <= _BESIDE:
                for being, his in zip(people, some, strict=True):
                    found.setdefault(being, set()).update(other for other in some if other.value != his.value)
    return found


def _lists(named: Sequence[Mention]) -> Iterator[list[Mention]]:
    """The runs of clubs, and those of sums."""
    for sort, alike in groupby((m for m in named if m.value is not None), key=lambda mention: type(mention.value)):
        runs: list[list[Mention]] = []
        for mention in alike if sort in (ClubName, Money) else ():
            if not runs or mention.place - runs[-1][-1].place > _APART:
                runs.append([])
            runs[-1].append(mention)
        yield from runs
