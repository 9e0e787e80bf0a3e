"""Figures in text: money, ages, dates, lengths of time, shares; patterns built from a language's tables."""

import re
from collections.abc import Mapping
from itertools import chain
from typing import Any

from mercato.extraction.grammar.bare_sums import BareSums
from mercato.extraction.grammar.items import Figure, ItemKind
from mercato.extraction.grammar.loose_figures import LooseFigures
from mercato.extraction.grammar.measures import Measures
from mercato.extraction.grammar.short_dates import ShortDates
from mercato.extraction.grammar.sums import NO_CURRENCY, SumReader
from mercato.extraction.grammar.tokens import one_of, without_case_twins
from mercato.extraction.grammar.word_lists import name_words

_SHORT_SEASON = re.compile(r"(?<![/-])(2[5-9]|3\d)/([23]\d)\b(?![./-]\d)")
_SHORT_YEAR = r"(?:2[5-9]|3\d)(?![\w'’%]|[.,]\d)"  # others mostly tell a career, a birth or a minute of play
_QUOTED_YEAR = re.compile(rf"(?<=\s['’]){_SHORT_YEAR}")
_END_REACH = 32  # characters from words for an end to its date: "bis zum Ende der Saison 26/27"
# Characters behind a sum in pounds in which "40 milioni" are pounds too: about a sentence.
_CURRENCY_REACH = 150
_MONTH_REACH = 16  # characters, to the end of " de septiembre"
_NAME_REACH = 12  # characters, up to the capital of "van der Meulen"


def _opens_name(text: str, end: int) -> bool:
    """Whether a surname stands behind the word that ends at `end`, with its particles or without."""
    words = text[end + 1 : end + _NAME_REACH].split(" ")
    return next((word for word in words if word not in name_words()["particles"]), "")[:1].isupper()


