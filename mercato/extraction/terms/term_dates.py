"""Until when: the dates of a sentence, and whether a step lies behind the day of publication."""

from datetime import date

from mercato.extraction.drafts.draft import Draft
from mercato.extraction.grammar.items import Figure, Item, ItemKind
from mercato.extraction.grammar.language import TIME_LEFT, Language
from mercato.extraction.grammar.times import closing_year, figure_in
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.phrases.nodes import Mark, Node, NodeKind
from mercato.extraction.steps.event import Event
from mercato.extraction.terms.amounts import year_month
from mercato.extraction.terms.calendar_seasons import CalendarSeasons
from mercato.extraction.terms.other_times import OtherTimes
from mercato.extraction.terms.term_tools import LINK_REACH, figure_of
from mercato.extraction.terms.yearless import is_next

NEAR = 12
_SIGNING = frozenset({"join", "acquire", "renew"})


class TermDates:
    """Reads the dates that belong to a contract or a step."""

    day: date | None
    text: str
    seasons: CalendarSeasons
    language: Language
    until_words: frozenset[str]
    hindsight: frozenset[str]
    other_times: OtherTimes

    def date_at(self, nodes: list[Node], at: int) -> tuple[str, Offsets] | None:
        """The date that a node stands for, as YYYY or YYYY-MM."""
        node = nodes[at]
        figure = figure_of(node, ItemKind.DATE)
        if figure is not None and figure.date is not None:
            return self.dated_among(figure, nodes), (node.start, node.end)
        time = node.entry("time")
        if time is None:
            return None
        linked = at + 1 < len(nodes) and nodes[at + 1].has("prep", "of")
        for behind in nodes[at + 1 + linked : at + 2 + linked]:  # "the summer of 2023", "la temporada 2028/29"
            year = figure_of(behind, ItemKind.DATE)
            if year and year.date and year.date[:4].isdigit() and (linked or behind.start == node.end + 1):
                return self.dated(year.date)[:4], (node.start, behind.end)
        found = year_month(time.name, self.day, self.seasons.of_all)
        return (found, (node.start, node.end)) if found is not None else None

    def end_after(self, items: list[Item], mark: Mark) -> tuple[str, Offsets] | None:
        """The year in which a contract ends, where the mark tells what it has left and no such year is told."""
        left = mark.entry.get("left")
        if self.day is None or left is None or any(map(self._is_to_come, items)):
            return None
        if not self.hindsight.isdisjoint([item.key for item in items if item.start <= mark.start][-3:]):
            return None  # "he had a year left when he was sold"
        months: float | None = TIME_LEFT[left]
        if months is None:
            length = figure_in(items, mark.start, mark.end, ItemKind.LENGTH)
            if length is None or not length.number:
                return None
            months = length.number * (12 if length.word == "year" else 1)
        return str(self.day.year + int(self.day.month - 1 + months) // 12), (mark.start, mark.end)

    def _is_to_come(self, item: Item) -> bool:
        """Whether the item is a date with a year, of this year or later."""
        year = item.value.date[:4] if isinstance(item.value, Figure) and item.value.date else ""
        return year.isdigit() and self.day is not None and int(year) >= self.day.year

    def dated_among(self, figure: Figure, nodes: list[Node]) -> str:
        """As `dated`, but a month may have its year from words beside it: "June next year", "next June" in June."""
        written = figure.date or ""
        if self.day is None or not written.startswith("XXXX"):
            return self.dated(written)
        behind = (node for node in nodes if 0 <= node.start - figure.end <= LINK_REACH)
        is_a_year_off = written[5:] == f"{self.day:%m}" and is_next(self.text, figure.start, figure.end, self.language)
        if is_a_year_off or any(node.has("time", "year_next") for node in behind):
            return f"{self.day.year + 1}{written[4:7]}"
        return self.dated(written)

    def dated(self, written: str) -> str:
        """A figure's date as YYYY or YYYY-MM; a season is the year of its end.

        A month alone is the next of its name, MM where the text has no day.
        """
        if written.startswith("XXXX"):
            month = int(written[5:7])
            if self.day is None:
                return written[5:7]
            year = self.day.year + (month < self.day.month)
            return f"{year}-{month:02d}"
        return closing_year(written) if "/" in written else written[:7]

    def near_date(self, nodes: list[Node], at: int) -> tuple[str, Offsets] | None:
        """The nearest date after the node, before the clause ends; else one in the node's own words."""
        for index in range(at + 1, min(at + 1 + NEAR, len(nodes))):
            node = nodes[index]
            if node.key in (".", ";") or (node.has("breaks") and node.key not in self.until_words):
                break
            if node.kind is NodeKind.EVENT and any(e.get("frame") in _SIGNING for e in node.entries):
                break  # "free after his contract with Lille, he will sign until 2030"
            if (node.kind is NodeKind.PERSON and not node.owner) or node.has("background"):
                break
            found = self.date_at(nodes, index)
            if found is not None and not self._is_past(nodes, index):
                return found
        return None

    def _is_past(self, nodes: list[Node], at: int) -> bool:
        return at > 0 and nodes[at - 1].has("background")

    def is_past(self, nodes: list[Node], draft: Draft, strict: bool = False) -> bool:
        """Whether a finished step is dated before the month of publication: a career fact and no news.

        With `strict` the date must stand in the step's own clause.
        """
        if self.day is None or draft.event is None:
            return False
        start, end = draft.event.span
        low = max((n.end for n in nodes if n.kind is NodeKind.EVENT and n.end <= start), default=0)
        high = min((n.start for n in nodes if n.kind is NodeKind.EVENT and n.start >= end), default=nodes[-1].end + 1)
        for at, node in enumerate(nodes):
            if not low <= node.start < high:
                continue
            if strict and node.start >= end and (node.key in (",", "-") or node.has("background")):
                return False
            figure = figure_of(node, ItemKind.DATE)
            ends = at > 0 and nodes[at - 1].key.rsplit(" ", 1)[-1] in self.until_words  # "hasta el 30 de junio"
            ends = ends or (at > 1 and nodes[at - 1].has("articles") and nodes[at - 2].key in self.until_words)
            written = figure.date if figure is not None and not ends else None
            is_behind = (written and self._before_now(written)) or node.has("time", "past")
            is_behind = is_behind or (written is not None and self._dates_a_renewal(written, nodes[:at], draft.event))
            if is_behind and not self.other_times.holds(nodes, draft.event.span, node.start, written):
                return True
        return False

    def _dates_a_renewal(self, written: str, before: list[Node], step: Event) -> bool:
        """ "renewed in September", however long ago; but not in a month in which contracts end."""
        if step.frame != "renew" or not written.startswith("XXXX") or written[5:7] in ("06", "12", f"{self.day:%m}"):
            return False
        between = [node for node in before if node.start >= step.span[1]]
        is_point = any(node.key in self.language.words.get("at_a_time", ()) for node in between[-1:])
        is_point = is_point and step.entry.form in ("past", "pp")
        return is_point and all(n.kind is NodeKind.CLUB or n.has("prep") or n.has("articles") for n in between)

    def _before_now(self, written: str) -> bool:
        assert self.day is not None
        if written.startswith("XXXX"):
            return 0 < self.day.month - int(written[5:7]) <= 6
        year, month = int(written[:4]), int(written[5:7]) if len(written) >= 7 and written[4] == "-" else None
        if "/" in written:
            return year < self.day.year - 1
        if month is None:
            return year < self.day.year
        return (year, month) < (self.day.year, self.day.month)
