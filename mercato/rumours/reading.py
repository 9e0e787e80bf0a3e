"""What joining reads from the ledger: the claims in force, the heads and texts of their documents."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial
from itertools import islice, product
from typing import NamedTuple, cast

import msgspec

from mercato.ledger import DocumentHead
from mercato.ledger.dialect import Database
from mercato.ledger.firsts import TAKEN_BACK, stands
from mercato.ledger.queries import Where, chosen_reading, latest_version, visible_documents
from mercato.ledger.rows import HEAD, document_head
from mercato.model import Block, Claim
from mercato.model.folding import fold
from mercato.rumours.edits import Since, Texts, Version, all_dated, carried, is_dated_alike, replaced_by, with_times

State = tuple[object, ...]

_AT_ONCE = 500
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


class _Dates(msgspec.Struct):
    """What was found for a text's claims, by their ids. It rests on it and earlier `texts`, as chosen and seen."""

    texts: list[tuple[str, int, datetime]]
    since: dict[str, Since]


def claims_in_force(database: Database, moment: datetime | None = None) -> Iterator[ClaimRow]:
    """The claims of each article's last text in its chosen reading, at a moment."""
    return _dated(database, _claims(database, moment, None), partial(_followed, database, moment), moment)


def claims_taken(database: Database, articles: Sequence[str]) -> Iterator[ClaimRow]:
    """The claims in force of some articles. Their dates are kept for the next version, in the open transaction."""
    for part in parts(articles):
        yield from _dated(database, _claims(database, None, part), partial(_followed_on, database))


def _claims(database: Database, moment: datetime | None, articles: Sequence[str] | None) -> Iterator[ClaimRow]:
    where = Where()
    if articles is not None:
        where.add(f"d.key IN ({marks(articles)})", *articles)
    visible_documents(where, moment)
    latest_version(where, moment)
    chosen_reading(where, moment)
    sql = f"SELECT c.number, c.body, {HEAD} FROM document d JOIN claim c ON c.document_id = d.id{where.sql}"
    return map(_row, database.execute(sql, where.parameters))


def claims_numbered(database: Database, numbers: Sequence[int]) -> Iterator[ClaimRow]:
    """Claims by their numbers in the ledger."""
    for part in parts(numbers):
        sql = (
            f"SELECT c.number, c.body, {HEAD} FROM claim c JOIN document d ON d.id = c.document_id "
            f"WHERE c.number IN ({marks(part)})"
        )
        yield from _dated(database, map(_row, database.execute(sql, part)), partial(_followed, database, None))


def claims_dropped(database: Database, articles: Sequence[str], moment: datetime | None = None) -> Iterator[ClaimRow]:
    """Of each story that one of some articles had, and has no longer at a moment, its first claim."""
    tables = "document d JOIN claim c ON c.document_id = d.id"
    last = Where([f"d.key IN (SELECT key FROM document WHERE key IN ({marks(articles)}) AND version > 1)"], [*articles])
    latest_version(last, moment)
    for article, text in database.execute(f"SELECT d.key, d.id FROM document d{last.sql}", last.parameters):
        where = Where(["d.key = ?"], [article])
        visible_documents(where, moment)
        chosen_reading(where, moment)
        firsts = (
            f"SELECT min(c.number) FROM {tables}{where.sql} GROUP BY c.person_folded, c.kind, c.to_folded "
            "HAVING count(CASE WHEN d.id = ? THEN 1 END) = 0"
        )
        sql = f"SELECT c.number, c.body, {HEAD} FROM {tables} WHERE c.number IN ({firsts})"
        yield from map(_row, database.execute(sql, [*where.parameters, text]))


def _dated(
    database: Database,
    rows: Iterable[ClaimRow],
    follow: Callable[[Texts, Sequence[Claim]], dict[str, Since]],
    moment: datetime | None = None,
) -> Iterator[ClaimRow]:
    """Those of an edited article with the times since which it has said them."""
    edited: dict[DocumentHead, list[ClaimRow]] = {}
    for row in rows:
        if row.source.is_edit:
            edited.setdefault(row.source, []).append(row)
        else:
            yield row
    for head, held in edited.items():
        texts = history(database, head.key)
        heads = {one.id: one for one, _ in texts}
        until_then = texts[list(heads).index(head.id) :]
        claims = [row.claim for row in held]
        found = follow(until_then, claims)
        replaced = {
            claim.id: tuple(version.head for version in versions if version.like(claim))
            for his, versions in _by_person(database, moment, replaced_by(until_then), claims)
            for claim in his
        }
        for row in held:
            since = replace(found[row.claim.id], replaced=replaced[row.claim.id], oldest=texts[-1][0].id)
            yield ClaimRow(row.number, row.claim, with_times(head, heads.get(since.first_text or ""), since), since)


