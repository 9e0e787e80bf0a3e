"""Small words beside names: a part of a surname ("van Dijk", "da Costa"), or the language's own word between two."""

from mercato.extraction.grammar.items import Item
from mercato.extraction.grammar.word_lists import last_names, name_words
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register.index import fold_name


class Particles:
    """Those that names have in one language, as `words`."""

    def __init__(self, parts: WordParts) -> None:
        self._openers = parts.language.words.get("surname_openers", frozenset())
        self.words = (name_words()["particles"] | self._openers) - parts.language.words["conjunctions"]
        self._parts, self._language = parts, parts.language
        self._have_capitals = "capitalised_particles" in parts.language.words["switches"]

    def lead_to_surname(self, text: str, items: list[Item], at: int) -> bool:
        """ "Matteo Di Piazza", "Konrad de la Fuente": behind a first name and its particles any word is a surname."""
        before = text[items[max(at - 3, 0)].start : items[at].start].split()
        particles = 0
        while before and before[-1].lower() in self.words:
            word = before.pop()
            particles += 1 + (word.istitle() or word in self._openers)  # any other alone is a preposition
        return particles > 1 and bool(before) and before[-1].istitle() and self._parts.is_given_name(before[-1])

    def is_own_word(self, text: str, items: list[Item], at: int, *, behind_full_name: bool) -> bool:
        """Whether one that has a word on either side is the language's preposition or article, and parts the two.

        An article is a particle only behind another ("van der", "de la"), or as one of the `surname_openers`.
        """
        before, word, behind = items[at - 1 : at + 2]
        role, is_given = self._language.preposition_roles.get(word.key), self._parts.is_given_name(before.key)
        if self._parts.nouns and role and not is_given:
            return True  # "Markus von Ahlen", but "nach Ansicht von Markus Ahlen"
        if not text[word.start].islower() or before.key in self.words:
            return False
        if word.key in self._openers:  # "Jan de Wit", but "dat Tom Harkin de Pitmen verlaat"
            return not is_given and (behind_full_name or self._parts.is_surname(before.key))
        if word.key in self._language.articles or role == "goal":
            return True
        if self._have_capitals and role and not is_given and self._parts.is_well_known(text[before.start : before.end]):
            return True  # "Raspadori da Carnevali"
        if word.key not in self._parts.joined or is_given:
            return False
        if behind_full_name:  # "Marco Scarpa del Savoia"
            return fold_name(behind.key) not in last_names()
        return self._have_capitals  # "Scarpa del Savoia"
