"""What a second sum is to a fee: add-ons on top of it or within it, its total, or nothing of it.

The network tells that two sums go together, and can't reckon; the words between and behind them say how.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import replace
from itertools import pairwise

from mercato.extraction.grammar.add_on_words import add_on_words
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.learned.fields.fees import sums_among
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.terms.money_kinds import may_top_up, topped_up
from mercato.model import LOANS, Deal, Money, MoneyKind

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
    for pair in pairwise(sums) if deal not in LOANS and fee.low == fee.high else ():
        (above, total), (below, base) = pair
        if sum_ in (above, below) and _is_ceiling_and_base(*pair, trace):
            return replace(fee, low=base.low, high=total.high), below if sum_ is above else above
    near = [(told, more) for told, more in sums if 0 <= told.sentence - sum_.sentence <= 1]
    behind = {told: more.high for told, more in near if told.start > sum_.start}
    for told, more in near:
        second = _Second(fee, more, sum_, told, trace) if told is next(iter(behind), None) else None
        if second and deal not in LOANS and (whole := second.as_payment()):
            return whole, told
        if not may_top_up(more, fee, deal) or _is_apart(told, sum_, trace):
            continue
        whole = topped_up(fee, more, list(behind.values()))
        if second and whole.low == fee.low:
            if said := second.as_add_ons(is_likely=told in besides):
                return said, told
        elif told in besides:
            return whole, told
    return fee, None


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
    named = trace.among(above.end, trace.sentences[below.sentence].row.end)
    has_person = any(isinstance(one.value, Being) and one.is_name for one in named)
    return not (is_another or has_person)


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
        self._is_beside = told.sentence == sum_.sentence
        self._is_smaller = more.high < fee.low
        named = (one.value for one in trace.among(start, told.start) if one.is_name)
        has_party = any(isinstance(value, Being | ClubName) for value in named)
        doubts = self._words.other, self._words.doubtful
        self._may_be_anothers = has_party or any(one.search(lead + self._after) for one in doubts)
        self._is_negated = any_of(trace.language.negations).search(self._before) is not None
        self._is_fee_fixed = self._is_beside and self._words.fixed.search(lead) is not None

    def as_payment(self) -> Money | None:
        """The fee, where this is its sure part or the sum of its instalments."""
        fee, more, words = self._fee, self._more, self._words
        is_plain = fee.kind is MoneyKind.FEE and fee.low == fee.high
        if self._may_be_anothers or fee.currency != more.currency or not is_plain:
            return None
        if more.low < more.high:  # "61m. That is 45m fixed and 16m in bonuses"
            return replace(fee, low=more.low) if more.high == fee.high else None
        if self._is_smaller and self._has(words.fixed) and not (self._is_fee_fixed or self._is_on_top()):
            return replace(fee, low=more.low) if more.low >= _LEAST_FIXED * fee.low else None
        is_whole = not self._is_smaller and self._has(words.in_all) and _ends_in(words.instalments, self._before_fee)
        return replace(fee, low=more.low, high=more.high) if is_whole else None

    def as_add_ons(self, is_likely: bool) -> Money | None:
        """The fee with this as its add-ons or its total; else None. The network says `is_likely`."""
        fee, more, words = self._fee, self._more, self._words
        is_called = self._has(words.called)
        is_included = words.including.search(self._before) and not words.initial.search(self._around_fee)
        is_within = self._has(words.within) or is_included
        if self._is_smaller and is_within and not (self._is_negated or self._is_fee_fixed or self._is_on_top()):
            # Add-ons are the lesser part, whichever is named: "45m, of which 42m now and the rest in bonuses".
            return replace(fee, low=max(more.high, fee.low - more.high)) if is_called else None
        if is_likely:
            holds = is_called or not (words.compared.match(self._after.strip()) or self._has(words.other))
        elif more.low < more.high or self._may_be_anothers:
            holds = False
        elif self._is_smaller:
            holds = is_called and more.high <= _MOST * fee.low and (bool(is_within) or self._is_on_top())
        else:
            holds = _ends_in(words.may_reach, self._before) or (is_called and self._has(words.rising))
        return topped_up(fee, more, []) if holds else None

    def _has(self, words: re.Pattern[str]) -> bool:
        return words.search(self._before + self._after) is not None

    def _is_on_top(self) -> bool:
        """The "add" of "add-ons" puts nothing on top."""
        return self._words.on_top.search(self._words.called.sub("", self._before + self._after)) is not None


def _ends_in(words: re.Pattern[str], text: str) -> bool:
    return any(text[found.end() :].isspace() for found in words.finditer(text))
