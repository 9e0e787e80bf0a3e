"""`mercato show`: what a text or a claim of the ledger says, in English, beside the words it says it in."""

from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import click

from mercato.errors import Misused, NotFound
from mercato.interfaces.cli.options import json_option, ledger_option, parse_apart
from mercato.interfaces.cli.output import print_json, print_lines, print_table, say
from mercato.interfaces.opening import book_of, open_ledger
from mercato.interfaces.wording.harmless import one_line
lazy from mercato.interfaces.claims import as_meant
lazy from mercato.interfaces.wording.claims import SHORT_ID, Field, as_record, clubs, document_head, fields
lazy from mercato.ledger import Ledger, StoredClaim, StoredDocument
lazy from mercato.model import Document
lazy from mercato.sources import open_source

ENGLISH = "en"


@click.command()
@click.argument("what", metavar="CLAIM|TEXT")
@click.option(
    "--lang",
    "language",
    metavar="CODE",
    default=ENGLISH,
    show_default=True,
    help="en for the terms in English with the original words beside; the text's own language for its words alone.",
)
@ledger_option
@json_option
def show(what: str, language: str, ledger_file: Path | str | None, as_json: bool) -> None:
    """Show what is claimed, term by term: in English whatever the text is in, with the original words beside.

    CLAIM is the id of a claim or its beginning; TEXT the id of a text of the ledger, its address or its path.
    """
    if as_json:
        with book_of(ledger_file) as book:
            claims = find(book.ledger, what.strip()).claims
            say_if_superseded(book.ledger, claims)
            for stored in as_meant(book, claims):
                print_json(as_record(stored))
        return
    with open_ledger(ledger_file) as ledger:
        claims, source, _ = find(ledger, what.strip())
        say_if_superseded(ledger, claims)
    _show(claims, source, _language(language, source))


class Found(NamedTuple):
    """What an id stands for: a text with all its claims, or else one claim with its text."""

    claims: list[StoredClaim]
    source: StoredDocument
    is_text: bool


def find(ledger: Ledger, what: str) -> Found:
    """One claim, or all of a text by its last reading. Raises NotFound where it is neither, Misused where several.

    A text's whole id goes before a claim's beginning: rows are often numbered, and some claim begins with "12".
    """
    source = _text(ledger, what)
    if source is None:
        with suppress(NotFound):
            claim, source = ledger.claim(what)
            return Found([claim], source, is_text=False)
        source = next(ledger.documents(address=what, versions="latest"), None)  # last, as no index has addresses
    source = source or _saved_in(ledger, what)
    if source is None:
        raise NotFound(
            f"{what!r} is neither a claim nor a text of {ledger.place}. `mercato claims` lists claims with their ids."
        )
    return Found(ledger.claims_of(source.document.id), source, is_text=True)


def say_if_superseded(ledger: Ledger, claims: list[StoredClaim]) -> None:
    """Says where claims of one reading no longer count."""
    if claims and (later := ledger.later_text(claims[0])):
        say(f"This claim no longer counts: the article has changed since. See mercato show {later.document.id}")
    elif claims and ledger.is_superseded(claims[0]):
        say(f"This claim no longer counts: its text was amended or read again. See mercato show {claims[0].source.id}")


def _text(ledger: Ledger, what: str) -> StoredDocument | None:
    """That of an id, or the last one of a key or a path."""
    with suppress(NotFound):
        return ledger.document(what)
    keys = dict.fromkeys([what, str(Path(what).absolute())])
    return next((stored for key in keys for stored in ledger.documents(key, versions="latest")), None)


def _saved_in(ledger: Ledger, path: str) -> StoredDocument | None:
    """The article that a file holds: a saved page is kept under the address that it names, not under its path."""
    held = list(islice(open_source(path, parse=parse_apart), 2)) if Path(path).is_file() else []
    if len(held) != 1 or not isinstance(held[0], Document):
        return None
    return next(ledger.documents(held[0].key, versions="latest"), None)


def _language(asked: str, source: StoredDocument) -> str:
    """The language to show. Raises Misused for one that is neither English nor the text's own."""
    code, own = asked.strip().lower(), source.document.language
    if code not in (ENGLISH, own):
        also = f", or in the text's own words (--lang {own})" if own and own != ENGLISH else ""
        raise Misused(f"Terms can't be shown in {asked!r}: they are shown in English (--lang en){also}.")
    return code


def _show(claims: list[StoredClaim], source: StoredDocument, language: str) -> None:
    document = source.document
    print_lines([one_line(document_head(document)), one_line(document.address or document.key)])
    in_english = language == ENGLISH
    for stored in claims:
        claim = stored.claim
        title = (claim.id[:SHORT_ID], claim.kind.value, claim.person.name, clubs(claim))
        print_lines(["", one_line(" · ".join(part for part in title if part))])
        columns = ("term", "in English", "original words") if in_english else ("term", "original words")
        print_table(columns, (_row(field, in_english) for field in fields(claim) if in_english or field.words))
    if not claims:
        say("Nothing is claimed in this text, as it was read.")


def _row(field: Field, in_english: bool) -> tuple[str, ...]:
    words = " … ".join(f'"{one}"' for one in field.words)
    return (field.name, field.value, words) if in_english else (field.name, words)
