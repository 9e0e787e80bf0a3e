"""Completed moves that somebody has listed close the rumours on their people, whether or not a report has told them.

Whose move a row of a list is, is decided here, for the status of rumours and for the scores of forecasts alike.
"""

from collections.abc import Callable, Collection, Container, Iterable, Sequence, Set
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Protocol

from mercato.model import ClaimKind, ClubRef, PersonRef
from mercato.model.folding import fold
from mercato.model.rumours import ListedMove, Rumour, RumourOutcome
from mercato.register import Register
from mercato.register.seasons import around
from mercato.rumours.closing import UNBROKEN
from mercato.rumours.clubs import are_alike, first_team
from mercato.rumours.names import PLAIN, Names, clubs_called, womens_club
from mercato.rumours.people import other_forms

_AGE_SLACK = 1
"""Lists give the age on the day of the move or of the scrape; texts give it on the day of the report."""


class Listed(Protocol):
    """Where completed moves are kept."""

    def moves_listed(self) -> int:
        """A number that grows with every move that is added or withdrawn; 0 without any."""

    def moves_of(self, names: Sequence[str], window: str, until: datetime | None, last: int) -> list[ListedMove]:
        """The moves in a window of people with one of these names or ids, as far as they were known by a moment.

        `last` is what `moves_listed` gave: asked once, it serves a whole list of rumours.
        """

    def news(self, since: datetime, until: datetime | None, within: timedelta) -> list[tuple[datetime, PersonRef]]:
        """When whose move was taken in between two moments, of those that had been made `within` a time before."""


@dataclass(frozen=True, slots=True)
class Seeker:
    """Whom an outcome is sought for, with everything that reports and the register say of them.

    `born` begins with the year of birth, where that is known; `clubs` are keys. Of somebody who is told from namesakes
    only by his club, `suitors` are the other ones: who leaves one of them is rather a namesake.
    """

    person: PersonRef
    names: tuple[str, ...] = ()
    born: str = ""
    clubs: frozenset[str] = frozenset()
    current: ClubRef | None = None
    suitors: frozenset[str] = frozenset()

    def why_theirs(self, move: ListedMove, year: int, key: Callable[[ClubRef], str]) -> str | None:
        """Why a move of that year under the same name is this person's; None where it may well be a namesake's."""
        if move.person.id is not None and move.person.id == self.person.id:
            return "same id"
        age = self._age_agrees(move.age, year)
        if age is False:
            return None
        left = None if move.from_ and key(move.from_) in self.suitors else move.from_
        clubs = filter(None, (left, move.to))
        if shared := sorted(club.name for club in clubs if self._is_told(key(club)) or fold(club.name) in self.clubs):
            return f"same name, and {shared[0]} in both" + (", ages agree" if age else "")
        return "same full name, ages agree" if age and self._is_called_in_full(move.person.name) else None

    def _is_called_in_full(self, listed: str) -> bool:
        """Another form of the given name won't do: there are many a Ben and Benjamin Davies of one age."""
        return " " in listed and not folded_names(listed).isdisjoint(map(fold, (self.person.name, *self.names)))

    def _is_told(self, club: str) -> bool:
        return club in self.clubs or any(are_alike(club, told) for told in self.clubs)

    def _age_agrees(self, age: int | None, year: int) -> bool | None:
        """Whether the ages agree, give or take one; None where one of them is not known."""
        if age is None or not self.born[:4].isdigit():
            return None
        return -_AGE_SLACK <= year - int(self.born[:4]) - age <= _AGE_SLACK + 1


def suitors_among(clubs: Set[str], own: Set[str], keys: Iterable[str]) -> frozenset[str]:
    """The `suitors` of a Seeker: none unless a club of his own is known, and each of his keys is a name at a club."""
    return frozenset(clubs - own if own and all("@" in key for key in keys) else ())


def folded_names(listed: str) -> set[str]:
    """What a list's name is found by: "Varga, Nico" is Nico Varga, and "Neymar, Jr." stays as it is too."""
    surname, _, given = listed.partition(",")
    return {fold(listed), fold(f"{given} {surname}".strip())}


def registered_names(person: str, register: Register) -> set[str]:
    """What a list may have a person of the register under: the id, and every name."""
    known = register.people.get(person)
    return {person, known.name, known.full_name, *(name.text for name in known.names)} - {""} if known else set()


def listed_club(club: ClubRef | None, register: Register, told: Container[str] = ()) -> ClubRef | None:
    """A club of a list with the register's id: by its name, where the list gives none or one of its own.

    Of several that are called so ("Inter"), it is the one that is `told` of the person. A name that a rumour has
    without an id stays without.
    """
    if club is None or club.id in register.clubs or PLAIN + fold(club.name) in told:
        return club
    called = clubs_called(club.name, register)
    meant = [id_ for id_ in called if id_ in told] or called
    return ClubRef(club.name, meant[0]) if len(meant) == 1 else club


