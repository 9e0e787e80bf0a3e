"""Rumour and what it is made of: its status, conflicts, fees, conditions, rivals and outcome."""

from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from mercato.model.claims import LOANS, ClaimKind, ClubRef, Deal, MoneyKind, PersonRef, Stage, Wage
from mercato.model.reports import Lead, Newness, OriginNode, Report, ReportRole, TimeRange

SURELY_READ = 0.7
"""The reader's confidence from which a claim is believed to be what its text says, with no other to bear it out."""


class RumourStatus(StrEnum):
    """Where a rumour stands at a moment."""

    OPEN = "open"
    OFF = "off"
    DONE = "done"
    ELSEWHERE = "elsewhere"
    WINDOW_CLOSED = "window closed"
    NO_MOVE_KNOWN = "no move known"

    @property
    def meaning(self) -> str:
        """One sentence for help, docs and API."""
        return _STATUS_MEANINGS[self]


_STATUS_MEANINGS = {
    RumourStatus.OPEN: "It can still happen in its window, and nobody has ended it.",
    RumourStatus.OFF: "The latest word is a refusal, a withdrawal, a denial, that he stays, or another's appointment.",
    RumourStatus.DONE: "It is reported or listed as completed, or later reports have the person at that club.",
    RumourStatus.ELSEWHERE: "The person is reported or listed to have moved to another club, or gone, by that window.",
    RumourStatus.WINDOW_CLOSED: "Its window closed without a report that it was completed.",
    RumourStatus.NO_MOVE_KNOWN: "A stay's window has closed, and neither a move nor a new contract is known.",
}


class Momentum(StrEnum):
    """How news of the last week compares with the week before."""

    RISING = "rising"
    STEADY = "steady"
    FALLING = "falling"
    QUIET = "quiet"


@dataclass(frozen=True, slots=True)
class ConflictValue:
    """One of the values that can't all be true, who stands for it and the claims that say so."""

    value: str
    origins: tuple[str, ...]
    claims: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Conflict:
    """Values that exclude each other; `chosen` is what the rumour takes, `rule` why, in words."""

    what: str
    values: tuple[ConflictValue, ...]
    chosen: str
    rule: str


@dataclass(frozen=True, slots=True)
class SaidFee:
    """A fee as one report said it; `overtaken` by a later bid, an agreement, or another form of the deal."""

    low: float
    high: float
    currency: str
    kind: MoneyKind
    origin: str
    claim: str
    day: date
    overtaken: bool = False


@dataclass(frozen=True, slots=True)
class SaidTerms:
    """The terms on which one report has the last word; what it doesn't tell, or a later one has told, is None."""

    origin: str
    claim: str
    day: date
    length_years: float | None = None
    wage: Wage | None = None
    sell_on_percent: float | None = None
    loan_until: str | None = None


@dataclass(frozen=True, slots=True)
class FusedFee:
    """What all origins together say of the fee, in euros; `about` where a yearly average rate was used.

    `said` is the middle one as it was told, in its own currency.
    """

    low: float
    middle: float
    high: float
    origins: int
    about: bool
    said: SaidFee


@dataclass(frozen=True, slots=True)
class TimelinePoint:
    """A step of a rumour: when, which stage, and on whose word."""

    at: TimeRange
    stage: Stage
    outlet: str
    origin: str
    document_id: str


@dataclass(frozen=True, slots=True)
class ConditionLink:
    """What a rumour is said to hang on; the event is empty where the words don't make it plain."""

    text: str
    claim: str
    origin: str
    kind: ClaimKind | None = None
    person: str | None = None
    person_name: str | None = None
    club: str | None = None
    club_name: str | None = None
    to: str | None = None
    to_name: str | None = None
    negated: bool = False


@dataclass(frozen=True, slots=True)
class ListedMove:
    """A completed move as a list has it; `said_by` names the list. In a renewal both clubs are one."""

    person: PersonRef
    from_: ClubRef | None
    to: ClubRef | None
    day: date | None
    said_by: str
    age: int | None = None


@dataclass(frozen=True, slots=True)
class RumourOutcome:
    """What has come of a rumour by a list of completed moves; `club_name` is where the person is after it."""

    came_true: bool
    club_name: str
    day: date | None
    said_by: str

    def __str__(self) -> str:
        since = f" since {self.day}" if self.day else ""
        return f"{f'with {self.club_name}' if self.club_name else 'gone'}{since}, as listed by {self.said_by}"


@dataclass(frozen=True, slots=True)
class Rival:
    """Another rumour on the same person in the same window."""

    id: str
    kind: ClaimKind
    club_name: str
    stage: Stage | None


