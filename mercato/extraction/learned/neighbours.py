"""Where a person or a club is named around a place: what tells the linear models whose a figure or a clause is."""

from bisect import bisect, bisect_left
from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

from mercato.extraction.learned.inputs.trace import Mention

_MOST_RIVALS = 2
_PLACE = attrgetter("place")


class Neighbour(NamedTuple):
    """A party's nearest mention on one `side`, "before" or "after", and how many rivals stand `between`, up to two."""

    side: str
    mention: Mention
    between: int


def neighbours(own: Sequence[Mention], rivals: Sequence[Mention], place: int) -> Iterator[Neighbour]:
    """Those among a party's `own` mentions of the token at `place`. Both rows are in the order of the text."""
    at = bisect(own, place, key=_PLACE)
    for side, some in (("before", own[max(at - 1, 0) : at]), ("after", own[at : at + 1])):
        for mention in some:
            low, high = sorted((mention.place, place))
            between = bisect_left(rivals, high, key=_PLACE) - bisect(rivals, low, key=_PLACE)
            yield Neighbour(side, mention, min(max(between, 0), _MOST_RIVALS))
