"""Past times that stand near a step and date something else: "have signed Harkin, who won the cup in 2021".

Taken for the step's own, such a time would make an old career fact of today's news.
"""

from collections.abc import Sequence
from datetime import date

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.phrases.nodes import PARTIES, Node, NodeKind, aside_around

_ADVERBIAL = 12  # characters from a comma to a time that stands by itself: ", back in 2021,"
_AUXILIARY_REACH = 3  # nodes: "have now officially signed"


class OtherTimes:
    """Tells them in one language, on the day of publication."""

    def __init__(self, day: date | None, language: Language) -> None:
        self._day = day
        self._perfect: frozenset[str] = language.words.get("present_perfect", frozenset())

    def holds(self, nodes: Sequence[Node], step: Offsets, start: int, written: str | None) -> bool:
        """Whether the time at the character `start` is not the step's; `written` is its `Figure.date`, if any."""
        year = int(written[:4]) + ("/" in written) if written and written[0].isdigit() else None  # of a season's end
        if year is not None and self._is_perfect(nodes, step):
            return True
        if _is_set_off(nodes, step, start):
            return True
        # "joined after scoring 20 goals in 2019" lies behind all the same; after last season's goals it may be news.
        is_recent = year is None or (self._day is not None and year >= self._day.year - 1)
        return is_recent and any(node.has("background") for node in nodes if step[1] <= node.start < start)

    def _is_perfect(self, nodes: Sequence[Node], step: Offsets) -> bool:
        """A present perfect takes no past year, where the language has a simple past for that."""
        before = [node for node in nodes if node.end <= step[0]][-_AUXILIARY_REACH:]
        at = len(before) - 1
        while at >= 0 and before[at].kind in (NodeKind.WORD, NodeKind.EVENT):  # not "has impressed since joining"
            at -= 1
        is_infinitive = at > 0 and before[at - 1].has("prep")  # "is thought to have joined"
        return at >= 0 and before[at].key in self._perfect and not is_infinitive


def _is_set_off(nodes: Sequence[Node], step: Offsets, start: int) -> bool:
    """Whether a time stands in a relative clause or an apposition of a name, and the step outside that."""
    aside = aside_around(nodes, start)
    if aside is None or aside.start <= step[0] < aside.nodes[-1].end:
        return False
    is_early = start - aside.start <= _ADVERBIAL
    if aside.opens_with("relatives") or (is_early and aside.opens_with("articles")):  # "der 2021 Meister wurde"
        return True
    return aside.before.kind in PARTIES and not (is_early or aside.opens_with("prep", "conjunctions"))
