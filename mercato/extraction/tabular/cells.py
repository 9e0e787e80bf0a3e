"""What a cell of a list says: names with their sides, terms, figures. "dal Torino, prestito, 3 milioni"."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import pairwise

from mercato.extraction.grammar.items import Figure, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.list_words import Column, Phrase, Term, list_words
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of, name_words
from mercato.extraction.tabular.names import ListNames

_ARROW = r"→|➡\ufe0f?|➔|➜|⇒|[-=]?>"
PARTING = re.compile(rf"(?P<arrow>{_ARROW})|[()\[\];|*?]|(?<!\d)[,:]|[,:](?!\d)|(?<!\S)[-–—]|[–—]|-(?!\S)")
"""What stands between the things that an entry says."""
Cell = tuple[Column | None, int, int]
"""What a cell holds, where that is known, and its place."""
_LETTER = re.compile(r"[^\W\d_]")
_EDGE = " .-+/\"'’"
_NO_DEALS = frozenset({Term.FILLER, Term.BOTH, Term.COACH, Term.RETURNS, Term.GONE})
_CODE = 3  # letters of a country's code


@dataclass(slots=True)
class Entry:
    """What stands with one person. `clubs` have no word for their side.

    `stray` counts the words that are not known; `is_open` says that some tell how the deal stands.
    """

    start: int
    end: int
    person: Offsets | None = None
    sides: dict[Column, Offsets] = field(default_factory=dict)
    clubs: list[Offsets] = field(default_factory=list)
    terms: dict[Term, Offsets] = field(default_factory=dict)
    figures: list[Figure] = field(default_factory=list)
    stray: int = 0
    is_open: bool = False

    @property
    def is_bare(self) -> bool:
        """Whether it is a name and no more."""
        return not (self.sides or self.clubs or self.figures or self.stray or self.terms)

    @property
    def has_deal(self) -> bool:
        """Whether it has a sum, or a word that only a transfer has."""
        return any(figure.money for figure in self.figures) or not self.terms.keys() <= _NO_DEALS


class CellReader:
    """Reads the cells of one text."""

    def __init__(self, text: str, language: Language, names: ListNames) -> None:
        self._text, self._language, self._names = text, language, names
        self._words = list_words(language.code)

    def is_empty(self, start: int, end: int) -> bool:
        """Whether a stretch says "none", or nothing."""
        return (
            not self._has_letters(start, end) or self._words.terms.of(self._text[start:end].strip(_EDGE)) is Term.FILLER
        )

    def read(self, entry: Entry, column: Column | None, start: int, end: int) -> None:
        """Adds to an entry what a cell says. The first name is the person's."""
        if column is Column.OTHER:
            entry.is_open |= self._names.tells_a_step(start, end) or "%" in self._text[start:end]
            return
        side = column if column in (Column.FROM, Column.TO) else None
        for parting in (*PARTING.finditer(self._text, start, end), None):
            stretch = self.without_edges(start, parting.start() if parting else end)
            for piece in self._by_slashes(*stretch):
                for name in self._without_terms(entry, *piece):
                    if column is not Column.TERMS:
                        self._read_names(entry, side, *name)
                    else:
                        entry.is_open |= self._names.tells_a_step(*name)
            if parting is not None:
                side, start = Column.TO if parting["arrow"] else side if column else None, parting.end()

    def without_edges(self, start: int, end: int) -> Offsets:
        """Without spaces and marks at its ends; the stop of an abbreviation stays: "f.c."."""
        words = self._text[start:end]
        begin = end - len(words.lstrip(_EDGE))
        is_abbreviated = self._words.terms.of(words.strip()) is not None
        return begin, max(begin, start + len(words.rstrip(" " if is_abbreviated else _EDGE)))

    def _by_slashes(self, start: int, end: int) -> Iterator[Offsets]:
        """ "Leverkusen/Leihe" and "Chelsea/ANG" are two things, "Bodø/Glimt" is one."""
        slash = self._text.find("/", start, end)
        halves = [self.without_edges(start, slash), self.without_edges(slash + 1, end)] if slash >= 0 else []
        if all(self._is_part_of_name(*half) for half in halves) or self._words.terms.of(self._text[start:end]):
            yield start, end
        else:
            yield halves[0]
            yield from self._by_slashes(*halves[1])

    def _is_part_of_name(self, start: int, end: int) -> bool:
        is_else = self._words.terms.of(self._text[start:end]) is not None or self._names.is_other(start, end)
        return end - start > _CODE and self._names.is_name(start, end) and not is_else

    def _without_terms(self, entry: Entry, start: int, end: int) -> Iterator[Offsets]:
        """Notes figures and terms, and gives what stands between them."""
        if self._names.is_known_club(start, end) and not self._words.terms.of(self._text[start:end]):
            yield start, end
            return
        taken: list[Offsets] = []
        has_digits = any(map(str.isdigit, self._text[start:end]))
        for figure in self._language.figures.read(self._text[start:end]) if has_digits else ():
            figure.start, figure.end = figure.start + start, figure.end + start
            if figure.kind is not ItemKind.DATE or not self._text[figure.start : figure.end].isalpha():
                entry.figures.append(figure)
                taken.append((figure.start, figure.end))
        for phrase in self._words.terms.find(self._text, start, end):
            if self._is_term(phrase, start, end):
                entry.terms.setdefault(phrase.meaning, phrase.place)
                taken.append(phrase.place)
        for before, after in pairwise([(start, start), *sorted(taken), (end, end)]):
            if self._has_letters(before[1], after[0]):
                yield self.without_edges(before[1], after[0])

    def _is_term(self, phrase: Phrase[Term], start: int, end: int) -> bool:
        """With a capital it may be part of a name: "Free State Stars", "Tor Nilsen". But "Season Loan", "Loan Ajax"."""
        words, rest = self._text[phrase.start : phrase.end], self.without_edges(phrase.end, end)
        if phrase.place != (start, end) and self._words.sides.of(words) is not None:
            return False  # the "a" of "da Parma a Como" is no attacker
        if words.islower() or " " in words or not self._names.is_name(start, end):
            return True
        if self._has_letters(start, phrase.start):
            return self._names.are_mere_words(start, phrase.start)
        is_apart = self._names.is_known_club(*rest) or any(self._words.terms.find(self._text, *rest))
        return not self._has_letters(*rest) or (is_apart and phrase.meaning is not Term.FILLER)

    def _read_names(self, entry: Entry, side: Column | None, start: int, end: int) -> None:
        """ "Kevin Marasco dal Catanzaro al Pisa": names, each with the side that a word before it tells."""
        words = [] if self._names.is_known_club(start, end) else list(self._side_words(entry, start, end))
        for word in (*words, None):
            self._note(entry, side, *self._without_article(start, word.start if word else end))
            if word is not None:
                side, start = word.meaning, word.end

    def _side_words(self, entry: Entry, start: int, end: int) -> Iterator[Phrase[Column]]:
        """The "de" of "Atlético de Madrid" and of "Donny van de Beek" tells no side."""
        found = [word for word in self._words.sides.find(self._text, start, end) if self._may_tell_side(word, start)]
        goal = next((word for word in reversed(found) if word.meaning is Column.TO), None)
        for word in (word for word in found if word.meaning is Column.FROM and (not goal or word.start < goal.start)):
            is_particle = self._text[word.start : word.end].lower() in name_words()["particles"]
            is_before_club = self._names.is_known_club(*self._without_article(word.end, goal.start if goal else end))
            if word.start == start or not is_particle or (not entry.person and (is_before_club or goal)):
                yield word
                break
        if goal is not None:
            yield goal

    def _may_tell_side(self, word: Phrase[Column], start: int) -> bool:
        """With a capital it is part of a name: "Al Hilal", "De Graafschap"; but for the first word of "Ex-Torino"."""
        is_prefix = word.start == start and self._text[word.start : word.end].lower() in self._language.words["former"]
        return is_prefix or (self._text[word.start].islower() and self._text[word.end : word.end + 1] != "-")

    def _without_article(self, start: int, end: int) -> Offsets:
        start, end = self.without_edges(start, end)
        article = any_of(self._language.articles).match(self._text, start, end)
        return self.without_edges(article.end(), end) if article and article[0].islower() else (start, end)

    def _may_be_his_club(self, start: int, end: int) -> bool:
        is_else = self._names.are_mere_words(start, end) or self._names.is_registered(start, end)
        return not is_else or self._names.has_club_word(start, end) or bool(self._names.clubs_in(start, end))

    def _note(self, entry: Entry, side: Column | None, start: int, end: int) -> None:
        if not self._has_letters(start, end):
            return
        is_name = self._names.is_name(start, end) and (
            not entry.person or bool(side) or self._may_be_his_club(start, end)
        )
        if not (is_name or self._names.is_known_club(start, end)):
            words = [word for word in self._text[start:end].split() if word not in self._language.preposition_roles]
            entry.stray += len(words)
            entry.is_open |= bool(words) and self._names.tells_a_step(start, end)
        elif entry.person is None and side is None and not entry.stray and self._names.may_be_person(start, end):
            entry.person = start, end
        elif entry.person is None:
            entry.stray += 1
        elif side is not None:
            entry.sides.setdefault(side, (start, end))
        else:
            entry.clubs.append((start, end))

    def _has_letters(self, start: int, end: int) -> bool:
        return _LETTER.search(self._text, start, end) is not None
