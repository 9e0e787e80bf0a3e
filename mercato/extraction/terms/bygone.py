"""The fee and the form of an earlier move, told beside today's: "arrivato nel 2021 per 85 milioni"."""

from datetime import date
from itertools import takewhile

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.phrases.nodes import CLAUSE_MARKS, Mark
from mercato.extraction.terms.scene import times_of

_REACH = 12  # words on either side
_WINTER = 2  # the month in which its window is over
_OPENING = 4  # words of a time that opens a sentence, with its comma
_NAMES = frozenset({ItemKind.PERSON, ItemKind.CLUB})
_OWNED = frozenset({"'s", "<person>"})


def is_bygone(start: int, items: list[Item], marks: list[Mark], language: Language, day: date | None) -> bool:
    """Whether the clause of the words at the character `start` tells of an arrival in a year before `day`.

    Or of a refusal that is told in passing: one that names the player or both clubs is a claim, and the sum its own.
    """
    words = language.words
    arrivals, refusals = words.get("arrivals", frozenset()), words.get("refusals", frozenset())
    if day is None or not any(item.key in arrivals or item.key in refusals for item in items):
        return False  # asked of every sum: most sentences end here
    at = next((at for at, item in enumerate(items) if item.start >= start), 0)
    ends = CLAUSE_MARKS.union("()", words["conjunctions"], words["relatives"], words["background"])

    def goes_on(item: Item) -> bool:
        return item.key not in ends and item.kind not in (ItemKind.MONEY, ItemKind.NUMBER)

    before = [*takewhile(goes_on, reversed(items[max(at - _REACH, 0) : at]))]
    clause = [*reversed(before), items[at], *takewhile(goes_on, items[at + 1 : at + 1 + _REACH])]
    is_arrival = not arrivals.isdisjoint(item.key for item in clause)
    named = [item.kind for item in clause if item.kind in _NAMES]
    if not is_arrival and (refusals.isdisjoint(item.key for item in clause) or named not in ([], [ItemKind.CLUB])):
        return False
    opening = [] if is_arrival else items[: at - len(before)]
    if 1 < len(opening) <= _OPENING and opening[-1].key == "," and _NAMES.isdisjoint(item.kind for item in opening):
        clause = [*opening, *clause]  # "Last summer, they refused"; but "Signed in 2023, he will cost" tells of today
    # In January an offer of the autumn is still news.
    recent = str(day.year if is_arrival or day.month > _WINTER else f"{day.year - 1}-10")
    own = [mark for mark in marks if clause[0].start <= mark.start < clause[-1].end]
    past = (t for t in times_of(clause, own, day, behind=False) if t.past and (t.value or "") < recent)
    # "last season's top scorer" and "2023 signing X" describe somebody, and date nothing.
    return any(_OWNED.isdisjoint([item.key for item in clause if item.start >= time.end][:2]) for time in past)
