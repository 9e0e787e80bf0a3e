"""Lesser clubs that bear a famous one's name, and whose news would else stand on its page."""

import re
from collections.abc import Sequence
from difflib import get_close_matches

from mercato.extraction.grammar.items import KEYS, Figure, Item, ItemKind
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.club_cores import Cores
from mercato.extraction.mentions.designators import is_link
from mercato.extraction.mentions.gazetteer import Gazetteer
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.regions import regional_words
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.whereabouts import alluded_countries, namesake
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model.folding import fold
from mercato.register import Club, NameKind

_Place = tuple[list[Item], int]
_BIG_SUM = 1e6  # dollars, as a rule; between the clubs of one of these countries few fees are as high
_WORDS = re.compile(r"\w+")
_ALIKE = 0.6  # of a town's names in two languages; "Munique" and "Munich" have 0.62
_WORD = 20  # characters that hold the next word


def settle_at_home(text: str, rows: Sequence[Sentence], home: str | None, parts: WordParts) -> None:
    """ "América" is Cali's in a Colombian paper, unless something points to Mexico. `home` is the outlet's country.

    "Liverpool" in Uruguay needs more, as its papers tell of England's too: see `_is_home_news`.
    """
    words, register = name_words(), parts.register
    if home is None or home.lower() not in words["spanish_america"]:
        return
    for names in (words["first_at_home"], words["second_at_home"]):
        places = _places(rows)
        for famous, found in places.items():
            mentions = [items[at] for items, at in found]
            if famous.country == home or any(text[one.start : one.end].lower() not in names for one in mentions):
                continue  # "Barça" and "Racing de Avellaneda" leave no doubt
            own = namesake(text, mentions[0], (club for club in register.clubs.values() if club.country == home))
            others = {club.country for club in places if club is not famous}
            if own is None or famous.country in others or _points_to(famous, text, rows, parts):
                continue
            is_second = names is words["second_at_home"]
            if own in places:  # in one sentence they are two: "Independiente quiere al 9 de Independiente del Valle"
                is_own = {id(items) for items, _ in found}.isdisjoint(id(items) for items, _ in places[own])
            elif is_second:
                is_own = others == {home} and _is_home_news(rows, found, famous, parts)
            else:  # "el colombiano" is said of one who plays abroad
                is_own = not any(i.kind is ItemKind.DEMONYM and i.value == home for row in rows for i in row.items)
            if is_own and not (is_second and any(parts.is_definite(*place) for place in found)):
                for item in mentions:
                    item.value = ClubName(own.name, own)


def _places(rows: Sequence[Sentence]) -> dict[Club, list[_Place]]:
    """Where each known club is named."""
    places: dict[Club, list[_Place]] = {}
    for row in rows:
        for at, item in enumerate(row.items):
            if isinstance(item.value, ClubName) and item.value.club:
                places.setdefault(item.value.club, []).append((row.items, at))
    return places


def _points_to(club: Club, text: str, rows: Sequence[Sentence], parts: WordParts) -> bool:
    """Whether a text alludes to a club's country, or has a league, a ground or a town of it, or the club's region."""
    register, countries = parts.register, alluded_countries(text, rows, parts)
    for item in (item for row in rows for item in row.items):
        if item.kind is ItemKind.COMPETITION:
            countries.add(register.competitions[str(item.value)].country)
        elif item.kind in (ItemKind.GROUND, ItemKind.CITY):
            countries.add(register.clubs[str(item.value)].country)
    return club.country in countries or not set(regional_words(club)).isdisjoint(_WORDS.findall(text.lower()))


def _is_home_news(rows: Sequence[Sentence], found: list[_Place], famous: Club, parts: WordParts) -> bool:
    """Whether no sum is too big for a deal at home, and nothing is said of going overseas.

    A neighbour's big club buys here all the time, so there the name must stand as a seller's: "de River Plate".
    """
    language, items = parts.language, [item for row in rows for item in row.items]
    if any(isinstance(one.value, Figure) and one.value.money and one.value.money.high >= _BIG_SUM for one in items):
        return False
    if famous.country.lower() in name_words()["spanish_america"]:
        return any(at and language.preposition_roles.get(row[at - 1].key) in ("of", "from") for row, at in found)
    return not any(item.key in language.words.get("overseas", ()) for item in items)


