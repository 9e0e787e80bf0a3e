"""Search by the beginning of a name, lists of sources: what the pages and the API ask beside rumours and claims."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from itertools import islice

from mercato.ledger.names import NameRole
from mercato.ledger.search import as_written, name_numbers, names_begun
from mercato.model.folding import fold
from mercato.register.index import NameKind
from mercato.rumours.filters import RumourFilter
from mercato.rumours.reading import parts
from mercato.rumours.whose import people_of_names
lazy from mercato.interfaces.publishers import Publisher, Publishers
lazy from mercato.ledger.dialect import Database
lazy from mercato.model.rumours import Rumour
lazy from mercato.register import Register
lazy from mercato.register.lookup import nearest
lazy from mercato.rumours.book import RumourBook
lazy from mercato.rumours.names import Names

_LOOKED_AT = 200
_MOST_WORDS = 50  # no name has more, and each is a term of the query
_OTHER_NAMES = {
    NameRole.PERSON: (NameKind.PERSON, NameKind.PERSON_NICKNAME),
    NameRole.CLUB: (NameKind.CLUB_NICKNAME,),
}


@dataclass(frozen=True, slots=True)
class Found:
    """A person, a club or an outlet whose name fits; `key` is what its page is asked for by."""

    kind: str
    key: str
    name: str


@dataclass(frozen=True, slots=True)
class SourceCount:
    """A publisher by its documents: how many, and between which days they are dated."""

    outlet: str
    documents: int
    first: str
    last: str


def search(book: RumourBook, publishers: Publishers, asked: str, moment: datetime | None, limit: int) -> list[Found]:
    """What has a name with these words, the last of which may be only begun; people first, then clubs, then outlets.

    A club or a publisher that is called so as a whole, by whatever name, is the first of its kind.
    Only what stands in claims that were in force at the moment is found, and a person by one of his names.
    """
    words = fold(asked).split()
    if not 0 < len(words) <= _MOST_WORDS:
        return []
    database = book.ledger.database
    found: dict[tuple[str, str], Found] = {}
    for role in NameRole:
        enough = len(found) + limit
        # Of a day in the past many a name was not there yet: more of them are looked at.
        for number, text in names_begun(database, role, words, _LOOKED_AT if moment else min(_LOOKED_AT, 3 * limit)):
            hit = _seen(database, publishers, role, number, text, moment)
            if hit is not None:
                found.setdefault((hit.kind, fold(hit.name)), hit)
            if len(found) >= enough:
                break
        # Pages go by the register's name, which no text may have.
        known = _registered(book, publishers, role, _called(publishers.names, role, words), moment)
        for hit in islice(known, max(0, enough - len(found))):
            found.setdefault((hit.kind, fold(hit.name)), hit)
    for hit in _told_twice(book, [hit for hit in found.values() if hit.kind == NameRole.PERSON], moment):
        del found[hit.kind, fold(hit.name)]
    counted = publishers.of(database, moment)
    meant, outlet = _club_meant(book, publishers, asked.strip(), moment), publishers.key(asked.strip())
    for one in counted.values():
        hit = Found(NameRole.OUTLET.value, one.name, one.name)
        if one.key == outlet:
            meant.append(hit)
        elif _is_called(fold(one.name), words):
            found.setdefault((hit.kind, fold(hit.name)), hit)
    first = [found.pop((hit.kind, fold(hit.name)), hit) for hit in meant]
    return _fair(first + sorted(found.values(), key=lambda hit: (len(hit.name), hit.name)), limit)


def _told_twice(book: RumourBook, hits: list[Found], moment: datetime | None) -> Iterator[Found]:
    """Those that mean nobody but whom others mean; the register's name stays, else the fullest."""
    if len(hits) < 2:
        return
    known, told = book.register.people, set[str]()
    people = people_of_names(book, {hit.key: hit.name for hit in hits}, moment)
    for hit in sorted(hits, key=lambda hit: (hit.key not in known, len(people[hit.key]), -len(hit.name))):
        if people[hit.key] and people[hit.key] <= told:
            yield hit
        told |= people[hit.key]


def _club_meant(book: RumourBook, publishers: Publishers, name: str, moment: datetime | None) -> list[Found]:
    """The register's club of a name, where a document of the moment has it."""
    key = book.club_key(name)
    return list(_registered(book, publishers, NameRole.CLUB, [key] if key in book.register.clubs else [], moment))


def _called(names: Names, role: NameRole, words: list[str]) -> Iterator[str]:
    """The ids of the register's people or clubs whose name has these words, or who are also known by them."""
    yield from names.register.index.ids(" ".join(words), *_OTHER_NAMES.get(role, ()))
    longest = max(words, key=len)
    yield from (id_ for name, id_ in _folded(names).get(role, ()) if longest in name and _is_called(name, words))


