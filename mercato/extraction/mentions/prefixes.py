"""Surnames with something before them that is taken for a word of its own: "De Frutos", "Salem al-Dawsari"."""

import re
from collections.abc import Sequence

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.tokens import one_of
from mercato.extraction.grammar.word_lists import is_korean_given_name, last_names, name_words, towns
from mercato.extraction.mentions.names import PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import NameKind
from mercato.register.index import fold_name

_LAST = r"(?P<last>[A-ZÀ-Þ][^\W\d_]{2,20})(?![\w-])"
_FIRST = r"(?P<first>[A-ZÀ-Þ][^\W\d_]{1,20})"
_BEHIND_GIVEN_NAME = re.compile(rf"\b{_FIRST} (?P<prefix>{one_of(name_words()['prefixes'])}){_LAST}")
_BEHIND_NICKNAME = re.compile(rf"['\"‘“«]{_FIRST}['\"’”»] {_LAST}")
_BEHIND_PARTICLE = re.compile(rf"\b(?P<first>{one_of(name_words()['lone_prefixes'])}) {_LAST}")
_PARTICLE = one_of(form for word in name_words()["particles"] if len(word) > 1 for form in (word, word.title()))
_AROUND_PARTICLES = re.compile(rf"\b{_FIRST} (?P<particles>(?:(?:{_PARTICLE}) ){{1,2}}){_LAST}")
_ELIDED = re.compile(rf"\b(?:{one_of(name_words()['elided_prefixes'])})['’]{_LAST}")
_FAMILIES = one_of(map(str.title, name_words()["korean_families"]))
_BEHIND_FAMILY = re.compile(rf"\b(?:{_FAMILIES}) (?P<given>[A-Z][a-z]{{1,5}}(?:-\w| [A-Z])[a-z]{{1,5}})(?![\w-])")


def with_prefixes(text: str, items: list[Item], parts: WordParts) -> list[Item]:
    """The items of a sentence, with one for each such name."""
    if not items:
        return items
    sentence = text, items[0].start, items[-1].end
    for found in _BEHIND_GIVEN_NAME.finditer(*sentence):
        is_preposition = found["prefix"].strip() in parts.language.preposition_roles
        is_given = parts.is_given_name(found["first"]) and found["first"].lower() not in parts.language.articles
        if not is_preposition and (is_given or _is_person(items, found.start())):  # not "El St. Pauli"
            _join(items, found, found[0], parts)
    for found in _AROUND_PARTICLES.finditer(*sentence):
        if _is_full_name(items, found, parts):
            _join(items, found, found[0], parts)
    for found in _BEHIND_NICKNAME.finditer(*sentence):
        is_other = parts.register.index.lookup(found["first"]) or parts.is_word(found["first"])
        if not (parts.nouns or is_other) and (
            parts.is_surname(found["last"]) or _is_person(items, found.start("last"))
        ):
            _join(items, found, f"{found['first']} {found['last']}", parts)
    for found in _BEHIND_PARTICLE.finditer(*sentence):
        if _is_particle(items, found, parts):
            _join(items, found, found[0], parts)
    for found in _ELIDED.finditer(*sentence):
        if _is_person(items, found.start("last")):
            _join(items, found, found[0], parts)
    for found in _BEHIND_FAMILY.finditer(*sentence):
        # In a headline with every word in capitals the syllables may be words: "Is Son So Young?"
        if is_korean_given_name(found["given"]) and not all(map(parts.is_word, found["given"].split())):
            _join(items, found, found[0], parts)
    return items


def with_surnames_again(text: str, rows: Sequence[Sentence], parts: WordParts) -> None:
    """ "Van Essen" is the Rik van Essen of the text, also where it opens a sentence and could be "from Essen"."""
    names = {item.value.name.lower() for row in rows for item in row.items if isinstance(item.value, PersonName)}
    surnames = {surname for name in names for surname in (name, name.partition(" ")[2]) if " " in surname}
    for row in rows if surnames else ():
        for found in _BEHIND_PARTICLE.finditer(text, row.start, row.end):
            if found[0].lower() in surnames:
                _join(row.items, found, found[0], parts)


