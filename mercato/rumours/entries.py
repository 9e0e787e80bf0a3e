"""Entry: a claim with the document it stands in and the keys by which it is joined with others."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import cache
from statistics import mode

from mercato.ledger import DocumentHead
from mercato.model import LOANS, SETTLED, STEP_KINDS, Claim, ClaimKind, ClubRef, Deal, Role, Stage
from mercato.model.folding import fold
from mercato.model.languages import listed_given_names
from mercato.model.reports import TimeRange
from mercato.register.seasons import is_name, order
from mercato.rumours.edits import Since
from mercato.rumours.names import Names, block_of, is_plain, name_words, person_plain
from mercato.rumours.surnames import node_of
from mercato.rumours.verdicts import Judged

_FAILED = (Stage.REJECTED, Stage.WITHDRAWN)
_AUTUMN = (9, 10)


@dataclass(frozen=True, slots=True)
class Entry:
    """One claim, ready to be joined. `club` is the key of its destination (of the club left, for an exit).

    `home` is that of the club he is at, where the claim has it. `runs_to` is the year in which a contract ends, at the
    earliest, that is agreed or signed and told by its length.
    """

    number: int
    claim: Claim
    source: DocumentHead
    node: str
    block: str
    club: str
    window: str
    clubs: frozenset[str]
    home: str = ""
    runs_to: str = ""
    moved_from: str = ""
    """Its own window, where it goes on with a story of another."""
    pinned: bool = False
    """See `EntryMaker.is_pinned`."""
    since: Since | None = None
    """Of a claim of an edited article."""
    club_read: str = ""
    """What `club` was before the player was known to be a woman; empty where only other texts tell it."""
    former_keys: tuple[str, ...] = ()
    """What `node` was before each merge."""

    @property
    def when(self) -> TimeRange:
        """Between which instants it was published."""
        return self.added or published(self.source)

    @property
    def added(self) -> TimeRange | None:
        """Between which instants it came into its article, where that was after the article's date."""
        return self.since.added if self.since else None

    @property
    def replaced(self) -> tuple[DocumentHead, ...]:
        """Earlier texts of its article, which others may have copied."""
        return self.since.replaced if self.since else ()

    @property
    def has_publisher(self) -> bool:
        """Whether anything tells who published it; a saved page may not."""
        return bool(self.source.address or self.source.outlet)

    @property
    def order(self) -> tuple[datetime, bool, datetime, int, int]:
        """Entries stand in the order in which they were surely there; what is known by the month stands at its end.

        Of two at one time the one that tells more of its sources comes first: a copy drops credits, it adds none.
        One without a publisher comes last: it may be the other, saved.
        """
        cited = len(self.claim.attribution.sources)
        return self.when.latest, not self.has_publisher, self.source.seen_at, -cited, self.number

    @property
    def is_rumour(self) -> bool:
        """Whether it says where somebody goes or stays, not only a fact about them."""
        return self.claim.kind in STEP_KINDS and bool(self.club)

    @property
    def is_borrowed(self) -> bool:
        """Whether it is a fact of an earlier window, whose text tells of this one too."""
        return bool(self.moved_from) and not self.is_rumour


def published(source: DocumentHead) -> TimeRange:
    """Between which instants a document was published; by the time it was seen, where that is all that is known."""
    if source.published is None:
        return TimeRange(None, source.seen_at)
    return TimeRange(source.published.at, source.published.latest)


def _day(source: DocumentHead, since: Since | None) -> date:
    """The earliest that it may be of: a blog of deadline day is read once more when the window has closed."""
    if since and since.added and since.added.earliest:
        return since.added.earliest.date()
    return source.published.day if source.published else source.seen_at.date()


def born_about(entries: Sequence[Entry]) -> str:
    """The year of birth that most ages in a person's entries give, of equals the last; it may be a year too late."""
    told = ((entry.when.latest.year, entry.claim.person_facts) for entry in reversed(entries))
    years = [year - facts.age for year, facts in told if facts and facts.age is not None]
    return str(mode(years)) if years else ""


