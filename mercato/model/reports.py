"""Report: a document's part in a rumour, with its role, what it brought, and the origins that it rests on."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from mercato.model.claims import Certainty, Stage
from mercato.model.documents import Moment


class ReportRole(StrEnum):
    """The place of a report among the others of its rumour."""

    ORIGIN = "origin"
    RELAY = "relay"
    CONFIRMATION = "confirmation"
    DENIAL = "denial"
    UPDATE = "update"
    REPETITION = "repetition"
    ECHO = "echo"

    @property
    def meaning(self) -> str:
        """One sentence for help, docs and API."""
        return _ROLE_MEANINGS[self]


_ROLE_MEANINGS = {
    ReportRole.ORIGIN: "The first to say it, on its own word.",
    ReportRole.RELAY: "Passes on what another source said: it names one, or has it at second hand without a name.",
    ReportRole.CONFIRMATION: "Says it on its own word after somebody else did.",
    ReportRole.DENIAL: "Says that it is not so.",
    ReportRole.UPDATE: "A source that spoke before brings something new, or another tells that it is off.",
    ReportRole.REPETITION: "A source that spoke before says the same again.",
    ReportRole.ECHO: "The text copies or translates an earlier report; it adds no support.",
}


class Newness(StrEnum):
    """What a report brought that none before it had."""

    NEW_FACT = "new fact"
    NEW_STAGE = "new stage"
    NEW_ORIGIN = "new origin"
    REOPENED = "reopened"
    DRIFT = "drift"
    REPETITION = "repetition"
    RECYCLED = "recycled"
    STALE = "stale"

    @property
    def is_news(self) -> bool:
        """Whether the reader learns something; wording that only grew along the chain is none."""
        return self in (Newness.NEW_FACT, Newness.NEW_STAGE, Newness.NEW_ORIGIN, Newness.REOPENED)

    @property
    def meaning(self) -> str:
        """One sentence for help, docs and API."""
        return _NEWNESS_MEANINGS[self]


_NEWNESS_MEANINGS = {
    Newness.NEW_FACT: "A term, club, condition or price that no earlier report had.",
    Newness.NEW_STAGE: "The transfer has come further, or has fallen back.",
    Newness.NEW_ORIGIN: "A source that had not been heard in this rumour, or not for the step that it stands at.",
    Newness.REOPENED: "Tells again what a new contract, a decision to stay or another's appointment had ended.",
    Newness.DRIFT: "The wording is stronger than that of the source it rests on.",
    Newness.REPETITION: "Nothing that was not said before.",
    Newness.RECYCLED: "The same story as in an earlier window, with no new fact.",
    Newness.STALE: "A repetition, two weeks or more after the last news.",
}


@dataclass(frozen=True, slots=True)
class TimeRange:
    """Between which instants something happened; `earliest` None where nothing bounds it."""

    earliest: datetime | None
    latest: datetime

    def overlaps(self, other: TimeRange) -> bool:
        """Whether the two can have happened at the same time, or in either order."""
        starts = (self.earliest or datetime.min.replace(tzinfo=self.latest.tzinfo)) <= other.latest
        return starts and (other.earliest is None or other.earliest <= self.latest)

    def known_at(self, seen_at: datetime) -> datetime:
        """From when on a text that was published in this range, and seen at an instant, counts as known.

        To have been seen during its day shows that it was out. A sighting at the day's first instant shows nothing: so
        an archive writes one of which it knows the day alone. Then it counts when the day is over.
        """
        return seen_at if self.earliest is not None and self.earliest < seen_at else max(self.latest, seen_at)

    def __str__(self) -> str:
        if self.earliest is None:
            return f"by {self.latest:%Y-%m-%d}"
        if self.earliest.date() == self.latest.date():
            return f"{self.latest:%Y-%m-%d}"
        if self.latest.date() - self.earliest.date() == timedelta(days=1):
            return f"{self.earliest:%Y-%m-%d} or {self.latest:%Y-%m-%d}"
        return f"between {self.earliest:%Y-%m-%d} and {self.latest:%Y-%m-%d}"


@dataclass(frozen=True, slots=True)
class OriginNode:
    """A source that reports rest on. `report` is its own document where that was ingested.

    `seen_through` are the documents that cite it; `independent` is false for one that only passed on another's word,
    and for an outlet that publishes others' reports without saying whose.
    """

    key: str
    name: str
    when: TimeRange
    report: str | None = None
    seen_through: tuple[str, ...] = ()
    independent: bool = True


@dataclass(frozen=True, slots=True)
class Report:
    """One document's part in a rumour. `path` is names from the origin to the report's own outlet.

    It came into the ledger at `seen_at`. It counts from `known_at`: see `TimeRange.known_at`.
    Where an earlier text of its article said the same, that is its `first_text`, and the times are that one's.
    One that was `added` to a page after the page's date has that span in place of `published`.
    One that `announces` has it done on a club's word; one that `names_time` says when the step should come.
    `until_year` is the latest year that it names for the end of a contract or a loan, if any.
    """

    document_id: str
    outlet: str
    published: Moment | None
    seen_at: datetime
    known_at: datetime
    role: ReportRole
    origin: str
    path: tuple[str, ...]
    claims: tuple[str, ...]
    new: tuple[Newness, ...] = ()
    stage: Stage | None = None
    certainty: Certainty = Certainty.REPORTED
    language: str | None = None
    title: str | None = None
    address: str | None = None
    echo_of: str | None = None
    echo_score: float | None = None
    order_certain: bool = True
    rests_on: str | None = None
    voices: tuple[str, ...] = ()
    facts: tuple[str, ...] = ()
    first_text: str | None = None
    added: TimeRange | None = None
    announces: bool = False
    names_time: bool = False
    until_year: str = ""

    @property
    def arrival(self) -> tuple[datetime, datetime]:
        """Sorts reports as they came in; those that came together as they became known."""
        return self.seen_at, self.known_at

    @property
    def when(self) -> TimeRange:
        """Between which instants it was published."""
        if self.published is None:
            return self.added or TimeRange(None, self.known_at)
        return TimeRange(self.published.at, self.published.latest)

    @property
    def is_news(self) -> bool:
        """Whether it has brought anything."""
        return any(item.is_news for item in self.new)


@dataclass(frozen=True, slots=True)
class Lead:
    """Who was first, and by how many seconds before the next; a tie where the times don't tell.

    A `forerunner` had denied it, or passed it on without a name, before that: who began the story is not known.
    """

    first: tuple[str, ...]
    next: str | None = None
    at_least: int = 0
    at_most: int | None = None
    forerunner: str | None = None

    @property
    def is_tie(self) -> bool:
        """Whether several may have been first."""
        return len(self.first) > 1
