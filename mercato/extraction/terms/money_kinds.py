"""What each sum of a sentence pays for. It is noted on the figure, so the rules and the learned step see the same."""

import math
from dataclasses import replace
from datetime import date
from itertools import pairwise

from mercato.extraction.grammar.items import Figure, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.times import figure_in
from mercato.extraction.phrases.nodes import Mark
from mercato.extraction.terms.bygone import is_bygone
from mercato.extraction.terms.term_tools import LINK_REACH, gap
from mercato.model import LOANS, PURCHASES, ClaimKind, Deal, Money, MoneyKind

OTHER = "other_sums"
"""In the place of a wage's period: money that no club gets for a player, such as an agent's."""
REACH = 30  # characters between a sum and the words for what it pays for
PURCHASE_REACH = 60  # "an option to buy him at the end of the season for"
_LOAN_SHARE = 0.5  # of the price of a purchase, that a loan costs at most
_MOST_IN_ALL = 2  # times the fee; a greater sum is no total with add-ons but another price


def note_kinds(text: str, items: list[Item], marks: list[Mark], language: Language, day: date | None) -> None:
    """Gives pay its period, sets apart what is neither pay nor a price of `day`, and gives other sums their kind."""
    for category in ("wages", OTHER):
        for mark in (m for m in marks if m.entry.category == category):
            figure = figure_in(items, mark.start, mark.end, ItemKind.MONEY)
            if figure is not None and not (category == OTHER and figure.is_changed):
                figure.word = figure.word or mark.entry.name
    for mark in (m for m in marks if m.entry.category == "proceeds"):
        figure = figure_in(items, mark.start, mark.end, ItemKind.MONEY)
        if figure and text[figure.start : figure.end].split()[-1].lower() in language.words["net"]:
            figure.word = ""  # "13 milioni netti" are pay, unless a club gets them
    sums = [item.value for item in items if isinstance(item.value, Figure) and item.value.money]
    if not sums:
        return
    named = [
        (*found, mark)
        for mark in marks
        if mark.entry.category == "money_kinds" and (found := _sum_of(mark, sums, items, language))
    ]
    # The nearest words have the last say, and of two as near the longer.
    for apart, figure, mark in sorted(named, key=lambda n: (-n[0], n[2].end - n[2].start)):
        _give(figure, MoneyKind(mark.entry.name))
        if mark.entry.name == MoneyKind.LOAN_FEE and apart <= LINK_REACH:
            figure.word = ""  # "a loan fee of £5m a season" is nobody's pay
    for figure in sums:
        if not figure.word and is_bygone(figure.start, items, marks, language, day):
            figure.word = OTHER
    _note_loan_fee([figure for figure in sums if not figure.word])


def _sum_of(mark: Mark, sums: list[Figure], items: list[Item], language: Language) -> tuple[int, Figure] | None:
    """The sum that some words name, and how far it is: the nearest, unless an "and" or a "with" parts them."""
    for figure in sorted(sums, key=lambda f: gap((mark.start, mark.end), (f.start, f.end))):
        ahead = figure.start >= mark.end
        low, high = (mark.end, figure.start) if ahead else (figure.end, mark.start)
        between = {item.key for item in items if low <= item.start < high}
        joined = between & language.words["conjunctions"] or "partner" in map(language.preposition_roles.get, between)
        if mark.entry.name == MoneyKind.ADD_ONS and not ahead:
            following = next((item.key for item in items if item.start >= mark.end), None)
            is_counted_in = following in language.words.get("behind_add_ons", ())
            joined = joined or is_counted_in or not between.isdisjoint(language.words.get("beside_add_ons", ()))
        reach = PURCHASE_REACH if ahead and mark.entry.name in PURCHASES else REACH
        if high - low <= reach and not joined and "<money>" not in between and (ahead or "," not in between):
            return max(high - low, 0), figure
    return None


def _note_loan_fee(sums: list[Figure]) -> None:
    """ "for £2m with an option to buy for £20m": the small sum before the price of the purchase is the loan's."""
    for first, second in pairwise(sums):
        loan, purchase = first.money, second.money
        if not loan or not purchase:
            continue
        if loan.kind is MoneyKind.FEE and purchase.kind in PURCHASES and is_purchase_beside(purchase, loan):
            _give(first, MoneyKind.LOAN_FEE)


def is_purchase_beside(more: Money, loan: Money) -> bool:
    """Whether a sum is so much greater than another that the one may buy whom the other borrows."""
    return more.currency == loan.currency and loan.low <= _LOAN_SHARE * more.low


def or_usual(money: Money, claim: ClaimKind, deal: Deal | None) -> Money:
    """A sum for which the text has no words of its own: a price is what is asked, a plain loan's the loan fee."""
    if money.kind is not MoneyKind.FEE or (claim is not ClaimKind.PRICE and deal is not Deal.LOAN):
        return money
    return replace(money, kind=MoneyKind.ASKING_PRICE if claim is ClaimKind.PRICE else MoneyKind.LOAN_FEE)


def may_top_up(more: Money, fee: Money, deal: Deal | None) -> bool:
    """Whether a sum may be the add-ons of a fee, or its total with them. Twice a loan's fee is the purchase's price."""
    if fee.low < fee.high >= more.high:  # it has its add-ons; a range may still get a total
        return False
    purchase = more.kind in PURCHASES or (deal in LOANS and is_purchase_beside(more, fee))
    return more.currency == fee.currency and not purchase and fee.low != more.high <= _MOST_IN_ALL * fee.low


def topped_up(fee: Money, more: Money, behind: list[float]) -> Money:
    """A fee with its add-ons or its total. Where the two sums `behind` it add up to it, it is the total itself."""
    if len(behind) > 1 and math.isclose(behind[0] + behind[1], fee.high):  # "18 milioni, 15 fissi e 3 di bonus"
        return replace(fee, low=max(behind[:2]))
    return replace(fee, high=more.high + (fee.high if more.high < fee.low else 0))


def _give(figure: Figure, kind: MoneyKind) -> None:
    if figure.money is not None:
        figure.money = replace(figure.money, kind=kind)
