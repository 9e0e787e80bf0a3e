"""Stories that several outlets tell in several languages, each with a key: read, joined, and held against that key."""

import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import combinations
from math import isclose
from pathlib import Path

import msgspec
import yaml

from mercato.engines.batches import Reader
from mercato.evaluation.matching import same_club, same_outlet, same_person
from mercato.ledger import Ledger
from mercato.model import ENDS, Claim, ClaimKind, ClubRef, Document, Stage
from mercato.model.rumours import Rumour, RumourStatus
from mercato.register import Register
from mercato.rumours.book import RumourBook
from mercato.rumours.names import Names
from mercato.rumours.rates import yearly_rates
from mercato.rumours.status import Standing, standing
from mercato.sources import document_from_text

STORIES = Path(__file__).parent / "stories"
KEPT_ASIDE = STORIES / "held_out"
_QUESTIONS = (
    "rumours found", "rumours true, of several texts", "rumours true, of one text", "rumours true, marked as misread",
    "texts joined, of one language", "texts joined, of two languages", "stage", "status", "club left", "fee or none",
    "number of origins", "first to report",
)  # fmt: skip
_SAME_FEE = 0.06  # a fee that is told in two currencies is rounded in both
_CLOSED = (RumourStatus.WINDOW_CLOSED, RumourStatus.NO_MOVE_KNOWN)

Reading = tuple[Document, Sequence[Claim]]


class Text(msgspec.Struct, forbid_unknown_fields=True):
    """What an outlet has published."""

    id: str
    date: str
    outlet: str
    language: str
    text: str
    author: str | None = None


class Keyed(msgspec.Struct, forbid_unknown_fields=True):
    """A rumour as the key has it; see `stories_guide.md`."""

    kind: ClaimKind
    person: str
    club: str
    window: str
    texts: list[str]
    origins: list[str]
    stage: Stage
    status: str
    from_: str | None = msgspec.field(default=None, name="from")
    fee: str | None = None

    def __str__(self) -> str:
        return f"{self.kind} {self.person}, {self.club}, {self.window}"


class Story(msgspec.Struct, forbid_unknown_fields=True):
    """Some texts and their key."""

    id: str
    texts: list[Text]
    rumours: list[Keyed]

    def documents(self) -> list[Document]:
        """The texts as mercato takes them in; a document's key is its text's id."""
        return [
            document_from_text(t.text, key=t.id, date=t.date, outlet=t.outlet, language=t.language, author=t.author)
            for t in self.texts
        ]


def stories(folder: Path) -> list[Story]:
    """Those of a folder's files."""
    files = (yaml.load(path.read_text("utf-8"), yaml.CBaseLoader) for path in sorted(folder.glob("*.yaml")))
    return [story for file in files for story in msgspec.convert(file, list[Story])]


@dataclass(frozen=True)
class Told:
    """A rumour as mercato has it on the day after the story's last text, with the ids of its texts."""

    rumour: Rumour
    standing: Standing
    texts: frozenset[str]
    names: Names

    def is_club(self, keyed: str, name: str | None) -> bool:
        """Whether a club of the key is this one, or a women's team of it."""
        club = self.names.club_meant(keyed)
        called = keyed, self.names.club_name(club, keyed), self.names.womens_side(ClubRef(keyed)).name
        return any(same_club(one, name) for one in called)

    def is_first(self, keyed: str) -> bool:
        """Whether an origin of the key, a journalist or his outlet, is among those who were first."""
        known = [self.names.source_name(self.names.outlet_key(one, None), one) for one in keyed.split(" / ")]
        return any(same_outlet(one, name) for one in (*known, *keyed.split(" / ")) for name in self.rumour.lead.first)

    def is_of(self, key: Keyed) -> bool:
        """Whether it has the key's kind, person, club and window."""
        rumour = self.rumour
        is_his = any(same_person(key.person, name) for name in (rumour.person_name, *rumour.names))
        return (
            is_his
            and (rumour.kind, rumour.window) == (key.kind, key.window)
            and self.is_club(key.club, rumour.club_name)
        )

    def __str__(self) -> str:
        return f"{self.rumour.kind} {self.rumour.person_name}, {self.rumour.club_name}, {self.rumour.window}"


