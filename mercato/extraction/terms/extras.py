"""Further terms of a claim: what amounts pay for, costs without an amount, pay, length, sell-on, how sure.

Each is bound to the step of a transfer that stands nearest to its words; a step that lies behind takes none.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from itertools import takewhile

from mercato.extraction.drafts.draft import Draft
from mercato.extraction.grammar.items import Figure, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.loose_figures import beside
from mercato.extraction.grammar.times import figure_in
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.phrases.nodes import Mark, Node
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.amounts import Amount
from mercato.extraction.terms.money_kinds import OTHER, or_usual
from mercato.extraction.terms.scene import times_of
from mercato.extraction.terms.term_tools import gap
from mercato.model import (
    LOANS,
    PURCHASES,
    STEP_KINDS,
    Certainty,
    ClaimKind,
    EvidenceRole,
    Money,
    MoneyKind,
    Terms,
    Wage,
)

HEDGE_REACH = 30  # between a step and the words that make it uncertain
SELL_ON_REACH = 40
AMOUNT_AFTER = 14  # "a club-record fee of £50m" names its amount
_EARNED_REACH = 7  # words from "earns" to the sum
_CUES = frozenset({"costs", "lengths", "sell_on", "speculation", "reporting"})
_FIGURES = frozenset({ItemKind.MONEY, ItemKind.PERCENT})
_PARTS = (MoneyKind.LOAN_FEE, *PURCHASES)
_SURENESS = (Certainty.ASKED, Certainty.SPECULATED, Certainty.REPORTED, Certainty.FACT)
_TERM_ROLES = frozenset({EvidenceRole.COST, EvidenceRole.WAGE, EvidenceRole.LENGTH, EvidenceRole.SELL_ON})


@dataclass(frozen=True, slots=True)
class Said:
    """What one sentence offers: its items and nodes, phrases, sums, steps, and those steps that are career facts."""

    items: list[Item]
    nodes: list[Node]
    marks: list[Mark]
    amounts: list[Amount]
    events: list[Event]
    told: list[Event]
    question: bool

    def group(self, *categories: str) -> list[Mark]:
        """The phrases of these categories."""
        return [m for m in self.marks if m.entry.category in categories]


class ExtrasReader:
    """Reads the further terms in one document's sentences."""

    def __init__(self, language: Language, day: date | None, text: str) -> None:
        self.day = day
        self.text = text
        words = language.words
        self.openers = words.get("cost_openers", frozenset())
        self.links = words.get("cost_links", frozenset())
        self.net = words.get("net", frozenset())
        self.tax = any_of(self.net | words.get("gross", frozenset()))
        self.has_capital_nouns = "capitalised_nouns" in words["switches"]
        self.loose = language.figures.loose
        self.earning = words.get("earning", frozenset())
        self.possessives = words["person_of"]

    def bind(self, said: Said, drafts: list[Draft]) -> None:
        """Gives the drafts of a sentence what else it says of them."""
        if not drafts:
            return
        for draft in drafts:
            if draft.kind is ClaimKind.PRICE and draft.fee is not None:
                draft.fee = or_usual(draft.fee, draft.kind, draft.deal)
                draft.terms = replace(draft.terms, amounts=(draft.fee,))
        if said.question:
            for draft in drafts:
                draft.certainty = Certainty.ASKED
        steps = [d for d in drafts if d.kind in STEP_KINDS and d.event is not None]
        if not steps or (
            _CUES.isdisjoint({m.entry.category for m in said.marks})
            and _FIGURES.isdisjoint({i.kind for i in said.items})
        ):
            return
        self._sums(said, steps, drafts)
        self._costs(said, steps)
        self._wages(said, steps)
        self._lengths(said, steps)
        self._sell_on(said, steps)
        self._hedges(said, steps)

    def carry(self, said: Said, moves: list[Draft]) -> None:
        """Gives the move spoken of before the terms in a sentence that has no step of its own."""
        if not moves or any(time.past for time in times_of(said.items, said.marks, self.day, behind=False)):
            return
        for move in moves:
            own = [a for a in said.amounts if a.money is move.fee or a.money.kind in _PARTS]
            self._sums(replace(said, amounts=own), [move], [])
        self._lengths(said, moves)
        self._sell_on(said, moves)
        if said.group("lengths"):  # pay that is told alone is as often what he has now
            self._wages(said, moves)

    # Which step

    def _owners(self, said: Said, span: Offsets, steps: list[Draft]) -> list[Draft]:
        """The drafts of the step nearest to the words: none where that step lies behind."""
        if not said.events:
            return steps
        event = min(said.events, key=lambda e: gap(e.span, span))
        own = [d for d in steps if d.event is not None and d.event.span == event.span]
        if own or any(event is other for other in said.told):
            return own
        spans = [d.event.span for d in steps if d.event is not None]
        nearest = min(spans, key=lambda other: gap(other, span))
        return [d for d in steps if d.event is not None and d.event.span == nearest]

    # Money

    def _sums(self, said: Said, steps: list[Draft], drafts: list[Draft]) -> None:
        prices = {
            span for d in drafts if d.kind is ClaimKind.PRICE for role, span in d.spans if role is EvidenceRole.FEE
        }
        for amount in said.amounts:
            if amount.aside:
                continue
            takers = [d for d in steps if d.fee is amount.money]
            if not takers and amount.span in prices:
                continue
            for draft in takers or self._owners(said, amount.span, steps):
                money = or_usual(amount.money, draft.kind, draft.deal)
                if draft in takers:
                    draft.fee = money
                else:
                    draft.spans.append((EvidenceRole.FEE, amount.span))
                draft.terms = replace(draft.terms, amounts=(*draft.terms.amounts, money))

    def _costs(self, said: Said, steps: list[Draft]) -> None:
        """Each step takes the cost whose words stand nearest to it."""
        nearest: dict[int, tuple[int, Draft, Offsets]] = {}
        for span in self._cost_phrases(said):
            for draft in self._owners(said, span, steps):
                apart = gap(draft.event.span, span) if draft.event is not None else 0
                if id(draft) not in nearest or apart < nearest[id(draft)][0]:
                    nearest[id(draft)] = (apart, draft, span)
        for _, draft, (start, end) in nearest.values():
            if draft.fee is None and draft.terms.cost is None:
                draft.terms = replace(draft.terms, cost=self.text[start:end])
                draft.spans.append((EvidenceRole.COST, (start, end)))

    def _cost_phrases(self, said: Said) -> list[Offsets]:
        """The words for a cost, those joined by "or" as one, with the small words that belong to them."""
        found: list[list[int]] = []
        for mark in said.group("costs"):
            if any(0 <= a.span[0] - mark.end <= AMOUNT_AFTER for a in said.amounts):
                continue
            if found and mark.start < found[-1][1]:
                found[-1][1] = max(found[-1][1], mark.end)
            elif found and set(self.text[found[-1][1] : mark.start].lower().split()) <= self.links:
                found[-1][1] = mark.end
            else:
                found.append([mark.start, mark.end])
        return [(self._cost_start(start), end) for start, end in found]

    def _cost_start(self, start: int) -> int:
        while True:
            before = self.text[max(0, start - 12) : start]
            words = before.split()
            if not words or not before[-1].isspace() or words[-1].lower() not in self.openers:
                return start
            start -= len(before) - before.rstrip().rfind(words[-1])

    def _wages(self, said: Said, steps: list[Draft]) -> None:
        for span, wage in self._pay(said.items, said.marks):
            for draft in self._owners(said, span, steps):
                if draft.terms.wage is None:
                    draft.terms = replace(draft.terms, wage=wage)
                    draft.spans.append((EvidenceRole.WAGE, span))

    def _pay(self, items: list[Item], marks: list[Mark]) -> Iterator[tuple[Offsets, Wage]]:
        """The pay that a sentence tells, whoever's it is, but for what somebody earns now: "his £300,000 a week"."""
        for at, item in enumerate(items):
            figure = item.value
            if not isinstance(figure, Figure) or figure.money is None or figure.word in ("", OTHER):
                continue
            clause = {
                i.key for i in takewhile(lambda i: i.key != ",", reversed(items[max(at - _EARNED_REACH, 0) : at]))
            }
            if clause & self.earning or (at and items[at - 1].key in self.possessives):
                continue
            mark = next((m for m in marks if m.entry.category == "wages" and m.start <= item.start < m.end), None)
            span = (item.start, max(mark.end, item.end) if mark else item.end)
            yield span, self.wage(figure.money, figure.word, (item.start, item.end))

    def wage(self, money: Money, period: str, words: Offsets) -> Wage:
        """A sum as pay. The `period` that was noted on it holds, unless it is a season: that is also the default."""
        told = None if period in ("", OTHER) else period
        if told in (None, "season"):
            told = self.loose.period(self.text, words) or told
        tax = beside(self.tax, self.text, words)
        is_word = tax is not None and (tax[0].islower() or self.has_capital_nouns)  # and not Pascal Gross
        net = tax[0].lower().replace("’", "'") in self.net if tax and is_word else None
        return Wage(money.low, money.high, money.currency, told, net)

    # Length and share

    def _lengths(self, said: Said, steps: list[Draft]) -> None:
        for span, years in self._years(said.items, said.marks):
            for draft in self._owners(said, span, steps):
                if draft.kind is not ClaimKind.EXIT and draft.deal not in LOANS and draft.terms.length_years is None:
                    draft.terms = replace(draft.terms, length_years=years)
                    draft.spans.append((EvidenceRole.LENGTH, span))

    def _years(self, items: list[Item], marks: list[Mark]) -> Iterator[tuple[Offsets, float]]:
        """The lengths in years of the contracts that a sentence tells, but for those that are running."""
        for mark in (m for m in marks if m.entry.category == "lengths"):
            figure = figure_in(items, mark.start, mark.end, ItemKind.LENGTH)
            years = mark.entry.get("years")
            if figure is not None and figure.number:
                years = in_years(figure)
            if years is not None and not any(m.start <= mark.start < m.end for m in running(marks)):
                yield (mark.start, mark.end), years

    def _sell_on(self, said: Said, steps: list[Draft]) -> None:
        for mark in said.group("sell_on"):
            shares = [i for i in said.items if i.kind is ItemKind.PERCENT and isinstance(i.value, Figure)]
            near = [i for i in shares if gap((i.start, i.end), (mark.start, mark.end)) <= SELL_ON_REACH]
            if not near:
                continue
            item = min(near, key=lambda i: gap((i.start, i.end), (mark.start, mark.end)))
            span = (min(item.start, mark.start), max(item.end, mark.end))
            for draft in self._owners(said, span, steps):
                if draft.terms.sell_on_percent is None and isinstance(item.value, Figure):
                    draft.terms = replace(draft.terms, sell_on_percent=item.value.number)
                    draft.spans.append((EvidenceRole.SELL_ON, span))

    # How sure

    def _hedges(self, said: Said, steps: list[Draft]) -> None:
        for draft in steps:
            assert draft.event is not None
            for mark in hedges(said.marks, said.events, draft.event.span):
                if (EvidenceRole.HEDGE, (mark.start, mark.end)) not in draft.spans:
                    draft.spans.append((EvidenceRole.HEDGE, (mark.start, mark.end)))
                if mark.entry.category == "speculation" and draft.certainty is Certainty.REPORTED:
                    draft.certainty = Certainty.SPECULATED

    def hand_down(self, drafts: list[Draft]) -> None:
        """A sale told without its buyer gives what it costs to the moves of the same person."""
        for exit_ in drafts:
            if exit_.kind is not ClaimKind.EXIT or exit_.terms == Terms():
                continue
            for move in drafts:
                if move.kind is ClaimKind.MOVE and move.being is exit_.being:
                    take_terms(move, exit_)


