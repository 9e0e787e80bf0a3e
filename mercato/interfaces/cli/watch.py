"""`mercato watch`: reads what the sources of a list publish, for as long as it is let."""

import re
import signal
import sys
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click

from mercato.errors import DataFileError, SourceUnusable
from mercato.interfaces.cli.alone import alone_with
from mercato.interfaces.cli.options import InputPath, json_option, ledger_option, reader_option
from mercato.interfaces.cli.output import cost_told, print_json, print_lines, say
from mercato.interfaces.opening import open_ledger
from mercato.interfaces.wording.harmless import one_line
from mercato.model.counting import counted
from mercato.settings import SOURCES, WATCH, watch_path
lazy from mercato.engines.watch import Event, EventKind, Totals, Watch, WatchState
lazy from mercato.interfaces.readers import RenewedReader
lazy from mercato.interfaces.watching import names_no_contact, open_watch, watched
lazy from mercato.sources.watchlist import WatchList

_DURATION = re.compile(r"(\d{1,6}(?:\.\d{1,3})?)\s?([smhd]?)")
_UNITS = {"": 1.0, "s": 1.0, "m": 60.0, "h": 3600.0, "d": 86_400.0}


def list_option(function: Any) -> Any:
    """`--list FILE`."""
    return click.option(
        "--list",
        "list_file",
        metavar="FILE",
        type=InputPath(path_type=Path),
        help=f"The list of sources, YAML or OPML; else {SOURCES.variable}, else yours, else the one that is shipped.",
    )(function)


def state_option(function: Any) -> Any:
    """`--state FILE`."""
    return click.option(
        "--state",
        "state_file",
        metavar="FILE",
        type=InputPath(path_type=Path),
        help=f"What the watch remembers between runs; else {WATCH.variable}, else a file in your data folder.",
    )(function)


def usable_sources(path: Path | None) -> tuple[WatchList, Path | None]:
    """A list that is only read, and its file. Bad entries of OPML are named; DataFileError where it has no others."""
    skipped: list[DataFileError] = []
    watch_list, place = watched(path, skipped)
    for fault in skipped:
        say(f"mercato: {fault}")
    if skipped and not watch_list.sources:
        raise DataFileError(f"{place}: none of its sources can be used. Correct them.")
    if skipped:
        say(f"mercato: {place}: {counted(len(skipped), 'source')} skipped; correct or remove what is named above.")
    return watch_list, place


def duration(value: str) -> float:
    """Seconds, from a duration such as 90s, 20m, 2h or 1d."""
    match = _DURATION.fullmatch(value.strip().lower())
    if match is None or float(match[1]) <= 0:
        raise click.BadParameter(f"{value!r} is no duration. Write it as 90s, 20m, 2h or 1d.")
    return float(match[1]) * _UNITS[match[2]]


def _duration_option(ctx: click.Context, param: click.Parameter, value: str | None) -> float | None:  # noqa: ARG001
    return None if value is None else duration(value)


