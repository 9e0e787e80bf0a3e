"""`mercato chain PERSON|CLUB`: what hangs on what."""

from collections.abc import Iterator
from datetime import datetime
from itertools import groupby
from pathlib import Path

import click
lazy import msgspec

from mercato.interfaces.cli.book_options import as_of_option, open_book, say_if_nothing_was_seen
from mercato.interfaces.cli.options import json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_lines, say
lazy from mercato.rumours.chain_parts import Chain


@click.command()
@click.argument("name", metavar="PERSON|CLUB")
@ledger_option
@json_option
@as_of_option
def chain(name: str, ledger_file: Path | str | None, as_json: bool, as_of: datetime | None) -> None:
    """Draw the conditions that a person or club takes part in: who must leave before whom, and what has come of it."""
    with open_book(ledger_file, as_of) as book:
        say_if_nothing_was_seen(book)
        found = book.chains(name)
    if as_json:
        for each in found:
            print_json(msgspec.to_builtins(each))
    else:
        for window, its in groupby(found, key=lambda each: each.window):
            print_lines([window, *(line for each in its for line in _lines(each)), ""])
    if not found:
        say(f"No report makes anything depend on {name!r}, or the other way round.")


def _lines(each: Chain) -> Iterator[str]:
    drawn: set[str] = set()
    for root in each.roots() or [each.events[0].key]:
        yield from _branch(each, root, "", drawn, None)


def _branch(each: Chain, key: str, indent: str, drawn: set[str], cause: str | None) -> Iterator[str]:
    event = next(event for event in each.events if event.key == key)
    link = next((link for link in each.links if (link.cause, link.effect) == (cause, key)), None)
    said = "" if link is None else f" ({', '.join(link.origins) or 'inferred'})"
    why = f": {event.why}" if event.why else ""
    yield f"{indent}{'→ ' if cause else ''}{event.words}{said} [{event.state.value}{why}]"
    if key in drawn:
        return
    drawn.add(key)
    for effect in each.effects(key):
        yield from _branch(each, effect, indent + "  ", drawn, key)
