"""Keys by which people, clubs and outlets are the same across documents: register ids, else folded names."""

import re
from collections.abc import Iterable, Sequence
from functools import cache, cached_property, lru_cache
from pathlib import Path
from urllib.parse import urlsplit

from mercato.errors import Misused
from mercato.model import ClubRef, Link, LinkKind, PersonRef, Post
from mercato.model.folding import NAME_SUFFIXES, fold
from mercato.register import WOMENS_SIDE, Club, OutletKind, Person, Register
from mercato.register.index import fold_name, untyped
from mercato.register.titles import title_words

PLAIN = "n:"
"""Begins the key of whoever or whatever the register does not know; the folded name follows.

Ids that the register has made of names begin so too: `is_plain` tells the two apart.
"""

_DATA = Path(__file__).parent / "data"
WOMEN = WOMENS_SIDE.format("").lower()  # how the key of such a team ends
_POSTS = re.compile(r"(?:https?://)?(?:\w+\.)?(?:twitter|x)\.com/(\w{2,15})(?:/status/|/?\Z)")
_NUMBER = re.compile(r"1|\d{2,4}")  # "1. FC", the year of founding; a 2 is the second team
_NOT_WORD = re.compile(r"[^\w]+")


class Names:
    """What the register knows, asked in the way that joining needs it."""

    def __init__(self, register: Register) -> None:
        self.register = register
        self.club_key = lru_cache(maxsize=65_536)(self._club_key)
        self.clubs_asked = lru_cache(maxsize=4_096)(self._clubs_asked)  # for every rumour and name of a club's page
        self.outlet_key = lru_cache(maxsize=16_384)(self._outlet_key)

    def country(self, club_key: str) -> str:
        """The code of the country whose windows hold for a club, empty where not known."""
        if club_key not in self.register.clubs and self.is_womens(club_key):  # known only by its men's team
            club_key = self.club_key(ClubRef(club_key.removeprefix(PLAIN).removesuffix(WOMEN)))
        club = self.register.clubs.get(club_key)
        if club is None or club.national:
            return ""
        return self._country_codes.get(fold(club.country), club.country)

    def country_code(self, country: str) -> str:
        """FIFA's code of a country that is given by it or by its name. Raises Misused."""
        code = self._country_codes.get(fold(country), country.upper())
        if code not in self.register.countries:
            raise Misused(f"{country!r} is no country. Give its English name or FIFA's code: England, ENG.")
        return code

    def is_shipped(self, who: PersonRef | ClubRef) -> bool:
        """Whether a person or a club comes with the package. An id alone doesn't tell: "tm:5" may be either's."""
        known = (self.register.people if isinstance(who, PersonRef) else self.register.clubs).get(who.id or "")
        return known is not None and known.shipped

    def is_national(self, club_key: str) -> bool:
        """Whether a club is a country's team."""
        club = self.register.clubs.get(club_key)
        return club is not None and club.national

    def is_womens(self, club_key: str) -> bool:
        """Whether a club is a women's team; one that the register lacks, by its name."""
        club = self.register.clubs.get(club_key)
        return club.gender == "w" if club else club_key.endswith(WOMEN)

    def is_woman_player(self, person_key: str) -> bool:
        """Whether somebody is a woman who plays."""
        person = self.register.people.get(person_key)
        return person is not None and person.gender == "w" and person.role == "player"

    def womens_side(self, club: ClubRef) -> ClubRef:
        """The women's team of a club, be it only by name; a club that may have no men's stays as it is."""
        known = self.register.clubs.get(self.club_key(club))
        side = womens_club(known.name if known else club.name, self.register)
        is_mens = known is not None and known.shipped and known.gender == "m" and not known.national
        return side if side.id or is_mens else club

    def club_meant(self, name: str) -> str:
        """The key of the club that somebody asks for; of several that are called so, the one that is usually meant."""
        called = self.register.club_names.get(fold(name), ())
        usual = (id_ for id_ in self._usual_bearers.get(fold(name), ()) if id_ in called)
        return next(usual, None) or self.club_key(ClubRef(name))

    @cached_property
    def _usual_bearers(self) -> dict[str, list[str]]:
        """By a folded name that clubs share, those that its rows put first."""
        found: dict[str, list[str]] = {}
        for shared in self.register.shared_names:
            found.setdefault(fold(shared.name), []).append(shared.ids[0])
        return found

    @cached_property
    def folded_clubs(self) -> list[tuple[str, str]]:
        """The folded name and the id of each club of the register."""
        return [(fold(club.name), club.id) for club in self.register.clubs.values()]

    def club_name(self, club_key: str, said: str) -> str:
        """The register's name of a club, else the name as said."""
        club = self.register.clubs.get(club_key)
        return club.name if club else said

    def person_name(self, person_key: str, said: str) -> str:
        """The register's name of a person, else the name as said."""
        person = self.register.people.get(person_key)
        return person.name if person else said

    def position(self, person_key: str) -> str:
        """The person's position as the register writes it, empty where not known."""
        person = self.register.people.get(person_key)
        return person.position if person else ""

    def post(self, person_key: str) -> Post:
        """What somebody is whom claims call a coach, where they tell no more: they call directors so, too."""
        person = self.register.people.get(person_key)
        return Post.DIRECTOR if person and person.role == "director" else Post.COACH

    def may_succeed(self, person_key: str, leaver_key: str) -> bool:
        """Whether one may take the other's place; a player doesn't follow a coach, though he may hang on his going."""
        roles = {person.role for key in (person_key, leaver_key) if (person := self.register.people.get(key))}
        return len(roles) < 2

    def person_clubs(self, person_id: str) -> frozenset[str]:
        """The clubs that the register has for a person, now and before."""
        person = self.register.people.get(person_id)
        if person is None:
            return frozenset()
        return frozenset([person.club_id, *(self._club_now(spell.club_id) for spell in person.spells)]) - {""}

    def bearers(self, surname: str) -> list[Person]:
        """All of the register whose name ends in a word, imported ones too."""
        return self._bearers.get(fold_name(surname.rpartition(" ")[2]), [])

    def person_now(self, key: str) -> str:
        """The register's one person whom a name's key, or the former id of a corrected row, means.

        Else the key, with its club under the id of now.
        """
        if not is_plain(key, self.register):
            return self.register.former_ids.get(key, key)
        name, at, club = key.removeprefix(PLAIN).partition("@")
        club = self._club_now(club)
        called = self.register.people_called(name.rstrip("-0123456789"))
        found = [person.id for person in called if not club or club in self.person_clubs(person.id)]
        found = [id_ for id_ in found if frozenset((key, id_)) not in self.register.apart]
        return found[0] if len(found) == 1 else f"{PLAIN}{name}{at}{club}"

    def person_before(self, key: str) -> list[str]:
        """The ids that lists have had for a person; for a name at a club, its keys by the club's former ids."""
        name, _, club = key.partition("@")
        return self._people_before.get(key) or [f"{name}@{id_}" for id_ in self.club_before(club)]

    def club_before(self, key: str) -> list[str]:
        """The ids that lists have had for a club."""
        return self._clubs_before.get(key, [])

    def link_key(self, link: Link) -> str:
        """The key of an outlet or journalist that a text cites."""
        if link.id:
            return link.id
        if link.kind is LinkKind.JOURNALIST:
            name = fold(link.name.removesuffix(f" ({link.employer})"))
            return self._journalists.get(name, PLAIN + name)
        return self.outlet_key(link.name, None)

    def writes_for(self, journalist: str) -> tuple[str, ...]:
        """The outlets of a journalist of the register."""
        known = self.register.journalists.get(journalist)
        return known.outlets if known else ()

    def houses_of(self, source: str) -> tuple[str, ...]:
        """The outlets that are one origin with a source: a journalist's, and those that share a newsroom."""
        own = self.writes_for(source) or (source,)
        return tuple(dict.fromkeys(one for outlet in own for one in self._newsrooms.get(outlet, (outlet,))))

    def source_name(self, key: str, said: str) -> str:
        """The register's name of an outlet or journalist, else the name as said."""
        known = self.register.outlets.get(key) or self.register.journalists.get(key)
        return known.name if known else said

    def publisher(self, outlet: str | None, address: str | None) -> tuple[str, str]:
        """The key and the name of who published a document, or wrote the post that it is."""
        key = self.outlet_key(outlet, address)
        return key, self.source_name(key, _account(address) or outlet or key.removeprefix(PLAIN))

    def only_gathers(self, key: str) -> bool:
        """Whether an outlet is known to publish what others report."""
        outlet = self.register.outlets.get(key)
        return outlet is not None and outlet.kind is OutletKind.AGGREGATOR

    def _club_now(self, id_: str) -> str:
        return self.register.former_club_ids.get(id_, id_)

    def _club_key(self, club: ClubRef) -> str:
        if club.id and not is_plain(club.id, self.register):  # a made id is gone when its row is corrected
            return self._club_now(club.id)
        ids = self.register.club_names.get(fold(club.name), ())
        return ids[0] if len(ids) == 1 else club.id or PLAIN + fold(club.name)

    def _clubs_asked(self, name: str) -> tuple[str, ...]:
        """The keys under which a club that is asked for by id or name is filed, its own first.

        Two for a name in full ("Everton F.C.") or in plain letters ("Muenchen"): a claim that has it, and no id, is
        filed under its words.
        """
        key = name if name in self.register.clubs else self.club_meant(name)
        if not is_plain(key, self.register):
            return (key,)
        typed = {id_ for one in untyped(name) for id_ in self.register.club_names.get(one, ())}
        meant = clubs_called(name, self.register) or tuple(typed)
        return (meant[0], key) if len(meant) == 1 else (key,)

    def _outlet_key(self, name: str | None, address: str | None) -> str:
        """Who wrote a post; an outlet by the domain of its address, else an outlet or journalist by name or domain."""
        if account := _account(address) or _account(name):
            poster = self.register.by_handle.get(account[1:].casefold())
            return poster.id if poster and not isinstance(poster, Club) else PLAIN + account.casefold()
        for place in (address, name if name and "." in name else None):
            if there := self.register.outlet_at(*_site(place)):
                return there.id
        if name and (respaced := self.register.outlet_respaced(name)):
            return respaced.id
        if name:
            is_placed = "(" in name or "." in name  # "TNT Sports (Mexico)" is not the register's
            known = self.register.outlet_ids.get(fold(name))
            known = known or (None if is_placed else self._titles.get(title_words(name)))
            known = known or (name if name in self.register.outlets else None)  # a list of sources may give the id
            return known or self._journalists.get(fold(name), PLAIN + fold(name))
        return PLAIN + (_site(address)[0] or "unknown")

    @cached_property
    def _bearers(self) -> dict[bytes, list[Person]]:
        found: dict[bytes, list[Person]] = {}
        for person in self.register.people.values():
            found.setdefault(fold_name(person.name.rpartition(" ")[2]), []).append(person)
        return found

    @cached_property
    def _people_before(self) -> dict[str, list[str]]:
        return _by_id_now(self.register.former_ids)

    @cached_property
    def _clubs_before(self) -> dict[str, list[str]]:
        return _by_id_now(self.register.former_club_ids)

    @cached_property
    def _titles(self) -> dict[tuple[str, ...], str]:
        """Outlets by their words without an article. One word is too little: Roma is not Il Roma."""
        titles = ((title_words(outlet.name), outlet.id) for outlet in self.register.outlets.values())
        return {words: id_ for words, id_ in titles if len(words) > 1}

    @cached_property
    def _newsrooms(self) -> dict[str, list[str]]:
        return {outlet: row for row in word_rows("newsrooms.txt") for outlet in row}

    @cached_property
    def _journalists(self) -> dict[str, str]:
        return {fold(journalist.name): journalist.id for journalist in self.register.journalists.values()}

    @cached_property
    def _country_codes(self) -> dict[str, str]:
        return {fold(country.name): country.code for country in self.register.countries.values()}


