"""Two clubs set against each other: "not Leeds but Hull", "Lens doublé par Nice".

The networks often give both the same stage, or take one for the seller. The words are in a language's
`oppositions.yaml`.
"""

import math
from collections.abc import Collection, Sequence

from mercato.extraction.grammar.frames import ENDING
from mercato.extraction.learned.corrections.odds import TOLD, Odds
from mercato.extraction.learned.inputs.trace import Reading, Trace
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import ENDS, ClaimKind, Stage

_OPPOSITIONS = ("not_but", "and_not", "outdone")


def settle_oppositions(odds: Odds, wordings: Sequence[Wording]) -> None:
    """The move to one of the clubs is on, that to the other off. In place."""
    for wording in (one for one in wordings if one.name in _OPPOSITIONS):
        sentence, being = odds.trace.sentences[wording.sentence], wording.sole_player(odds.candidates, odds.has_step)
        clubs = wording.every(ClubName)
        if being is None or len(clubs) != 2 or not _are_suitors(odds, being, clubs, wording):
            continue
        if not (_is_last_word(odds.trace, wording) and _is_of_a_step(sentence, wording)):
            continue
        moves = [odds.find(being, ClaimKind.MOVE, club) for club in clubs]
        loser, winner = reversed(moves) if wording.name == "and_not" else moves
        if loser is None or winner is None or {loser, winner}.isdisjoint(odds.likely(being, ClaimKind.MOVE)):
            continue
        for at in (loser, winner):
            odds.claimed[at], odds.home[at] = max(odds.claimed[at], TOLD), -math.inf
        odds.ruled_out[loser] = set(Stage).difference(_losers_ends(sentence, wording))
        odds.ruled_out.setdefault(winner, ENDS)


def _losers_ends(sentence: Reading, wording: Wording) -> Collection[Stage]:
    """A bid or talks that were another club's have never been; a club that he doesn't join may have tried."""
    if wording.name == "outdone":
        return (Stage.WITHDRAWN,)
    frames = {step.frame for step in sentence.events}
    return (Stage.DENIED,) if frames & {"bid", "talks"} and "join" not in frames else ENDS


def _are_suitors(odds: Odds, being: Being, clubs: Sequence[ClubName], wording: Wording) -> bool:
    """Whether they are two clubs of which neither has him, nor is named for anything else."""
    if clubs[0].key == clubs[1].key or odds.likely(being, ClaimKind.STAY):
        return False
    return all(odds.is_only_in(club, [wording]) and not odds.trace.resolver.was_at(being, club) for club in clubs)


def _is_last_word(trace: Trace, wording: Wording) -> bool:
    """Whether the text ends on it: the winner may yet fail, the loser come back or turn to another player."""
    sentence = trace.sentences[wording.sentence]
    behind = (node for node in sentence.nodes if node.start >= wording.end)
    goes_on = any(node.has("contrasts") or node.has("conjunctions") for node in behind)
    ends = any(step.frame in ENDING and not (step.negated or meets(*step.span, [wording])) for step in trace.events)
    return sentence is trace.sentences[-1] and not (goes_on or ends or sentence.row.is_question)


def _is_of_a_step(sentence: Reading, wording: Wording) -> bool:
    """Whether one is taken: "Hull, not Leeds, are favourites" only ranks them, and "who belongs to" tells none."""
    steps = [step for step in sentence.events if step.frame not in ("none", "rival")]
    is_aside = any(node.has("relatives") and node.start < wording.start for node in sentence.nodes)
    if is_aside or any(step.entry.form == "cond" or "can" in step.governors for step in steps):
        return False
    return any(step.stage is not Stage.INTEREST for step in steps) or wording.name == "outdone"
