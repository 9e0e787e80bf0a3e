"""Where a club is, as far as its name tells: the town that it is called after, the country behind it."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model.folding import fold
from mercato.register import Club, NameKind, Register

_TAG = re.compile(r"[-/](?P<joined>[A-Z]{2,3})\b| \((?P<apart>[A-Z]{2,3})\)")


def name_towns(rows: Sequence[Sentence], named: Counter[str], language: Language) -> None:
    """Makes a town of a club's name that only ever stands as a town's would, in a text on another club of that town.

    "La Juventus aspetta Tonali a Torino" tells of one suitor. `named` are the clubs that the text names beyond doubt.
    """
    before_towns = language.words.get("before_towns")
    if not before_towns:
        return
    mentions: dict[str, list[tuple[str, Item]]] = {}
    for row in rows:
        for at, item in enumerate(row.items):
            if isinstance(item.value, ClubName):
                mentions.setdefault(item.value.key, []).append((row.items[at - 1].key if at else "", item))
    for key, some in mentions.items():
        for _, item in some if all(before in before_towns for before, _ in some) else ():
            others = [entry.id for entry in item.names if entry.kind is NameKind.CITY and entry.id != key]
            if there := [id_ for id_ in others if named[id_]]:
                item.become(ItemKind.CITY, max(there, key=named.__getitem__))


def settle_owning_towns(items: list[Item]) -> None:
    """ "Mailands Stürmer Lautaro Martínez": of a town's clubs, the one where he was last."""
    for at, item in enumerate(items[:-2]):
        if item.kind is not ItemKind.CITY or items[at + 1].key != "'s":
            continue
        there = {entry.id for entry in item.names if entry.kind is NameKind.CITY}
        named = (one.value for one in items[at + 2 : at + 4] if isinstance(one.value, PersonName))
        his = [spell.club_id for name in named for person in name.people for spell in person.spells]
        item.value = next((id_ for id_ in reversed(his) if id_ in there), item.value)


def alluded_countries(text: str, rows: Sequence[Sentence], parts: WordParts) -> set[str]:
    """Those that a text names, and those in which its well-known people have played or coached."""
    found: set[str] = set()
    register = parts.register
    for item in (item for row in rows for item in row.items):
        found.update(entry.id for entry in item.names if entry.kind in (NameKind.COUNTRY, NameKind.DEMONYM))
        people = [register.people[entry.id] for entry in item.names if entry.kind is NameKind.PERSON]
        if item.kind is ItemKind.WORD and text[item.start].isupper():
            people += parts.by_surname(text[item.start : item.end])
        clubs = (register.clubs.get(spell.club_id) for one in people if one.shipped for spell in one.spells)
        found.update(club.country for club in clubs if club)
    return found


def with_tags(text: str, items: list[Item], language: Language, register: Register) -> list[Item]:
    """The items with each tag in its club's name. "Liverpool-URU" is the Liverpool of that country, if any."""
    if not language.club_tags:
        return items
    out: list[Item] = []
    for item in items:
        if out and item.start < out[-1].end:
            continue
        out.append(item)
        tag = _TAG.match(text, item.end) if item.names and item.kind is not ItemKind.PERSON else None
        if tag is None or (places := language.club_tags.get(tag["joined"] or tag["apart"])) is None:
            continue
        called = [register.clubs[entry.id] for entry in item.names if entry.kind is NameKind.CLUB]
        meant = [item.value.club] if isinstance(item.value, ClubName) and item.value.club else []
        club = next((club for club in meant + called if _is_in(club, places)), None)
        item.become(ItemKind.CLUB, ClubName(club.name, club) if club else ClubName(text[item.start : tag.end()]))
        item.end = tag.end()
    return out


def settle_by_countries(text: str, items: list[Item], language: Language, register: Register) -> None:
    """ "el Liverpool uruguayo", "o América, do México": the club of that name in that country, where there is one."""
    for at, item in enumerate(items[:-1] if "describes_after" in language.words["switches"] else ()):
        if not isinstance(item.value, ClubName) or item.value.club is None or item.value.nickname:
            continue
        behind = [one for one in items[at + 1 : at + 4] if one.key != ","] or [item]
        is_linked = language.preposition_roles.get(behind[0].key) == "of" and len(behind) > 1
        nation = behind[is_linked]
        is_adjective = nation.kind is ItemKind.DEMONYM and nation.start == item.end + 1
        if not (nation.kind is ItemKind.COUNTRY if is_linked else is_adjective):
            continue
        if text[nation.end : nation.end + 2].istitle():
            continue  # "il difensore dell'Inter brasiliano Carlos Augusto"
        there = (club for club in register.clubs.values() if club.country == nation.value)
        if nation.value != item.value.club.country and (club := namesake(text, item, there)):
            item.become(ItemKind.CLUB, ClubName(club.name, club))


def with_seats(text: str, items: list[Item], language: Language, register: Register) -> list[Item]:
    """ "o Liverpool de Montevidéu": the items with a town in the name of the club that is called so there."""
    out: list[Item] = []
    for item in items:
        is_linked = len(out) > 1 and item.names and language.preposition_roles.get(out[-1].key) == "of"
        if is_linked and (club := _seated(text, out[-2], item, register)):
            out[-2:] = [Item(ItemKind.CLUB, out[-2].start, item.end, out[-2].key, value=ClubName(club.name, club))]
        else:
            out.append(item)
    return out


def _seated(text: str, club: Item, town: Item, register: Register) -> Club | None:
    """The namesake that another town's club has in a town."""
    if not isinstance(club.value, ClubName) or club.value.nickname or len(text[club.end : town.start].split()) > 1:
        return None
    there = [register.clubs[entry.id] for entry in town.names if entry.kind is NameKind.CITY]
    return None if club.value.club in there else namesake(text, club, there)


def namesake(text: str, item: Item, clubs: Iterable[Club]) -> Club | None:
    """The one men's club of a place that is called so, else whose name opens with these words, else has them."""
    words = fold(text[item.start : item.end]).split()
    called = {entry.id for entry in item.names if entry.kind is NameKind.CLUB}
    names = {club: fold(club.name).split() for club in clubs if club.shipped and club.gender == "m"}
    found = (
        [club for club in names if club.id in called]
        or [club for club, name in names.items() if name[: len(words)] == words]
        or [club for club, name in names.items() if set(words) <= set(name)]
    )
    return found[0] if len(found) == 1 else None


def _is_in(club: Club, places: list[str]) -> bool:
    return club.country in places or any(city.text in places for city in club.city)
