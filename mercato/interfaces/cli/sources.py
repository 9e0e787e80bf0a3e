"""`mercato sources`: the list of what is watched, and how each source does."""

import dataclasses
import sys
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
lazy import difflib

import click

from mercato.errors import MercatoError, Misused, NotFound
from mercato.interfaces.cli.options import InputPath, json_option, language, ledger_option, parse_apart
from mercato.interfaces.cli.output import print_json, print_lines, print_table, say
from mercato.interfaces.cli.watch import list_option, state_option, usable_sources
from mercato.interfaces.files import written_whole
from mercato.interfaces.opening import ledger_place, open_ledger
from mercato.model.counting import counted
from mercato.settings import sources_path, watch_path
lazy from mercato.engines.watch import Health, WatchState
lazy from mercato.forecasting.records import Record
lazy from mercato.interfaces.forecasting import needs_numbers, open_store, open_world, records_of
lazy from mercato.interfaces.watching import asker, watched
lazy from mercato.model.folding import fold
lazy from mercato.register import load_register
lazy from mercato.rumours.names import PLAIN, Names
lazy from mercato.rumours.spellings import Spellings
lazy from mercato.sources.canonical import canonical_address
lazy from mercato.sources.discovery import find_source
lazy from mercato.sources.files import max_bytes
lazy from mercato.sources.listing import narrowed
lazy from mercato.sources.opml import opml_of
lazy from mercato.sources.watchlist import STARTER_FILE, Source, WatchList, read_list, write_list


@click.group(invoke_without_command=True)
@list_option
@state_option
@ledger_option
@json_option
@click.pass_context
def sources(
    context: click.Context,
    list_file: Path | None,
    state_file: Path | None,
    ledger_file: Path | str | None,
    as_json: bool,
) -> None:
    """The list of what `mercato watch` watches: add and remove sources, see how they do, exchange lists as OPML.

    Without a command it shows how each source does, and how much of what it told came true, as far as outcomes are
    known; `mercato source NAME` tells more of one, `mercato records` of all that the ledger has heard of.
    """
    if context.invoked_subcommand is None:
        _show(list_file, state_file, as_json, records=_records(ledger_file))
    elif list_file or state_file or ledger_file or as_json:
        raise click.UsageError(
            f"Write the options behind the command: mercato sources {context.invoked_subcommand} ..."
        )


@sources.command()
@click.argument("address", metavar="URL")
@list_option
@state_option
@json_option
@click.option("--name", help="What to call it; otherwise it is asked for its title.")
@click.option("--outlet", default="", help="Who publishes it: an id or name of the register.")
@click.option("--language", "code", metavar="CODE", type=language, help="The language of its articles, such as it.")
@click.option("--under", default="", metavar="PATH", help="Only articles whose path begins so.")
def add(
    address: str,
    list_file: Path | None,
    state_file: Path | None,
    as_json: bool,
    name: str | None,
    outlet: str,
    code: str | None,
    under: str,
) -> None:
    """Add a source: URL is a feed, a sitemap, or a page of a site whose feed is then looked for."""
    if "://" not in address:
        raise Misused(f"{address} is no whole address. Write it with https:// in front.")
    limit = max_bytes()
    ask, close = asker(limit)
    try:
        found = find_source(address, ask, limit, parse_apart)
    finally:
        close()
    watch_list, place = _own_list(list_file)
    listed = watch_list.sources.get(found.source.address)
    given: dict[str, Any] = {"name": name, "outlet": outlet, "language": code, "under": under}
    source = dataclasses.replace(listed or found.source, **{key: value for key, value in given.items() if value})
    if listed and under and listed.under not in ("", under):
        raise Misused(
            f"{source.address} is listed for {listed.under}, and a source has one section. Change `under` in {place}."
        )
    if outlet:
        _say_if_unknown(outlet)
    if (memory := state_file or watch_path()).exists():
        with WatchState(memory) as state:
            if state.revive(source.address):
                say(f"mercato: {source.address} was gone and answers again; the watch will ask it.")
    if source == listed:
        say(f"mercato: {source.address} is on the list already.")
        return
    watch_list.sources[source.address] = source
    _write(watch_list, place)
    count = len(narrowed(found.listing, source, source.address).entries)
    if found.listing.entries and not count:
        say(f"mercato: no article is under {source.under} for now; the first is {found.listing.entries[0].address}.")
    if as_json:
        print_json(_row(source) | {"listed": count})
    else:
        print_lines([f"{source.kind}: {source.name}, {source.address} ({counted(count, 'article')} listed)"])
    done = "changed in" if listed else "added to"
    say(f"mercato: {done} {place}, which now holds {counted(len(watch_list.sources), 'source')}.")


