"""Names of people that were found in pieces, as one piece is a name by itself; and two that were found as one."""

import re

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.language import ANY
from mercato.extraction.grammar.word_lists import last_names
from mercato.extraction.mentions.likeness import likeness
from mercato.extraction.mentions.name_company import is_strange
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.names import PersonName
from mercato.extraction.mentions.prefixes import with_prefixes
from mercato.extraction.mentions.shared_words import complete_names
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import Journalist
from mercato.register.index import fold_name

_WORD = 20  # characters that hold a word of citing
_LIKE_SURNAMES = (ItemKind.DATE, ItemKind.DEMONYM, ItemKind.WORD)
_PLACES = (ItemKind.CLUB, ItemKind.CITY, ItemKind.COUNTRY)
_OF_ORIGIN = (ItemKind.CITY, ItemKind.COUNTRY, ItemKind.DEMONYM, ItemKind.GROUND)
_NICKNAME = r"(?:['\"‘“„«](?:[a-z]{2} )?[A-ZÀ-Þ][\w ]{1,20}['\"’”“»]|\((?P<short>[A-ZÀ-Þ][a-z]{2,12})\))"
_NICKNAMED = re.compile(rf"\b(?P<first>[A-ZÀ-Þ]\w{{1,20}}) {_NICKNAME} (?=[A-ZÀ-Þ])")
# What stands between a first name and the rest, by what that name was taken for: "Romano Schmid", "Nicolo' Zaniolo".
_BEHIND_GIVEN: dict[type, tuple[str, ...]] = {Journalist: (" ",), PersonName: ("' ", "’ ")}


def with_whole_names(text: str, items: list[Item], parts: WordParts) -> list[Item]:
    """The items of a sentence with the pieces of each name as one."""
    out: list[Item] = []
    items = with_prefixes(text, _around_nicknames(text, items, parts), parts)
    for at, item in enumerate(items):
        pieces = 2 if len(out) > 1 and out[-1].key in ("-", "'", "’") else 1
        ends_in_place = out and (_is_opening_name(text, out, item, parts) or _is_toponym(text, out, item, parts))
        if ends_in_place or (out and _goes_on(text, out[-pieces], item, parts)):
            name, item.start = item.value, out[-pieces].start
            people = name.people if isinstance(name, PersonName) and " " in name.name else ()
            item.become(ItemKind.PERSON, PersonName(" ".join(text[item.start : item.end].split()), people))
            del out[-pieces:]
        pair = _as_pair(text, item, parts)
        out += pair if pair and not _stands_as_one(text, items, at, parts) else [item]
    complete_names(text, out, parts)
    return out


def _is_opening_name(text: str, before: list[Item], second: Item, parts: WordParts) -> bool:
    """ "Kauã Santos leaves": a sentence's first word looks like a name, and people are called as the place behind it.

    Inside a sentence the first word's capital tells as much.
    """
    first = before[-1]
    if second.kind not in _PLACES or first.kind is not ItemKind.WORD or text[first.end : second.start] != " ":
        return False
    given, last = text[first.start : first.end], text[second.start : second.end]
    if not (opens(before, len(before) - 1) and given.isalpha() and is_strange(text, first, parts)):
        return False
    looks_given = not parts.is_surname(given) and likeness(parts.language.code).log_odds(given) > 0
    is_rubric = text.startswith((":", "!"), second.end)  # "Tchau Santos:"
    return fold_name(last) in last_names() and (parts.is_given_name(given) or (looks_given and not is_rubric))


def _is_toponym(text: str, before: list[Item], second: Item, parts: WordParts) -> bool:
    """ "Pedro Lima" is not Pedro. Not in English or German, which string nouns together: "Pedro Spain recall"."""
    first = before[-1]
    if second.kind not in _OF_ORIGIN or first.kind is not ItemKind.PERSON or parts.nouns or not parts.joined:
        return False
    if len(before) > 1 and opens(before, len(before) - 2) and before[-2].key in parts.language.preposition_roles:
        return False  # "Per Lautaro Milano è casa"
    is_beside = text[first.end : second.start] == " " and text[second.start : second.end].istitle()
    return is_beside and parts.is_given_name(text[first.start : first.end])


def _as_pair(text: str, item: Item, parts: WordParts) -> list[Item]:
    """ "lo scambio Frattesi-Cambiaso": two people, where affairs are called so and nobody has the two surnames."""
    name = item.value
    if not isinstance(name, PersonName) or name.people or "dropped_subjects" not in parts.language.words["switches"]:
        return []
    first, _, second = text[item.start : item.end].partition("-")
    if not (second and all(map(parts.is_surname, (first, second)))) or parts.is_surname(name.name):
        return []
    if parts.is_surname_in(text, item.start, item.end - item.start):
        return []
    dash, key = item.start + len(first), KEYS[ItemKind.PERSON]
    return [
        Item(ItemKind.PERSON, item.start, dash, key, value=PersonName(first, parts.by_surname(first))),
        Item(ItemKind.MARK, dash, dash + 1, "-"),
        Item(ItemKind.PERSON, dash + 1, item.end, key, value=PersonName(second, parts.by_surname(second))),
    ]


