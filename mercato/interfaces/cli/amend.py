"""`mercato amend`: a person puts right what the reader has made of a text."""

import getpass
from collections.abc import Iterable
from datetime import date
from pathlib import Path
from typing import Any

import click

from mercato.errors import Misused, NotFound
from mercato.interfaces.cli.options import day, json_option, ledger_option, not_empty
from mercato.interfaces.cli.output import print_json, print_lines, say
from mercato.interfaces.cli.show import find
from mercato.interfaces.opening import open_ledger
from mercato.interfaces.wording.claims import document_head, headline
from mercato.interfaces.wording.harmless import one_line
from mercato.model import Certainty, ClaimKind, Deal, Post, Role, Stage, claim_to_schema
lazy from mercato.extraction.by_hand import Statement, stated
lazy from mercato.ledger import Ledger
lazy from mercato.ledger.amending import amendments, has_lapsed
lazy from mercato.ledger.sightings import days_seen_earlier
lazy from mercato.model.amendments import Amendment, is_one_story
lazy from mercato.register import load_register


def _one_of(values: Iterable[str]) -> click.Choice[str]:
    return click.Choice(list(map(str, values)))


@click.command()
@click.argument("what", metavar="[CLAIM|TEXT]", required=False)
@click.option("--strike", is_flag=True, help="The text does not say that.")
@click.option("--confirm", is_flag=True, help="The text says just that: it is not misread.")
@click.option("--add", is_flag=True, help="A claim that was missed, in TEXT or in the text of CLAIM.")
@click.option("--kind", type=_one_of(kind for kind in ClaimKind if kind is not ClaimKind.SPELL), help="With --words.")
@click.option("--person", metavar="NAME", help="A name, or an id of the register.")
@click.option("--role", type=_one_of(Role), help="What the person is for the club.")
@click.option("--post", type=_one_of(Post), help="Of one who is no player; with --words.")
@click.option("--to", metavar="CLUB", help="Of a move.")
@click.option("--from", "from_", metavar="CLUB", help="Of a move or an exit.")
@click.option("--club", metavar="CLUB", help="Of a stay, a contract or a price.")
@click.option("--stage", type=_one_of(Stage), help="With --words.")
@click.option("--certainty", type=_one_of(Certainty), help="How the text holds it.")
@click.option("--deal", type=_one_of(Deal), help="With --words.")
@click.option("--fee", metavar="SUM", help="As the text writes it; a second sum is add-ons, total or purchase.")
@click.option("--until", metavar="YYYY[-MM]", help="The end of a contract or a loan.")
@click.option("--window", metavar="WINDOW", help="Such as 2026-summer; with --words.")
@click.option("--source", "sources", metavar="NAME", multiple=True, help="Whom the text cites; repeated, origin first.")
@click.option("--condition", metavar="WORDS", help="The words of the text that the claim hangs on.")
@click.option(
    "--clear",
    metavar="FIELD",
    multiple=True,
    help="Empty post, from, deal, fee, until, window, sources, condition or terms.",
)
@click.option("--words", metavar="WORDS", help="Those of the text that a new value rests on.")
@click.option(
    "--not-seen",
    metavar="DAY",
    type=day,
    help="Take back a wrong --date with --as-published: of TEXT, else of all texts that were moved back to DAY.",
)
@click.option("--author", metavar="NAME", type=not_empty, help="Who says so; else your user name.")
@click.option("--list", "list_", is_flag=True, help="Show the amendments in force.")
@click.option("--undo", metavar="NUMBER", type=int, help="Take an amendment back.")
@ledger_option
@json_option
def amend(what: str | None, ledger_file: Path | str | None, as_json: bool, author: str | None, **options: Any) -> None:
    """Put right a claim that is misread, strike it, or add one. Rumours and forecasts follow; nothing is deleted.

    It is about what the text says, not about whether that is true. CLAIM is the id of a claim or its beginning; TEXT
    the id of a text of the ledger, its address or its path.
    """
    strike, confirm, add, list_, undo = (options.pop(name) for name in ("strike", "confirm", "add", "list_", "undo"))
    not_seen = options.pop("not_seen")
    values = {name: value for name, value in options.items() if value not in (None, ())}
    is_on_claim = not list_ and undo is None
    tasks = (strike, confirm, add or values, list_, undo is not None, not_seen)
    if sum(map(bool, tasks)) != 1 or (is_on_claim != bool(what) and not not_seen):
        raise Misused(
            "Give a claim with new values, --strike, --confirm or --add; or only --list, or --undo NUMBER; "
            "or --not-seen DAY, with a text or without."
        )
    # Not the sources: clearing them also takes away who is quoted in person, which --source leaves.
    if both := sorted(set(options["clear"]) & {name.rstrip("_") for name in values} - {"sources"}):
        raise Misused(f"--{both[0]} and --clear {both[0]} go against each other. Leave one out.")
    with open_ledger(ledger_file) as ledger:
        if list_:
            _list(ledger, as_json)
        elif not_seen:
            _not_seen(ledger, what, not_seen, author or getpass.getuser(), as_json)
        elif what:
            made = _give(ledger, what.strip(), None if strike else values, author or getpass.getuser(), add=add)
            _print(ledger, made, as_json)
            _say_doubts(ledger, made)
            say(f"Undo: mercato amend --undo {made.number}")
        else:
            ledger.withdraw_amendment(undo, author or getpass.getuser())
            if as_json:
                print_json({"withdrawn": undo})
            say(f"Amendment {undo} is taken back.")


