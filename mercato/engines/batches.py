"""Work on many texts, a batch at a time: streamed, in order, in this process or in several.

A reader is up to twice as fast on short texts that it gets together. Where a batch ends depends on the texts alone, so
the number of processes changes nothing in what is read.
"""

import itertools
import logging
import os
from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from functools import partial
from typing import Protocol, runtime_checkable

from mercato.errors import MercatoError, ReaderFailed, SourceUnusable, described
from mercato.model import Claim, Document
lazy from mercato.engines.processes import in_processes, in_threads

Read = list[Claim] | MercatoError
"""What became of a document: its claims, or why it has none. An error is raised only when its text's turn has come."""

_LOG = logging.getLogger(__name__)

BATCH_TEXTS = 32
BATCH_CHARACTERS = 4_000
"""A batch has no more than either, but for a longer text by itself: articles gain nothing by company."""
FIRST_BATCHES = 4
"""So many are done in this process: a short input starts no other, and what a reader loads is loaded only once."""
_USUAL_WORKERS = 4  # one process opens and stores for all, and would keep more of them waiting


class Reader(Protocol):
    """Whatever turns a document into claims. One with a `version` is also known to have read where it found nothing."""

    def read(self, document: Document) -> list[Claim]:
        """The claims of one document."""


@runtime_checkable
class BatchReader(Protocol):
    """A reader that gains by getting several documents at once."""

    def read_batch(self, documents: Sequence[Document]) -> list[list[Claim]]:
        """The claims of each document."""


@runtime_checkable
class WaitingReader(Protocol):
    """A reader whose time goes into waiting for answers, and that several threads may use at once."""

    waits: bool


@dataclass(frozen=True, slots=True)
class Pace:
    """How many `texts` a batch has at most, and how many `workers` there are: processes, or else `threads`."""

    texts: int = BATCH_TEXTS
    workers: int = 1
    threads: bool = False


ONE_BY_ONE = Pace(texts=1)


def waiting_pace(reader: Reader, workers: int | None) -> Pace | None:
    """That of a reader that waits, whatever the input; None for another.

    Its workers are threads, as a model's tally of tokens is kept in this process. They are only there if asked for, as
    a server of one's own may take one question at a time.
    """
    return Pace(texts=1, workers=workers or 1, threads=True) if isinstance(reader, WaitingReader) else None


def pace_for(name: str, reader: Reader, workers: int | None = None) -> Pace:
    """The pace for an input; without a number of `workers` a file gets one for each core, up to four.

    What comes through a pipe is answered text by text, as its writer may be waiting, unless workers are asked for.
    A reader without batches stays in this process.
    """
    if waiting := waiting_pace(reader, workers):
        return waiting
    if not isinstance(reader, BatchReader):
        return ONE_BY_ONE
    if workers is not None and workers > 1:
        return Pace(workers=workers)
    if os.path.isfile(name):  # noqa: PTH113 - Path's raises for a name too long
        return Pace(workers=workers or usual_workers())
    return ONE_BY_ONE


def in_runs(names: Iterable[str], reader: Reader, workers: int | None = None) -> list[tuple[list[str], Pace]]:
    """Inputs in runs, each with its pace. For a reader that waits they are one: most files hold a single text."""
    runs = [list(names)] if isinstance(reader, WaitingReader) else [[name] for name in names]
    return [(run, pace_for(run[0], reader, workers)) for run in runs if run]


def usual_workers() -> int:
    """One for each core that this process may use, up to four. Only Linux tells, and only there may we fork unasked."""
    return min(len(os.sched_getaffinity(0)), _USUAL_WORKERS) if hasattr(os, "sched_getaffinity") else 1


def in_batches[T, R](
    work: Callable[[list[T]], list[R]], items: Iterable[T], size: Callable[[T], int], pace: Pace
) -> Generator[tuple[T, R]]:
    """Each item with what `work` makes of it; `size` tells an item's characters. Memory stays bounded.

    With several processes items and results must be picklable. Raises SourceUnusable if one of them dies.
    """
    batches = _batches(items, size, pace.texts)
    for batch in itertools.islice(batches, FIRST_BATCHES if pace.workers > 1 else None):
        yield from zip(batch, work(batch), strict=True)
    if (following := next(batches, None)) is not None:
        shared_out = in_threads if pace.threads else in_processes
        with shared_out(work, itertools.chain([following], batches), pace.workers) as done:
            for batch, results in done:
                yield from zip(batch, results, strict=True)


def _batches[T](items: Iterable[T], size: Callable[[T], int], most: int) -> Iterator[list[T]]:
    batch: list[T] = []
    characters = 0
    for item in items:
        if batch and characters + size(item) > BATCH_CHARACTERS:
            yield batch
            batch, characters = [], 0
        batch.append(item)
        characters += size(item)
        if len(batch) == most:  # at once: the next item of a pipe may be long in coming
            yield batch
            batch, characters = [], 0
    if batch:
        yield batch


def read_alone(reader: Reader, document: Document) -> list[Claim]:
    """The claims of a document. Raises the reader's own errors, and ReaderFailed for any other fault."""
    try:
        return reader.read(document)
    except MercatoError:
        raise
    except Exception as fault:
        raise ReaderFailed(document.key, described(fault)) from fault


def read_together(reader: Reader, documents: Sequence[Document | None]) -> list[Read]:
    """What becomes of each document, all at once where the reader can; None has no claims."""
    given = [document for document in documents if document is not None]
    read = iter(_read_all(reader, given))
    return [[] if document is None else next(read) for document in documents]


def _read_all(reader: Reader, documents: Sequence[Document]) -> Sequence[Read]:
    if len(documents) < 2 or not isinstance(reader, BatchReader):
        return _one_by_one(reader, documents)
    try:
        return reader.read_batch(documents)
    except Exception as fault:
        each = _one_by_one(reader, documents)  # which text was it of?
        if not any(isinstance(read, MercatoError) for read in each):
            _LOG.warning("A batch failed, and its texts were read one by one: %s", described(fault))
        return each


def _one_by_one(reader: Reader, documents: Sequence[Document]) -> list[Read]:
    each: list[Read] = []
    for document in documents:
        try:
            each.append(read_alone(reader, document))
        except SourceUnusable as unusable:  # where nobody answers, the rest would each wait for the same
            return each + [unusable] * (len(documents) - len(each))
        except MercatoError as error:
            each.append(error)
    return each


def claims_of(read: Read) -> list[Claim]:
    """The claims that were read; raises the error that came in their place."""
    if isinstance(read, MercatoError):
        raise read
    return read


def _if_document(item: object) -> Document | None:
    return item if isinstance(item, Document) else None


def read_ahead[T](
    reader: Reader, items: Iterable[T], pace: Pace, document_of: Callable[[T], Document | None] = _if_document
) -> Generator[tuple[T, Read]]:
    """Each item with what became of its document; one without has no claims. Only documents leave this process."""
    waiting: deque[T] = deque()

    def documents() -> Iterator[Document | None]:
        for item in items:
            waiting.append(item)
            yield document_of(item)

    with closing(in_batches(partial(read_together, reader), documents(), _characters, pace)) as done:
        for _, read in done:
            yield waiting.popleft(), read


def _characters(document: Document | None) -> int:
    return len(document.text) if document else 0
