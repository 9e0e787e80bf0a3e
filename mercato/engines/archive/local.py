"""This machine's cores: a pool of processes, forked when the register's index is built, or begun anew."""

import multiprocessing
from collections import deque
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import FIRST_COMPLETED, Executor, Future, wait
from concurrent.futures.process import BrokenProcessPool
from ctypes import c_bool
from functools import partial

from mercato.engines.archive.job import Engine, ShardFailed, ShardResult, Task, run_task
from mercato.engines.archive.reading import Tools
from mercato.engines.processes import forked_pool, fresh_pool, inherited

Work = Callable[[Task, Tools | None, Callable[[], bool]], ShardResult]


def run_one(task: Task, tools: Tools | None, stopped: Callable[[], bool]) -> ShardResult:
    """What a worker does with a shard."""
    return run_task(task, tools, stopped=stopped)


def local_engine(tools: Tools | None, workers: int, work: Work = run_one) -> Engine:
    """An engine of so many processes. A shard whose worker is ended from outside is read again, then alone.

    Without `tools` the workers are not forked, and each builds its own, as on a cluster.
    """

    def engine(tasks: list[Task]) -> Iterator[ShardResult]:
        # No Event: asking one takes a lock, and a worker that is killed with it in hand leaves all others waiting.
        stop = multiprocessing.RawValue(c_bool)
        new_pool = partial(forked_pool if tools else fresh_pool, partial(_read, work, tools, stop))
        again = yield from _run(new_pool, tasks, workers, stop)
        for task in again:
            for lost in (yield from _run(new_pool, [task], 1, stop)):
                yield ShardFailed(lost.shard, f"{lost.shard}: its worker was ended twice; short of memory?")

    return engine


def _read(work: Work, tools: Tools | None, stop: c_bool, task: Task) -> ShardResult:
    return work(task, tools, lambda: stop.value)


def _run(
    new_pool: Callable[[int], Executor], tasks: list[Task], workers: int, stop: c_bool
) -> Generator[ShardResult, None, list[Task]]:
    """Yield outcomes as they come; the generator's value are the tasks that were lost with a worker."""
    todo = deque(tasks)
    lost: list[Task] = []
    while todo:
        running: dict[Future[ShardResult], Task] = {}
        pool = new_pool(min(workers, len(todo)))
        try:
            while todo or running:
                while todo and len(running) < workers:
                    running[pool.submit(inherited, todo[0])] = todo[0]
                    todo.popleft()
                finished, _ = wait(running, return_when=FIRST_COMPLETED)
                for future in finished:
                    outcome = future.result()
                    del running[future]
                    yield outcome
        except BrokenProcessPool:
            lost.extend(running.values())
        finally:
            stop.value = bool(running)
            pool.shutdown(cancel_futures=True)
            stop.value = False
    return lost
