"""A renewal or a contract whose text names no club ("Dybala renews") is with the one that other texts have him at."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from mercato.model import ENDS, SETTLED, Certainty, ClaimKind, ClubRef, Stage
from mercato.rumours.clubs import with_claim
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names

SIGNING = timedelta(days=7)
"""So long before or after the word of a move, a contract that is signed may be that with his new club."""


def with_own_club(entry: Entry, entries: Sequence[Entry], names: Names) -> Entry | None:
    """One of a person's `entries` of a window, with his club if it lacks one.

    None where the contract may be that with a new club, and of a stay that is only asked about or can't be placed.
    """
    claim = entry.claim
    if entry.club or claim.kind not in (ClaimKind.STAY, ClaimKind.CONTRACT):
        return entry
    moves = [one for one in entries if one.claim.kind is ClaimKind.MOVE]
    if claim.certainty is Certainty.ASKED or any(_may_sign(move, entry.when.latest, moves) for move in moves):
        return None
    if home := _home(entries, moves):
        return with_claim(entry, replace(claim, club=home), names)
    return entry if claim.kind is ClaimKind.CONTRACT else None


def _may_sign(move: Entry, moment: datetime, moves: Sequence[Entry]) -> bool:
    """Whether a move is settled by about a moment, or was close just before it; unless it has been called off."""
    told, stage = move.when.latest, move.claim.stage
    is_close = stage is Stage.ADVANCED and moment - SIGNING <= told <= moment
    if not (is_close or (stage in SETTLED and told <= moment + SIGNING)):
        return False
    return not any(m.club == move.club and m.claim.stage in ENDS and told < m.when.latest <= moment for m in moves)


def _home(entries: Sequence[Entry], moves: Sequence[Entry]) -> ClubRef | None:
    """The club that most texts have him at; not one that he is said to join, too."""
    suitors = {move.club for move in moves}
    placed = [one for one in entries if one.home and one.home not in suitors]
    votes = Counter(home for home, _ in {(one.home, one.source.id) for one in placed})
    his = next((one.claim for one in placed if 2 * votes[one.home] > votes.total()), None)
    return (his.from_ or his.club) if his else None
