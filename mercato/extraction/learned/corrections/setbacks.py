"""A setback that is not the deal's end: it came earlier, or what is refused or denied is something else.

In "Leeds agree a fee for X after a first bid was rejected" the networks hear an end, and take it for the last word.
The words are in a language's `setbacks.yaml`.
"""

import math
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from mercato.extraction.grammar.frames import ENDING
from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.stages import govern
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.grammar.wordings import MEANINGS
from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.candidates import Candidate
from mercato.extraction.learned.inputs.factuality import Factuality
from mercato.extraction.learned.inputs.trace import Reading, Trace
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import PARTIES, Mark, Node, NodeKind, parts_clauses
from mercato.extraction.steps.event import MOODS, Event
from mercato.model import ENDS, LADDER, ClaimKind, Stage, rung

_SETBACKS = frozenset({"afters", "back_then", "side_ends", "higher_denied"})
_TOWARDS = frozenset({"acquire", "join", "agree", "talks", "bid", "pursue"})
_ENDING_GOVERNORS = frozenset({"refuse", "drop", "deny"})
_NAMING = (*PARTIES, NodeKind.FIGURE)
_TIMES = (ItemKind.DATE, ItemKind.LENGTH)
_RUBRIC = 1  # words: "Official:"


class _Life(NamedTuple):
    """Words that show a deal to be alive, at one of these `stages`, against the setbacks that they `outweigh`."""

    stages: Sequence[Stage]
    outweigh: tuple[str, ...]


_LIVES = {
    "aims": _Life(LADDER[: rung(Stage.DONE)], ("side_ends",)),
    "resumed": _Life(LADDER[: rung(Stage.ADVANCED)], ("afters", "back_then")),
    "sealed": _Life((Stage.AGREED, Stage.DONE), ("afters",)),
    "interest_admitted": _Life((Stage.INTEREST,), ("higher_denied",)),
    "talks_admitted": _Life((Stage.TALKS,), ("higher_denied",)),
}


