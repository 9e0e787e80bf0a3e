"""Who does a step: the subject of its verb, or whose the step is where a noun tells it."""

from copy import copy

from mercato.extraction.grammar.frames import FRAMES
from mercato.extraction.phrases.nodes import Node, NodeKind
from mercato.extraction.steps.assigning import Assigning
from mercato.extraction.steps.event import (
    Chain,
    Event,
    before_brackets,
)


class Subjects(Assigning):
    """Finds the subject of the words for a step."""

    def _is_attributive(self, nodes: list[Node], chain: Chain) -> bool:
        """ "Kolo Muani, rientrato a Parigi dopo il prestito": a participle that tells where somebody has come from."""
        at = chain.nodes[0]
        bare = len(chain.nodes) == 1 and chain.entries[0].form == "pp"
        return bare and at > 1 and nodes[at - 1].key == "," and nodes[at - 2].kind is NodeKind.PERSON

    def _subject(self, nodes: list[Node], chain: Chain) -> Node | None:
        """The nearest noun phrase to the left that no preposition governs; after "who" its antecedent."""
        if self._is_attributive(nodes, chain):
            return nodes[chain.nodes[0] - 2]
        low = self._before_relative(nodes, chain.nodes[0])
        if self._modifies(nodes, chain):
            if nodes[low].kind is NodeKind.CLUB:
                return nodes[low]  # "reject a Bayern bid for"
            low -= 1
        fallback: Node | None = None
        while low >= 0:
            node = nodes[low]
            if node.kind in (NodeKind.PERSON, NodeKind.CLUB):
                if node.owner and node.kind is NodeKind.PERSON and nodes[low + 1].kind is NodeKind.CLUB:
                    low -= 1
                    continue
                if self.fronted and node.owner and node.role is not None and node.people and node.people[0].pronoun:
                    low -= 1  # "für seine Nachfolge"
                    continue
                if node.owner and self._owns(nodes, low, chain.nodes[0]):
                    return node
                behind = low + 1 == chain.nodes[0] and chain.entries[0].get("governs") == "sure"
                if behind and (node.role in ("about", "of") or (node.kind is NodeKind.PERSON and not node.owner)):
                    return node  # "a loan for striker Will Dickson set to join"
                if node.role is None and not self._is_object(nodes, low):
                    return self._told_to_be(nodes, low)
                if node.kind is NodeKind.CLUB and node.clubs[0].plural and node.role == "of" and fallback is None:
                    fallback = node
                if node.role == "partner" and self._alone_before(nodes, low, chain.nodes[0]):
                    return node
                if fallback is None and not node.owner and node.role in ("partner", None):
                    fallback = node
            elif node.has("relatives"):
                return self._antecedent(nodes, low) or fallback
            elif node.key == ";":
                break
            low = before_brackets(nodes, low)
        return fallback

    def _modifies(self, nodes: list[Node], chain: Chain) -> bool:
        """ "a fresh Luis Diaz bid", "reject Bayern bid for": a name right before the noun of a step, in a headline."""
        at, core = chain.nodes[0], chain.entries[-1]
        if (
            at < 2
            or len(chain.nodes) > 1
            or not core.get("noun")
            or FRAMES[core.attributes["frame"]].subject == "player"
        ):
            return False
        node, before = nodes[at - 1], nodes[at - 2]
        if node.role is not None or node.owner or self.elliptic or self.fronted:
            return False
        if node.kind is NodeKind.CLUB:
            return before.kind is NodeKind.EVENT
        return node.kind is NodeKind.PERSON and len(node.people) == 1 and before.kind is NodeKind.WORD

    def _modifier(self, nodes: list[Node], chain: Chain, event: Event) -> Node | None:
        """The person of such a noun."""
        named = event.people or not self._modifies(nodes, chain)
        return None if named or nodes[chain.nodes[0] - 1].kind is not NodeKind.PERSON else nodes[chain.nodes[0] - 1]

    def _has_own_subject(self, nodes: list[Node], chain: Chain, event: Event) -> bool:
        """ "Parte Maignan, arriva Perin": who stands behind his own verb is not the subject of the next one."""
        behind = nodes[chain.nodes[-1] + 1 : chain.nodes[-1] + 2]
        if not (self.turns and behind and event.subject in nodes and self._tail_role(nodes[chain.nodes[-1]]) is None):
            return False
        named = behind[0].kind is NodeKind.PERSON and behind[0].people[0].name is not None
        return named and not event.entry.get("noun") and self._is_object(nodes, nodes.index(event.subject))

    def _personal(self, nodes: list[Node], chain: Chain, subject: Node | None) -> Node | None:
        """ "il romeno, che ha portato il Parma alla salvezza, è a un passo dall'Inter": who joins is a person."""
        if subject is None or subject.kind is not NodeKind.CLUB or chain.nodes[0] == 0:
            return subject
        comma = any(n.key == "," for n in nodes[nodes.index(subject) : chain.nodes[0]])
        people = [n for n in nodes[: nodes.index(subject)] if n.kind is NodeKind.PERSON and n.role is None]
        return people[-1] if comma and people else subject

    def _before_relative(self, nodes: list[Node], at: int) -> int:
        """Where the search for a subject begins: before a clause or an apposition that the step's verb follows.

        "X, den Y holen wollte, wechselt", "X, who played beside Y, has signed", "X, a team-mate of Y, is leaving".
        """
        comma = at - 1
        while comma > 0 and (nodes[comma].has("have") or nodes[comma].has("be")):
            comma -= 1
        if comma > 0 and nodes[comma].key == ",":
            for index in range(comma - 1, 0, -1):
                if nodes[index].has("relatives"):
                    return index - 1
                if nodes[index].key == ",":
                    return index if index == 1 and nodes[0].kind is NodeKind.PERSON and not nodes[0].role else at - 1
        return at - 1

    def _alone_before(self, nodes: list[Node], at: int, event_at: int) -> bool:
        """ "with Roma and Inter interested": nothing but small words between the noun phrase and the step."""
        return not any(
            n.kind in (NodeKind.EVENT, NodeKind.PERSON, NodeKind.CLUB) or n.key == "," for n in nodes[at + 1 : event_at]
        )

    def _owns(self, nodes: list[Node], at: int, event_at: int) -> bool:
        """ "Chelsea's pursuit", "Pogba's agent says": the possessor of the word, or of somebody who acts for it."""
        between = nodes[at + 1 : event_at]
        return len(between) < 4 and not any(n.kind is NodeKind.EVENT or n.has("conjunctions") for n in between)

    def _is_object(self, nodes: list[Node], at: int) -> bool:
        """Whether the noun phrase follows a word for a step directly: then it is that one's object."""
        low = at - 1
        while low >= 0 and (
            nodes[low].kind is NodeKind.WORD or nodes[low].has("articles") or nodes[low].has("list_openers")
        ):
            low -= 1
            if at - low > 2:
                break
        return low >= 0 and nodes[low].kind is NodeKind.EVENT

    def _owning_club(self, nodes: list[Node], chain: Chain, subject: Node) -> Node:
        """ "la Lazio a vu sa proposition": a possessor of both people and clubs is the club that is the subject."""
        if not subject.owner or subject.kind is not NodeKind.PERSON or not subject.people[0].pronoun:
            return subject
        before = [n for n in nodes[: chain.nodes[0]] if n.kind is NodeKind.CLUB and n.role is None]
        return before[-1] if before else subject

    def _antecedent(self, nodes: list[Node], at: int) -> Node | None:
        low = at - 1
        while low >= 0:
            club = nodes[low].kind is NodeKind.CLUB and at - low <= 2
            told = club and at - low == 1 and nodes[low].role == "goal" and self.elliptic
            if nodes[low].kind is NodeKind.PERSON or (club and not told):  # "told the club that he wants to leave"
                return _last_of(nodes[low]) if nodes[at + 1].key in self.singular else nodes[low]
            low -= 1
        return None

    def _tail_role(self, node: Node) -> str | None:
        """The role of the preposition that a phrase ends with."""
        first, _, last = node.key.rpartition(" ")
        if last in self.language.verbs.finite.get(first, ()):
            return None  # "leiht aus": a particle of the verb
        last = last if first else ""
        return "of" if last in self.genitives else self.language.preposition_roles.get(last)


def _last_of(node: Node) -> Node:
    """ "Martinez and Lukaku, who is": the last of a list alone."""
    if len(node.people) < 2:
        return node
    last = copy(node)
    last.people = node.people[-1:]
    return last
