"""What stands above a list or before it: its label, whose it is, and whether its moves are made."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.list_words import BESIDE, UNMADE, Label, Mood, Phrase, Term, list_words
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.tabular.names import ListNames, trimmed

WIDEST = 80
"""Characters of a line that heads a list."""
_BEHIND_LABEL = re.compile(r" ?:(?!\d)| [-–—](?!\S)")
_BRACKET = re.compile(r" ?\([^()]{0,80}\)$")
_WORD = re.compile(r"(?<!\w)[^\W\d_]+['’]?")
_YEAR = re.compile(r"\b(?:19|20)\d\d\b")
_DIRECTED = (Label.ARRIVALS, Label.DEPARTURES)
_RECENT = 12  # years within which one in a heading is a season's, and not that of "1899 Hoffenheim"
_NEAR = 40  # characters from the beginning of a label to its colon


class Heading(NamedTuple):
    """A `label`, and the `club` that is named with it. With a `doubt` beside it, its moves are not made."""

    label: Phrase[Label]
    club: Offsets | None
    doubt: bool


class Headings:
    """Reads the headings of one text, of the `year` in which it was published."""

    def __init__(self, text: str, language: Language, names: ListNames, year: int | None) -> None:
        self._text, self._language, self._names, self._year = text, language, names, year
        self._words = list_words(language.code)

    def heading(self, start: int, end: int) -> Heading | None:
        """ "Departures", "Brighton in", "Die Neuzugänge des VfB". With other words it is none: "le onze de départ"."""
        start, end = trimmed(self._text, start, end)
        labels = list(self._words.labels.find(self._text, start, end)) if end - start <= WIDEST else []
        if not labels or self._names.is_known_club(start, end):
            return None
        label = min(labels, key=lambda one: (one.meaning not in _DIRECTED, one.meaning in BESIDE, self.is_vague(one)))
        alike = {one.meaning for one in labels if self.is_vague(one) == self.is_vague(label)}
        moods = list(self._words.moods.find(self._text, start, end))
        if alike.issuperset(_DIRECTED) or any(mood.meaning is not Mood.DOUBT for mood in moods):
            return None
        known = [*(one.place for one in labels), *(mood.place for mood in moods)]
        others = [word for word in self._words_outside(start, end, known) if not self._is_small(word)]
        if any(word.islower() and word not in name_words()["particles"] for word in others):
            return None  # most headlines end here, before the text's clubs are looked for
        club = self._club_beside(label, start, end) if others else None
        if not all(map(self._is_small, self._words_outside(start, end, [*known, *filter(None, [club])]))):
            return None
        doubts = {mood.start for mood in moods} | {one.start for one in labels if one.meaning in UNMADE}
        return Heading(label, club, bool(doubts - {label.start}))

    def run_in(self, start: int, end: int) -> Iterator[tuple[Phrase[Label], int, int]]:
        """The labels of a line that have a colon or a dash behind them, and where that mark begins and ends."""
        reached = start
        for mark in _BEHIND_LABEL.finditer(self._text, start, end):
            near = max(reached, mark.start() - _NEAR)
            for label in self._words.labels.find(self._text, near, mark.start()):
                behind = self._text[label.end : mark.start()]
                is_last = not _WORD.search(behind) or self._words.moods.of(behind.strip()) is Mood.DOUBT
                is_aside = self._text.rfind("(", near, label.start) > self._text.rfind(")", near, label.start)
                if is_last and not is_aside and (mark[0].endswith(":") or self._text[label.start].isupper()):
                    yield label, *mark.span()
                    reached = mark.end()
                    break

    def is_vague(self, label: Phrase[Label]) -> bool:
        """Whether team news has these words too."""
        return self._words.vague.of(self._text[label.start : label.end]) is not None

    def is_short(self, line: Offsets) -> bool:
        """Whether a line may be a heading."""
        return line[1] - line[0] <= WIDEST and self._text[line[1] - 1] != "."

    def club_alone(self, line: Offsets) -> Offsets | None:
        """The known club that a line consists of, with a bracket behind it or without."""
        name = self._without_bracket(line)
        return name if self._names.is_known_club(*name) else None

    def club_in(self, line: Offsets, *, strange: bool) -> Offsets | None:
        """The club whose part a line opens: "Chelsea: 8/10"; with `strange` also a mere name that nobody knows."""
        name = self._without_bracket(line)
        colon = self._text.find(":", *name)
        clubs = self._names.clubs_in(name[0], name[1] if colon < 0 else colon)
        club = (clubs[0][0].start, clubs[0][0].end) if len({one.key for _, one in clubs}) == 1 else None
        rest = self._words_outside(*name, [club] if club else [])
        is_longer = self._names.is_name(*name) and not all(self._is_small(w) or self._names.is_word(w) for w in rest)
        if is_longer and not self._words.labels.pattern.search(self._text, *name):
            return name if strange and self._names.may_be_club(*name) else club
        return club

    def mood_of(self, lines: Sequence[Offsets]) -> Mood | None:
        """What some headings say of the lists below. "Signings, sales and targets" doubts nothing."""
        moods = set()
        for line in lines:
            labels = self._words.labels.find(self._text, *line)
            has_deals = any(label.meaning not in UNMADE and not self.is_vague(label) for label in labels)
            for mood in self._words.moods.find(self._text, *line):
                if not (has_deals and self._words.labels.of(self._text[mood.start : mood.end])):
                    moods.add(mood.meaning)
            if self.is_of_old(line):
                moods.add(Mood.RETROSPECT)
        return max(moods, key=list(Mood).index, default=None)

    def is_of_old(self, line: Offsets) -> bool:
        """Whether a heading names a window that is gone by: "Transfers 2019/20", but not "busiest since 2016"."""
        years = []
        for year in _YEAR.finditer(self._text, *line):
            before = self._text[line[0] : year.start()].rstrip().rpartition(" ")[2]
            if not before.islower() or self._is_of_windows(before):
                years.append(int(year[0]))
        return bool(years and self._year and self._year - _RECENT < max(years) < self._year - 1)

    def is_of_a_window(self, line: Offsets) -> bool:
        """Whether a headline has a word of lists: "summer", "transfers", "signings"."""
        return any(map(self._is_of_windows, _WORD.findall(self._text, *line)))

    def term_of(self, line: Offsets) -> Term | None:
        """The term that a line consists of."""
        return self._words.terms.of(self._text[slice(*trimmed(self._text, *line))]) if self.is_short(line) else None

    def tell_of_deals(self, lines: Sequence[Offsets]) -> bool:
        """Whether some headings say that the moves below are made."""
        found = (label for line in lines for label in self._words.labels.find(self._text, *line))
        return any(label.meaning is Label.COMPLETED for label in found)

    def _is_of_windows(self, word: str) -> bool:
        is_label = self._words.labels.of(word) is not None and self._words.vague.of(word) is None
        return is_label or word.lower() in self._words.beside_labels

    def _without_bracket(self, line: Offsets) -> Offsets:
        bracket = _BRACKET.search(self._text, *line)
        return trimmed(self._text, line[0], bracket.start() if bracket else line[1])

    def _club_beside(self, label: Phrase[Label], start: int, end: int) -> Offsets | None:
        before = trimmed(self._text, start, label.start)
        if self._names.is_known_club(*before):
            return before
        is_strange = self._names.is_name(*before) and self._names.may_be_club(*before)
        if is_strange and self._names.has_club_word(*before):
            return before
        if len(clubs := self._names.clubs_in(start, end)) == 1:
            return clubs[0][0].start, clubs[0][0].end
        is_parted = self._text[before[1] : label.start].strip()  # "Chorley: In", but "Key signings"
        return before if is_strange and is_parted else None

    def _words_outside(self, start: int, end: int, known: Sequence[Offsets]) -> list[str]:
        words = _WORD.finditer(self._text, start, end)
        return [word[0] for word in words if not any(begin <= word.start() < stop for begin, stop in known)]

    def _is_small(self, word: str) -> bool:
        """Whether it changes nothing in a label. Of prepositions only "of": "Signings from Lens" are not Lens's."""
        key, language = word.lower().replace("’", "'"), self._language
        if key in language.articles:
            return key not in language.negations
        is_link = language.preposition_roles.get(key) == "of" or key in language.possessive
        return is_link or key in self._words.beside_labels or key in language.figures.months