def is_plain(key: str, register: Register) -> bool:
    """Whether the key of a person or a club is a mere name, and no id."""
    return key.startswith(PLAIN) and key not in register.people and key not in register.clubs


def womens_club(name: str, register: Register) -> ClubRef:
    """The women's team of the club that is usually called so: the register's, else one by name alone."""
    side = register.womens_side(name)
    return ClubRef(side.name, side.id) if side else ClubRef(WOMENS_SIDE.format(name))


def clubs_called(name: str, register: Register) -> Sequence[str]:
    """The ids of the clubs that a list may mean by a name, which it often writes in full: "Manchester United F.C.".

    What is added must be of the club's official name, or its initials: Everton CD plays in Chile.
    """
    folded = fold(name)
    if called := register.club_names.get(folded) or register.club_names.get(folded.replace(".", "")):
        return called
    words, forms = club_parts(folded)
    return [id_ for id_ in register.club_names.get(" ".join(words), ()) if _bears(register.clubs[id_], forms)]


def _bears(club: Club, forms: Iterable[str]) -> bool:
    words = fold(club.official).replace(".", "").split()
    initials = "".join(word[0] for word in words)
    return all(form in words or form in initials for form in forms)


@lru_cache(maxsize=16_384)
def club_parts(key: str) -> tuple[tuple[str, ...], frozenset[str]]:
    """The words that name a club, and those that may be left out."""
    words = key.removeprefix(PLAIN).replace(".", "").split()
    forms = frozenset(word for word in words if word in words_in("club_forms.txt") or _NUMBER.fullmatch(word))
    return tuple(word for word in words if word not in forms), forms


