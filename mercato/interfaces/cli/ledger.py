"""`mercato ledger`: copies, backups and upgrades of ledgers."""

import os
from dataclasses import asdict
from functools import partial
from pathlib import Path

import click

from mercato import settings
from mercato.errors import LedgerError, MercatoError, Misused
from mercato.interfaces.cli.options import InputPath, LedgerPlace, json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_lines, progress, say
from mercato.interfaces.opening import book_of, ledger_place
from mercato.interfaces.saving import Restored, left_out, register_beside, restore_register, save_register
from mercato.model.counting import counted
lazy from mercato.forecasting.tables import store_place, store_places
lazy from mercato.interfaces.cli.book_options import join
lazy from mercato.interfaces.health import check_outcomes
lazy from mercato.ledger import transfer
lazy from mercato.ledger.address import as_place, shown
lazy from mercato.ledger.opening import upgrade as run
lazy from mercato.ledger.transfer import Copied


@click.group()
def ledger() -> None:
    """Copy, back up, restore and upgrade ledgers: files, or PostgreSQL databases by address."""


@ledger.command()
@click.argument("source", metavar="FROM", type=LedgerPlace())
@click.argument("target", metavar="TO", type=LedgerPlace())
@json_option
def copy(source: Path | str, target: Path | str, as_json: bool) -> None:
    """Copy a ledger to a new place of either kind.

    FROM and TO are files or addresses (postgresql://user@host/database). FROM may be in use. TO must not hold a ledger
    yet. Every row keeps its number and its moments, so that questions as of a day get the same answers.
    """
    _check_apart(source, target)
    with progress("copying rows") as step:
        copied = transfer.copy(source, target, step, partial(_bring_along, source))
    _tell("copied", copied, as_json)


@ledger.command()
@click.argument("target", metavar="TO", type=click.Path())
@ledger_option
@json_option
def backup(target: str, ledger_file: Path | str | None, as_json: bool) -> None:
    """Make a backup of the ledger, which may be in use, and check it.

    TO is a new file, or a folder in which the file is named after the moment. Outcomes, forecasts and your
    register go into files beside it. Your other files, such as the rules of alerts, are named and not saved.
    """
    place = _file(target)
    if target.endswith(("/", os.sep)) and not place.is_dir():
        raise Misused(f"{target}: there is no such folder. Make it, or give the name of a file.")
    source = ledger_place(ledger_file)
    _check_apart(source, place)
    damage: list[str] = []
    with progress("copying rows") as step:
        made = transfer.backup(source, place, step, partial(_save_along, source, damage))
    _tell("backed up to", made, as_json)
    if others := left_out():
        say(f"Not in the backup, copy them yourself: {', '.join(map(str, others))}.")
    if damage:
        raise LedgerError(" ".join(damage))


@ledger.command()
@click.argument("source", metavar="FROM", type=InputPath())
@ledger_option
@click.option("--replace", is_flag=True, help="Put it in the place of a ledger's file with content, kept beside it.")
@json_option
def restore(source: str, ledger_file: Path | str | None, replace: bool, as_json: bool) -> None:
    """Make the ledger what the backup FROM holds. FROM is checked before anything is touched.

    The backup's register is put back where you have none. One that you have is never replaced.
    """
    saved, target = _file(source), ledger_place(ledger_file)
    check_outcomes(saved)
    check_outcomes(target)
    with progress("copying rows") as step:
        made = transfer.restore(
            saved, target, replace, step, partial(_bring_along, saved), partial(_bring_along, target)
        )
    _tell("restored to", made, as_json)
    if made.kept is not None:
        say(f"What was there before is kept in {made.kept}.")
        if (state := settings.watch_path()).exists():
            say(f"If the watch fills this ledger, move {state} away: else it won't fetch what came after the backup.")
    _restore_register(saved)


