"""Copies of ledgers: from any kind of database to any other, a backup of one in use, and the way back.

A copy has every row of the ledger with its number and its moments, so that `as_of` answers the same. The index of
names and derived tables are made again from the rows. A file is made beside its place and takes its name when it is
whole and checked; on a server all of it is one transaction.
"""

import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from mercato.errors import LedgerBusy, LedgerError, Misused, NotFound
from mercato.ledger.address import is_address
from mercato.ledger.dialect import Database, Row
from mercato.ledger.ledger import Ledger
from mercato.ledger.lock import WriterLock
from mercato.ledger.migrations import MIGRATIONS, applied
from mercato.ledger.names import note_all_names
from mercato.ledger.records import Counts
from mercato.ledger.sightings import redate_all
from mercato.ledger.sqlite import Sqlite, explained, sync_folder

TABLES: dict[str, str] = {
    "document": "number",
    "reading": "number",
    "claim": "number",
    "evidence": "claim",
    "attribution_link": "claim",
    "skip": "number",
    "verdict": "number",
    "sighting": "number",
    "choice": "number",
}
"""What a copy holds, and the column by whose ranges it is read; parents before those that name them."""
_RANGE = 2_000

Step = Callable[[int], None]
Along = Callable[[Path | str], None]
"""Brings to a place what else belongs to a ledger. A copy is not there before that is, so that it can be run again."""


def _nothing_along(place: Path | str) -> None:
    """The ledger goes alone."""


@dataclass(frozen=True, slots=True)
class Copied:
    """What a copy, a backup or a restored ledger holds, where it is, and its size in bytes."""

    place: Path | str
    counts: Counts
    size: int
    kept: Path | None = None


def copy(source: Path | str, target: Path | str, step: Step | None = None, along: Along = _nothing_along) -> Copied:
    """Copy a ledger to where there is none yet; raises LedgerError where there is one, or where rows got lost.

    The source may be in use: the copy is of the moment at which it began.
    """
    with Ledger.open(source, create=False) as opened:
        if is_address(target):
            return _copied_to_server(opened, str(target), step or _no_step, along)
        with _new_file(Path(target)) as part, Ledger.open(part) as made:
            _copy_rows(opened, made, step or _no_step)
            along(target)
    return _held(target)


def backup(source: Path | str, target: Path, step: Step | None = None, along: Along = _nothing_along) -> Copied:
    """Copy a ledger that may be in use to a file; in a folder, the file is named after the moment.

    A file is copied page by page, with derived tables; what is on a server becomes a file by its rows.
    """
    if target.is_dir():
        target = target / f"ledger-{datetime.now(UTC):%Y%m%dT%H%M%SZ}.sqlite"
    if is_address(source):
        return copy(source, target, step, along)
    with Ledger.open(source, create=False) as opened, _new_file(target) as part:
        _copy_pages(opened, part)
        along(target)
    return _held(target)


def restore(
    source: Path,
    target: Path | str,
    replace: bool = False,
    step: Step | None = None,
    along: Along = _nothing_along,
    along_to_kept: Along = _nothing_along,
) -> Copied:
    """Make the ledger at `target` what the backup holds; with `replace`, one that is there is kept beside it first.

    The backup is checked before anything is touched, and keeps its form. Whoever has the ledger open sees the restored
    one next. The kept one gets what belonged to it before the backup's comes `along`.
    """
    _check_places(source, target)
    with _up_to_date(source, target) as current, Ledger.open(current, create=False) as opened:
        _check(opened, source)
        if is_address(target):
            if replace:
                _check_empty(str(target))
            return _copied_to_server(opened, str(target), step or _no_step, along)
        try:
            kept = _restored(opened, Path(target), replace)
        except LedgerBusy:
            raise
        except LedgerError as error:
            if not replace:
                error.args = (f"{str(error).rstrip('.')}. With --replace a damaged ledger is put aside as it is.",)
                raise
            # It can't be opened or copied, so that it can only be put aside as it is.
            kept = _put_aside(Path(target).absolute())
            _restored(opened, Path(target), replace)
    if kept is not None:
        along_to_kept(kept)
    along(target)
    return _held(target, kept)


