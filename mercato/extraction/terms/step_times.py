"""The times of a sentence that may be those of a step, by the stretches of one tense in which they stand."""

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import pairwise, takewhile
from typing import NamedTuple

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tenses import Stretch, tenses_of
from mercato.extraction.grammar.thesaurus import load_thesaurus
from mercato.extraction.grammar.times import SEPTEMBER, Time
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Mark
from mercato.extraction.terms.calendar_seasons import CalendarSeasons
from mercato.extraction.terms.scene import times_of
from mercato.extraction.terms.yearless import has_expired, is_next
from mercato.model import BlockKind, Claim, Deal, Document

AFTERMATH = {2: "winter", SEPTEMBER: "summer"}
"""The months that begin with the big leagues' deadlines, and the windows that these end."""

_BOUND_REACH = 4  # words before a time: "until the end of June"
_SEASON_REACH = 6  # "hasta el final de la temporada 2027/28"
_OWNER_REACH = 45  # characters between a time and the contract or the option whose time it is
_LEAD = 40  # characters before a time in which it is said what it is to the step
_WORD = re.compile(r"[^\W\d_]+")
_TOKEN = re.compile(r"\b[^\W\d_]+['’]?")
_NAMES = (ItemKind.CLUB, ItemKind.CITY, ItemKind.PERSON)
_COMMA = re.compile(r"(?<!, \d\d), (?!\d\d,)")  # an age parts nothing
_YEAR = re.compile(r" (?:\w+ )?\d{4}")
# Classes of the thesaurus.
_CAREER = frozenset({"injury", "play", "win_lose", "personal", "renew"})
_COMING = frozenset({"arrive", "sign"})
_MARKET = _COMING | {"leave", "sell", "free", "expire", "want", "target", "offer", "contact", "negotiate", "agree"}
_FAR = (Deal.FREE, "summer_this")  # "sell this summer, or lose him for nothing next summer"
_BOUGHT_LATER = (Deal.LOAN_OPTION, Deal.LOAN_OBLIGATION)


class TimedStretch(NamedTuple):
    """A stretch with the times that may be a step's, and whether it stands in a sentence of the text's body."""

    stretch: Stretch
    times: list[Time]
    in_body: bool


