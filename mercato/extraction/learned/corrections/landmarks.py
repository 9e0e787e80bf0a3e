""" "Haaland's cousin signs", "the next Haaland": a headline tells of a stranger by a famous name, its landmark.

The networks give the step to the only name there is. The words are in a language's `landmarks.yaml`.
"""

import math
from collections.abc import Sequence

from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import CLAUSE_MARKS
from mercato.extraction.steps.event import Event
from mercato.model import STEP_KINDS, ClaimKind

# Who gets an offer, wants or talks may do so as the player's agent.
_WANTING = frozenset({"acquire", "pursue", "interest"})
_MOVING = frozenset({"join", "leave", "link", "radar", "renew", "agree", "acquire"})
_BETWEEN = 2  # words between a step and who takes it: "sign a former"


def settle_landmarks(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Takes the steps from those who are named for nothing else. In place."""
    _people(odds, [one for one in wordings if one.name in ("associates", "stand_ins")])
    _succeeded(odds, [one for one in wordings if one.name == "successors"])
    for wording in (one for one in wordings if one.name == "followed"):
        _followed(odds, wording)
    races = {one.sentence for one in wordings if one.name == "contests"}
    _clubs(odds, [one for one in wordings if one.name == "opponents" and one.sentence not in races])


def _clubs(odds: Odds, wordings: Sequence[Wording]) -> None:
    """In "Benfica's opponents sign X" Benfica neither buy nor sell."""
    idle = {club.key for one in wordings if (club := one.last(ClubName)) and odds.is_only_in(club, wordings)}
    for at, candidate in enumerate(odds.candidates.all):
        if candidate.club and candidate.club.key in idle:
            odds.claimed[at] = odds.home[at] = -math.inf


def _succeeded(odds: Odds, wordings: Sequence[Wording]) -> None:
    """In "Leeds sign X's replacement" X does not join Leeds; where these are all the names of a text."""
    being = wordings[0].last(Being) if wordings else None
    if being is None or odds.candidates.people != [being] or len(clubs := odds.clubs(being)) != 1:
        return
    ((move, club),) = clubs.items()
    is_before = odds.candidates.mentions[club.key][0].start < wordings[0].start
    if is_before and odds.is_only_in(being, wordings):
        odds.claimed[move] = -math.inf


def _followed(odds: Odds, wording: Wording) -> None:
    """In "X follows Y to Leeds" it is X who moves; where the networks tell it of Y alone."""
    follower, first, club = wording.first(Being), wording.last(Being), wording.last(ClubName)
    his, wrong = (odds.find(one, ClaimKind.MOVE, club) for one in (follower, first))
    if follower is None or first is None or his is None or wrong not in odds.likely(first, ClaimKind.MOVE):
        return
    if odds.is_only_in(first, [wording]) and not odds.has_step(follower):
        odds.repeat(wrong, his)
        odds.claimed[wrong] = -math.inf


def _people(odds: Odds, wordings: Sequence[Wording]) -> None:
    for wording in wordings:
        being = wording.last(Being)
        if being is None or " - " in odds.trace.text[wording.start : wording.end]:  # a dash makes no compound
            continue
        others = [one for one in odds.candidates.mentions[being] if not meets(one.start, one.end, wordings)]
        if wording.name == "associates":  # a later "he" is the cousin
            is_idle = _takes_a_step(odds.trace, wording) and not any(one.is_name for one in others)
        else:  # a club seeks a stand-in because the player goes, and renews with one who is "a new man"
            goes_on = any(step.span[0] >= wording.end for step in _steps(odds.trace, wording))
            is_idle = not (others or goes_on or odds.likely(being, ClaimKind.STAY))
        for at, candidate in odds.his[being].items():
            if is_idle and candidate.kind in STEP_KINDS:
                odds.claimed[at] = -math.inf


def _steps(trace: Trace, wording: Wording) -> list[Event]:
    return [event for event in trace.sentences[wording.sentence].events if event.frame != "none"]


def _takes_a_step(trace: Trace, associate: Wording) -> bool:
    """Whether he is wanted or moves himself; as often a brother only speaks for the player."""
    steps = _steps(trace, associate)
    before = [step for step in steps if step.span[0] < associate.start]
    behind = [step for step in steps if step.span[1] > associate.end]
    if before and before[-1].frame in _WANTING:
        gap = trace.text[before[-1].span[1] : associate.start]
        return not behind and len(gap.split()) <= _BETWEEN and CLAUSE_MARKS.isdisjoint(gap)
    if len(behind) != 1 or behind[0].frame not in _MOVING:
        return False  # "arrives in town for the renewal"
    auxiliaries: frozenset[str] = trace.language.words["be"] | trace.language.words["have"] | {","}
    return auxiliaries.issuperset(trace.text[associate.end : behind[0].span[0]].split())
