"""Claim and what it is made of: closed vocabularies as ordered enums, records as frozen dataclasses."""

from dataclasses import dataclass, field
from enum import StrEnum

from mercato.model.documents import Span


class ClaimKind(StrEnum):
    """What a claim says of its person."""

    MOVE = "move"
    EXIT = "exit"
    STAY = "stay"
    CONTRACT = "contract"
    PRICE = "price"
    SPELL = "spell"

    @property
    def meaning(self) -> str:
        """One sentence for help, docs and API."""
        return _KIND_MEANINGS[self]


_KIND_MEANINGS = {
    ClaimKind.MOVE: "The person may join, is joining or has joined the club `to`.",
    ClaimKind.EXIT: "The person may leave, is leaving or has left `from`, and no destination is named.",
    ClaimKind.STAY: "The person is to stay with `club`, or to sign a new contract there.",
    ClaimKind.CONTRACT: "The person is under contract with `club` until `until`.",
    ClaimKind.PRICE: "An asking price, valuation or release clause is set on the person.",
    ClaimKind.SPELL: "A career fact: the person was at `club` from one date to another.",
}
STEP_KINDS = (ClaimKind.MOVE, ClaimKind.EXIT, ClaimKind.STAY)
"""The kinds that tell of a step and have a stage; the others state a fact."""


class Stage(StrEnum):
    """How far a transfer has come, by what the text says has been reached; in order."""

    INTEREST = "interest"
    TALKS = "talks"
    BID = "bid"
    ADVANCED = "advanced"
    AGREED = "agreed"
    DONE = "done"
    REJECTED = "rejected"
    WITHDRAWN = "withdrawn"
    DENIED = "denied"

    @property
    def meaning(self) -> str:
        """One sentence for help, docs and API."""
        return _STAGE_MEANINGS[self]


_STAGE_MEANINGS = {
    Stage.INTEREST: "Linked, monitored, targeted or wanted; plans and intentions.",
    Stage.TALKS: "Enquiry, contact or approach made, offered to the club, negotiating.",
    Stage.BID: "An offer or a counter-offer has been made.",
    Stage.ADVANCED: "Close, on the verge, or agreed on one of the two sides only.",
    Stage.AGREED: "Clubs and player agree; medical booked or passed.",
    Stage.DONE: "Signed, completed, announced, official.",
    Stage.REJECTED: "An offer, an approach or a sale was refused by the selling club or by the player.",
    Stage.WITHDRAWN: "The buyer ended its interest, turned to somebody else, or the deal collapsed.",
    Stage.DENIED: "The interest or the deal is said not to exist.",
}

LADDER = (Stage.INTEREST, Stage.TALKS, Stage.BID, Stage.ADVANCED, Stage.AGREED, Stage.DONE)
"""The stages that are further than one another, in order; the others are ends."""
SETTLED = (Stage.AGREED, Stage.DONE)
"""The steps at which nothing is left to bargain about."""
AT_HAND = (Stage.ADVANCED, *SETTLED)
"""The steps at which one club alone can be right, in order."""
ENDS = frozenset({Stage.REJECTED, Stage.WITHDRAWN, Stage.DENIED})


def rung(stage: Stage | None) -> int:
    """The place of a stage on the `LADDER`, from 0; -1 for an end and for none."""
    return LADDER.index(stage) if stage in LADDER else -1


class Deal(StrEnum):
    """The form of the transfer."""

    PERMANENT = "permanent"
    LOAN = "loan"
    LOAN_OPTION = "loan+option"
    LOAN_OBLIGATION = "loan+obligation"
    FREE = "free"
    SWAP = "swap"


class Role(StrEnum):
    """What the person is for the club; managers, assistants and directors are `coach`."""

    PLAYER = "player"
    COACH = "coach"


class Post(StrEnum):
    """The job of one who is no player. A claim has `coach` only where its text says that he is no caretaker."""

    COACH = "coach"
    CARETAKER = "caretaker"
    ASSISTANT = "assistant"
    YOUTH_COACH = "youth coach"
    WOMENS_COACH = "women's coach"
    DIRECTOR = "director"


LOANS = frozenset({Deal.LOAN, Deal.LOAN_OPTION, Deal.LOAN_OBLIGATION})


