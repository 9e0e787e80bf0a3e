"""The register: every record by id, and the index of their names."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache, cached_property

from mercato.model.folding import fold
from mercato.register import tables
from mercato.register.index import NameEntry, NameIndex, NameKind, collecting_paused, fold_name, spellings
from mercato.register.records import (
    WOMENS_SIDE,
    Club,
    Competition,
    Country,
    Journalist,
    Name,
    Outlet,
    OutletKind,
    Person,
    Window,
)
from mercato.register.seasons import Calendar
from mercato.register.titles import unspaced

_SHORTEST_RESPACED = 8  # letters; every country has its "TV 2" and its "Canal 9"
_HOST = re.compile(r"(?:\w+://)?[\w.-]+?(?P<local>\.com)?\.(?P<ending>[a-z]{2})(?![\w.-])")
_SOLD_TO_ANYBODY = frozenset({"ai", "co", "eu", "fm", "gg", "io", "ly", "me", "to", "tv"})  # "t.co" is not Colombian
_KOREAS = frozenset({"KOR", "PRK"})


@dataclass(frozen=True, slots=True)
class SharedName:
    """A name that several clubs share; the first id is meant where nothing in the text speaks for another."""

    name: str
    ids: tuple[str, ...]
    note: str


@dataclass(frozen=True)
class Register:
    """Who is who. Records by id; `index` finds their names in text."""

    clubs: dict[str, Club]
    people: dict[str, Person]
    outlets: dict[str, Outlet]
    journalists: dict[str, Journalist]
    competitions: dict[str, Competition]
    countries: dict[str, Country]
    windows: tuple[Window, ...] = ()
    shared_names: tuple[SharedName, ...] = ()
    imported: tuple[str, ...] = ()
    """The digests of the user's lists."""
    apart: frozenset[frozenset[str]] = frozenset()
    """Pairs of ids that are known to be two, though one of them may be gone."""
    former_ids: dict[str, str] = field(default_factory=dict)
    """Ids that people had before a list was changed or their row was merged, each with that of now."""
    former_club_ids: dict[str, str] = field(default_factory=dict)
    """The same for clubs."""

    @cached_property
    def index(self) -> NameIndex:
        """The names of all records; built when first asked for (about 2 s for 500,000 people)."""
        with collecting_paused():
            return NameIndex(self._entries())

    @cached_property
    def calendar(self) -> Calendar:
        """The transfer windows by name and country."""
        return Calendar(self.windows)

    @cached_property
    def outlet_by_domain(self) -> dict[str, Outlet]:
        """Outlets by each of their domains."""
        return {domain: outlet for outlet in self.outlets.values() for domain in outlet.domains}

    def outlet_at(self, host: str, section: str = "") -> Outlet | None:
        """The outlet whose domain a host is or belongs to: "en.psg.fr" is a part of "psg.fr".

        `section` is the first part of an address's path, which may be another outlet's: "nytimes.com/athletic".
        """
        while host:
            found = self.outlet_by_domain.get(f"{host}/{section}") or self.outlet_by_domain.get(host)
            if found:
                return found
            host = host.partition(".")[2]
        return None

    def outlets_called(self, name: str) -> list[Outlet]:
        """The outlet of a domain, else those that have a name in some language: "Sky" is three."""
        at = self.outlet_at(name.casefold())
        return [at] if at else [self.outlets[id_] for id_ in self.index.ids(name, NameKind.OUTLET)]

    def club_behind(self, outlet: str | None) -> Club | None:
        """The club that publishes under a name or a domain; None for any other outlet, and for a name of several."""
        if not outlet:
            return None
        known = self.outlets_called(outlet)
        if any(one.kind is not OutletKind.CLUB for one in known):
            return None  # "Sport" is the paper, and not the club of Recife
        called = self.club_names.get(fold(outlet), ()) if " " in outlet.strip() else ()  # Levante is a paper, too
        ids = [id_ for one in known for id_ in one.clubs] or called
        mens = [club for club in map(self.clubs.__getitem__, ids) if len(ids) == 1 or club.gender == "m"]
        return mens[0] if len(mens) == 1 and not mens[0].national else None

    def country_of(self, outlet: str | None, address: str | None = None) -> str | None:
        """The code of an outlet's country: by the ending of a page's address or of its domain, else by its name."""
        for host in (_HOST.match(one.casefold()) for one in (address, outlet) if one):
            if host and (host["local"] or host["ending"] not in _SOLD_TO_ANYBODY):
                return self._country_by_iso.get(host["ending"])
        countries = {one.country or None for one in self.outlets_called(outlet)} if outlet else set()
        return countries.pop() if len(countries) == 1 else None

    @cached_property
    def _country_by_iso(self) -> dict[str, str]:
        return {country.iso.casefold(): country.code for country in self.countries.values()}

    @cached_property
    def by_handle(self) -> dict[str, Club | Outlet | Journalist]:
        """Clubs, outlets and journalists by handle or hashtag, lower case, without @ and #."""
        found: dict[str, Club | Outlet | Journalist] = {}
        for club in self.clubs.values():
            found.update({code.lstrip("@#").casefold(): club for code in club.codes})
        sources: tuple[Outlet | Journalist, ...] = (*self.outlets.values(), *self.journalists.values())
        for source in sources:
            found.update({handle.lstrip("@").casefold(): source for handle in source.handles})
        return found

    @cached_property
    def outlet_names(self) -> dict[str, Outlet]:
        """Outlets by their own name in small letters; of several called alike the first."""
        return {outlet.name.casefold(): outlet for outlet in reversed(list(self.outlets.values()))}

    @cached_property
    def outlet_ids(self) -> dict[str, str]:
        """The ids of outlets by each of their names, folded; of several called alike the last."""
        names = ((outlet.id, [outlet.name, *(n.text for n in outlet.names)]) for outlet in self.outlets.values())
        return {fold(name): id_ for id_, spelt in names for name in spelt}

    def outlet_respaced(self, name: str) -> Outlet | None:
        """The one outlet that has this name but for spaces and hyphens: "SkySports", "Maxi Foot"."""
        found = self._unspaced_outlets.get(unspaced(name), set())
        return self.outlets[min(found)] if len(found) == 1 and fold(name) not in self.outlet_ids else None

    @cached_property
    def _unspaced_outlets(self) -> dict[str, set[str]]:
        found: dict[str, set[str]] = {}
        for outlet in self.outlets.values():
            for letters in map(unspaced, (outlet.name, *(name.text for name in outlet.names))):
                if len(letters) >= _SHORTEST_RESPACED:
                    found.setdefault(letters, set()).add(outlet.id)
        return found

    @cached_property
    def journalist_names(self) -> dict[str, Journalist]:
        """Journalists by each name, lower case."""
        found: dict[str, Journalist] = {}
        for journalist in self.journalists.values():
            for name in (journalist.name, *(n.text for n in journalist.names)):
                found.setdefault(name.casefold(), journalist)
        return found

    @cached_property
    def club_names(self) -> dict[str, tuple[str, ...]]:
        """Ids of clubs by each of their names, folded. Shipped clubs whose usual name it is outrank all others."""
        found: dict[str, dict[str, bool]] = {}
        for club in self.clubs.values():
            usual = fold(club.name)
            for name in {usual, *map(fold, {club.official, *(n.text for n in club.names)} - {"", club.name})}:
                found.setdefault(name, {})[club.id] = name == usual and club.shipped
        return {name: tuple(id_ for id_, best in ids.items() if best) or tuple(ids) for name, ids in found.items()}

    def is_in_top_division(self, club: Club) -> bool:
        """Whether a club plays in its country's highest league; not where its league is unknown."""
        league = self.competitions.get(club.league)
        return league is not None and league.tier == 1

    def womens_side(self, name: str) -> Club | None:
        """The women's team of the club that is usually called so, where the register has it."""
        ids = self.club_names.get(fold(WOMENS_SIDE.format(name)), ())
        return self.clubs[ids[0]] if len(ids) == 1 else None

    def people_called(self, name: str) -> tuple[Person, ...]:
        """Everybody who has exactly this name."""
        return tuple(self.people[id_] for id_ in self.index.ids(name, NameKind.PERSON))

    def is_club(self, name: str) -> bool:
        """Whether a shipped club has exactly this name. Imported ones don't count: many are called like a word."""
        return any(entry.kind is NameKind.CLUB and self.clubs[entry.id].shipped for entry in self.index.lookup(name))

    @cached_property
    def surnames(self) -> frozenset[bytes]:
        """The last word of every person's name, folded."""
        return frozenset(fold_name(person.name.rsplit(" ", 1)[-1]) for person in self.people.values())

    @cached_property
    def bearers(self) -> dict[bytes, tuple[Person, ...]]:
        """Shipped people by the last word of their name."""
        found: dict[bytes, tuple[Person, ...]] = {}
        for person in self.people.values():
            if person.shipped and " " in person.name:
                for surname in {fold_name(name.rsplit(" ", 1)[-1]) for name in spellings(person.name)}:
                    found[surname] = (*found.get(surname, ()), person)
        return found

    @cached_property
    def by_surname(self) -> dict[bytes, tuple[Person, ...]]:
        """The `bearers` of surnames that only one has; a father who acts as agent doesn't take it from his son."""
        meant = {name: tuple(p for p in some if p.role != "agent") or some for name, some in self.bearers.items()}
        return {surname: people for surname, people in meant.items() if len(people) == 1}

    def _entries(self) -> Iterator[NameEntry]:
        yield from self._club_entries()
        yield from self._person_entries()
        yield from self._source_entries()
        for competition in self.competitions.values():
            yield NameEntry(NameKind.COMPETITION, competition.id, competition.name)
            yield from _named(NameKind.COMPETITION, competition.id, competition.names)
        for country in self.countries.values():
            yield NameEntry(NameKind.COUNTRY, country.code, country.name)
            yield from _named(NameKind.COUNTRY, country.code, country.names)
            yield from _named(NameKind.DEMONYM, country.code, country.demonyms)

    def names_of_others(self) -> frozenset[bytes]:
        """Folded names of shipped people, sources and nations: no imported club ("Express", "Kuwait") may hide them."""
        people = [person for person in self.people.values() if person.shipped]
        others: list[Outlet | Journalist | Country | Person] = [
            *self.outlets.values(), *self.journalists.values(), *self.countries.values(), *people,
        ]  # fmt: skip
        return frozenset(fold_name(text) for other in others for text in (other.name, *(n.text for n in other.names)))

    def _club_entries(self) -> Iterator[NameEntry]:
        taken = self.names_of_others()
        for club in self.clubs.values():
            if club.national:
                yield from _named(NameKind.CLUB_NICKNAME, club.id, club.nicknames)
                continue
            for name in (Name(club.name), Name(club.official), *club.names, *_translated(club)):
                if name.text and (club.shipped or (len(name.text) > 2 and fold_name(name.text) not in taken)):
                    yield from (NameEntry(NameKind.CLUB, club.id, s, name.language) for s in spellings(name.text))
            yield from (NameEntry(NameKind.CLUB, club.id, code) for code in club.codes if not code.startswith("@"))
            yield from _named(NameKind.CLUB_NICKNAME, club.id, club.nicknames)
            yield from _named(NameKind.GROUND, club.id, club.grounds)
            yield from _named(NameKind.CITY, club.id, club.city)

    def _person_entries(self) -> Iterator[NameEntry]:
        for person in self.people.values():
            # Names of one or two letters in other people's lists ("Xu", "J.") would be found everywhere.
            least = 1 if person.shipped else 3
            if len(person.name) >= least:
                for spelling in (*spellings(person.name), *_korean_forms(person)):
                    yield NameEntry(NameKind.PERSON, person.id, spelling)
            if len(person.full_name) >= least and person.full_name != person.name:
                yield from (NameEntry(NameKind.PERSON, person.id, s) for s in spellings(person.full_name))
            for name in person.names:
                if len(name.text) >= least:
                    yield from (NameEntry(NameKind.PERSON, person.id, s, name.language) for s in spellings(name.text))
            if person.nicknames:
                yield from _named(NameKind.PERSON_NICKNAME, person.id, person.nicknames)

    def _source_entries(self) -> Iterator[NameEntry]:
        for outlet in self.outlets.values():
            if outlet.clubs:
                # Known by its address alone: without the dot, "arsenal.com" is in every Portuguese "Arsenal com ...".
                continue
            yield NameEntry(NameKind.OUTLET, outlet.id, outlet.name)
            yield from _named(NameKind.OUTLET, outlet.id, outlet.names)
            yield from (NameEntry(NameKind.OUTLET, outlet.id, domain) for domain in outlet.domains)
        for journalist in self.journalists.values():
            yield NameEntry(NameKind.JOURNALIST, journalist.id, journalist.name)
            yield from _named(NameKind.JOURNALIST, journalist.id, journalist.names)


