"""A Spark cluster: each shard is a task, which reads and writes as it would here."""

import os
import sys
from collections.abc import Callable, Iterator
from typing import Any

from mercato.engines.archive.job import ShardResult, Task, run_task
from mercato.errors import SourceUnusable, needing

_WAVES = 4
"""So many tasks for each core go out at a time; after each wave the manifest is written."""


def spark_engine(
    master: str | None = None, work: Callable[[Task], ShardResult] = run_task
) -> Callable[[list[Task]], Iterator[ShardResult]]:
    """An engine on a cluster: `master` as Spark names it, else what spark-submit says. NotInstalled without pyspark.

    The engine raises SourceUnusable where Spark does not start, or gives up.
    """
    with needing("--engine spark", extra="spark"):
        from py4j.protocol import Py4JError
        from pyspark.errors import PySparkException
        from pyspark.sql import SparkSession

    def engine(tasks: list[Task]) -> Iterator[ShardResult]:
        if not tasks:
            return
        if (master or "").startswith("local"):
            os.environ.setdefault("PYSPARK_PYTHON", sys.executable)  # else whatever "python3" is, without mercato
        builder: Any = SparkSession.builder.appName("mercato archive")
        advice = "Check --master, and that Java is installed (JAVA_HOME)."
        try:
            context = (builder.master(master) if master else builder).getOrCreate().sparkContext
            advice = "Its log tells why. What is done is kept: run the same command again to go on."
            size = max(1, context.defaultParallelism) * _WAVES
            for start in range(0, len(tasks), size):
                wave = tasks[start : start + size]
                yield from context.parallelize(wave, len(wave)).map(lambda task: work(task)).collect()
        except (Py4JError, PySparkException) as fault:
            said = " ".join(str(fault).splitlines()[:2])[:300]
            raise SourceUnusable(f"Spark failed ({said}). {advice}") from fault

    return engine
