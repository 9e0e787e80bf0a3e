"""Worker processes that are forked from this one: they have its reader, whose index of names can't be sent."""

from __future__ import annotations

import gc
import multiprocessing
import os
import signal
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from contextlib import contextmanager
from typing import Any, TypeVar

from mercato.errors import SourceUnusable

T = TypeVar("T")
R = TypeVar("R")

_AHEAD = 8  # tasks that wait for each worker

_work: Callable[[Any], Any]  # set in a worker only


def forked_pool(work: Callable[[Any], Any], workers: int) -> ProcessPoolExecutor:
    """A pool in which `inherited(task)` is `work(task)`. Its workers end with this process, however that ends."""
    return ProcessPoolExecutor(workers, multiprocessing.get_context("fork"), _start, (work, os.getpid()))


def inherited(task: Any) -> Any:
    """What is submitted to a `forked_pool`."""
    return _work(task)


@contextmanager
def in_processes(work: Callable[[T], R], tasks: Iterable[T], workers: int) -> Iterator[Iterator[tuple[T, R]]]:
    """Each task with its result, in their order; few are taken ahead. Raises SourceUnusable if a worker dies."""
    gc.collect()
    gc.freeze()  # else the collector writes to the register's pages and each worker copies them
    pool = forked_pool(work, workers)
    try:
        yield _in_order(pool, tasks, workers * _AHEAD)
    except BrokenProcessPool as fault:
        raise SourceUnusable(
            "A worker process was ended from outside; short of memory? Try fewer --workers."
        ) from fault
    finally:
        pool.shutdown(cancel_futures=True)
        gc.unfreeze()


def _in_order(pool: ProcessPoolExecutor, tasks: Iterable[T], ahead: int) -> Iterator[tuple[T, Any]]:
    waiting: deque[tuple[T, Future[Any]]] = deque()
    for task in tasks:
        waiting.append((task, pool.submit(inherited, task)))
        if len(waiting) >= ahead:
            first, future = waiting.popleft()
            yield first, future.result()
    yield from ((task, future.result()) for task, future in waiting)


def _start(work: Callable[[Any], Any], parent: int) -> None:
    """Leave Ctrl-C to the parent, and end with it even where it was killed: a waiting worker would never notice."""
    global _work
    _work = work
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    # The parent's progress bar may have been writing at the fork, and nobody here would give the stream's lock back.
    sys.stderr = open(2, "w", buffering=1, errors="backslashreplace", closefd=False)  # noqa: SIM115

    def watch() -> None:
        while os.getppid() == parent:
            time.sleep(1)
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()