def _followed(database: Database, moment: datetime | None, texts: Texts, claims: Sequence[Claim]) -> dict[str, Since]:
    """Since when claims of the first of some texts have been said, by their ids."""
    found: dict[str, Since] = {}
    for his, versions in _by_person(database, moment, texts, claims):
        found |= all_dated(his, versions)
    return found


def _followed_on(database: Database, texts: Texts, claims: Sequence[Claim]) -> dict[str, Since]:
    """The same for all its claims, going on from what was kept: only a story that has changed is followed back."""
    heads, article = [head for head, _ in texts], texts[0][0].key
    sql = "SELECT d.id, max(h.number) FROM document d JOIN choice h ON h.document_id = d.id WHERE d.key = ?"
    choices = {id_: int(str(number)) for id_, number in database.execute(f"{sql} GROUP BY d.id", (article,))}
    dates = _Dates([(head.id, choices.get(head.id, 0), head.seen_at) for head in heads], {})
    for (body,) in database.execute("DELETE FROM rumour_dates WHERE article = ? RETURNING body", (article,)):
        kept = msgspec.json.decode(str(body), type=_Dates)
        new = len(texts) - len(kept.texts)
        if new > 0 and dates.texts[new:] == kept.texts and is_dated_alike(heads, new):
            for his, versions in _by_person(database, None, texts[: new + 1], claims):
                dates.since |= carried(his, versions, kept.since)
    dates.since |= _followed(database, None, texts, [claim for claim in claims if claim.id not in dates.since])
    database.execute("INSERT INTO rumour_dates VALUES (?, ?)", (article, msgspec.json.encode(dates).decode()))
    return dates.since


def _by_person(
    database: Database, moment: datetime | None, texts: Texts, claims: Sequence[Claim]
) -> Iterator[tuple[list[Claim], list[Version]]]:
    """Each one's claims, with what the texts say of him: decoded in turn, as a long blog's hold tens of thousands."""
    people: dict[str, list[Claim]] = {}
    for claim in claims:
        people.setdefault(fold(claim.person.name), []).append(claim)
    bodies = _claims_on(database, moment, [head.id for head, _ in texts], people)
    for person, his in people.items():
        yield his, [Version(one, text, [*map(_CLAIM.decode, bodies.get((one.id, person), ()))]) for one, text in texts]


def history(database: Database, article: str) -> list[tuple[DocumentHead, str]]:
    """The texts that an article has had, the newest first."""
    # Of two that were first seen at one moment, the one whose sighting was written down last, as for `is_edit`.
    first = f"SELECT s.number FROM sighting s WHERE s.document_id = d.id AND {stands()} ORDER BY s.seen_at, s.number"
    sql = f"SELECT COALESCE(({first} LIMIT 1), 0), d.text, {HEAD} FROM document d WHERE d.key = ?"
    rows = database.execute(sql, (article,))
    found = [(document_head(tuple(rest)), int(str(number)), str(text)) for number, text, *rest in rows]
    return [(head, text) for head, _, text in sorted(found, key=lambda one: (one[0].seen_at, one[1]), reverse=True)]


def _claims_on(
    database: Database, moment: datetime | None, ids: Sequence[str], people: Iterable[str]
) -> dict[tuple[str, str], list[str]]:
    """What some texts claim of some people, as JSON, by text and folded name."""
    found: dict[tuple[str, str], list[str]] = {}
    for some, part in product(parts(ids), parts(people)):
        # As an expression the name has no index, which would lead through all that was ever said of a star.
        where = Where([f"d.id IN ({marks(some)})", f"c.person_folded || '' IN ({marks(part)})"], [*some, *part])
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


def articles_since(database: Database, choice: int, sighting: int, verdict: int) -> list[str]:
    """Keys of the articles with a choice, a sighting or one taken back after these numbers, in the ledger's order."""
    sql = (
        "SELECT d.key, min(d.number) FROM document d WHERE d.id IN (SELECT document_id FROM choice WHERE number > ?) "
        "OR d.key IN (SELECT key FROM sighting WHERE number > ? "
        f"UNION ALL SELECT key FROM sighting WHERE number IN ({TAKEN_BACK} AND n.number > ?)) "
        "GROUP BY d.key ORDER BY min(d.number)"
    )
    return [str(row[0]) for row in database.execute(sql, (choice, sighting, verdict))]


def state_of(database: Database) -> State:
    """What changes whenever the ledger grows: the numbers of its last sighting, choice and verdict."""
    counted = (f"(SELECT max(number) FROM {table})" for table in ("sighting", "choice", "verdict"))
    return tuple(database.execute(f"SELECT {', '.join(counted)}")[0])


def parts[T](items: Iterable[T]) -> Iterator[list[T]]:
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
