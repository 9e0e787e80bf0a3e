"""`mercato explain`: a claim of the ledger, each field beside its words, and the text with the words marked."""

from pathlib import Path

import click

from mercato.interfaces.cli.options import json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_lines, print_marked, print_table
from mercato.interfaces.cli.show import say_if_superseded
from mercato.interfaces.opening import book_of, open_ledger
from mercato.interfaces.wording.harmless import one_line
lazy from mercato.interfaces.claims import as_meant
lazy from mercato.interfaces.wording.claims import as_record, document_head, fields, marks
lazy from mercato.ledger import StoredClaim, StoredDocument


@click.command()
@click.argument("claim_id", metavar="CLAIM")
@ledger_option
@json_option
def explain(claim_id: str, ledger_file: Path | str | None, as_json: bool) -> None:
    """Show the words that a claim rests on. CLAIM is its id, or as much of its beginning as is unique."""
    if as_json:
        with book_of(ledger_file) as book:
            stored, source = book.ledger.claim(claim_id.strip())
            print_json(as_record(as_meant(book, [stored])[0]) | {"text": source.document.text})
            say_if_superseded(book.ledger, [stored])
    else:
        with open_ledger(ledger_file) as ledger:
            stored, source = ledger.claim(claim_id.strip())
            _show(stored, source)
            say_if_superseded(ledger, [stored])


def _show(stored: StoredClaim, source: StoredDocument) -> None:
    claim, document = stored.claim, source.document
    print_lines(
        [
            one_line(document_head(document)),
            one_line(document.address or document.key),
            f"claim {claim.id}, read by {claim.reader.name} {claim.reader.version}, "
            f"seen {stored.seen_at:%Y-%m-%d %H:%M} UTC",
            "",
        ]
    )
    rows = [(field.name, field.value, " … ".join(f'"{words}"' for words in field.words)) for field in fields(claim)]
    print_table(("field", "value", "words of the text"), rows)
    print()
    print_marked(document.text, marks([claim], document))
