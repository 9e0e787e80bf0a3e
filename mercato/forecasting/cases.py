"""A case: one person, one window and one moment, with the destinations talked of and all that was known then."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from functools import cached_property, partial
from itertools import filterfalse

from mercato.forecasting.arrivals import arrivals_among
from mercato.forecasting.destinations import Destination, business_begins, signings_among, with_signings
from mercato.forecasting.identity import registered
from mercato.forecasting.moves import Move, MoveKind
from mercato.forecasting.outcomes import Fate, Outcome, OutcomeBook, club_key, end_of, same_club, why_theirs
from mercato.forecasting.reports import Report, ReportBook
from mercato.forecasting.returns import is_told_by, returns_among
from mercato.forecasting.swaps import failure_of, hangs_on_a_swap
from mercato.forecasting.talk import Listener, Story, as_heard, with_loans
from mercato.model import LOANS, ClaimKind, ClubRef, PersonRef, Stage
from mercato.register import Person, Register
from mercato.register.seasons import Calendar, SeasonWindow, order
from mercato.rumours.entries import born_about
from mercato.rumours.names import Names
from mercato.rumours.news import OLD_NEWS
from mercato.rumours.outcomes import Seeker, registered_names, suitors_among

ELSEWHERE = "elsewhere"
STAY = "stay"


@dataclass(frozen=True, slots=True)
class World:
    """Everything that forecasts look things up in. Whatever has a date in it is asked for as of a moment only."""

    register: Register
    calendar: Calendar
    reports: ReportBook
    outcomes: OutcomeBook

    def returns(self, key: str, moment: datetime) -> tuple[Report, ...]:
        """The reports on a person's returns from loan, by what was known at a moment."""
        return returns_among(self.reports.of_person(key, moment))


@dataclass(frozen=True)
class Case:
    """One person, one window, one moment. `reports` are the talk for that window, in the order of publication."""

    world: World
    person: PersonRef
    key: str
    window: str
    day: date
    reports: tuple[Report, ...]
    destinations: tuple[Destination, ...]
    returns: tuple[Report, ...] = ()
    """The reports on returns from loan, which are no talk."""
    arrivals: tuple[Report, ...] = ()
    """Nor are those on the club that he has joined as a free agent before the window, and may now leave."""
    older: tuple[Report, ...] = ()
    """The reports that are filed under earlier windows, in the order of publication."""

    @property
    def moment(self) -> datetime:
        """The end of the day: nothing later is used."""
        return end_of(self.day)

    @property
    def identity(self) -> str:
        """The person's key by all reports, later ones too: for holding people out and resampling them, no signal."""
        return self.world.reports.key_of(self.key)

    def key_of(self, report: Report) -> str:
        """Whom a report is on, by what was known on the day."""
        return self.world.reports.key_of(report.node, self.day)

    @cached_property
    def settled(self) -> Move | None:
        """The person's move in this window, where a list or the club had told it by the day: nothing is left to say."""
        is_void = partial(self.is_void, returns=self.returns)
        outcome = self.world.outcomes.outcome(self.seeker, self.window, None, self.day, is_void)
        return max(outcome.moves, key=self.world.outcomes.known_at) if outcome.fate is Fate.MOVED else None

    def _is_return(self, move: Move) -> bool:
        return is_told_by(move, self.returns)

    def is_void(self, move: Move, returns: Sequence[Report]) -> bool:
        """Whether a move is no outcome: one of some `returns`, or that of `arrivals`, under whichever window."""
        lies_behind = any(report.to and move.to and same_club(report.to, move.to) for report in self.arrivals)
        return lies_behind or is_told_by(move, returns)

    def as_for(self, destination: Destination) -> Case:
        """The case by which a destination is judged: without the days on which silence tells nothing of it.

        Chances fall with silence because talk that leads somewhere goes on. Of a signing nobody talks on, nor of a
        deal that waits for its winter. What is said of him meanwhile is left out, unless he is to stay where he was.
        """
        told, window = destination.last.day, destination.window
        stays = (one.club for one in self.reports if one.kind is ClaimKind.STAY and one.day > told and one.club)
        if any(club and not same_club(club, destination.club) for club in stays):
            return self
        if destination.is_signed:
            day = min(told, window.closes)
        elif destination.waits_for_winter and self.day <= window.closes:
            day = told + max(self.day - window.opens, timedelta())
        else:
            return self
        reports = tuple(report for report in self.reports if report.day <= told)
        rivals = tuple(one for one in self.destinations if any(report.day <= told for report in one.reports))
        return self if day == self.day else replace(self, day=day, reports=reports, destinations=rivals)

    @cached_property
    def record(self) -> Person | None:
        """The register's entry. Only what doesn't change is taken from it: names, date of birth, position."""
        return self.world.register.people.get(self.person.id or "")

    @cached_property
    def moves(self) -> tuple[Move, ...]:
        """The person's earlier moves, as far as they were known on the day; oldest first.

        One that is announced for a later window is not among them, nor is a return from loan.
        """
        book = self.world.outcomes
        known = [m for m in book.candidates(self.seeker) if book.known_at(m) <= self.day and why_theirs(self.seeker, m)]
        made = [m for m in known if m.window is None or order(m.window) <= order(self.window)]
        return tuple(sorted(filterfalse(self._is_return, made), key=book.known_at))

    @cached_property
    def seeker(self) -> Seeker:
        """Under which names and clubs to look for the person's moves; from reports known on the day."""
        known = self.world.reports.of_person(self.key, self.moment)
        return seeker(self.world, self.person, known)

    @cached_property
    def current(self) -> ClubRef | None:
        """Where the person is, by the newest report that says so, else by the latest known move."""
        said = current_club(self.reports)
        if said is not None:
            return said
        return next((m.to for m in reversed(self.moves) if m.kind is not MoveKind.LOAN and m.to), None)


