"""Workers: processes forked from this one, which have its reader, whose index of names can't be sent; or threads."""

import gc
import multiprocessing
import os
import signal
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from contextlib import contextmanager
from multiprocessing.pool import ThreadPool
from typing import Any

from mercato.errors import SourceUnusable
lazy from mercato.sources.worker import start_tracker

_AHEAD = 8  # tasks that wait for each worker

_work: Callable[[Any], Any]  # set in a worker only


def forked_pool(work: Callable[[Any], Any], workers: int) -> ProcessPoolExecutor:
    """A pool in which `inherited(task)` is `work(task)`. Its workers end with this process, however that ends.

    Python warns of this fork where other threads run: a lock that one of them holds stays locked in the worker. So a
    worker must use nothing of theirs. The progress bar's has the locks of standard error, which `_start` replaces.
    Those of the parser's pool have that pool's, and workers leave HTML to the parent. OpenBLAS, Arrow and jemalloc
    see to their own threads at a fork. The client of S3 does not: after it only a `fresh_pool` will do.
    """
    return ProcessPoolExecutor(workers, multiprocessing.get_context("fork"), _start, (work, os.getpid()))


def fresh_pool(work: Callable[[Any], Any], workers: int) -> ProcessPoolExecutor:
    """As `forked_pool`, of processes that begin anew: they have nothing of this one but `work`, which is pickled."""
    start_tracker()
    return ProcessPoolExecutor(workers, multiprocessing.get_context("spawn"), _start, (work, os.getpid()))


def inherited(task: Any) -> Any:
    """What is submitted to either pool."""
    return _work(task)


@contextmanager
def in_processes[T, R](work: Callable[[T], R], tasks: Iterable[T], workers: int) -> Iterator[Iterator[tuple[T, R]]]:
    """Each task with its result, in their order; few are taken ahead. Raises SourceUnusable if a worker dies."""
    gc.collect()
    gc.freeze()  # else the collector writes to the register's pages and each worker copies them
    pool = forked_pool(work, workers)
    try:
        yield _in_order(lambda task: pool.submit(inherited, task).result, tasks, workers * _AHEAD)
    except BrokenProcessPool as fault:
        raise SourceUnusable(
            "A worker process was ended from outside; short of memory? Try fewer --workers."
        ) from fault
    finally:
        pool.shutdown(cancel_futures=True)
        gc.unfreeze()


@contextmanager
def in_threads[T, R](work: Callable[[T], R], tasks: Iterable[T], workers: int) -> Iterator[Iterator[tuple[T, R]]]:
    """As `in_processes`, for work that waits. Unlike an executor's, these threads don't hold up the end at Ctrl-C."""
    with ThreadPool(workers) as pool:
        yield _in_order(lambda task: pool.apply_async(work, (task,)).get, tasks, workers * _AHEAD)


def _in_order[T, R](begin: Callable[[T], Callable[[], R]], tasks: Iterable[T], ahead: int) -> Iterator[tuple[T, R]]:
    """`begin` hands a task to a worker, and gives what waits for its result."""
    waiting: deque[tuple[T, Callable[[], R]]] = deque()
    for task in tasks:
        waiting.append((task, begin(task)))
        if len(waiting) >= ahead:
            first, result = waiting.popleft()
            yield first, result()
    yield from ((task, result()) for task, result in waiting)


def _start(work: Callable[[Any], Any], parent: int) -> None:
    """Leave Ctrl-C to the parent, and end with it even where it was killed: a waiting worker would never notice."""
    global _work
    _work = work
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)  # by which a broken pool ends its workers
    # The parent's progress bar may have been writing at the fork, and nobody here would give the stream's lock back.
    sys.stderr = open(2, "w", buffering=1, errors="backslashreplace", closefd=False)  # noqa: SIM115

    def watch() -> None:
        while os.getppid() == parent:
            time.sleep(1)
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()
