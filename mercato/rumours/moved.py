"""An article that has moved to another address of its outlet is in the ledger twice, and has spoken once."""

from collections.abc import Sequence

from mercato.model import Precision
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names

_TIMED = (Precision.SECOND, Precision.MINUTE)


def without_moved(entries: Sequence[Entry], names: Names) -> list[Entry]:
    """Without those of a text that repeats of a person what its article said at an earlier address, or at none."""
    texts: dict[tuple[str, str], list[Entry]] = {}
    for entry in sorted(entries, key=lambda entry: (entry.source.seen_at, entry.source.id)):
        texts.setdefault((entry.source.id, entry.node), []).append(entry)
    first: dict[object, str | None] = {}
    moved: set[int] = set()
    for his in texts.values():
        said, address = frozenset(_mark(entry, names) for entry in his), his[0].source.address
        if None not in said and first.setdefault(said, address) != address:
            moved.update(entry.number for entry in his)
    return [entry for entry in entries if entry.number not in moved]


def _mark(entry: Entry, names: Names) -> object:
    """Its article and its words; None where they can't be told. A day alone tells no article: that takes a title."""
    head, claim = entry.source, entry.claim
    is_timed = head.published is not None and head.published.precision in _TIMED
    if not (entry.has_publisher and head.published and claim.evidence and (is_timed or head.title)):
        return None
    article = names.outlet_key(head.outlet, head.address), head.published, is_timed or head.title
    return article, entry.node, claim.kind, entry.club, claim.stage, frozenset(one.span.text for one in claim.evidence)
