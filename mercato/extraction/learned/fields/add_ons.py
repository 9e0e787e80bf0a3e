"""What a second sum is to a fee: add-ons on top of it or within it, its total, or nothing of it.

The network tells that two sums go together, and can't reckon; the words between and behind them say how.
"""

import math
import re
from collections.abc import Collection, Iterable
from dataclasses import replace
from itertools import pairwise
from types import UnionType

from mercato.extraction.grammar.add_on_words import add_on_words
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.fields.fees import sums_among
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.terms.money_kinds import may_top_up, topped_up
from mercato.model import LOANS, PURCHASES, Deal, Money, MoneyKind

_PARTING = re.compile(r"[,;:.](?!\d)")
_LEAST_FIXED = 0.4  # of a total; a smaller "fixed" sum is rather a wage
_BEFORE = 30  # characters from "up to" to its sum
_MOST = 0.5  # of a fee; a greater sum beside "plus add-ons" is another offer


def with_add_ons(
    fee: Money, sum_: Mention, terms: Iterable[Mention], besides: Collection[Mention], deal: Deal | None, trace: Trace
) -> tuple[Money, Mention | None]:
    """A fee with the add-ons or the total of its sentence or the next, and the words for that.

    `besides` are the sums that the network takes for such; the one right behind the fee may be so by its words.
    """
    sums = sums_among(terms)
    if deal not in LOANS and fee.low == fee.high and (parts := _in_two_parts(sum_, sums, trace)):
        both, other = parts
        return replace(fee, low=both.low, high=both.high), other
    near = [(told, more) for told, more in sums if 0 <= told.sentence - sum_.sentence <= 1]
    behind = {told: more.high for told, more in near if told.start > sum_.start}
    for told, more in near:
        second = _Second(fee, more, sum_, told, trace) if told is next(iter(behind), None) else None
        if second and deal not in LOANS and (whole := second.as_payment() or second.as_outright()):
            return whole, told
        if not may_top_up(more, fee, deal) or _is_apart(told, sum_, trace):
            continue
        whole = topped_up(fee, more, list(behind.values()))
        if second and whole.low == fee.low:
            if said := second.as_add_ons(is_likely=told in besides):
                return said, told
        elif told in besides and not _is_stray(told, more, fee, sums, trace):
            return whole, told
    return fee, None


def _in_two_parts(sum_: Mention, sums: list[tuple[Mention, Money]], trace: Trace) -> tuple[Money, Mention] | None:
    """The whole fee and its other part, where the network may have chosen its ceiling or its add-ons."""
    for pair in pairwise(sums):
        (first, one), (second, other) = pair
        if sum_ in (first, second) and _is_ceiling_and_base(*pair, trace):
            return replace(one, low=other.low), second if sum_ is first else first
        is_second = sum_ is second and second.sentence - first.sentence <= 1
        if is_second and (whole := _Second(one, other, first, second, trace).as_outright()):
            return whole, first
    return None


def _is_stray(told: Mention, more: Money, fee: Money, sums: list[tuple[Mention, Money]], trace: Trace) -> bool:
    """Whether a sum is a part of another offer ("25 más cinco"), or a mere number word that nothing calls add-ons."""
    for (_, offer), (part, _) in pairwise(sums):
        if part is told and offer.low != fee.low and math.isclose(offer.high - offer.low, more.high):
            return True
    is_word = trace.text[told.start : told.end].isalpha()
    return is_word and not add_on_words(trace.language.code).called.search(_clause(told, 0, trace))


def _is_apart(told: Mention, fee: Mention, trace: Trace) -> bool:
    """ "31 milioni, il triplo dei 10 spesi": whether the words of a sum's clause make it another matter."""
    words, clause = add_on_words(trace.language.code), _clause(told, fee.end if fee.start < told.start else 0, trace)
    tell_of_more = words.called, words.rising, words.may_reach
    return words.apart.search(clause) is not None and not any(one.search(clause) for one in tell_of_more)


