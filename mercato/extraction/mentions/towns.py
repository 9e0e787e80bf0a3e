"""Clubs that the register lacks and that go by the name of their town: "Desenzano, preso Rossi", "Chorley sign Smith".

Nothing in its shape tells such a name from a surname, so a gazetteer does; here it is judged whether a town is a club.
"""

from collections import Counter
from collections.abc import Sequence

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.designators import touches
from mercato.extraction.mentions.gazetteer import Gazetteer, Town
from mercato.extraction.mentions.initials import follows_initials
from mercato.extraction.mentions.name_company import is_of_somebody, is_staff_or_agency, is_strange
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts

_LEAD = 3  # sentences
_SHORTEST = 5  # letters; shorter ones are anybody's pet name, and a word in some language
_WORD = 12  # characters that hold any small word
_IN_NAMES = frozenset({ItemKind.PERSON, ItemKind.CITY, ItemKind.COUNTRY, ItemKind.OUTLET})


class Towns:
    """Finds them in one language."""

    def __init__(self, parts: WordParts) -> None:
        self._parts, self._words = parts, parts.language.words
        self._gazetteer = Gazetteer(parts)
        self._particles = name_words()["particles"] - parts.joined - self._words["conjunctions"]

    def name_clubs(self, text: str, rows: Sequence[Sentence]) -> list[Item]:
        """Makes a club of each town that the text uses as one and calls nobody by.

        Returns those that no article shows to be one; see `as_people`.
        """
        found = [(text[one.start : one.end], one) for row in rows for one in self._gazetteer.among(text, row.items)]
        if not found:
            return []
        sure = {name for name, one in found if self._has_article(one) or " " in name}
        # Far down an article it is mostly where somebody was born or once played, and would be taken for his club.
        reach, counts = rows[:_LEAD][-1].end, Counter(name for name, _ in found)
        told = {name for name, one in found if one.start < reach or counts[name] > 1 or self._is_among_clubs(one)}
        alone = [(name, one) for name, one in found if name in told and not self._is_inside(text, one)]
        clubs = {name for name, one in alone if self._is_club(text, name, one)}
        clubs -= {name for name, one in found if self._ends_a_name(text, one)}
        made = [(name, self._replace(text, one)) for name, one in reversed(alone) if name in clubs]
        return [item for name, item in made if name not in sure]

    def _has_article(self, town: Town) -> bool:
        """Whether the one before it tells a club from a person, as in Italian."""
        items, at, parts = town.items, town.first, self._parts
        if "bare_clubs" in self._words["switches"] or not parts.is_definite(items, at):
            return False
        return items[at].start - items[at - 1].end <= 1 and not self._is_place(town)

    def _is_place(self, town: Town) -> bool:
        """Whether the word before it says so: "in Chorley", but "interest in Chorley's striker"."""
        words = self._words
        second, first = (town.items[at].key if at >= 0 else "" for at in (town.first - 2, town.first - 1))
        # "Le milieu de Mulhouse" plays there; where clubs have an article, "el central de Utrera" was born there.
        is_owner = "bare_clubs" in words["switches"] and second in words["position_nouns"]
        is_owner = is_owner and self._parts.language.preposition_roles.get(first) == "of"
        is_governed = second in words.get("not_before_places", ())
        return first in words.get("before_places", ()) and not (is_owner or is_governed)

    def _is_club(self, text: str, name: str, town: Town) -> bool:
        """Whether it stands as a club's name does, and not as a place's or a person's: "al Fasano", but "a Fasano"."""
        items, at, parts = town.items, town.first, self._parts
        if is_staff_or_agency(text, items[at], parts.language):
            return False
        if self._gazetteer.is_adjective(name):  # else "Forlivese del 1991" is a man
            return parts.is_definite(items, at) or town.start == 0 or self._is_among_clubs(town)
        may_be_somebody = self._gazetteer.may_be_somebody(name)
        if self._has_article(town):
            return not (may_be_somebody and "articles_before_names" in self._words["switches"])
        if len(name) < _SHORTEST or may_be_somebody or is_of_somebody(text, items, at, parts.language):
            return False
        if town.end < items[town.last].end:
            return True
        if self._is_place(town) or self._follows_somebody(text, town):
            return False
        if parts.nouns:  # "im Bunde", "nach drei Siegen"
            return not (parts.is_definite(items, at) or (at > 0 and items[at - 1].kind is ItemKind.NUMBER))
        return "towns_as_surnames" not in self._words["switches"] or self._stands_apart(text, town)

    def _follows_somebody(self, text: str, town: Town) -> bool:
        """ "Boyé y Trigueros": whether it goes on with a list of people."""
        items, at = town.items, town.first
        if at < 2 or not (items[at - 1].key == "," or items[at - 1].key in self._words["conjunctions"]):
            return False
        other = items[at - 2]
        is_stranger = self._is_name(text, other) and not self._gazetteer.town_at(text, items, at - 2)
        return other.kind is ItemKind.PERSON or is_stranger

    def _stands_apart(self, text: str, town: Town) -> bool:
        """Whether it heads a line or is in a list, and so needs no article: "Fasano, preso", "tra Foggia e Fasano"."""
        items, at, prepositions = town.items, town.first, self._parts.language.preposition_roles
        if at > 0 and items[at - 1].key in prepositions:
            return False
        behind = text[town.end : town.end + _WORD].partition("\n")[0].split()[:1]
        if not behind or not behind[0][0].isalnum() or behind[0] in self._words["conjunctions"]:
            return True
        return self._is_among_clubs(town) or (at == 0 and behind[0] in prepositions)

    def _is_among_clubs(self, town: Town) -> bool:
        items, joints = town.items, self._words["conjunctions"] | {","}
        pairs = items[max(town.first - 2, 0) : town.first][::-1], items[town.last + 1 : town.last + 3]
        return any(len(pair) == 2 and pair[0].key in joints and pair[1].kind is ItemKind.CLUB for pair in pairs)

    def _ends_a_name(self, text: str, town: Town) -> bool:
        """ "Éverton Salles", "Martin van Geel": whether a first name stands before it, here or nearby."""
        items, at, parts = town.items, town.first, self._parts
        if at > 1 and items[at - 1].key in self._particles and touches(text, items, at):
            before = text[items[at - 2].start : items[at - 1].start]
            return before.istitle() and parts.is_given_name(before.split()[-1])
        return parts.is_surname_in(text, town.start, town.end - town.start)

    def _is_inside(self, text: str, town: Town) -> bool:
        """Whether it is a part of a longer name here: "Turbine Potsdam", "Chorley Guardian", "C.D. Teruel"."""
        if follows_initials(text, town.start):
            return True
        items, at, behind, words = town.items, town.first, town.last + 1, name_words()
        before = (text[one.start : one.end] for one in items[max(at - 2, 0) : at])
        if any(word[:1].isupper() and word.lower() in words["outlet"] for word in before):
            return True
        if at > 0 and text[items[at - 1].end : town.start] == " " and self._is_name(text, items[at - 1]):
            return True
        if at > 0 and touches(text, items, at) and self._is_particle(text, items, at - 1):
            return True
        behind += behind < len(items) and items[behind].key in self._particles
        if not (text[town.end : town.end + 1] == " " and touches(text, items, behind)):
            return False
        following = items[behind]
        is_named = following.kind in (ItemKind.CLUB, ItemKind.OUTLET) or following.key in words["outlet"]
        # Where nouns have no capital, any word with one goes on with the name: "Windsor Castle".
        is_named = is_named or (following.kind is ItemKind.WORD and not self._parts.nouns)
        is_named = is_named and behind == town.last + 1
        return text[following.start].isupper() and (is_named or self._is_name(text, following))

    def _is_particle(self, text: str, items: list[Item], at: int) -> bool:
        """ "Della Rocca", "D'Aversa": whether a small word has a capital, and not for opening a sentence."""
        key = items[at].key
        is_small = key in self._parts.joined or key in self._parts.language.articles or key.endswith("'")
        return is_small and text[items[at].start].isupper() and not opens(items, at)

    def _is_name(self, text: str, item: Item) -> bool:
        """Whether it is one word of some name."""
        written = text[item.start : item.end]
        if item.kind is ItemKind.WORD:
            return is_strange(text, item, self._parts) and not self._parts.is_compound_word(written)
        return item.kind in _IN_NAMES and " " not in written

    def _replace(self, text: str, town: Town) -> Item:
        """Puts a club in the place of a town's items; what is left of a word stays beside it."""
        items, start, end = town.items, town.start, town.end
        club = Item(ItemKind.CLUB, start, end, KEYS[ItemKind.CLUB], value=ClubName(text[start:end]))
        word, pieces = items[town.last], [club]
        if items[town.first].start < start:
            pieces[:0] = _word(text, word.start, start - 1), Item(ItemKind.MARK, start - 1, start, "-")
        elif end + 1 == word.end:
            pieces.append(Item(ItemKind.MARK, end, end + 1, "'s"))
        elif end < word.end and self._parts.nouns:
            pieces.append(Item(ItemKind.WORD, end + 1, word.end, self._parts.head(text[end + 1 : word.end].lower())))
        elif end < word.end:
            pieces += Item(ItemKind.MARK, end, end + 1, "-"), _word(text, end + 1, word.end)
        items[town.first : town.last + 1] = pieces
        return club


def as_people(unsure: Sequence[Item], rows: Sequence[Sentence], parts: WordParts) -> None:
    """ "Modica non torna al Messina": where a text on a club names nobody, it is about somebody called like a town."""
    others = {item.kind for row in rows for item in row.items if item not in unsure} if unsure else set()
    for item in unsure if ItemKind.CLUB in others and ItemKind.PERSON not in others else ():
        assert isinstance(item.value, ClubName)
        item.become(ItemKind.PERSON, PersonName(item.value.name, parts.by_surname(item.value.name)))


def _word(text: str, start: int, end: int) -> Item:
    return Item(ItemKind.WORD, start, end, text[start:end].lower())
