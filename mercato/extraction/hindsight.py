"""Steps told in hindsight: "who was wanted by Leeds in the summer" is said of the window that has closed."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from itertools import chain
from typing import NamedTuple

from mercato.extraction.items import Item, ItemKind
from mercato.extraction.languages import Language
from mercato.extraction.names import ClubName
from mercato.extraction.nodes import Mark
from mercato.extraction.scene import times_of
from mercato.extraction.sentences import Sentence
from mercato.extraction.times import Time
from mercato.model import Claim, Document, Evidence, EvidenceRole, Span, Timing

_PARTING = frozenset({",", ";", ":", "(", ")"})
_JUST_CLOSED = {"summer": range(9, 13), "winter": range(2, 9)}  # months in which a bare "the summer" may lie behind
_FAR_FROM_WINTER = range(2, 7)  # months in which whoever means the coming January says "next"
_LONGEST = 300  # characters of a clause
_STEP_ROLES = (EvidenceRole.TRIGGER, EvidenceRole.STAGE)


class Clause(NamedTuple):
    """The characters of a clause that speaks of a past window, and its words for that."""

    start: int
    end: int
    window: str
    words: Span


class Hindsight:
    """The clauses of a document that look back, and the claims that rest on one of them alone."""

    def __init__(self, document: Document, language: Language, read: list[tuple[Sentence, list[Mark]]]) -> None:
        self._document = document
        self._rows = [row for row, _ in read]
        words = language.words
        self._past: frozenset[str] = words.get("hindsight", frozenset())
        self._tenses: frozenset[str] = self._past | words.get("no_hindsight", frozenset())
        self._parting = _PARTING | words["breaks"] | words["relatives"] | words["background"]
        self._clauses = [clause for row, noticed in read for clause in self._looking_back(row, noticed)]

    def _looking_back(self, row: Sentence, noticed: list[Mark]) -> Iterator[Clause]:
        if self._document.published is None:
            return
        day = self._document.published.day
        for time in times_of(row.items, noticed, day, behind=False):
            clause = list(self._clause_before(row.items, time)) if time.window else []
            if clause and (window := self._window(time, {item.key for item in clause} & self._tenses, day)):
                yield Clause(clause[-1].start, time.end, window, self._document.span(time.start, time.end))

    def _clause_before(self, items: list[Item], time: Time) -> Iterator[Item]:
        for at in reversed(range(bisect_left(items, time.start, key=lambda item: item.start))):
            around_age = any(item.kind is ItemKind.NUMBER for item in items[max(at - 1, 0) : at + 2])
            if (items[at].key in self._parting and not around_age) or time.start - items[at].start > _LONGEST:
                return
            yield items[at]

    def _window(self, time: Time, tenses: set[str], day: date) -> str | None:
        """The past window that a time stands for beside these verbs, if any."""
        if not tenses <= self._past:
            return None
        if time.past:
            return time.window
        season = str(time.window).partition("-")[2]
        told = tenses or day.month in _FAR_FROM_WINTER
        behind = told and time.two_sided and day.month in _JUST_CLOSED[season]
        return f"{day.year}-{season}" if behind else None

    def dated(self, claim: Claim) -> Claim:
        """The claim with its past window. A suitor named elsewhere too may have come back, and keeps the present."""
        if not self._clauses or claim.stage is None:
            return claim
        steps = [e.span for e in claim.evidence if e.role in _STEP_ROLES]
        kept = tuple(e for e in claim.evidence if e.role is not EvidenceRole.WHEN)
        for clause in self._clauses:
            if all(clause.start <= words.start < clause.end for words in chain(steps, self._namings(claim))):
                when = Timing(clause.words.text, clause.window, None, clause.words)
                return replace(claim, when=when, evidence=(*kept, Evidence(EvidenceRole.WHEN, clause.words)))
            if claim.when and claim.when.span == clause.words and claim.when.window != clause.window:
                return replace(claim, when=None, evidence=kept)  # these words were taken for the next of their kind
        return claim

    def _namings(self, claim: Claim) -> Iterator[Span]:
        for item in (item for row in self._rows for item in row.items):
            if claim.to and isinstance(item.value, ClubName) and item.value.name == claim.to.name:
                yield self._document.span(item.start, item.end)