@sources.command()
@click.argument("source", metavar="URL_OR_NAME")
@list_option
@state_option
@json_option
def remove(source: str, list_file: Path | None, state_file: Path | None, as_json: bool) -> None:
    """Remove a source from the list. What was read from it stays in the ledger."""
    watch_list, place = watched(list_file)[0], list_file or sources_path()
    address = _address_of(source, watch_list, place)
    removed = watch_list.sources.pop(address)
    _write(watch_list, place)
    memory = state_file or watch_path()
    if memory.exists():
        with WatchState(memory) as state:
            state.forget_source(address)
    if as_json:
        print_json(_row(removed))
    say(f"mercato: removed from {place}, which now holds {counted(len(watch_list.sources), 'source')}.")


@sources.command()
@list_option
@state_option
@json_option
@click.option("--failing", is_flag=True, help="Only sources that fail or have ended, or whose articles fail.")
def health(list_file: Path | None, state_file: Path | None, as_json: bool, failing: bool) -> None:
    """How each source does: last success, failures with their reasons, articles listed, and the share of them read."""
    _show(list_file, state_file, as_json, failing)


@sources.command()
@click.argument("file", required=False, type=InputPath(path_type=Path))
@list_option
@click.option("--out", metavar="FILE", type=click.Path(path_type=Path), help="Write the list there; - is the screen.")
@json_option
def opml(file: Path | None, list_file: Path | None, out: Path | None, as_json: bool) -> None:
    """Take in the feeds of an OPML FILE, or write the list as OPML with --out."""
    if (file is None) == (out is None):
        raise click.UsageError("Give an OPML file to take in, or --out FILE to write the list.")
    if as_json and out is not None:
        raise click.UsageError("--out writes OPML. `mercato sources health --json` gives the list as JSON.")
    if file is not None:
        offered, _ = usable_sources(file)
        watch_list, place = _own_list(list_file)
        added = [source for source in offered.sources.values() if watch_list.add(source)]
        _write(watch_list, place)
        for source in added if as_json else ():
            print_json(_row(source))
        say(f"mercato: {counted(len(added), 'source')} added to {place}, which now holds {len(watch_list.sources):,}.")
        return
    data = opml_of(usable_sources(list_file)[0].sources.values())
    if str(out) == "-":
        sys.stdout.write(data.decode())
        return
    assert out is not None
    with written_whole(out) as beside:
        beside.write_bytes(data)
    say(f"mercato: {out} written.")


def _say_if_unknown(outlet: str) -> None:
    """A slip in the name would be an outlet of its own; but so is, rightly, any small site."""
    register = load_register()
    if not Names(register).outlet_key(outlet, None).startswith(PLAIN):
        return
    ids = register.outlet_ids
    close = difflib.get_close_matches(fold(outlet), ids, cutoff=0.8)
    near = " or ".join(dict.fromkeys(register.outlets[ids[name]].name for name in close))
    hint = f" Did you mean {near}?" if near else ""
    say(f"mercato: the register has no outlet {outlet!r}; its articles go by that name.{hint}")


def _address_of(given: str, watch_list: WatchList, place: Path) -> str:
    """The address of the one source that is meant by its address or its name. Raises NotFound, Misused."""
    sources, address = watch_list.sources.values(), canonical_address(given)
    meant = [one.address for one in sources if one.address == address or one.name.casefold() == given.casefold()]
    if len(meant) > 1:
        raise Misused(f"{len(meant)} sources are called {given!r}: {', '.join(meant)}. Give the address of one.")
    if not meant:
        known = {word for one in sources for word in (one.address, one.name)}
        near = tuple(difflib.get_close_matches(given, sorted(known), n=3))
        raise NotFound(f"{place} has no source {given}. `mercato sources health` lists them.", near)
    return meant[0]


def _show(
    list_file: Path | None,
    state_file: Path | None,
    as_json: bool,
    failing: bool = False,
    records: Callable[[str], Record | None] | None = None,
) -> None:
    """Print how each source of the list does; with `records` (by outlet) also what came of what it told."""
    watch_list, _ = usable_sources(list_file)
    known: dict[str, Health] = {}
    memory = state_file or watch_path()
    if memory.exists():
        with WatchState(memory) as state:
            known = {one.address: one for one in state.health()}
    rows = [health_row(source, known.get(source.address)) for source in watch_list.sources.values()]
    if failing:
        rows = [row for row in rows if row["failures"] or row["ended"] or (row["unread"] and not row["read"])]
    if records is not None:
        rows = [row | {"record": _record_of(row, records)} for row in rows]
    if as_json:
        for row in rows:
            print_json(row)
        return
    columns = ["name", "kind", "last success", "every", "items", "read", "claims", "failures"]
    print_table(columns + ["came true"] * (records is not None), [_cells(row) for row in rows])
    unreached = sum(row["last_success"] is None for row in rows)
    say(f"mercato: {counted(len(rows), 'source')}, {unreached:,} never reached yet")


