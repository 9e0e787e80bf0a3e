"""`mercato merge` and `mercato split`: verdicts on who is who among the people of rumours."""

import getpass
from functools import partial
from pathlib import Path

import click
lazy import msgspec

from mercato.errors import Misused
from mercato.interfaces.cli.options import json_option, ledger_option, not_empty
from mercato.interfaces.cli.output import print_json, print_table, say
from mercato.interfaces.opening import open_ledger
lazy from mercato.interfaces.cli.book_options import join, open_book
lazy from mercato.interfaces.wording.people import person_called
lazy from mercato.register import load_register
lazy from mercato.rumours.book import RumourBook
lazy from mercato.rumours.meant import are_still_one, person_meant
lazy from mercato.rumours.names import Names
lazy from mercato.rumours.verdicts import VerdictKind, give, last_words, verdicts, with_ids_now, withdraw

_WHO = "A person is a name, a register id, or NAME @ CLUB for one of several people of that name."


@click.command(epilog=_WHO)
@click.argument("people", metavar="[ONE OTHER]", nargs=-1)
@ledger_option
@json_option
@click.option("--author", metavar="NAME", type=not_empty, help="Who says so; else your user name.")
@click.option("--list", "list_", is_flag=True, help="Show the verdicts in force.")
@click.option("--undo", metavar="NUMBER", type=int, help="Take a verdict back, on a merge or a split.")
def merge(
    people: tuple[str, ...],
    ledger_file: Path | str | None,
    as_json: bool,
    author: str | None,
    list_: bool,
    undo: int | None,
) -> None:
    """Say that two names are one person. The verdict is a row of the ledger, and can be taken back."""
    if sum((bool(people), list_, undo is not None)) != 1:
        raise Misused("Give two people, or --list, or --undo NUMBER.")
    if list_:
        _list(ledger_file, as_json)
    elif undo is not None:
        _undo(ledger_file, undo, author, as_json)
    else:
        _judge(ledger_file, people, author, as_json, same=True)


@click.command(epilog=_WHO)
@click.argument("people", metavar="ONE OTHER", nargs=-1)
@ledger_option
@json_option
@click.option("--author", metavar="NAME", type=not_empty, help="Who says so; else your user name.")
def split(people: tuple[str, ...], ledger_file: Path | str | None, as_json: bool, author: str | None) -> None:
    """Say that two names are not one person. `mercato merge --undo NUMBER` takes it back."""
    _judge(ledger_file, people, author, as_json, same=False)


def _judge(
    ledger_file: Path | str | None, people: tuple[str, ...], author: str | None, as_json: bool, *, same: bool
) -> None:
    if len(people) != 2:
        raise Misused(f'Give two people, each in quotes: "Edison Cavani" "Edinson Cavani". Given: {len(people)}.')
    with open_book(ledger_file) as book:
        one, other = (_key(book, person) for person in people)
        kind = VerdictKind.SAME if same else VerdictKind.APART
        number = give(book.ledger, book.names, kind, one, other, author or getpass.getuser())
        join(book)
        is_void = not same and are_still_one(book, one, other)
    if as_json:
        print_json({"number": number, "kind": kind.value, "one": one, "other": other})
    both = " and ".join(person_called(book.register, key) for key in (one, other))
    say(f"Verdict {number}: {both} are {'one' if same else 'not one'} person. Undo: mercato merge --undo {number}")
    if is_void:
        say("The rumours still have them as one. Take it back, and give each the club that texts have him at or leave.")
    if same and {one, other} <= book.register.people.keys():
        say("The register has them as two people.")


def _key(book: RumourBook, person: str) -> str:
    """The key for what a user calls somebody. Says so where a verdict on it would change nothing so far."""
    key, is_known = person_meant(book, person)
    if not is_known:
        say(f"Neither the register nor any rumour has {person!r} so far. Is it spelt as the texts do?")
    return key


def _undo(ledger_file: Path | str | None, number: int, author: str | None, as_json: bool) -> None:
    with open_book(ledger_file) as book:
        withdraw(book.ledger, number, author or getpass.getuser())
        join(book)
    if as_json:
        print_json({"withdrawn": number})
    say(f"Verdict {number} is taken back.")


def _list(ledger_file: Path | str | None, as_json: bool) -> None:
    names = Names(load_register())
    with open_ledger(ledger_file) as ledger:
        in_force = last_words(verdicts(ledger.database), names)
    found = [with_ids_now(verdict, names) for verdict in sorted(in_force, key=lambda verdict: verdict.number)]
    if as_json:
        for verdict in found:
            print_json(msgspec.to_builtins(verdict))
    elif found:
        columns = ("number", "verdict", "one", "other", "author", "when")
        called = partial(person_called, names.register)
        rows = ((v.number, v.kind.value, called(v.one), called(v.other), v.author, v.decided_at.date()) for v in found)
        print_table(columns, rows)
    else:
        say("No verdict is in force.")
