"""Whom claims are on once they are joined: the key that their rumours have, also for facts that make no rumour."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from mercato.rumours.joining import people_of
from mercato.rumours.reading import claims_in_force, marks, parts

if TYPE_CHECKING:
    from mercato.ledger import StoredClaim
    from mercato.rumours.book import RumourBook


def people_of_claims(book: RumourBook, claims: Sequence[StoredClaim]) -> dict[str, str]:
    """By a claim's id the key of its person at the book's moment; one that is not in force goes by itself alone."""
    database, maker = book.ledger.database, book.entry_maker()
    found: dict[str, str] = {}
    if book.is_joined():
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
