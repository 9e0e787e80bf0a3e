"""Whom a user means by what he types: every face asks here, so that a name is the same person or source in all."""

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, NamedTuple

from mercato.errors import Misused
from mercato.model.folding import fold
from mercato.register.index import spellings, untyped
from mercato.rumours.filters import RumourFilter, has_words
from mercato.rumours.names import PLAIN, Names, block_of, is_plain
from mercato.rumours.spellings import Spellings
from mercato.rumours.verdicts import Judged

if TYPE_CHECKING:
    from mercato.ledger import StoredClaim
    from mercato.register import Register
    from mercato.rumours.book import RumourBook


class Meant(NamedTuple):
    """The key of a person, and whether the register or a rumour has him so far."""

    key: str
    is_known: bool = True


def person_meant(book: RumourBook, person: str) -> Meant:
    """Whom a verdict is on: by an id, a name, NAME @ CLUB, or a part of a name.

    Raises Misused where several fit, or only a club.
    """
    key = book.person_key(person)
    if key in book.register.people or book.rumours(RumourFilter(people=frozenset([key]), limit=1)):
        return Meant(key)
    name, _, club = (part.strip() for part in person.partition("@"))
    found = book.rumours(RumourFilter(person=name, club=club or None))
    names = sorted({said for rumour in found for said in rumour.names})
    if not found and not club and (name in book.register.clubs or book.register.is_club(name)):
        raise Misused(f"{name!r} is a club, and verdicts are on people. For a person called so, write NAME @ CLUB.")
    if not found or fold(name) in map(fold, names):
        return Meant(key, is_known=bool(found))
    if len({rumour.person for rumour in found}) > 1:
        raise Misused(f"{name!r} may be any of {', '.join(names)}. Give the whole name.")
    return Meant(book.person_key(f"{found[0].person_name} @ {club}") if club else found[0].person)


def are_still_one(book: RumourBook, *keys: str) -> bool:
    """Whether some keys for NAME @ CLUB all lead to the same person's rumours, as with a club that only wants him."""
    found = []
    for key in keys:
        name, _, club = key.removeprefix(PLAIN).partition("@")
        his = book.rumours(RumourFilter(person=name, club=club.removeprefix(PLAIN))) if club else []
        found.append({rumour.person for rumour in his})
    return all(found) and len(set().union(*found)) == 1


def other_names(book: RumourBook, name: str) -> tuple[list[str], Callable[[StoredClaim], bool]]:
    """The ids and names under which further claims on a person may stand, and whether a claim is on that person.

    Nothing is joined for it. Spellings that only joining finds to be one count as far as the store has them.
    """
    maker = book.entry_maker()
    register, known = book.register, maker.judged
    nodes = set(map(known.key, _keys_called(name, register, known)))
    if book.has_tables:
        his = "SELECT person FROM rumour_person WHERE block = ? AND node = ?"
        sql = f"SELECT node FROM rumour_person WHERE person IN (SELECT CAST(? AS TEXT) UNION {his})"
        rows = [row for node in nodes for row in book.ledger.database.execute(sql, (node, block_of(name), node))]
        nodes |= {str(node) for (node,) in rows}
    keys = nodes | {key for key, person in known.same.items() if person in nodes}
    names = {key for key in keys if not is_plain(key, register)}.union(*(_names_of(key, register) for key in keys))
    # Who asks for some words finds all names that hold them.
    further = [one for one in names if not any(f" {part} " in f" {one} " for part in names - {one} | {fold(name)})]

    def is_his(stored: StoredClaim) -> bool:
        is_called_so = has_words(map(fold, spellings(stored.claim.person.name)[1:]), name)
        return is_called_so or known.key(maker.node(stored.claim)) in nodes

    typed = set() if name in register.people else untyped(name)
    return sorted({*further, *typed} - {name, ""}), is_his


def _keys_called(name: str, register: Register, known: Judged) -> list[str]:
    """Those of a whole name, and those of merged people of whose name it is a part."""
    if name in register.people or name.startswith(PLAIN):
        return [name]
    whole = [person.id for person in register.people_called(name)] or [PLAIN + fold(name)]
    return whole + [key for key in (*known.same, *known.same.values()) if has_words(_names_of(key, register), name)]


def _names_of(key: str, register: Register) -> set[str]:
    """Folded."""
    if person := register.people.get(key):
        return {fold(one) for one in (person.name, *(other.text for other in person.names))}
    return {key.removeprefix(PLAIN).partition("@")[0]} if is_plain(key, register) else set()


def sources_meant(names: Names, sources: Mapping[str, str], name: str) -> list[str]:
    """Of some sources, given as names by key, the keys of those that an id, a domain or any name means.

    A surname means the one journalist of the register among them who has it, unless an outlet is called so.
    """
    register, key = names.register, names.outlet_key(name, None)
    first = Spellings(register, sources).first
    called = set(map(fold, (name, key, first(name), first(key), names.source_name(key, name))))
    found = [one for one, shown in sources.items() if fold(one) in called or fold(shown) in called]
    if found or key in register.outlets:
        return found
    writers = [one for one in sources if one in register.journalists and fold(sources[one]).endswith(f" {fold(name)}")]
    return writers if len(writers) == 1 else []
