"""What must hold before a reading is stored, and what must still hold of the rows that are."""

from collections.abc import Sequence

import msgspec

from mercato.errors import DocumentSkipped
from mercato.ledger.choices import UNCHOSEN
from mercato.ledger.dialect import Database
from mercato.model import Claim, ClaimKind, Document
from mercato.model.storable import LONGEST_NAME

_REPORT = "This is a fault of the reader, please report it with the text."
_UNCOUNTED = "has no moment from which it counts (`mercato ledger upgrade` gives it one)"
_CLAIMS = msgspec.json.Decoder(list[Claim])
_SHOWN = 5
_LONGEST_KEY = 2_000  # bytes; a key has an entry of an index to itself


def check_reading(document: Document, claims: Sequence[Claim]) -> None:
    """Raise DocumentSkipped where a claim is not of this document, its words are not in the text, or it can't be kept.

    Nothing is ever taken out of a ledger, so a row that can't be read back would stop every later question.
    """
    try:
        msgspec.json.encode(document)
        _CLAIMS.decode(msgspec.json.encode(list(claims)))
    except msgspec.ValidationError as fault:
        raise DocumentSkipped(document.key, "a claim of it could not be read back", f"{fault}. {_REPORT}") from None
    except UnicodeEncodeError:
        shown = document.key.encode("utf-8", "backslashreplace").decode()
        if shown != document.key:  # a file's name, as old archives and shares leave it
            raise DocumentSkipped(shown, "its path is not UTF-8", "Rename the file or its folder.") from None
        raise DocumentSkipped(
            shown,
            "it holds characters that can't be stored (halves of surrogate pairs)",
            "Save it as UTF-8 and read it again.",
        ) from None
    _check_nul(document, claims)
    _check_lengths(document, claims)
    ids: dict[str, Claim] = {}
    for claim in claims:
        _check_claim(document, claim)
        twin = ids.setdefault(claim.id, claim)
        if twin != claim and twin.reader == claim.reader:
            raise DocumentSkipped(document.key, f"two different claims have the id {claim.id}", _REPORT)


def _check_nul(document: Document, claims: Sequence[Claim]) -> None:
    """NUL ends a text for many programs, and PostgreSQL stores none: refused everywhere, so that copies are whole."""
    fields = (document.key, document.text, document.address, document.outlet, document.title, document.author)
    named = (name for claim in claims for name in _names(claim))
    if any("\0" in text for text in (*fields, document.language, *named) if text):
        raise DocumentSkipped(
            document.key.replace("\0", "\\0"), "it holds NUL characters", "Save it as text without them."
        )


def _check_lengths(document: Document, claims: Sequence[Claim]) -> None:
    """What PostgreSQL can't index is refused everywhere, as it would stop a run there, and every copy to there."""
    if len(document.key.encode()) > _LONGEST_KEY:
        raise DocumentSkipped(
            f"{document.key[:80]}...", "its id or address is too long", f"Give one of {_LONGEST_KEY:,} bytes at most."
        )
    for name in (document.outlet, *(name for claim in claims for name in _names(claim))):
        if name and len(name.encode()) > LONGEST_NAME:
            raise DocumentSkipped(
                document.key, "a name in it is too long", f"Shorten {name[:40]!r}... to {LONGEST_NAME} bytes."
            )


def _names(claim: Claim) -> list[str | None]:
    refs = [ref for ref in (claim.person, claim.to, claim.from_, claim.club, *claim.attribution.chain) if ref]
    return [claim.id, claim.until, *(ref.name for ref in refs), *(ref.id for ref in refs)]


def _check_claim(document: Document, claim: Claim) -> None:
    if claim.document_id != document.id:
        raise DocumentSkipped(
            document.key, f"claim {claim.id} is of another document ({claim.document_id}, not {document.id})", _REPORT
        )
    # Questions for a club's contracts look only at `club`, which has an index.
    if claim.kind not in (ClaimKind.MOVE, ClaimKind.EXIT) and (claim.to or claim.from_):
        raise DocumentSkipped(
            document.key, f"claim {claim.id} is a {claim.kind}, whose club belongs in `club`", _REPORT
        )
    for item in claim.evidence:
        if document.text[item.span.start : item.span.end] != item.span.text or not item.span.text:
            raise DocumentSkipped(
                document.key,
                f"claim {claim.id} gives {item.span.text!r} as words at {item.span.start}-{item.span.end}, "
                "which the text does not hold there",
                _REPORT,
            )


def problems_with_rows(database: Database) -> list[str]:
    """Rows that contradict each other: evidence not in its text, readings that lack claims, gaps in versions."""
    return [
        *_listed(
            database,
            "SELECT c.id FROM evidence e JOIN claim c ON c.number = e.claim JOIN document d ON d.id = c.document_id "
            "WHERE substr(d.text, CAST(e.span_start + 1 AS INT), CAST(e.span_end - e.span_start AS INT)) <> e.words",
            "the words of claim {} are not in its text",
        ),
        *_listed(
            database,
            "SELECT r.number FROM reading r LEFT JOIN claim c ON c.reading = r.number "
            "GROUP BY r.number, r.claims HAVING count(c.number) <> r.claims",
            "reading {} has not the number of claims that it was stored with",
        ),
        *_listed(
            database,
            "SELECT key FROM document GROUP BY key HAVING max(version) <> count(*) OR min(version) <> 1",
            "the versions of article {} have gaps",
        ),
        *_listed(
            database,
            "SELECT d.id FROM document d LEFT JOIN sighting s ON s.key = d.key AND s.document_id = d.id "
            "WHERE s.number IS NULL",
            "the text {} has no moment at which it was seen",
        ),
        *_listed(
            database,
            f"SELECT r.number {UNCHOSEN}",
            "reading {} " + _UNCOUNTED,
        ),
        *_listed(
            database,
            "SELECT h.number FROM choice h JOIN reading r ON r.number = h.reading "
            "JOIN document d ON d.id = r.document_id WHERE r.document_id <> h.document_id "
            # Only an earlier sighting of its text takes a reading back, and only the one that the text began with.
            "OR (r.seen_at > h.seen_at AND (r.seen_at > d.seen_at OR NOT EXISTS "
            "(SELECT 1 FROM sighting s WHERE s.document_id = d.id AND s.seen_at <= h.seen_at)))",
            "choice {} is of a reading that its text did not have then",
        ),
    ]


def upgrade_mends(problems: Sequence[str]) -> bool:
    """Whether all that is wrong are readings that don't count yet."""
    return all(problem.endswith(_UNCOUNTED) or problem.startswith("...") for problem in problems)


def _listed(database: Database, sql: str, message: str) -> list[str]:
    rows = database.execute(sql)
    lines = [message.format(row[0]) for row in rows[:_SHOWN]]
    return lines + ([f"... and {len(rows) - _SHOWN} more of the kind"] if len(rows) > _SHOWN else [])
