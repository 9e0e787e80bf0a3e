"""`mercato rumour ID`: one rumour with its timeline, the path of its reports, conflicts and evidence."""

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

import click

from mercato.errors import Misused, NotFound
from mercato.interfaces.cli.book_options import as_of_option, open_book
from mercato.interfaces.cli.options import json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_lines, say
from mercato.interfaces.cli.person import show_prices
from mercato.interfaces.wording.harmless import one_line
from mercato.interfaces.wording.windows import assumed_close
from mercato.model import ClaimKind, Stage
from mercato.model.counting import counted
lazy from mercato.interfaces.wording.claims import SHORT_ID
lazy from mercato.interfaces.wording.rumours import (
    all_fees,
    lead_words,
    path_tree,
    record,
    said_fee,
    said_terms,
    what,
    when,
)
lazy from mercato.model.rumours import Rumour
lazy from mercato.rumours.book import RumourBook
lazy from mercato.rumours.chain_parts import EventState
lazy from mercato.rumours.filters import RumourFilter
lazy from mercato.rumours.status import Standing


@click.command()
@click.argument("asked", metavar="ID|NAME")
@ledger_option
@json_option
@as_of_option
def rumour(asked: str, ledger_file: Path | str | None, as_json: bool, as_of: datetime | None) -> None:
    """Tell one rumour: where it stands, its timeline, who rests on whom, conflicts, conditions, evidence.

    ID is the beginning of an id that `mercato rumours` shows. NAME is whole words of a person's name, or
    his id; where it fits several rumours, they are listed to choose from.
    """
    with open_book(ledger_file, as_of) as book:
        found = _meant(book, asked)
        standing = book.standing(found)
        if as_json:
            print_json(record(found, standing))
            return
        print_lines(one_line(line) if line.strip() else "" for line in _head(found, standing))
        print_lines(_path(found))
        print_lines(_facts(found, all_fees(found, standing, book.rates)))
        print_lines(_others(book, found))
        show_prices(book, found.person if found.person in book.register.people else found.person_name, found.closes)
        print_lines(_evidence(book, found))
        if note := assumed_close(found):
            say(note)


def _meant(book: RumourBook, asked: str) -> Rumour:
    """The only rumour on a person, else that of an id: "Ba" is a name first. Raises NotFound, Misused for several."""
    his = book.rumours(RumourFilter(person=asked)) if asked.strip() else []
    if len(his) > 1:
        for one in his:
            say(one_line(_title(one)))
        raise Misused(f"{len(his)} rumours are on {asked!r}. Give one of these ids.")
    try:
        return his[0] if his else book.rumour(asked)
    except NotFound as error:
        raise NotFound(f"{error} Nor is any on a person of that name.") from None


def _title(found: Rumour) -> str:
    return f"{found.id[:SHORT_ID]} · {found.person_name} · {what(found)} · {found.window}"


def _head(found: Rumour, standing: Standing) -> Iterator[str]:
    yield _title(found)
    closes = f"{found.closes}" if found.closes_certain else f"about {found.closes}"
    left = f"{counted(standing.days_left, 'day')} left" if standing.days_left >= 0 else "closed"
    step = found.stage.value if found.stage else "none"
    stage = "" if step == standing.status.value else f" · stage: {step}"
    momentum = f" · {standing.momentum.value}" if standing.is_open else ""
    deadline = f"followed until {closes}; no deadline binds staff" if found.post else f"window closes {closes} ({left})"
    yield f"{standing.status.value}{stage} · {deadline}{momentum}"
    if found.inferred_from and not found.outcome:
        yield f"no report has a move completed; the new club is inferred from {found.inferred_from[:SHORT_ID]}"
    if found.may_be_misread:
        yield "the reader is not sure that any text says this: see the evidence"
    elif found.stage is Stage.DONE and found.doubtful and not found.elsewhere:
        yield "that it is done rests on one origin, in words that may be misread"
    if found.announced and found.came_true:
        yield "a club has announced it"
    if found.renewed and not found.came_true:
        yield f"a new contract was signed after its last report: {found.renewed[:SHORT_ID]}"
    if found.called_off_by and not found.came_true:
        since = "that he stays was told" if found.kind is ClaimKind.EXIT else "the other half of the swap fell through"
        yield f"{since} after its last report: {found.called_off_by[:SHORT_ID]}"
    if found.taken:
        yield f"another was appointed after its last report: {found.taken[:SHORT_ID]}"
    if found.outcome:
        yield f"outcome: {found.outcome}"
    names = ", ".join(node.name for node in found.independent_origins) or "none"
    reports = counted(len(found.reports), "report")
    yield f"independent origins: {len(found.independent_origins)} ({names}), from {reports}"
    yield f"first: {lead_words(found.lead)}"
    yield f"last news: {when(found.last_news)}, {found.last_news.outlet}"
    if found.continues:
        told = "it has happened" if found.was_sooner else "the same story"
        yield f"{told} in an earlier window: {found.continues[:SHORT_ID]}"
    if found.continued_by:
        yield f"the story goes on in the next window: {found.continued_by[:SHORT_ID]}"


