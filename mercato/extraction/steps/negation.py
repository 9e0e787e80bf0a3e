"""Whether the words for a step are negated, and what they say then."""

from itertools import pairwise

from mercato.extraction.grammar.stages import NEGATED
from mercato.extraction.phrases.nodes import CLAUSE_WORDS, PARTIES, Node, NodeKind
from mercato.extraction.steps.event import Chain, Event
from mercato.extraction.steps.step_tools import StepTools
from mercato.model import Stage

_REACH = 3  # words between a negation and its step
_STOPS = (",", ".", ";")
# In other frames a negation inside the words is what they are made of: "not for sale".
_NEGATED_INSIDE = frozenset({*NEGATED, "bid", "agree", "offer_contract", "settled"})
_TWO_SIDED = frozenset({"leave", "stay", "keep", "sell"})


def negate(event: Event, chain: Chain) -> None:
    """Turns a step into what its negation says: its opposite, a mere interest, or nothing."""
    core, governors = event.entry, event.governors
    frame = core.attributes["frame"]
    if "talk" in governors:
        return  # "talks are not progressing" are talks
    if not {"refuse", "drop", "deny"}.isdisjoint(governors):
        event.stage = Stage.INTEREST
        return
    # Who doesn't leave stays, and before a noun the negation may be another verb's: "has not answered the bid".
    event.unreached = None if frame in _TWO_SIDED or chain.entries[0].get("noun") else event.stage
    if core.get("negatable") is False:
        event.frame = "none"
    elif frame == "renew" and core.form in ("past", "pp") and not governors:
        event.stage = Stage.INTEREST  # "has not signed a new contract" so far
    elif frame in NEGATED:
        event.stage = NEGATED[frame]
    elif frame == "stay":
        event.frame, event.negated = "leave", False
    elif frame == "leave":
        event.stage = Stage.ADVANCED if "sure" in governors else Stage.INTEREST
    elif frame == "withdraw" and not core.form.startswith("pp"):
        event.stage, event.frame = Stage.INTEREST, "pursue"  # "have not given up on"
    elif frame in ("reject", "withdraw", "deny"):
        event.stage, event.frame = Stage.INTEREST, "none"
    elif frame in ("bid", "agree", "offer_contract"):
        event.stage = Stage.INTEREST
    elif frame == "keep":
        event.stage = Stage.REJECTED


class Negation(StepTools):
    """Finds what negates a chain: inside its words, before, between or behind them, or in its subject."""

    def _negated(self, nodes: list[Node], chain: Chain) -> bool:
        negations, core = self.language.negations, chain.entries[-1]
        inside = nodes[chain.nodes[-1]].key.split()[1:-1]
        if not negations.isdisjoint(inside) and core.attributes["frame"] in _NEGATED_INSIDE and not core.get("affirms"):
            return True  # "have no interest in"
        between = (node for first, second in pairwise(chain.nodes) for node in nodes[first + 1 : second])
        return (
            any(node.key in negations for node in between)
            or self._is_negated_before(nodes, chain)
            or ("verb_brackets" in self.language.words["switches"] and self._is_negated_behind(nodes, chain))
        )

    def _is_negated_before(self, nodes: list[Node], chain: Chain) -> bool:
        """A participle's auxiliaries don't count as distance: "no deal has been agreed"."""
        words, participle = 0, chain.entries[0].form in ("pp", "past")
        for low in range(chain.nodes[0] - 1, -1, -1):
            node = nodes[low]
            if node.key in self.language.negations:
                return True
            if node.kind in PARTIES:
                return low > 0 and self._is_neither(nodes[low - 1], node)
            words += not (participle and (node.has("be") or node.has("have")))
            if words == _REACH or node.kind is NodeKind.EVENT or node.key in _STOPS or node.has("background"):
                return False
        return False

    def _is_neither(self, opener: Node, subject: Node) -> bool:
        """ "Neither Arsenal nor Spurs have bid": a word that both negates and lists, before several."""
        lists = opener.has("conjunctions") or opener.has("list_openers")
        return lists and opener.key in self.language.negations and len(subject.clubs) + len(subject.people) > 1

    def _is_negated_behind(self, nodes: list[Node], chain: Chain) -> bool:
        """ "hat nicht in Dortmund unterschrieben", "ist noch nicht fix": such verbs are read before their negation.

        One that stands before a noun or an adverb is that word's: "nicht nur", "nicht zuletzt".
        """
        if chain.entries[-1].get("noun"):
            return False
        for node, following in pairwise(nodes[chain.nodes[-1] + 1 :]):
            if node.kind is NodeKind.WORD and node.key in self.language.negations:
                return following.has("prep") or following.kind is NodeKind.MARK
            joins = node.has("conjunctions") and following.key not in self.language.negations  # "noch nicht"
            if joins or node.kind in (NodeKind.MARK, NodeKind.EVENT) or not node.categories.isdisjoint(CLAUSE_WORDS):
                return False
        return False
