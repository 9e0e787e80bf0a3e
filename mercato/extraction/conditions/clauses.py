"""Where a conditional clause begins and ends, and what stands in it."""

from collections.abc import Iterator
from itertools import pairwise, takewhile

import msgspec

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import PARTIES, Node, NodeKind, Row
from mercato.extraction.steps.event import Event

_DASHES = frozenset("-–—")
_MAIN_VERBS = frozenset({"third", "future", "cond"})


class Clause(msgspec.Struct, eq=False):
    """A conditional clause: its characters, the events in it, and the positions and clubs that it speaks of."""

    span: Offsets
    events: list[Event]
    needs: tuple[str, ...] = ()
    club: ClubName | None = None
    sentence: int = 0
    used: bool = False
    being: Being | None = None
    # The people whom its own words speak of.
    people: list[Being] = []
    # The people and the keys of the clubs that it calls by name.
    named: list[Being | str] = []
    # What it tells in passing, which holds in any case.
    asides: list[Offsets] = []
    # Whether it only looks like a condition: "if they are to sign him".
    is_aim: bool = False
    # The words by which a step that is news of its own becomes a condition: "in that case".
    recalled_by: Offsets | None = None

    def recalls(self, step: int) -> bool:
        """Whether it looks back on the step that begins at this character: "is close to a deal that would pay more"."""
        return self.recalled_by is not None and self.span[0] <= step < self.recalled_by[0]


def conditional_spans(nodes: list[Node], behind: frozenset[str] = frozenset()) -> Iterator[Offsets]:
    """The characters of every conditional clause of a sentence: from its opener to the end of the clause."""
    for at, node in enumerate(nodes):
        entry = node.entry("conditions")
        if entry is None or entry.name in ("not", "doubt"):
            continue
        if entry.name == "depends":
            if at + 1 < len(nodes) and nodes[at + 1].tag is ItemKind.MONEY:
                continue  # "are waiting for £100m": a price
            yield node.start, nodes[-1].end
            continue
        if entry.name == "inverted" and not _is_inverted(nodes, at):
            continue
        end = clause_end(nodes, at)
        if entry.name == "waiting" and any(n.key in behind for n in nodes[at : at + 5]):
            continue  # "once X had been signed" has happened
        told = at + 1 < len(nodes) and nodes[at + 1].kind is NodeKind.OUTLET
        if not (told and not any(n.kind is NodeKind.EVENT and node.end <= n.start < end for n in nodes)):
            yield node.start, end  # not "if Fabrizio Romano is right"


def _is_inverted(nodes: list[Node], at: int) -> bool:
    """ "should Tah depart": the opener stands before its subject and behind none of its own."""
    if at + 1 >= len(nodes) or nodes[at + 1].kind not in PARTIES:
        return False
    before = nodes[at - 1] if at else None
    return before is None or before.kind not in PARTIES or before.role is not None


def clause_end(nodes: list[Node], at: int) -> int:
    """A clause that opens its sentence ends with the comma; one that closes it goes on to the end or to a contrast."""
    opens = all(n.kind is not NodeKind.EVENT for n in nodes[_clause_start(nodes, at) : at])
    asides = list(_asides(nodes))
    for index in range(at + 1 + _pauses(nodes, at), len(nodes)):
        node = nodes[index]
        if any(start <= node.start < end for start, end in asides):
            continue
        if (
            node.key in (";", ":", ".", "”", '"')
            or node.has("contrasts")
            or (not opens and (node.has("background") or _is_set_off(nodes, index)))
            or ((opens or nodes[at - 1].has("conjunctions")) and _starts_under_if(nodes, at, index))
            or (opens and _runs_on(nodes, at, index))
            or (node.key == "," and (opens or _starts_main_clause(nodes, index + 1) or _is_citation(nodes, index + 1)))
        ):
            return _last_end(nodes, at, index)
    return _last_end(nodes, at, len(nodes) - (nodes[-1].key in (".", "!", "?")))


def _pauses(nodes: list[Node], at: int) -> bool:
    """Whether a comma parts an opener from its clause: "vorausgesetzt, er geht"; a verb there opens the main one."""
    if at + 2 >= len(nodes) or not nodes[at].has("conditions", "strong"):
        return False
    opener, comma, then = nodes[at : at + 3]
    return (
        comma.key == ","
        and comma.start == opener.end
        and (then.kind is not NodeKind.EVENT or then.start > comma.end + 1)
    )


def _is_set_off(nodes: list[Node], at: int) -> bool:
    """ "if Silva leaves - with Chelsea keen on him": a dash before what is told besides."""
    behind = nodes[at + 1 : at + 2]
    return nodes[at].key in _DASHES and any(node.has("amid") or node.has("conjunctions") for node in behind)


