"""Years, shares and periods of pay in words too loose for the rules: heeded only for the terms of a deal."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from mercato.extraction.grammar.items import Figure, ItemKind
from mercato.extraction.grammar.sums import SumReader
from mercato.extraction.grammar.tokens import Offsets, one_of, without_case_twins

FRACTION = "fraction"
"""The `word` of a share that is told without per cents: "a quarter"."""
_MOST_YEARS = 9
_MONTHS = 12
_BEHIND, _BEFORE = 28, 40  # characters beside a sum in which words may be said of it
_OTHER_MATTER = re.compile(r"(?:[,;:]|(?<=\w{3})\.)(?:\s|$)|[()\d]")  # a clause's end, a figure; "ca." is no end


class LooseFigures:
    """Reads them in one language. `data` is its `figures.yaml`, of which they have the part `loose`."""

    def __init__(self, data: Mapping[str, Any], sums: SumReader) -> None:
        loose = data.get("loose", {})
        self._sums = sums
        self._years: dict[str, float] = loose.get("years", {})
        self._shares: dict[str, float] = loose.get("shares", {})
        self._periods = {word: period for period, words in loose.get("periods", {}).items() for word in words}
        stems = one_of(word for word in self._periods if " " not in word)
        self._period = re.compile(rf"\b(?:(?:{one_of(self._periods)})\b{sums.not_a_time}|{stems})", re.I)
        self._no_pay = re.compile(rf"\b(?:{one_of(loose.get('no_pay', ()))})", re.I)
        self._length = self._length_pattern(data, loose)
        self._share = self._share_pattern(data, loose)

    def _length_pattern(self, data: Mapping[str, Any], loose: Mapping[str, Any]) -> re.Pattern[str]:
        """ "3+1 years", "three or four more seasons", "two years and six months"."""
        years, months = ({unit.strip(" -") for unit in data["length_suffixes"][name]} for name in ("year", "month"))
        links, between, and_ = (one_of(loose.get(name, ())) for name in ("links", "between", "before_months"))
        small = one_of(word for word, value in self._sums.number_words.items() if value <= _MOST_YEARS)
        number, units = rf"\d(?:[.,]5)?|{small}", one_of({*years, *loose.get("units", ())})
        more = rf"(?P<half>{one_of(data['half'])})| (?:{and_}) (?P<months>\d|{small}) (?:{one_of(months)})"
        counted = rf"(?P<n>{number})(?P<sign>½|[ -]1/2)?(?:(?:[-–+]| (?:{links}) )(?:{number}))?(?: (?:{between}))?"
        counted += rf"[ -](?:{units})(?:{more})?"
        return re.compile(rf"(?<![\w.,])(?:(?P<phrase>{one_of(self._years)})|{counted})\b", re.I)

    def _share_pattern(self, data: Mapping[str, Any], loose: Mapping[str, Any]) -> re.Pattern[str]:
        """ "twenty per cent", "10 to 15%"."""
        number, links = rf"\d{{1,2}}(?:[.,]\d{{1,2}})?|{self._sums.in_words}", one_of(loose.get("links", ()))
        per_cent = one_of((*data.get("per_cent", ()), *loose.get("per_cent", ())))
        counted = rf"(?P<n>{number})(?:(?:[-–]| (?:{links}) )(?:{number}))?[ -]?(?:%|(?:{per_cent})\b)"
        return re.compile(rf"(?<![\w.,])(?:(?P<phrase>{one_of(self._shares)})\b|{counted})", re.I)

    def read(self, text: str, start: int, end: int) -> Iterator[Figure]:
        """The lengths and the shares of a stretch of text; of a range the lower end."""
        words = without_case_twins(text[start:end])
        for match in self._length.finditer(words):
            years = self._value(match, self._years) + (0.5 if match["half"] or match["sign"] else 0)
            years += round(self._sums.number(match["months"] or "0") / _MONTHS, 2)
            yield Figure(ItemKind.LENGTH, start + match.start(), start + match.end(), number=years, word="year")
        for match in self._share.finditer(words):
            share, word = self._value(match, self._shares), FRACTION if match["phrase"] else ""
            yield Figure(ItemKind.PERCENT, start + match.start(), start + match.end(), number=share, word=word)

    def _value(self, match: re.Match[str], phrases: Mapping[str, float]) -> float:
        return self._sums.number(match["n"]) if match["n"] else float(phrases.get(match["phrase"].lower(), 0))

    def period(self, text: str, words: Offsets) -> str | None:
        """For how long the sum in these words is paid: "week", "month", "year" or "season"."""
        found = beside(self._period, text, words)
        return self._periods.get(found[0].lower()) if found else None

    def is_no_pay(self, text: str, words: Offsets) -> bool:
        """Whether the sum in these words is called a commission, a signing-on fee, a budget."""
        return beside(self._no_pay, text, words) is not None


def beside(pattern: re.Pattern[str], text: str, words: Offsets) -> re.Match[str] | None:
    """The first match in some words or behind them, else before; not beyond another figure or their clause."""
    start, end = words
    behind = _OTHER_MATTER.split(text[end : end + _BEHIND])[0]
    before = _OTHER_MATTER.split(text[max(start - _BEFORE, 0) : start])[-1]
    return pattern.search(text[start:end] + behind) or pattern.search(before)
