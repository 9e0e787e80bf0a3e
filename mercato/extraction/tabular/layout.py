"""A text line by line: which lines are lists, of what, and of which club."""

import re
from dataclasses import dataclass, field

from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.list_words import BESIDE, UNMADE, Column, Label, Mood, Phrase, Term, list_words
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.tabular.cells import Entry
from mercato.extraction.tabular.context import Context
from mercato.extraction.tabular.entries import EntryReader
from mercato.extraction.tabular.headings import WIDEST, Heading, Headings
from mercato.extraction.tabular.names import ListNames, trimmed
from mercato.extraction.tabular.tables import Head, card_at, cells_of, header_of
from mercato.model import BlockKind, Document

_STOP = re.compile(r"(?:(?<=\))|(?<=[^\W\d_]{4})(?<![A-Z]\w{3}))\.(?= [-–—A-ZÀ-Þ]|$)")
_ROW = 200  # characters of a row without a label
_ENTRIES = 4_000  # characters of a line of entries under one
_BETWEEN = 5  # characters between two entries: " and "
_ALIKE = 4  # entries that show the form of a list


@dataclass(slots=True)
class Section:
    """Entries under one label, or adjacent rows under none.

    `words` are the label's, `club` those that tell whose list it is; `lines` is all the text that it takes up. With a
    `vague` label it may as well be team news; a label `has_doubt` beside it. `mood` is that of the headings above.
    Of rows without a label these may say that each `is_made`, or, by no word of transfers, that it `is_ranking`.
    """

    label: Label | None
    words: Offsets
    club: Offsets | None = None
    vague: bool = False
    mood: Mood | None = None
    has_doubt: bool = False
    is_made: bool = False
    is_ranking: bool = False
    terms: dict[Term, Offsets] = field(default_factory=dict)
    entries: list[Entry] = field(default_factory=list)
    lines: list[Offsets] = field(default_factory=list)