def current_club(reports: Sequence[Report]) -> ClubRef | None:
    """The club that most of the reports have the person leave or stay with; the newest of those where they are even."""
    votes: dict[str, tuple[int, int, ClubRef]] = {}
    for place, report in enumerate(reports):
        club = report.from_ or (report.club if report.kind in (ClaimKind.STAY, ClaimKind.CONTRACT) else None)
        if club is not None:
            count = votes.get(club_key(club), (0, 0, club))[0]
            votes[club_key(club)] = (count + 1, place, club)
    return max(votes.values(), key=lambda vote: vote[:2])[2] if votes else None


def seeker(world: World, person: PersonRef, reports: Sequence[Report]) -> Seeker:
    """Whom to look for in lists of moves: every name in the register, every club that the reports name."""
    record = world.register.people.get(person.id or "")
    names = {report.person.name for report in reports} | registered_names(person.id or "", world.register)
    clubs = {club_key(club) for report in reports for club in (report.to, report.from_, report.club) if club}
    born = (record.born if record else "") or born_about([report.entry for report in reports])
    own = {club_key(club) for report in reports for club in (report.from_, report.club) if club}
    suitors = suitors_among(clubs, own, (report.entry.node for report in reports))
    return Seeker(person, tuple(sorted(names)), born, frozenset(clubs), current_club(reports), suitors)


def _first_moves(reports: Sequence[Report]) -> list[Report]:
    """Without the loans that a text tells as part of a purchase: the borrower is no rival of the buyer."""
    bought = {(r.document_id, r.stage, club_key(r.to)) for r in reports if r.to and r.deal not in LOANS}

    def follows(one: Report) -> bool:
        return one.from_ is not None and (one.document_id, one.stage, club_key(one.from_)) in bought

    return [report for report in reports if not (report.deal in LOANS and follows(report))]


def _in_order(report: Report) -> tuple[object, ...]:
    """By publication; where that doesn't tell, as in the rumours."""
    return report.published_at, *report.entry.order