def running(marks: list[Mark]) -> list[Mark]:
    """The phrases for the years of a contract that is running: "halfway through a four-year deal"."""
    return [mark for mark in marks if mark.entry.category == "lengths_running" or mark.entry.get("left")]


def in_years(length: Figure) -> float:
    """A length of time, which is told in years or months."""
    return (length.number or 0) if length.word == "year" else round((length.number or 0) / 12, 2)


def hedges(marks: list[Mark], events: list[Event], step: Offsets) -> Iterator[Mark]:
    """The words of a sentence by which a step is supposed or passed on; no other step stands between."""
    start, end = step
    for mark in marks:
        near = mark.entry.category in ("speculation", "reporting") and start - HEDGE_REACH <= mark.start < end
        if near and not any(mark.end <= event.span[0] and event.span[1] <= start for event in events):
            yield mark


def take_terms(first: Draft, later: Draft) -> None:
    """Adds to a draft the further terms of another for the same claim, with their words; the surer word holds."""
    old, new = first.terms, later.terms
    if new != Terms():
        amounts = (*old.amounts, *(a for a in new.amounts if a not in old.amounts))
        cost = old.cost or (new.cost if first.fee is None and later.fee is None else None)
        first.terms = Terms(
            amounts,
            old.wage or new.wage,
            old.length_years if old.length_years is not None else new.length_years,
            old.sell_on_percent if old.sell_on_percent is not None else new.sell_on_percent,
            cost,
        )
        known = {role for role, _ in first.spans}
        first.spans.extend(s for s in later.spans if s[0] in _TERM_ROLES and s[0] not in known)
    if later.kind is first.kind and Certainty.DENIED not in (first.certainty, later.certainty):
        first.certainty = max(first.certainty, later.certainty, key=_SURENESS.index)
