"""Which club is a person's own. The networks weigh that apart from his claims, and may be at odds with themselves."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from mercato.extraction.learned.corrections.odds import LIKELY, Odds
from mercato.extraction.learned.inputs.candidates import Candidate
from mercato.extraction.learned.votes import voice_in
from mercato.extraction.mentions.beings import Being
from mercato.model import ENDS, ClaimKind

# Log-odds, chosen on texts that the networks have not learned from.
_AT_HOME = -1.5
_IMPLIED = -3.0
_AHEAD = 0.7  # of the next club
_NEED_ONE = (ClaimKind.EXIT, ClaimKind.STAY, ClaimKind.CONTRACT)


def home_among(his: dict[int, Candidate], odds: Odds, may_be: Callable[[int], bool]) -> int | None:
    """Of one person's candidates that whose club is his own, if any is. `may_be` is asked of the moves in question."""
    being, voice = next(iter(his.values())).being, voice_in(odds.trace)
    chances = {at: odds.home[at] + voice * being.is_at(one.club) for at, one in his.items() if one.club}
    plain = (at for at, chance in chances.items() if chance >= max(_AT_HOME, odds.claimed[at]) and may_be(at))
    home = max(plain, key=chances.__getitem__, default=None)
    return home if home is not None or being.club else _implied(being, odds, filter(may_be, chances))


def _implied(being: Being, odds: Odds, clubs: Iterable[int]) -> int | None:
    """Who leaves, stays or has a contract has a club: the likeliest by far, unless he is to join that."""
    own = [at for kind in _NEED_ONE for at in odds.likely(being, kind)]
    if not own:
        return None
    free = (at for at in clubs if odds.claimed[at] < LIKELY or any(_is_rather(step, at, odds) for step in own))
    ranked = sorted(free, key=odds.home.__getitem__, reverse=True)
    least = max([_IMPLIED, *(odds.home[at] + _AHEAD for at in ranked[1:2])])
    return ranked[0] if ranked and odds.home[ranked[0]] > least else None


def _is_rather(step: int, move: int, odds: Odds) -> bool:
    """Whether an exit or a stay is a likelier reading of the same news as a move.

    They are two news where one is on and the other off ("renews despite an offer from Leeds"), or somebody is to join.
    """
    if odds.candidates.all[step].kind is ClaimKind.CONTRACT or odds.claimed[step] <= odds.claimed[move]:
        return False
    is_alike = (odds.stage(step) in ENDS) == (odds.stage(move) in ENDS)
    return is_alike and not any(event.frame == "join" for event in odds.trace.events)