def named_outlet(outlet: str | None) -> str | None:
    """The outlet that a document came under; blanks and dots alone name none, and make no address of a page."""
    return outlet if outlet and outlet.replace(".", "").strip() else None


def with_sides(claim: Claim, names: Names, person: str = "") -> Claim:
    """News of women's football mostly says "Arsenal" for Arsenal Women: the player or the other club tells."""
    clubs = claim.to, claim.from_, claim.club
    keys = (names.club_key(club) for club in clubs if club)
    is_woman = names.is_woman_player(person or claim.person.id or "") or any(map(names.is_womens, keys))
    if claim.role is not Role.PLAYER or not is_woman:
        return claim
    to, from_, own = (club and names.womens_side(club) for club in clubs)
    return replace(claim, to=to, from_=from_, club=own)


def with_id(club: ClubRef | None, names: Names) -> ClubRef | None:
    """A club with the id that it has in the rumours, also where it was read with none or an outdated one."""
    if club is None or is_plain(key := names.club_key(club), names.register):
        return club
    return ClubRef(club.name, key)


class EntryMaker:
    """Makes entries of claims, with the register's help."""

    def __init__(self, names: Names, judged: Judged | None = None) -> None:
        self.names = names
        self._calendar = names.register.calendar
        self.judged = judged or Judged()

    def entry(self, number: int, claim: Claim, source: DocumentHead, since: Since | None = None) -> Entry:
        """The entry of a claim."""
        read = with_sides(claim, self.names)
        node = self.judged.key(unmerged := self.node(read))
        claim = read if node == read.person.id else with_sides(read, self.names, node)  # imported or merged since
        if source.outlet and not named_outlet(source.outlet):
            source = replace(source, outlet=None)
        clubs = self._clubs(claim)
        club, club_read = (self.names.club_key(goal) if goal else "" for goal in (claim.goal, read.goal))
        day = _day(source, since)
        window = self.window(claim, day)
        own = claim.from_ or claim.club
        home, runs_to = self.names.club_key(own) if own else "", self._runs_to(claim, club, day, window)
        node = node_of(claim, node, day, self.names, self.judged)
        block, pinned = block_of(claim.person.name), self.is_pinned(node)
        return Entry(
            number, claim, source, node, block, club, window, clubs, home, runs_to,
            pinned=pinned, since=since, club_read=club_read, former_keys=self.judged.former_keys(unmerged),
        )  # fmt: skip

    def with_ids(self, claim: Claim) -> Claim:
        """The claim with the ids and the women's teams that the register and the verdicts give it."""
        claim = with_sides(claim, self.names)
        if not (self.names.register.imported or self.judged.same or self.judged.apart):
            return claim  # the reader knew all there is, and looking everybody up slows a large export
        node, id_ = self.judged.key(self.node(claim)), claim.person.id
        if node != id_:
            claim = with_sides(claim, self.names, node)
            if not is_plain(node, self.names.register):
                id_ = node
            elif self.judged.is_split(node):
                id_ = None  # the reader knew of one person of that name
        to, from_, own = (with_id(club, self.names) for club in (claim.to, claim.from_, claim.club))
        return replace(claim, person=replace(claim.person, id=id_), to=to, from_=from_, club=own)

    def common_window(self, entry: Entry) -> str:
        """An entry's window by most countries' deadline, where that of its own country is only assumed."""
        common = self.window(entry.claim, _day(entry.source, entry.since), country="")
        earlier = min(common, entry.window, key=order)
        return entry.window if self._calendar.window(earlier, self.names.country(entry.club)).certain else common

    def is_pinned(self, node: str) -> bool:
        """Whether a key stands for one person, however like a name it looks: by the register or by a verdict."""
        return node in self.names.register.people or node in self.judged.pinned

    def _runs_to(self, claim: Claim, club: str, day: date, window: str) -> str:
        """A renewal is counted from its day, a new club's contract from its window."""
        length = claim.terms.length_years
        if not length or claim.stage not in SETTLED or claim.deal in LOANS:
            return ""
        start = day.year + (day.month - 1) / 12 if claim.kind is ClaimKind.STAY else order(window) / 2
        # Where the season is the calendar year, three years from January end in a December.
        early = 0.5 if self.names.country(club) in self._calendar.by_calendar_year else 0
        return str(max(day.year, int(start + length - early)))

    def _clubs(self, claim: Claim) -> frozenset[str]:
        return frozenset(self.names.club_key(club) for club in (claim.to, claim.from_, claim.club) if club)

    def node(self, claim: Claim) -> str:
        """The person's key as this one claim gives it; a name of several people is told apart by its club."""
        plain = person_plain(claim.person)
        is_split = plain in self.judged.shared_names  # then the register's one of that name may be the other
        if claim.person.id and not is_split and not self.judged.are_apart(plain, claim.person.id):
            return self.names.person_now(claim.person.id)
        clubs = self._clubs(claim)
        known = [person.id for person in self.names.register.people_called(claim.person.name)]
        if len(known) == 1 and not is_split and not self._is_namesake(claim, known[0], clubs):
            return known[0]
        fitting = [id_ for id_ in known if self.names.person_clubs(id_) & clubs]
        if len(fitting) == 1:
            return fitting[0]
        shared = known or is_split or len(name_words(claim.person.name)) < 2
        if not shared or not clubs:
            return plain
        home = next((ref for ref in (claim.from_, claim.club, claim.to) if ref), None)
        return f"{plain}@{self.names.club_key(home)}" if home else plain

    def _is_namesake(self, claim: Claim, known: str, clubs: frozenset[str]) -> bool:
        """Whether a bare given name is at a club, and none of the claim's is the known man's.

        The register's clubs may be out of date, so they don't speak against a name that few have.
        """
        his = self.names.person_clubs(known)
        is_elsewhere = bool(his and (claim.from_ or claim.club)) and his.isdisjoint(clubs)
        return is_elsewhere and fold(claim.person.name) in _given_names()

    def window(self, claim: Claim, day: date, country: str | None = None) -> str:
        """The window that a claim is for: the one it names, else the one of the day of its text where the club is."""
        when, goal = claim.when, claim.goal
        if when and when.window and is_name(when.window):
            return when.window
        if country is None:
            country = self.names.country(self.names.club_key(goal) if goal else "")
        if when and when.date and len(when.date) == 10:
            return self._calendar.current(datetime.fromisoformat(when.date).date(), country).name
        return self._calendar.current(day - _lag(claim, day), country).name


@cache
def _given_names() -> frozenset[str]:
    return frozenset(map(fold, listed_given_names()))


def _lag(claim: Claim, day: date) -> timedelta:
    """For how long after a deadline such a claim is still of the window that has closed."""
    if claim.role is Role.COACH and claim.stage is not Stage.DONE:
        return timedelta()  # no deadline ends what is under way with him: it is placed with its later reports
    if claim.kind is not ClaimKind.STAY and claim.stage in _FAILED:
        return timedelta(days=7)  # what has fallen through is told for days, and nobody bids for the next window yet
    if claim.kind is not ClaimKind.STAY and claim.stage is Stage.INTEREST:
        return timedelta()  # who only watches on the morning after looks to the next window
    if claim.kind is ClaimKind.STAY or claim.stage not in SETTLED:
        return timedelta(days=1)  # the morning's papers were written on deadline day
    # Coaches and free agents sign at any time, and in February clubs do sign for the summer.
    sold = claim.role is Role.PLAYER and claim.to and claim.from_ and claim.deal is not Deal.FREE
    if sold and claim.stage is Stage.DONE:
        return timedelta(days=30 if day.month in _AUTUMN else 7)
    return timedelta(days=4)
