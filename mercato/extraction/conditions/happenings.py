"""The event in a condition: who leaves, stays, comes or doesn't. Chains of conditions follow it."""

import re
from collections.abc import Sequence
from dataclasses import replace

from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.coreference.register_facts import RegisterFacts
from mercato.extraction.grammar.frames import FAILING
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.thesaurus import load_thesaurus
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.extraction.steps.event import Event
from mercato.model import ENDS, Claim, ClaimKind, ClubRef, Condition, EvidenceRole, Span, Stage

_WORD = re.compile(r"[^\W\d_]+(?:-\w+|'t)?")
# What a condition tells, by the frame of its step or the class of one of its words; of several the first.
_KINDS = {
    **dict.fromkeys(("leave", "sell", "dismiss", "resign"), ClaimKind.EXIT),
    **dict.fromkeys(("stay", "keep", "renew", "offer_contract"), ClaimKind.STAY),
    **dict.fromkeys(("sign", "arrive", "collapse", "lose_race"), ClaimKind.MOVE),
}
_TELLING = (EvidenceRole.TRIGGER, EvidenceRole.STAGE)
_LOOKS_BACK = 600  # characters from the deal that "if that falls through" speaks of


class Happenings:
    """Tells what the conditional clauses of one document make a claim hang on."""

    def __init__(self, text: str, language: Language, facts: RegisterFacts) -> None:
        def words(*lists: str) -> re.Pattern[str]:
            return any_of(frozenset().union(*(language.words.get(name, ()) for name in lists)))

        self._text = text
        self._facts = facts
        self._failing = words("failing", "otherwise", "falling_through")
        self._of_a_deal = words("falling_through", "going_through")
        self._going = words("going")
        self._thesaurus = load_thesaurus(language.code)

    def told(self, clause: Clause) -> Condition:
        """The condition in a clause: its words, and the event in them where it is plain."""
        start, end = clause.span
        words = Span(start, end, self._text[start:end])
        text = " ".join(words.text.split())
        if clause.being is not None:  # whose future is in doubt may leave
            return Condition(text, words, ClaimKind.EXIT, clause.being.ref, from_=club_ref(clause.being.club))
        kind, being, event = self._happening(clause, text)
        if being is None or kind is None:
            return Condition(text, words)
        said = Condition(text, words, kind, being.ref, negated=self._is_negated(clause, event))
        if kind is ClaimKind.STAY:
            return replace(said, club=self._home(being, being.club, clause))
        if kind is ClaimKind.EXIT:
            seller = event.sellers[0].name if event and event.sellers else being.club
            return replace(said, from_=self._home(being, seller, clause))
        goal = event.buyers[0].name if event and event.buyers else None
        if goal and (being.is_at(goal) or (said.negated and goal.key not in clause.named)):
            goal = None  # who "they" are that may miss out on him, the claim knows better
        return replace(said, to=club_ref(goal), from_=club_ref(being.club))

    def seen_from(self, claim: Claim, condition: Condition, claims: Sequence[Claim]) -> Condition:
        """A claim's condition as the document's other `claims` make it plain."""
        if condition.kind is None:
            return self._looked_back(claim, condition, claims)
        if condition.kind is not ClaimKind.MOVE or condition.person is None:
            return condition
        if condition.person.name != claim.person.name:  # a plan B is that of the club that may miss its first choice
            return replace(condition, to=claim.to) if condition.negated and condition.to is None else condition
        if condition.to not in (None, claim.to):
            return condition
        # No move hangs on itself: "if they don't get him" speaks of another of his.
        his = [other for other in claims if other.person == claim.person]
        return self._looked_back(claim, Condition(condition.text, condition.span), his)

    def _looked_back(self, claim: Claim, condition: Condition, claims: Sequence[Claim]) -> Condition:
        """ "If that falls through": the open deal that was spoken of last, of the claim's person or of its club."""
        if condition.span is None or not self._of_a_deal.search(condition.text):
            return condition
        at = condition.span.start
        told = [
            (evidence.span.start, other)
            for other in claims
            if other is not claim and other.stage not in (None, Stage.DONE, *ENDS) and _are_related(claim, other)
            for evidence in other.evidence
            if evidence.role in _TELLING and 0 < at - evidence.span.start < _LOOKS_BACK
        ]
        if not told:
            return condition
        _, deal = max(told, key=lambda pair: pair[0])
        said = replace(condition, kind=deal.kind, person=deal.person, to=deal.to, from_=deal.from_, club=deal.club)
        return replace(said, negated=self._turns(condition.text) % 2 == 1)

    def _is_negated(self, clause: Clause, event: Event | None) -> bool:
        """Whether a claim hangs on the step's failing; of a step that is looked back on only "otherwise" says so."""
        turns = self._turns(self._text[slice(*(clause.recalled_by or clause.span))])
        if not turns and not clause.recalled_by:
            return event is not None and event.entry.get("frame") in FAILING
        return turns % 2 == 1

    def _turns(self, words: str) -> int:
        """How many of some words say that a step fails; two undo each other: "unless that falls through"."""
        return len(self._failing.findall(words))

    def _home(self, being: Being, club: ClubName | None, clause: Clause) -> ClubRef | None:
        """His club, unless it is a guess at who "they" are, and the register has him elsewhere."""
        guessed = club is not None and club.key not in clause.named and club is not being.employer
        if club and guessed and being.person and being.person.spells and not self._facts.was_at(being, club):
            return None
        return club_ref(club)

    def _happening(self, clause: Clause, text: str) -> tuple[ClaimKind | None, Being | None, Event | None]:
        """What a clause tells of whom, and by which step."""
        event = next((e for e in clause.events if e.people or e.replaced), None)
        bound_for = event and any(club.name.key in clause.named for club in event.buyers)
        first = next((one for one in clause.named if isinstance(one, Being)), next(iter(clause.people), None))
        if first and event is None and self._of_a_deal.search(text):
            return ClaimKind.MOVE, first, None
        if first and not bound_for and self._going.search(text):
            return ClaimKind.EXIT, first, None
        if event is None:
            return self._kind_of(text), next(iter(clause.people), None), None
        taking_part = [being for being, _ in event.people]
        if event.replaced and set(taking_part).isdisjoint(clause.people):
            return ClaimKind.EXIT, event.replaced[0][0], None  # "should they replace their coach"
        # By the verb's own frame: the event's has a "not" worked in already.
        kind = _KINDS.get(event.entry.get("frame"), ClaimKind.MOVE)
        if kind is ClaimKind.MOVE and not (clause.people or clause.recalled_by or bound_for):
            return None, None, None  # "if the offer is right" tells no move of whoever was spoken of before
        named = [being for being in taking_part if being in clause.named]  # "sign his compatriot Joe Marsh"
        spoken_of = [being for being in taking_part if being in clause.people]
        return kind, (named or spoken_of or clause.people or taking_part)[0], event

    def _kind_of(self, text: str) -> ClaimKind | None:
        """ "in case Maignan goes": a word too plain to be a step elsewhere is one behind "if"."""
        words = _WORD.findall(text.lower().replace("’", "'"))
        classes = {name for word in words for name in self._thesaurus.classes(word)} if self._thesaurus else set()
        return next((kind for name, kind in _KINDS.items() if name in classes), None)


def _are_related(claim: Claim, other: Claim) -> bool:
    """Whether another claim is of the same person, or of a coming or going at the club that this one is about."""
    club = claim.goal
    return claim.person == other.person or (club is not None and club in (other.to, other.from_, other.club))