def with_other_towns(text: str, items: list[Item], parts: WordParts) -> list[Item]:
    """ "Juventus Bucharest", "o Benfica de Luanda": with a town that is not its own, a known name is another club's."""
    out: list[Item] = []
    taken = 0
    for at, item in enumerate(items[:-1]):
        if at >= taken and item.kind is ItemKind.CLUB and (last := _other_town(text, items, at, parts)):
            name = ClubName(text[item.start : items[last].end])
            out += *items[taken:at], Item(ItemKind.CLUB, item.start, items[last].end, KEYS[ItemKind.CLUB], value=name)
            taken = last + 1
    return out + items[taken:]


def _other_town(text: str, items: list[Item], at: int, parts: WordParts) -> int | None:
    """The last item of such a town behind a known club."""
    name, link = items[at].value, items[at + 1]
    is_linked = is_link(text, link)
    first = at + 1 + is_linked
    if not isinstance(name, ClubName) or name.club is None or name.nickname or first == len(items):
        return None
    if text[items[at].end : items[first].start] != (f" {text[link.start : link.end]} " if is_linked else " "):
        return None
    is_foreign = is_linked and link.key not in parts.language.lexicon.vocabulary  # "de" in English is of a name
    is_own_word = link.key in parts.language.words.get("before_seats", ()) and parts.is_definite(items, at)
    if not text[items[first].start].isupper() or (is_linked and not (is_foreign or is_own_word)):
        return None
    is_town = items[at].may_be_town
    if not is_linked and (is_town or parts.is_given_name(text[items[at].start : items[at].end])):
        return None  # two towns in a row are no name, and "Everton Itabuna" is a man
    if items[first].kind is ItemKind.CITY and "capitalised_nouns" in parts.language.words["switches"] and not is_linked:
        return None  # there a town stands for its club, with no word before it: "bietet Arsenal Lissabon 60 Millionen"
    last = _town_end(text, items, first, parts)
    if last is None and is_foreign and Cores(text, items, parts).is_town(first):
        last = None if parts.by_last_names(text[link.start : items[first].end]) else first  # "at Ajax de Ligt"
    if last is None or not _ends_there(text, items[last], parts):
        return None
    return None if _may_be_seat(text[items[first].start : items[last].end], name.club, parts) else last


def _town_end(text: str, items: list[Item], first: int, parts: WordParts) -> int | None:
    """The last item of a town that nobody is called after: "el Sevilla de Montella" is a coach's."""
    gazetteer = Gazetteer(parts)
    town = gazetteer.town_at(text, items, first)
    if town is None and items[first].kind is not ItemKind.CITY:
        return None
    last = town.last if town else first
    name = text[items[first].start : items[last].end]
    if town and (town.end < items[last].end or gazetteer.is_adjective(name)):
        return None
    is_somebody = gazetteer.may_be_somebody(name) or parts.is_surname_in(text, items[first].start, len(name))
    return None if is_somebody else last


def _ends_there(text: str, town: Item, parts: WordParts) -> bool:
    """Whether a town opens no other name, and describes no noun: "Arsenal Dubai trip", "Chelsea London-born"."""
    rest = text[town.end : town.end + _WORD].partition("\n")[0]
    if rest[:1] != " " or not rest[1:2].isalpha():
        return not rest.startswith("-")
    word, language = rest.split()[0], parts.language
    if "describes_after" in language.words["switches"]:
        return word.islower()
    return word in language.preposition_roles or any(
        word in language.words.get(one, ()) for one in ("plural", "position_nouns")
    )


def _may_be_seat(town: str, club: Club, parts: WordParts) -> bool:
    """Whether a town may be a club's own: in any spelling ("Nimega"), or as a big city of its country."""
    register = parts.register
    own = [fold(city.text) for city in club.city]
    if not own or get_close_matches(fold(town), [*own, *fold(club.official).split()], cutoff=_ALIKE):
        return True
    there = (register.clubs[entry.id] for entry in register.index.lookup(town) if entry.kind is NameKind.CITY)
    return any(one.country == club.country for one in there)