class Layout:
    """Finds the lists of one document."""

    def __init__(self, document: Document, language: Language, names: ListNames) -> None:
        self._text, self._names = document.text, names
        self._words = list_words(language.code)
        self._reader = EntryReader(document.text, language, names)
        self._headings = Headings(document.text, language, names, names.year)
        blocks = [block for block in document.blocks if block.kind.is_read]
        self._lines = [(block.start, block.end) for block in blocks]
        self._has_headline = bool(blocks) and blocks[0].kind is BlockKind.HEADLINE
        self._found: list[Section] = []
        self._open: Section | None = None  # the list that a line of entries would go on with
        self._header: list[Head] = []
        top = self._lines[0] if self._lines else (0, 0)
        self._context = Context(document.text, top, self._has_headline, self._headings, names)

    def sections(self) -> list[Section]:
        """The lists in the order of the text."""
        at = 0
        while at < len(self._lines):
            line, taken = self._lines[at], self._card(at)
            if not (taken or self._is_listed(at)):
                self._pass(line)
            at += taken or 1
        return [section for section in self._found if section.entries]

    def _is_listed(self, at: int) -> bool:
        line = self._lines[at]
        if at == 0 and self._has_headline:
            return self._label_line(line)
        return self._table_row(line) or self._run_in(line) or self._label_line(line) or self._entry_line(at)

    def _pass(self, line: Offsets) -> None:
        """A line that is no part of a list ends it, unless it only tells the day or the league."""
        if self._open and self._headings.is_short(line):
            name = trimmed(self._text, *line)
            if self._names.is_other(*name) or self._reader.is_date(*name):
                return
        self._open, self._header = None, []
        self._context.passed(line)

    # Labels

    def _label_line(self, line: Offsets) -> bool:
        heading = self._headings.heading(*line) if self._headings.is_short(line) else None
        if heading is not None and not (self._open and heading.label.meaning is Label.SQUAD):  # else a list's part
            self._open = self._section(heading)
        return heading is not None

    def _section(self, heading: Heading) -> Section:
        label = heading.label
        section = Section(label.meaning, label.place, vague=self._headings.is_vague(label))
        section.terms = {term.meaning: term.place for term in self._words.terms.find(self._text, *label.place)}
        last = self._found[-1] if self._found else None
        if last and last.label in UNMADE and not (last.entries or last.lines):
            self._context.doubt()
        if label.meaning in BESIDE:
            section.mood = self._context.top_mood
        else:
            section.mood, section.club = self._context.open(heading), self._context.club
        section.mood = section.mood or (Mood.DOUBT if heading.doubt else None)
        section.has_doubt = heading.doubt
        self._found.append(section)
        return section

    def _run_in(self, line: Offsets) -> bool:
        """ "Luzern. – Zuzüge: A (Kriens), B (Wil). – Wegzüge: C (Thun)": labels and their entries in one line."""
        labels = list(self._headings.run_in(*line))
        if not labels or (len(labels) == 1 and labels[0][2] == line[1] and not self._context.had):
            return False
        reached, is_list = line[0], False
        for (label, mark, start), limit in zip(labels, [*(one[0].start for one in labels[1:]), line[1]], strict=True):
            begin = self._head(reached, label.start)
            stop = _STOP.search(self._text, start, limit)
            reached = stop.start() if stop else self._before_heading(start, limit) if limit < line[1] else limit
            heading, entries = self._headings.heading(begin, mark), self._reader.entries(start, reached)
            if heading is not None and (entries or self._reader.cells.is_empty(start, reached)):
                section, is_list = self._section(heading), True
                section.entries = entries
                section.lines = [(begin, start), *self._taken(entries, (start, stop.end() if stop else reached))]
                self._open = section if start == line[1] else None
        return is_list

    def _head(self, start: int, end: int) -> int:
        """Where the words before a run-in label begin. A name before a stop or a bracket is a heading above it."""
        stops = [stop.end() for stop in _STOP.finditer(self._text, start, trimmed(self._text, start, end)[1])]
        start = max([start, *stops])
        before = trimmed(self._text, start, end)
        closing = self._text[before[1] : end].strip()[:1]
        if 0 < before[1] - before[0] <= WIDEST and closing in (".", ")"):
            self._context.passed((before[0], before[1] + (closing == ")")))
            return end
        return start

    def _before_heading(self, start: int, end: int) -> int:
        """ "... (Tondela) FC Vizela Entradas:": what is behind the last bracket belongs to the next label."""
        bracket = self._text.rfind(")", start, end) + 1
        return bracket if bracket and self._names.is_name(*trimmed(self._text, bracket, end)) else end

    # Entries

    def _add(self, entries: list[Entry], line: Offsets) -> None:
        if self._open is None:
            mood, is_made = self._context.of_rows()
            self._open = Section(None, line, is_made=is_made, mood=mood, terms=self._context.deal_of_rows())
            self._found.append(self._open)
        self._open.entries += entries
        if self._open.label is None and len(self._open.entries) == _ALIKE:
            self._open.is_ranking = self._context.is_on_other_things()
        self._open.lines += self._taken(entries, line)

    def _taken(self, entries: list[Entry], line: Offsets) -> list[Offsets]:
        """A line, or its entries alone where it has more: "X (Bologna, talks)" is still to be read."""
        spans = [(entry.start, entry.end) for entry in entries]
        left = line[1] - line[0] - sum(end - start + _BETWEEN for start, end in spans)
        return spans if spans and left > _BETWEEN else [line]

    def _entry_line(self, at: int) -> bool:
        line = self._lines[at]
        if self._open is None or self._open.label is None:
            is_row = len(self._lines) > 1 and line[1] - line[0] <= _ROW and self._text[line[1] - 1] != "."
            entry = self._reader.entry([(None, *line)]) if is_row else None
            entries = [entry] if entry and (entry.clubs or entry.sides) else []
        elif self._reader.cells.is_empty(*line):
            return True
        else:
            entries = self._reader.entries(*line) if line[1] - line[0] <= _ENTRIES else []
        if not entries or (len(entries) == 1 and self._is_heading(entries[0], at)):
            return False
        self._add(entries, line)
        return True

    def _is_heading(self, entry: Entry, at: int) -> bool:
        """Whether what looks like an entry is the next club, or the like: "Kilmarnock", "Fulham (Marco Silva)"."""
        assert entry.person is not None
        below = self._opening_label(self._lines[at + 1]) if at + 1 < len(self._lines) else None
        if self._names.is_known_club(*entry.person):
            return below is not None or entry.is_bare
        is_last = at + 1 == len(self._lines)  # there the author may stand, with his outlet
        is_his = self._names.is_registered if is_last else self._names.is_somebody
        is_signed = is_last and bool(entry.clubs) and all(self._names.is_outlet(*name) for name in entry.clubs)
        if not (entry.is_bare or is_signed) or is_his(*entry.person):
            return False
        earlier = self._open.entries[-_ALIKE:] if self._open else []
        is_unlike = bool(earlier) and not any(one.is_bare for one in earlier)
        return below in self._context.had or is_unlike or " " not in self._text[slice(*entry.person)]

    def _opening_label(self, line: Offsets) -> str | None:
        label = next(self._words.labels.find(self._text, line[0], min(line[1], line[0] + WIDEST)), None)
        return self._text[label.start : label.end].lower() if label else None

    def _table_row(self, line: Offsets) -> bool:
        cells = cells_of(self._text, *line)
        if cells and (header := header_of(self._text, cells, self._words)):
            if self._open is None:
                self._context.passed(line)  # it may doubt: "Likelihood"
            self._add([], line)
            self._header = header
        elif not cells or len(cells) != len(self._header):
            return bool(cells) and self._reader.cells.is_empty(*line)
        elif Column.PERSON not in self._header:
            self._row_of_lists(cells, line)
        else:
            headed = [(head, *cell) for head, cell in zip(self._header, cells, strict=True) if isinstance(head, Column)]
            if entry := self._reader.entry(headed):
                self._add([entry], line)
        return True

    def _row_of_lists(self, cells: list[Offsets], line: Offsets) -> None:
        """A row under "Club | In | Out", or under "In | Out"."""
        club = None if isinstance(self._header[0], Phrase) else trimmed(self._text, *cells[0])
        for head, cell in zip(self._header, cells, strict=True):
            if isinstance(head, Phrase):
                section = self._section(Heading(head, club, doubt=False))
                section.entries, section.lines = self._reader.entries(*cell), [line]

    def _card(self, at: int) -> int:
        """How many lines a card takes up that begins with this one."""
        cells = card_at(self._text, self._lines, at, self._words)
        entry = self._reader.entry(cells) if cells else None
        if entry is None:
            return 0
        self._add([entry], (self._lines[at][0], entry.end))
        return len(cells)
