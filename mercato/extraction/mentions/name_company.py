"""Words that nothing but their company shows to be names: "Tesche, Guerrero und Drobny", "Lafita (Zaragoza)"."""

import re

from mercato.extraction.grammar.items import NO_NAME, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.names import PersonName
from mercato.extraction.mentions.word_parts import WordParts

_AGE = re.compile(r" \((?:1[5-9]|[23]\d)[),/]")
_HYPHENED = re.compile(r"-\w+ ")
_REACH = 25  # characters of the longest words for a post
_SHORTEST = 3  # letters


def name_by_company(text: str, items: list[Item], parts: WordParts) -> None:
    """Makes a person of each unknown word with a capital that is listed with one, or has an age or a club behind it."""
    places = [at for at, item in enumerate(items) if item.kind is ItemKind.WORD and is_strange(text, item, parts)]
    joints = parts.language.words["conjunctions"] | {","}
    for at in (*places, *reversed(places)):  # a list is known by any of its names
        item = items[at]
        beside = (other for other in items[max(at - 2, 0) : at + 3] if other.kind is ItemKind.PERSON)
        listed = any(text[min(item.end, o.end) : max(item.start, o.start)].strip() in joints for o in beside)
        if item.kind is ItemKind.WORD and ((listed and _may_open(items, at)) or is_introduced(text, items, at)):
            item.become(ItemKind.PERSON, PersonName(text[item.start : item.end]))


def is_introduced(text: str, items: list[Item], at: int) -> bool:
    """Whether a bracket with an age or a club follows an item."""
    end = items[at].end
    club = text[end : end + 2] == " (" and at + 2 < len(items) and items[at + 2].kind is ItemKind.CLUB
    return club or _AGE.match(text, end) is not None


def opens_as_several(text: str, items: list[Item], parts: WordParts) -> bool:
    """ "Hednesford have signed": a strange first word before a verb of several is a club; "Scouts" are just many."""
    words, first = parts.language.words, items[0]
    if len(items) == 1 or items[1].key not in words.get("plural", ()) or text[first.end : items[1].start] != " ":
        return False
    plural = first.key.endswith(tuple(words.get("plural_demonyms", ())))
    return first.kind is ItemKind.WORD and not plural and not parts.is_mere_word(first.key)


def opens_before_name(text: str, items: list[Item], at: int, parts: WordParts) -> bool:
    """ "Ulsterman Ben Marsh", "Sveinn Aron Marsh": a sentence's first word that belongs to the person behind it."""
    if at > 0 or len(items) < 2 or items[1].kind is not ItemKind.PERSON:
        return False
    return text[items[0].end : items[1].start] == " " and not items[0].key.endswith(parts.genitive)


def stands_like_a_club(text: str, items: list[Item], at: int, parts: WordParts) -> bool:
    """Whether a word with a capital follows an article or a preposition, or opens a sentence as a club's name can."""
    language = parts.language
    before = items[at - 1].key if at else None
    if before in language.articles or before in language.words.get("joined_articles", ()):
        return not parts.nouns
    placed = before in language.preposition_roles if at else "bare_clubs" in language.words["switches"]
    return placed and is_strange(text, items[at], parts) and not opens_before_name(text, items, at, parts)


def is_staff_or_agency(text: str, name: Item, language: Language) -> bool:
    """ "il presidente Zorzetto", "represented by Stellario", "the Wassermont agency"."""
    staff, agency = (any_of(language.words.get(words, frozenset())) for words in ("staff_nouns", "agency_words"))
    reach = text, max(name.start - _REACH, 0), name.start
    before = (*staff.finditer(*reach), *agency.finditer(*reach))
    return any(found.end() + 1 == name.start for found in before) or agency.match(text, name.end + 1) is not None


def is_strange(text: str, item: Item, parts: WordParts) -> bool:
    """Whether a word has a capital, and is none that the language is known to have."""
    if not text[item.start].isupper() or len(item.key) < _SHORTEST or text[item.end - 1].isupper():
        return False
    if item.value is NO_NAME:
        return False
    known = (parts.vocabulary, parts.language.words.get("capital_words", ()))
    return not (any(item.key in words for words in known) or parts.is_mere_word(item.key) or parts.is_noun(item.key))


def _may_open(items: list[Item], at: int) -> bool:
    """ "Truthfully, Kane is ...": the first word of a sentence needs a list of three, or an "and"."""
    return at > 0 or items[1].key != "," or (len(items) > 4 and items[4].kind is ItemKind.PERSON)


def has_price(text: str, items: list[Item], at: int) -> bool:
    """Whether a name stands behind a price, as only a player's does: "£8m-rated Harkin"."""
    price = next((item for item in items[max(at - 3, 0) : at] if item.kind is ItemKind.MONEY), None)
    return price is not None and _HYPHENED.fullmatch(text, price.end, items[at].start) is not None


def is_of_somebody(text: str, items: list[Item], at: int, language: Language) -> bool:
    """ "los de Simeone", "el de Utrera": an article with no noun means a team or a man, and the name is neither."""
    is_owned = at > 1 and language.preposition_roles.get(items[at - 1].key) == "of"
    if not is_owned or items[at - 2].key not in language.articles:
        return False
    return items[at - 1].start - items[at - 2].end == 1 and text[items[at - 1].start].islower()
