import importlib.util
import os
import shutil
import signal
from pathlib import Path

import pytest

pytestmark = [
    pytest.mark.long,
    pytest.mark.skipif(
        importlib.util.find_spec("pyspark") is None, reason="no pyspark here; pip install 'mercato[spark]' to run these"
    ),
    pytest.mark.skipif(shutil.which("java") is None, reason="no Java here, which Spark runs on"),
]

from mercato.engines.archive.job import ShardResult, Task, run_job, run_task  # noqa: E402
from mercato.engines.archive.local import local_engine  # noqa: E402
from mercato.engines.archive.reading import shared_tools  # noqa: E402
from mercato.engines.archive.spark import spark_engine  # noqa: E402
from mercato.errors import SourceUnusable  # noqa: E402
from tests.engines.archives import PLAIN, member, page, put, word_tools  # noqa: E402
from tests.engines.test_job import rows, shards  # noqa: E402
from tests.rumours.saga import SAMPLES  # noqa: E402


def work(task: Task) -> ShardResult:
    return run_task(task, word_tools())


def killed_once(task: Task) -> ShardResult:
    mark = Path(task.folder).parent / "killed"
    if "part-1" in task.shard and not mark.exists():
        mark.touch()
        os.kill(os.getpid(), signal.SIGKILL)
    return run_task(task, word_tools())


@pytest.mark.parametrize("what", [work, killed_once])
def test_spark_gives_the_rows_that_the_pool_gives(tmp_path: Path, what: object) -> None:
    addresses = shards(tmp_path / "in")
    run_job(addresses, str(tmp_path / "pool"), local_engine(word_tools(), 2), word_tools())
    engine = spark_engine("local[2,4]", what)  # type: ignore[arg-type]
    totals = run_job(addresses, str(tmp_path / "spark"), engine, word_tools())
    assert totals.failed == {}
    assert (tmp_path / "killed").exists() == (what is killed_once)
    assert rows(tmp_path / "spark") == rows(tmp_path / "pool")


def failing(task: Task) -> ShardResult:
    raise ImportError(task.shard)


def test_where_spark_gives_up_the_error_says_how_to_go_on(tmp_path: Path) -> None:
    with pytest.raises(SourceUnusable, match="same command again"):
        run_job(shards(tmp_path / "in", 1), str(tmp_path / "out"), spark_engine("local[2,4]", failing), word_tools())


def test_with_the_real_filter_and_reader_too(tmp_path: Path) -> None:
    texts = [path.read_text("utf-8") for path in sorted(SAMPLES.rglob("*.txt"))]
    pages = [member(f"https://news.example/{n}", page(text)) for n, text in enumerate([*texts, *[PLAIN] * 200])]
    addresses = [put(tmp_path, f"part-{n}.warc.gz", b"".join(pages[n::4])) for n in range(4)]
    tools = shared_tools(None)
    run_job(addresses, str(tmp_path / "pool"), local_engine(tools, 2), tools)
    run_job(addresses, str(tmp_path / "spark"), spark_engine("local[2,4]"), tools)
    assert sum(row["kind"] == "document" for row in rows(tmp_path / "pool")) > 100
    assert rows(tmp_path / "spark") == rows(tmp_path / "pool")
