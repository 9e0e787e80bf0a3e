"""When the condition of a move is met: one rule for chains and forecasts, which each bring what they know."""

from collections.abc import Collection, Iterable
from datetime import datetime
from typing import NamedTuple

from mercato.model import SETTLED, ClaimKind, Condition, Stage, rung
from mercato.model.folding import fold
from mercato.model.rumours import ConditionLink
from mercato.rumours.names import words_in


class Awaited(NamedTuple):
    """What a condition waits for: somebody's arrival at a club, else his leaving his own; and whether it is to be."""

    is_arrival: bool
    is_wanted: bool

    def is_met(self, happened: bool) -> bool:
        """Whether the condition holds, once that has happened or is off."""
        return happened is self.is_wanted


def awaited(
    said: Condition | ConditionLink, *, home: str | None, to: str | None, club: str, sellers: Collection[str]
) -> Awaited:
    """What a deal of `club` with one of `sellers` waits for; `home` and `to` are the keys of the condition's clubs.

    Where a club's own player goes is all one to it, but for an exchange; of anybody else the destination is the point.
    """
    whereto = to is not None and (home != club or to == club or to in sellers)
    is_arrival = said.kind is ClaimKind.MOVE and (said.negated or whereto)
    return Awaited(is_arrival, (said.kind in (ClaimKind.EXIT, ClaimKind.MOVE)) is not said.negated)


def stay_holds(stage: Stage | None, since: datetime, away: Iterable[tuple[Stage | None, datetime]]) -> bool:
    """Whether a new contract rules out his leaving: it is agreed, and no step `away` since is a bid or more."""
    return stage in SETTLED and not any(rung(step) >= rung(Stage.BID) and at > since for step, at in away)


def asks_for_a_sale(said: ConditionLink) -> bool:
    """Whether its words are of a club that has to sell, not of a place that falls vacant."""
    words = fold(said.text).split()
    return not (words_in("selling.txt").isdisjoint(words) or words_in("having_to.txt").isdisjoint(words))
