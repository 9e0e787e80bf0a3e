""" "Haaland's cousin signs", "the next Haaland": a headline tells of a stranger by a famous name, its landmark.

The networks give the step to the only name there is. The words are in a language's `landmarks.yaml`.
"""

from __future__ import annotations

import math
from collections.abc import Sequence

from mercato.extraction.learned.odds import COURTING, Odds
from mercato.extraction.learned.trace import Trace
from mercato.extraction.learned.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import CLAUSE_MARKS

# Who wants or talks may do so as the player's agent.
_MOVING = frozenset({"join", "leave", "link", "radar", "renew", "agree", "acquire"})
_BETWEEN = 2  # words between a step and who takes it: "sign a former"


def settle_landmarks(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Takes the steps from those who are named for nothing else. In place."""
    _people(odds, [one for one in wordings if one.name in ("associates", "stand_ins")])
    races = {one.sentence for one in wordings if one.name == "contests"}
    _clubs(odds, [one for one in wordings if one.name == "opponents" and one.sentence not in races])


def _clubs(odds: Odds, marks: Sequence[Wording]) -> None:
    """In "Benfica's opponents sign X" Benfica neither buy nor sell."""
    named = {club.key for wording in marks if (club := wording.last(ClubName))}
    idle = {key for key in named if all(meets(one.start, one.end, marks) for one in odds.candidates.mentions[key])}
    for at, candidate in enumerate(odds.candidates.all):
        if candidate.club and candidate.club.key in idle:
            odds.claimed[at] = odds.home[at] = -math.inf


def _people(odds: Odds, marks: Sequence[Wording]) -> None:
    for wording in marks:
        if (being := wording.last(Being)) is None:
            continue
        names = (one for one in odds.candidates.mentions[being] if one.hides > one.start)
        is_anothers = wording.name == "stand_ins" or _takes_a_step(odds.trace, wording)
        if is_anothers and all(meets(name.start, name.end, marks) for name in names):
            for at in odds.his[being]:
                odds.claimed[at] = -math.inf


def _takes_a_step(trace: Trace, associate: Wording) -> bool:
    """Whether he is wanted or moves himself; as often a brother only speaks for the player."""
    steps = [event for event in trace.sentences[associate.sentence].events if event.frame != "none"]
    before = [step for step in steps if step.span[0] < associate.start]
    behind = [step for step in steps if step.span[1] > associate.end]
    if before and before[-1].frame in COURTING:
        gap = trace.text[before[-1].span[1] : associate.start]
        return len(gap.split()) <= _BETWEEN and CLAUSE_MARKS.isdisjoint(gap)
    if len(behind) != 1 or behind[0].frame not in _MOVING:
        return False  # "arrives in town for the renewal"
    auxiliaries = trace.language.words["be"] | trace.language.words["have"] | {","}
    return auxiliaries.issuperset(trace.text[associate.end : behind[0].span[0]].split())
