"""Results of an archive into the ledger: what is there already is not added again."""

import math
import pickle
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING

import apsw
import msgspec
import pyarrow.parquet as pq

from mercato.engines.archive.rows import BAD, DOCUMENT, SCHEMA, Row, reading_of
from mercato.engines.archive.storage import FAULTS, list_shards, open_shard, unusable
from mercato.errors import DocumentSkipped, SourceUnusable
from mercato.model import ReaderVersion, document_id
from mercato.sources.dates import as_crawled, check_published
from mercato.sources.walls import check_not_walled_off

if TYPE_CHECKING:
    from mercato.ledger import Ledger

_ROWS = 128
Progress = Callable[[str, int | None], AbstractContextManager[Callable[[], None]]]
"""Shows a part of the work, given its name and its number of rows where known; what it yields counts one row."""


@dataclass(slots=True)
class Imported:
    """What an import did."""

    documents: int = 0
    documents_new: int = 0
    claims: int = 0
    claims_new: int = 0
    further_versions: int = 0
    seen_earlier: int = 0
    undated: int = 0
    skipped: Counter[str] = field(default_factory=Counter)


def import_results(address: str, ledger: Ledger, progress: Progress = lambda *_: nullcontext(lambda: None)) -> Imported:
    """Read a Parquet file of results, or a folder of them, into the ledger; a document counts as seen when crawled.

    Raises SourceUnusable for a file that holds no results, LedgerError where the ledger fails.
    """
    report = Imported()
    names = [name for name in list_shards(address) if name.endswith(".parquet")]
    if not names:
        raise SourceUnusable(f"{address}: holds no results. `mercato archive READ_FROM WRITE_TO` makes them.")
    with _in_order(names, progress) as (rows, total), progress("rows imported", total) as step, ledger.writing():
        for name, row in rows:
            _take(row, ledger, report, name)
            step()
    return report


@contextmanager
def _in_order(names: list[str], progress: Progress) -> Iterator[tuple[Iterator[tuple[str, Row]], int]]:
    """The rows of all files, each with its file, sorted on disk by their crawl (those without last), and how many.

    The ledger doesn't note a later sighting of an unchanged text, which a crawl from in between would make count.
    """
    rows = ((_crawled(row), pickle.dumps((name, row))) for name in names for row in _rows(name))
    try:
        with closing(apsw.Connection("")) as scratch:  # a file without a name, gone however the process ends
            with scratch, progress("rows sorted", None) as step:
                scratch.execute("CREATE TABLE waiting (crawled, row); CREATE INDEX by_crawl ON waiting (crawled)")
                for values in rows:
                    scratch.execute("INSERT INTO waiting VALUES (?, ?)", values)
                    step()
            in_order = scratch.execute("SELECT row FROM waiting ORDER BY crawled, rowid")
            yield (pickle.loads(row) for (row,) in in_order), scratch.total_changes()
    except apsw.Error as fault:
        raise SourceUnusable(f"The results can't be sorted ({fault}). Set TMPDIR to a folder with room.") from fault


def _crawled(row: Row) -> float:
    return row["fetched"].timestamp() if isinstance(row["fetched"], datetime) else math.inf


def _rows(address: str) -> Iterator[Row]:
    try:
        with open_shard(address) as file:
            table = pq.ParquetFile(file)
            missing = set(SCHEMA.names) - set(table.schema_arrow.names)
            if missing:
                raise SourceUnusable(
                    f"{address}: holds no results of `mercato archive` (no column {', '.join(sorted(missing)[:3])})."
                )
            for batch in table.iter_batches(_ROWS, columns=SCHEMA.names):
                yield from batch.to_pylist()
    except FAULTS as fault:
        raise unusable(address, fault) from fault


def _take(row: Row, ledger: Ledger, report: Imported, name: str) -> None:
    if row["kind"] == BAD:
        report.skipped[str(row["reason"])] += 1
    if row["kind"] != DOCUMENT:
        return
    try:
        document, claims = reading_of(row)
        if document.id != document_id(document.key, document.text):
            raise ValueError("its id does not belong to its text")
        if document.fetched and document.fetched > datetime.now(UTC):  # only here: results don't depend on the clock
            document = replace(document, fetched=None)
        document = as_crawled(document)
        check_published(document)
        check_not_walled_off(document, (last.document for last in ledger.documents(document.key, "latest")))
        reader = ReaderVersion(row["reader"], row["reader_version"])
        # Results tell of a reading in the past: importing them once more is no wish to return to it.
        appended = ledger.append(document, claims, seen_at=document.fetched, reader=reader, go_back=False)
    except DocumentSkipped as skip:
        report.skipped[skip.reason] += 1
    except (msgspec.DecodeError, ValueError, TypeError) as fault:
        raise SourceUnusable(f"{name}, {row['record']}: is no result of `mercato archive` ({fault}).") from fault
    else:
        report.documents += 1
        report.documents_new += appended.document_new
        report.claims += len(claims)
        report.claims_new += appended.claims_new
        report.further_versions += appended.document_new and appended.version > 1
        report.undated += not (document.published or document.fetched)
        report.seen_earlier += appended.seen_earlier
