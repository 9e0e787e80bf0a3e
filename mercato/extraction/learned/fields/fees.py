"""From the sum that the network chooses to a claim's fee: a text may tell it in parts."""

import math
from collections.abc import Iterable
from dataclasses import replace

from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.terms.money_kinds import is_purchase_beside
from mercato.model import PURCHASES, Claim, Deal, Money, MoneyKind, Terms

PURCHASE_OF: dict[Deal | None, MoneyKind] = {
    Deal.LOAN_OPTION: MoneyKind.OPTION,
    Deal.LOAN_OBLIGATION: MoneyKind.OBLIGATION,
}


def sums_among(terms: Iterable[Mention]) -> list[tuple[Mention, Money]]:
    """The mentions that are sums, each with its sum."""
    return [(term, term.value) for term in terms if isinstance(term.value, Money)]


def fee_of(sum_: Mention | None, known: Claim | None) -> Money | None:
    """A sum as the rules have it where it is theirs: they know what it pays for, and its add-ons from elsewhere."""
    if sum_ is None or not isinstance(sum_.value, Money):
        return None
    theirs = known.fee if known else None
    if theirs and theirs.low <= sum_.value.low and sum_.value.high <= theirs.high:
        return theirs
    return sum_.value


def without_doubted_fee(base: Claim, fee: Money | None) -> Terms:
    """The terms without a fee that only the rules saw in them: it may be another club's, or a wage."""
    theirs = base.fee
    if (
        theirs is None
        or theirs.kind is not MoneyKind.FEE
        or (fee and fee.low <= theirs.high and theirs.low <= fee.high)
    ):
        return base.terms
    return replace(base.terms, amounts=tuple(amount for amount in base.terms.amounts if amount != theirs))


def loan_fee(sum_: Mention, terms: Iterable[Mention]) -> Mention:
    """The fee of a loan is what the loan costs, where that is told right before the price of the purchase.

    So too where the two are the parts of a total: "40 milioni (3 di prestito più 37 di riscatto)".
    """
    if not isinstance(sum_.value, Money):
        return sum_
    sums = sums_among(terms)
    if sum_.value.kind not in PURCHASES:
        match [(told, money) for told, money in sums if told.start > sum_.start and told.sentence == sum_.sentence]:
            case [(told, loan), (_, purchase), *_] if is_purchase_beside(purchase, loan):
                return told if math.isclose(loan.low + purchase.low, sum_.value.low) else sum_
        return sum_
    before = [(told, money) for told, money in sums if told.start < sum_.start]
    if before and before[-1][0].sentence == sum_.sentence and before[-1][1].kind is MoneyKind.LOAN_FEE:
        return before[-1][0]
    return sum_


def with_purchase(claim: Claim, sum_: Mention, terms: Iterable[Mention]) -> tuple[Claim, Mention | None]:
    """A loan that may or must become a sale, with the price of that, and its words where they are not the fee's.

    Of two sums the far greater one behind buys him. So does a lone one, unless the text calls it the loan's fee.
    """
    fee, kind = claim.fee, PURCHASE_OF.get(claim.deal)
    if fee is None or kind is None or any(one.kind in PURCHASES for one in (fee, *claim.terms.amounts)):
        return claim, None
    for told, more in sums_among(terms):
        if told.start > sum_.start and told.sentence - sum_.sentence <= 1 and is_purchase_beside(more, fee):
            return _with_sums(claim, replace(fee, kind=MoneyKind.LOAN_FEE), replace(more, kind=kind)), told
    return _with_sums(claim, replace(fee, kind=kind)) if fee.kind is MoneyKind.FEE else claim, None


def _with_sums(claim: Claim, fee: Money, *more: Money) -> Claim:
    """The claim with this fee and further sums, each in the place of the same amount of another kind."""
    named = {(one.low, one.high) for one in (fee, *more)}
    others = (one for one in claim.terms.amounts if (one.low, one.high) not in named)
    return replace(claim, fee=fee, terms=replace(claim.terms, amounts=(fee, *more, *others)))
