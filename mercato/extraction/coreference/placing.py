"""Where a sentence puts its people without telling a step: "Chiesa (Liverpool)", "on loan at Lens from Amiens"."""

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import Node, NodeKind, Row

_AT_CLUB = frozenset({"place", "for", "of"})


def place_people(nodes: Row, language: Language, terse: bool) -> None:
    """Notes at which clubs a sentence puts its people; a `terse` headline's "João Neves no PSG" tells where he goes."""
    if nodes.people and nodes.clubs:
        _place_in_brackets(nodes)
        at_club = language.words.get("at_club_roles", _AT_CLUB)
        _place_by_preposition(nodes, at_club - {"place"} if terse else at_club)
    if nodes.people and nodes.has("be"):
        _place_by_predicate(nodes, language.negations)


def _place_in_brackets(nodes: Row) -> None:
    """ "Federico Chiesa (now at Liverpool)", "Chiesa (Liverpool)": the club that the person is at."""
    if "(" not in nodes.keys:
        return
    for at, node in enumerate(nodes[:-2]):
        if node.key != "(" or at == 0 or nodes[at - 1].kind is not NodeKind.PERSON:
            continue
        inside = nodes[at + 1 : at + 5]
        club = next((n for n in inside if n.kind is NodeKind.CLUB), None)
        being = nodes[at - 1].people[-1].being
        if club is None or being is None or any(n.key == ")" for n in inside[: inside.index(club)]):
            continue
        name = club.clubs[0].settled
        if name is not None:
            being.at(name, (club.start, club.end), 3)


def _place_by_predicate(nodes: list[Node], negations: frozenset[str]) -> None:
    """ "Maignan is still a Milan player": what somebody is said to be."""
    for at, node in enumerate(nodes):
        mention = node.people[0] if node.kind is NodeKind.PERSON and len(node.people) == 1 else None
        if mention is None or mention.name is not None or not mention.indefinite:
            continue
        before = next((n for n in reversed(nodes[:at]) if n.kind is not NodeKind.WORD), None)
        if before is None or not before.has("be") or any(n.key in negations for n in nodes[max(0, at - 3) : at]):
            continue
        for being in _person_before(nodes, at, wanted=False)[-1:]:
            for club, relation in mention.clubs:
                if relation == "current" and not being.current:
                    being.at(club, (mention.start, mention.end))


def _place_by_preposition(nodes: list[Node], roles: frozenset[str]) -> None:
    """ "Laporte's situation at Manchester City", "who has scored 59 goals for Inter": where the person plays."""
    for at, node in enumerate(nodes):
        if node.kind is not NodeKind.CLUB:
            continue
        before = nodes[at - 1] if at else None
        owned = before is not None and before.kind is NodeKind.PERSON and before.owner
        if not owned and (node.role not in roles or node.clubs[0].ground):
            continue
        if node.role == "of" and not all(
            n.key == "," or n.has("prep") or n.has("list_openers") for n in _between(nodes, at)
        ):
            continue
        person = _person_before(nodes, at, wanted=node.role in ("place", "goal"))
        name = node.clubs[0].settled
        if name is None:
            continue
        for being in person if node.role == "of" else person[-1:]:
            if _is_borrowed(nodes, at):
                being.borrower = being.borrower or (name, (node.start, node.end))
                _note_lender(nodes, at, being)
            elif not being.current:
                being.at(name, (node.start, node.end))


def _is_borrowed(nodes: list[Node], at: int) -> bool:
    """ "on loan at Lens"."""
    before = nodes[max(0, at - 2) : at]
    return any(n.has("borrowed") for n in before)


def _note_lender(nodes: list[Node], at: int, being: Being) -> None:
    """ "on loan at Lens from Amiens": whose player he is."""
    lender = nodes[at + 2] if at + 2 < len(nodes) and nodes[at + 1].has("prep", "source") else None
    if lender is not None and lender.kind is NodeKind.CLUB and (name := lender.clubs[0].settled) is not None:
        being.at(name, (lender.start, lender.end), 3)


def _between(nodes: list[Node], at: int) -> list[Node]:
    """The nodes between the person before `at` and it."""
    for index in range(at - 1, -1, -1):
        if nodes[index].kind is NodeKind.PERSON:
            return nodes[index + 1 : at]
    return []


def _person_before(nodes: list[Node], at: int, wanted: bool) -> list[Being]:
    """The people right before, with no step and nobody else between; with `wanted` not those whom a step is about."""
    for index in range(at - 1, max(at - 10, -1), -1):
        node = nodes[index]
        if node.kind is NodeKind.PERSON:
            if wanted and index and nodes[index - 1].kind is NodeKind.EVENT:
                return []  # "wants Perin at Milan": where the step leads, not where he plays
            if nodes[at].role == "goal" and node.role != "of":
                return []  # "Kolo Muani à la Juventus" tells where he goes, "la clause de X à Villarreal" where he is
            return [m.being for m in node.people if m.being is not None]
        lasted = any(n.tag is ItemKind.LENGTH for n in nodes[index : index + 3])  # "free after seven years at Arsenal"
        if node.kind in (NodeKind.EVENT, NodeKind.CLUB) or node.key in (";", "."):
            return []
        if node.has("background") and not lasted:
            return []
    return []