def _is_full_name(items: list[Item], found: re.Match[str], parts: WordParts) -> bool:
    """ "Marvin De Lima": a first name, and particles that by their capital or their language are no preposition."""
    first, last = (_item_at(items, found.start(group)) for group in ("first", "last"))
    if first is None or last is None or first.kind is not ItemKind.PERSON:
        return False
    words, language = found["particles"].split(), parts.language
    goes_by_it = bool(parts.by_surname(found["first"])) or fold_name(found["first"]) in last_names()  # "Jorge van Gent"
    if not parts.is_given_name(found["first"]):
        return words[0].istitle() and not goes_by_it and last.kind is not ItemKind.PERSON
    own = (language.preposition_roles, language.articles, parts.joined, language.lexicon.vocabulary)
    if words[0].istitle() or not all(any(word in some for some in own) for word in words):
        return True
    is_whence = len(words) == 1 and words[0] in language.words.get("before_town_surnames", ())
    goes_by_it = goes_by_it or parts.is_surname_in(found.string, found.start(), len(found["first"]))
    return is_whence and not goes_by_it and _is_home_town(last, found["last"], parts)


def _is_home_town(item: Item, written: str, parts: WordParts) -> bool:
    """Whether a name is that of a town in one of the countries from which such surnames come."""
    clubs = (parts.register.clubs[entry.id] for entry in item.names if entry.kind in (NameKind.CITY, NameKind.CLUB))
    countries = {club.country.lower() for club in clubs}
    is_town = written in towns(parts.language.code) or item.may_be_town
    return is_town and (not countries or not countries.isdisjoint(name_words()["surname_countries"]))


def _is_particle(items: list[Item], found: re.Match[str], parts: WordParts) -> bool:
    """Inside a sentence a preposition has no capital. At its start a step must follow: "De Frutos ficha"."""
    at = next((at for at, item in enumerate(items) if item.start == found.start()), None)
    if at is None or items[at].kind is not ItemKind.WORD or found["last"].lower() in name_words()["club"]:
        return False
    if any(item.kind is ItemKind.GROUND and found.start() < item.end <= found.end() for item in items):
        return False
    if at > 0 and items[at - 1].key == ",":
        return True
    if at > 0 and items[at - 1].kind is not ItemKind.MARK:
        before = items[at - 1]
        has_own_capital = before.kind is ItemKind.CLUB or parts.is_noun(before.key)  # "dat Ajax Van Rooij wil"
        return found.string[before.start].islower() or (has_own_capital and _is_person(items, found.start("last")))
    if _is_preposition(found, parts):
        return False
    behind = next((at for at, item in enumerate(items) if item.start == found.end() + 1), None)
    is_before_step = behind is not None and parts.opens_step([item.key for item in items], behind)
    # "De la Torre": the noun would have no capital.
    is_word = any(item.start == found.start("last") and item.kind is ItemKind.WORD for item in items)
    is_foreign = found["first"].split()[0].lower() not in parts.language.lexicon.vocabulary
    is_borne = is_word and (is_foreign or fold_name(found["last"]) in last_names())
    return is_before_step and (is_borne or _is_person(items, found.start("last")))


def _is_preposition(found: re.Match[str], parts: WordParts) -> bool:
    """ "Van Brobbey neemt Ajax afscheid": the verb stands second anyway, and the man is known without the particle."""
    language = parts.language
    if "verb_brackets" not in language.words["switches"] or found["first"].lower() not in language.preposition_roles:
        return False
    return parts.is_well_known(found["last"]) and not parts.by_last_names(found[0])


def _item_at(items: list[Item], start: int) -> Item | None:
    return next((item for item in items if item.start == start), None)


def _is_person(items: list[Item], start: int) -> bool:
    return any(item.start == start and item.kind is ItemKind.PERSON for item in items)


def _join(items: list[Item], found: re.Match[str], name: str, parts: WordParts) -> None:
    """Makes one person of the items in these words, unless they are one already or a name goes on beyond them."""
    inside = [at for at, item in enumerate(items) if item.start < found.end() and found.start() < item.end]
    if len(inside) > 1 and (items[inside[0]].start, items[inside[-1]].end) == found.span():
        person = PersonName(name, parts.register.people_called(name) or parts.by_last_names(name))
        items[inside[0] : inside[-1] + 1] = [Item(ItemKind.PERSON, *found.span(), KEYS[ItemKind.PERSON], value=person)]