def _path(found: Rumour) -> Iterator[str]:
    yield ""
    yield "timeline"
    yield from (f"  {point.at}  {point.stage.value}  {point.outlet}" for point in found.timeline)
    yield ""
    yield "path (in brackets: never read here itself)"
    yield from (f"  {line}" for line in path_tree(found))


def _facts(found: Rumour, fees: str) -> Iterator[str]:
    if found.contract:
        whose = f" with {found.contract_club}" if found.contract_club else ""
        yield from ("", f"contract{whose} until {found.contract} ({', '.join(found.contract_origins)})")
    if found.new_contract:
        origins = ", ".join(found.new_contract_origins)
        yield from ("", f"contract with {found.club_name} until {found.new_contract} ({origins})")
    if found.deals:
        yield from ("", f"form, the latest said first: {', '.join(found.deals)}")
    if found.purchase:
        yield f"  to buy: {said_fee(found.purchase)}"
    if found.terms:
        yield from ("", "terms, as last said", *(f"  {said_terms(said)}" for said in found.terms))
    if found.fees:
        yield from ("", f"fee: {fees or 'not known'}")
        yield from (f"  {said_fee(fee)}" for fee in found.fees)
    for conflict in found.conflicts:
        yield from ("", f"conflict: {conflict.what}; taken: {conflict.chosen}")
        yield f"  why: {conflict.rule}"
        yield from (f"  {value.value}: {', '.join(value.origins)}" for value in conflict.values)
        if conflict.what == "current club":
            yield '  two people of one name? mercato split "NAME @ CLUB" "NAME @ OTHER CLUB"'
    if found.denials:
        yield from ("", "denials")
    for report in found.denials:
        who = f"by {', '.join(report.voices)}, " if report.voices else ""
        yield f"  {when(report)}  {who}in {' → '.join(report.path)}"


def _others(book: RumourBook, found: Rumour) -> Iterator[str]:
    """What it hangs on, is swapped for and competes with, and what has become of those."""
    if found.conditions:
        yield from ("", "conditions", *dict.fromkeys(f"  {said.text} ({said.origin})" for said in found.conditions))
        key = f"rumour {found.id}"
        for chain in book.chains(found.person_name, window=found.window):
            shaken = (one for one in chain.events if one.state in (EventState.IN_DOUBT, EventState.HANGS_ON_BROKEN))
            yield from (f"  {one.state.value}: {one.why}" for one in shaken if one.key == key)
            decided = (*chain.met_before(key), *chain.breaks_before(key))
            yield from (f'  {one.state.value}: "{one.words}": {one.why}' for one in decided)
    for other, status in book.in_exchange(found):
        yield from ("", f"in exchange for {other.person_name}: {other.id[:SHORT_ID]}, {status}")
    if found.rivals:
        yield from ("", "rivals")
    for rival, status in book.rivals(found):
        yield f"  {rival.id[:SHORT_ID]}  {rival.kind.value} {rival.club_name}: {rival.stage or 'no stage'} ({status})"


def _evidence(book: RumourBook, found: Rumour) -> Iterator[str]:
    """The words of each report that its claim rests on."""
    yield from ("", "evidence (`mercato explain CLAIM` shows it in its text)")
    for report in found.reports:
        for claim_id in report.claims:
            stored = book.ledger.claim_alone(claim_id)
            texts = dict.fromkeys(item.span.text for item in stored.claim.evidence)
            words = " … ".join(text for text in texts if sum(f" {text} " in f" {other} " for other in texts) == 1)
            yield f"  {claim_id[:SHORT_ID]}  {report.outlet}: {one_line(words, 160) or 'no words stored'}"
