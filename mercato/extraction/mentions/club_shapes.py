"""Clubs that no register knows, by the shape of their names: "SV Mattersburg", "Union Gurten", "Chesham United".

Such a name is a *core* with *designators* before or behind it. Many a designator is a known club's name by itself, so
a name that is left in pieces is not merely lost: its news goes to Union Berlin or Manchester United.
"""

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.word_lists import club_words, name_words
from mercato.extraction.mentions.club_cores import Cores
from mercato.extraction.mentions.designators import (
    Designator,
    Run,
    designator_at,
    is_link,
    may_close,
    run_from,
    touches,
)
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import NameKind, Register

_WORD = 12  # characters that hold any small word


def with_shaped_clubs(text: str, items: list[Item], parts: WordParts) -> list[Item]:
    """The items of a sentence with each such name as one."""
    out: list[Item] = []
    shapes, at, taken = _Shapes(text, items, parts), 0, 0
    while at < len(items):
        if (run := run_from(text, items, at, parts)) is not None:
            at = run.last
            if (name := shapes.around(run, floor=taken)) is not None:
                first, at = name
                out += (*items[taken:first], shapes.as_one(first, at))
                taken = at + 1
        at += 1
    return out + items[taken:]


class _Shapes:
    """The names of one sentence, by the places of their items."""

    def __init__(self, text: str, items: list[Item], parts: WordParts) -> None:
        self._text, self._items, self._parts = text, items, parts
        self._cores = Cores(text, items, parts)

    def around(self, run: Run, floor: int) -> tuple[int, int] | None:
        """The first and the last item of the name that has these designators; it begins at `floor` at the earliest."""
        first, last = self._start(run, floor), self._end(run)
        if first < run.first and last > run.last:  # "Borneo FC Samarinda"; but "el portero del Getafe CF Ferrán"
            is_known = self._items[first].kind is ItemKind.CLUB
            if not (is_known or self._cores.is_town(run.first - 1)):
                first = run.first
            elif is_known or not self._cores.is_town(run.last + 1):
                last = run.last
        is_bare = (first, last) == (run.first, run.last)
        return None if is_bare or self._goes_on_as_outlet(last) else (first, last)

    def _end(self, run: Run) -> int:
        """The last item of a name that opens with the designators; their own where there is none."""
        text, items, at = self._text, self._items, run.last + 1
        may_open = run.sort is not Designator.ENDING and (run.tell_form or run.sort is not Designator.FILLER)
        if not may_open or not touches(text, items, at):
            return run.last
        is_linked = is_link(text, items[at])
        at += is_linked or (items[at].kind is ItemKind.NUMBER and run.sort is Designator.LETTERS)  # "FC 08 Homburg"
        if not touches(text, items, at) or not self._follows(run, at, is_linked=is_linked):
            return run.last
        if items[at].kind is ItemKind.CLUB:
            return at
        end = self._cores.end(at)
        closing = run_from(text, items, end + 1, self._parts) if touches(text, items, end + 1) else None
        return closing.last if closing and (closing.tell_form or may_close(text, items[end + 1])) else end

    def _follows(self, run: Run, at: int, *, is_linked: bool) -> bool:
        """Whether an item is the core behind a run. Behind a link it may be the coach: "l'Inter di Chivu"."""
        core, last = self._items[at], self._items[run.last]
        if not is_linked and self._text[core.start - 1] != " ":
            return False  # "FC-Trainer"
        if core.kind is ItemKind.CLUB:
            may_go_on = run.tell_form or self._is_lesser_town(run, at)
            return may_go_on and not is_linked and designator_at(self._text, self._items, at, self._parts) is None
        if isinstance(last.value, ClubName) and _is_seat(self._text, core, last.value):
            return False
        if is_linked:
            is_in_full = run.tell_form or " " in self._text[last.start : last.end]  # "Racing Club de Grasse"
            return self._cores.is_town(at) and (is_in_full or core.kind is ItemKind.CITY or self._cores.is_listed(at))
        if run.tell_form:
            return self._cores.may_be(at)
        # Where the verb comes last, the player may stand right behind his club: "weil Union Haberer holt".
        may_be_player = "verb_brackets" in self._parts.language.words["switches"] and self._parts.is_surname(core.key)
        return self._cores.is_town(at) or (self._cores.is_listed(at) and not may_be_player)

    def _is_lesser_town(self, run: Run, at: int) -> bool:
        """ "do Real Cartagena": whether a club that is called as its town is, and no big one, shares an article."""
        core, parts = self._items[at], self._parts
        club = core.value.club if isinstance(core.value, ClubName) else None
        if club is None or parts.register.is_in_top_division(club) or parts.nouns:
            return False
        if any(entry.id == club.id for entry in self._items[run.first].names):  # "le Sporting Bastia"
            return False
        return parts.is_definite(self._items, run.first) and core.may_be_town

    def _start(self, run: Run, floor: int) -> int:
        """The first item of a name that closes with the designators; their own where there is none."""
        items, at, behind = self._items, run.first - 1, run.last + 1
        if at < floor or self._text[items[at].end : items[run.first].start] != " ":
            return run.first
        if touches(self._text, items, behind) and items[behind].kind is ItemKind.CLUB:
            return run.first  # "Cape Town Spurs" goes on
        if not self._precedes(run, at):
            return run.first
        return at if items[at].kind is ItemKind.CLUB else self._cores.start(at, floor)

    def _precedes(self, run: Run, at: int) -> bool:
        """Whether an item is the core before some designators."""
        text, core, word = self._text, self._items[at], self._items[run.first]
        if core.kind is ItemKind.CLUB and run.sort is Designator.ENDING:
            return self._are_one_club(core, run) or _is_neighbour(text, core, word, self._parts.register)
        if core.kind is ItemKind.CLUB:
            return run.tell_form and run.sort is not Designator.OPENING
        if run.tell_form:
            is_of_a_town = any(entry.kind is NameKind.CLUB_NICKNAME for entry in core.names)  # "Bremer SV"
            return self._cores.may_be(at) or (core.kind is ItemKind.PERSON and is_of_a_town)
        if self._parts.nouns and opens(self._items, at) and text.startswith(":", word.end):
            return False  # any noun may head a line: "Vorteil United:"
        closes = run.sort is Designator.LETTERS or may_close(text, word)
        if not (closes and self._cores.may_be(at)):
            return False
        signs = self._cores.is_town, self._cores.ends_like_a_town, self._cores.is_called_after_country
        return any(sign(at) for sign in signs) or self._fills_one_place(run)

    def _are_one_club(self, core: Item, run: Run) -> bool:
        """ "Reading United": whether a lesser club's name and an ending that is a club by itself make one name."""
        ending, club = self._items[run.first], core.value.club if isinstance(core.value, ClubName) else None
        if ending.kind is not ItemKind.CLUB or (club is not None and self._parts.register.is_in_top_division(club)):
            return False
        may_be_list = self._text.startswith(",", ending.end)  # one that lacks a comma
        return not may_be_list and self._fills_one_place(run)

    def _fills_one_place(self, run: Run) -> bool:
        """Whether the sentence has room for one name only, where an ending stands behind a name of something else.

        "Ely City have" and "from Luxembourg City for", but "in England United are". Where the verb comes last,
        subject and object stand side by side.
        """
        items, language, at = self._items, self._parts.language, run.first - 1
        if run.sort is not Designator.ENDING or "verb_brackets" in language.words["switches"]:
            return False
        if items[at].kind is ItemKind.DEMONYM:  # "Scottish Rangers"
            return False
        end = items[run.last].end
        rest_of_line = self._text[end : end + _WORD].partition("\n")[0]
        behind = next(iter(rest_of_line.split()), "")
        if opens(items, at):
            is_word = items[at].kind is ItemKind.WORD and self._parts.is_mere_word(items[at].key)  # "Wasteful City are"
            return not is_word and behind in language.words.get("plural", ())
        return behind in ("", ".", ",", ";") or behind in language.preposition_roles

    def _goes_on_as_outlet(self, last: int) -> bool:
        """ "Lario Calcio News"."""
        if not touches(self._text, self._items, last + 1):
            return False
        following = self._items[last + 1]
        return self._text[following.start].isupper() and following.key in name_words()["outlet_kinds"]

    def as_one(self, first: int, last: int) -> Item:
        """One item for a name. A known club with its form stays that club; another is called without it, in words."""
        text, pieces = self._text, self._items[first : last + 1]
        start, end = pieces[0].start, pieces[-1].end
        sorts = [designator_at(text, self._items, at, self._parts) for at in range(first, last + 1)]
        cores = [item for item, sort in zip(pieces, sorts, strict=True) if sort is None and not is_link(text, item)]
        is_known = len(cores) == 1 and cores[0].kind is ItemKind.CLUB and Designator.ENDING not in sorts
        is_known = is_known and sorts[:-1] != [Designator.OPENING]  # "Real Cartagena" are not Cartagena
        if is_known and not (sorts[0] is Designator.LETTERS and _is_namesake(text[start : pieces[0].end], cores[0])):
            return Item(ItemKind.CLUB, start, end, KEYS[ItemKind.CLUB], cores[0].names, cores[0].value)
        kept = (
            item for item, sort in zip(pieces, sorts, strict=True) if sort not in (Designator.FORM, Designator.FILLER)
        )
        own = [item for item in kept if not is_link(text, item)] or pieces
        short = text[start if own[0] is pieces[1] else own[0].start : own[-1].end]  # but "Club Bolívar"
        name = text[start:end] if self._parts.register.is_club(short) else short
        return Item(ItemKind.CLUB, start, end, KEYS[ItemKind.CLUB], value=ClubName(name))


