"""`mercato alerts`: rules, and what they sent."""

import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import click

from mercato.errors import MercatoError, Misused, NotFound
from mercato.interfaces.alerts.rules import Event, Rule, load_rules, make_rule, save_rules
from mercato.interfaces.cli.alone import alone_with
from mercato.interfaces.cli.book_options import catch_up, open_book, since_moment
from mercato.interfaces.cli.options import WholeNumber, json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_table, say
from mercato.interfaces.opening import book_of, ledger_place, outbox_path
from mercato.interfaces.wording.harmless import one_line
from mercato.model import STEP_KINDS, Stage
from mercato.model.counting import counted
from mercato.settings import alerts_path
lazy from mercato.interfaces.alerts.outbox import Delivery, Outbox, State
lazy from mercato.interfaces.alerts.round import find, send_due, take_in
lazy from mercato.interfaces.alerts.sending import why_no_mail, without_secrets
lazy from mercato.interfaces.finding import doubts_about
lazy from mercato.register import Register, load_register
lazy from mercato.register.renewal import Renewal
lazy from mercato.rumours.filters import RumourFilter

_SHOWN = 100
_WEEK = 7 * 24 * 3600
_SHORT = 8


@click.group()
def alerts() -> None:
    """Tell somebody when something happens: by webhook, mail or command.

    Rules stand in `alerts.yaml` of your data folder; these commands write it, and so can you. `mercato alerts send`
    holds them against what is new and sends each alert once.
    """


@alerts.command()
@click.argument("name")
@ledger_option
@click.option("--to", "to", multiple=True, required=True, help="webhook:ADDRESS, mail:ADDRESS or command:PROGRAM.")
@click.option("--on", "events", multiple=True, type=click.Choice([str(e) for e in Event]), help="Else: news.")
@click.option("--club", help="A club that would get, lose or keep the person: name or id.")
@click.option("--person", help="Whole words of a name, or an id.")
@click.option("--outlet", help="A report of this outlet, or one that rests on it.")
@click.option("--kind", "kinds", multiple=True, type=click.Choice([*map(str, STEP_KINDS)]), help="Else: all three.")
@click.option("--stage", type=click.Choice([str(stage) for stage in Stage]), help="The least stage.")
@click.option("--probability", type=float, help="With `--on probability`: the figure that is crossed, such as 0.5.")
@json_option
def add(
    name: str,
    ledger_file: Path | str | None,
    to: tuple[str, ...],
    events: tuple[str, ...],
    club: str | None,
    person: str | None,
    outlet: str | None,
    kinds: tuple[str, ...],
    stage: str | None,
    probability: float | None,
    as_json: bool,
) -> None:
    """Add a rule, or put another in the place of the one of that name. It looks at what comes from now on."""
    wanted = events or (("probability",) if probability is not None else ("news",))
    rule = make_rule(
        name=name, events=wanted, to=to, club=club, person=person, outlet=outlet, kinds=kinds, stage=stage,
        probability=probability,
    )  # fmt: skip
    rules = load_rules(alerts_path())
    others = [other for other in rules if other.name != rule.name]
    doubts = _doubts(rule, ledger_file) if club or person else []
    if len(others) == len(rules):
        with Outbox(outbox_path()) as outbox:
            outbox.added(rule.name, datetime.now(UTC))
    save_rules(alerts_path(), [*others, rule])
    if as_json:
        print_json(_shown(rule).plain())
    say(f"{'changed' if len(others) < len(rules) else 'added'}: {rule.name}; rules in {alerts_path()}")
    for doubt in doubts:
        say(doubt)
    if any(receiver.startswith("mail:") for receiver in rule.to) and (why := why_no_mail()):
        say(f"{why} where `mercato alerts send` runs")


def _shown(rule: Rule) -> Rule:
    return replace(rule, to=tuple(map(without_secrets, rule.to)))


