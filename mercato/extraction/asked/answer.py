"""A model's answer becomes claims: every value is held against the text, and dropped where its words are not there."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, TypeVar

from mercato.extraction.asked.names import Names, found_in
from mercato.extraction.asked.placing import Placer
from mercato.extraction.asked.schema import ASKED_KINDS
from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.drafts.draft import claim_id
from mercato.extraction.finishing import NO_CURRENCY
from mercato.extraction.grammar.figures import FigureReader
from mercato.extraction.learned.trace import Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.money_kinds import or_usual
from mercato.model import (
    Attribution,
    Certainty,
    Claim,
    ClaimKind,
    Condition,
    Deal,
    Document,
    Evidence,
    EvidenceRole,
    Link,
    Money,
    MoneyKind,
    ReaderVersion,
    Role,
    Span,
    Stage,
)
from mercato.register import Register

_STAGELESS = (ClaimKind.CONTRACT, ClaimKind.PRICE)
_PARTS = {
    ClaimKind.MOVE: ("to", "from"),
    ClaimKind.EXIT: ("from",),
    ClaimKind.STAY: ("club",),
    ClaimKind.CONTRACT: ("club",),
    ClaimKind.PRICE: ("club",),
}
"""The clubs of each kind of claim, the one it can't be without first."""
_UNTIL = re.compile(r"((?:19|20)\d\d)(-(?:0[1-9]|1[0-2]))?")
_OPENING = re.compile(r'\{\s*"claims"')
_T = TypeVar("_T")


class BrokenAnswer(Exception):
    """The answer is not of the form asked for."""


def claims_in(text: str) -> list[Mapping[str, Any]]:
    """The rows of an answer; raises BrokenAnswer. A fence of code or some words around the JSON are borne with."""
    start = max((found.start() for found in _OPENING.finditer(text)), default=max(text.find("{"), 0))
    try:
        answer, _ = json.JSONDecoder().raw_decode(text, start)
    except (ValueError, RecursionError) as fault:
        raise BrokenAnswer(f"it is no JSON ({fault})") from fault
    rows = answer.get("claims") if isinstance(answer, dict) else None
    if not isinstance(rows, list) or not all(isinstance(row, dict) for row in rows):
        raise BrokenAnswer('it is no {"claims": [...]}')
    if rows and not any(isinstance(row.get("person"), dict) for row in rows):
        raise BrokenAnswer("its values come without their words")
    return rows