@click.command()
@list_option
@state_option
@ledger_option
@reader_option
@json_option
@click.option("--once", is_flag=True, help="Look at each source once, read what is new, and end.")
@click.option(
    "--for", "seconds", metavar="DURATION", callback=_duration_option, help="End after so long: 90s, 20m, 2h, 1d."
)
def watch(
    list_file: Path | None,
    state_file: Path | None,
    ledger_file: Path | None,
    reader_name: str,
    as_json: bool,
    once: bool,
    seconds: float | None,
) -> None:
    """Watch feeds, sitemaps, section pages and news interfaces, and read what is new into the ledger.

    Runs until it is stopped (Ctrl-C), and goes on where it was when it is started again. Keeps to each site's
    robots.txt, asks a host one thing at a time, and asks the less often the less changes. `mercato sources health`
    tells how each source does. Give sites a way to reach you: MERCATO_USER_AGENT="name (you@example.org)".
    """
    watch_list, place = usable_sources(list_file)
    sources = list(watch_list.sources.values())
    if not sources:
        raise DataFileError(f"{place}: the list is empty. `mercato sources add ADDRESS` adds a source.")
    reader = RenewedReader(name=reader_name)
    stand_in = RenewedReader() if reader.model else None
    if names_no_contact():
        say("mercato: sites can't reach you. Set MERCATO_USER_AGENT to a name with your contact address.")
    say(f"mercato: watching {counted(len(sources), 'source')} of {place or 'the shipped list'}; Ctrl-C ends it.")
    tell = _print_event if as_json else _show_event
    memory = state_file or watch_path()
    with (
        open_ledger(ledger_file, create=True) as ledger,
        cost_told(reader),
        WatchState(memory) as state,
        alone_with(memory, "watch", "A second list needs a file of its own (--state)."),
        open_watch(sources, state, reader, ledger, tell, stand_in=stand_in) as running,
    ):
        if before := state.go_by("ledger", _named(ledger.place)):
            say(
                f"mercato: the last watch read into {before}, and what it has read is not read again. "
                "For all of it in this ledger too, give a state of its own (--state)."
            )
        ended = [one.address for one in state.health() if one.ended and one.address in watch_list.sources]
        for address in ended:
            say(
                f"mercato: {address} was gone (410) and is not asked. Where it is back, `mercato sources add` it again."
            )
        _stop_at_signals(running)
        until = datetime.now(UTC).timestamp() + seconds if seconds is not None else None
        totals = running.run(until, once)
        say(summary(totals))
    kinds = totals.kinds
    failed = kinds[EventKind.FAILED] or kinds[EventKind.ENDED] or len(ended) == len(sources)
    if once and failed and not kinds[EventKind.POLLED] + kinds[EventKind.UNCHANGED]:
        raise SourceUnusable("No source could be read. `mercato sources health --failing` has the reasons.")


def _named(place: Path | str) -> str:
    return str(place.resolve()) if isinstance(place, Path) else place


def summary(totals: Totals) -> str:
    """What a run did, in one line."""
    kinds = totals.kinds
    failed = kinds[EventKind.FAILED] + kinds[EventKind.ENDED]
    looks = kinds[EventKind.POLLED] + kinds[EventKind.UNCHANGED] + failed
    return (
        f"mercato: {counted(looks, 'look')} at sources ({failed:,} failed), "
        f"{counted(kinds[EventKind.READ], 'article')} read "
        f"({totals.documents_new:,} new), {counted(totals.claims, 'claim')}, {kinds[EventKind.SKIPPED]:,} skipped, "
        f"{kinds[EventKind.AGAIN]:,} put off"
    )


def as_record(event: Event) -> dict[str, Any]:
    """An event as a JSON row."""
    return {
        "at": datetime.fromtimestamp(event.at, UTC).isoformat(timespec="seconds"),
        "event": event.kind.value,
        "address": event.address,
        "source": event.source,
        "count": event.count,
        "new": event.new,
        "detail": event.detail,
    }


def _print_event(event: Event) -> None:
    print_json(as_record(event))
    sys.stdout.flush()  # whoever reads the pipe wants it now, not when a buffer is full


def _show_event(event: Event) -> None:
    if event.kind is EventKind.UNCHANGED:
        return
    moment = datetime.fromtimestamp(event.at, UTC)
    count = {EventKind.POLLED: f"{event.count} new", EventKind.READ: counted(event.count, "claim")}.get(event.kind, "")
    detail = ", ".join(part for part in (count, event.detail) if part)
    print_lines([f"{moment:%H:%M:%S}  {event.kind.value:<11}  {one_line(event.address)}  {one_line(detail)}".rstrip()])
    sys.stdout.flush()


def _stop_at_signals(running: Watch) -> None:
    """Ctrl-C or TERM ends the run in order, a Ctrl-C after that at once."""

    def stop(number: int, frame: object) -> None:  # noqa: ARG001
        signal.signal(signal.SIGTERM, lambda *_: None)  # `timeout` sends it twice: to us, and to the group
        signal.signal(signal.SIGINT, signal.default_int_handler)
        running.stop()
        with suppress(OSError):  # the terminal may be gone
            say("mercato: stopping when the requests under way are done; Ctrl-C again stops at once.")

    signal.signal(signal.SIGINT, stop)
    signal.signal(signal.SIGTERM, stop)