class CaseMaker:
    """Makes the cases of a world; what a case holds was known at the end of its day."""

    def __init__(self, world: World) -> None:
        self.world = world
        self._listener = Listener(Names(world.register))

    def country(self, club: ClubRef) -> str:
        """The nation in whose window the club buys; England's where it is not known."""
        known = self.world.register.clubs.get(club.id or "")
        return known.country if known and known.country else "ENG"

    def window_for(self, club: ClubRef, day: date) -> SeasonWindow:
        """The window in which a club may register players next, on that day."""
        return self.world.calendar.current(day, self.country(club))

    def looks_back(self, report: Report, day: date | None = None) -> bool:
        """Whether a report is on a window that had closed by a day, else when it was published."""
        day = day or report.published
        ahead = self.window_for(report.to, day) if report.to else self.world.calendar.current(day)
        return order(report.filed_under) < order(ahead.name)

    def case(self, key: str, window: str, day: date) -> Case | None:
        """The case of a person as of the end of a day; None where nothing had been reported for the window.

        Its talk is what was said since the window before closed, or was said for it earlier. What rumours file under
        a window before it is history, however late it was told or read. A return from loan is neither.
        """
        case = self._alone(key, window, day)
        if case is None or not any(map(hangs_on_a_swap, case.destinations)):
            return case
        return replace(case, destinations=tuple(self._with_halves(case, one) for one in case.destinations))

    def _with_halves(self, case: Case, destination: Destination) -> Destination:
        if not hangs_on_a_swap(destination):
            return destination
        halves = list(self._other_halves(case, destination))
        if any(his.settled and his.settled.to and same_club(his.settled.to, half.club) for his, half in halves):
            return destination  # it has come true after all
        return replace(destination, overtaken_by=failure_of([half for _, half in halves], destination))

    def _other_halves(self, case: Case, destination: Destination) -> Iterator[tuple[Case, Destination]]:
        """Who would go the opposite way by a text on both, as known on the case's day."""
        home = current_club(destination.reports) or case.current
        if home is None:
            return
        texts = {report.document_id for report in destination.reports}
        beside = (one for one in self.world.reports.at_club(club_key(home), case.moment) if one.document_id in texts)
        others = sorted({case.key_of(report) for report in beside} - {case.key})
        for his in filter(None, (self._alone(key, case.window, case.day) for key in others)):
            for half in his.destinations:
                sellers = [report.from_ for report in half.reports] if current_club(half.reports) else [his.current]
                is_opposite = same_club(half.club, home) and any(c and same_club(c, destination.club) for c in sellers)
                if is_opposite and any(report.document_id in texts for report in half.reports):
                    yield his, half

    def _alone(self, key: str, window: str, day: date) -> Case | None:
        """The case by the person's own reports: each half of a swap asks for the other's."""
        moment, key = end_of(day), self.world.reports.key_of(key, day)
        began = self._began(window)
        reports: list[Report] = []
        older: list[Report] = []
        returns = self.world.returns(key, moment)
        back = {report.claim_id for report in returns}
        talk = _first_moves([one for one in self.world.reports.as_joined(key, moment) if one.claim_id not in back])
        for report in sorted(talk, key=_in_order):
            ahead = order(report.filed_under) - order(window)
            (reports if ahead == 0 or (ahead > 0 and report.published > began) else older).append(report)
        if not (reports := self.world.reports.with_own_club(reports, older)):
            return None
        arrivals = arrivals_among(reports, business_begins(self.world.calendar.window(window)))
        person, reports = self._person(key, [*older, *reports]), [one for one in reports if one not in arrivals]
        case = Case(self.world, person, key, window, day, tuple(reports), (), returns, arrivals, tuple(older))
        if any(report.kind is ClaimKind.STAY for report in reports):
            reports = with_loans(reports, case.moves)
        stories = self._listener.stories(reports)
        reports = as_heard(reports, stories)
        stages = {subject: story.stage for subject, story in stories.items()}
        pairs: dict[str, list[Report]] = {}
        for report in reports:
            if report.kind is ClaimKind.MOVE and report.to is not None:
                pairs.setdefault(club_key(report.to), []).append(report)
        buyers = self._buyers(older) if Stage.DONE in stages.values() else set()
        destinations = tuple(
            Destination(
                club,
                self.world.calendar.window(window, self.country(club)),
                tuple(found),
                sum(1 for report in older if report.to is not None and club_key(report.to) == name),
                day,
                stages.get((ClaimKind.MOVE, found[-1].entry.club, window)),
                is_recalled=found[-1].entry.club in buyers and all(report.stage is Stage.DONE for report in found),
            )
            for name, found in pairs.items()
            if (club := found[-1].to) is not None
        )
        stays_and_exits = (story for (kind, _, _), story in stories.items() if kind is not ClaimKind.MOVE)
        signings = [*stays_and_exits, *self._signed_sooner(older, reports[0])]
        return replace(case, reports=tuple(reports), destinations=with_signings(destinations, signings))

    def _buyers(self, older: Sequence[Report]) -> set[str]:
        signed = (story.business for story in signings_among(self._listener.stories(older).values()))
        return {one.club for one in signed if one.kind is ClaimKind.MOVE and one.deal not in LOANS}

    def _signed_sooner(self, older: Sequence[Report], first: Report) -> list[Story]:
        """The moves and new contracts of earlier windows that were told after the `first` talk for this one."""
        if not any(report.stage is Stage.DONE and report.published_at > first.published_at for report in older):
            return []
        firsts = ((story, story.signing[0]) for story in signings_among(self._listener.stories(older).values()))
        return [story for story, told in firsts if not self.looks_back(told, told.published - OLD_NEWS)]

    def _person(self, key: str, reports: Sequence[Report]) -> PersonRef:
        """The person of a key: as the register has them, else as the newest report under that very key does."""
        known = registered(key, self.world.register)
        if known is not None:
            return PersonRef(known.name, known.id)
        return next((report for report in reversed(reports) if report.node == key), reports[-1]).person

    def _began(self, window: str) -> date:
        """The day on which the talk of this window began: when the one before it closed (England's calendar)."""
        opens = self.world.calendar.window(window).opens
        names = (f"{opens.year}-winter", f"{opens.year - 1}-summer", f"{opens.year}-summer")
        closes = [self.world.calendar.window(name).closes for name in names]
        return max(day for day in closes if day < opens) - timedelta(days=1)

    def outcome(self, case: Case, as_of: date | None = None) -> Outcome:
        """What came of the case's person in its window, sought with all that was ever reported of them."""
        return self._outcome(case, None, as_of)

    def _outcome(self, case: Case, club: ClubRef | None, as_of: date | None) -> Outcome:
        ever = end_of(date.max)
        found = seeker(self.world, case.person, self.world.reports.of_person(case.key, ever))
        is_void = partial(case.is_void, returns=self.world.returns(case.key, ever))
        found = replace(found, current=case.current or found.current)
        return self.world.outcomes.outcome(found, case.window, club, as_of, is_void)

    def joined(self, case: Case, club: ClubRef, as_of: date | None = None) -> bool | None:
        """Whether the person joined the club in the window; None where it can't be known, or not yet counted."""
        found = self._outcome(case, club, as_of)
        return found.joined(club) is not None if self._counts(found, as_of) else None

    def label(self, case: Case, as_of: date | None = None) -> str | None:
        """The key of the destination joined, ELSEWHERE, STAY, or None where it can't be known."""
        outcome = self.outcome(case, as_of)
        if not self._counts(outcome, as_of):
            return None
        joined = next((d.key for d in case.destinations if outcome.joined(d.club)), None)
        return joined or (ELSEWHERE if outcome.fate is Fate.MOVED else STAY)

    def _counts(self, outcome: Outcome, as_of: date | None) -> bool:
        """Moves are known before it is known who stays: counted alone, they would make all talk look true."""
        over = self.world.outcomes.window_known_at(outcome.window) <= (as_of or datetime.now(UTC).date())
        return over and outcome.fate is not Fate.UNKNOWN