def is_published_by(club: str, outlet: str, called: str, names: Names) -> bool:
    """Whether an outlet is a club's site by the register, or is unknown there and has one of the club's names."""
    if outlet.startswith(PLAIN):
        return (own := names.register.club_behind(called)) is not None and own.id == club
    return is_own_site(ClubRef(names.club_name(club, club), club), outlet, names.register)


def is_own_site(club: ClubRef, outlet: str, register: Register) -> bool:
    """Whether an outlet is that club's own: its site by the register, else a club's under one of its names."""
    known = register.outlet_at(outlet) or register.outlets.get(outlet)
    if known is None or known.kind is not OutletKind.CLUB:
        return False
    if known.clubs:
        return club.id in known.clubs
    record = register.clubs.get(club.id or "")
    names = {club.name, *((record.name, record.official, *(name.text for name in record.names)) if record else ())}
    said = f" {fold(known.name)} "
    return any(f" {fold(name)} " in said or said in f" {fold(name)} " for name in names if name)


@lru_cache(maxsize=65_536)
def name_words(name: str) -> tuple[str, ...]:
    """A person's name as folded words, without particles and what is put behind it: "Donny van de Beek" has two."""
    words = [word for word in _NOT_WORD.split(fold(name)) if word]
    kept = [word for word in words if word not in words_in("particles.txt") and word not in NAME_SUFFIXES]
    return tuple(kept or words)