class MoneyKind(StrEnum):
    """What an amount of money pays for."""

    FEE = "fee"
    LOAN_FEE = "loan_fee"
    OPTION = "option"
    OBLIGATION = "obligation"
    ADD_ONS = "add_ons"
    ASKING_PRICE = "asking_price"
    VALUATION = "valuation"
    RELEASE_CLAUSE = "release_clause"
    MARGINAL = "marginal"


PURCHASES = (MoneyKind.OPTION, MoneyKind.OBLIGATION)
"""What is paid where a loan becomes a sale."""


@dataclass(frozen=True, slots=True)
class Money:
    """An amount in units of one, `low` to `high` (add-ons count in `high` only), and its ISO 4217 currency."""

    low: float
    high: float
    currency: str
    kind: MoneyKind = MoneyKind.FEE


@dataclass(frozen=True, slots=True)
class Wage:
    """Pay per `period` ("week", "month", "year", "season"), `net` or gross; either is None where it isn't told."""

    low: float
    high: float
    currency: str
    period: str | None
    net: bool | None = None


@dataclass(frozen=True, slots=True)
class Terms:
    """What else the text says of the terms; `cost` is the words where they name no amount ("a marginal figure")."""

    amounts: tuple[Money, ...] = ()
    wage: Wage | None = None
    length_years: float | None = None
    sell_on_percent: float | None = None
    cost: str | None = None
    contract_until: str | None = None
    """Of a move: the end of the contract with the destination, YYYY or YYYY-MM."""


class Certainty(StrEnum):
    """How the text holds the claim."""

    FACT = "fact"
    REPORTED = "reported"
    SPECULATED = "speculated"
    ASKED = "asked"
    DENIED = "denied"


class LinkKind(StrEnum):
    """Who a link of an attribution chain is.

    A `voice` is quoted in person; `press` are other media that the text doesn't name, `unnamed` people who know.
    """

    OUTLET = "outlet"
    JOURNALIST = "journalist"
    VOICE = "voice"
    UNNAMED = "unnamed"
    PRESS = "press"


@dataclass(frozen=True, slots=True)
class Link:
    """One link of an attribution chain. `name` is as cited (cleaned), `id` the register's, where known."""

    kind: LinkKind
    name: str
    id: str | None = None
    span: Span | None = None

    @property
    def employer(self) -> str:
        """The outlet that a journalist is cited with, as in "Phil Hay (The Athletic)"; else empty."""
        is_placed = self.kind is LinkKind.JOURNALIST and self.name.endswith(")")
        return self.name.partition(" (")[2][:-1] if is_placed else ""


@dataclass(frozen=True, slots=True)
class Attribution:
    """The chain as the text tells it, origin first, without the publishing document itself."""

    chain: tuple[Link, ...] = ()

    @property
    def sources(self) -> tuple[str, ...]:
        """Names of the outlets and journalists, origin first, as the annotation schema lists them."""
        return tuple(link.name for link in self.chain if link.kind in (LinkKind.OUTLET, LinkKind.JOURNALIST))

    @property
    def voices(self) -> tuple[str, ...]:
        """Names of those who are quoted in person."""
        return tuple(link.name for link in self.chain if link.kind is LinkKind.VOICE)


@dataclass(frozen=True, slots=True)
class PersonRef:
    """A person as the document names them, and the register's id where the person could be settled."""

    name: str
    id: str | None = None


@dataclass(frozen=True, slots=True)
class ClubRef:
    """A club by its common English name, and the register's id where known."""

    name: str
    id: str | None = None


@dataclass(frozen=True, slots=True)
class Condition:
    """What a claim hangs on: its words, and the event it names in the same terms as a claim, where they are plain.

    With `negated` it hangs on that event not coming about: "if they miss out on Haaland".
    """

    text: str
    span: Span | None = None
    kind: ClaimKind | None = None
    person: PersonRef | None = None
    to: ClubRef | None = None
    from_: ClubRef | None = None
    club: ClubRef | None = None
    negated: bool = False


@dataclass(frozen=True, slots=True)
class Timing:
    """When a move is for: its words, and the window ("2025-summer") or date they resolve to."""

    text: str
    window: str | None = None
    date: str | None = None
    span: Span | None = None


