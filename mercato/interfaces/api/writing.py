"""What may be added, by whoever has the token: documents and verdicts."""

import hashlib
import hmac
from typing import Annotated

from fastapi import APIRouter, Depends, Header, HTTPException, Request, Response

from mercato.errors import DataFileError, DocumentSkipped, Misused
from mercato.interfaces.api.answers import claim_record, claims_of_document, document_of
from mercato.interfaces.api.envelope import Answer, answer
from mercato.interfaces.api.reading import AtDesk
from mercato.interfaces.api.shapes import (
    Added,
    NewDocument,
    NewOutcome,
    NewVerdict,
    OutcomeTaken,
    VerdictGiven,
)
from mercato.model.folding import fold
lazy from mercato.forecasting.moves import one_move
lazy from mercato.interfaces.ingest import Shelf
lazy from mercato.rumours.meant import are_still_one, person_meant
lazy from mercato.rumours.verdicts import VerdictKind, give
lazy from mercato.sources import document_from_text
lazy from mercato.sources.canonical import canonical_address
lazy from mercato.sources.dates import check_date
lazy from mercato.sources.html import looks_like_page
lazy from mercato.sources.language import language_code
lazy from mercato.sources.markup import is_html

_REALM = {"WWW-Authenticate": "Bearer"}


def _may_write(request: Request, authorization: Annotated[str | None, Header()] = None) -> None:
    """Let pass who has the token. Raises 403 where none is set, 401 where it is missing or wrong."""
    token: str = request.app.state.token
    if not token:
        raise HTTPException(403, "This server is read-only: MERCATO_TOKEN is not set where it runs.")
    scheme, _, given = (authorization or "").partition(" ")
    if scheme.lower() != "bearer" or not _same(given.strip(), token):
        raise HTTPException(401, "Send the server's token as `Authorization: Bearer ...`.", _REALM)


def _same(given: str, token: str) -> bool:
    """Whether two secrets are one, in a time that tells nothing of either."""
    one, other = (hashlib.sha256(text.encode("utf-8", "surrogatepass")).digest() for text in (given, token))
    return hmac.compare_digest(one, other)


def _key(sent: NewDocument) -> str:
    """What a text is known by. Without an address the same text of the same outlet is the same article."""
    if not sent.address:
        told = "\n".join(filter(None, (fold(sent.outlet or ""), sent.text)))
        return "sent:" + hashlib.sha256(told.encode("utf-8", "replace")).hexdigest()[:16]
    if (key := canonical_address(sent.address)) is None:
        raise Misused("`address` is no address of a page; leave it out, or write it as https://example.org/article.")
    return key


def _check(sent: NewDocument) -> None:
    """Raise Misused for what would be kept for good, and be of no use."""
    if not sent.text.strip():
        raise DocumentSkipped("`text`", "holds no words", "Send the article's text in it.")
    if looks_like_page(sent.text.encode("utf-8", "replace")) or is_html(sent.text):
        raise Misused("`text` is in HTML. Send its plain text, or give it to `mercato read`.")
    check_date(sent.published or None, "`published`")
    if sent.language and language_code(sent.language) is None:
        raise Misused(f"`language` {sent.language!r} is no code of a language. Write it as en, or leave it out.")


router = APIRouter(dependencies=[Depends(_may_write)])


@router.post(
    "/documents", response_model=Answer[Added], status_code=201, tags=["documents"],
    responses={200: {"model": Answer[Added], "description": "It was here already."}},
)  # fmt: skip
def add_document(sent: NewDocument, desk: AtDesk) -> Response:
    """Read a text into the ledger. The same text again adds nothing, and is answered with 200.

    A text is known by its `address`; without one by its words and its `outlet`.
    """
    _check(sent)
    document = document_from_text(
        sent.text, key=_key(sent), title=sent.title, date=sent.published, address=sent.address, outlet=sent.outlet,
        language=sent.language, author=sent.author,
    )  # fmt: skip
    claims, version = desk.read(document)
    with desk.book() as book:
        # The sender can't name a reader, so a text that is sent again is no wish for the rules' reading.
        appended = Shelf(book.ledger, go_back=False).append(document, claims, version)
        stored = document_of(book.ledger, document.id)
        found = [claim_record(claim) for claim in claims_of_document(book, stored)]
    said = {
        "id": document.id,
        "new": appended.document_new,
        "version": appended.version,
        "language": stored.document.language,
    }
    return answer(
        said | {"claims_new": appended.claims_new, "claims": found}, status=201 if appended.document_new else 200
    )


@router.post(
    "/outcomes", response_model=Answer[OutcomeTaken], status_code=201, tags=["forecasts"],
    responses={200: {"model": Answer[OutcomeTaken], "description": "It was here already."}},
)  # fmt: skip
def add_outcome(sent: NewOutcome, desk: AtDesk) -> Response:
    """Say that a move was completed. The same again adds nothing, and is answered with 200."""
    if not (sent.from_club or sent.to):
        raise Misused("One of `from` and `to` is needed: the club left, or the club joined.")
    if not (sent.day or (sent.season and sent.window)):
        raise Misused("Say when: a `day` (2025-07-01), or a `season` (2025/26) with its `window` (summer).")
    cells = {name: value for name, value in sent.model_dump().items() if value and name != "author"}
    cells = {"from" if name == "from_club" else name: str(value) for name, value in cells.items()}
    try:
        move = one_move(f"told by {sent.author}", cells | {"player": sent.person}, desk.register.calendar)
    except DataFileError as error:
        raise Misused(str(error).partition(": ")[2]) from None  # what stands before is a line of a file
    return answer({"id": move.id, "new": (new := desk.add_outcome(move))}, status=201 if new else 200)


@router.post("/verdicts", response_model=Answer[VerdictGiven], status_code=201, tags=["people"])
def add_verdict(sent: NewVerdict, desk: AtDesk) -> Response:
    """Say that two names are one person, or are not. The last word on a pair holds."""
    with desk.book() as book:
        meant = [person_meant(book, person) for person in (sent.one, sent.other)]
        one, other = (person.key for person in meant)
        number = give(
            book.ledger, book.names, VerdictKind.SAME if sent.same else VerdictKind.APART, one, other, sent.author
        )
        still_one = not sent.same and are_still_one(book, one, other)
    unknown = [person.key for person in meant if not person.is_known]
    given = {"number": number, "one": one, "other": other, "same": sent.same}
    return answer(given | {"unknown": unknown, "still_one": still_one}, status=201)