def _give(ledger: Ledger, what: str, values: dict[str, Any] | None, author: str, *, add: bool) -> Amendment:
    """Without `values` the claim is struck."""
    found, source, is_text = find(ledger, what)
    if is_text and not add:
        raise Misused(f"{what!r} is a text. Give one of its claims (`mercato show` lists them), or --add.")
    before = None if add else found[0].claim
    if values is None:
        return ledger.amend(source.document, before, None, author)

    after = stated(Statement.of(values), before, source.document, load_register())
    return ledger.amend(source.document, before, after, author)


def _not_seen(ledger: Ledger, what: str | None, on: date, author: str, as_json: bool) -> None:
    text = None if what is None else find(ledger, what.strip()).source.document.id
    moved = ledger.withdraw_sightings(on, author, text)
    if not moved and text is None:
        raise NotFound(f"No text was moved back to {on} (UTC). Give one of them, and its days are named.")
    if not moved and text:
        days = ", ".join(days_seen_earlier(ledger.database, text))
        stays = (
            "nor to another day. The moment that a text first came with stays: "
            "--strike its claims, and read a copy under another path or id with the right --date"
        )
        advice = f"but to {days}" if days else stays
        raise NotFound(f"{what!r} was not moved back to {on} (UTC), {advice}.")
    for stored in map(ledger.document, moved):
        document = stored.document
        if as_json:
            print_json({
                "document": {"id": document.id, "key": document.key},
                "not_seen": on.isoformat(), "seen_at": stored.seen_at.isoformat(),
            })  # fmt: skip
        else:
            print_lines([one_line(f"{document_head(document)}: now seen {stored.seen_at:%Y-%m-%d %H:%M} UTC")])
    say("To give a text an earlier day again: mercato read --as-published --date DAY")


def _say_doubts(ledger: Ledger, made: Amendment) -> None:
    """Where it may not do what was meant: a slip in a club's name, a second claim of the story."""
    was, now = ({one.to, one.from_, one.club} if one else set() for one in (made.before, made.after))
    for name in sorted(club.name for club in now - was if club and not club.id):
        say(f"The register has no club {name!r}. `mercato register show NAME` finds names that are near.")
    for claim in (stored.claim for stored in ledger.claims_of(made.document_id)):
        if made.before and claim.reader != made.reader and is_one_story(claim, made.before):
            say(f"The text has a further claim on this, which stays: {one_line(headline(claim))}")


def _list(ledger: Ledger, as_json: bool) -> None:
    held = amendments(ledger.database)
    for amendment in held:
        _print(ledger, amendment, as_json)
    if not held:
        say("No amendment is in force.")


def _print(ledger: Ledger, amendment: Amendment, as_json: bool) -> None:
    document, lapsed = ledger.document(amendment.document_id).document, has_lapsed(ledger.database, amendment)
    sides = {"before": amendment.before, "after": amendment.after and amendment.signed(amendment.after)}
    if as_json:
        print_json({
            "number": amendment.number, "author": amendment.author, "decided_at": amendment.decided_at.isoformat(),
            "document": {"id": document.id, "key": document.key}, "lapsed": lapsed,
            **{side: claim and {"id": claim.id, **claim_to_schema(claim)} for side, claim in sides.items()},
        })  # fmt: skip
        return
    head = f"Amendment {amendment.number} by {amendment.author}, {amendment.decided_at.date()}"
    print_lines([one_line(f"{head}: {document_head(document)}")])
    print_lines(f"  {side:<6}  {one_line(headline(claim)) if claim else 'no claim'}" for side, claim in sides.items())
    if lapsed:
        print_lines([f"  lapsed  the article now tells it in other words: mercato show {one_line(document.key)}"])
