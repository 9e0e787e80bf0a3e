"""A second run, after something has changed: nothing is there twice, nothing stays old, nothing is mixed."""

import gzip
import io
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from mercato.engines.archive import reading, shard
from mercato.engines.archive.importing import import_results
from mercato.engines.archive.job import MANIFEST, ShardResult, Task, Totals, run_job, run_task, shards_of
from mercato.engines.archive.records import Limits
from mercato.errors import Misused, SourceUnusable
from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from mercato.register.store import RegisterStore
from tests.cli.support import mercato
from tests.engines.archives import CLAIM, jsonl, mixed_warc, put, word_tools
from tests.engines.test_job import rows


def here(tasks: list[Task]) -> Iterator[ShardResult]:
    return (run_task(task, word_tools()) for task in tasks)


def run(read_from: str, job: str = "test", limits: Limits | None = None) -> Totals:
    return run_job(shards_of(read_from), "out", here, word_tools(job), limits=limits)


def documents() -> int:
    return sum(row["kind"] == "document" for row in rows(Path("out")))


@pytest.fixture(autouse=True)
def news(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    put(Path("news"), "a.warc.gz", mixed_warc(6))


def test_a_file_is_one_shard_however_it_is_named(tmp_path: Path) -> None:
    Path("linked").symlink_to("news")
    put(tmp_path, "list.txt", b"\xef\xbb\xbfnews/../news/a.warc.gz\r\nnews/a.warc.gz\r\n")
    for name in ("news", "./news/", str(tmp_path / "news"), "linked", "@list.txt"):
        assert (run(name).counts["document"], documents()) == (2, 2), name


def test_results_under_the_folder_that_is_read_are_no_shards() -> None:
    assert [run(".").shards, run(".").shards, documents()] == [1, 1, 2]
    with pytest.raises(SourceUnusable, match="archive import"):
        shards_of("out")


def test_a_shard_that_has_grown_is_read_again_and_one_that_is_gone_is_not() -> None:
    put(Path(), "list.txt", b"news/a.warc.gz")
    run("@list.txt")
    put(Path("news"), "a.warc.gz", mixed_warc(12))
    assert (run("@list.txt").counts["document"], documents()) == (4, 4)
    Path("news/a.warc.gz").unlink()
    assert run("@list.txt").counts["document"] == 4


def test_another_job_is_refused_without_a_manifest_too() -> None:
    run("news")
    with pytest.raises(Misused, match="MERCATO_MAX_BYTES"):
        run("news", limits=Limits(page_bytes=50_000_000))
    Path("out", MANIFEST).unlink()
    with pytest.raises(Misused, match="another job"):
        run("news", "other")


def test_settings_and_a_register_of_ones_own_make_another_job(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_REGISTER", str(tmp_path / "register.sqlite"))
    plain = reading._chosen()
    assert plain.keys() <= reading.shared_tools(None).job.keys()
    with RegisterStore(tmp_path / "register.sqlite") as store:
        assert reading._chosen() == plain
        store.judge("wd:Q1", "wd:Q2", True, "me")
    judged = reading._chosen()
    monkeypatch.setenv("MERCATO_THRESHOLD", "0.9")
    assert plain != judged != reading._chosen()


def test_a_worker_that_reads_in_another_way_writes_nothing() -> None:
    (why,) = run("news", "of the driver").failed.values()
    assert "same mercato and settings" in why
    assert documents() == 0


def test_what_a_killed_run_left_half_written_is_taken_away() -> None:
    half, other = (Path(put(Path("out"), name, b"")) for name in (".a-0.parquet.0123abcd.tmp", ".notes.tmp"))
    run("news")
    assert (half.exists(), other.exists()) == (False, True)


class Failing(io.BytesIO):
    def read(self, size: int | None = -1) -> bytes:
        if size is None or self.tell() + size > 100:
            raise OSError("connection reset")
        return super().read(size)


@pytest.mark.parametrize("name", ["b.jsonl", "b.jsonl.gz", "b.parquet", "a.warc.gz"])
def test_a_shard_whose_store_fails_half_way_is_not_done(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    given = [{"id": "a", "text": CLAIM}, {"id": "b", "text": CLAIM}]
    put(Path("news"), "b.jsonl", jsonl([*given]))
    put(Path("news"), "b.jsonl.gz", gzip.compress(jsonl([*given])))
    pq.write_table(pa.Table.from_pylist(given), "news/b.parquet")
    with monkeypatch.context() as patch:
        patch.setattr(shard, "open_shard", lambda address: Failing(Path(address).read_bytes()))
        (why,) = run(f"news/{name}").failed.values()
    assert "connection reset" in why
    assert run(f"news/{name}").counts["document"] == 2


def test_crawls_are_imported_in_the_order_of_time(tmp_path: Path) -> None:
    for month, number in (("january", 1), ("february", 2), ("april", 4)):
        put(Path("crawl"), f"{month}.jsonl", jsonl([{"id": "a", "text": CLAIM, "fetched": f"2025-0{number}-09"}]))
    run("crawl")
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        import_results("out", ledger)
        assert [claim.seen_at.month for claim in ledger.claims()] == [1]
        with pytest.raises(SourceUnusable, match="holds no results"):
            import_results("news", ledger)


def test_the_command_fails_where_nothing_could_be_read(tmp_path: Path) -> None:
    notes = put(tmp_path, "notes.csv", b"id,text\n1,no archive\n")
    assert mercato("archive", notes, tmp_path / "out", "--languages", "en", home=tmp_path).returncode == 1


def imported(**row: str) -> tuple[str, datetime]:
    """The date of a row in the ledger, and when it counts as seen."""
    run(put(Path("rows"), "a.jsonl", jsonl([{"id": "a", "text": CLAIM, **row}])))
    with Ledger.open(Path("ledger.sqlite")) as ledger:
        import_results("out", ledger)
        (stored,) = ledger.documents()
    return str(stored.document.published), stored.seen_at


@pytest.mark.parametrize("fetched", ["2099-01-01", "1970-01-01", "2025-06"])
def test_a_crawl_that_can_not_have_been_then_counts_as_now(fetched: str) -> None:
    before = datetime.now(UTC)
    published, seen = imported(date="2025-06-09", fetched=fetched)
    assert published == "2025-06-09"
    assert before <= seen <= datetime.now(UTC)


@pytest.mark.parametrize(("date", "kept"), [("2025-10-06", "None"), ("2025-06-11", "2025-06-11")])
def test_a_date_more_than_a_day_after_the_crawl_is_none(date: str, kept: str) -> None:
    assert imported(date=date, fetched="2025-06-10") == (kept, datetime(2025, 6, 10, tzinfo=UTC))
    assert any(row["published"] for row in rows(Path("out"))) is (kept != "None")


def test_a_crawl_without_an_hour_may_have_been_late_on_its_day() -> None:
    assert imported(date="2025-06-09T23:30:00-05:00", fetched="2025-06-09")[0] == "2025-06-10T04:30:00Z"


def test_the_command_fails_where_every_page_is_bad(tmp_path: Path) -> None:
    given = put(tmp_path, "a.jsonl", jsonl([{"id": "a", "text": CLAIM + "\x01" * 200}]))
    assert mercato("archive", given, tmp_path / "out", "--languages", "en", home=tmp_path).returncode == 1


@pytest.mark.parametrize(("setting", "place"), [("MERCATO_NETWORK", "own"), ("MERCATO_CONFIDENCE", "own/fit.json")])
def test_a_model_fitted_anew_makes_another_job(setting: str, place: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(setting, place)
    put(Path("own"), "fit.json", b"[1]")
    before = reading._chosen()
    put(Path("own"), "fit.json", b"[2]")
    assert before != reading._chosen() == reading._chosen()


def test_a_table_without_a_known_column_is_bad_and_not_empty() -> None:
    pq.write_table(pa.table({"URL": ["https://example.org/a"], "TEXT": [CLAIM]}), "dump.parquet")
    assert run("dump.parquet").is_all_bad
    assert "URL, TEXT" in rows(Path("out"))[0]["detail"]


def test_json_lines_are_read_under_the_name_of_json_too() -> None:
    line = b'{"id": "a", "text": "%b"}\n' % CLAIM.encode()
    put(Path("dump"), "a.json.gz", gzip.compress(line))
    put(Path("dump"), "b.json", line)
    assert run("dump").counts["document"] == run("dump/b.json").counts["document"] == 1


def test_files_that_are_passed_over_are_told(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(reading, "shared_tools", lambda _: word_tools())
    for name in ("b.jsonl.bz2", "part-0.json", "_SUCCESS", ".part-0.json.crc", MANIFEST):
        put(Path("news"), name, b"")
    assert main(["archive", "news", "out", "--workers", "1"]) == 0
    assert "2 files passed over (b.jsonl.bz2, part-0.json)" in capsys.readouterr().err


def test_unfinished_attempts_are_read_only_where_named() -> None:
    before = shards_of("news")
    put(Path("news/_temporary/0"), "part-0.jsonl", b"")
    assert shards_of("news") == shards_of("news/") == before
    assert len(shards_of("news/_temporary")) == 1