@dataclass(frozen=True, slots=True)
class Spell:
    """A career fact: `start` and `end` as YYYY, YYYY-MM or "YYYY-summer"; `youth` marks an academy.

    `ended` says that the text has it as over, with a date or without; `returned` that it isn't the first at the club,
    after `gap_years` away where the text says how long. `parent` is the club that a loan was from.
    """

    start: str | None = None
    end: str | None = None
    months: int | None = None
    on_loan: bool = False
    youth: bool = False
    parent: ClubRef | None = None
    ended: bool = False
    returned: bool = False
    gap_years: float | None = None
    appearances: int | None = None


class EvidenceRole(StrEnum):
    """What part of a claim a span of text is evidence for."""

    TRIGGER = "trigger"
    PERSON = "person"
    TO = "to"
    FROM = "from"
    CLUB = "club"
    STAGE = "stage"
    DEAL = "deal"
    FEE = "fee"
    UNTIL = "until"
    CONDITION = "condition"
    SOURCE = "source"
    VOICE = "voice"
    WHEN = "when"
    HEDGE = "hedge"
    COST = "cost"
    WAGE = "wage"
    LENGTH = "length"
    SELL_ON = "sell_on"
    START = "start"
    END = "end"
    GAP = "gap"
    PARENT = "parent"
    APPEARANCES = "appearances"
    AGE = "age"
    BORN_PLACE = "born_place"
    POSITION = "position"
    LOAN_RETURN = "loan_return"
    POST = "post"


@dataclass(frozen=True, slots=True)
class Evidence:
    """The words that one field of a claim rests on."""

    role: EvidenceRole
    span: Span


@dataclass(frozen=True, slots=True)
class PersonFacts:
    """What the document says of a person besides clubs.

    Age in years, year of birth, birthplace as it is written, and position as the register would write it.
    """

    age: int | None = None
    born: str | None = None
    born_place: str | None = None
    evidence: tuple[Evidence, ...] = ()
    position: str | None = None


@dataclass(frozen=True, slots=True)
class ReaderVersion:
    """Which reader made a claim."""

    name: str
    version: str


@dataclass(frozen=True, slots=True)
class Claim:
    """One statement, by one document, about one person. Field rules: `docs/reading.md`.

    `to` and `from_` are set for moves and exits, `club` for stays, contracts, prices and spells. A field that is set
    has its words in `evidence`. `confidence` is calibrated or absent.
    """

    id: str
    document_id: str
    kind: ClaimKind
    person: PersonRef
    role: Role = Role.PLAYER
    to: ClubRef | None = None
    from_: ClubRef | None = None
    club: ClubRef | None = None
    stage: Stage | None = None
    deal: Deal | None = None
    fee: Money | None = None
    until: str | None = None
    certainty: Certainty = Certainty.REPORTED
    attribution: Attribution = field(default_factory=Attribution)
    condition: Condition | None = None
    terms: Terms = field(default_factory=Terms)
    when: Timing | None = None
    spell: Spell | None = None
    person_facts: PersonFacts | None = None
    evidence: tuple[Evidence, ...] = ()
    reader: ReaderVersion = ReaderVersion("rules", "0")
    confidence: float | None = None
    loan_return: bool = False
    """Of a move: the text says that he goes back to the club that had lent him out."""
    post: Post | None = None
    """That which he would get by a move, give up by an exit or keep by a stay, where the text tells it."""

    @property
    def goal(self) -> ClubRef | None:
        """The club that it is about: the destination of a move, the one left in an exit, else the person's own."""
        return self.to if self.kind is ClaimKind.MOVE else self.from_ if self.kind is ClaimKind.EXIT else self.club

    @property
    def purchase(self) -> Money | None:
        """For how much a loan may or must become a sale."""
        return next((one for one in reversed((self.fee, *self.terms.amounts)) if one and one.kind in PURCHASES), None)

    @property
    def wording(self) -> Span | None:
        """The words to quote for it: those for its stage, else for its step, else the first that it rests on."""
        telling = (e for role in (EvidenceRole.STAGE, EvidenceRole.TRIGGER) for e in self.evidence if e.role is role)
        return next((evidence.span for evidence in (*telling, *self.evidence)), None)
