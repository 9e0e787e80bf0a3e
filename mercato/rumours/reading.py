"""What joining reads from the ledger: the claims in force, the heads and texts of their documents."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import islice
from typing import NamedTuple, TypeVar, cast

import msgspec

from mercato.ledger import DocumentHead
from mercato.ledger.dialect import Database
from mercato.ledger.queries import Where, chosen_reading, latest_version, visible_documents
from mercato.ledger.rows import HEAD_COLUMNS, document_head
from mercato.model import Block, Claim
from mercato.model.folding import fold
from mercato.rumours.edits import Since, Version, all_dated

T = TypeVar("T")
State = tuple[object, ...]

_AT_ONCE = 500
_HEAD = ", ".join(f"d.{column}" for column in HEAD_COLUMNS)
_CLAIM = msgspec.json.Decoder(Claim)
_BLOCKS = msgspec.json.Decoder(tuple[Block, ...])


class ClaimRow(NamedTuple):
    """A claim in force with its number in the ledger and its document, which has the claim's own times."""

    number: int
    claim: Claim
    source: DocumentHead
    since: Since | None = None


class Text(NamedTuple):
    """A document's text."""

    id: str
    language: str | None
    text: str
    blocks: tuple[Block, ...]


def claims_in_force(
    database: Database, moment: datetime | None = None, articles: Sequence[str] | None = None
) -> Iterator[ClaimRow]:
    """The claims of each article's last text in its chosen reading, at a moment; of all articles or of some."""
    if articles is None:
        yield from _claims(database, moment, None)
        return
    for part in parts(articles):
        yield from _claims(database, moment, part)


def _claims(database: Database, moment: datetime | None, articles: Sequence[str] | None) -> Iterator[ClaimRow]:
    where = Where()
    if articles is not None:
        where.add(f"d.key IN ({marks(articles)})", *articles)
    visible_documents(where, moment)
    latest_version(where, moment)
    chosen_reading(where, moment)
    sql = f"SELECT c.number, c.body, {_HEAD} FROM document d JOIN claim c ON c.document_id = d.id{where.sql}"
    yield from _dated(database, moment, map(_row, database.execute(sql, where.parameters)))


def claims_numbered(database: Database, numbers: Sequence[int]) -> Iterator[ClaimRow]:
    """Claims by their numbers in the ledger."""
    for part in parts(numbers):
        sql = (
            f"SELECT c.number, c.body, {_HEAD} FROM claim c JOIN document d ON d.id = c.document_id "
            f"WHERE c.number IN ({marks(part)})"
        )
        yield from _dated(database, None, map(_row, database.execute(sql, part)))


def claims_dropped(database: Database, articles: Sequence[str]) -> Iterator[ClaimRow]:
    """Of each story that one of some articles had, and has no longer, its first claim."""
    tables = "document d JOIN claim c ON c.document_id = d.id"
    last = Where([f"d.key IN (SELECT key FROM document WHERE key IN ({marks(articles)}) AND version > 1)"], [*articles])
    latest_version(last, None)
    for article, text in database.execute(f"SELECT d.key, d.id FROM document d{last.sql}", last.parameters):
        where = Where(["d.key = ?"], [article])
        chosen_reading(where, None)
        firsts = (
            f"SELECT min(c.number) FROM {tables}{where.sql} GROUP BY c.person_folded, c.kind, c.to_folded "
            "HAVING count(CASE WHEN d.id = ? THEN 1 END) = 0"
        )
        sql = f"SELECT c.number, c.body, {_HEAD} FROM {tables} WHERE c.number IN ({firsts})"
        yield from map(_row, database.execute(sql, [*where.parameters, text]))


def _dated(database: Database, moment: datetime | None, rows: Iterable[ClaimRow]) -> Iterator[ClaimRow]:
    """Those of an edited article with the times since which it has said them."""
    edited: dict[DocumentHead, dict[str, list[ClaimRow]]] = {}
    for row in rows:
        if row.source.version == 1:
            yield row
        else:
            edited.setdefault(row.source, {}).setdefault(fold(row.claim.person.name), []).append(row)
    for head, people in edited.items():
        texts = history(database, head.key)
        del texts[: [one.id for one, _ in texts].index(head.id)]
        bodies = _claims_on(database, moment, head.key, people)
        for person, his in people.items():
            # Decoded person by person: the versions of a long blog hold tens of thousands of claims.
            versions = [
                Version(one, text, [*map(_CLAIM.decode, bodies.get((one.id, person), ()))]) for one, text in texts
            ]
            for row, times in zip(his, all_dated([row.claim for row in his], versions), strict=True):
                yield ClaimRow(row.number, row.claim, *times)


def history(database: Database, article: str) -> list[tuple[DocumentHead, str]]:
    """The texts that an article has had, the newest first."""
    sql = f"SELECT d.text, {_HEAD} FROM document d WHERE d.key = ?"
    found = [(document_head(tuple(rest)), str(text)) for text, *rest in database.execute(sql, (article,))]
    return sorted(found, key=lambda one: (one[0].seen_at, one[0].version), reverse=True)


def _claims_on(
    database: Database, moment: datetime | None, article: str, people: Iterable[str]
) -> dict[tuple[str, str], list[str]]:
    """What all texts of an article claim of some people, as JSON, by text and folded name."""
    found: dict[tuple[str, str], list[str]] = {}
    for part in parts(people):
        # As an expression the name has no index, which would lead through all that was ever said of a star.
        where = Where(["d.key = ?", f"c.person_folded || '' IN ({marks(part)})"], [article, *part])
        chosen_reading(where, moment)
        sql = f"SELECT d.id, c.person_folded, c.body FROM document d JOIN claim c ON c.document_id = d.id{where.sql}"
        for id_, person, body in database.execute(sql, where.parameters):
            found.setdefault((str(id_), str(person)), []).append(str(body))
    return found


def texts(database: Database, ids: Sequence[str]) -> Iterator[Text]:
    """The texts of documents."""
    for part in parts(ids):
        sql = f"SELECT id, language, text, blocks FROM document WHERE id IN ({marks(part)})"
        for id_, language, text, blocks in database.execute(sql, part):
            yield Text(str(id_), cast("str | None", language), str(text), _BLOCKS.decode(str(blocks)))


def articles_since(database: Database, choice: int, sighting: int) -> list[str]:
    """Keys of the articles with a choice of a reading or a sighting after these numbers, in the ledger's order."""
    sql = (
        "SELECT d.key, min(d.number) FROM document d WHERE d.id IN (SELECT document_id FROM choice WHERE number > ?) "
        "OR d.key IN (SELECT key FROM sighting WHERE number > ?) GROUP BY d.key ORDER BY min(d.number)"
    )
    return [str(row[0]) for row in database.execute(sql, (choice, sighting))]


def state_of(database: Database) -> State:
    """What changes whenever the ledger grows: the numbers of its last sighting, choice and verdict."""
    counted = (f"(SELECT max(number) FROM {table})" for table in ("sighting", "choice", "verdict"))
    return tuple(database.execute(f"SELECT {', '.join(counted)}")[0])


def parts(items: Iterable[T]) -> Iterator[list[T]]:
    """The items in lists short enough for one statement's parameters."""
    rest = iter(items)
    while part := list(islice(rest, _AT_ONCE)):
        yield part


def marks(items: Sequence[object]) -> str:
    """A `?` for each item."""
    return ", ".join("?" * len(items))


def _row(row: tuple[object, ...]) -> ClaimRow:
    number, body, *head = row
    return ClaimRow(int(str(number)), _CLAIM.decode(str(body)), document_head(tuple(head)))
