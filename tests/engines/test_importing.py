"""One page, crawled several times: the ledger has its story in the order of time."""

from contextlib import nullcontext
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import Mock, call

import pytest

from mercato.engines.archive.importing import import_results
from mercato.engines.archive.job import run_job
from mercato.ledger import Ledger
from tests.cli.support import mercato
from tests.engines.archives import CLAIM, jsonl, put, word_tools
from tests.engines.test_again import here

EDITED = f"{CLAIM} Juventus have yet to answer."
TEXT_OF_DAY = {1: CLAIM, 2: EDITED, 3: CLAIM}


def results(folder: Path, *files: list[int]) -> str:
    """Those of some files, each with the crawls of some days."""
    crawls = ([{"id": "a", "text": TEXT_OF_DAY[day], "fetched": f"2025-06-0{day}"} for day in days] for days in files)
    shards = [put(folder, f"{number}.jsonl", jsonl([*rows])) for number, rows in enumerate(crawls)]
    run_job(shards, str(folder / "out"), here, word_tools())
    return str(folder / "out")


@pytest.mark.parametrize("files", [[[3, 2, 1]], [[1, 3], [2]]], ids=["newest first", "files that overlap"])
def test_each_day_has_the_text_that_was_crawled_on_it(tmp_path: Path, files: list[list[int]]) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        for _ in range(2):
            assert import_results(results(tmp_path, *files), ledger).seen_earlier == 0
            for day, text in TEXT_OF_DAY.items():
                then = ledger.as_of(datetime(2025, 6, day, 12, tzinfo=UTC))
                assert [one.document.text for one in then.documents(versions="latest")] == [text]
        assert ledger.database.value("SELECT count(*) FROM sighting") == 3


def test_an_import_tells_of_texts_that_the_ledger_had_seen_later(tmp_path: Path) -> None:
    mercato("archive", "import", results(tmp_path / "newer", [3]), home=tmp_path)
    said = str(mercato("archive", "import", results(tmp_path / "older", [1, 2]), home=tmp_path).stderr)
    assert "1 with the id or address of another text" in said
    assert "1 first seen after their crawl: they now count from the crawl" in said
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        for day, text in TEXT_OF_DAY.items():
            (then,) = ledger.as_of(datetime(2025, 6, day, 12, tzinfo=UTC)).claims()
            assert ledger.document(then.source.id).document.text == text


def test_sorting_shows_its_progress_and_tells_how_much_is_to_import(tmp_path: Path) -> None:
    sorting, importing = Mock(), Mock()
    progress = Mock(side_effect=[nullcontext(sorting), nullcontext(importing)])
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        import_results(results(tmp_path, [2, 1]), ledger, progress)
    assert progress.call_args_list == [call("rows sorted", None), call("rows imported", 3)]
    assert sorting.call_count == importing.call_count == 3


def imported(folder: Path, *rows: dict[str, str]) -> str:
    run_job([put(folder, "rows.jsonl", jsonl([*rows]))], str(folder / "out"), here, word_tools())
    return str(mercato("archive", "import", folder / "out", home=folder).stderr)


def test_a_later_crawl_of_a_paywall_takes_nothing_back(tmp_path: Path) -> None:
    whole = {"id": "a", "text": f"{CLAIM}\n\nJuventus have yet to answer.", "fetched": "2025-06-01"}
    walled = {"id": "a", "text": f"{CLAIM}\n\nThis article is for subscribers only.", "fetched": "2025-06-02"}
    assert "skipped 1: has gone behind a paywall" in imported(tmp_path, whole, walled)


def test_rows_that_become_todays_news_are_counted(tmp_path: Path) -> None:
    rows = {"id": "a", "text": CLAIM}, {"id": "b", "text": CLAIM, "timestamp": "2019-04-25T12:57:54Z"}
    assert "1 without a date" in imported(tmp_path, *rows)