def block_of(name: str) -> str:
    """The block in which a name is compared with others: the sounds of its last word, roughly."""
    words = name_words(name)
    return skeleton(words[-1]) if words else ""


_SOUNDS = (
    ("sch", "s"), ("sh", "s"), ("ch", "c"), ("kh", "h"), ("ck", "k"), ("ph", "f"), ("th", "t"), ("zh", "z"),
    ("gh", "g"),    ("tz", "z"), ("ts", "z"), ("dz", "z"), ("ij", "i"), ("ll", "l"),
)  # fmt: skip
_LETTERS = str.maketrans({"q": "k", "c": "k", "x": "ks", "w": "v", "y": "i", "j": "i", "z": "s"})


def skeleton(word: str) -> str:
    """The first letter and the consonants after it, spellings of one sound as one: Mkhitaryan and Mkhitarian agree."""
    for spelling, sound in _SOUNDS:
        word = word.replace(spelling, sound)
    word = word.translate(_LETTERS)
    rest = [letter for letter in word[1:] if letter not in "aeiouh"]
    kept = [letter for place, letter in enumerate(rest) if place == 0 or letter != rest[place - 1]]
    return word[:1] + "".join(kept)


def word_rows(name: str) -> list[list[str]]:
    """The lines of a shipped table of words."""
    lines = (_DATA / name).read_text("utf-8").splitlines()
    return [line.split() for line in lines if line and not line.startswith("#")]


@cache
def words_in(name: str) -> frozenset[str]:
    """All words of such a table."""
    return frozenset(word for row in word_rows(name) for word in row)


def person_plain(person: PersonRef) -> str:
    """The key of a person without an id."""
    return PLAIN + fold(person.name)


def _by_id_now(former: dict[str, str]) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for id_, now in former.items():
        found.setdefault(now, []).append(id_)
    return found


def _account(place: str | None) -> str | None:
    """The handle, with its @, in the address of a post or of somebody's posts: "x.com/FabrizioRomano"."""
    found = _POSTS.match(place or "")
    return f"@{found[1]}" if found else None


def _site(address: str | None) -> tuple[str, str]:
    """The host of an address and the first part of its path; empty where there is none."""
    try:
        parts = urlsplit(address if address and "//" in address else f"//{address or ''}")
    except ValueError:
        return "", ""
    return (parts.hostname or "").removeprefix("www."), parts.path.strip("/").partition("/")[0].lower()
