"""What a person's later rumours tell of his earlier ones: that a story went on, and where he has gone.

Papers tell of a deal until it is agreed, and often never that it was signed. Months later they call him that club's.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from mercato.model import AT_HAND, ClaimKind
from mercato.model.rumours import Rumour
from mercato.register.seasons import order
from mercato.rumours.closing import closes

_WITNESSES = 2  # documents that have him at a mere suitor: a single one may have mixed up buyer and seller


def with_hindsight(theirs: Sequence[Rumour]) -> list[Rumour]:
    """All rumours on one person, in their order, each with what the window after its own shows.

    What an earlier call has found is forgotten first, so kept rumours give the same as new ones.
    """
    windows: dict[int, list[Rumour]] = {}
    for rumour in theirs:
        windows.setdefault(order(rumour.window), []).append(_without(rumour))
    found = {one.id: one for at, some in windows.items() for one in _seen_from(some, windows.get(at + 1, []))}
    return [found[rumour.id] for rumour in theirs]


def _without(rumour: Rumour) -> Rumour:
    if rumour.inferred_from is None and rumour.continued_by is None:
        return rumour
    return replace(
        rumour, continued_by=None, inferred_from=None, elsewhere=None if rumour.inferred_from else rumour.elsewhere
    )


def _seen_from(window: list[Rumour], after: Sequence[Rumour]) -> list[Rumour]:
    sequels = {later.continues: later.id for later in sorted(after, key=lambda later: later.id)}
    window = [replace(one, continued_by=sequels[one.id]) if one.id in sequels else one for one in window]
    arrival = _arrival(window, after)
    if arrival is None:
        return window
    move, witness = arrival

    def settled(rumour: Rumour) -> Rumour:
        if rumour is move:
            return replace(rumour, inferred_from=witness)
        is_ended = closes(move, rumour) and not (rumour.came_true or rumour.elsewhere)
        return replace(rumour, inferred_from=witness, elsewhere=move.id) if is_ended else rumour

    return [settled(rumour) for rumour in window]


def _arrival(window: Sequence[Rumour], after: Sequence[Rumour]) -> tuple[Rumour, str] | None:
    """The move that has happened untold, and the id of the first later rumour that has him at that club.

    Only what is told after the deadline counts, and all of it must agree.
    """
    moves = [rumour for rumour in window if rumour.kind is ClaimKind.MOVE]
    if not moves or any(move.came_true for move in moves):
        return None
    deadline = max(move.closes for move in moves)
    since = [later for later in after if later.home and later.reports[-1].when.latest.date() > deadline]
    homes = {later.home for later in since}
    move = next((move for move in moves if {move.club} == homes and move.elsewhere is None), None)
    if move is None or not _has_left_for(move, window):
        return None
    documents = {r.document_id for later in since for r in later.reports if r.when.latest.date() > deadline}
    if move.stage not in AT_HAND and len(documents) < _WITNESSES:
        return None
    return move, min(since, key=lambda later: (later.reports[0].when.latest, later.id)).id


def _has_left_for(move: Rumour, window: Sequence[Rumour]) -> bool:
    """Whether he was more often another club's. Else he has been there all along, or was only lent and is back."""
    homes = [rumour.home for rumour in window if rumour.home]
    return 2 * homes.count(move.club) < len(homes)
