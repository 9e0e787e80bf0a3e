"""A sacking or a resignation that is denied, refused, taken back, only feared, or survived.

In a brief text the networks hear the word for the end and miss its turn, and so tell a coach as gone who is in office.
The words are in `tenures.yaml`. They add no claim where there is none: a coach says the same of his team or a player.
"""

import math
from collections.abc import Sequence
from itertools import takewhile

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.wordings import MEANINGS, Formula, Trait
from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.trace import Reading
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.model import ENDS, ClaimKind, Stage


def settle_tenures(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds of a headline, with or without a teaser, by the last of these wordings. In place."""
    turns = {one: step for one in wordings if (step := MEANINGS[one.name].tenure)}
    if not turns or not odds.is_item:
        return
    turn = max(turns, key=lambda one: (one.end, -one.start))
    being, step = _subject(odds, turn), turns[turn]
    if being is None or _is_aside(turn, odds.trace.sentences[turn.sentence]) or _is_overtaken(odds, turn, [*turns]):
        return
    wrong = [at for at in odds.steps(being) if _is_contradicted(odds, at, step)]
    likeliest = max((odds.claimed[at] for at in wrong), default=-math.inf)
    for at in wrong:
        odds.claimed[at] = -math.inf
        if odds.candidates.all[at].kind is ClaimKind.MOVE:
            odds.home[at] = math.inf
    if wrong and (right := odds.find(being, step.kind)) is not None:
        odds.claimed[right] = max(odds.claimed[right], likeliest)
        odds.ruled_out[right] = set(Stage) - {step.stage}


def _subject(odds: Odds, turn: Wording) -> Being | None:
    """Whom the words name, else the only one of whom a step is told."""
    people = [one for one in odds.candidates.people if odds.has_step(one)]
    return turn.last(Being) or (people[0] if len(people) == 1 else None)


def _is_aside(turn: Wording, sentence: Reading) -> bool:
    """Whether the words tell what went before ("after refusing to resign"), or a "but" follows."""
    before = reversed([node for node in sentence.nodes if node.start < turn.end])
    clause = takewhile(lambda node: node.key not in (",", ":"), before)
    if any(node.has("background") or node.has("relatives") for node in clause):
        return True
    return any(node.has("contrasts") and node.start >= turn.end for node in sentence.nodes)


def _is_overtaken(odds: Odds, turn: Wording, turns: Sequence[Wording]) -> bool:
    """Whether something has been done all the same. Only what is refused or taken back may be told before."""
    done = (one for one in odds.trace.events if one.stage is Stage.DONE and not one.negated)
    others = (one for one in done if not meets(*one.span, turns))
    return any(one.span[0] >= turn.end or not turn.has(Trait.OVERTAKES) for one in others)


def _is_contradicted(odds: Odds, at: int, step: Formula) -> bool:
    """Whether the networks' reading of a candidate can't stand beside the step."""
    candidate, stage = odds.candidates.all[at], odds.stage(at)
    if step.kind is ClaimKind.EXIT and step.stage not in ENDS:  # an ultimatum may be a suitor's
        return candidate.kind is ClaimKind.EXIT and stage is Stage.DONE
    match candidate.kind:
        case ClaimKind.MOVE:  # to the only club, which is his own
            return len(odds.clubs(candidate.being)) == 1 and odds.is_coach(at) and stage in (Stage.DONE, step.stage)
        case ClaimKind.EXIT:
            return stage is Stage.DONE or (stage is Stage.INTEREST and odds.is_coach(at))
        case _:
            return stage is Stage.DONE and not _tells_of_a_contract(odds)


def _tells_of_a_contract(odds: Odds) -> bool:
    """A coach may be backed with a new one."""
    sentences = odds.trace.sentences
    has_term = any(item.kind in (ItemKind.DATE, ItemKind.LENGTH) for one in sentences for item in one.row.items)
    return has_term or odds.has_mark("contracts") or any(event.frame == "renew" for event in odds.trace.events)
