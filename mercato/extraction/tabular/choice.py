"""Which lists are surely of transfers. A wrong "done" closes rumours, so in doubt a list is left to the sentences."""

from collections.abc import Sequence
from functools import cached_property

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.list_words import BESIDE, UNMADE, Label, Mood, Term
from mercato.extraction.tabular.cells import Entry
from mercato.extraction.tabular.layout import Section
from mercato.extraction.tabular.names import ListNames

_FEWEST = 3  # entries of a text without a deal: a label with one name below is a subheading
_ROWS = 2  # lines, a header among them: one row without a label is a headline or a post
_BORN = 14  # years ago from which on a year beside a name is that of his birth
_EITHER_WAY = (Label.COMPLETED, Label.RUMOURS, Label.TALKS)


class Choice:
    """Judges each list of a document with the others in view."""

    def __init__(self, sections: Sequence[Section], names: ListNames) -> None:
        self._names = names
        self._labels = {section.label for section in sections}
        self._labelled = [section for section in sections if section.label not in (None, *BESIDE)]

    def is_without_news(self, section: Section) -> bool:
        """Whether it must not be read at all. "Trainer: X" would be an appointment, each name of a squad wanted."""
        if section.label is Label.STAFF:
            return bool(self._labelled) and not any(entry.sides for entry in section.entries)
        if section.label is Label.SQUAD:
            is_plain = not any(entry.stray or entry.figures for entry in section.entries)
            return is_plain and not self._labelled and section.mood is not Mood.DOUBT
        if section.is_ranking and not any(one.sides or one.has_deal or len(one.clubs) > 1 for one in section.entries):
            return True
        return section.label is Label.RETURNS or section.mood is Mood.RETROSPECT or self._is_of_old(section)

    def is_of_transfers(self, section: Section) -> bool:
        """Team news has "In" and "Out" too, a list of scorers two clubs in a row, and gossip "X to Y"."""
        if section.label is None:
            return self._are_rows_of_moves(section)
        is_open_renewal = section.label is Label.RENEWALS and self.is_doubted(section)
        if section.label in BESIDE or is_open_renewal or not self._are_many:
            return False
        if Term.FREE in section.terms and len(self._labelled) == 1:
            return False  # by itself, "Released:" may head who is on offer
        if section.label in _EITHER_WAY and Label.DEPARTURES not in self._labels:
            return all(entry.sides or len(entry.clubs) > 1 for entry in section.entries)
        if section.mood is Mood.TEAM_NEWS:
            return not section.vague and any(map(self._has_known_club, section.entries))
        return not section.vague or self._speak_of_transfers

    def is_doubted(self, section: Section) -> bool:
        """Whether its moves are not made. A heading that has rumours among much else means the list of those."""
        return section.mood is Mood.DOUBT and (section.has_doubt or self._labels.isdisjoint(UNMADE))

    def _are_rows_of_moves(self, section: Section) -> bool:
        rows = section.entries
        is_told = section.is_made or bool(section.terms) or 2 * sum(entry.has_deal for entry in rows) >= len(rows)
        are_rows = len(section.lines) >= _ROWS and 2 * sum(bool(entry.stray) for entry in rows) < len(rows)
        return section.mood is None and is_told and are_rows and any(map(self._has_known_club, rows))

    def _is_of_old(self, section: Section) -> bool:
        """By the years beside most of its entries; last year's may be of this season."""
        if (now := self._names.year) is None:
            return False
        earliest = now - _BORN if section.label else 0

        def is_old(entry: Entry) -> bool:
            years = [(one.date or "")[:4] for one in entry.figures if one.kind is ItemKind.DATE]
            return any(year.isdigit() and earliest < int(year) < now - 1 for year in years)

        return 2 * sum(map(is_old, section.entries)) > len(section.entries)

    def _has_known_club(self, entry: Entry) -> bool:
        return any(self._names.club(*name).club for name in (*entry.clubs, *entry.sides.values()))

    @cached_property
    def _are_many(self) -> bool:
        entries = [entry for section in self._labelled for entry in section.entries]
        weight = len(entries) + all(entry.clubs or entry.sides for entry in entries)
        return weight >= _FEWEST or any(entry.has_deal for entry in entries)

    @cached_property
    def _speak_of_transfers(self) -> bool:
        """Whether more entries under vague labels have a known club or a deal than an unknown word: "(knee)"."""
        entries = [entry for section in self._labelled if section.vague for entry in section.entries]
        against = [entry for entry in entries if entry.stray and not self._has_known_club(entry)]
        speaking = [entry for entry in entries if not entry.stray and (entry.has_deal or self._has_known_club(entry))]
        return len(speaking) > len(against) or (not against and not all(one.vague for one in self._labelled))
