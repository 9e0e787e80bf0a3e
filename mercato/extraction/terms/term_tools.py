"""What the reader of terms asks of nodes and items."""

from mercato.extraction.grammar.items import Figure, ItemKind
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.phrases.nodes import Mark, Node, NodeKind

LINK_REACH = 5  # characters of a preposition with its spaces


def index_after(nodes: list[Node], offset: int) -> int:
    """The first node that begins at or after a character."""
    return next((at for at, node in enumerate(nodes) if node.start >= offset), len(nodes))


def gap(one: Offsets, other: Offsets) -> int:
    """Characters between two runs of text, 0 where they meet."""
    return max(one[0] - other[1], other[0] - one[1], 0)


def figure_of(node: Node, kind: ItemKind) -> Figure | None:
    """The figure of that kind that a node holds."""
    if node.item is not None and node.item.kind is kind and isinstance(node.item.value, Figure):
        return node.item.value
    return None


def is_paid(nodes: list[Node], mark: Mark) -> bool:
    """ "ha pagado los 5 millones de la cláusula": who pays the clause has bought him."""
    return any(
        n.kind is NodeKind.EVENT and n.start <= mark.start < n.end and n.end > mark.end
        and any(e.get("frame") == "acquire" for e in n.entries)
        for n in nodes
    )  # fmt: skip


def may_play(being: Being) -> bool:
    """Not somebody whom the register knows as a coach or an official only."""
    return bool(being.positions) or not being.people or any(p.role == "player" for p in being.people)