def _clause(sum_: Mention, earliest: int, trace: Trace) -> str:
    """The words around a sum between two marks, from the character `earliest` on."""
    row = trace.sentences[sum_.sentence].row
    before = _PARTING.split(trace.text[max(earliest, row.start) : sum_.start])[-1]
    return before + _PARTING.split(trace.text[sum_.start : row.end])[0]


def _is_ceiling_and_base(first: tuple[Mention, Money], second: tuple[Mention, Money], trace: Trace) -> bool:
    """ "worth up to £12m. They pay £8m up front": the network may have chosen either for the fee."""
    (above, total), (below, base), words = first, second, add_on_words(trace.language.code)
    if below.sentence - above.sentence > 1 or total.currency != base.currency or total.low < total.high:
        return False
    if not _LEAST_FIXED * total.low <= base.low < total.low:
        return False
    clause = _clause(below, above.end, trace)
    is_ceiling = words.ceiling.search(trace.text, max(above.start - _BEFORE, 0), above.start)
    if not (is_ceiling and words.initial.search(clause)):
        return False
    around = _clause(above, 0, trace) + clause
    is_another = words.offers.search(clause) or words.doubtful.search(clause) or words.other.search(around)
    return not (is_another or _is_named(Being, above.end, trace.sentences[below.sentence].row.end, trace))


def _is_named(sort: type | UnionType, start: int, end: int, trace: Trace) -> bool:
    """Whether a person or a club, as `sort` says, is named between two characters."""
    return any(one.is_name and isinstance(one.value, sort) for one in trace.among(start, end))