def _doubts(rule: Rule, ledger_file: Path | str | None) -> list[str]:
    """What to say of a rule's names, which may be misspelt; a rule may well wait for somebody not yet heard of."""
    with book_of(ledger_file, create=ledger_file is None) as book:
        catch_up(book)
        found = book.rumours(RumourFilter(club=rule.club, limit=_SHOWN)) if rule.club else []
        doubts = list(doubts_about(book, rule.club, found)) if rule.club else []
        if rule.person and not book.rumours(RumourFilter(person=rule.person, limit=1)):
            doubts.append(f"No rumour is on {rule.person!r} so far: check the spelling.")
    return doubts


@alerts.command()
@click.argument("name")
@json_option
def remove(name: str, as_json: bool) -> None:
    """Remove a rule. What it has found is still sent."""
    rules = load_rules(alerts_path())
    if name not in {rule.name for rule in rules}:
        raise NotFound(f"No rule is called {name!r}; `mercato alerts list` has them.")
    save_rules(alerts_path(), [rule for rule in rules if rule.name != name])
    if as_json:
        print_json({"removed": name})
    say(f"removed: {name}")


@alerts.command("list")
@json_option
def list_(as_json: bool) -> None:
    """List the rules."""
    rules = [_shown(rule) for rule in load_rules(alerts_path())]
    if as_json:
        for rule in rules:
            print_json(rule.plain())
        return
    if not rules:
        say("No rules yet. `mercato alerts add milan --club 'AC Milan' --stage talks --to mail:me@example.org`")
        return
    rows = []
    for rule in rules:
        plain = rule.plain() | {"kinds": " or ".join(rule.kinds)}
        looks = ", ".join(f"{k} {v}" for k, v in plain.items() if v and k not in ("name", "events", "to"))
        rows.append((rule.name, ", ".join(plain["events"]), looks, ", ".join(rule.to)))
    print_table(("name", "on", "looks for", "to"), rows)


@alerts.command()
@ledger_option
@json_option
@click.option("--since", metavar="MOMENT", type=since_moment, required=True, help="A day (2025-06-09) or a moment.")
@click.argument("name", required=False)
def check(ledger_file: Path | str | None, as_json: bool, since: datetime, name: str | None) -> None:
    """Show what the rules, or one of them, would have sent since a moment. Nothing is sent or written down."""
    from mercato.interfaces.forecasting import kept_forecasts

    rules = [rule for rule in load_rules(alerts_path()) if name in (None, rule.name)]
    if not rules:
        raise NotFound("There is no such rule; `mercato alerts list` has them." if name else "There are no rules yet.")
    with open_book(ledger_file) as book:
        forecasts = kept_forecasts(ledger_place(ledger_file))
        found = [alert for _, alerts in find(book, dict.fromkeys(rules, since), forecasts) for alert in alerts]
    if as_json:
        for alert in found:
            print_json({"id": alert.key, "rule": alert.rule, "title": alert.title, **alert.body})
    else:
        print_table(("rule", "on", "alert"), ((a.rule, str(a.event), a.title) for a in found))
        say(f"{len(found)} alerts since {since:%Y-%m-%d %H:%M} UTC")


@alerts.command()
@ledger_option
@json_option
@click.option("--since", metavar="MOMENT", type=since_moment, help="Where new rules begin; else when they were added.")
@click.option(
    "--every", type=click.IntRange(5, _WEEK), metavar="SECONDS", help="Go on, with so many seconds between rounds."
)
@click.pass_context
def send(
    ctx: click.Context, ledger_file: Path | str | None, as_json: bool, since: datetime | None, every: int | None
) -> None:
    """Hold the rules against what is new and send what is due, each alert once.

    What did not arrive is tried again after a minute, then twice as long, up to six hours, twelve times. Where nobody
    can know whether it arrived it is kept as unsure: `mercato alerts log` shows it, `mercato alerts again` sends it.
    """

    def watch(delivery: Delivery, state: State, told: str) -> None:
        to, told = without_secrets(delivery.receiver), without_secrets(told)
        if as_json:
            print_json({"alert": delivery.alert, "to": to, "state": str(state), "told": told})
        else:
            print(one_line(f"{state}: {delivery.title} to {to}{' (' + told + ')' if told else ''}"))
        sys.stdout.flush()

    renewal, register = Renewal(every=0), load_register()
    with Outbox(outbox_path()) as outbox, alone_with(outbox_path(), "alerts send"):
        failed = _round(ledger_file, register, outbox, since, watch)
        while every is not None:
            time.sleep(every)
            try:
                if renewal.has_come():  # with the old one, each round would undo what the others have joined
                    register = load_register()
                _round(ledger_file, register, outbox, None, watch)
            except MercatoError as error:  # a slip in the rules, a server that is away: nothing is lost by waiting
                say(f"mercato: {error} Tried again in {every} seconds.")
    if failed:
        ctx.exit(1)


