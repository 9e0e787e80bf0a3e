"""Words for a kind of deal, and longer phrases that take them back: "without an option to buy"."""

from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.phrases.nodes import Mark
from mercato.model import Deal

_PURCHASES = (Deal.LOAN_OPTION, Deal.LOAN_OBLIGATION)


def told_deals(marks: list[Mark]) -> list[Mark]:
    """The words for a deal in a sentence that are no part of a longer phrase for one."""
    deals = [mark for mark in marks if mark.entry.category == "deal"]
    return [
        m
        for m in deals
        if not any(o.start < m.start and m.end <= o.end for o in deals)
        and not any(o.entry.name == "past" and o.start <= m.start and m.end <= o.end for o in deals)
        and not any(o.entry.get("denies") == m.entry.name and o.start < m.end <= o.end for o in deals)
    ]


def denied_deals(sentences: list[list[Mark]]) -> set[Deal]:
    """Where a text names an option or an obligation only to rule it out: those of the two that it doesn't tell."""
    deals = [mark.entry for marks in sentences for mark in marks if mark.entry.category == "deal"]
    named = {entry.get("denies", entry.name) for entry in deals}
    told = {mark.entry.name for marks in sentences for mark in told_deals(marks)}
    untold = {deal for deal in _PURCHASES if deal not in told}
    return set() if named.isdisjoint(untold) else untold


def deals_in_idioms(sentences: list[list[Mark]], idioms: list[Offsets]) -> set[Deal]:
    """The deals whose words a text has only in these `idioms`: "vía libre" tells of no free transfer."""
    if not idioms:
        return set()
    places = {place for start, end in idioms for place in range(start, end)}
    deals = [mark for marks in sentences for mark in marks if mark.entry.category == "deal"]
    meant = {mark.entry.name for mark in deals if places.isdisjoint(range(mark.start, mark.end))}
    names = {mark.entry.name for mark in deals} - meant
    if "not_sure" in names:  # the longer phrase hides the words for each of its forms: "Leihe oder Kauf"
        names |= {Deal.LOAN, Deal.PERMANENT} - meant
    return {deal for deal in Deal if deal in names}