def _translated(club: Club) -> list[Name]:
    """ "SC Fribourg": a name of initials and a town, with the town as another language calls it and the club."""
    abroad = [name for name in club.city if name.language and name in club.names]
    if not abroad:
        return []
    towns = {name.text for name in club.city if not name.language}
    parts = (text.partition(" ") for text in (club.name, *(name.text for name in club.names if not name.language)))
    initials = [first for first, _, rest in parts if rest in towns and sum(map(str.isupper, first)) > 1]
    made = (Name(f"{first} {town.text}", town.language) for first in initials for town in abroad)
    return [name for name in dict.fromkeys(made) if name not in club.names]


def _korean_forms(person: Person) -> tuple[str, ...]:
    """Kim Min-jae is also "Min-jae Kim", "Kim Minjae" and "Minjae Kim": each club and paper has its habit."""
    if _KOREAS.isdisjoint(person.nationality) or len(pieces := person.name.replace("-", " ").split()) != 3:
        return ()
    family = pieces.pop(-1 if "-" in person.name.split()[0] else 0)
    givens = ("-".join(pieces).capitalize(), "".join(pieces).capitalize())
    forms = (form for given in givens for form in (f"{family} {given}", f"{given} {family}"))
    known = {fold_name(name.text) for name in (Name(person.name), *person.names)}
    return tuple(form for form in forms if fold_name(form) not in known)


