"""A step that prevails over others: "turned down Arsenal to join Leeds", "beat Arsenal to the signing of X".

Elsewhere a purpose has come as far as the step that serves it ("made a bid to sign"). Here that step is over, and the
purpose is what came of it.
"""

from mercato.extraction.grammar.stages import govern
from mercato.extraction.phrases.nodes import Node
from mercato.extraction.steps.event import MOODS, Event
from mercato.model import Stage

_CHOSEN = {"join": Stage.AGREED, "renew": Stage.AGREED, "stay": Stage.ADVANCED}


def prevailing(nodes: list[Node], earlier: Event, purpose: Event, purposive: bool) -> Stage | None:
    """The stage of a purpose that has prevailed over the step before it; None where it has not."""
    if earlier.negated or earlier.passive or purpose.negated or purpose.governors:
        return None
    if not (purposive and _is_chosen(earlier, purpose)):
        return Stage.DONE if _is_won(nodes, earlier, purpose) else None
    stage = _CHOSEN[purpose.frame]
    for governor in (MOODS.get(earlier.entry.form), *reversed(earlier.governors)):
        stage = stage if governor in (None, "refuse") else govern(str(governor), stage)
    return stage


def prevail(earlier: Event, purpose: Event, stage: Stage) -> None:
    """Gives a purpose the stage at which it has prevailed, and a prize to the winner of the race alone."""
    purpose.stage, purpose.prevails = stage, True
    if purpose.frame == "acquire":
        purpose.buyers = earlier.buyers[:1]


def _is_chosen(refusal: Event, purpose: Event) -> bool:
    """Whether somebody refuses some clubs for another one; "rejected an offer to join Leeds" names no other."""
    refuses = refusal.frame == "reject" or "refuse" in refusal.governors or refusal.stage is Stage.REJECTED
    if not refuses or purpose.frame not in _CHOSEN or refusal.subject is None or not refusal.subject.people:
        return False
    refused = {club.name.key for club in (*refusal.buyers, *refusal.partner_clubs)}
    taken = {club.name.key for club in (purpose.buyers if purpose.frame == "join" else purpose.keepers)}
    return bool(refused and taken) and refused.isdisjoint(taken)


def _is_won(nodes: list[Node], race: Event, prize: Event) -> bool:
    """Whether a club has outdone its rivals; "hope to beat" and "must beat" leave the race open."""
    if not race.entry.get("wins") or race.governors or len(race.buyers) < 2 or race.subject is None:
        return False
    if prize.frame != "acquire" or not any(node.has("prep", "goal") for node in nodes[prize.at - 2 : prize.at]):
        return False
    return race.entry.form in ("past", "pp") or nodes[race.at - 1] is race.subject


def usurp(hijack: Event, pursuit: Event) -> None:
    """ "have hijacked Arsenal's move for X": it is about him too, and where it has worked the other club has lost."""
    rivals = {club.name.key for club in pursuit.buyers}
    if hijack.people or pursuit.subject is None or not pursuit.subject.owner or not rivals:
        return
    hijack.people = list(pursuit.people)
    hijack.buyers = [club for club in hijack.buyers if club.name.key not in rivals]
    if hijack.stage is Stage.ADVANCED and not (hijack.governors or hijack.negated):
        hijack.prevails, pursuit.stage = True, Stage.WITHDRAWN
