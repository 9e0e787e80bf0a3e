"""Player or coach? The networks' vote, weighed with the register and with the words of a language's `roles.yaml`.

The networks take a stranger for a player unless a title stands at his name, and whoever coaches today for a coach in
any year. Words are weighed in items only: an article tells them enough, and has many people whom a word may be of.
"""

from collections.abc import Sequence

from mercato.extraction.learned.corrections.odds import SURE, Odds
from mercato.extraction.learned.corrections.parts import Parts
from mercato.extraction.learned.inputs.wordings import Wording, by_name, meets
from mercato.extraction.learned.layers import Scores
from mercato.extraction.learned.votes import VOICE
from mercato.extraction.mentions.beings import Being
from mercato.model import ClaimKind, Role

_WEIGHTS = {"coaching": 3 * SURE, "the_coach": 2 * SURE, "mostly_coaching": SURE}
"""Log-odds for a coach, by entry. None is certain: players are sacked too, and "the coach" may be another man."""


class Roles:
    """Those of the people of one document."""

    def __init__(self, odds: Odds, parts: Parts, wordings: Sequence[Wording], scores: Scores) -> None:
        """The `odds` must have been corrected: who has a move tells whose a title is."""
        self._odds, self._parts, self._coach = odds, parts, scores.coach
        self._worded: dict[Being, float] = {}
        self._said = by_name(wordings if odds.is_item else ())
        found = (one for name in _WEIGHTS for one in self._said[name])
        for wording in (one for one in found if not meets(one.start, one.end, self._said["no_coaching"])):
            for being in wording.every(Being) or self._meant(wording):
                self._worded[being] = max(self._worded.get(being, 0), _WEIGHTS[wording.name])

    def of(self, numbers: list[int]) -> Role:
        """That of the person of these candidates."""
        his = [self._odds.candidates.all[at] for at in numbers]
        being = his[0].being
        if being in self._odds.coaches:
            return Role.COACH
        worded = self._worded.get(being, 0)
        if self._parts.plays(being) or (not worded and self._odds.trace.resolver.is_yet_to_coach(being)):
            return Role.PLAYER
        if self._odds.is_item and being.positions and being.role == Role.PLAYER:
            worded = min(worded, SURE) - SURE  # no more than that: "former defender" is a position too
        votes = sum(one.proposed is not None and one.proposed.role is Role.COACH for one in his)
        return Role.COACH if (self._coach[numbers] + worded).sum() + VOICE * votes > 0 else Role.PLAYER

    def _meant(self, wording: Wording) -> list[Being]:
        """Whom words without a name are of: the one person of the text, but for presidents and agents."""
        people = [one for one in self._odds.candidates.people if one.role != "official"]
        return people if len(people) == 1 and (wording.name != "the_coach" or self._is_his(wording, people[0])) else []

    def _is_his(self, title: Wording, being: Being) -> bool:
        """Not one before his name, nor one who does something to "him". Beside a move it is mostly the suitor's."""
        if self._odds.candidates.mentions[being][0].start > title.start or self._odds.likely(being, ClaimKind.MOVE):
            return False
        return not any(one.sentence == title.sentence and one.start > title.start for one in self._said["of_another"])
