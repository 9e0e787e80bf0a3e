"""The eve of a signing: a release clause is paid, a race won, a trial begun, farewell said.

The networks hear a finished deed in such words and call the move done, which would end all rival rumours; or they hear
only "race", and have the winner lose it. The words are in a language's `eves.yaml`.
"""

import math
from collections.abc import Sequence
from enum import Enum, auto
from itertools import takewhile
from typing import NamedTuple

from mercato.extraction.grammar.frames import ENDING, STAYING
from mercato.extraction.learned.corrections.odds import TOLD, Odds
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import PARTIES, Node, NodeKind, parts_clauses
from mercato.extraction.steps.event import Event
from mercato.model import AT_HAND, ENDS, ClaimKind, Money, Stage

_MOVE = ClaimKind.MOVE
_LONGEST = 3  # sentences: a headline and its lead. An article goes on to say how far it has come
_EPITHET = 2  # words: "Italian champions"


class _Club(Enum):
    """Where the club stands that would get him."""

    SUBJECT = auto()
    AGENT = auto()  # "by Leeds"
    PLACE = auto()  # "at Leeds"
    UNTOLD = auto()  # a journey ends in a town or an airport, which may pass for a club


class _Eve(NamedTuple):
    """The `stages` that some words may tell by themselves, and whether a sum among them `is_price`."""

    stages: tuple[Stage, ...]
    club: _Club
    is_price: bool = False


_EVES = {
    # The seller has no say, but the player has.
    "clauses_met": _Eve((Stage.ADVANCED,), _Club.SUBJECT, is_price=True),
    "clauses_met_by": _Eve((Stage.ADVANCED,), _Club.AGENT, is_price=True),
    # In Spain he hands in the money himself, and that ends his contract.
    "clauses_deposited": _Eve(AT_HAND, _Club.SUBJECT, is_price=True),
    "races_won": _Eve((Stage.AGREED,), _Club.SUBJECT),
    "races_won_by": _Eve((Stage.AGREED,), _Club.AGENT),
    "races_lost": _Eve((Stage.WITHDRAWN,), _Club.SUBJECT),
    "trials": _Eve((Stage.INTEREST, Stage.TALKS), _Club.PLACE),
    "farewells": _Eve((Stage.AGREED,), _Club.UNTOLD),
}