def _asides(nodes: list[Node]) -> Iterator[Offsets]:
    """ "if Harkin, who is wanted by Leeds, leaves": what is told of somebody between commas or dashes."""
    for at, who in enumerate(nodes[:-2]):
        if who.kind is not NodeKind.PERSON:
            continue
        parted = nodes[at + 1].key == ","
        first = nodes[at + 1 + parted]
        if first.key in _DASHES:
            closers = _DASHES
        elif (first.has("relatives") and who.people[-1].age is not None) or (parted and _opens_aside(first)):
            closers = frozenset(",")
        else:
            continue
        if closing := next((node for node in nodes[at + 2 + parted :] if node.key in closers), None):
            yield who.end, closing.end


def _opens_aside(node: Node) -> bool:
    """Behind a name and a comma: "who", "a", "wanted by"."""
    return node.has("relatives") or node.has("articles") or node.kind is NodeKind.EVENT


def _last_end(nodes: list[Node], low: int, high: int) -> int:
    """Where the words of a clause end in the text; its nodes may stand in another order."""
    return max((node.end for node in nodes[low:high]), default=nodes[low].end)


def _starts_under_if(nodes: list[Node], at: int, index: int) -> bool:
    """ "If Chelsea sign Hakimi they could sell": a subject with a modal, and no comma before it."""
    if nodes[index].kind not in PARTIES or nodes[index].role or index + 1 >= len(nodes):
        return False
    modal = any(e.get("governs") in ("can", "sure") for e in nodes[index + 1].entries)
    return modal and any(n.kind is NodeKind.EVENT for n in nodes[at + 1 : index])


def _runs_on(nodes: list[Node], at: int, index: int) -> bool:
    """Whether the main clause begins right behind a whole step, with no comma to tell.

    It does with its subject ("Se parte Maignan il Milan punta su Perin") or its verb ("Se parte Maignan arriva Perin").
    """
    node, kinds = nodes[index], [node.kind for node in nodes[at + 1 : index]]
    if NodeKind.EVENT not in kinds or kinds[-1] not in (NodeKind.EVENT, *PARTIES):
        return False
    if any(one.key == "," and then.kind in PARTIES for one, then in pairwise(nodes[index:])):
        return False  # "If Burnley let Leeds sign him, they will": there it begins
    if node.kind is NodeKind.CLUB and not node.role:
        behind = (then for then in nodes[index + 1 :] if not (then.has("have") or then.has("be")))
        return next(behind, node).kind is NodeKind.EVENT
    finite = node.kind is NodeKind.EVENT and any(entry.form in _MAIN_VERBS for entry in node.entries)
    return finite and kinds == [NodeKind.EVENT, NodeKind.PERSON]


def _clause_start(nodes: list[Node], at: int) -> int:
    """The first node after the last colon or semicolon before `at`."""
    return next((index + 1 for index in range(at - 1, -1, -1) if nodes[index].key in (";", ":")), 0)


def _starts_main_clause(nodes: list[Node], at: int) -> bool:
    if at >= len(nodes) or not (nodes[at].has("conjunctions") or nodes[at].has("amid")):
        return nodes[at].kind is NodeKind.CLUB if at < len(nodes) else False
    return at + 1 < len(nodes) and nodes[at + 1].kind in PARTIES


def _is_citation(nodes: list[Node], at: int) -> bool:
    """ ", according to Marca": a source stands before the next comma, and no person or club."""
    kinds = {node.kind for node in takewhile(lambda node: node.key != ",", nodes[at:])}
    return NodeKind.OUTLET in kinds and kinds.isdisjoint(PARTIES)


def clause_of(span: Offsets, nodes: Row, events: list[Event], sentence: int) -> Clause:
    """The clause of some characters of a sentence."""
    start, end = span
    persons = [m for node in nodes.people for m in node.people if start <= m.start < end]
    people = [m.being for m in persons if m.being]
    named: list[Being | str] = [
        *(m.being for m in persons if m.being and m.name),
        *(club.key for m in persons for club, _ in m.clubs),
        *(m.settled.key for node in nodes.clubs for m in node.clubs if m.settled and m.name and start <= m.start < end),
    ]
    asides = [aside for aside in _asides(nodes) if start <= aside[0] and aside[1] < end]
    added = (one.start for one, then in pairwise(nodes) if one.key == "," and then.has("relatives"))
    last = [(at, end) for at in added if start < at < end and not any(a <= at < b for a, b in asides)][:1]
    inside = [e for e in events if start <= e.span[0] < end and not any(a <= e.span[0] < b for a, b in asides)]
    return Clause(span, inside, sentence=sentence, people=people, named=named, asides=asides + last)
