"""The figures of a text that may be a further term, whatever they are in truth."""

from collections.abc import Iterator, Sequence
from enum import StrEnum
from typing import NamedTuple

from mercato.extraction.grammar.items import Figure, ItemKind
from mercato.extraction.grammar.loose_figures import FRACTION
from mercato.extraction.learned.inputs.trace import Mention, Reading, Trace
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.terms.bygone import is_bygone
from mercato.extraction.terms.extras import in_years, running
from mercato.extraction.terms.money_kinds import OTHER
from mercato.model import Money

LONGEST_CONTRACT = 10  # years
WHOLE_SHARE = 100  # per cent


class FurtherTerm(StrEnum):
    """What a deal may have beside what the clubs pay. `ends` is when the contract with the new club does."""

    LENGTH = "length"
    ENDS = "ends"
    WAGE = "wage"
    SELL_ON = "sell_on"


class Quantity(NamedTuple):
    """A figure with the term that one of its sort may be.

    `number` is in years, units of money or per cent, or is a year. A sum has its `money`, and in `pay` what the
    language's tables make of it: the period of a wage, or that it is no price. An end has its `date`.
    """

    may_be: FurtherTerm
    start: int
    end: int
    sentence: int
    number: float
    money: Money | None = None
    pay: str = ""
    date: str | None = None


def quantities(trace: Trace, wordings: Sequence[Wording]) -> list[Quantity]:
    """All of a text, in its order; none overlaps another."""
    found = list(_sums_and_years(trace))
    for number, reading in enumerate(trace.sentences):
        found += (one for one in _in_sentence(trace, reading, number) if not _is_known_as_other(one, trace, reading))
    if any(one.may_be is FurtherTerm.SELL_ON for one in found):  # "will pay 75% of his wages"
        of_wages = {wording.start for wording in wordings if wording.name == "wage_shares"}
        found = [one for one in found if one.start not in of_wages]
    apart: list[Quantity] = []
    for quantity in sorted(found, key=lambda one: (one.start, -one.end)):
        if not apart or apart[-1].end <= quantity.start:
            apart.append(quantity)
    return apart


def _sums_and_years(trace: Trace) -> Iterator[Quantity]:
    """Sums that may be a price too, bare numbers among them, and years that are written out and not gone by."""
    today = trace.resolver.day.isoformat() if trace.resolver.day else ""
    for mention in trace.mentions:
        value, place = mention.value, (mention.start, mention.end, mention.sentence)
        if isinstance(value, Money):
            yield Quantity(FurtherTerm.WAGE, *place, value.low, money=value)
        elif isinstance(value, str) and value >= today[: len(value)] and _is_written(trace, mention):
            yield Quantity(FurtherTerm.ENDS, *place, int(value[:4]), date=value)


def _is_written(trace: Trace, date: Mention) -> bool:
    """Whether a date has its year in figures: "until 2029", and not "until next summer"."""
    return trace.text[date.end - 1].isdigit() and str(date.value)[:4].isdigit()


def _in_sentence(trace: Trace, reading: Reading, number: int) -> Iterator[Quantity]:
    """Lengths of time, shares, and the sums that are no price: of those the network is told the sort alone."""
    row, loose = reading.row, trace.language.figures.loose
    figures = [item.value for item in row.items if isinstance(item.value, Figure)]
    for figure in (*figures, *loose.read(trace.text, row.start, row.end)):
        place = figure.start, figure.end, number
        if figure.kind is ItemKind.LENGTH and 0 < in_years(figure) <= LONGEST_CONTRACT:
            yield Quantity(FurtherTerm.LENGTH, *place, in_years(figure))
        elif figure.kind is ItemKind.PERCENT and figure.number and figure.number < WHOLE_SHARE:
            if figure.word != FRACTION or any(mark.entry.category == "sell_on" for mark in reading.marks):
                yield Quantity(FurtherTerm.SELL_ON, *place, figure.number)
        elif figure.money and figure.word and not (figure.word == OTHER and loose.is_no_pay(trace.text, place[:2])):
            yield Quantity(FurtherTerm.WAGE, *place, figure.money.low, money=figure.money, pay=figure.word)
    for mark in reading.marks:
        if mark.entry.category == "lengths" and (years := mark.entry.get("years")):  # "un triennale"
            yield Quantity(FurtherTerm.LENGTH, mark.start, mark.end, number, float(years))


def _is_known_as_other(figure: Quantity, trace: Trace, reading: Reading) -> bool:
    """Whether the tables know years as no new contract's: "two years left", "joined in 2020 for four", "£4m a year"."""
    if figure.may_be is not FurtherTerm.LENGTH:
        return False
    periods = (mark for mark in reading.marks if mark.entry.category == "wages" and mark.start < figure.start)
    is_taken = any(one.start < figure.end and figure.start < one.end for one in (*running(reading.marks), *periods))
    return is_taken or is_bygone(figure.start, reading.row.items, reading.marks, trace.language, trace.resolver.day)