def settle_setbacks(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Rules out that a move is off, where a brief text has only such setbacks and shows it to be alive. In place."""
    trace, ours = odds.trace, [one for one in wordings if MEANINGS[one.name].group == "setbacks"]
    if not ours or not odds.is_brief or any(one.name == "in_vain" for one in ours):
        return
    setbacks = [whole for one in ours if one.name in _SETBACKS and (whole := _whole(one, trace))]
    moves = (at for being in odds.candidates.people for at in odds.likely(being, ClaimKind.MOVE))
    apart = [at for at in moves if _is_named_outside(odds, odds.candidates.all[at], setbacks)]
    if len(apart) != 1 or (club := (move := odds.candidates.all[apart[0]]).club) is None:
        return
    worded = ((one, _LIVES[one.name]) for one in ours if _is_of(one, club))
    for words, life in (*_steps(trace, move.being, club, setbacks), *worded):
        outweighed = [one for one in setbacks if one.name in life.outweigh]
        if not meets(words.start, words.end, setbacks) and _is_all_told(trace, words, outweighed, ours):
            if odds.stage(apart[0]) in ENDS or (move.proposed and move.proposed.stage in ENDS):
                odds.ruled_out.setdefault(apart[0], set(Stage).difference(life.stages))
            _leave_home(odds, move.being, [one for one in outweighed if one.name == "side_ends"])
            return


def _whole(wording: Wording, trace: Trace) -> Wording | None:
    """All the words of a setback: a time dates its clause, "after" the rest of it.

    None where "after" opens a later clause, whose verb is then the news: "a fee is agreed; after talks he says no".
    None too where a club is the one to refuse: "Stoke reject all offers" is said to the suitor that he wants.
    """
    if wording.name == "side_ends":
        subjects = (step.subject for step in trace.events if meets(*step.span, [wording]))
        return None if any(one and one.kind is NodeKind.CLUB for one in subjects) else wording
    row, nodes = trace.sentences[wording.sentence].row, trace.sentences[wording.sentence].nodes
    parting = list(filter(_parts, nodes))
    opening = [node.start for node in parting if node.start <= wording.start]
    if wording.name == "higher_denied":  # with who denies it: "his agent admits interest, but Leeds deny talks"
        return wording._replace(start=max(opening, default=wording.start))
    end = next((node.start for node in parting if node.start >= wording.end), row.end)
    if other_time := any_of(trace.language.words["background"]).search(trace.text, wording.end, end):
        end = other_time.start()  # "after a refusal before the deal collapsed"
    if wording.name == "back_then":
        return wording._replace(start=max(opening, default=row.start), end=end)
    opens = any(node.end <= wording.start and not trace.text[node.end : wording.start].strip() for node in parting)
    return None if opens or (wording.sentence and wording.start == row.start) else wording._replace(end=end)


def _parts(node: Node) -> bool:
    """Whether a clause may end before it; "were" seldom opens a condition."""
    return parts_clauses(node) and not node.has("be")


def _is_named_outside(odds: Odds, move: Candidate, setbacks: Sequence[Wording]) -> bool:
    """In "Leeds sign Y after the deal for X collapsed" the setback is all that is told of X."""
    return move.club is not None and not any(odds.is_only_in(party, setbacks) for party in (move.being, move.club))


def _is_of(wording: Wording, club: ClubName) -> bool:
    """Whether they are words of life, and of this club if they name any."""
    named = [one.key for one in wording.every(ClubName)]
    return wording.name in _LIVES and (not named or club.key in named)


def _steps(trace: Trace, being: Being, club: ClubName, setbacks: Sequence[Wording]) -> Iterator[tuple[Wording, _Life]]:
    """The steps beyond a wish that these two have taken. Only a signing shows which offers were not refused."""
    for step in () if _has_just_collapsed(trace, setbacks) else trace.events:
        sentence, stage = trace.sentences[step.sentence], _own_stage(step)
        clubs = {one.name.key for one in (*step.buyers, *step.partner_clubs)}
        if stage is None or stage not in LADDER[1:] or being not in dict(step.people) or club.key not in clubs:
            continue
        if not (_is_main_verb(trace, step, setbacks) and Factuality(trace, sentence, *step.span).is_news()):
            continue
        words = Wording("step", step.sentence, *step.span, ())
        behind = [node.kind for node in sentence.nodes if node.start >= words.end]
        if stage is not Stage.DONE:
            least = Stage.ADVANCED if step.personal and stage is Stage.AGREED else stage
            yield words, _Life(LADDER[rung(least) : rung(Stage.DONE)], ("afters",))
        elif behind[:2] != [NodeKind.PERSON, NodeKind.WORD]:  # "Leeds get X answer"
            yield words, _Life((stage,), ("afters", "side_ends"))


def _has_just_collapsed(trace: Trace, setbacks: Sequence[Wording]) -> bool:
    """Whether a deal fails with no other club and no time told: "X is back at Leeds after his move fell through"."""
    failures = (step for step in trace.events if _is_an_end(step) and step.stage is Stage.WITHDRAWN)
    is_dated = any(item.kind in _TIMES for one in trace.sentences for item in one.row.items)
    clubs = {one.value.key for one in trace.mentions if isinstance(one.value, ClubName)}
    return len(clubs) == 1 and not is_dated and any(meets(*step.span, setbacks) for step in failures)


def _own_stage(step: Event) -> Stage | None:
    """What a verb tells by itself: the rules give a step the stage of the setback that follows it."""
    if step.frame not in _TOWARDS or step.entry.get("noun") or step.unreached or step.aside or _is_an_end(step):
        return None
    if step.stage not in ENDS:
        return step.stage
    if not step.entry.get("core") or step.entry.form in MOODS or len(step.governors) > 1:
        return None
    stage = Stage(step.entry.get("core"))
    return govern(step.governors[0], stage) if step.governors else stage


def _is_main_verb(trace: Trace, step: Event, setbacks: Sequence[Wording]) -> bool:
    """Whether only its subject stands before a step: "Leeds end talks" are none, "Leeds return for X" is no move."""
    sentence = trace.sentences[step.sentence]
    before = [node for node in sentence.nodes if node.end <= step.span[0]]
    start = max((node.end for node in before if node.key == ":"), default=sentence.row.start)
    plain = [node for node in before if node.kind in _NAMING or node.has("have") or node.has("be")]
    has_subject = step.frame != "join" or any(node.kind is NodeKind.PERSON for node in before)
    return has_subject and not _other_words(trace, start, step.span[0], (*plain, *setbacks))


def _other_words(trace: Trace, start: int, end: int, known: Iterable[Item | Node | Mark | Wording]) -> int:
    """How many words among these characters are not part of what is `known`."""
    taken = {at for one in known for at in range(max(one.start, start), min(one.end, end))}
    letters = (trace.text[at] if at not in taken and trace.text[at].isalpha() else " " for at in range(start, end))
    return len("".join(letters).split())


def _is_all_told(trace: Trace, life: Wording, setbacks: Sequence[Wording], ours: Sequence[Wording]) -> bool:
    """Whether the text has nothing that may end the deal but these setbacks, not even in words that no table knows."""
    ends = [step for step in trace.events if _is_an_end(step)]
    if life.name == "resumed":  # "revive collapsed deal"
        setbacks = [*setbacks, life] if any(meets(*step.span, [life]) for step in ends) else setbacks
    if not setbacks or not all(meets(step.span[0], step.span[0] + 1, setbacks) for step in ends):
        return False
    if life.name == "resumed" and (_is_still_refused(trace, setbacks) or _is_answered(trace, life)):
        return False
    known = [life, *setbacks, *(one for one in ours if one.name in _LIVES)]
    return not (_runs_on(trace, life, known) or any(_may_tell_more(trace, one, known) for one in trace.sentences))


def _runs_on(trace: Trace, life: Wording, known: Sequence[Wording]) -> bool:
    """Whether their clause goes on with a verb or with strange words: "confirm talks for X have ended"."""
    sentence = trace.sentences[life.sentence]
    end = next((node.start for node in sentence.nodes if _parts(node) and node.start >= life.end), sentence.row.end)
    plain = (node for node in sentence.nodes if not (node.has("have") or node.has("be")))
    reflexives = (item for item in sentence.row.items if item.key in trace.language.words.get("reflexives", ()))
    return _other_words(trace, life.end, end, (*plain, *sentence.marks, *reflexives, *known)) > 0


def _is_an_end(step: Event) -> bool:
    is_failing = step.frame in ENDING or step.entry.get("core") in ENDS
    return is_failing or step.negated or not _ENDING_GOVERNORS.isdisjoint(step.governors)


def _is_still_refused(trace: Trace, setbacks: Sequence[Wording]) -> bool:
    """A wish to try again undoes no refusal of a bid, and no fresh one."""
    refused = [step for step in trace.events if step.stage is Stage.REJECTED]
    is_old = any(one.name == "back_then" for one in setbacks)
    return bool(refused) and (not is_old or any(step.frame == "bid" for step in refused))


def _is_answered(trace: Trace, life: Wording) -> bool:
    """Whether a "but" follows: in "Leeds resumed talks, but pulled out last week" the end is the later of the two."""
    return bool(any_of(trace.language.words["contrasts"]).search(trace.text, life.end))


def _may_tell_more(trace: Trace, sentence: Reading, known: Sequence[Wording]) -> bool:
    """Whether it asks, negates, or has a further clause that is more than a rubric, a description or a source."""
    row, nodes = sentence.row, sentence.nodes
    free = (item for item in row.items if not meets(item.start, item.end, known))
    if row.is_question or any(item.key in trace.language.negations for item in free):
        return True
    for start, end in pairwise((row.start, *(node.start for node in nodes if _parts(node)), row.end)):
        inside = [node for node in nodes if start <= node.start < end]
        if meets(start, end, known) or any(node.kind is NodeKind.OUTLET for node in inside):
            continue
        plain = (node for node in inside if node.kind in _NAMING or _parts(node))
        if _other_words(trace, start, end, plain) > (_RUBRIC if start == trace.sentences[0].row.start else 0):
            return True
    return False


def _leave_home(odds: Odds, being: Being, refusals: Sequence[Wording]) -> None:
    """The club for which he won't play or train is his own, and no suitor."""
    for club in (club for one in refusals for club in one.every(ClubName)):
        if (at := odds.find(being, ClaimKind.MOVE, club)) is not None and odds.is_only_in(club, refusals):
            odds.claimed[at], odds.home[at] = -math.inf, math.inf