def _stands_as_one(text: str, items: list[Item], at: int, parts: WordParts) -> bool:
    """ "Palmer-Brown firma", "offerta per Palmer-Brown": an affair takes no step, and is the object of none."""
    if at == 0:
        is_beside = len(items) > 1 and text[items[0].end : items[1].start] == " "
        return is_beside and parts.opens_step([item.key for item in items], 1)
    before = items[at - 1]
    is_beside = text[before.end : items[at].start] == " "
    return is_beside and parts.language.preposition_roles.get(before.key) in ("for", "goal", "agent")


def _goes_on(text: str, first: Item, second: Item, parts: WordParts) -> bool:
    """ "Pierre-Michel Lasogga": a first name before an unknown full name; "Tom Dele-Bashiru": a second surname."""
    between = text[first.end : second.start]
    if isinstance(second.value, PersonName) and between in _BEHIND_GIVEN.get(type(first.value), ()):
        is_cited = isinstance(first.value, Journalist) and _is_cited(text, first, second, parts)
        return parts.is_given_name(text[first.start : first.end]) and not is_cited
    if not isinstance(first.value, PersonName):
        return False
    if second.kind in _LIKE_SURNAMES:
        return between == " " and _is_surname_of(first.value, second, text, parts)
    if second.kind in (ItemKind.COUNTRY, ItemKind.CITY):  # "Claude-Maurice" is from no island
        return between == "-" and parts.is_given_name(text[second.start : second.end])
    if isinstance(second.value, Journalist):  # "Phallon Tullis-Joyce" is no word of Paul Joyce
        return between == "-" and " " in first.value.name and " " not in text[second.start : second.end]
    if not isinstance(second.value, PersonName):
        return False
    if " " in second.value.name and not second.value.is_well_known:
        return between in (" ", "-") and parts.is_given_name(text[first.start : first.end])
    given, _, last = first.value.name.rpartition(" ")
    # "João Pedro Galvão"; an imported "Miguel Ángel" is a part of any longer name.
    may_join = not second.value.is_well_known or (bool(first.value.people) and not first.value.is_well_known)
    behind_first_names = between == " " and parts.is_given_name(last) and may_join
    return bool(given) and " " not in second.value.name and (between == "-" or behind_first_names)


def _is_surname_of(name: PersonName, item: Item, text: str, parts: WordParts) -> bool:
    """ "Solly March", "Tyler French": a surname that is a month, a nationality or a plain word."""
    word, words = text[item.start : item.end], name.name.replace("-", " ").split()
    if name.is_well_known or not (word.istitle() and word.isalpha()):
        return False
    is_bare = all(map(parts.is_given_name, words)) and not parts.is_surname(words[-1])
    is_listed = fold_name(word) in last_names()
    return is_bare and is_listed if item.kind is ItemKind.WORD else is_bare or (is_listed and len(words) == 1)


def _is_cited(text: str, journalist: Item, player: Item, parts: WordParts) -> bool:
    """ "Secondo Romano Victor Osimhen ha": behind a word of reporting, or before a name that is whole by itself."""
    first, _, rest = text[player.start : player.end].partition(" ")
    is_whole = parts.by_surname(first) or (rest and parts.is_given_name(first))
    before = text[max(journalist.start - _WORD, 0) : journalist.start].lower().split()[-1:]
    cues = (
        lexicon.match(before, 0) for word in before for lexicon in parts.language.overlay.get(word, {}).get(ANY, ())
    )
    return bool(is_whole) or any(found and "attribution" in found[1].categories for found in cues)


def _around_nicknames(text: str, items: list[Item], parts: WordParts) -> list[Item]:
    """ "Javier 'Chicharito' Hernández" is one person, called without what stands in quotes or brackets."""
    for found in _NICKNAMED.finditer(text, items[0].start, items[-1].end) if items else ():
        inside = [at for at, item in enumerate(items) if found.start() <= item.start <= found.end()]
        if not inside or not parts.is_given_name(found["first"]) or parts.register.is_club(found["short"] or ""):
            continue
        first, last = items[inside[0]], items[inside[-1]]
        if (first.start, last.start) == found.span() and last.kind in (ItemKind.PERSON, ItemKind.WORD):
            name = f"{found['first']} {text[last.start : last.end]}"
            person = PersonName(name, parts.register.people_called(name))
            whole = Item(ItemKind.PERSON, first.start, last.end, KEYS[ItemKind.PERSON], value=person)
            items[inside[0] : inside[-1] + 1] = [whole]
    return items
