"""One entry of a list: "Ben Johnson (West Ham, free)", "Leoni: Parma → Liverpool, 31 milioni", a row of a table."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.list_words import Column, Term
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.tabular.cells import PARTING, Cell, CellReader, Entry
from mercato.extraction.tabular.names import ListNames

_BRACKETS = re.compile(r"\([^()]{0,200}\)|\[[^\[\]]{0,200}\]")
_COMMA = re.compile(r"[,;](?!\d)")
_LEAD = re.compile(r"[\W_]*(?:\d{1,2}[.:h]\d\d\b\W*|\d{1,3}[.)]? (?!FC))?")  # a bullet, an hour, a rank
_OPEN = re.compile(r"[?⏳❌❓🤔](?<!\(\?)|\d ?%")
_KEY = re.compile(r"(?::| [-–—]) ")
_STRAY = 3  # words that no table has; with more an entry is a sentence
_LONGEST = 200  # characters of an entry


class EntryReader:
    """Reads the entries of one text."""

    def __init__(self, text: str, language: Language, names: ListNames) -> None:
        self._text, self._language, self._names = text, language, names
        self.cells = CellReader(text, language, names)
        self._and = any_of(frozenset(word for word in language.words["conjunctions"] if " " not in word))

    def entries(self, start: int, end: int) -> list[Entry]:
        """Those of a line, or of what follows a label; none where its first part or a third is something else."""
        parts = list(self._parts(start, end))
        found = [entry for part in parts if (entry := self.entry([(None, *part)])) is not None]
        if 3 * len(found) < 2 * len(parts) or found[0].start != start:
            return []
        for at in range(len(found) - 2, -1, -1):
            if found[at].is_bare and self._is_shared(found[at], found[at + 1]):
                found[at] = replace(found[at + 1], start=found[at].start, person=found[at].person)
        return found

    def entry(self, cells: Sequence[Cell]) -> Entry | None:
        """The entry that some cells make, each with its column where that is known. None where they make none."""
        entry = Entry(min(cell[1] for cell in cells), max(cell[2] for cell in cells))
        if any(end - start > _LONGEST for _, start, end in cells):
            return None
        for column, start, end in sorted(cells, key=lambda cell: cell[0] is not Column.PERSON):
            self.cells.read(entry, column, start if entry.person else self._behind_lead(start, end), end)
            if entry.stray and not entry.person:
                return None
        return entry if entry.person and entry.stray <= _STRAY and self._is_settled(entry) else None

    def _is_settled(self, entry: Entry) -> bool:
        """Not a line that asks or tells how a deal stands, nor one under a key: "Wanted: X (Club)", "Stadium: Y"."""
        assert entry.person is not None
        is_asked = self._text[entry.start : entry.end].rstrip().endswith("?")
        if entry.is_open or is_asked or (_OPEN.search(self._text, entry.start, entry.end) and not entry.has_deal):
            return False
        start, end = entry.person
        if " " in self._text[start:end] or not _KEY.match(self._text, end):
            return True
        is_known = any(self._names.is_known_club(*name) for name in (*entry.clubs[:1], *entry.sides.values()))
        return is_known or (self._text[end] != ":" and len(entry.clubs) <= 1)

    def is_date(self, start: int, end: int) -> bool:
        """Whether a stretch is a day and little else: "Monday 3 February"."""
        words = self._text[start:end]
        days = [one for one in self._language.figures.read(words) if one.kind is ItemKind.DATE]
        return bool(days) and len((words[: days[0].start] + words[days[0].end :]).split()) <= 1

    def _behind_lead(self, start: int, end: int) -> int:
        lead = _LEAD.match(self._text, start, end)
        return lead.end() if lead else start

    def _parts(self, start: int, end: int) -> Iterator[Offsets]:
        """A stretch for each person. What is behind a comma and is nobody goes with the one before."""
        bare = _BRACKETS.sub(lambda found: "\0" * len(found[0]), self._text[start:end])
        is_dashed = PARTING.search(_COMMA.sub("", bare)) is not None
        gaps = [*_COMMA.finditer(bare), *(gap for gap in self._and.finditer(bare) if gap[0].islower())]
        whole = self._names.long_names(start, end) if gaps else []
        inside = {at for name in whole for at in range(*name)}
        gaps = [gap for gap in gaps if start + gap.start() not in inside or gap[0] in ",;"]
        begin = start
        for gap, after in pairwise([*sorted(gaps, key=lambda gap: gap.start()), None]):
            assert gap is not None
            following = start + gap.end(), start + after.start() if after else end
            has_more = "\0" in bare[gap.end() : following[1] - start] or PARTING.search(self._text, *following)
            is_its_club = (is_dashed and gap[0] != ";") or self._names.is_known_club(
                *self.cells.without_edges(*following)
            )
            if (has_more or not is_its_club) and self._opens_entry(*following):
                yield begin, start + gap.start()
                begin = following[0]
        yield begin, end

    def _opens_entry(self, start: int, end: int) -> bool:
        parting = PARTING.search(self._text, start, end)
        first = Entry(start, end)
        self.cells.read(first, None, start, min(parting.start() if parting else end, start + _LONGEST))
        return first.person is not None and first.person[0] == self.cells.without_edges(start, end)[0]

    def _is_shared(self, bare: Entry, following: Entry) -> bool:
        """ "A and B (Olbia)", "A, B (both Colchester)"."""
        return Term.BOTH in following.terms or self._and.search(self._text, bare.end, following.start) is not None