def _named(kind: NameKind, id_: str, names: Iterable[Name]) -> Iterator[NameEntry]:
    return (NameEntry(kind, id_, name.text, name.language) for name in names)


def _shared_name(row: tables.Row) -> SharedName:
    return SharedName(row["name"], tables.split(row["ids"]), row.get("note", ""))


def national_nicknames() -> dict[str, tuple[Name, ...]]:
    """The nicknames of national teams by FIFA code."""
    table = tables.shipped("national_nicknames.csv")
    return dict(tables.read(table, lambda row: (row["code"], tables.names(row["nicknames"]))))


def national_teams(countries: Iterable[Country], nicknames: dict[str, tuple[Name, ...]]) -> Iterator[Club]:
    """Each football nation as a club: a coach or player may join "Germany"."""
    for country in countries:
        yield Club(
            id=f"national:{country.code}",
            name=country.name,
            country=country.code,
            names=country.names,
            nicknames=nicknames.get(country.code, ()),
            national=True,
        )


@cache
def load_shipped() -> Register:
    """The register that comes with the package. It is read once and shared by all who ask: don't change it."""
    countries = {c.code: c for c in tables.read(tables.shipped("countries.csv"), tables.country_from)}
    clubs = {c.id: c for c in tables.read(tables.shipped("clubs"), tables.club_from)}
    clubs.update({c.id: c for c in national_teams(countries.values(), national_nicknames())})
    return Register(
        clubs=clubs,
        people={p.id: p for p in tables.read(tables.shipped("people"), tables.person_from)},
        outlets={
            outlet.id: outlet
            for outlet in (
                *tables.read(tables.shipped("outlets.csv"), tables.outlet_from),
                *tables.read(tables.shipped("club_sites.csv"), tables.club_site_from),
            )
        },
        journalists={j.id: j for j in tables.read(tables.shipped("journalists.csv"), tables.journalist_from)},
        competitions={c.id: c for c in tables.read(tables.shipped("competitions.csv"), tables.competition_from)},
        countries=countries,
        windows=tuple(tables.read(tables.shipped("windows.csv"), tables.window_from)),
        shared_names=tuple(tables.read(tables.shipped("shared_names"), _shared_name)),
    )
