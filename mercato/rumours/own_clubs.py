"""A renewal, a contract or an exit that names no club ("Dybala renews") is of the one that other texts have him at."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from mercato.model import AT_HAND, ENDS, SETTLED, Certainty, ClaimKind, ClubRef, Stage
from mercato.rumours.clubs import with_claim
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names

SIGNING = timedelta(days=7)
"""So long before or after the word of a move, a contract that is signed may be that with his new club."""
_FAREWELLS = timedelta(days=30)
"""So long after a move of an earlier window, that he leaves may still be said of the club that he has left."""


def with_own_club(entry: Entry, entries: Sequence[Entry], moved: Iterable[datetime], names: Names) -> Entry | None:
    """One of a person's `entries` of a window, with his club if it lacks one.

    None where the contract may be that with a new club, and of a stay that is only asked about or can't be placed.
    `moved` has when his moves of earlier windows were told as agreed or done.
    """
    claim = entry.claim
    if entry.club or claim.kind not in (ClaimKind.EXIT, ClaimKind.STAY, ClaimKind.CONTRACT):
        return entry
    moves = [one for one in entries if one.claim.kind is ClaimKind.MOVE]
    if claim.kind is ClaimKind.EXIT:
        left = _club_left(entry, entries, moves, moved)
        return with_claim(entry, replace(claim, from_=left), names) if left else entry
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
    return not _is_off(move, moment, moves)


def _is_off(move: Entry, moment: datetime, moves: Sequence[Entry]) -> bool:
    ends = (one for one in moves if one.club == move.club and one.claim.stage in ENDS)
    return any(move.when.latest < end.when.latest <= moment for end in ends)


def _club_left(
    exit_: Entry, entries: Sequence[Entry], moves: Sequence[Entry], moved: Iterable[datetime]
) -> ClubRef | None:
    """None where he has just changed clubs, so that either may be meant."""
    moment = exit_.when.latest
    signed = (one for one in moves if one.claim.stage is Stage.DONE and not _is_off(one, moment, moves))
    if any(moment - one.when.latest > SIGNING for one in signed) or any(moment - at <= _FAREWELLS for at in moved):
        return None
    if exit_.claim.stage in AT_HAND:  # later texts may have him at his next club, though none tells of the move
        entries = [one for one in entries if one.when.latest <= moment + (SIGNING if one.claim.from_ else timedelta())]
    return _home(entries, moves)


def _home(entries: Sequence[Entry], moves: Sequence[Entry]) -> ClubRef | None:
    """The club that most texts have him at; not one that he is said to join, too."""
    suitors = {move.club for move in moves}
    placed = [one for one in entries if one.home and one.home not in suitors]
    votes = Counter(home for home, _ in {(one.home, one.source.id) for one in placed})
    his = next((one.claim for one in placed if 2 * votes[one.home] > votes.total()), None)
    return (his.from_ or his.club) if his else None
