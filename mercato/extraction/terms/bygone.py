"""The fee and the form of an earlier move, told beside today's: "arrivato nel 2021 per 85 milioni"."""

from __future__ import annotations

from datetime import date
from itertools import takewhile

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.phrases.nodes import CLAUSE_MARKS, Mark
from mercato.extraction.terms.scene import times_of

_REACH = 12  # words on either side
_OWNED = frozenset({"'s", "<person>"})


def is_bygone(start: int, items: list[Item], marks: list[Mark], language: Language, day: date | None) -> bool:
    """Whether the clause of the words at the character `start` tells of an arrival in a year before `day`."""
    words = language.words
    arrivals = words.get("arrivals", frozenset())
    if day is None or arrivals.isdisjoint(item.key for item in items):  # asked of every sum: most sentences end here
        return False
    at = next((at for at, item in enumerate(items) if item.start >= start), 0)
    ends = CLAUSE_MARKS.union("()", words["conjunctions"], words["relatives"], words["background"])

    def goes_on(item: Item) -> bool:
        return item.key not in ends and item.kind not in (ItemKind.MONEY, ItemKind.NUMBER)

    before = [*takewhile(goes_on, reversed(items[max(at - _REACH, 0) : at]))]
    clause = [*reversed(before), items[at], *takewhile(goes_on, items[at + 1 : at + 1 + _REACH])]
    if arrivals.isdisjoint(item.key for item in clause):
        return False
    own = [mark for mark in marks if clause[0].start <= mark.start < clause[-1].end]
    past = (t for t in times_of(clause, own, day, behind=False) if t.past and (t.value or "")[:4] < str(day.year))
    # "last season's top scorer" and "2023 signing X" describe somebody, and date nothing.
    return any(_OWNED.isdisjoint([item.key for item in clause if item.start >= time.end][:2]) for time in past)