class FigureReader:
    """Reads the figures of one language. `data` is its `figures.yaml`."""

    def __init__(self, data: Mapping[str, Any]) -> None:
        self.sums = SumReader(data)
        self.bare = BareSums(data, self.sums)
        self._measures = Measures(data, self.sums)
        self._local: list[str] = data.get("local_currencies", [])
        self.months: dict[str, int] = data["months"]
        self._short_dates = ShortDates(data)
        self._first_names: list[str] = data.get("months_as_names", [])
        phrases = chain(self.sums.phrases, self.months, *data["length_suffixes"].values(), data["age_suffixes"])
        self.vocabulary = frozenset(word for phrase in phrases for word in phrase.lower().split())
        self._age_words: dict[str, int] = data.get("age_words", {})
        self._born_before: list[str] = [word.strip() for word in data.get("born_prefixes", ())]
        self._age_word = re.compile(rf"(?:{one_of(self._age_words)})\b", re.I) if self._age_words else None
        self._age = self._age_pattern(data)
        self._born = self._born_pattern()
        self._length = self._length_pattern(data)
        self._spans: dict[str, float] = data.get("length_phrases", {})
        self._span = re.compile(rf"(?:{one_of(self._spans)})\b", re.I) if self._spans else None
        self._percent = re.compile(rf"(\d{{1,3}}(?:[.,]\d)?)(?:\s?%|\s(?:{one_of(data.get('per_cent', ()))}))", re.I)
        self.loose = LooseFigures(data, self.sums)
        self._candidate = self._candidate_pattern()
        self._date = self._date_pattern(data)
        leads = "|".join(map(re.escape, data.get("before_short_years", ()))) or "(?!)"
        self._ending = re.compile(rf"\b(?:{leads})\b:?[^\d.,;:(\n]*\Z", re.I)

    def _candidate_pattern(self) -> re.Pattern[str]:
        """Where a figure may begin: a digit with its currency before it, a number word, a month; in lower-case text.

        Inside a word none begins: that is asked first, since it spares most places the search through all words.
        """
        words = one_of({*self.months, *self._short_dates.clipped, *self._age_words, *self._born_before, *self._spans})
        starts = rf"{self.sums.begins}|(?:{words})(?!\w)"
        return re.compile(rf"(?<![^\W_])(?<!\.)(?!(?<=\d,)\d)(?:{starts})")

    @staticmethod
    def _age_pattern(data: Mapping[str, Any]) -> re.Pattern[str]:
        return re.compile(
            rf"\b(?P<age>1[4-9]|[2-8]\d)(?:{one_of(data['age_suffixes'])})\b"
            rf"|\b(?P<born>19[5-9]\d|20[01]\d)(?:{one_of(data['born_suffixes'])})\b",
            re.I,
        )

    def _born_pattern(self) -> re.Pattern[str] | None:
        """ "classe '92", "Jahrgang 1999": a year of birth behind its words, with two digits or four."""
        if not self._born_before:
            return None
        return re.compile(rf"(?:{one_of(self._born_before)})\s?['’]?(?P<born>19[5-9]\d|20[01]\d|\d\d)\b", re.I)

    def _told_age(self, text: str, start: int) -> Figure | None:
        """An age in a word ("trentaduenne") or told by the year of birth ("classe '92")."""
        if self._age_word is not None and (match := self._age_word.match(text, start)) is not None:
            return Figure(ItemKind.AGE, start, match.end(), number=float(self._age_words[match[0].lower()]))
        if self._born is not None and (match := self._born.match(text, start)) is not None:
            year = match["born"]
            if len(year) == 2:
                year = f"{19 if int(year) > 40 else 20}{year}"
            return Figure(ItemKind.AGE, start, match.end(), date=year)
        return None

    def _length_pattern(self, data: Mapping[str, Any]) -> re.Pattern[str]:
        units = "|".join(f"(?P<{unit}>{one_of(words)})" for unit, words in data["length_suffixes"].items())
        half = one_of(data["half"])
        has, more, left = (data.get("years_to_run", {}).get(name, ()) for name in ("before", "between", "behind"))
        led = "|".join(rf"(?<=\b{re.escape(word)} )" for word in has) or "(?!)"
        count = rf"\b(?P<led>{led})?(?P<n>\d{{1,2}}½?|{self.sums.in_words})(?P<half>{half})?"
        count += rf"(?(led)(?: (?:{one_of(more)})(?= \w+ (?:{one_of(left)})\b))?)"
        return re.compile(rf"{count}(?:{units})\b(?P<later>(?:{half})\b)?", re.I)

    def _date_pattern(self, data: Mapping[str, Any]) -> re.Pattern[str]:
        months, nth = one_of(self.months), one_of(data.get("day_suffixes", ()))
        links = rf"(?:\s(?:{one_of(data['date_links'])}))?" if data.get("date_links") else ""
        short = rf"{links}\s['’](?={_SHORT_YEAR})|{links.removesuffix('?') or '(?!)'}\s(?={_SHORT_YEAR}(?:[.,;)]|$))"
        return re.compile(
            rf"\b(?:(?P<day>[0-3]?\d)(?:{nth}|\.?[º°]|\.)?{links}\s)?(?P<month>{months})\b\.?"
            rf"(?:\s(?P<day2>[0-3]?\d)(?:{nth})?\b(?!\d),?)?"
            rf"(?:{links},?\s(?P<year>20[0-4]\d|(?<!,\s)2\.0[23]\d|19[5-9]\d)|(?:{short})(?P<short>\d\d))?"
            rf"|\b(?P<alone>20[0-4]\d|19[5-9]\d)\b(?![-–/]\d{{2,4}}\b)|\b(?P<season>20[0-4]\d)[-–/](?P<seasonend>\d{{2,4}})\b",
            re.I,
        )

    def read(self, text: str) -> list[Figure]:
        """All figures of a text, in order, without overlap.

        Patterns are tried only where a digit, a number word or a month stands: most of a text holds none.
        """
        usual = self.sums.default_currency
        named, holds_until = usual, 0  # the currency that was named last
        found: list[Figure] = []
        reached = 0
        last: Figure | None = None  # the last sum; behind pay, a bare number tells the same pay otherwise
        text = without_case_twins(text)
        for candidate in self._candidate.finditer(text.lower()):
            start = candidate.start()
            if start < reached:
                continue
            figure = self._at(text, start, named if usual and start < holds_until else usual)
            if figure is None and last and last.money and not last.word and start < last.end + _CURRENCY_REACH:
                figure = self.bare.written_out(text, start, last.money)
            if figure is not None:
                found.append(figure)
                last = figure if figure.money else last
                reached = figure.end
                if figure.money and (currency := self.sums.named_currency(text, start)):
                    named, holds_until = currency, len(text) if currency in self._local else reached + _CURRENCY_REACH
        return found

    def _at(self, text: str, start: int, understood: str | None) -> Figure | None:
        """The figure that begins at `start`: a share, an age, a sum, a length of time or a date, in this order."""
        digit = text[start].isdigit()
        if digit and (match := self._percent.match(text, start)) is not None:
            return Figure(ItemKind.PERCENT, start, match.end(), number=float(match[1].replace(",", ".")))
        if digit and (match := self._age.match(text, start)) is not None:
            if match["age"]:
                return Figure(ItemKind.AGE, start, match.end(), number=float(match["age"]))
            return Figure(ItemKind.AGE, start, match.end(), date=match["born"])
        if not digit and (figure := self._told_age(text, start)) is not None:
            return figure
        if (figure := self._sum_at(text, start, understood)) is not None:
            return self._converted(text, figure)
        if self._span is not None and (match := self._span.match(text, start)) is not None:
            return Figure(ItemKind.LENGTH, start, match.end(), number=self._spans[match[0].lower()], word="year")
        if (match := self._length.match(text, start)) is not None:
            unit = next(name for name in ("year", "month") if match[name])
            number = self.sums.number(match["n"]) + (0.5 if match["half"] or match["later"] else 0)
            return Figure(ItemKind.LENGTH, start, match.end(), number=number, word=unit)
        return self._date_at(text, start)

    def _sum_at(self, text: str, start: int, understood: str | None) -> Figure | None:
        """What may be a measure is a sum only where it names its currency: "1,90 m", but "1,90 m €"."""
        figure = self.sums.at(text, start, understood) or self.bare.rising(text, start, understood)
        return self.sums.at(text, start, None) if figure and self._measures.is_one(text, start) else figure

    def _converted(self, text: str, figure: Figure) -> Figure:
        """ "40 million rand (£1.7m)": a sum that would be left out is what its conversion says."""
        if figure.money and figure.money.currency == NO_CURRENCY and text.startswith(" (", figure.end):
            other = self.sums.at(text, figure.end + len(" ("), None)
            if other and text.startswith(")", other.end):
                figure.money, figure.end = other.money, other.end + 1
        return figure

    def _date_at(self, text: str, start: int) -> Figure | None:
        """A year has two digits only behind words for an end: "until '28". Others are stamps, counts and careers."""
        is_end = self._ending.search(text, max(start - _END_REACH, 0), start) is not None
        if (figure := self._short_dates.at(text, start, is_end=is_end)) is not None:
            return figure
        if is_end and (match := _QUOTED_YEAR.match(text, start)) is not None:
            return Figure(ItemKind.DATE, start, match.end(), date=f"20{match[0]}")
        if is_end and (match := _SHORT_SEASON.match(text, start)) is not None and self._is_season(match):
            return Figure(ItemKind.DATE, start, match.end(), date=f"20{match[0]}")
        if (match := self._date.match(text, start)) is not None and match["short"] and not is_end:
            match = self._date.match(text, start, match.start("short"))
        if match is not None and (date := self._date_of(match)) is not None:
            closes = match[0].endswith(".") and not self._is_clipped(match["month"])  # the sentence's own stop
            return Figure(ItemKind.DATE, start, match.end() - closes, date=date)
        return None

    def _is_season(self, match: re.Match[str]) -> bool:
        """ "25/26" is one, unless these are two days of a month."""
        behind = match.string[match.end() : match.end() + _MONTH_REACH].lower().split()[:2]
        return int(match[2]) - int(match[1]) == 1 and not any(word.strip(".,") in self.months for word in behind)

    def is_month(self, word: str) -> bool:
        """Whether a word of three letters or more is the name of a month, or the beginning of one."""
        return word.lower() in self.months or self._is_clipped(word)

    def _is_clipped(self, month: str) -> bool:
        return any(name.startswith(month.lower()) for name in self.months if len(name) > len(month))

    def _date_of(self, match: re.Match[str]) -> str | None:
        if match["alone"]:
            return match["alone"]
        if match["season"]:
            end = match["seasonend"]
            return f"{match['season']}/{end[-2:]}"
        month = self.months[match["month"].lower()]
        if not match["month"][0].isupper() and self.sums.decimal == ".":
            return None  # English months have a capital; "may" is a verb
        year = (match["year"] or "").replace(".", "") or (match["short"] and f"20{match['short']}")
        day = match["day"] or match["day2"]
        if match[0] in self._first_names and _opens_name(match.string, match.end()):
            return None  # "Jan Elvedi", "Julio Enciso", "Jan van Dorp"
        text = f"{year or 'XXXX'}-{month:02d}"
        return f"{text}-{int(day):02d}" if day and 1 <= int(day) <= 31 else text