def listed_clubs(sides: Sequence[ClubRef | None], register: Register, told: Collection[str]) -> list[ClubRef | None]:
    """Both clubs of a row. Who leaves Sporting Gijón for "Sporting" joins another."""
    sure = {club.id for side in sides if (club := listed_club(side, register))}
    others = set(told).difference(sure)
    named = (listed_club(side, register, others) for side in sides)
    clubs = [club and _as_womens_team(club, register, told) for club in named]
    firsts = [club and _as_first_team(club, register, others) for club in clubs]
    return clubs if firsts[0] == firsts[1] else firsts


def _as_womens_team(club: ClubRef, register: Register, told: Collection[str]) -> ClubRef:
    """Chelsea Women for "Chelsea" where only they are `told`: lists call them as the men's team, as texts do."""
    known = register.clubs.get(club.id or "")
    womens = womens_club(known.name if known else club.name, register)
    return womens if _is_among(womens, told) and not _is_among(club, told) else club


def _is_among(club: ClubRef, told: Collection[str]) -> bool:
    return any(key in told for key in (club.id, fold(club.name), PLAIN + fold(club.name)))


def _as_first_team(club: ClubRef, register: Register, told: Collection[str]) -> ClubRef:
    """Chelsea for "Chelsea U21" where Chelsea is `told`, and neither reports nor the register have that side itself."""
    if not told or club.id in register.clubs or _is_among(ClubRef(club.name), told):
        return club
    first = listed_club(ClubRef(first_team(club.name)), register, told)
    return first if first and first.id in told else club


def names_sought(rumour: Rumour, register: Register) -> list[str]:
    """All that a list may have a rumour's person under."""
    called = (rumour.person_name, *rumour.names, *registered_names(rumour.person, register))
    return [*called, *(form for name in called for form in other_forms(name))]


def moves_for(
    rumour: Rumour, listed: Listed, register: Register, until: datetime | None, last: int
) -> list[ListedMove]:
    """The listed moves of a rumour's window; for a coach also those just across a deadline from its last report."""
    names = names_sought(rumour, register)
    moves = listed.moves_of(names, rumour.window, until, last)
    if not rumour.post:
        return moves
    told = rumour.reports[-1].when.latest.date()
    before, _, after = around(rumour.window)
    others = (move for window in (before, after) for move in listed.moves_of(names, window, until, last))
    return [*moves, *(move for move in others if move.day and timedelta() <= move.day - told <= UNBROKEN)]


def with_outcome(rumour: Rumour, moves: Sequence[ListedMove], names: Names) -> Rumour:
    """The rumour with what has come of it, by the moves that are listed under its person's names in its window."""
    if not moves:
        return rumour
    found, seeker = [], _seeker(rumour, names)

    def key(club: ClubRef) -> str:
        own = names.club_key(club)
        alike = [told for told in seeker.clubs if are_alike(own, told)]
        return alike[0] if len(alike) == 1 else own

    for listed in moves:
        from_, to = listed_clubs((listed.from_, listed.to), names.register, seeker.clubs)
        move = replace(listed, from_=from_, to=to)
        if not seeker.why_theirs(move, int(rumour.window[:4]), key):
            continue
        left, joined = (key(club) if club else None for club in (move.from_, move.to))
        came_true = joined not in (rumour.club, left) if rumour.kind is ClaimKind.EXIT else joined == rumour.club
        # Who renews his contract, or has just arrived, may still be sold or lent in the same window.
        stays_put = left == joined or joined in rumour.from_keys
        if came_true or not (stays_put or _is_wanted_since(rumour, move)):
            club = names.club_name(joined, move.to.name) if joined and move.to else ""
            found.append(RumourOutcome(came_true, club, move.day, move.said_by))
    best = max(found, key=lambda outcome: (outcome.came_true, bool(outcome.club_name)), default=None)
    return replace(rumour, outcome=best) if best else rumour


def _is_wanted_since(rumour: Rumour, move: ListedMove) -> bool:
    """Whether he has left for no club, and a move is told since: that is how free agents find one."""
    is_free = move.to is None and rumour.kind is ClaimKind.MOVE
    return is_free and move.day is not None and move.day <= rumour.reports[-1].when.latest.date()


def _seeker(rumour: Rumour, names: Names) -> Seeker:
    """The person of a rumour, with the clubs of all rumours on them in that window."""
    known = names.register.people.get(rumour.person)
    rivals = (names.club_key(ClubRef(rival.club_name)) for rival in rumour.rivals)
    clubs = frozenset((rumour.club, *rumour.from_keys, *rivals))
    born = (known.born if known else "") or rumour.born_about
    called = (*rumour.names, *registered_names(rumour.person, names.register))
    own = set(rumour.from_keys) if rumour.kind is ClaimKind.MOVE else {rumour.club}
    suitors = suitors_among(clubs, own, [rumour.person])
    return Seeker(PersonRef(rumour.person_name, rumour.person), called, born, clubs, suitors=suitors)