@ledger.command()
@ledger_option
@json_option
def upgrade(ledger_file: Path | str | None, as_json: bool) -> None:
    """Bring a ledger of an older mercato to this one's form, and join its rumours where they are not up to date.

    Every command that opens a ledger brings it to this form, and every question on rumours joins them; this one tells
    of it. It also lets the readings count that an older mercato has written since the upgrade.
    """
    from mercato.forecasting.tables import copy_tables

    place, before, after = run(ledger_place(ledger_file))
    if isinstance(place, str):  # a server's outcomes and forecasts once lay in the user's own folder
        copy_tables(settings.home() / "forecasts.sqlite", ledger_place(ledger_file))
    with book_of(ledger_file) as book:
        if adopted := book.ledger.adopt_readings():
            say(f"{adopted:,} readings that an older mercato wrote after the upgrade count now.")
        due = join(book)
    if as_json:
        print_json({"ledger": str(place), "before": before, "after": after, "joined": due.articles, "why": due.why})
        return
    done = f"from step {before} to {after}" if before < after else f"needs none, it is at step {after}"
    print_lines([f"upgrade of {place}: {done}"])
    say(f"rumours: {due.articles:,} articles joined{f' anew, as {due.why}' if due.why else ''}")


def _file(given: str) -> Path:
    """The path of a backup; Misused for an address."""
    place = as_place(given)
    if isinstance(place, str):
        raise Misused(f"{shown(place)}: a backup is a file. `mercato ledger copy FROM TO` takes addresses.")
    return place


def _check_apart(source: Path | str, target: Path | str) -> None:
    """Misused where a new file would have the very file of outcomes and forecasts that its source has."""
    if isinstance(source, str) or isinstance(target, str) or not source.name or os.access(target, os.F_OK):
        return
    if Path(store_place(target)).resolve() in {Path(place).resolve() for place in store_places(source)}:
        raise Misused(
            f"{target} would share {store_place(target)} with the ledger, and have no copy of its outcomes and "
            f"forecasts. Give a name that differs before its last dot, such as {target.stem}-copy{target.suffix}."
        )


def _bring_along(source: Path | str, target: Path | str) -> None:
    """The outcomes and forecasts of a ledger go where it goes: what was forecast on a day can't be made again."""
    from mercato.forecasting.tables import copy_tables, store_place, store_places

    if added := sum(copy_tables(place, store_place(target)) for place in store_places(source)):
        beside = f", in {store_place(target)}" if isinstance(target, Path) else ""
        say(f"{added:,} rows of outcomes and forecasts went along{beside}.")


def _save_along(source: Path | str, damage: list[str], target: Path | str) -> None:
    """What a backup has beside it. A damaged file is noted in `damage`: the ledger needs saving all the more."""
    _save_outcomes(source, damage, target)
    try:
        save_register(Path(target))
    except MercatoError as error:
        damage.append(f"This backup lacks your register, so keep the earlier ones: {error}")
    if (beside := register_beside(Path(target))).exists():
        say(f"Your register went along, in {beside}.")


def _save_outcomes(source: Path | str, damage: list[str], target: Path | str) -> None:
    beside = Path(store_place(target))
    is_new = not os.access(beside, os.F_OK)
    try:
        _bring_along(source, target)
    except LedgerError:
        try:
            check_outcomes(source)
        except LedgerError as error:
            damage.append(f"This backup lacks outcomes and forecasts, so keep the earlier ones: {error}")
            return
        if is_new:  # the next backup into a folder has another name
            beside.unlink(missing_ok=True)
        raise


def _restore_register(backup: Path) -> None:
    saved, own = register_beside(backup), settings.register_path()
    try:
        done = restore_register(backup)
    except MercatoError as error:
        raise LedgerError(f"The ledger is restored, but not the register in {saved}: {error}") from error
    match done:
        case Restored.PUT_BACK:
            say(f"Your register is put back, in {own}.")
        case Restored.OTHER_STAYS:
            say(f"Your register is not the backup's, and stays as it is. To go back to that, copy {saved} to {own}.")
        case Restored.NONE_AT_ALL:
            say("The backup has no register beside it. If you had imported people, clubs or windows, do so again.")


def _tell(done: str, copied: Copied, as_json: bool) -> None:
    if as_json:
        kept = str(copied.kept) if copied.kept else None
        print_json({"ledger": str(copied.place), "bytes": copied.size, "kept": kept, **asdict(copied.counts)})
        return
    held = copied.counts
    print_lines(
        [
            f"{done} {copied.place}: {counted(held.articles, 'article')} in {counted(held.documents, 'version')}, "
            f"{counted(held.claims, 'claim')}, {counted(held.skips, 'skip')}; {copied.size:,} bytes"
        ]
    )