def _check_places(backup: Path, target: Path | str) -> None:
    """Before either is opened: an empty file would become an empty ledger, and a folder be put aside as damaged."""
    if not os.access(backup, os.F_OK):
        raise NotFound(f"There is no backup at {backup}. Give a file that `mercato ledger backup` made.")
    if backup.is_dir():
        raise Misused(f"{backup} is a folder. Give the file of one backup in it.")
    if not backup.stat().st_size:
        raise LedgerError(f"{backup} is empty, no backup. The ledger is as it was; take another backup.")
    _check_opens(backup)
    if not os.access(target, os.F_OK):
        return
    if Path(target).is_dir():
        raise Misused(f"{target} is a folder. Give the ledger's file with --ledger.")
    if backup.samefile(target):
        raise Misused(f"{target} is the ledger itself. Give the backup's file, and the ledger with --ledger.")


def _check_empty(address: str) -> None:
    """Who asks to replace a server's ledger is told why that is not done, and how to go on."""
    with Ledger.open(address) as there:
        if _has_content(there):
            raise LedgerError(
                f"{there.place} is a ledger with content, and stays as it is: --replace is for files. Restore into an "
                "empty database or schema (createdb NAME), grant your colleagues' rights there, and set MERCATO_LEDGER."
            )


def _check_opens(backup: Path) -> None:
    """What is advised for a ledger that can't be opened (--ledger, restore a backup) would mislead here."""
    try:
        Sqlite(backup.resolve(), writable=False).close()
    except LedgerError as error:
        if isinstance(error, LedgerBusy) or not os.access(backup, os.R_OK):
            raise
        raise LedgerError(
            f"{backup} is no backup of a ledger, or a damaged one. The ledger is as it was. Unpack a packed backup; "
            "of its two files give the one without `.forecasts`; else take another."
        ) from error


@contextmanager
def _up_to_date(backup: Path, target: Path | str) -> Iterator[Path]:
    """The backup, or a copy to be upgraded in its stead: it may be read-only, and is the way back to its version."""
    current = backup
    try:
        with ExitStack() as cleanup:
            with closing(Sqlite(backup.resolve(), writable=False)) as stored:
                if applied(stored) < len(MIGRATIONS):
                    current = Path(cleanup.enter_context(_scratch(target))) / backup.name
                    with closing(Sqlite(current)) as made:
                        made.copy_pages(stored)
            yield current
    except LedgerError as error:
        if current != backup:  # the copy is gone; its folder is told, as the fault may be that disk's
            called = f"{backup} (as copied to {current.parent.parent} to be upgraded)"
            error.args = (str(error).replace(str(current), called),)
        raise


def _scratch(target: Path | str) -> TemporaryDirectory[str]:
    """A folder beside a ledger's file, where there must be room for its like; else the system's own."""
    beside = Path(target).absolute().parent
    try:
        return TemporaryDirectory(prefix="restore-", dir=beside if not is_address(target) and beside.is_dir() else None)
    except OSError as error:
        raise explained(error, beside) from error


def _restored(source: Ledger, target: Path, replace: bool) -> Path | None:
    with Ledger.open(target) as present:
        with present.writing():  # around both: what was written between them would be in neither
            kept = _kept(present, replace)
            _file(present).copy_pages(_file(source))
        _check(present)
    return kept


def _kept_name(ledger: Path) -> Path:
    """The moment stands before the last dot: what lies beside a ledger is named after that part."""
    return ledger.with_name(f"{ledger.name}.before-restore-{datetime.now(UTC):%Y%m%dT%H%M%S%fZ}.sqlite")


def _put_aside(target: Path) -> Path:
    aside = _kept_name(target)
    with WriterLock(target):
        for suffix in ("-shm", "-wal", ""):
            part = target.with_name(target.name + suffix)
            if os.access(part, os.F_OK):
                part.rename(aside.with_name(aside.name + suffix))
        sync_folder(target.parent)
    return aside


def _kept(present: Ledger, replace: bool) -> Path | None:
    """A copy of what is about to be replaced; Misused where there is something and that was not asked for."""
    if not _has_content(present):
        return None
    if not replace:
        raise Misused(f"{present.place} is a ledger with content. --replace puts the backup in its place and keeps it.")
    kept = _kept_name(present.path)
    with _new_file(kept) as part:
        _copy_pages(present, part)
    return kept


