"""Archives that lie in an object store, with results that go there: asked over S3's protocol, as Arrow speaks it."""

import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from mercato.engines.archive.importing import import_results
from mercato.engines.archive.job import MANIFEST, Task, run_job, run_task, shards_of
from mercato.engines.archive.local import local_engine
from mercato.engines.archive.storage import names_in, write_whole
from mercato.errors import SourceUnusable
from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from tests.engines.archives import mixed_warc, word_tools
from tests.engines.object_store import Store, object_store

FROM, TO = "s3://news/2025 06", "s3://news/claims/june"


@pytest.fixture
def store(monkeypatch: pytest.MonkeyPatch) -> Iterator[Store]:
    with object_store(monkeypatch) as opened:
        for number in range(5):
            opened.objects[f"news/2025 06/day {number}/part.warc.gz"] = mixed_warc(6 + number)
        opened.objects["news/2025 06/readme.txt"] = b"no archive"
        yield opened


def results(store: Store) -> dict[str, bytes]:
    return {name: body for name, body in store.objects.items() if name.endswith(".parquet")}


def test_shards_are_listed_over_several_answers(store: Store) -> None:
    """And under names that are no addresses as they stand."""
    assert shards_of(FROM) == [f"{FROM}/day%20{number}/part.warc.gz" for number in range(5)]
    assert shards_of(f"{FROM}/day 1/part.warc.gz") == [f"{FROM}/day 1/part.warc.gz"]
    store.objects["news/list.txt"] = f"# June\n{FROM}/day 3/part.warc.gz\n".encode()
    assert shards_of("@s3://news/list.txt") == [f"{FROM}/day 3/part.warc.gz"]


def test_a_job_reads_and_writes_there_with_several_workers(store: Store, tmp_path: Path) -> None:
    shards = shards_of(FROM)
    totals = run_job(shards, TO, local_engine(word_tools(), 2), word_tools())
    assert (totals.failed, totals.counts["records"]) == ({}, 6 + 7 + 8 + 9 + 10)
    assert len(results(store)) == 5
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        assert import_results(TO, ledger).documents == totals.counts["document"]
    there = dict(store.objects)
    again = run_job(shards, TO, lambda tasks: iter([]) if not tasks else pytest.fail("read again"), word_tools())
    assert again.counts == totals.counts
    assert results(store) == {name: body for name, body in there.items() if name.endswith(".parquet")}


def test_the_command_forks_no_worker_once_it_has_asked_a_store(
    store: Store, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A fork would have the client of S3 without its thread."""
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setattr(os, "fork", lambda: pytest.fail("forked"))
    assert main(["archive", FROM, TO, "--workers", "1", "--languages", "en"]) == 0
    assert len(results(store)) == 5


def test_a_run_goes_on_after_a_stop(store: Store) -> None:
    shards, read = shards_of(FROM), []

    def engine(tasks: list[Task]) -> Iterator[Any]:
        for task in tasks:
            if len(read) == 2:
                read.append("stop")
                raise KeyboardInterrupt
            read.append(task.shard)
            yield run_task(task, word_tools())

    with pytest.raises(KeyboardInterrupt):
        run_job(shards, TO, engine, word_tools())
    del store.objects[f"news/claims/june/{MANIFEST}"]
    totals = run_job(shards, TO, engine, word_tools())
    assert read == [*shards[:2], "stop", *shards[2:]]
    assert totals.counts["records"] == 40


def test_what_the_store_refuses_fails_alone_and_is_tried_again(store: Store) -> None:
    def engine(tasks: list[Task]) -> Iterator[Any]:
        return (run_task(task, word_tools()) for task in tasks)

    store.refused["day 2"] = 403
    totals = run_job(shards_of(FROM), TO, engine, word_tools())
    ((shard, why),) = totals.failed.items()
    assert "day%202" in shard
    assert "can't be used" in why
    store.refused.clear()
    assert run_job(shards_of(FROM), TO, engine, word_tools()).failed == {}
    assert len(results(store)) == 5


@pytest.mark.parametrize(("place", "status"), [("s3://nobody/here", 0), ("s3://news/closed/here", 403)])
def test_a_place_that_takes_no_results_is_named(store: Store, place: str, status: int) -> None:
    store.refused = {"closed": status} if status else {}
    with pytest.raises(SourceUnusable, match=place):
        run_job(shards_of(FROM), place, lambda _: pytest.fail("read for nothing"), word_tools())


def test_what_was_given_up_half_way_is_not_there(store: Store) -> None:
    def fill(stream: Any) -> None:
        stream.write(b"half")
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        write_whole(f"{TO}/a.parquet", fill)
    assert names_in(TO) == set()
    assert results(store) == {}
