"""A signing that is told by what somebody now is: "X is a Gunner", "X è del Napoli", "X ya es bético".

Such a headline has no word for a step, and the networks hear none. A fan, a native or one who renews is told of in the
same words, so the text must say nothing else, or tell a step that is done. See `announcements.yaml`.
"""

import math
from collections.abc import Sequence

from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import ClaimKind, Stage


def settle_announcements(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds of a headline, with or without a teaser. In place."""
    for wording in (one for one in wordings if odds.is_item and one.name in ("members", "new_members")):
        being, club = wording.first(Being), next(iter(wording.clubs()), None)
        if being and club and not club.is_national:
            _settle(odds, wording, being, club)


def _settle(odds: Odds, wording: Wording, being: Being, club: ClubName) -> None:
    move = odds.find(being, ClaimKind.MOVE, club)
    if move is None or odds.trace.sentences[wording.sentence].row.is_question:
        return
    is_old_hand = club.nickname and odds.trace.resolver.has_served(being, club)
    is_new = _has_done_step(odds) or odds.has_sum() or odds.has_word("labels")  # and perhaps a fan too
    if (is_old_hand or odds.has_word("fan_words")) and not is_new:
        odds.claimed[move] = -math.inf
    elif _is_news(odds, wording, being, club) and not _has_been_there(odds, being, club):
        odds.disown(move)
        odds.tell_done(move, wording)


def _has_done_step(odds: Odds) -> bool:
    return any(event.stage is Stage.DONE for event in odds.trace.events)


def _is_news(odds: Odds, wording: Wording, being: Being, club: ClubName) -> bool:
    """Words that fit a fan as well take a label, or a player whom the register has never had at the club."""
    if not odds.says_only([wording]):
        return _has_done_step(odds) and not odds.is_under_way(being, [wording])
    return wording.name == "new_members" or odds.has_word("labels") or odds.trace.resolver.plays_elsewhere(being, club)


def _has_been_there(odds: Odds, being: Being, club: ClubName) -> bool:
    """By the register, or as he is said to stay."""
    stays = odds.may_stay(being) or bool(odds.likely(being, ClaimKind.STAY))
    return stays or odds.trace.resolver.has_served(being, club)
