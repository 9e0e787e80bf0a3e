"""The event in a condition as a model tells it, with the clubs that the text's other claims give it."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from mercato.extraction.asked.names import found_in
from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.steps.event import Event
from mercato.model import Claim, ClaimKind, Condition, PersonRef, Span

EVENTS = {
    "leaves": (ClaimKind.EXIT, False),
    "stays": (ClaimKind.STAY, False),
    "joins": (ClaimKind.MOVE, False),
    "fails": (ClaimKind.MOVE, True),
}
"""By the model's word for an event: its kind, and whether a claim hangs on its not coming about."""


def condition_in(words: Span, event: str, person: PersonRef | None, trace: Trace) -> Condition:
    """With the model's event, where it names one and its person; where the rules read the same, with their clubs."""
    text = " ".join(words.text.split())
    if event not in EVENTS or person is None:
        return Condition(text, words)
    kind, negated = EVENTS[event]
    ruled = ruled_condition(words, trace)
    is_same = (ruled.person, ruled.kind, ruled.negated) == (person, kind, negated)
    return ruled if is_same else Condition(text, words, kind, person, negated=negated)


def ruled_condition(words: Span, trace: Trace) -> Condition:
    """With the event that the rules read in these words, if any."""
    events, people = found_in(trace, words, Event), found_in(trace, words, Being)
    named: list[Being | str] = [*people, *(club.key for club in found_in(trace, words, ClubName))]
    return trace.conditions.happenings.told(Clause((words.start, words.end), events, people=people, named=named))


def with_clubs(claims: Sequence[Claim]) -> list[Claim]:
    """The claims with the clubs that their conditions lack, by what the others say of a condition's person."""
    by_person: defaultdict[PersonRef, list[Claim]] = defaultdict(list)
    for claim in claims:
        by_person[claim.person].append(claim)
    return [
        _with_clubs(claim, said, by_person[said.person]) if (said := claim.condition) and said.person else claim
        for claim in claims
    ]


def _with_clubs(claim: Claim, said: Condition, his: Sequence[Claim]) -> Claim:
    home = said.from_ or said.club or next(filter(None, (other.from_ or other.club for other in his)), None)
    if said.kind is ClaimKind.STAY:
        return replace(claim, condition=replace(said, club=home))
    goal = said.to
    if said.kind is ClaimKind.MOVE and goal is None:
        goals = [other.to for other in his if other.to and other is not claim]
        # A second choice is that of the club that may miss its first.
        goal = claim.to if claim.to in goals else goals[0] if len(goals) == 1 else None
    return replace(claim, condition=replace(said, from_=home, to=goal))