@lru_cache(maxsize=1)
def _folded(names: Names) -> dict[NameRole, list[tuple[str, str]]]:
    """The folded name and the id of each person and club of the register."""
    return {
        NameRole.PERSON: [(fold(person.name), person.id) for person in names.register.people.values()],
        NameRole.CLUB: names.folded_clubs,
    }


def _registered(
    book: RumourBook, publishers: Publishers, role: NameRole, ids: Iterable[str], moment: datetime | None
) -> Iterator[Found]:
    """Those of some ids that a document of the moment has; a women's team also where texts call it as the men's."""
    database = book.ledger.database
    for part in parts(ids):
        numbers = name_numbers(database, role, part)
        for id_ in part:
            if id_ in numbers and (hit := _seen(database, publishers, role, numbers[id_], id_, moment)):
                yield hit
            elif role is NameRole.CLUB and book.names.is_womens(id_):
                reports = (report for rumour in book.iterate(RumourFilter(club=id_)) for report in rumour.reports)
                if any(moment is None or report.known_at <= moment for report in reports):
                    yield Found(role.value, id_, book.called(id_))


def clubs_fitting(book: RumourBook, club: str, found: Iterable[Rumour]) -> list[str]:
    """The clubs of some rumours in whose names these words stand; none where they name a club of the register."""
    if book.club_key(club) in book.register.clubs:
        return []
    named = (pair for r in found for pair in ((r.club, r.club_name), *zip(r.from_keys, r.from_names, strict=True)))
    return sorted({name for key, name in named if book.is_club(club, key, name)})


def doubts_about(book: RumourBook, club: str, found: Iterable[Rumour]) -> Iterator[str]:
    """What to say of a name that is no one club's: the clubs that it stands in, or the names that are near."""
    if book.club_key(club) in book.register.clubs:
        return
    fitting = clubs_fitting(book, club, found)
    if len(fitting) > 1:
        yield f"{club!r} fits {', '.join(fitting)}. Give a fuller name for one of them."
    elif not fitting and (near := _near(book.register, club)):
        yield f"No club is called {club!r}. Did you mean {' or '.join(near)}?"


def _near(register: Register, name: str) -> list[str]:
    """The clubs whose nickname, ground or city a name is; else the one whose name is nearest."""

    def clubs(*names: str) -> list[str]:
        ids = dict.fromkeys(entry.id for one in names for entry in register.index.lookup(one))
        return [register.clubs[id_].name for id_ in ids if id_ in register.clubs]

    return clubs(name) or clubs(*nearest(register, name))[:1]


def doubts_about_person(book: RumourBook, person: str) -> Iterator[str]:
    """What to say of a name that neither a rumour nor the register has: those with rumours who are called nearly so."""

    def is_rumoured(name: str) -> bool:
        return bool(book.rumours(RumourFilter(person=name, limit=1)))

    if is_rumoured(person):
        return
    called = book.register.people_called
    known = [] if called(person) else [one for name in nearest(book.register, person) for one in called(name)]
    if near := dict.fromkeys(one.name for one in known if is_rumoured(one.name)):
        yield f"No rumour has the name {person!r}. Did you mean {' or '.join(near)}?"


def _fair(hits: list[Found], limit: int) -> list[Found]:
    """As many as asked for, people first; each kind has its share, and what one does not use goes to the others."""
    kinds = [[hit for hit in hits if hit.kind == role.value] for role in NameRole]
    shares = [0] * len(kinds)
    for _ in range(min(limit, len(hits))):
        place = min((p for p, kind in enumerate(kinds) if shares[p] < len(kind)), key=lambda p: shares[p])
        shares[place] += 1
    return [hit for kind, share in zip(kinds, shares, strict=True) for hit in kind[:share]]


def _is_called(name: str, words: list[str]) -> bool:
    """Whether a folded name has these words, the last of which may be only begun."""
    return f" {words[-1]}" in f" {name}" and all(f" {word} " in f" {name} " for word in words[:-1])


def _seen(
    database: Database, publishers: Publishers, role: NameRole, name: int, text: str, moment: datetime | None
) -> Found | None:
    """The name as a document of the moment writes it."""
    said = as_written(database, role, name, moment)
    if said is None:
        return None
    register = publishers.names.register
    known = (
        register.people if role is NameRole.PERSON else register.clubs if role is NameRole.CLUB else register.outlets
    ).get(text)
    written = publishers.name(said, None) if role is NameRole.OUTLET else said
    shown = known.name if known else written
    return Found(role.value, shown if role is NameRole.OUTLET or not known else known.id, shown)


def source_counts(publishers: Mapping[str, Publisher]) -> list[SourceCount]:
    """All publishers, those with the most documents first."""
    found = sorted(publishers.values(), key=lambda publisher: (-publisher.documents, fold(publisher.name)))
    return [SourceCount(one.name, one.documents, one.first, one.last) for one in found]
