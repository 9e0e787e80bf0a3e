"""What came of a person in a window: the moves that fit, with the reasons, and whether their absence can be known.

An outcome comes from lists of completed moves or from a club's own announcement, never from what a rumour says of
itself. Where neither club's moves are covered by a list, nothing is known, and nothing is guessed.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from functools import cached_property
from itertools import product

from mercato.forecasting.moves import Move, MoveKind, changes_club
from mercato.forecasting.women import womens_team
from mercato.model import ClubRef
from mercato.model.folding import fold
from mercato.register import Register
from mercato.register.seasons import Calendar, season_windows
from mercato.rumours.clubs import are_alike
from mercato.rumours.names import Names
from mercato.rumours.outcomes import Seeker, folded_names, listed_clubs
from mercato.rumours.people import other_forms


class Fate(StrEnum):
    """What came of a person in a window; in the order in which one is preferred where several are known."""

    MOVED = "moved"
    RENEWED = "renewed"
    STAYED = "stayed"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class Outcome:
    """What came of a person in a window. `moves` are those that count, `reasons` say why they were taken for theirs."""

    fate: Fate
    window: str
    moves: tuple[Move, ...] = ()
    reasons: tuple[str, ...] = ()
    known_at: date | None = None

    def joined(self, club: ClubRef) -> Move | None:
        """The move to that club, if there was one; as it was known first, where several have told it."""
        return next((move for move in self.moves if move.to and same_club(move.to, club)), None)


def same_club(one: ClubRef, other: ClubRef) -> bool:
    """Whether two references mean one club: by their keys, or by name (lists and register may differ in ids)."""
    return are_alike(club_key(one), club_key(other)) or fold(one.name) == fold(other.name)


def club_key(club: ClubRef) -> str:
    """What a club is filed under."""
    return club.id or fold(club.name)


@dataclass
class OutcomeBook:
    """All known moves, findable by person; and which clubs' moves are covered in which window.

    `countries` has the country of each club by its id: in whose window it buys. The `register` tells which clubs a
    list means.
    """

    calendar: Calendar
    countries: Mapping[str, str] = field(default_factory=dict)
    register: Register | None = None
    _by_name: dict[str, list[Move]] = field(default_factory=lambda: defaultdict(list))
    _covered: dict[tuple[str, str], set[str]] = field(default_factory=lambda: defaultdict(set))
    """By window and club: the last window that each of the rows which cover it may lie in."""
    _nations: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))
    _business: dict[str, list[Move]] = field(default_factory=lambda: defaultdict(list))
    _traffic: dict[tuple[str, str], float | None] = field(default_factory=dict)

    def add(self, moves: Iterable[Move]) -> None:
        """Take in moves. Coverage counts for every row, ends of loans among them."""
        moves = [self._with_ids(move) for move in moves]
        self._traffic.clear()
        for move in map(self._as_covering, moves):
            windows = (move.window,) if move.window else season_windows(move.season)
            for club, window in product(move.covered, windows):
                for key in (club_key(club), fold(club.name)):
                    self._covered[window, key].add(move.last_window)
                self._nations[window].add(self.countries.get(club.id or "", ""))
        for move in [*changes_club(moves), *(m for m in moves if m.kind is MoveKind.RENEWAL)]:
            if move.window and move.kind in (MoveKind.PERMANENT, MoveKind.LOAN):
                self._business[move.window].append(self._as_covering(move))
            for name in {*folded_names(move.person.name), move.person.id or ""} - {""}:
                self._by_name[name].append(move)

    def covers(self, club: ClubRef | None, window: str, as_of: date | None = None) -> bool:
        """Whether every move of that club in that window is in a list that was known on `as_of`.

        A list by seasons tells who has stayed in the summer no sooner than who has moved: after the winter.
        """
        keys = (club_key(club), fold(club.name)) if club else ()
        ends = {end for key in keys for end in self._covered.get((window, key), ())}
        return any(as_of is None or self.window_known_at(end) <= as_of for end in ends)

    def last_window(self, day: date) -> str:
        """The name of the latest window whose moves were known on `day`."""
        names = [f"{year}-{kind}" for year in (day.year, day.year - 1) for kind in ("summer", "winter")]
        return next(name for name in names if self.window_known_at(name) <= day)

    def last_windows(self, day: date) -> tuple[str, str]:
        """The names of the last two windows whose moves were known on `day`, the latest first."""
        last = self.last_window(day)
        year, kind = int(last[:4]), last[5:]
        return last, f"{year}-winter" if kind == "summer" else f"{year - 1}-summer"

    def traffic(self, day: date) -> float | None:
        """Moves of a winter window for one of the summer's, by the last season known on `day`; None without one.

        Only clubs that are covered in both count: a whole summer against a few moves of a winter tells nothing.
        """
        windows = self.last_windows(day)
        if windows not in self._traffic:
            counts = {window[5:]: self._count(window, windows) for window in windows}
            self._traffic[windows] = counts["winter"] / counts["summer"] if all(counts.values()) else None
        return self._traffic[windows]

    def _count(self, window: str, covered_in: Sequence[str]) -> int:
        """Sales and loans in a window of the clubs covered in some windows; once, however many lists have one."""
        return len(
            {
                (fold(move.person.name), move.to and club_key(move.to))
                for move in self._business.get(window, ())
                if any(all(self.covers(club, name) for name in covered_in) for club in (move.to, move.from_))
            }
        )

    def known_at(self, move: Move) -> date:
        """When a move became known: its day, else the day after its window closed everywhere."""
        if move.day is not None:
            return move.day
        return self.window_known_at(move.last_window)

    def window_known_at(self, window: str) -> date:
        """When it is known who has not moved in a window: the day after the last country whose clubs a list covers.

        Where no list covers a club whose country is known, the last country of all closes it.
        """
        nations = self._nations.get(window, set()) - {""}
        closes = [self.calendar.window(window, nation).closes for nation in nations]
        return max(closes, default=self.calendar.last_close(window)) + timedelta(days=1)

    def outcome(
        self,
        seeker: Seeker,
        window: str,
        destination: ClubRef | None,
        as_of: date | None = None,
        is_void: Callable[[Move], bool] = lambda _: False,
    ) -> Outcome:
        """What came of the person in that window as far as it was known on `as_of` (now, where that is not given).

        With a `destination`, "did not join it" is also known where that club's own moves are covered. A move that
        `is_void` counts for nothing.
        """
        found = [
            (move, reason)
            for move in sorted(self.candidates(seeker), key=self.known_at)
            if move.may_lie_in(window)
            and not is_void(move)
            and (as_of is None or self.known_at(move) <= as_of)
            and (reason := why_theirs(seeker, move))
        ]
        if destination is not None and all(_leaves_open(move, seeker, destination) for move, _ in found):
            found = []
        moved = [(move, reason) for move, reason in found if move.kind is not MoveKind.RENEWAL]
        if moved:
            moves, reasons = zip(*moved, strict=True)
            return Outcome(Fate.MOVED, window, moves, reasons, min(map(self.known_at, moves)))
        if found:
            moves, reasons = zip(*found, strict=True)
            return Outcome(Fate.RENEWED, window, moves, reasons, min(map(self.known_at, moves)))
        reason = self._absence_counts(seeker, window, destination, as_of)
        if reason is None:
            return Outcome(Fate.UNKNOWN, window, reasons=("neither club's moves are covered by a list",))
        return Outcome(Fate.STAYED, window, reasons=(reason,), known_at=self.window_known_at(window))

    def _absence_counts(
        self, seeker: Seeker, window: str, destination: ClubRef | None, as_of: date | None
    ) -> str | None:
        if self.covers(seeker.current, window, as_of) and seeker.current is not None:
            return f"no move in a list that holds every move of {seeker.current.name}"
        if destination is not None and self.covers(destination, window, as_of):
            return f"not among the arrivals of {destination.name}, which a list holds completely"
        return None

    def candidates(self, seeker: Seeker) -> list[Move]:
        """The moves under any of the person's names or under their id, each once."""
        keys = [key for name in (seeker.person.name, *seeker.names) for key in (fold(name), *other_forms(name))]
        keys += [seeker.person.id] if seeker.person.id else []
        found = {id(move): move for key in keys for move in self._by_name.get(key, ())}
        return [self._with_ids(move, seeker.clubs) for move in found.values()]

    def _as_covering(self, move: Move) -> Move:
        """With the teams that it covers. Whose move it is goes by the names in the list, as reports have those too."""
        if not move.covers_women or self._names is None:
            return move
        from_, to = (club and womens_team(club, self._names) for club in (move.from_, move.to))
        return replace(move, from_=from_, to=to)

    @cached_property
    def _names(self) -> Names | None:
        return Names(self.register) if self.register else None

    def _with_ids(self, move: Move, told: Collection[str] = ()) -> Move:
        if self.register is None:
            return move
        from_, to = listed_clubs((move.from_, move.to), self.register, told)
        return move if from_ is move.from_ and to is move.to else replace(move, from_=from_, to=to)