def _has_content(ledger: Ledger) -> bool:
    return any(ledger.database.value(f"SELECT 1 FROM {table} LIMIT 1") for table in ("document", "skip", "verdict"))


def _copy_pages(source: Ledger, part: Path) -> None:
    made = Sqlite(part)
    try:
        made.copy_pages(_file(source))
        made.start()
        made.fold_log()
        made.settle()
    finally:
        made.close()
    with Ledger.open(part) as whole:
        _check(whole)


def _file(ledger: Ledger) -> Sqlite:
    if not isinstance(ledger.database, Sqlite):
        raise LedgerError(f"{ledger.place} is not a file.")
    return ledger.database


def _copied_to_server(source: Ledger, address: str, step: Step, along: Along) -> Copied:
    with Ledger.open(address) as made:
        if not _has_content(made):  # else it is refused below
            along(address)
        _copy_rows(source, made, step)
        return Copied(made.place, made.counts(), made.database.size())


def _copy_rows(source: Ledger, target: Ledger, step: Step) -> None:
    with source.reading(), target.deriving() as to:
        if _has_content(target):
            raise LedgerError(
                f"{target.place} is a ledger with content; a copy needs an empty database or schema (createdb NAME)."
            )
        for table, column in TABLES.items():
            columns = to.columns(table)
            for rows in _rows(source.database, table, columns, column):
                to.load(table, columns, rows)
                step(len(rows))
            _same_count(source.database, to, table)
            to.after_copy(table)
        note_all_names(to)
        redate_all(to)
        for table in ("name", "name_word", "name_document", "redating"):
            to.after_copy(table)
        _check(target)


def _rows(source: Database, table: str, columns: Sequence[str], by: str) -> Iterator[list[Row]]:
    last = int(str(source.value(f"SELECT COALESCE(max({by}), 0) FROM {table}")))
    sql = f"SELECT {', '.join(columns)} FROM {table} WHERE {by} > ? AND {by} <= ? ORDER BY {by}"
    for after in range(0, last, _RANGE):
        if rows := source.execute(sql, (after, after + _RANGE)):
            yield rows


def _same_count(source: Database, target: Database, table: str) -> None:
    there, here = (int(str(each.value(f"SELECT count(*) FROM {table}"))) for each in (source, target))
    if there != here:
        raise LedgerError(
            f"{target.place}: of {there:,} rows of {table} in {source.place} only {here:,} arrived; nothing is kept "
            "of the copy. Check the source with `mercato doctor`."
        )


def _check(ledger: Ledger, name: Path | None = None) -> None:
    if problems := ledger.integrity_check():
        place = name or ledger.place
        raise LedgerError(f"{place} is not sound: {problems[0]}. Nothing of it is kept; take another backup.")


def _held(place: Path | str, kept: Path | None = None) -> Copied:
    with Ledger.open(place, create=False) as made:
        return Copied(made.place, made.counts(), made.database.size(), kept)


@contextmanager
def _new_file(target: Path) -> Iterator[Path]:
    """A path beside the target at which the file is made; when all went well it takes the target's name, durably."""
    target = target.absolute()
    if os.access(target, os.F_OK):
        raise LedgerError(f"{target} is there already and stays as it is. Give another name, or move it away.")
    log = target.with_name(f"{target.name}-wal")
    if os.access(log, os.F_OK) and log.stat().st_size:  # SQLite would write its pages into the new file
        raise LedgerError(
            f"{log} is there already, a part of an earlier ledger. Move it to that, or give another name."
        )
    if not target.parent.is_dir():
        raise LedgerError(f"{target}: there is no folder {target.parent}. Make it, or give another.")
    part = target.with_name(f"{target.name}.part-{os.getpid()}")
    try:
        yield part
        _name(part, target)
        sync_folder(target.parent)
    except OSError as error:
        raise explained(error, target) from error
    finally:
        for suffix in ("", "-wal", "-shm", "-journal", ".lock"):
            part.with_name(part.name + suffix).unlink(missing_ok=True)


def _name(part: Path, target: Path) -> None:
    """Give the finished file its name, never over one that came up meanwhile."""
    try:
        os.link(part, target)
    except FileExistsError:
        raise
    except OSError:  # a file system without links
        if os.access(target, os.F_OK):
            raise
        part.rename(target)


def _no_step(count: int) -> None:
    """Nobody is watching."""
