"""What the lines above a list tell of it: whose it is, and whether its moves are made."""

from collections import Counter
from functools import cached_property

from mercato.extraction.grammar.list_words import Label, Mood, Term
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.tabular.headings import Heading, Headings
from mercato.extraction.tabular.names import ListNames

_NEAR = 4  # lines from a heading to its list
_TOP = 200  # characters of a first line that may be a headline


class Context:
    """Follows a text from its `top` line down. `club` is that of the last list, and `had` are its labels so far."""

    def __init__(self, text: str, top: Offsets, is_headline: bool, headings: Headings, names: ListNames) -> None:
        self._text, self._headings, self._names = text, headings, names
        self._top, self._is_headline = top if top[1] - top[0] <= _TOP else (top[0], top[0]), is_headline
        self._above: list[Offsets] = []  # the lines since the last label
        self._mood: Mood | None = None  # of the last headings
        self._has_deals = False  # whether a label has opened a part that the headline is not about
        self.club: Offsets | None = None
        self.had: set[str] = set()

    def passed(self, line: Offsets) -> None:
        """Notes a line that is no part of a list."""
        self._above.append(line)

    def doubt(self) -> None:
        """Notes that the labels to come stand under one like "Rumours"."""
        self._mood = Mood.DOUBT

    @cached_property
    def top_mood(self) -> Mood | None:
        """What the headline says of all lists."""
        return self._headings.mood_of([self._top])

    def of_rows(self) -> tuple[Mood | None, bool]:
        """For rows without a label: the mood above them, and whether their moves are called made."""
        mood = _strongest(self.top_mood, self._headings.mood_of(self._headings_above(0)))
        return mood, self._headings.tell_of_deals([self._top, *self._above[-1:]])

    def deal_of_rows(self) -> dict[Term, Offsets]:
        """The deal that a heading of one word gives to the rows below, or to those of a table: "Loans"."""
        return {term: line for line in self._above[-2:] if (term := self._headings.term_of(line)) is Term.LOAN}

    def is_on_other_things(self) -> bool:
        """Whether the lines above have neither a club nor a word of transfers: "The top scorers"."""
        lines = [line for line in (self._top, *self._above[-_NEAR:]) if line[1] - line[0] <= _TOP]
        has_word = any(self._headings.is_of_a_window(line) or self._names.tells_a_step(*line) for line in lines)
        return not (has_word or self._top_clubs)

    def open(self, heading: Heading) -> Mood | None:
        """Moves on to a label, which may change the club; gives the mood of its list."""
        since = self._note_club(heading)
        if self._above or heading.label.meaning is Label.COMPLETED:
            self._mood = self._headings.mood_of(self._headings_above(since))
        self._above = []
        self._has_deals |= heading.label.meaning is Label.COMPLETED or heading.club is not None
        if self.top_mood is Mood.RETROSPECT:  # "their biggest window ever" is this one
            is_void = not self._headings.is_of_old(self._top)
        else:  # "X could join" says nothing of "Liverpool's signings" below
            is_void = self._has_deals and self.top_mood is Mood.DOUBT
        return _strongest(None if is_void else self.top_mood, self._mood)

    def _headings_above(self, since: int) -> list[Offsets]:
        """Short lines but for those with a key ("Odds: 20/1"), and sentences that end in a colon."""
        lines = (line for line in self._above[since:][-_NEAR:] if line != self._top)
        return [
            (start, end)
            for start, end in lines
            if self._text[end - 1] == ":"
            or (self._headings.is_short((start, end)) and ": " not in self._text[start:end])
        ]

    def _note_club(self, heading: Heading) -> int:
        """Takes the label's own club, else that of a heading above, and gives that heading's place among those lines.

        A label that comes again under no such heading is of a club that was not made out.
        """
        words = self._text[heading.label.start : heading.label.end].lower()
        club, since = (heading.club, 0) if heading.club else self._club_above(words)
        if club is not None and (self.club is None or self._text[slice(*club)] != self._text[slice(*self.club)]):
            self.club, self.had = club, set()
        elif club is None and self._above and words in self.had:
            self.club = None
        elif not self.had and self.club is None:
            self.club = self._main_club(heading.label.start)
        self.had.add(words)
        return since

    def _club_above(self, label: str) -> tuple[Offsets | None, int]:
        """A line that is a club's name goes before one that has it among other words: "Verdict on Liverpool"."""
        lines = [(at, line) for at, line in enumerate(self._above) if self._headings.is_short(line)][::-1]
        for at, line in lines:
            tag = self._text.rfind(":", *line) if line == self._top else -1  # "Season guide: Hull City"
            if club := self._headings.club_alone((max(line[0], tag + 1), line[1])):
                return club, at
        if len(self.had) == 1 and label not in self.had:
            return None, 0  # the other half of one club's lists
        is_one_clubs = not self.had and len(self._top_clubs) == 1
        for at, line in (found for found in lines if found[0] >= len(self._above) - _NEAR):
            strange = not is_one_clubs and (line != self._top or (len(self._above) == 1 and not self._is_headline))
            club = self._headings.club_in(line, strange=strange)
            if club is not None and (line != self._top or len(self._above) == 1):
                return club, at
        return None, 0

    @cached_property
    def _top_clubs(self) -> set[str]:
        return {name.key for _, name in self._names.clubs_in(*self._top)}

    def _main_club(self, before: int) -> Offsets | None:
        """The club named most above the first list, the headline's twice; but a report on a deal has two."""
        clubs = self._names.clubs_in(0, before)
        most = Counter([*self._top_clubs, *(name.key for _, name in clubs)]).most_common(2)
        has_rival = len(most) == 2 and (most[0][1] == most[1][1] or not self._headings.is_of_a_window(self._top))
        if len(self._top_clubs) > 1 or not most or has_rival:
            return None
        return next(((item.start, item.end) for item, name in clubs if name.key == most[0][0]), None)


def _strongest(*moods: Mood | None) -> Mood | None:
    return max(filter(None, moods), key=list(Mood).index, default=None)