def loses_coverage(dropped: Iterable[Move], moves: Sequence[Move]) -> bool:
    """Whether a corrected list covers no club any more, or still names one that only its `dropped` rows covered."""
    before, now = _sides(dropped, covered=True), _sides(moves, covered=True)
    return bool((before - now) & _sides(moves, covered=False) if now else before)


def _sides(moves: Iterable[Move], *, covered: bool) -> set[tuple[ClubRef, str]]:
    return {
        (club, move.last_window)
        for move in moves
        for club, is_covered in ((move.to, move.buyer_covered), (move.from_, move.seller_covered))
        if club and is_covered == covered
    }


def _leaves_open(move: Move, seeker: Seeker, destination: ClubRef) -> bool:
    """Who has arrived at the club that he is said to leave may be lent on: that tells nothing of where to."""
    if move.to is None or seeker.current is None or move.kind is MoveKind.RENEWAL:
        return False
    return same_club(move.to, seeker.current) and not same_club(move.to, destination)


def why_theirs(seeker: Seeker, move: Move) -> str | None:
    """Why a move under the same name is this person's, by the rumours' rule; None where it may be somebody else's."""
    return seeker.why_theirs(move.listed, move.year, club_key)


def end_of(day: date) -> datetime:
    """The last moment of a day, UTC."""
    return datetime.combine(day, time.max, UTC)


def count_fates(outcomes: Sequence[Outcome]) -> dict[Fate, int]:
    """How many of each; what is unknown is left out of every rate, and counted here."""
    return {fate: sum(outcome.fate is fate for outcome in outcomes) for fate in Fate}
