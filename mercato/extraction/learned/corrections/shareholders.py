"""A former club that has a share in the fee, by a sell-on clause or for having trained the player.

The networks give a part in the deal to nearly every club of a short text. The words are in `shareholders.yaml`.
"""

import math
from collections import defaultdict
from collections.abc import Iterator, Sequence

from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.corrections.odds import COURTING, LIKELY, TOLD, Odds
from mercato.extraction.learned.inputs.wordings import Wording, by_name, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.steps.event import Event
from mercato.model import ClaimKind, Money, Stage

_IN_QUESTION = -2.5  # log-odds of a move that the networks doubt because they have another buyer in mind


def settle_shareholders(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds in place. Money alone tells nothing: it is had for sales, and spent."""
    said = by_name(wordings)
    if said["buy_backs"] or not (said["stakes"] or said["old_rights"]):
        return
    paid: dict[str, list[Wording]] = defaultdict(list)
    for wording in said["paid"]:
        is_bought = wording.first(Being) and wording.first(Money)  # "get X for 20m"
        if not is_bought and (club := wording.first(ClubName)):
            paid[club.key].append(wording)
    if being := _sold(odds):
        for key, its in paid.items():
            _Payee(odds, being, odds.candidates.clubs[key], said).settle(its)


def _sold(odds: Odds) -> Being | None:
    """For whom a club is paid: the only one who may move."""
    people = odds.candidates.people
    moving = [one for one in people if odds.has_step(one)]
    moving = moving or [one for one in people if any(odds.claimed[at] >= _IN_QUESTION for at in odds.clubs(one))]
    return moving[0] if len(moving) == 1 else None


class _Payee:
    """A club that gets money when somebody moves: his seller, or one with a share."""

    def __init__(self, odds: Odds, being: Being, club: ClubName, said: dict[str, list[Wording]]) -> None:
        self._odds, self._being, self._club, self._said = odds, being, club, said
        self._at = odds.find(being, ClaimKind.MOVE, club)
        others = [at for at in odds.clubs(being) if at != self._at]
        sellers = [at for at in others if odds.home[at] >= max(LIKELY, odds.claimed[at])]
        self._seller = max(sellers, key=odds.home.__getitem__, default=None)
        self._buyers = [at for at in others if at not in sellers and odds.claimed[at] >= _IN_QUESTION]

    def settle(self, paid: Sequence[Wording]) -> None:
        """It has a share where another club buys him and a third sells; then what it gets is not the fee."""
        odds, at = self._odds, self._at
        if at is None or not self._buyers or not self._looks_on(at, paid):
            return
        buyer = max(self._buyers, key=odds.claimed.__getitem__)
        if odds.stage(buyer) is Stage.WITHDRAWN and odds.claimed[at] >= LIKELY:
            return  # it is glad to have won the race
        odds.claimed[at], odds.claimed[buyer] = -math.inf, max(odds.claimed[buyer], TOLD)
        odds.disown(at)
        takings = (one for one in self._said["takings"] if meets(one.start, one.end, paid))
        odds.shares.update(named for one in takings for named in one.named if isinstance(named.value, Money))

    def _looks_on(self, at: int, paid: Sequence[Wording]) -> bool:
        """Without a likelier seller only an old right shows that: a seller keeps a share for the future."""
        odds = self._odds
        if odds.trace.resolver.was_at(self._being, self._club) or self._wants_him(paid):
            return False
        if self._seller is not None and odds.home[self._seller] >= odds.home[at]:
            return True
        if self._seller is None and (not odds.is_only_in(self._club, paid) or self._sells_him(paid)):
            return False
        rights = self._said["old_rights"]
        return any(self._is_by(one, right) for one in paid for right in rights if one.sentence == right.sentence)

    def _wants_him(self, paid: Sequence[Wording]) -> bool:
        """Whether other words make it his suitor, and no club beside it: it may spend what it gets."""
        steps = (one for one in self._his_steps(paid) if one.frame in COURTING and one.stage is not Stage.DONE)
        return any([buyer.name.key for buyer in step.buyers] == [self._club.key] for step in steps)

    def _sells_him(self, paid: Sequence[Wording]) -> bool:
        """ "could profit from a sell-on clause after selling X"; the noun of "from the sale of X" tells no seller."""
        sales = (one for one in self._his_steps(paid) if one.frame == "sell" and one.entry.form)
        return any(seller.name.key == self._club.key for sale in sales for seller in sale.sellers)

    def _his_steps(self, paid: Sequence[Wording]) -> Iterator[Event]:
        return (
            one for one in self._odds.trace.events if self._being in dict(one.people) and not meets(*one.span, paid)
        )

    def _is_by(self, paid: Wording, right: Wording) -> bool:
        """Whether it is paid by that right: neither an "and" stands between the two, nor any club but a buyer."""
        odds, trace = self._odds, self._odds.trace
        start, end = min(paid.end, right.end), max(paid.start, right.start)
        if paid.factuality(trace).has_deduction() or any_of(trace.language.words["conjunctions"]).search(
            trace.text, start, end
        ):
            return False
        clubs = (one.value for one in trace.among(start, end) if isinstance(one.value, ClubName))
        moves = (odds.find(self._being, ClaimKind.MOVE, club) for club in clubs)
        is_others = any(one is not paid and meets(start, end, [one]) for one in self._said["paid"])
        return start >= end or (not is_others and all(at in self._buyers for at in moves))
