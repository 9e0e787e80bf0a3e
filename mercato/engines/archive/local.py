"""This machine's cores: a pool of processes, forked when the register's index is built."""

import multiprocessing
from collections import deque
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import FIRST_COMPLETED, Future, wait
from concurrent.futures.process import BrokenProcessPool
from ctypes import c_bool

from mercato.engines.archive.job import ShardFailed, ShardResult, Task, run_task
from mercato.engines.archive.reading import Tools
from mercato.engines.processes import forked_pool, inherited

Work = Callable[[Task, Tools, Callable[[], bool]], ShardResult]


def run_one(task: Task, tools: Tools, stopped: Callable[[], bool]) -> ShardResult:
    """What a worker does with a shard."""
    return run_task(task, tools, stopped=stopped)


def local_engine(tools: Tools, workers: int, work: Work = run_one) -> Callable[[list[Task]], Iterator[ShardResult]]:
    """An engine of so many processes. A shard whose worker is ended from outside is read again, then alone."""

    def engine(tasks: list[Task]) -> Iterator[ShardResult]:
        # No Event: asking one takes a lock, and a worker that is killed with it in hand leaves all others waiting.
        stop = multiprocessing.RawValue(c_bool)

        def read(task: Task) -> ShardResult:
            return work(task, tools, lambda: stop.value)

        again = yield from _run(read, tasks, workers, stop)
        for task in again:
            for lost in (yield from _run(read, [task], 1, stop)):
                yield ShardFailed(lost.shard, f"{lost.shard}: its worker was ended twice; short of memory?")

    return engine


def _run(
    read: Callable[[Task], ShardResult], tasks: list[Task], workers: int, stop: c_bool
) -> Generator[ShardResult, None, list[Task]]:
    """Yield outcomes as they come; the generator's value are the tasks that were lost with a worker."""
    todo = deque(tasks)
    lost: list[Task] = []
    while todo:
        running: dict[Future[ShardResult], Task] = {}
        pool = forked_pool(read, min(workers, len(todo)))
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
