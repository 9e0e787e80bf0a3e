"""Reading the ledger, as it stands now or as it stood at a moment."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import batched
from typing import Any, override

from mercato.errors import Misused, NotFound
from mercato.ledger.dialect import Database
from mercato.ledger.firsts import first_counted
from mercato.ledger.moments import stamp
from mercato.ledger.names import Named, NameRole, documents_named, documents_on_own_club, names_meant
from mercato.ledger.queries import (
    Where,
    claim_by_prefix_query,
    claims_query,
    date_bounds,
    documents_by_date_queries,
    latest_version,
    visible_documents,
)
from mercato.ledger.records import ClaimFilter, Counts, Skip, StoredClaim, StoredDocument
from mercato.ledger.rows import WHOLE, skip, stored_claim, stored_document
from mercato.model import ClaimKind

_SHOWN_CANDIDATES = 5
_PAGE = 500
_MOST_ROWS = 2**63 - 1  # the highest LIMIT that a database takes
# Documents looked at first for a short list; the next look is at a whole page.
_FEW = 50
_OF_OWN_CLUB = frozenset(ClaimKind) - {ClaimKind.MOVE, ClaimKind.EXIT}


class LedgerView:
    """What can be read. With a moment, only what had been published and seen by then is there."""

    def __init__(self, database: Database, moment: datetime | None = None) -> None:
        self._database = database
        self.moment = moment

    def documents(
        self, key: str | None = None, versions: str = "all", address: str | None = None
    ) -> Iterator[StoredDocument]:
        """The documents in the order in which they were written down; `versions="latest"` leaves out older texts.

        No index has the `address`: asking by it looks at all documents.
        """
        where = Where()
        visible_documents(where, self.moment)
        if key is not None:
            where.add("d.key = ?", key)
        if address is not None:
            where.add("d.address = ?", address)
        if versions == "latest":
            latest_version(where, self.moment)
        return self._pages_of_documents(where)

    def _pages_of_documents(self, where: Where) -> Iterator[StoredDocument]:
        """In pages by number, so that neither the memory nor a long transaction grows with the ledger."""
        after = 0
        while True:
            page = Where([*where.conditions, "d.number > ?"], [*where.parameters, after])
            sql = f"SELECT d.number, {WHOLE} FROM document d{page.sql} ORDER BY d.number LIMIT ?"
            rows = self._database.execute(sql, [*page.parameters, _PAGE])
            yield from (stored_document(row[1:]) for row in rows)
            if len(rows) < _PAGE:
                return
            after = int(str(rows[-1][0]))

    def document(self, id_: str) -> StoredDocument:
        """The document of an id; NotFound where it is not there (or was not, at the view's moment)."""
        where = Where(["d.id = ?"], [id_])
        visible_documents(where, self.moment)
        found = next(self._pages_of_documents(where), None)
        if found is None:
            raise NotFound(f"There is no document {id_!r} in the ledger {self._database.place}.")
        return found

    def claims(self, asked: ClaimFilter | None = None, **filters: Any) -> list[StoredClaim]:
        """The claims that a filter lets through, newest publication first; keywords are the fields of ClaimFilter."""
        wanted = replace(asked or ClaimFilter(), **filters)
        named = any(name is not None for name in (wanted.person, wanted.club, wanted.outlet))
        if not named and wanted.limit is None:
            sql, parameters = claims_query(wanted, self.moment)
            return [stored_claim(row) for row in self._database.execute(sql, parameters)]
        found: list[StoredClaim] = []
        for numbers in self._documents_named(wanted) if named else self._documents_by_date(wanted):
            self._add_claims(found, numbers, wanted)
            if wanted.limit is not None and len(found) >= wanted.limit:
                break
        return found[: wanted.limit]

    def claims_of(self, document_id: str) -> list[StoredClaim]:
        """The claims of one text in the reading it goes by, in their order; none where there is no such text."""
        number = self._database.value("SELECT number FROM document WHERE id = ?", (document_id,))
        if number is None:
            return []
        return self.claims_in([int(str(number))], ClaimFilter(versions="all"))

    def is_superseded(self, stored: StoredClaim) -> bool:
        """Whether a claim no longer counts: its text was changed, amended or read again. Its id still finds it."""
        counting = (one.claim for one in self.claims_of(stored.source.id))
        return self.later_text(stored) is not None or stored.claim not in counting

    def later_text(self, stored: StoredClaim) -> StoredDocument | None:
        """The text that the article of a claim has now, where that is another."""
        return next(
            (one for one in self.documents(stored.source.key, "latest") if one.document.id != stored.source.id), None
        )

    def claims_in(self, numbers: Sequence[int], asked: ClaimFilter, most: int | None = None) -> list[StoredClaim]:
        """The claims asked for in the documents of some numbers, newest publication first.

        All, or the first `most`, whatever the filter's limit.
        """
        sql, parameters = claims_query(asked, self.moment, numbers)
        if most is not None:
            sql, parameters = f"{sql} LIMIT ?", [*parameters, min(most, _MOST_ROWS)]
        return [stored_claim(row) for row in self._database.execute(sql, parameters)]

    def _documents_named(self, wanted: ClaimFilter) -> Iterator[list[int]]:
        named = self._named(wanted)
        by_club_alone = wanted.person is None and wanted.outlet is None
        if by_club_alone and wanted.kinds and _OF_OWN_CLUB.issuperset(wanted.kinds):
            return iter([documents_on_own_club(self._database, named, wanted.kinds)])
        return documents_named(self._database, named, wanted.limit is not None)

    def _documents_by_date(self, wanted: ClaimFilter) -> Iterator[list[int]]:
        """The numbers of all documents that may be meant, newest first, in runs."""
        before, size = None, _FEW
        while True:
            queries = documents_by_date_queries(wanted, self.moment, before, size)
            found = (row for query in queries for row in self._database.execute(*query))
            rows = sorted(((str(dated), int(str(number))) for dated, number in found), reverse=True)[:size]
            yield [number for _, number in rows]
            if len(rows) < size:
                return
            before, size = rows[-1], _PAGE

    def _named(self, wanted: ClaimFilter) -> Named:
        given = ((NameRole.PERSON, wanted.person), (NameRole.CLUB, wanted.club), (NameRole.OUTLET, wanted.outlet))
        meant = {role: names_meant(self._database, role, name) for role, name in given if name is not None}
        for name in wanted.club_names if wanted.club is not None else ():
            meant[NameRole.CLUB] += names_meant(self._database, NameRole.CLUB, name)
        return Named(tuple(meant.values()), *date_bounds(wanted, self.moment))

    def _add_claims(self, found: list[StoredClaim], numbers: list[int], wanted: ClaimFilter) -> None:
        """Add the claims asked for among documents in the order that lists go by, no further than the limit reaches."""
        size, start = min(max(wanted.limit or _PAGE, _FEW), _PAGE), 0
        while start < len(numbers) and (wanted.limit is None or len(found) < wanted.limit):
            found += self.claims_in(numbers[start : start + size], wanted, wanted.limit and wanted.limit - len(found))
            size, start = _PAGE, start + size

    def claim(self, prefix: str) -> tuple[StoredClaim, StoredDocument]:
        """What `claim_alone` finds, with its document."""
        stored = self.claim_alone(prefix)
        return stored, self.document(stored.claim.document_id)

    def claim_alone(self, prefix: str) -> StoredClaim:
        """A claim by its id or the beginning of it; of several readings, in the one that counts.

        NotFound where no claim begins so; Misused where several do.
        """
        if not prefix:
            raise Misused("An empty claim id names no claim; `mercato claims` lists them with their ids.")
        sql, parameters = claim_by_prefix_query(prefix, self.moment)
        found = [stored_claim(row) for row in self._database.execute(sql, parameters)]
        exact = [stored for stored in found if stored.claim.id == prefix]
        ids = sorted({stored.claim.id for stored in exact or found})
        if not ids:
            raise NotFound(
                f"No claim has an id that begins with {prefix!r}; `mercato claims` lists them with their ids."
            )
        if len(ids) > 1:
            shown = ", ".join(ids[:_SHOWN_CANDIDATES]) + (", ..." if len(ids) > _SHOWN_CANDIDATES else "")
            raise Misused(f"{len(ids)} claims have an id that begins with {prefix!r}: {shown}. Give more of the id.")
        return (exact or found)[0]

    def counts(self) -> Counts:
        """How many rows there are."""
        documents = Where()
        visible_documents(documents, self.moment)
        readings, skips = Where(list(documents.conditions), list(documents.parameters)), Where()
        if self.moment is not None:
            # As for texts, the row's own moment mostly spares the look at its choices.
            readings.add(f"(r.seen_at <= ? OR {first_counted('r', 'number')} <= ?)", *[stamp(self.moment)] * 2)
            skips.add("recorded_at <= ?", stamp(self.moment))
        read = f"FROM reading r JOIN document d ON d.id = r.document_id{readings.sql}"
        return Counts(
            *self._counted(f"SELECT count(DISTINCT d.key), count(*) FROM document d{documents.sql}", documents),
            *self._counted(f"SELECT count(*), COALESCE(sum(r.claims), 0) {read}", readings),
            *self._counted(f"SELECT count(*) FROM skip{skips.sql}", skips),
        )

    def skips(self) -> list[Skip]:
        """What could not be read, oldest first."""
        where = Where()
        if self.moment is not None:
            where.add("recorded_at <= ?", stamp(self.moment))
        sql = f"SELECT input_name, reason, advice, recorded_at FROM skip{where.sql} ORDER BY number"
        return [skip(row) for row in self._database.execute(sql, where.parameters)]

    def _counted(self, sql: str, where: Where) -> list[int]:
        return [int(str(number)) for number in self._database.execute(sql, where.parameters)[0]]


class TextsAtHand(LedgerView):
    """A view that has fetched some texts with their claims at once, for a list that asks about each in turn.

    It answers as the view that it is made of did at that instant, so it is for one answer only.
    """

    def __init__(self, view: LedgerView, document_ids: Iterable[str]) -> None:
        super().__init__(view._database, view.moment)
        self._documents: dict[str, StoredDocument] = {}
        self._claims: dict[str, list[StoredClaim]] = {}
        for ids in batched(set(document_ids), _PAGE, strict=False):
            self._fetch(ids)
        self._by_id = {stored.claim.id: stored for claims in self._claims.values() for stored in claims}

    def _fetch(self, ids: Sequence[str]) -> None:
        where = Where([f"d.id IN ({', '.join('?' * len(ids))})"], list(ids))
        visible_documents(where, self.moment)
        rows = self._database.execute(f"SELECT d.number, {WHOLE} FROM document d{where.sql}", where.parameters)
        found = {int(str(row[0])): stored_document(row[1:]) for row in rows}
        self._documents |= {stored.document.id: stored for stored in found.values()}
        for stored in self.claims_in([*found], ClaimFilter(versions="all")) if found else ():
            self._claims.setdefault(stored.source.id, []).append(stored)

    @override
    def document(self, id_: str) -> StoredDocument:
        return self._documents.get(id_) or super().document(id_)

    @override
    def claims_of(self, document_id: str) -> list[StoredClaim]:
        return self._claims.get(document_id) or super().claims_of(document_id)

    @override
    def claim_alone(self, prefix: str) -> StoredClaim:
        return self._by_id.get(prefix) or super().claim_alone(prefix)
