"""Whom claims are on once they are joined: the key that their rumours have, also for facts that make no rumour."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import TYPE_CHECKING

from mercato.ledger.names import NameRole
from mercato.ledger.search import claims_on, name_numbers
from mercato.model.folding import fold
from mercato.rumours.entries import EntryMaker
from mercato.rumours.joining import people_of
from mercato.rumours.names import PLAIN, block_of
from mercato.rumours.reading import claims_in_force, claims_numbered, marks, parts
from mercato.rumours.verdicts import judged, verdicts

if TYPE_CHECKING:
    from mercato.ledger import StoredClaim
    from mercato.ledger.dialect import Database
    from mercato.rumours.book import RumourBook

_NEWEST = 10
"""Claims of a name by which it is told whom it meant on a day in the past: a search can't wait for all to be joined."""


def people_of_claims(book: RumourBook, claims: Sequence[StoredClaim]) -> dict[str, str]:
    """By a claim's id the key of its person at the book's moment; one that is not in force goes by itself alone."""
    database, maker = book.ledger.database, book.entry_maker()
    found: dict[str, str] = {}
    if book.is_joined() and not book.lags:
        for part in parts(stored.claim.id for stored in claims):
            sql = (
                "SELECT c.id, p.person FROM claim c JOIN rumour_entry e ON e.claim = c.number "
                f"JOIN rumour_person p ON p.block = e.block AND p.node = e.node WHERE c.id IN ({marks(part)})"
            )
            found |= {str(id_): str(person) for id_, person in database.execute(sql, part)}
    elif claims:
        entries = [maker.entry(*row) for row in claims_in_force(database, book.moment)]
        people = people_of(entries, maker.judged)
        found = {entry.claim.id: people[entry.block, entry.node] for entry in entries}
    return {one.claim.id: found.get(one.claim.id) or maker.judged.key(maker.node(one.claim)) for one in claims}


def people_of_names(book: RumourBook, named: Mapping[str, str], moment: datetime | None) -> dict[str, set[str]]:
    """The keys of the people whom each of a few names means at a moment; `named` has the names by id, or by themselves.

    That is whom its newest claims are on, and whoever is called so without the register knowing whom.
    """
    database, is_joined = book.ledger.database, moment is None and book.is_joined()
    maker = EntryMaker(book.names, judged(verdicts(database, moment), book.names))
    texts = {key: key if key in book.register.people else fold(key) for key in named}
    numbers, blocks = name_numbers(database, NameRole.PERSON, [*texts.values()]), Counter(map(block_of, named.values()))
    claims = {}
    for key, text in texts.items():
        most = 1 if is_joined or blocks[block_of(named[key])] == 1 else _NEWEST
        claims[key] = claims_on(database, numbers[text], moment, most) if text in numbers else []
    wanted = set[int]().union(*claims.values())
    places = _places_joined(database, wanted) if is_joined else {}
    entries = [maker.entry(*row) for row in claims_numbered(database, sorted(wanted - places.keys()))]
    places |= {entry.number: (entry.block, entry.node) for entry in entries}
    if is_joined:
        among = [*{*blocks, *(block for block, _ in places.values())}]
        sql = f"SELECT block, node, person FROM rumour_person WHERE block IN ({marks(among)})"
        people = {(str(block), str(node)): str(person) for block, node, person in database.execute(sql, among)}
    else:
        by_number = {entry.number: entry for entry in entries}
        people = people_of((by_number[number] for his in claims.values() for number in his), maker.judged)
    found = {key: {people.get(places[number], places[number][1]) for number in his} for key, his in claims.items()}
    by_node = {PLAIN + text: key for key, text in texts.items()}
    for (_, node), person in people.items():
        if called := by_node.get(node.partition("@")[0]):
            found[called].add(person)
    return found


def _places_joined(database: Database, claims: Iterable[int]) -> dict[int, tuple[str, str]]:
    """Block and node of those among some claims that have been joined: that spares reading them."""
    return {
        int(str(claim)): (str(block), str(node))
        for part in parts(claims)
        for claim, block, node in database.execute(
            f"SELECT claim, block, node FROM rumour_entry WHERE claim IN ({marks(part)})", part
        )
    }
