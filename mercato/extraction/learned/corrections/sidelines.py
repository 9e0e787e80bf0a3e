"""Clubs that look on: the opponent of a match, and one that stays out of the race.

The networks give a part in the deal to nearly every club of a short text. The words are in `sidelines.yaml`.
"""

import math
from collections.abc import Sequence
from itertools import takewhile

from mercato.extraction.learned.corrections.odds import TOLD, Odds
from mercato.extraction.learned.inputs.wordings import Wording, by_name
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.model import AT_HAND, ClaimKind, Stage


def settle_sidelines(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Takes their parts from the clubs that are named for nothing else. In place."""
    said = by_name(wordings)
    races = {wording.sentence for wording in said["contests"]}
    for fixture in said["fixtures"]:
        club = fixture.last(ClubName)
        if club and fixture.sentence not in races and odds.is_only_in(club, said["fixtures"]):
            _opponent(odds, fixture, club)
    for wording in (*said["outsiders"], *said["losers"]):
        if (club := wording.first(ClubName)) and odds.is_only_in(club, [wording]):
            _outsider(odds, club, has_lost=wording.name == "losers")
    for ousted in said["ousted"]:
        _ousted(odds, ousted)
    for abstention in said["abstains"]:
        if any(abstention.start < rival.start < abstention.end for rival in said["rivals"]):
            _abstainer(odds, abstention)


def _outsider(odds: Odds, club: ClubName, has_lost: bool) -> None:
    """Nobody stays with a club in spite of it, or to its dismay. One who won't renew is a blow to his own."""
    for being in odds.candidates.people:
        at, stays = odds.find(being, ClaimKind.MOVE, club), odds.likely(being, ClaimKind.STAY)
        if at is not None and any(not has_lost or odds.stage(stay) in AT_HAND for stay in stays):
            odds.disown(at)
            odds.outsiders.add(club.key)


def _opponent(odds: Odds, fixture: Wording, club: ClubName) -> None:
    """Beside another club he may well be the opponent's player: "after a defeat by Hull, Leeds bid for the scorer"."""
    # The register's clubs have mentions too, which stand for no words.
    named = {m.value.key for m in odds.trace.mentions if isinstance(m.value, ClubName) and m.is_name}
    for being in () if _is_described(odds, fixture) else odds.candidates.people:
        if (at := odds.find(being, ClaimKind.MOVE, club)) is None:
            continue
        if named == {club.key} or odds.claimed[at] > odds.home[at]:
            odds.disown(at)
        odds.claimed[at] = -math.inf


def _is_described(odds: Odds, fixture: Wording) -> bool:
    """Whether the sentence goes on about the opponent: "against Leeds, who want him", "his next club"."""
    behind = [node for node in odds.trace.sentences[fixture.sentence].nodes if node.start >= fixture.end]
    if any(node.has("relatives") for node in takewhile(lambda node: not node.people, behind)):
        return True
    return odds.trace.text.startswith(",", fixture.end) and not any(node.clubs or node.people for node in behind)


def _ousted(odds: Odds, ousted: Wording) -> None:
    """ "X sacked after a draw with Leeds" is an exit; by its second half the networks take it for a match report."""
    being = ousted.first(Being)
    leaving = odds.find(being, ClaimKind.EXIT)
    if being is None or leaving is None or odds.has_step(being) or odds.trace.sentences[0].row.is_question:
        return
    if odds.is_brief and not odds.trace.among(0, ousted.start):
        odds.claimed[leaving], odds.ruled_out[leaving] = TOLD, set(Stage) - {Stage.DONE}


def _abstainer(odds: Odds, abstention: Wording) -> None:
    """ "Leeds will not bid for Hull target X": with Hull the plain suitor, the networks take Leeds for his club."""
    being, club = abstention.first(Being), abstention.first(ClubName)
    at = odds.find(being, ClaimKind.MOVE, club)
    if being and club and at is not None and not odds.trace.resolver.was_at(being, club):
        odds.disown(at)
        odds.claimed[at] = max(odds.claimed[at], TOLD)
