"""What a person's later rumours tell of his earlier ones: that a story went on, and where he has gone.

Papers tell of a deal until it is agreed, and often never that it was signed. Months later they call him that club's.
"""

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace

from mercato.model import AT_HAND, ClaimKind, Stage
from mercato.model.reports import Report
from mercato.model.rumours import Rumour
from mercato.register.seasons import order
from mercato.rumours.closing import settles
from mercato.rumours.news import from_fact

_BARGAINING = (Stage.TALKS, Stage.BID)  # other words of a stay may mean this window alone
_WITNESSES = 2  # documents that have him at a mere suitor: a single one may have mixed up buyer and seller


def with_hindsight(theirs: Sequence[Rumour]) -> list[Rumour]:
    """All rumours on one person, in their order, each with what the window after its own shows.

    What an earlier call has found is forgotten first, so kept rumours give the same as new ones.
    """
    windows: dict[int, list[Rumour]] = {}
    places = {rumour.id: order(rumour.window) for rumour in theirs}
    for rumour in theirs:
        windows.setdefault(places[rumour.id], []).append(_without(rumour, places))
    seen = (_seen_from(windows.get(at - 1, []), some, windows.get(at + 1, [])) for at, some in windows.items())
    found = {one.id: _with_pre_contract(one, windows.get(places[one.id] + 1, [])) for window in seen for one in window}
    return [found[rumour.id] for rumour in theirs]


def _without(rumour: Rumour, places: Mapping[str, int]) -> Rumour:
    """`places` has the order of each rumour's window. One that is gone counts as a later one."""
    is_ended_later = rumour.elsewhere is not None and places.get(rumour.elsewhere, math.inf) > places[rumour.id]
    is_hindsight = rumour.inferred_from is not None or (rumour.kind is ClaimKind.STAY and is_ended_later)
    if not is_hindsight and rumour.continued_by is None:
        return rumour
    return replace(rumour, continued_by=None, inferred_from=None, elsewhere=None if is_hindsight else rumour.elsewhere)


def _with_pre_contract(rumour: Rumour, after: Sequence[Rumour]) -> Rumour:
    """Talks on a new contract are over once he has signed elsewhere for the next window, though he stays till then."""
    if rumour.kind is not ClaimKind.STAY or rumour.stage not in _BARGAINING or rumour.elsewhere or rumour.post:
        return rumour
    sales = (one for one in after if one.kind is ClaimKind.MOVE and one.is_reported_done and not one.is_loan)
    ahead = (one for one in sales if one.club != rumour.club and one.turned_at.date() <= rumour.closes)
    ending = [one.id for one in ahead if rumour.last_news.when.latest <= one.turned_at and not one.loan_return]
    return replace(rumour, elsewhere=min(ending)) if ending else rumour


def _seen_from(before: Sequence[Rumour], window: list[Rumour], after: Sequence[Rumour]) -> list[Rumour]:
    sequels = {later.continues: later.id for later in sorted(after, key=lambda later: later.id)}
    window = [replace(one, continued_by=sequels[one.id]) if one.id in sequels else one for one in window]
    arrival = _arrival(before, window, after)
    if arrival is None:
        return window
    move, witness = arrival

    def settled(rumour: Rumour) -> Rumour:
        if rumour is move:
            return replace(rumour, inferred_from=witness)
        is_ended = (
            settles(move, rumour) and not rumour.elsewhere and (rumour.kind is ClaimKind.STAY or not rumour.came_true)
        )
        return replace(rumour, inferred_from=witness, elsewhere=move.id) if is_ended else rumour

    return [settled(rumour) for rumour in window]


def _arrival(before: Sequence[Rumour], window: Sequence[Rumour], after: Sequence[Rumour]) -> tuple[Rumour, str] | None:
    """The move that has happened untold, and the id of the first later rumour that has him at that club.

    Only what is told after the deadline counts, and all of it must agree.
    """
    moves = [rumour for rumour in window if rumour.kind is ClaimKind.MOVE and not rumour.loan_return]
    if not moves or any(move.came_true for move in moves):
        return None
    deadline = max(move.closes for move in moves)
    since = [later for later in after if later.home and later.reports[-1].when.latest.date() > deadline]
    homes = {later.home for later in since}
    move = next((move for move in moves if {move.club} == homes and move.elsewhere is None), None)
    if move is None or _is_there_anyway(move.club, before, window, after):
        return None
    documents = {r.document_id for later in since for r in _telling(later) if r.when.latest.date() > deadline}
    if len(documents) < (1 if move.stage in AT_HAND else _WITNESSES):
        return None
    return move, min(since, key=lambda later: (later.reports[0].when.latest, later.id)).id


def _telling(rumour: Rumour) -> list[Report]:
    """The reports that name his club themselves."""
    return [r for r in rumour.reports if rumour.kind is ClaimKind.STAY or from_fact(rumour.home) in r.facts]


def _is_there_anyway(club: str, before: Sequence[Rumour], window: Sequence[Rumour], after: Sequence[Rumour]) -> bool:
    """Whether he is at a club without a move in this window: all along, on loan or back from one, or since later."""
    homes = [rumour.home for rumour in window if rumour.home]
    loans = (rumour for rumour in before if rumour.is_loan and rumour.stage in AT_HAND)
    if 2 * homes.count(club) >= len(homes) or any(club in (loan.club, loan.home) for loan in loans):
        return True
    return any(later.kind is ClaimKind.MOVE and later.club == club for later in after)
