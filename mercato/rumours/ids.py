"""A rumour's id, and the ids that it has had."""

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import replace
from itertools import product

from mercato.ledger.dialect import Database
from mercato.ledger.names import NameRole
from mercato.ledger.search import ids_begun
from mercato.model import Claim, ClaimKind, ClubRef, PersonRef
from mercato.model.folding import fold
from mercato.model.rumours import Rumour
from mercato.rumours.entries import Entry, EntryMaker
from mercato.rumours.names import PLAIN, Names, person_plain


def rumour_id(person: str, kind: ClaimKind, club: str, window: str) -> str:
    """A rumour's id: it stays while person, club and window do, and is one of its `aliases` after that."""
    return hashlib.sha256("\0".join((person, kind.value, club, window)).encode()).hexdigest()[:12]


def id_as_read(claim: Claim, window: str, names: Names) -> str:
    """The id of a claim's rumour by what no verdict or import changes: shipped ids, else the names as read."""

    def key(who: PersonRef | ClubRef) -> str:
        return who.id if who.id and names.is_shipped(who) else PLAIN + fold(who.name)

    return rumour_id(key(claim.person), claim.kind, key(claim.goal) if claim.goal else "", window)


def merged_keys(entries: Iterable[Entry]) -> dict[str, set[str]]:
    """For each block of names the keys that one person's entries have lost by merges."""
    found: dict[str, set[str]] = {}
    for entry in entries:
        found.setdefault(entry.block, set()).update(entry.former_keys)
    return found


def with_aliases(rumour: Rumour, entries: Iterable[Entry], merged: Mapping[str, set[str]], names: Names) -> Rumour:
    """With the ids that its entries would give it alone, before each verdict or import, or by common deadlines."""
    ids: set[str] = set()
    maker = EntryMaker(names)
    for entry in entries:
        person, goal = entry.claim.person, entry.claim.goal
        plain = () if names.is_shipped(person) else (person_plain(person), f"{person_plain(person)}@{entry.home}")
        unlisted = (PLAIN + fold(goal.name),) if goal and not names.is_shipped(goal) else ()
        clubs = {rumour.club, entry.club, entry.club_read or entry.club, (goal and goal.id) or entry.club, *unlisted}
        clubs.update(names.club_before(rumour.club))
        people = {rumour.person, entry.node, maker.node(entry.claim), person.id or entry.node, *plain}
        # No verdict names a bare surname: it has gone wherever the full name went.
        people.update(entry.former_keys if entry.node == rumour.person else merged[entry.block])
        people |= {former for key in people for former in names.person_before(key)}
        windows = {rumour.window, entry.moved_from or rumour.window, maker.common_window(entry)}
        ids.update(rumour_id(one, entry.claim.kind, *rest) for one in people for rest in product(clubs, windows))
    return replace(rumour, aliases=tuple(sorted(ids - {rumour.id})))


def former_person_keys(rumour: Rumour, same: Mapping[str, str], names: Names, database: Database) -> list[str]:
    """The keys of persons of which a rumour's aliases are made; `same` is that of the verdicts in force."""
    plain = [PLAIN + fold(name) for name in rumour.names]
    known = (person.id for name in rumour.names for person in names.register.people_called(name))
    merged = (key for key, person in same.items() if person == rumour.person)
    keys = {*plain, *(f"{key}@{rumour.home}" for key in plain), *known, *merged}
    for key in plain if names.register.imported else ():  # ids made of the name, with a birth since corrected
        keys.update(ids_begun(database, NameRole.PERSON, key.replace(" ", "-")))
    keys |= {former for key in (rumour.person, *keys) for former in names.person_before(key)}
    return sorted(key for key in keys if rumour_id(key, rumour.kind, rumour.club, rumour.window) in rumour.aliases)
