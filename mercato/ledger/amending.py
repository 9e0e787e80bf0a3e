"""Amendments are verdicts on an article. What they make of a reader's claims is stored as one more reading.

So whatever follows the choice of a reading (rumours, forecasts, `as_of`) follows them without knowing of them.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

import msgspec

from mercato.errors import Misused, NotFound
from mercato.ledger.checks import check_reading
from mercato.ledger.choices import READERS_CHOICES, append_reading, choose, readings_of
from mercato.ledger.dialect import Database
from mercato.ledger.moments import stamp, unstamp
from mercato.ledger.names import names_of, note_names
from mercato.ledger.queries import Where
from mercato.ledger.rows import VERDICT_COLUMNS, insert
from mercato.ledger.sightings import first_sight
from mercato.ledger.view import LedgerView
from mercato.model import Claim, Document, ReaderVersion
from mercato.model.amendments import HAND, Amendment, is_one_story
from mercato.model.storable import why_unstorable

_KIND = "amendment"


class _Body(msgspec.Struct):
    """What of an amendment has no column of its own."""

    document_id: str
    before: Claim | None
    after: Claim | None
    one_of_several: bool


class _Read(NamedTuple):
    """The reader's reading that a text goes by, and the stamp since when; no number where none has read it."""

    number: int | None
    since: str
    claims: list[Claim]


def amendments(database: Database, article: str | None = None, moment: datetime | None = None) -> list[Amendment]:
    """Those that are in force, now or at a `moment`, of one article or of all, the first one first."""
    where = Where(["kind = ?"], [_KIND])
    if article is not None:
        where.add("subject = ?", article)
    if moment is not None:
        where.add("decided_at <= ?", stamp(moment))
    sql = f"SELECT number, author, decided_at, object, withdraws FROM verdict{where.sql} ORDER BY number"
    rows = database.execute(sql, where.parameters)
    withdrawn = {row[-1] for row in rows}
    return [
        Amendment(
            int(str(number)), str(author), unstamp(str(at)),
            **msgspec.structs.asdict(msgspec.json.decode(str(body), type=_Body)),
        )
        for number, author, at, body, withdraws in rows
        if withdraws is None and number not in withdrawn
    ]  # fmt: skip


def has_lapsed(database: Database, amendment: Amendment) -> bool:
    """Whether it does not hold for its article's last text."""
    view = LedgerView(database)
    (last,) = view.documents(view.document(amendment.document_id).document.key, "latest")
    held = amendments(database, last.document.key)
    return amendment in _amended(view, held, last.document, _read(database, last.document).claims)[1]


class Amending:
    """Writes in the open transaction."""

    def __init__(self, database: Database, now: datetime) -> None:
        self._database, self._view, self._now = database, LedgerView(database), now

    def give(self, document: Document, before: Claim | None, after: Claim | None, author: str) -> Amendment:
        """See `Ledger.amend`."""
        check_reading(document, [after] if after else [])
        held = [stored.claim for stored in self._view.claims_of(document.id)]
        if before is not None and before not in held:
            raise Misused(f"Claim {before.id} no longer counts. `mercato show {document.id}` has those that do.")
        twins = [one for one in held if before and is_one_story(one, before)]
        if taken := next((one for one in held if after and one not in twins and is_one_story(one, after)), None):
            raise Misused(f"The text has claim {taken.id} on that person and club already. Amend or strike that.")
        body = msgspec.json.encode(_Body(document.id, before, after, len(twins) > 1)).decode()
        self._record(document.key, author, body, None)
        return amendments(self._database, document.key)[-1]

    def withdraw(self, number: int, author: str) -> None:
        """See `Ledger.withdraw_amendment`."""
        found = next((one for one in amendments(self._database) if one.number == number), None)
        if found is None:
            raise NotFound(f"No amendment {number} is in force; `mercato amend --list` shows those that are.")
        article = self._view.document(found.document_id).document.key
        for later in reversed(amendments(self._database, article)):
            if later.number > number and any(is_one_story(a, b) for a in found.claims for b in later.claims):
                raise Misused(f"Amendment {later.number} builds on {number}. Take that back first.")
        self._record(article, author, None, number)

    def keep(self, document: Document) -> bool:
        """Let a text that was just read follow the amendments of its article; whether that has any."""
        if held := amendments(self._database, document.key):
            self._follow(document, held, held[-1].decided_at)
        return bool(held)

    def _record(self, article: str, author: str, body: str | None, withdraws: int | None) -> None:
        if flaw := why_unstorable(author):
            raise Misused(f"The amendment can't be kept: {flaw}. Give a plain name.")
        now = stamp(self._now)
        insert(self._database, "verdict", VERDICT_COLUMNS, (author, now, _KIND, article, body, withdraws, now))
        held = amendments(self._database, article)
        # The earlier texts too, or the amendment would pass for the outlet's own edit.
        for stored in self._view.documents(article):
            self._follow(stored.document, held, self._now)

    def _follow(self, document: Document, held: Sequence[Amendment], since: datetime) -> None:
        database, read = self._database, _read(self._database, document)
        claims, _ = _amended(self._view, held, document, read.claims)
        if claims == [stored.claim for stored in self._view.claims_of(document.id)]:
            return
        since = max(since, unstamp(read.since))
        if claims == read.claims and read.number is not None:
            choose(database, document.id, read.number, stamp(since), stamp(self._now))
            return
        reader = ReaderVersion(HAND, f"reading {len(readings_of(database, document.id)) + 1}")
        append_reading(database, document.id, reader, claims, since, self._now)
        number = database.value("SELECT number FROM document WHERE id = ?", (document.id,))
        note_names(database, int(str(number)), names_of(document, claims))


def _read(database: Database, document: Document) -> _Read:
    for number, since in database.execute(f"{READERS_CHOICES} LIMIT 1", (document.id,)):
        rows = database.execute("SELECT body FROM claim WHERE reading = ? ORDER BY place", (number,))
        return _Read(int(str(number)), str(since), [msgspec.json.decode(str(body), type=Claim) for (body,) in rows])
    return _Read(None, first_sight(database, document.id), [])


def _amended(
    view: LedgerView, held: Sequence[Amendment], document: Document, claims: list[Claim]
) -> tuple[list[Claim], list[Amendment]]:
    """A text's claims after each amendment in turn, and the amendments that don't hold for it."""
    lapsed: list[Amendment] = []
    for amendment in held:
        changed = amendment.applied(view.document(amendment.document_id).document.text, document, claims)
        builds_on_lapsed = amendment.before and amendment.before.reader in (one.reader for one in lapsed)
        if changed is None or (builds_on_lapsed and amendment.document_id != document.id):
            lapsed.append(amendment)
        else:
            claims = changed
    return claims, lapsed
