"""A claim in the making."""

import hashlib

import msgspec

from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.steps.event import Event
from mercato.model import (
    Certainty,
    ClaimKind,
    ClubRef,
    Deal,
    Document,
    EvidenceRole,
    Link,
    Money,
    PersonRef,
    ReaderVersion,
    Stage,
    Terms,
    rung,
)

DraftKey = tuple[ClaimKind, int, str]


class Draft(msgspec.Struct, eq=False):
    """A claim in the making: one kind, person and club, from one event."""

    kind: ClaimKind
    being: Being
    club: ClubName | None
    stage: Stage | None
    sentence: int
    event: Event | None = None
    spans: list[tuple[EvidenceRole, Offsets]] = []
    deal: Deal | None = None
    fee: Money | None = None
    until: str | None = None
    condition: Offsets | None = None
    chain: list[Link] = []
    certainty: Certainty = Certainty.REPORTED
    terms: Terms = Terms()
    previous: bool = False
    # The last sentence that says more of it.
    last: int = 0
    role: str | None = None
    # Of a contract: whether the words show it to be the one that runs ("his contract expires").
    owned: bool = True

    def outbids(self, other: Draft) -> bool:
        """Whether this is an offer above one that was refused: bids rise, so it is the later in time."""
        if self.stage is not Stage.BID or other.stage is not Stage.REJECTED or not self.fee or not other.fee:
            return False
        return self.fee.currency == other.fee.currency and self.fee.low > other.fee.high

    @property
    def key(self) -> DraftKey:
        """See `draft_key`."""
        return draft_key(self.kind, self.being, self.club)

    def advance(self, event: Event) -> None:
        """Move on to the stage of another step of the same move, never back."""
        if rung(event.stage) > rung(self.stage) >= 0:
            self.stage = event.stage
            self.spans.append((EvidenceRole.STAGE, event.span))


def draft_key(kind: ClaimKind, being: Being, club: ClubName | None) -> DraftKey:
    """What makes two drafts the same claim."""
    return kind, id(being), club.key if club else ""


def claim_id(
    document: Document, kind: ClaimKind, person: PersonRef, club: ClubRef | None, reader: ReaderVersion, *more: object
) -> str:
    """The id of a claim: the same words read by the same reader give the same one. `more` tells equals apart."""
    parts = (document.id, kind, person.name, club and club.name, *more, f"{reader.name}-{reader.version}")
    return hashlib.sha256("|".join(map(str, parts)).encode()).hexdigest()[:24]


def held(worded: Certainty, kind: ClaimKind, stage: Stage | None, *, cited: bool) -> Certainty:
    """How a claim is held once its stage and sources are settled; `worded` is how its own words put it.

    A named source makes a supposition a report. A contract or a completed move on the text's own word is a fact.
    """
    if stage is Stage.DENIED:
        return Certainty.DENIED
    if worded is Certainty.ASKED or (worded is Certainty.SPECULATED and not cited):
        return worded
    settled = kind is ClaimKind.CONTRACT or (kind is ClaimKind.MOVE and stage is Stage.DONE)
    return Certainty.FACT if settled and (worded is Certainty.FACT or not cited) else Certainty.REPORTED