def joined(readings: Sequence[Reading], register: Register) -> list[Told]:
    """The rumours of a ledger that holds nothing but these documents."""
    ids = {document.id: document.key for document, _ in readings}
    with tempfile.TemporaryDirectory() as folder, Ledger.open(Path(folder) / "ledger.sqlite") as ledger:
        ledger.append_batch(readings)
        book = RumourBook(ledger, register, yearly_rates())
        rumours = book.rumours()
    morrow = max(document.published.at for document, _ in readings if document.published) + timedelta(days=1)
    return [
        Told(one, standing(one, morrow, yearly_rates()), frozenset(ids[r.document_id] for r in one.reports), book.names)
        for one in rumours
    ]


@dataclass
class Score:
    """For each question how often it was `asked` and answered `right`, and the `errors` in words."""

    asked: Counter[str] = field(default_factory=Counter)
    right: Counter[str] = field(default_factory=Counter)
    errors: list[str] = field(default_factory=list)

    def shares(self) -> dict[str, float]:
        """The share of right answers to each question."""
        return {one: self.right[one] / self.asked[one] for one in sorted(self.asked, key=_QUESTIONS.index)}

    def add(self, story: Story, told: Sequence[Told]) -> None:
        """Judges one story. Of several rumours that fit a key, the one with most of its texts is taken."""
        left = list(told)
        languages = {text.id: text.language for text in story.texts}
        for key in story.rumours:
            found = max((t for t in left if t.is_of(key)), key=lambda t: len(t.texts & {*key.texts}), default=None)
            self._ask("rumours found", found is not None, f"{story.id}: {key} ({' '.join(key.texts)})")
            for question, is_right, what in _pairs(key, told, languages):
                self._ask(question, is_right, what)
            if found is not None:
                left.remove(found)
                for question, is_right, what in _answers(key, found) if len(key.texts) > 1 else ():
                    self._ask(question, is_right, f"{story.id}: {key}: {what}")
        for one in told:
            sort = "of several texts" if len(one.texts) > 1 else "of one text"
            question = f"rumours true, {'marked as misread' if one.rumour.may_be_misread else sort}"
            self._ask(question, one not in left, f"{story.id}: {one} ({' '.join(sorted(one.texts))})")

    def _ask(self, question: str, is_right: bool, what: str) -> None:
        self.asked[question] += 1
        self.right[question] += is_right
        if what and not is_right:
            self.errors.append(f"{question}: {what}")


def judged(folder: Path, reader: Reader, register: Register) -> Score:
    """The score of a folder's stories."""
    score = Score()
    for story in stories(folder):
        score.add(story, joined([(document, reader.read(document)) for document in story.documents()], register))
    return score


Answer = tuple[str, bool, str]
"""A question, whether it was answered as the key has it, and the two answers in words."""


def _pairs(key: Keyed, told: Iterable[Told], languages: Mapping[str, str]) -> Iterator[Answer]:
    """Whether each two texts of a key's rumour are in that rumour together."""
    fitting = [one.texts for one in told if one.is_of(key)]
    for a, b in combinations(key.texts, 2):
        question = f"texts joined, of {'one language' if languages[a] == languages[b] else 'two languages'}"
        yield question, any({a, b} <= texts for texts in fitting), ""


def _answers(key: Keyed, told: Told) -> Iterator[Answer]:
    rumour, status = told.rumour, told.standing.status
    yield "stage", rumour.stage is key.stage, f"{rumour.stage}, not {key.stage}"
    is_closed = status in _CLOSED and (key.status == "closed" or (key.status == "off" and rumour.stage in ENDS))
    yield "status", is_closed or key.status == status, f"{status}, not {key.status}"
    if key.from_:
        seller = next(iter(rumour.from_names), None)
        yield "club left", told.is_club(key.from_, seller), f"{seller}, not {key.from_}"
    fee = told.standing.fee and told.standing.fee.said
    in_euros = fee and _in_euros(fee.low, fee.currency, told)
    amount, _, currency = (key.fee or "").partition(" ")
    is_fee = isclose(in_euros or 0, _in_euros(float(amount), currency, told), rel_tol=_SAME_FEE) if amount else not fee
    yield "fee or none", is_fee, f"{fee and f'{fee.low:.0f} {fee.currency}'}, not {key.fee}"
    origins = [node.name for node in rumour.independent_origins]
    yield "number of origins", len(origins) == len(key.origins), f"{origins}, not {key.origins}"
    if key.origins:
        yield "first to report", told.is_first(key.origins[0]), f"{rumour.lead.first}, not {key.origins[0]}"


def _in_euros(amount: float, currency: str, told: Told) -> float:
    converted = yearly_rates().to_euros(amount, currency, told.standing.last_news_at.date())
    return converted.amount if converted else amount
