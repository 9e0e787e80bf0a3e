""" "Harkin may go. The same goes for Marsh": news that is not said again. The words are in `ellipses.yaml`.

The networks see a new name beside a club, and make a target of a player and a seller of a second suitor.
"""

import math
import re
from collections.abc import Iterable, Sequence

from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.corrections.conjuncts import listed_with, word_before
from mercato.extraction.learned.corrections.odds import SURE, Odds
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.steps.event import Event
from mercato.model import ClaimKind

_MOVE = ClaimKind.MOVE
_AGE = re.compile(r", \d\d\b,?")
_PAUSE = re.compile("[,;:] ")


def fill_ellipses(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds in place."""
    corrections = {"likewise": _likewise, "alike": _alike, "unlike": _unlike, "same_club": _same_club}
    for wording in wordings:
        if (correct := corrections.get(wording.name)) and (name := _name(wording)):
            correct(odds, wording, name)


def _name(wording: Wording) -> Mention | None:
    """Its last person, else its last club."""
    names = (one for sort in (Being, ClubName) for one in reversed(wording.named) if isinstance(one.value, sort))
    return next(names, None)


def _likewise(odds: Odds, wording: Wording, name: Mention) -> None:
    """The news is that of the clause before, unless the sentence goes on to tell its own."""
    trace, here = odds.trace, odds.trace.sentences[wording.sentence]
    behind = trace.among(wording.start, here.row.end)
    has_clubs = any(isinstance(one.value, ClubName) and one.value.club and one is not name for one in behind)
    if has_clubs or here.row.is_question or any(event.span[0] >= wording.end for event in here.events):
        return
    if name.start > wording.start or _opens_clause(trace, name):
        before = _antecedent(trace, wording)
        for listed in listed_with(trace, name):
            _take_over(odds, wording, listed, before[::-1])


def _opens_clause(trace: Trace, name: Mention) -> bool:
    """Whether it is no object: "et vise Marsh également"."""
    before = word_before(trace, name)
    return not before[-1:].isalnum() or before in trace.language.words["conjunctions"] | trace.language.articles


def _antecedent(trace: Trace, wording: Wording) -> list[Mention]:
    """What the sentence has before some words, else the sentence before; nothing if that says more than one thing.

    In "Harkin, who is joining Leeds, is injured, as is Marsh" it is not the move that is repeated.
    """
    start, end = trace.sentences[wording.sentence].row.start, wording.start
    if wording.sentence and not (trace.among(start, end) or _PAUSE.search(trace.text, start, end + 2)):
        row = trace.sentences[wording.sentence - 1].row
        start, end = row.start, row.end
    if not (mentions := trace.among(start, end)):
        return []
    words = trace.language.words
    joints = any_of(words["conjunctions"] | words["contrasts"] | words["relatives"])
    clauses = _PAUSE.split(joints.sub(", ", _AGE.sub("", trace.text[mentions[0].start : end])))
    return mentions if sum(len(clause.split()) > 1 for clause in clauses) == 1 else []


def _alike(odds: Odds, wording: Wording, name: Mention) -> None:
    """ "Like Sevilla, Girona have bid". Somebody well known is named so for what he once did."""
    row = odds.trace.sentences[wording.sentence].row
    is_famous = isinstance(name.value, Being) and name.value.is_well_known
    if wording.start == row.start and not is_famous:
        _take_over(odds, wording, name, odds.trace.among(wording.end, row.end))


def _unlike(odds: Odds, wording: Wording, name: Mention) -> None:
    """Who is named for the contrast alone has no part in the one step of the sentence."""
    events = odds.trace.sentences[wording.sentence].events
    if not isinstance(being := name.value, Being) or len(events) != 1 or events[0].negated:
        return
    if odds.candidates.mentions[being] == [name]:
        odds.drop(odds.steps(being))


def _same_club(odds: Odds, wording: Wording, name: Mention) -> None:
    """ "his team-mate Marsh" is of the club of the player before him, where the networks see none."""
    if not isinstance(being := name.value, Being) or being.club or odds.likeliest_home(being) is not None:
        return
    before = odds.trace.among(odds.trace.sentences[max(wording.sentence - 1, 0)].row.start, wording.start)
    home = odds.likeliest_home(_peer(odds, name, before[::-1]))
    own = None if home is None else odds.find(being, _MOVE, odds.candidates.all[home].club)
    if own is not None and own not in odds.likely(being, _MOVE):
        odds.home[own] = SURE


def _peer(odds: Odds, name: Mention, near: Sequence[Mention]) -> Being | None:
    """The first other person among the `near` names who takes a step."""
    people = (one.value for one in near if isinstance(one.value, Being) and one.value is not name.value)
    return next(filter(odds.has_step, people), None)


def _take_over(odds: Odds, wording: Wording, name: Mention, near: Sequence[Mention]) -> None:
    """Gives a name that is new to the text the news of the first of the `near` ones who has any."""
    peer = _peer(odds, name, near)
    clubs = [one.value for one in near if isinstance(one.value, ClubName)]
    is_news = any(isinstance(one.value, Event) or (odds.is_brief and one.sentence == 0) for one in near)
    if peer is None or not is_news:
        return
    repeated: dict[int, int] = {}
    if isinstance(name.value, ClubName) and odds.candidates.mentions[name.value.key] == [name]:
        repeated = _as_suitor(odds, name.value, peer, clubs)
    elif isinstance(name.value, Being) and odds.is_in_one_sentence(name.value) and _is_all_near(odds, peer, clubs):
        repeated = _as_person(odds, name.value, peer)
    for original, step in repeated.items():
        odds.repeat(original, step)
        odds.told_by[step] = wording


def _is_all_near(odds: Odds, peer: Being, near: Iterable[ClubName]) -> bool:
    """Whether there is no doubt which news of him is meant: in an article he has one step, to a club that is near."""
    first, *others = (odds.candidates.all[at].club for at in odds.steps(peer))
    return odds.is_brief or (not others and (first is None or any(first.key == club.key for club in near)))


def _as_person(odds: Odds, being: Being, peer: Being) -> dict[int, int]:
    """For each step of the peer his own; he loses any other. Who leaves or stays as well is of the same club."""
    his = {at: own for at, one in odds.his[peer].items() if (own := odds.find(being, one.kind, one.club)) is not None}
    home, is_player = odds.likeliest_home(peer), odds.trace.resolver.is_player
    repeated = {at: his[at] for at in odds.steps(peer) if at in his and at != home}
    if not repeated or (is_player(peer) and not is_player(being)):  # the coach who thinks the same
        return {}
    odds.drop(odds.steps(being))
    if home in his and being.club is None and repeated.keys().isdisjoint(odds.likely(peer, _MOVE)):
        odds.home[his[home]] = math.inf
    return repeated


def _as_suitor(odds: Odds, club: ClubName, being: Being, near: Iterable[ClubName]) -> dict[int, int]:
    """For the move to the first of the `near` suitors, that to this club."""
    its, moves = odds.find(being, _MOVE, club), odds.likely(being, _MOVE)
    theirs = next((at for one in near if (at := odds.find(being, _MOVE, one)) in moves and at != its), None)
    return {} if its is None or theirs is None or odds.trace.resolver.was_at(being, club) else {theirs: its}