def _round(
    ledger_file: Path | str | None,
    register: Register,
    outbox: Outbox,
    since: datetime | None,
    watch: Callable[[Delivery, State, str], None],
) -> bool:
    from mercato.interfaces.forecasting import kept_forecasts

    rules = load_rules(alerts_path())
    if since and (old := [rule.name for rule in rules if outbox.begin_at(rule.name, since) != since]):
        say(f"--since is for new rules; these go on where they were (remove and add one anew): {', '.join(old)}")
    with open_book(ledger_file, register=register) as book:
        forecasts = kept_forecasts(ledger_place(ledger_file))
        new = take_in(book, rules, outbox, since=since, forecasts=forecasts)
    with _term_put_off() as stopped:
        done = send_due(outbox, datetime.now(UTC), watch=watch, stopped=stopped)
    counts = ", ".join(f"{count} {state}" for state, count in sorted(done.ended.items()))
    say(f"{counted(len(rules), 'rule')}, {counted(new, 'new alert')}; {counts or 'nothing to send'}")
    if waiting := outbox.waiting():
        say(f"{waiting} put off until later: `mercato alerts log` says why, `mercato alerts again ID` ends the wait")
    if done.unsure_before:
        say(f"{done.unsure_before} were being sent when the program last ended: `mercato alerts log` shows them")
    return done.ended[State.SENT] < done.ended.total()


@contextmanager
def _term_put_off() -> Iterator[Callable[[], bool]]:
    """TERM takes effect after the `with`, so that a restart leaves no message unsure; gives whether it has come."""
    if threading.current_thread() is not threading.main_thread():  # which alone may catch signals
        yield lambda: False
        return
    came: list[int] = []
    before = signal.signal(signal.SIGTERM, lambda number, _: came.append(number))
    try:
        yield lambda: bool(came)
    finally:
        signal.signal(signal.SIGTERM, before)
        if came:
            signal.raise_signal(signal.SIGTERM)


@alerts.command()
@json_option
@click.option("--limit", type=WholeNumber(1), default=_SHOWN, show_default=True, help="The latest so many.")
def log(as_json: bool, limit: int) -> None:
    """Show what was sent to whom, and what was not."""
    with Outbox(outbox_path()) as outbox:
        found = outbox.all(limit)
    found = [replace(d, receiver=without_secrets(d.receiver), told=without_secrets(d.told)) for d in found]
    if as_json:
        for d in found:
            told = {"alert": d.alert, "rule": d.rule, "title": d.title, "to": d.receiver, "state": str(d.state)}
            print_json(told | {"tries": d.tries, "told": d.told, "found_at": d.found_at})
        return
    rows = ((d.alert[:_SHORT], d.found_at[:16], d.title, d.receiver, str(d.state), d.tries, d.told) for d in found)
    print_table(("alert", "found", "what", "to", "state", "tries", "told"), rows)


@alerts.command()
@click.argument("alert")
@json_option
def again(alert: str, as_json: bool) -> None:
    """Send an alert again that is put off, unsure or failed: its id, or the beginning of it."""
    if len(alert) < _SHORT or not alert.isascii():
        raise Misused(f"{alert!r} is too short, or no id: give {_SHORT} characters of the alert's id or more.")
    with Outbox(outbox_path()) as outbox:
        count = outbox.again(alert, datetime.now(UTC))
    if not count:
        raise NotFound(
            f"No alert that begins with {alert!r} is put off, unsure or failed; `mercato alerts log` has them."
        )
    if as_json:
        print_json({"due": count})
    say(f"{count} due again; `mercato alerts send` sends them")
