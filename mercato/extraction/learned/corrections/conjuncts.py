"""Of "Harkin and Marsh" the same is said. The networks weigh each apart, and may tell of only one."""

import math
import re
from collections.abc import Iterator
from itertools import pairwise

from mercato.extraction.learned.corrections.odds import LIKELY, TOLD, Odds
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.model import STEP_KINDS

_WORD = re.compile(r" (\w+)")
_POSSIBLE = -4.0  # log-odds below which the networks don't doubt a claim but deny it


def align_conjuncts(odds: Odds) -> None:
    """Who is named in nothing but a list takes the steps of the surest in it, unless he has others. In place.

    Only in a brief text: an article goes on to tell of "the last of them", and lists whole squads.
    """
    for listed in _lists(odds.trace) if odds.is_brief else ():
        names = (one.value for one in listed if isinstance(one.value, Being))
        people = [one for one in names if len(odds.candidates.mentions[one]) == 1]
        if len(people) < 2 or _may_join_clauses(odds.trace, listed):
            continue
        surest = max(people, key=lambda one: _best(odds, one))
        alike = [one for one in people if one is surest or _best(odds, one) > _POSSIBLE]
        for being in alike:
            _no_club_among(odds, being, alike)
        for being in alike:
            if _best(odds, being) < 0:
                _follow(odds, being, surest)


def listed_with(trace: Trace, name: Mention) -> list[Mention]:
    """A name and the people who follow it in a list."""
    return next((listed[listed.index(name) :] for listed in _lists(trace) if name in listed), [name])


def _best(odds: Odds, being: Being) -> float:
    return max((odds.claimed[at] for at, one in odds.his[being].items() if one.kind in STEP_KINDS), default=-math.inf)


def _no_club_among(odds: Odds, being: Being, listed: list[Being]) -> None:
    """A stranger's name is weighed as a club's too: in "sign Soler and Rojas" Rojas does not come from Soler."""
    for at, one in odds.his[being].items():
        if one.club and any(one.club.name == other.name for other in listed):
            odds.claimed[at] = odds.home[at] = -math.inf


def _follow(odds: Odds, being: Being, other: Being) -> None:
    for theirs, step in odds.his[other].items():
        his = odds.find(being, step.kind, step.club)
        if his is None or step.kind not in STEP_KINDS or odds.claimed[theirs] <= 0:
            continue
        if odds.claimed[his] > _POSSIBLE and (step.club is None or odds.home[his] < LIKELY):
            odds.claimed[his] = min(odds.claimed[theirs], TOLD)
            odds.staged_as[his] = odds.staged_as.get(theirs, theirs)


def _lists(trace: Trace) -> Iterator[list[Mention]]:
    """The runs of people with commas between them and a conjunction before the last."""
    language, run = trace.language, []
    for one, following in pairwise(mention for mention in trace.mentions if isinstance(mention.value, Being)):
        joint, *rest = trace.text[one.end : following.start].lower().split() or [""]
        run.append(one)
        if joint in language.words["conjunctions"] and len(rest) < 2 and set(rest) <= language.preposition_roles.keys():
            yield [*run, following]
        # "Out of the plans of Arteta, Harkin and Marsh may go": behind a preposition a comma may end the phrase.
        if joint != "," or rest or word_before(trace, one) in language.preposition_roles:
            run = []


def _may_join_clauses(trace: Trace, listed: list[Mention]) -> bool:
    """ "Leeds sign Harkin and Marsh is delighted": there are words on both sides, and the one behind may be a verb."""
    behind = _WORD.match(trace.text, listed[-1].end)
    goes_on = behind is not None and behind[1] not in trace.language.preposition_roles
    return goes_on and word_before(trace, listed[0]).isalpha()


def word_before(trace: Trace, name: Mention) -> str:
    """The word or mark before a name in its sentence, in small letters."""
    opening = trace.text[trace.sentences[name.sentence].row.start : name.start]
    return "".join(opening.rsplit(maxsplit=1)[-1:]).lower()