def _records(ledger_file: Path | str | None) -> Callable[[str], Record | None]:
    """The record of an outlet by its id, domain or name, going by dates of publication; none without a ledger."""
    place = ledger_place(ledger_file)
    try:
        needs_numbers()
    except MercatoError as error:
        say(f"mercato: no records: {error}")
        return lambda _: None
    if isinstance(place, Path) and not place.exists():
        return lambda _: None
    with open_ledger(ledger_file) as ledger, open_store(place) as store:
        world = open_world(ledger, store, by_date=True)
    found = {record.source: record for record in records_of(world, None, None)}
    domains, spellings = world.register.outlet_by_domain, Spellings(world.register, found)
    return lambda name: found.get(domains[name].id if name in domains else spellings.first(name))


def _record_of(row: dict[str, Any], records: Callable[[str], Record | None]) -> dict[str, Any] | None:
    """What the outlet of a row told: rumours with a known outcome, those that came true, and the words for it."""
    host = (urlsplit(row["address"]).hostname or "").removeprefix("www.")
    record = records(row["outlet"]) or records(fold(row["outlet"])) or records(host)
    if record is None:
        return None
    return {"source": record.source, "rumours": record.all.n, "true": record.all.true, "says": record.says}


def _own_list(path: Path | None) -> tuple[WatchList, Path]:
    """The list to add to; where the user has none yet, it begins empty, unless he has watched the shipped one."""
    place = path or sources_path()
    if place.exists():
        return read_list(place), place
    if path is None:
        if _was_watched(shipped := read_list(STARTER_FILE)):
            say("mercato: your list begins with the shipped feeds, as you have watched them; --list FILE begins empty.")
            return shipped, place
        say(f"mercato: your own list replaces the shipped one; `mercato sources opml {STARTER_FILE}` adds that.")
    return WatchList(), place


def _was_watched(watch_list: WatchList) -> bool:
    """Whether the watch remembers most of a list: another list may share a few sources with it."""
    if not watch_path().exists():
        return False
    with WatchState(watch_path()) as state:
        return 2 * sum(one.address in watch_list.sources for one in state.health()) > len(watch_list.sources)


def _write(watch_list: WatchList, place: Path) -> None:
    """Write the list in the form that its file has."""
    if place.suffix.lower() == ".opml":
        with written_whole(place) as beside:
            beside.write_bytes(opml_of(watch_list.sources.values()))
    else:
        write_list(watch_list, place)


def _row(source: Source) -> dict[str, Any]:
    return {
        "name": source.name,
        "address": source.address,
        "kind": source.kind.value,
        "outlet": source.outlet,
        "language": source.language,
    }


def health_row(source: Source, known: Health | None) -> dict[str, Any]:
    """A source of the list with how it does, as a JSON row; moments in UTC."""
    if known is None:
        unknown = ("asked_at", "last_success", "last_try", "next", "every", "ended", "share_read")
        none: dict[str, Any] = dict.fromkeys(unknown)
        counts = dict.fromkeys(("failures", "items", "read", "waiting", "claims"), 0)
        return _row(source) | none | counts | {"reasons": {}, "unread": {}}
    return _row(source) | {
        "asked_at": known.asked,
        "last_success": _moment(known.succeeded_at),
        "last_try": _moment(known.tried_at),
        "next": None if known.ended else _moment(known.next_at),
        "every": known.interval,
        "ended": known.ended,
        "share_read": None if known.share_read is None else round(known.share_read, 3),
        "failures": known.failures,
        "reasons": known.reasons,
        "unread": known.unread,
        "items": known.items,
        "read": known.read,
        "waiting": known.waiting,
        "claims": known.claims,
    }


def _moment(at: float | None) -> str | None:
    return None if at is None else datetime.fromtimestamp(at, UTC).isoformat(timespec="seconds")


def _cells(row: dict[str, Any]) -> tuple[object, ...]:
    every = "" if row["every"] is None else f"{row['every'] / 60:.0f} min"
    share = "" if row["share_read"] is None else f"{row['share_read']:.0%}"
    reasons, unread = (", ".join(f"{n}x {why}" for why, n in row[part].items()) for part in ("reasons", "unread"))
    looks = f"{row['failures']} in a row: {reasons}" if row["failures"] else reasons
    trouble = "; ".join(filter(None, (looks, unread and f"articles: {unread}")))
    last = (row["last_success"] or "never").replace("+00:00", "Z")
    cells = (row["name"], row["kind"], last, every, row["items"], share, row["claims"], row["ended"] or trouble)
    if "record" not in row:
        return cells
    return (*cells, row["record"]["says"] if row["record"] else "nothing known yet")