class StepTimes:
    """Those of one dated document. A sentence is looked at only when it is asked for."""

    def __init__(
        self,
        document: Document,
        language: Language,
        read: Sequence[tuple[Sentence, list[Mark]]],
        seasons: CalendarSeasons,
    ) -> None:
        def words(name: str) -> frozenset[str]:
            return frozenset(language.words.get(name, ()))

        self._document = document
        self._language = language
        self._read = read
        self._starts = [row.start for row, _ in read]
        self._tenses = tenses_of(language.code)
        self._bounding, self._starting = words("until_words") | words("bounding"), words("starting")
        self._expiring, self._upon, self._last = words("expiring"), words("upon"), words("last_of_its_name")
        self._meant_for, self._not_then = words("meant_for"), any_of(words("not_then"))
        self._waiting, self._negations = any_of(words("waiting")), any_of(language.negations)
        self._describing, self._thesaurus = words("relatives") | words("apposing"), load_thesaurus(language.code)
        self._before_summer, self._not_happening = any_of(words("before_summer")), any_of(words("not_happening"))
        self._no_arrival, self._aiming = any_of(words("no_arrival")), any_of(self._meant_for | words("ahead_of"))
        self._breaks = any_of(words("breaks"))
        self._prepositions = language.preposition_roles
        self._linking = language.articles.union(language.preposition_roles)
        self._of_a_move = self._linking | words("of_a_move")
        self._places = frozenset(word for word, role in language.preposition_roles.items() if role == "place")
        self._before_years = self._places | self._meant_for if seasons.clubs else self._places  # "reforço para 2026"
        self._at_a_time, self._birthdays = words("at_a_time"), any_of(words("birthdays"))
        self._told: dict[int, list[TimedStretch]] = {}

    def row(self, place: int) -> Sentence:
        """The sentence of a character."""
        return self._read[self._number(place)][0]

    def at(self, place: int) -> TimedStretch | None:
        """The stretch of a character."""
        return next((told for told in self.in_sentence(place) if place < told.stretch.end), None)

    def in_sentence(self, place: int) -> list[TimedStretch]:
        """The stretches of a character's sentence; none where no tense of theirs could date a claim."""
        number = self._number(place)
        if number not in self._told:
            self._told[number] = list(self._stretches(*self._read[number]))
        return self._told[number]

    def is_beside_the_point(self, stretch: Stretch) -> bool:
        """Whether it is a relative clause on a career alone: "who is fit again in January"."""
        is_whole = ", " not in self._document.text[stretch.start : stretch.end]  # else the main clause may go on
        return is_whole and self._is_relative(stretch) and self._is_of_a_career(stretch.start, stretch.end)

    def tells_arrival(self, stretch: Stretch) -> bool:
        """Whether it is a relative clause on when he is to come: "who will join in July"."""
        is_ahead = self._is_relative(stretch) and not stretch.past
        return is_ahead and not _COMING.isdisjoint(self._classes(stretch.start, stretch.end))

    def describes(self, time: Time, step: int) -> bool:
        """Whether a time stands behind a step, after a comma and words on a career alone: "injured in May"."""
        start = self._document.text.rfind(", ", step, time.start)
        is_set_off = start > 0 and not self._document.text[start - 1].isdigit()  # an age parts nothing
        is_coming_season = time.until is not None and not time.past and self._document.text[time.start].isdigit()
        return is_set_off and not is_coming_season and self._is_of_a_career(start, time.start)

    def is_ruled_out(self, time: Time, told: TimedStretch) -> bool:
        """Whether a time is negated, and a later one of the sentence takes its place: "not in January but in June"."""
        text = self._document.text
        if not self._negations.search(text, told.stretch.start, time.start):
            return False
        later = (one for other in self.in_sentence(time.start) for one in other.times if one.start > time.end)
        other = next((one for one in later if one.window and not one.past and one.window != time.window), None)
        return other is not None and self._breaks.search(text, time.end, other.start) is not None

    def is_aim(self, time: Time) -> bool:
        """Whether it is what a step is taken for, and not when: "for January", "ahead of the January window"."""
        text = self._document.text
        aims = self._aiming.finditer(text, max(time.start - _LEAD, 0), time.end)
        return any(self._linking.issuperset(text[words.end() : time.start].split()) for words in aims)

    def is_point(self, time: Time) -> bool:
        """Whether it tells when, and not from or for when: "in August", "ad agosto", but not "a partire da luglio"."""
        first = self._document.text[time.start : time.end].lower().split()[0]
        return not self._at_a_time.isdisjoint((self._lead(time), first))

    def is_plain(self, start: int, end: int) -> bool:
        """Whether some characters of a sentence hold nothing but names and the words that go with any move."""
        names = [item for item in self.row(start).items if item.kind in _NAMES]
        words = (word for word in _TOKEN.finditer(self._document.text, start, end))
        others = (word for word in words if not any(name.start <= word.start() < name.end for name in names))
        return all(word[0].lower().replace("’", "'") in self._of_a_move for word in others)

    def put_off(self, claim: Claim, places: Sequence[int]) -> Offsets | None:
        """The "before the summer" behind "will not happen", in a sentence of a claim's steps or in the next."""
        text = self._document.text
        numbers = sorted({self._number(place) + step for place in places for step in (0, 1)})
        for row in (self._read[number][0] for number in numbers if number < len(self._read)):
            words = self._before_summer.search(text, row.start, row.end)
            if words is None or _YEAR.match(text, words.end()):
                continue
            parts = (one for marks in (self._breaks, _COMMA) for one in marks.finditer(text, row.start, words.start()))
            start = max((one.end() for one in parts), default=row.start)
            is_bare = self._negations.fullmatch(text[start : words.start()].strip())
            denial = self._not_happening.search(text, start, row.end)
            is_said = is_bare or (denial and denial.start() < words.start() and self._is_his(start, denial.start()))
            is_of_other = self._is_of_a_career(start, row.end) or self._no_arrival.search(text, start, row.end)
            if is_said and not is_of_other and _is_all_of(claim, row, start):
                return words.span()
        return None

    def _is_his(self, start: int, verb: int) -> bool:
        """Whether the words before a verb stand for a person or his move, be his name behind "Hull's striker"."""
        names = (one.start for one in self.row(start).items if one.kind is ItemKind.PERSON)
        name = max((at for at in names if start <= at < verb), default=start)
        lead = _TOKEN.findall(self._document.text[start:name].lower().replace("’", "'"))
        is_anothers = any(word in self._prepositions for word in lead[-1:])  # "il sostituto di Ashby"
        return self.is_plain(start if is_anothers else name, verb)

    def _is_relative(self, stretch: Stretch) -> bool:
        """Without a comma "that" and "que" may open what somebody says."""
        return stretch.opener in self._describing and self._document.text.endswith(", ", 0, stretch.start)

    def _is_of_a_career(self, start: int, end: int) -> bool:
        classes = self._classes(start, end)
        return not _CAREER.isdisjoint(classes) and _MARKET.isdisjoint(classes)

    def _classes(self, start: int, end: int) -> set[str]:
        thesaurus, words = self._thesaurus, _WORD.findall(self._document.text[start:end].lower())
        return {name for word in words for name in thesaurus.classes(word)} if thesaurus else set()

    def _lead(self, time: Time) -> str:
        """The word before a time, in small letters."""
        return "".join(self._document.text[max(time.start - _LEAD, 0) : time.start].lower().split()[-1:])

    def _number(self, place: int) -> int:
        return max(bisect_right(self._starts, place) - 1, 0)

    def _stretches(self, row: Sentence, marks: list[Mark]) -> Iterator[TimedStretch]:
        assert self._document.published is not None
        day = self._document.published.day
        times = times_of(row.items, marks, day, behind=False, last=self._last)
        may_be_far = any(mark.entry.category == "contracts" or mark.entry.name in _FAR for mark in marks)
        times = [self._as_next(time, day, may_be_far) for time in times]
        if not times and day.month not in AFTERMATH:
            return
        in_body = row.kind in (BlockKind.PARAGRAPH, BlockKind.LIST_ITEM)  # "wanted by Leeds" has lost its "is"
        for stretch in self._tenses.stretches(self._document.text, row.start, row.end):
            inside = (time for time in times if stretch.start <= time.start < stretch.end)
            inside = (replace(time, if_arriving=self._lead(time) in self._starting) for time in inside)
            own = [self._aimed(time) for time in inside if self._may_be_a_steps(time, stretch, row, marks)]
            own = [time for time in own if not self._is_of_no_step(time, stretch)]
            yield TimedStretch(stretch, own, in_body)

    def _as_next(self, time: Time, day: date, may_be_far: bool) -> Time:
        """ "next January" lies ahead, in January too.

        A move "next summer" is then set against one now; a contract that ends so may well have 18 months left.
        """
        if not time.window or not is_next(self._document.text, time.start, time.end, self._language):
            return time
        if time.means == "summer_next" and day.month == 1 and not may_be_far:
            return replace(time, window=f"{day.year}-summer")
        if time.date == f"{day:%Y-%m}":
            return replace(time, window=f"{day.year + 1}{time.window[4:]}", date=f"{day.year + 1}-{day:%m}")
        return replace(time, two_sided=False)

    def _is_of_no_step(self, time: Time, stretch: Stretch) -> bool:
        """ "who turns 20 in July", "whose contract expired in June": neither lies ahead of a move."""
        text = self._document.text
        if stretch.opener in self._describing and self._birthdays.search(text, stretch.start, stretch.end):
            is_all = not text.startswith(" ", time.end)  # not "... and can then move"
            return is_all and _MARKET.isdisjoint(self._classes(stretch.start, stretch.end))
        return not time.past and has_expired(text, time.start, time.end, self._language)

    def _aimed(self, time: Time) -> Time:
        """ "for the summer" lies ahead beside any tense."""
        around = (self._lead(time), self._document.text[time.start : time.end].split()[0])
        return replace(time, two_sided=False) if any(word.lower() in self._meant_for for word in around) else time

    def _may_be_a_steps(self, time: Time, stretch: Stretch, row: Sentence, marks: list[Mark]) -> bool:
        """No limit ("until June"), no option's time, and a contract's only for who goes "when his contract ends"."""
        text, lead = self._document.text, max(time.start - _LEAD, row.start)
        if any(_is_just_before(words.end(), time, text) for words in self._not_then.finditer(text, lead, time.start)):
            return False
        waits = [words for words in self._waiting.finditer(text, lead, time.end) if words.start() < time.start]
        if waits and _is_just_before(waits[-1].end(), time, text):
            return self._negations.search(text, max(waits[-1].start() - _LEAD // 2, row.start), time.start) is None
        at = bisect_right(row.items, time.start, key=lambda item: item.start)
        reach = _SEASON_REACH if time.until and text[time.start].isdigit() else _BOUND_REACH
        leading = [item for item in row.items[max(at - 1 - reach, 0) : at] if item.start >= stretch.start]
        before = [item.key for item in leading]
        # A name ends a limit's reach: "before joining Leeds in two years' time".
        behind_names = takewhile(lambda item: not isinstance(item.value, ClubName | PersonName), reversed(leading))
        if not time.if_arriving and any(one.key in self._bounding and one.start < time.start for one in behind_names):
            return False
        if time.is_year and text[time.start].isdigit() and self._before_years.isdisjoint(before[-2:]):
            return False
        owners = (m for m in marks if stretch.start <= m.start <= time.end and time.start - m.end <= _OWNER_REACH)
        near = [m.entry for m in owners if m.entry.category != "contracts" or not self._is_for_a_step(m, time)]
        if any(entry.name in _BOUGHT_LATER for entry in near):
            return False
        expires = not self._expiring.isdisjoint(before) and not self._comes_free(leading)
        of_contract = expires or any(entry.category == "contracts" for entry in near)
        return not of_contract or stretch.opener in self._upon

    def _comes_free(self, items: Sequence[Item]) -> bool:
        """ "llegará libre en julio" is the time of his coming, "queda libre en junio" that of his contract's end."""
        verbs = (one for one, following in pairwise(items) if following.key in self._expiring)
        return any("arrive" in self._classes(verb.start, verb.end) for verb in verbs)

    def _is_for_a_step(self, mark: Mark, time: Time) -> bool:
        """ "a deal to the summer" is a contract with its end, "a deal to sign him in the summer" is not."""
        text = self._document.text
        last, between = text[mark.start : mark.end].split()[-1], text[mark.end : time.start].split()
        return self._prepositions.get(last) == "goal" and len(between) > 1 and between[0] not in self._linking


def _is_all_of(claim: Claim, row: Sentence, start: int) -> bool:
    """Whether a sentence names nobody but a claim's person, and from a character on no club but its two."""
    clubs = {club.name for club in (claim.to, claim.from_) if club}
    people = (item.value.name for item in row.items if isinstance(item.value, PersonName))
    named = (item.value.name for item in row.items if isinstance(item.value, ClubName) and item.start >= start)
    return all(name in claim.person.name for name in people) and clubs.issuperset(named)


def _is_just_before(end: int, time: Time, text: str) -> bool:
    """Whether no more than a preposition and an article stand between a character and a time."""
    return len(text[end : time.start].split()) <= 2 and "," not in text[end : time.start]