@dataclass(frozen=True, slots=True)
class Rumour:
    """All that is said on one person and one destination in one window.

    `kind` is `move` (to `club`), `exit` (from `club`, nobody named) or `stay` (with `club`). `saga` is the id of the
    first rumour of the same pair in a run of consecutive windows. `known_at` of its reports is what `as_of` goes by.
    `elsewhere` is the id of the first completed move to another club, for a stay also exit; `renewed` that of a
    new contract signed after its last report. It `was_sooner` where it has happened in the rumour that it `continues`:
    it had been told ahead for this window, or is told again late. `contract` ends with `contract_club`,
    `new_contract` with the destination. `purchase` is the price of an option or an obligation to buy, as last said.
    `terms` have the new contract's length and wage, the sell-on share and a loan's end, as last said, the latest first.
    `doubtful`: that it is done rests on one unsure reading, or is outvoted; `announced`: a club has told it as done.
    `confidence` is the reader's in the surest of its claims: that a text says so, not that it will happen.
    `post` is the value of a `Post`, empty for a player; `promoted_at` is when its caretaker was given it for good;
    `taken` is the id of another's appointment to it since the last report. `aliases` are the ids that it had, or
    would have, by the names of single reports: before a merge, an import, or a fuller name.
    `position` is the register's for the person, else the one that this window's texts give him most often.
    `continued_by` is the id of the next window's rumour that continues it. Where no report has a move completed, and
    later ones have him at its club, that move and what it has ended are `inferred_from` the first such rumour.
    `loan_return`: a text tells it as a return from loan, and none as a purchase.
    `contract_borrowed`: its `contract` is of an earlier window, by a text that tells of this one too.
    `born_about` is the person's year of birth by the ages in this window's texts.
    `called_off_by` is for an exit the id of a stay that is told since its last report, short of a signed contract;
    for a move that of the other half of its swap, which has fallen through since.
    """

    id: str
    kind: ClaimKind
    person: str
    person_name: str
    club: str
    club_name: str
    window: str
    saga: str
    stage: Stage | None
    closes: date
    closes_certain: bool
    reports: tuple[Report, ...]
    origins: tuple[OriginNode, ...]
    lead: Lead
    timeline: tuple[TimelinePoint, ...]
    names: tuple[str, ...] = ()
    from_names: tuple[str, ...] = ()
    from_keys: tuple[str, ...] = ()
    country: str = ""
    deals: tuple[Deal, ...] = ()
    conflicts: tuple[Conflict, ...] = ()
    contract: str | None = None
    contract_origins: tuple[str, ...] = ()
    fees: tuple[SaidFee, ...] = ()
    conditions: tuple[ConditionLink, ...] = ()
    rivals: tuple[Rival, ...] = ()
    continues: str | None = None
    elsewhere: str | None = None
    outcome: RumourOutcome | None = None
    doubtful: bool = False
    renewed: str | None = None
    was_sooner: bool = False
    new_contract: str | None = None
    new_contract_origins: tuple[str, ...] = ()
    purchase: SaidFee | None = None
    post: str = ""
    taken: str | None = None
    aliases: tuple[str, ...] = ()
    position: str = ""
    contract_club: str = ""
    continued_by: str | None = None
    inferred_from: str | None = None
    terms: tuple[SaidTerms, ...] = ()
    announced: bool = False
    confidence: float | None = None
    loan_return: bool = False
    contract_borrowed: bool = False
    born_about: str = ""
    promoted_at: datetime | None = None
    called_off_by: str | None = None

    @property
    def home(self) -> str:
        """The key of the club that it has the person at; empty where a move names no seller."""
        return self.club if self.kind is not ClaimKind.MOVE else next(iter(self.from_keys), "")

    @property
    def is_loan(self) -> bool:
        """Whether the form that was said last is a loan."""
        return bool(self.deals) and self.deals[0] in LOANS

    @property
    def turned_at(self) -> datetime:
        """When it reached its stage. Raises IndexError where it has none."""
        return self.timeline[-1].at.latest

    @property
    def signed_at(self) -> datetime:
        """Of one that is done: since when the deal holds as it now is."""
        return self.promoted_at or self.turned_at

    @property
    def may_be_misread(self) -> bool:
        """Whether no text surely tells of it, and no list bears it out."""
        is_borne_out = self.outcome is not None and self.outcome.came_true
        return self.confidence is not None and self.confidence < SURELY_READ and not is_borne_out

    @property
    def is_reported_done(self) -> bool:
        """Whether it is reported as completed, and that is to be believed."""
        return self.stage is Stage.DONE and not self.doubtful

    @property
    def is_appointment(self) -> bool:
        """Whether a club has filled a post by it."""
        is_new = self.kind is ClaimKind.MOVE or self.promoted_at is not None
        return bool(self.post) and is_new and self.is_reported_done and not self.was_sooner

    @property
    def came_true(self) -> bool:
        """Whether it has happened, by a list or by reports; who has joined another club has left his own."""
        if self.outcome is not None:
            return self.outcome.came_true
        has_left = self.elsewhere is not None and self.kind is ClaimKind.EXIT
        has_arrived = self.inferred_from is not None and self.elsewhere is None
        return self.is_reported_done or self.was_sooner or has_left or has_arrived

    @property
    def independent_origins(self) -> tuple[OriginNode, ...]:
        """The origins that support it and do not rest on each other."""
        return tuple(node for node in self.origins if node.independent)

    @property
    def last_news(self) -> Report:
        """The last report that brought something new. Not one that only reopens it: lists are kept in this order."""
        news = [report for report in self.reports if report.is_news and Newness.REOPENED not in report.new]
        return (news or list(self.reports))[-1]

    @property
    def changed_at(self) -> datetime:
        """When news of it last became known; an older report that is found late may bring some."""
        return max((r.known_at for r in self.reports if r.is_news), default=self.reports[-1].known_at)

    @property
    def denials(self) -> tuple[Report, ...]:
        """The reports that say it is not so."""
        return tuple(report for report in self.reports if report.role is ReportRole.DENIAL)
