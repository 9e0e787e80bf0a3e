"""Names that no register knows, found by their shape: capitalised words, handles, initials."""

import re

from mercato.extraction.grammar.items import KEYS, NATIONS, NO_NAME, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.word_lists import club_words, last_names, name_words
from mercato.extraction.mentions.capitals import is_title_case
from mercato.extraction.mentions.club_edges import club_end, opens_club
from mercato.extraction.mentions.name_company import (
    has_price,
    is_introduced,
    is_of_somebody,
    is_staff_or_agency,
    opens_as_several,
    stands_like_a_club,
)
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.particles import Particles
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import Club, Register
from mercato.register.index import fold_name


class NameShapes:
    """Finds the unknown names of a sentence in one language."""

    def __init__(self, register: Register, language: Language) -> None:
        self.register = register
        self.language = language
        self.words = name_words()
        self.parts = WordParts(register, language)
        self.joined = self.parts.joined
        self._small_words = Particles(self.parts)
        self.particles = self._small_words.words
        # By the identity of a name's entries, which live as long as the index.
        self._sure: dict[int, tuple[str, ...]] = {}
        self.known_first = language.lexicon.first_words
        self.places = language.words.get("site_words", frozenset())
        self.suffixes = language.words.get("club_suffixes", frozenset())
        self.capitals = language.words.get("capital_words", frozenset())
        self._place_endings = tuple(language.words.get("place_endings", ()))
        self.vocabulary = language.word_keys.vocabulary
        self.titles: frozenset[str] = (
            language.words.get("subject_heads", frozenset()) if self.parts.nouns else frozenset()
        )

    def _join_unknown(self, text: str, row: Sentence) -> list[Item]:
        items, suffixes = row.items, self.suffixes
        shouting = is_title_case(text, items, self.parts)
        out: list[Item] = []
        at, count = 0, len(items)
        while at < count:
            item = items[at]
            kind = item.kind
            if out and out[-1].kind is ItemKind.CLUB and (end := club_end(text, items, at, out[-1], suffixes)) > at:
                out[-1].end = items[end - 1].end
                at = end
                continue
            if kind is ItemKind.CLUB and out and opens_club(out[-1], item, suffixes):
                item.start = out.pop().start
            if kind in _SETTLED or (kind is ItemKind.WORD and not text[item.start].isupper()):
                out.append(item)
                at += 1
                continue
            if kind is ItemKind.NAME and item.key[0] in "@#":
                out.append(self._handle(items[at]))
                at += 1
                continue
            end = self._run_end(text, items, at) if not shouting else at
            noun = self.parts.nouns and end > at and not self._is_name(text, items, at, end)
            if noun or self._stands_before_name(text, items, at, end):
                out.append(item)
                at += 1
                continue
            if end > at:
                joined = self._named(text, items, at, end, bool(out))
                if joined is not None:
                    out.extend(self._with_ending(joined, text))
                    at = end
                    continue
                if end - at > 1:  # the name of a group or a prize: none of its words names a person
                    for part in items[at:end]:
                        if part.kind is ItemKind.PERSON:
                            part.kind, part.key = ItemKind.WORD, text[part.start : part.end].lower()
                    out.extend(items[at:end])
                    at = end
                    continue
            out.append(items[at])
            at += 1
        return out

    def may_be_clubs(self, text: str, items: list[Item]) -> list[Item]:
        """Unknown names that nothing shows to be a person's ("joins Chorley", "o Leça"), for the learned step."""
        found = []
        for at, item in enumerate(items):
            if item.is_anaphor or is_of_somebody(text, items, at, self.language) or has_price(text, items, at):
                continue
            if isinstance(item.value, PersonName) and not item.value.people:
                first, *rest = item.value.name.split()
                if rest and opens(items, at) and first.lower() in self.language.articles:  # "El Arenteiro"
                    found.append(Item(item.kind, item.start + len(first) + 1, item.end, item.key))
                elif not self.parts.is_given_name(first):
                    found.append(item)
            elif item.kind is ItemKind.WORD and item.key not in self.vocabulary and self._is_name_word(text, items, at):
                found += [item] if stands_like_a_club(text, items, at, self.parts) else []
        found = [item for item in found if text[item.start : item.end].lower() not in self.words["platforms"]]
        return [item for item in found if not is_staff_or_agency(text, item, self.language)]

    def _handle(self, item: Item) -> Item:
        found = self.register.by_handle.get(item.key[1:])
        if isinstance(found, Club):
            item.become(ItemKind.CLUB, ClubName(found.name, found))
        elif found is not None or item.key[0] == "@":
            item.become(ItemKind.OUTLET, found)
        else:
            item.kind = ItemKind.WORD
        return item

    def _is_name_word(self, text: str, items: list[Item], at: int) -> bool:
        """Whether the item is a capitalised word that is no common word of the language."""
        item = items[at]
        is_word = item.kind is ItemKind.WORD and item.value is not NO_NAME
        if not is_word or not text[item.start].isupper() or item.key.endswith(self._place_endings):
            return False
        if self._is_of_full_name(text, items, at) or self._small_words.lead_to_surname(text, items, at):
            return True
        if item.key in self.particles and self._opens_surname(text, items, at):
            return True
        follow = items[at + 1] if item.key in self.words["articles"] and at + 1 < len(items) else None
        if follow is not None and (follow.kind is ItemKind.CLUB or follow.key in self.parts.nicknames):
            return False  # "Les Gones" in English
        if item.key in self.capitals or self.parts.is_noun(item.key) or item.key in self.parts.nicknames:
            return False
        known = item.key in self.known_first and not self.parts.is_verb(item.key)
        capital_anyway = self.parts.nouns or opens(items, at)
        titled = "title_case" in self.language.words["switches"]
        if known and not (capital_anyway or titled) and text[item.start : item.end].istitle():
            alone = not text[item.end + 1 : item.end + 2].isupper()
            return alone and fold_name(item.key) in last_names()  # "sogna Messi": the verb would have no capital
        if known or not capital_anyway:
            return not known
        return not (self.parts.is_mere_word(item.key) or self.parts.is_compound_word(text[item.start : item.end]))

    def _opens_surname(self, text: str, items: list[Item], at: int) -> bool:
        """ "Lo Celso": a particle and a surname. At a sentence's start it must be foreign, or the name known."""
        item, last = items[at], items[min(at + 1, len(items) - 1)]
        if last.start - item.end != 1 or not text[last.start].isupper():
            return False
        if not opens(items, at):
            return self.parts.is_surname(last.key)
        is_foreign = item.key not in self.language.lexicon.vocabulary and self.parts.is_surname(last.key)
        return is_foreign or bool(self.parts.by_last_names(text[item.start : last.end]))

    def _is_of_full_name(self, text: str, items: list[Item], at: int) -> bool:
        """ "Kevin Volland": a first name that people in football have, and a word with a capital right behind it."""
        return self._opens_full_name(text, items, at) or (at > 0 and self._opens_full_name(text, items, at - 1))

    def _opens_full_name(self, text: str, items: list[Item], at: int) -> bool:
        if at + 1 >= len(items):
            return False
        first, last = items[at], items[at + 1]
        if first.kind is not ItemKind.WORD or last.kind is not ItemKind.WORD or last.start - first.end != 1:
            return False
        if not (text[first.start].isupper() and text[last.start].isupper()):
            return False
        if first.key in self.language.articles and self.parts.is_mere_word(last.key):
            return False  # "El Consejo"
        if first.key in self.language.words.get("opening_prepositions", ()) and opens(items, at):
            return False  # "Per Gomez nessuna offerta", "Según Orgullo Biri"
        words = first.key in self.vocabulary and (opens(items, at) or fold_name(last.key) not in last_names())
        if last.key in self.vocabulary and (self.parts.nouns or words):
            word = text[last.start : last.end].lower()  # "Tim Sommer"; "Nick Baumeister", which was read by its head
            compound = word != last.key and word.isalpha() and word not in self.parts.common
            borne = self.parts.nouns and (compound or fold_name(word) in last_names())
            return self.parts.is_given_name(first.key) and (borne or is_introduced(text, items, at + 1))
        return self.parts.is_given_name(text[first.start : first.end])

    def _run_end(self, text: str, items: list[Item], at: int) -> int:
        """The end of the run of name words that begins at `at`; `at` where none does."""
        end, count = at, len(items)
        strong = False
        while end < count:
            item = items[end]
            gap = text[items[end - 1].end : item.start] if end > at else ""
            compound = gap == "-" and self.parts.nouns and items[at].kind is ItemKind.PERSON  # "Ronaldo-Debatte"
            # Behind a first name a hashtag is the surname; behind a whole name it only tags the post: "#EFC".
            is_tag = gap == " #" and item.kind is ItemKind.CLUB and not self.parts.is_given_name(items[end - 1].key)
            if compound or is_tag or gap not in (" ", "-", "", " #"):
                break
            if self._is_name_word(text, items, end):
                strong = True
                end += 1
            elif (end == at + 1 and self._is_surname(text, items, end)) or (
                (item.kind is ItemKind.PERSON and " " not in text[item.start : item.end])
                or self._may_be_given_name(text, items, end)
                or (
                    end > at
                    and strong
                    and item.kind in (ItemKind.CLUB, ItemKind.CITY, ItemKind.COUNTRY)
                    and " " not in text[item.start : item.end]
                    and not opens(items, at)
                    and not (self.parts.nouns and self._is_whole(text, items, at, end))
                )
                or (end > at and self._is_particle(text, items, end))
            ):
                end += 1
            else:
                break
        while end > at and items[end - 1].key in self.particles and items[end - 1].kind is ItemKind.WORD:
            end -= 1
        # "Pepe Bordalas": each word is somebody's whole name.
        strong = strong or (end - at == 2 and self.parts.is_given_name(text[items[at].start : items[at].end]))
        return end if strong else at

    def _is_whole(self, text: str, items: list[Item], at: int, end: int) -> bool:
        """ "weil Hollbeck Mainz verlässt": where the verb comes last, a club may stand right behind somebody's name."""
        first, parts = items[at], self.parts
        known = parts.is_surname(first.key) or parts.is_surname_in(text, first.start, first.end - first.start)
        return known or (end > at + 1 and self._opens_full_name(text, items, at))

    def _is_particle(self, text: str, items: list[Item], at: int) -> bool:
        """A small word inside a name."""
        if items[at].key not in self.particles or at + 1 >= len(items):
            return False
        behind_full_name = at > 1 and self._opens_full_name(text, items, at - 2)
        if self._small_words.is_own_word(text, items, at, behind_full_name=behind_full_name):
            return False
        return self._is_name_word(text, items, at + 1) or items[at + 1].key in self.particles

    def _stands_before_name(self, text: str, items: list[Item], at: int, end: int) -> bool:
        """ "Rimpiazzerà Lucas Martinez": a word that has its capital anyway, and a whole name behind it.

        So has what an article stands before: "le Madrilène Hugo Marchal".
        """
        key, takes_article = items[at].key, "articles_before_names" in self.language.words["switches"]
        is_of_club = key in club_words()["town_prefixes"] or key.upper() in club_words()["letters"]
        describes = not (takes_article or is_of_club) and self.parts.is_definite(items, at)
        if end - at <= 2 or not (self.parts.nouns or opens(items, at) or describes):
            return False
        asks = items[-1].key == "?" and key in self.language.words.get("question_openers", ())  # "Will Tom Harkin go?"
        return (asks or not self.parts.is_given_name(key)) and self._opens_full_name(text, items, at + 1)

    def _is_surname(self, text: str, items: list[Item], at: int) -> bool:
        """ "João Pereira": a town, club, ground or month behind a first name that people in the register have."""
        item, first = items[at], items[at - 1]
        written = text[item.start : item.end]
        if item.kind is ItemKind.DATE and not written.istitle():
            return False
        as_nation = item.kind in NATIONS and written.istitle() and fold_name(written) in last_names()  # "Ada Russo"
        is_namesake = (item.kind in _NAMESAKES or as_nation) and " " not in written
        if not (is_namesake and self.parts.is_given_name(text[first.start : first.end])):
            return False
        return first.kind is ItemKind.WORD or (first.kind is ItemKind.PERSON and fold_name(written) in last_names())

    def _is_name(self, text: str, items: list[Item], at: int, end: int) -> bool:
        """Whether words with a capital are a name, where every noun has one."""
        before = items[at - 1] if at else None
        if before is not None and before.key in self.titles and items[at].start - before.end <= 1:
            return True
        first, last = (text[i.start : i.end] for i in (items[at], items[end - 1]))
        if self.parts.is_surname(last) or self.parts.is_double(last) or (end - at > 1 and not opens(items, at)):
            return True
        if end - at > 1:
            follow = items[end].key if end < len(items) else ""
            told = follow in self.language.words["name_followers"] or follow in self.language.verbs.finite
            told = told or is_introduced(text, items, end - 1)
            return told or self.parts.is_given_name(first) or self.parts.is_borne(last)
        return self.parts.is_borne(last) or self.parts.is_given_name(last)

    def _with_ending(self, item: Item, text: str) -> list[Item]:
        """The item, with a mark behind it where its name stands in the genitive."""
        name = item.value
        if not isinstance(name, PersonName) or not self.parts.applies:
            return [item]
        stem = self.parts.own_person(name.name, text, item.end)
        if stem is None:
            return [item]
        item.end -= len(name.name) - len(stem)
        item.value = PersonName(stem, self.parts.by_surname(stem) if " " not in stem else name.people)
        return [item, Item(ItemKind.MARK, item.end, item.end + 1, "'s")]

    def _may_be_given_name(self, text: str, items: list[Item], at: int) -> bool:
        """ "striker Will Keane", "Rui Vitória": a word of the language that is a first name, with a name behind it."""
        item = items[at]
        if item.kind is not ItemKind.WORD or not text[item.start].isupper() or not 0 < at < len(items) - 1:
            return False
        if (
            text[item.end : items[at + 1].start] != " "
            or item.key in self.capitals
            or item.key in self.words["articles"]
        ):
            return False
        if item.key in self.words["given_names"]:
            return self._is_name_word(text, items, at + 1)
        inside = not (self.parts.nouns or opens(items, at)) and self.parts.is_given_name(item.key)
        return inside and (self._is_surname(text, items, at + 1) or self._is_particle(text, items, at + 1))

    def _named(self, text: str, items: list[Item], at: int, end: int, inside: bool) -> Item | None:
        """The run as one item: a club, an outlet, a person or nothing of ours."""
        start, stop = items[at].start, items[end - 1].end
        several = end == 1 and opens_as_several(text, items, self.parts)
        if end - at == 1 and not several:
            if items[at].kind is not ItemKind.WORD or self._names_no_person(items, at):
                return None
            if not inside and not self._opens_as_subject(text, items, end):
                return None
        name = " ".join(text[start:stop].replace("#", "").split())
        if end - at == 1 and (several or self._describes_player(text, items, end)):
            return Item(ItemKind.CLUB, start, stop, KEYS[ItemKind.CLUB], value=ClubName(name))
        if len(items[end - 1].key) == 1 and text[stop : stop + 1] != ".":
            return None  # "Q&A"
        words = {word.lower() for word in name.replace("-", " ").split()}
        if end - at > 1 and self.parts.is_given_name(text[start : items[at].end]):
            words -= self.words["surnames"] - {items[at].key}
            words -= self.words["given_names"] & {items[at].key}  # "Alexandra López" is not of Crewe
        if _SURNAME_FIRST.fullmatch(name):
            words -= self.words["surnames"]
        opened = name.lower().startswith(tuple(self.words["particles"] & self.words["club"]))
        if not opened or (items[at].key in self.particles and self.parts.is_surname(items[end - 1].key)):
            words -= self.words["particles"]  # "Al-Fateh" is a club; "Ameen Al-Dakhil" and "Al Musrati" are not
        if words & self.words["organisation"]:
            return None
        if words & self.words["club"] and end - at > 1:
            return Item(ItemKind.CLUB, start, stop, KEYS[ItemKind.CLUB], value=ClubName(name))
        if words & self.words["outlet"]:
            return Item(ItemKind.OUTLET, start, stop, KEYS[ItemKind.OUTLET])
        full = end - at == 2 and self._opens_full_name(text, items, at)
        if name.isupper() and len(name) > 3 and (full or self.parts.is_surname(name)):
            name = name.title()  # an item of a live blog, "RANOCCHIA, FIRMATO", or a tabloid's first words
        if len(name) < 3 or (name.isupper() and (len(name) > 3 or "." in name or name.lower() in self.parts.common)):
            return None
        people = self.parts.by_surname(name) if end - at == 1 else self.register.people_called(name)
        if not people and end - at > 1:
            people = self.parts.by_last_names(name)
        return Item(ItemKind.PERSON, start, stop, KEYS[ItemKind.PERSON], value=PersonName(name, people))

    def _describes_player(self, text: str, items: list[Item], at: int) -> bool:
        """ "Bohemians full-back Fiachra Mulqueeny": a position and a name behind a lone name make it a club's."""
        if at + 1 >= len(items) or items[at].key not in self.language.words.get("position_nouns", frozenset()):
            return False
        return self._is_name_word(text, items, at + 1) or items[at + 1].kind is ItemKind.PERSON

    def _names_no_person(self, items: list[Item], at: int) -> bool:
        """A lone capitalised word after an article ("the Magpies") or a word of place ("at Caselle")."""
        if items[at].key in club_words()["endings"]:
            return True
        before = items[at - 1].key if at else ""
        apart = at > 0 and items[at].start - items[at - 1].end > 1  # a word that no table has stands between
        bare = before in self.language.preposition_roles and before not in self.joined
        is_star = apart and self.parts.is_well_known(items[at].key)  # though it is a plain word too: "d'oro Messi"
        if is_star or ((apart or bare) and self.parts.is_surname(items[at].key)):
            return False  # "il chiacchierato Nkoulou", "oferta por Marinho"
        if before in self.joined and not self.parts.is_borne(items[at].key):
            return True  # "sul Bosforo": nobody has an article in front of his name
        if at > 1 and items[at - 2].key in self.places and self.language.preposition_roles.get(before) == "of":
            return True  # "le natif de Bondy"
        if before in self.places:
            key = items[at].key  # "de olho em André", "si pensa a Gaaei dell'Ajax"
            after = items[at + 1 : at + 3]
            owned = [self.language.preposition_roles.get(i.key, i.kind) for i in after] == ["of", ItemKind.CLUB]
            return not (owned or self.parts.is_given_name(key) or self.parts.is_surname(key))
        return before in self.language.articles

    def _opens_as_subject(self, text: str, items: list[Item], at: int) -> bool:
        """Whether what follows a lone capitalised word at a sentence's start shows it to be a name."""
        if at >= len(items):
            return False
        follow = items[at].key
        first = items[at - 1]
        word = text[first.start : first.end]
        known = self.parts.is_well_known(word) or self.parts.is_given_name(word) or self.parts.is_surname(word)
        if (known or (self.parts.applies and self.parts.is_double(word))) and first.key not in self.vocabulary:
            return True
        if not self.parts.is_borne(word):
            return follow == "'s" or follow in self.language.words["name_followers"]
        return follow == "'s" or follow in self.language.words["be"] or follow in self.language.words["have"] or (
            follow in self.language.words["name_followers"]
        )  # fmt: skip


def opens(items: list[Item], at: int) -> bool:
    """Whether an item begins a sentence, a quote or a bracket, and so has its capital anyway."""
    return at == 0 or items[at - 1].key in OPENING_MARKS


_SURNAME_FIRST = re.compile(r"\w+ [A-Z][a-z]{1,5}-[A-Za-z][a-z]{1,5}")  # as in Korea: "Park Ji-hwan"
_NAMESAKES = frozenset({ItemKind.CITY, ItemKind.CLUB, ItemKind.GROUND, ItemKind.DATE})
_SETTLED = frozenset(
    {ItemKind.MARK, ItemKind.NUMBER, ItemKind.MONEY, ItemKind.AGE, ItemKind.DATE, ItemKind.LENGTH, ItemKind.OUTLET}
)
OPENING_MARKS = frozenset({"¿", "¡", "«", "“", '"', "‘", ":", "-", "–", "—", "•", "(", "…", "?", "!", "."})
