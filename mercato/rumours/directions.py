"""Nobody joins the club that he is at. One text can't always tell which that is; a window's reports together can.

"Accord entre Lyon et Manchester City" names buyer and seller in either order, and a renewal may read like a signing.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from mercato.model import LOANS, ClaimKind, Stage
from mercato.model.rumours import Rumour
from mercato.rumours.entries import Entry

_WITNESSES = 2  # other documents that must have him at the club
_SAME_NEWS = timedelta(days=7)


def with_directions(entries: Sequence[Entry], earlier: Iterable[Rumour]) -> list[Entry]:
    """A person's entries. A move to his own club is turned round where others tell the same deal, else left out.

    Who is or was on loan may well go back to his own club, or be bought by the one that he is at: nothing is changed.
    """
    moves = [entry for entry in entries if entry.claim.kind is ClaimKind.MOVE]
    homeward = {club for club in {move.club for move in moves} if _is_his(club, entries)}
    if not homeward or any(rumour.is_loan for rumour in earlier):
        return list(entries)
    return [one for entry in entries for one in (_mended(entry, moves) if _leads_to(entry, homeward) else [entry])]


def _leads_to(entry: Entry, clubs: set[str]) -> bool:
    return entry.claim.kind is ClaimKind.MOVE and entry.club in clubs


def _is_his(club: str, entries: Sequence[Entry]) -> bool:
    """Whether most documents have him at a club, already when he is first said to join it, and at no other."""
    joining = [entry for entry in entries if _leads_to(entry, {club})]
    told = {entry.source.id for entry in joining}
    others = [entry for entry in entries if entry.home and entry.source.id not in told]
    there = [entry for entry in others if entry.home == club]
    if len({entry.source.id for entry in there}) < max(_WITNESSES, len(told) + 1):
        return False
    sellers = {entry.home for entry in joining}
    if any(entry.claim.deal in LOANS for entry in joining) or any(entry.home in sellers for entry in others):
        return False
    return there[0].when.latest - joining[0].when.latest <= _SAME_NEWS


def _mended(entry: Entry, moves: Sequence[Entry]) -> Iterator[Entry]:
    """What is left of a move to his own club. A signing may be true, and he lent or sold on since."""
    opposite = [move for move in moves if move.club == entry.home]
    if any(move.claim.deal in LOANS for move in opposite) or (entry.claim.stage is Stage.DONE and not opposite):
        yield entry
        return
    is_told = any(move.source.id == entry.source.id for move in opposite)
    if not is_told and any(abs(move.when.latest - entry.when.latest) <= _SAME_NEWS for move in opposite):
        claim = replace(entry.claim, to=entry.claim.from_, from_=entry.claim.to)
        yield replace(entry, claim=claim, club=entry.home, home=entry.club)