class _Second:
    """The sum that is `told` next behind a fee, with the words of its clause."""

    def __init__(self, fee: Money, more: Money, sum_: Mention, told: Mention, trace: Trace) -> None:
        self._fee, self._more, self._words = fee, more, add_on_words(trace.language.code)
        row = trace.sentences[told.sentence].row
        start = max(sum_.end, row.start)
        lead = trace.text[start : told.start]
        self._before_fee = trace.text[trace.sentences[sum_.sentence].row.start : sum_.start]
        self._around_fee = self._before_fee + _clause(sum_, sum_.start, trace)
        self._before = _PARTING.split(lead)[-1]
        self._after = _PARTING.split(trace.text[told.end : row.end], maxsplit=1)[0]
        self._lead, self._clauses = lead, lead + self._after
        self._is_beside = told.sentence == sum_.sentence
        self._is_smaller = more.high < fee.low
        doubts = self._words.other, self._words.doubtful
        self._is_doubtful = any(one.search(self._clauses) for one in doubts)
        self._has_person = _is_named(Being, start, told.end + len(self._after), trace)
        self._may_be_anothers = self._is_doubtful or _is_named(Being | ClubName, start, told.start, trace)
        self._is_negated = any_of(trace.language.negations).search(self._before) is not None
        self._is_all_in = self._words.with_all.search(self._around_fee) is not None
        self._is_fee_fixed = self._is_beside and not self._is_all_in and self._words.fixed.search(lead) is not None

    def as_payment(self) -> Money | None:
        """The fee, where this is its sure part or the sum of its instalments."""
        fee, more, words = self._fee, self._more, self._words
        is_anothers = self._is_doubtful if self._is_all_in else self._may_be_anothers
        if is_anothers or fee.currency != more.currency or fee.low < fee.high:
            return None
        if more.low < more.high:  # "61m. That is 45m fixed and 16m in bonuses"
            return replace(fee, low=more.low) if more.high == fee.high else None
        if fee.kind is not MoneyKind.FEE:
            return None
        if self._is_smaller and self._has(words.fixed) and not (self._is_fee_fixed or self._is_on_top()):
            return replace(fee, low=more.low) if more.low >= _LEAST_FIXED * fee.low else None
        is_whole = not self._is_smaller and self._has(words.in_all) and _ends_in(words.instalments, self._before_fee)
        return replace(fee, low=more.low, high=more.high) if is_whole else None

    def as_outright(self) -> Money | None:
        """The fee with this as its add-ons or its total, where the words leave no doubt: then any size will do."""
        fee, more, words = self._fee, self._more, self._words
        if self._is_doubtful or fee.currency != more.currency or fee.low < fee.high or more.low < more.high:
            return None
        is_another_matter = self._has(words.apart) or self._has_person or more.kind in PURCHASES
        if is_another_matter or self._has(words.within) or self._is_negated:
            return None
        is_called = words.called.search(self._clauses) is not None
        if more.high > fee.high and not self._is_on_top():
            # ", which could be worth" is said of the fee, "a player who could be worth" is not.
            rest = words.may_reach.sub("", self._lead).strip(" ,(")
            is_said_of_it = self._is_beside and " " not in rest and _ends_in(words.may_reach, self._before)
            grows = is_said_of_it or (is_called and self._has(words.rising))
            return replace(fee, high=more.high) if grows and not self._may_be_anothers else None
        is_further = self._has(words.called) and not self._has(words.rising) and _ends_in(words.further, self._before)
        return replace(fee, high=fee.high + more.high) if is_further and not self._is_all_in else None

    def as_add_ons(self, is_likely: bool) -> Money | None:
        """The fee with this as its add-ons or its total; else None. The network says `is_likely`."""
        fee, more, words = self._fee, self._more, self._words
        is_called = self._has(words.called)
        is_no_part = self._is_negated or self._is_fee_fixed or self._is_on_top()
        if self._is_smaller and self._is_within() and not is_no_part:
            # Add-ons are the lesser part, whichever is named: "45m, of which 42m now and the rest in bonuses".
            return replace(fee, low=max(more.high, fee.low - more.high)) if is_called else None
        if self._is_said() or (is_likely and (is_called or self._is_unopposed())):
            return topped_up(fee, more, [])
        return None

    def _is_unopposed(self) -> bool:
        """Whether nothing speaks against the network. A fee that has its add-ons needs words for a further total."""
        words = self._words
        if self._has(words.compared) or self._has(words.other) or (self._is_smaller and self._is_all_in):
            return False
        if self._fee.low < self._fee.high:
            return self._is_on_top() or self._has(words.rising) or self._has(words.may_reach)
        return True

    def _is_said(self) -> bool:
        """Whether the words alone make it add-ons or the total."""
        fee, more, words = self._fee, self._more, self._words
        if more.low < more.high or self._is_doubtful:
            return False
        if self._is_smaller:
            is_plain = self._is_beside and not (self._may_be_anothers or self._is_all_in)
            is_added = is_plain or self._is_on_top() or self._is_within()  # here: "not included"
            return is_added and self._has(words.called) and more.high <= _MOST * fee.low
        if words.called.search(self._clauses) and (self._has(words.rising) or self._has(words.in_all)):
            return self._is_beside or not self._may_be_anothers
        # "55 plus bonuses" is a fee of its own.
        is_whole = self._is_beside and self._has(words.called) and not (self._is_on_top() or self._is_all_in)
        return not self._may_be_anothers and (is_whole or _ends_in(words.may_reach, self._before))

    def _has(self, words: re.Pattern[str]) -> bool:
        return words.search(self._before + self._after) is not None

    def _is_within(self) -> bool:
        is_included = self._words.including.search(self._before) and not self._words.initial.search(self._around_fee)
        return self._has(self._words.within) or bool(is_included)

    def _is_on_top(self) -> bool:
        """The "add" of "add-ons" puts nothing on top."""
        return self._words.on_top.search(self._words.called.sub("", self._before + self._after)) is not None


def _ends_in(words: re.Pattern[str], text: str) -> bool:
    return any(text[found.end() :].isspace() for found in words.finditer(text))