def _is_namesake(letters: str, known: Item) -> bool:
    """ "FC Fribourg" are not Freiburg: a club's name in one language only, behind letters that are not its own."""
    is_translated = all(entry.language for entry in known.names if entry.kind is NameKind.CLUB)
    return is_translated and isinstance(known.value, ClubName) and letters not in known.value.name.split()


def _is_seat(text: str, town: Item, club: ClubName) -> bool:
    """ "Sporting Lisbona": whether a town is that of a known club."""
    is_there = any(entry.id == club.key for entry in town.names if entry.kind is NameKind.CITY)
    return is_there or text[town.start : town.end].lower() in club.name.lower()


def _is_neighbour(text: str, first: Item, ending: Item, register: Register) -> bool:
    """ "Cambridge City" are not Cambridge United: a club's first word, and then a last word that is not its own.

    Behind a club of a top division, City is the famous one and a comma is missing: "unlike Newcastle City want".
    """
    club, last = first.value.club if isinstance(first.value, ClubName) else None, text[ending.start : ending.end]
    if club is None or not club.name.startswith(f"{text[first.start : first.end]} "):
        return False
    if club.name.split()[-1].lower() not in club_words()["endings"] or text.startswith(("'", "’"), ending.end):
        return False
    if last.lower() in name_words()["renowned"] and register.is_in_top_division(club):
        return False
    return not any(last in name for name in (club.official, *(one.text for one in club.names)))