def settle_eves(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Gives the move that such words tell its club and its stage, in a short text. In place."""
    eves = [one for one in wordings if one.name in _EVES]
    if not eves or len(odds.trace.sentences) > _LONGEST or any(one.name == "other_clauses" for one in wordings):
        return
    others = [step for step in odds.trace.events if not (step.negated or step.aside or meets(*step.span, eves))]
    for wording in (one for one in eves if _is_asserted(odds.trace, one)):
        being = wording.last(Being) or wording.sole_player(odds.candidates, odds.has_step)
        move = _move(odds, being, wording) if being else None
        if being is None or move is None or _is_in_doubt(odds, move, wording, others):
            continue
        may_be_further = move in odds.likely(being, _MOVE) and _tells_more(odds.trace, wording, others)
        if not (odds.stage(move) in AT_HAND and may_be_further):
            odds.ruled_out[move] = set(Stage).difference(_EVES[wording.name].stages)
            odds.told_by.setdefault(move, wording)
        _tell(odds, being, move, wording)


def _is_asserted(trace: Trace, wording: Wording) -> bool:
    """Whether the words are not asked, tied to a condition, or negated behind: "zahlt die Klausel nicht"."""
    sentence = trace.sentences[wording.sentence]
    rest = takewhile(lambda node: not parts_clauses(node), (n for n in sentence.nodes if n.start >= wording.end))
    is_negated = any(node.key in trace.language.negations for node in rest)
    return not (sentence.row.is_question or sentence.nodes.has("conditions") or is_negated)


def _move(odds: Odds, being: Being, wording: Wording) -> int | None:
    """The candidate of the club that would get him.

    Words without a club only take back a signing: agents travel too, and a clause may become active by the calendar.
    """
    where, clause = _EVES[wording.name].club, _clause_before(odds.trace, wording)
    if where is _Club.SUBJECT:
        subject = next((node for node in reversed(clause) if _may_act(node)), None)
        if subject is None or len(subject.clubs) != 1 or _is_governed(odds.trace, clause, subject.start):
            return None
        club = subject.clubs[0].settled
    elif where is _Club.AGENT and _is_governed(odds.trace, clause, wording.start):
        return None
    else:
        closing = (one.value for one in wording.named if one.end >= wording.end and where is not _Club.UNTOLD)
        club = next((one for one in closing if isinstance(one, ClubName)), None)
    if club is None:
        moves = odds.likely(being, _MOVE)
        return moves[0] if len(moves) == 1 and odds.stage(moves[0]) is Stage.DONE else None
    return None if odds.trace.resolver.is_settled_at(being, club) else odds.find(being, _MOVE, club)


def _clause_before(trace: Trace, wording: Wording) -> list[Node]:
    """The nodes of some words' clause, as far as their first."""
    before = (node for node in reversed(trace.sentences[wording.sentence].nodes) if node.start <= wording.start)
    return list(takewhile(lambda node: not parts_clauses(node), before))[::-1]


def _may_act(node: Node) -> bool:
    return node.kind is NodeKind.CLUB and node.role is None and not node.owner


def _is_governed(trace: Trace, clause: Sequence[Node], start: int) -> bool:
    """Whether more than an epithet stands before a character: "Leeds fear", "a sale could help"."""
    before = [node for node in clause if node.end <= start]
    named = (trace.text[node.start : node.end] for node in before if node.kind in (*PARTIES, NodeKind.FIGURE))
    words = trace.text[clause[0].start if clause else start : start].split()
    return any(map(_may_act, before)) or len(words) - len(" ".join(named).split()) > _EPITHET


def _is_in_doubt(odds: Odds, move: int, wording: Wording, others: Sequence[Event]) -> bool:
    """Whether the club may keep or dismiss him, or an end follows that is not a rival's: "but he has said no"."""
    being, club = odds.candidates.all[move].being, odds.candidates.all[move].club
    is_dismissed = not odds.likely(being, _MOVE) and any(step.frame in ("leave", "sell") for step in others)
    if is_dismissed or odds.likely(being, ClaimKind.STAY) or any(step.frame in STAYING for step in others):
        return True
    ends = (step for step in others if step.frame in ENDING and step.span[0] >= wording.end)
    if any(not step.buyers or any(buyer.name == club for buyer in step.buyers) for step in ends):
        return True
    behind = (node for one in odds.trace.sentences for node in one.nodes if node.start >= wording.end)
    return odds.stage(move) in ENDS and any(node.has("contrasts") for node in behind)


def _tells_more(trace: Trace, wording: Wording, others: Sequence[Event]) -> bool:
    """Whether a medical or the signing may be told beside the words; in what words, only the networks know."""
    around = (node for node in trace.sentences[wording.sentence].nodes if not meets(node.start, node.end, [wording]))
    has_more_clauses = any(parts_clauses(node) and node.key != "," for node in around)
    is_further = any(step.stage in AT_HAND and step.frame != "leave" for step in others)
    return len(trace.sentences) > 1 or has_more_clauses or is_further


def _tell(odds: Odds, being: Being, move: int, wording: Wording) -> None:
    """Where the networks have the buyer for his club, the club that they have him join is the seller."""
    others = [at for at in odds.likely(being, _MOVE) if at != move]
    if len(others) == 1 and odds.likeliest_home(being) == move and odds.home[move] > odds.claimed[move]:
        odds.hand_over(others[0], move)
        odds.home[others[0]] = math.inf
    odds.claimed[move], odds.home[move] = max(odds.claimed[move], TOLD), -math.inf
    odds.drop(odds.likely(being, ClaimKind.EXIT))
    price, sums = odds.find(being, ClaimKind.PRICE), wording.every(Money)
    if price is not None and sums and _EVES[wording.name].is_price:
        odds.claimed[price] = max(odds.claimed[price], TOLD)