@dataclass(slots=True)
class AnswerReader:
    """Turns the rows of answers about one part of a document into claims; counts in `dropped` what did not hold."""

    document: Document
    placer: Placer
    register: Register
    trace: Trace
    figures: FigureReader
    reader: ReaderVersion
    dropped: Counter[str] = field(default_factory=Counter)

    def read(self, rows: list[Mapping[str, Any]]) -> Iterator[Claim]:
        """The claims of the rows that hold."""
        for row in rows:
            claim = self._claim(row)
            if claim is not None:
                yield claim

    def _claim(self, row: Mapping[str, Any]) -> Claim | None:
        kind = _member(ClaimKind, row.get("kind"))
        if kind not in ASKED_KINDS:
            self._drop("kind")
            return None
        staged = kind not in _STAGELESS
        stage = self._worded(row.get("stage"), "value", "stage", None) if staged else None
        value = _member(Stage, stage[0]) if stage else None
        if staged and value is None:
            self._drop(f"{kind} without a stage")
            return None
        near = stage[1].start if stage else None
        person = self._named(row.get("person"), self._names.person, "person", near)
        clubs = {part: self._named(row.get(part), self._names.club, part, near) for part in _PARTS[kind]}
        if person is None:
            self._drop("claim without its person")
            return None
        place = clubs[_PARTS[kind][0]]
        if place is None and kind is not ClaimKind.PRICE:
            self._drop(f"{kind} without its club")
            return None
        found: dict[EvidenceRole, tuple[Any, Span] | None] = {EvidenceRole.PERSON: person}
        if stage is not None:
            found |= {EvidenceRole.TRIGGER: stage, EvidenceRole.STAGE: stage}
        found |= {EvidenceRole(part): club for part, club in clubs.items()}
        found[EvidenceRole.DEAL] = self._deal(row.get("deal"), near) if staged else None
        found[EvidenceRole.FEE] = self._fee(row.get("fee"), near) if kind is not ClaimKind.CONTRACT else None
        found[EvidenceRole.UNTIL] = self._until(row.get("until"), near) if kind is not ClaimKind.PRICE else None
        found[EvidenceRole.CONDITION] = self._condition(row.get("condition"), near)
        chain = tuple(self._sources(row.get("sources"), near))
        values = {role: one[0] if one else None for role, one in found.items()}
        spans = [Evidence(role, one[1]) for role, one in found.items() if one is not None]
        return Claim(
            id=claim_id(self.document, kind, person[0], place and place[0], self.reader),
            document_id=self.document.id,
            kind=kind,
            person=person[0],
            role=_member(Role, row.get("role")) or Role.PLAYER,
            to=values.get(EvidenceRole.TO),
            from_=values.get(EvidenceRole.FROM),
            club=values.get(EvidenceRole.CLUB),
            stage=value,
            deal=values[EvidenceRole.DEAL],
            fee=or_usual(fee, kind, values[EvidenceRole.DEAL]) if (fee := values[EvidenceRole.FEE]) else None,
            until=values[EvidenceRole.UNTIL],
            certainty=Certainty.DENIED if value is Stage.DENIED else Certainty.REPORTED,
            attribution=Attribution(chain),
            condition=values[EvidenceRole.CONDITION],
            evidence=(*spans, *(Evidence(EvidenceRole.SOURCE, link.span) for link in chain if link.span)),
            reader=self.reader,
        )

    @property
    def _names(self) -> Names:
        return Names(self.register, self.trace, self.placer)

    def _drop(self, what: str) -> None:
        self.dropped[what] += 1

    def _worded(self, row: object, name: str, what: str, near: int | None) -> tuple[str, Span] | None:
        """A value with its span; counted where the value is given and its words stand nowhere."""
        if not isinstance(row, Mapping) or row.get(name) in (None, ""):
            return None
        span = self.placer.place(row.get("words"), near)
        if span is None:
            self._drop(what)
            return None
        return str(row[name]), span

    def _named(
        self, row: object, settle: Callable[[str, Span], _T | None], what: str, near: int | None
    ) -> tuple[_T, Span] | None:
        """Who a name stands for, with its words; counted where the text does not bear it out."""
        if not isinstance(row, Mapping) or not (name := " ".join(str(row.get("name") or "").split())):
            return None
        span = self.placer.place(row.get("words"), near) or self._names.place(name)
        if span is None or (settled := settle(name, span)) is None:
            self._drop(what)
            return None
        return settled, span

    def _deal(self, row: object, near: int | None) -> tuple[Deal, Span] | None:
        found = self._worded(row, "value", "deal", near)
        deal = _member(Deal, found[0]) if found else None
        return (deal, found[1]) if found and deal else None

    def _until(self, row: object, near: int | None) -> tuple[str, Span] | None:
        """A year, or a month; the year must stand in the words, or be this one's or the next ("this summer")."""
        found = self._worded(row, "value", "until", near)
        if found is None:
            return None
        match = _UNTIL.match(found[0])
        if match is None:
            self._drop("until")
            return None
        day = self.document.published.day if self.document.published else None
        told = re.search(rf"{match[1]}|(?<!\d){match[1][2:]}(?!\d)", found[1].text)
        if not told and not (day and int(match[1]) - day.year in (0, 1) and not re.search(r"\d", found[1].text)):
            self._drop("until")
            return None
        return match[0], found[1]

    def _fee(self, row: object, near: int | None) -> tuple[Money, Span] | None:
        """An amount that our own reader of figures finds in the words too."""
        if not isinstance(row, Mapping) or not isinstance(row.get("low"), int | float):
            return None
        span = self.placer.place(row.get("words"), near)
        high = row.get("high")
        low, high = float(row["low"]), float(high if isinstance(high, int | float) else row["low"])
        if span is None or not 0 < low <= high:
            self._drop("fee")
            return None
        read = [figure.money for figure in self.figures.read(span.text) if figure.money is not None]
        sums = {m.low for m in read} | {m.high for m in read} | {sum(m.low for m in read)}
        if not all(any(abs(amount - known) <= 0.011 * known for known in sums) for amount in (low, high)):
            self._drop("fee")
            return None
        currency = str(row.get("currency") or read[0].currency)
        if currency == NO_CURRENCY or currency not in {m.currency for m in read}:
            self._drop("fee")
            return None
        kinds = (money.kind for money in found_in(self.trace, span, Money) if money.low == low)
        return Money(low, high, currency, next(kinds, MoneyKind.FEE)), span

    def _condition(self, row: object, near: int | None) -> tuple[Condition, Span] | None:
        """Its words, and the event that the rules read in them."""
        found = self._worded(row, "words", "condition", near)
        if found is None:
            return None
        span = found[1]
        events, people = found_in(self.trace, span, Event), found_in(self.trace, span, Being)
        named: list[Being | str] = [*people, *(club.key for club in found_in(self.trace, span, ClubName))]
        clause = Clause((span.start, span.end), events, people=people, named=named)
        return self.trace.conditions.happenings.told(clause), span

    def _sources(self, rows: object, near: int | None) -> list[Link]:
        """The chain as the rules would write it: a journalist and his outlet are one link."""
        found = [self._named(row, self._names.source, "source", near) for row in rows] if isinstance(rows, list) else []
        return self.trace.attribution.chains.of([one[0] for one in found if one is not None])


def _member(vocabulary: Any, value: object) -> Any:
    try:
        return vocabulary(value)
    except ValueError:
        return None
