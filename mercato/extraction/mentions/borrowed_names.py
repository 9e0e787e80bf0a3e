"""Names of clubs and places that are a part of another name where they stand: "Romain Faivre", "Dortmund II"."""

import re
from collections.abc import Collection, Container, Iterable

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.tokens import QUOTES
from mercato.extraction.grammar.word_lists import last_names
from mercato.extraction.mentions.club_edges import initials_end
from mercato.extraction.mentions.name_shapes import NameShapes, opens
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.register import Journalist, NameKind
from mercato.register.index import fold_name

_GOES_ON = re.compile(r"[ -][A-ZÀ-Ý]")
_SECOND_TEAM = re.compile(r" [A-Z](?:\w{1,9}|(?!\.? [A-Z]|-))")  # no initial, no "B-Jugend"
_LENDERS = frozenset({ItemKind.CLUB, ItemKind.CITY, ItemKind.COUNTRY, ItemKind.DEMONYM})


class BorrowedNames(NameShapes):
    """Takes back what the register's names have settled too soon."""

    def _is_noun_here(self, text: str, items: list[Item], at: int) -> bool:
        """ "im Sturm", "der gebürtige Hamburger", "Rapid-Kicker": a name that is a plain word where it stands."""
        item, words = items[at], self.language.words
        written = text[item.start : item.end].lower()
        if written in words.get("clubs_without_article", ()):
            return self.parts.is_definite(items, at) or "-" in (text[item.end : item.end + 1], text[item.start - 1])
        if written in self.titles and text[item.start - 1 : item.start] == "-":
            return all(entry.kind is NameKind.OUTLET for entry in item.names)
        return at > 0 and items[at - 1].key in words.get("born_in", ())

    def _as_numbered_clubs(self, text: str, rows: list[Sentence], named: Iterable[str]) -> None:
        """ "96 holt X": the number that ends a club's name is that club in a text that names it."""
        clubs = (self.register.clubs[id_] for id_ in named)
        numbered = {last: club for club in clubs if (last := club.name.split()[-1]).isdigit() and last in self.suffixes}
        for row in rows if numbered else ():
            for at, item in enumerate(row.items):
                if item.kind is not ItemKind.NUMBER or (club := numbered.get(item.key)) is None:
                    continue
                counts = self.parts.is_definite(row.items, at) and text[item.end : item.end + 1] != "-"
                if not (counts or text[item.start - 1] in "/(" or self.language.figures.sums.is_count(text, item.end)):
                    item.become(ItemKind.CLUB, ClubName(club.name, club, nickname=True))
            row.items = self.parts.without_hyphens(row.items)

    def _as_second_team(self, text: str, items: list[Item], at: int) -> None:
        """ "Dortmund II" is not Dortmund."""
        item, name = items[at], items[at].value
        if isinstance(name, ClubName) and at + 1 < len(items) and items[at + 1].key in self.words["second_teams"]:
            if not _SECOND_TEAM.match(text, item.end):
                return
            end = items.pop(at + 1).end
            item.value, item.end = ClubName(name.name + text[item.end : end]), end

    def _as_part_of_person(self, text: str, items: list[Item], at: int, named: Container[str]) -> None:
        """Makes a plain word of a person's first name, and a person of a surname; `named` are the text's clubs."""
        item = items[at]
        written = text[item.start : item.end]
        if isinstance(item.value, Journalist) and self._is_namesake(text, items, at, item.value):
            item.kind, item.key, item.value = ItemKind.WORD, written.lower(), None
        if item.kind not in _LENDERS or not written.istitle():
            return
        particled = at > 0 and f"{items[at - 1].key} {written.lower()}" in self.words["particled"]
        if particled or (" " not in written and self._is_first_name(text, items, at, written)):
            item.kind, item.key, item.value = ItemKind.WORD, written.lower(), None
        elif fold_name(written) in last_names() and self._is_somebody(text, items, at, named):
            item.become(ItemKind.PERSON, PersonName(written, self.parts.by_surname(written)))

    def _is_namesake(self, text: str, items: list[Item], at: int, journalist: Journalist) -> bool:
        """ "Tom Nixon" is not Alan Nixon; "Peter O'Rourke" is Pete, for the first names begin alike."""
        item, first = items[at], items[at - 1]
        if at == 0 or text[first.end : item.start] != " " or " " in text[item.start : item.end]:
            return False
        given = text[first.start : first.end]
        plain = first.kind is ItemKind.WORD and first.key not in self.vocabulary
        return plain and given.istitle() and given[0] != journalist.name[0] and self.parts.is_given_name(given)

    def _is_first_name(self, text: str, items: list[Item], at: int, written: str) -> bool:
        """ "Mauricio Pellegrino" is from no island. A club's name must be in the table: "Milan Pioli" is two."""
        item = items[at]
        listed = fold_name(written).decode() in self.words["given_names"]
        if at + 2 < len(items) and text[item.end : items[at + 2].start] == "-":
            return listed and self._opens_full_name(text, items, at + 2)  # "Odd-Arne Bakkehaug"
        if at + 1 >= len(items) or text[item.end : items[at + 1].start] != " ":
            return False
        if initials_end(text, items, at + 1) > at + 1:
            return False  # "Chelsea F.C."
        given = listed or (item.kind is not ItemKind.CLUB and self.parts.is_given_name(written))
        bare_people = self.joined and "articles_before_names" not in self.language.words["switches"]
        takes_article = item.kind is ItemKind.DEMONYM or (item.kind is ItemKind.CLUB and bare_people)
        described = takes_article and self.parts.is_definite(items, at)  # "the Dane Eriksen", "chiesto al Milan Gabbia"
        if item.kind in (ItemKind.CLUB, ItemKind.DEMONYM) and self._opens_full_name(text, items, at + 1):
            return False  # "l'ex Milan Mattia Caldara", "German Lukas Brandt"
        follow = items[at + 1].key  # "Milan van Ewijk"; where "van" is a word of the language, it is Milan's
        is_foreign = follow not in self.language.lexicon.vocabulary
        is_opener = follow in self.language.words.get("surname_openers", ())  # "Milan de Wit"
        particled = listed and (is_foreign or is_opener) and self._is_particle(text, items, at + 1)
        return given and not described and (particled or self._is_name_word(text, items, at + 1))

    def _is_somebody(self, text: str, items: list[Item], at: int, named: Container[str]) -> bool:
        """Whether a surname that is a club, a town or a people too is a person here."""
        item, before = items[at], items[at - 1]
        beside = at > 0 and text[before.end : item.start] == " "
        if self.parts.is_definite(items, at) or (beside and text[before.start].isupper() and not opens(items, at - 1)):
            return False
        if all(entry.any_case for entry in item.names):  # "ha scelto Italiano": the adjective has no capital
            is_subject = at + 1 < len(items) and items[at + 1].key in self.language.words["name_followers"]
            is_known = is_subject and self.parts.is_well_known(text[item.start : item.end])
            return (is_known or not opens(items, at)) and not self.parts.nouns
        if beside and self.joined and before.key in self.language.words["position_nouns"]:
            return item.kind is not ItemKind.DEMONYM  # "o goleiro Santos": where a club would have an article
        role = self.language.preposition_roles.get(before.key) if beside else None
        behind = [other.key for other in items[at + 1 : at + 3]]
        described = behind[:1] == [","] and behind[-1] in self.language.words["position_nouns"]
        if described and self.joined and beside and role != "of":  # "vuole Zamora, centrocampista del Lecce"
            return item.kind is not ItemKind.DEMONYM
        if item.kind is not ItemKind.CITY or role not in (None, "for", "about", "agent"):  # "oferta por"
            return False
        bearers = self.parts.by_surname(text[item.start : item.end])
        if len(bearers) == 1 and bearers[0].shipped and item.value not in named:
            return True  # "chiude per Lucca": the text has no club of that town
        return any(spell.club_id in named for person in bearers for spell in person.spells)

    def _is_meant(self, text: str, items: list[Item], at: int, named: Collection[str]) -> bool:
        """Whether a club is meant by its name: not in "según Depor", "Neymar Junior" or "Central de 24 años"."""
        item, name = items[at], items[at].value
        written = text[item.start : item.end].lower()
        if self._is_cited(items, at):
            return False
        if self.joined and written in self.words["commonplace"] and self.parts.by_surname(written):
            return self.parts.is_definite(items, at)  # "o Leão" is a club, "Leão" a man
        if written not in self.words["homely"] or not isinstance(name, ClubName) or name.club is None:
            return True
        last = items[at - 1]
        follows = at > 0 and item.start - last.end == 1 and text[last.start].isupper()
        if (follows and not (opens(items, at - 1) and last.key in self.vocabulary)) or _GOES_ON.match(text, item.end):
            return False
        if opens(items, at) and written in self.language.words["position_nouns"]:
            return name.key in named
        home, market = name.club.country.lower(), self.words["spanish_america"]
        near = market if home in market else {home}
        return not named or any(self.register.clubs[id_].country.lower() in near for id_ in named)

    def _is_cited(self, items: list[Item], at: int) -> bool:
        """Whether a name that the language has for an outlet too stands in quotes, or where a source would."""
        item, words = items[at], self.language.words
        if not any(entry.kind is NameKind.OUTLET and entry.language == self.language.code for entry in item.names):
            return False
        before = {other.key for other in items[max(at - 2, 0) : at]}
        return not before.isdisjoint(words["outlet_nouns"] | words.get("before_outlets", frozenset()) | QUOTES)
