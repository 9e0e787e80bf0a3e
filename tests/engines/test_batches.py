"""Texts in batches: the order holds, a fault costs its own text, and nothing that was taken ahead is lost."""

import io
import multiprocessing
import os
import sys
import threading
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from mercato.engines.batches import (
    BATCH_CHARACTERS,
    FIRST_BATCHES,
    ONE_BY_ONE,
    Pace,
    claims_of,
    in_batches,
    pace_for,
    read_ahead,
)
from mercato.engines.lines import LineOptions, Trouble, read_line
from mercato.engines.processes import in_processes
from mercato.errors import DocumentSkipped, ReaderFailed, SourceUnusable
from mercato.interfaces.ingest import Event, Ingested, ingest
from mercato.ledger import Ledger
from mercato.model import Claim, Document
from mercato.sources import document_from_text
from mercato.sources.jsonl import CutLine
from tests.cli.support import ARTICLE, WordReader


class Together(WordReader):
    """Takes batches too, and fails where a text says so."""

    def read(self, document: Document) -> list[Claim]:
        if "crash" in document.text:
            raise ZeroDivisionError("told to")
        return super().read(document)

    def read_batch(self, documents: Sequence[Document]) -> list[list[Claim]]:
        return [self.read(document) for document in documents]


def article(number: int, more: str = "") -> Document:
    return document_from_text(f"{ARTICLE} {number} {more}", key=str(number), language="en", date="2025-06-09")


def company(batch: list[int]) -> list[tuple[list[int], int]]:
    return [(batch, os.getpid()) for _ in batch]


@pytest.mark.parametrize("workers", [1, 3])
def test_a_batch_ends_by_count_or_by_size_however_many_work(workers: int) -> None:
    batches = [[1, 2, 3], [4], [BATCH_CHARACTERS + 1], [5, BATCH_CHARACTERS - 5], [6, 7, 8]] * FIRST_BATCHES
    sizes = [size for batch in batches for size in batch]
    done = list(in_batches(company, sizes, lambda size: size, Pace(texts=3, workers=workers)))
    assert [size for size, _ in done] == sizes
    assert [batch for _, (batch, _) in done] == [batch for batch in batches for _ in batch]
    here = sum(map(len, batches[:FIRST_BATCHES] if workers > 1 else batches))
    assert [process == os.getpid() for _, (_, process) in done] == [at < here for at in range(len(sizes))]


def test_few_batches_are_taken_ahead() -> None:
    numbers = iter(range(10_000))
    done = in_batches(company, numbers, lambda _: 1, Pace(texts=2, workers=2))
    assert [next(done)[0] for _ in range(50)] == list(range(50))
    done.close()
    assert next(numbers) < 100
    assert not multiprocessing.active_children()


def test_one_by_one_nothing_is_taken_ahead() -> None:
    numbers = iter(range(10))
    assert next(in_batches(company, numbers, lambda _: 1, ONE_BY_ONE))[0] == 0
    assert next(numbers) == 1


def test_a_file_is_read_ahead_and_a_pipe_is_not_kept_waiting(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: {0, 1, 2}, raising=False)
    file, pipe = tmp_path / "texts.jsonl", tmp_path / "pipe.jsonl"
    file.touch()
    os.mkfifo(pipe)
    assert pace_for(str(file), Together()) == Pace(workers=3)
    assert pace_for(str(file), Together(), workers=1) == Pace(workers=1)
    assert pace_for(str(pipe), Together()) == pace_for("-", Together()) == ONE_BY_ONE
    assert pace_for("-", Together(), workers=2) == Pace(workers=2)
    assert pace_for(str(file), WordReader()) == ONE_BY_ONE  # as a model is: each answer is kept when it has come


def test_a_text_that_fills_a_batch_is_not_left_to_the_process_that_writes() -> None:
    long = [article(number, "And so on. " * BATCH_CHARACTERS) for number in range(FIRST_BATCHES + 2)]
    assert all(claims_of(read) for _, read in read_ahead(Together(), long, Pace(workers=2)))


@pytest.mark.parametrize("workers", [1, 2])
def test_a_fault_in_a_batch_comes_in_the_place_of_its_own_text(workers: int) -> None:
    items = [article(0), "no document", article(1), article(2), article(3, "crash"), article(4)] * FIRST_BATCHES
    done = list(read_ahead(Together(), items, Pace(texts=3, workers=workers)))
    assert [item for item, _ in done] == items
    first, none, _, before, fault, behind = (read for _, read in done[-6:])
    assert [claims_of(read)[0].document_id for read in (first, before, behind)] == [article(n).id for n in (0, 2, 4)]
    assert none == []
    with pytest.raises(ReaderFailed, match=r"3: the reader failed\. ZeroDivisionError: told to"):
        claims_of(fault)


def test_a_model_that_does_not_answer_is_not_asked_for_the_rest_of_a_batch() -> None:
    asked: list[str] = []

    class Unanswered(WordReader):
        def read(self, document: Document) -> list[Claim]:
            asked.append(document.key)
            if document.key != "0":
                raise SourceUnusable("nobody answers")
            return super().read(document)

    first, *others = (read for _, read in read_ahead(Unanswered(), map(article, range(4)), Pace()))
    assert asked == ["0", "1"]
    assert claims_of(first)
    assert [type(read) for read in others] == [SourceUnusable] * 3


def test_a_batch_that_fails_for_no_text_of_its_own_is_read_and_told_of(caplog: pytest.LogCaptureFixture) -> None:
    class Loner(WordReader):
        def read_batch(self, _: Sequence[Document]) -> list[list[Claim]]:
            raise MemoryError

    assert all(claims_of(read) for _, read in read_ahead(Loner(), [article(0), article(1)], Pace()))
    assert "read one by one: MemoryError" in caplog.text


@pytest.mark.parametrize("workers", [1, 2])
def test_all_that_was_read_ahead_reaches_the_ledger_in_order(tmp_path: Path, workers: int) -> None:
    """Though a line is broken, the reader fails on a text, and the input breaks off in the middle of a batch."""

    def opened(*_: object) -> Iterator[Document | DocumentSkipped]:
        for number in range(600):
            yield DocumentSkipped("550", "broken", "") if number == 550 else article(number, "crash" * (number == 580))
        raise SourceUnusable("cut off")

    (file := tmp_path / "texts.jsonl").touch()
    events: list[Event] = []
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        report = ingest([str(file)], Together(), ledger, watch=events.append, open_with=opened, workers=workers)
        assert (ledger.counts().documents, ledger.counts().claims) == (598, 598)
    keys = [event.document.key for event in events if isinstance(event, Ingested)]
    assert keys == [str(number) for number in range(600) if number not in (550, 580)]
    assert (report.skipped, report.unusable) == ({"broken": 1, "the reader failed": 1}, ["cut off"])


def test_a_reader_without_batches_reads_for_the_ledger_in_this_process(tmp_path: Path) -> None:
    asked: list[str] = []

    class Counting(WordReader):
        def read(self, document: Document) -> list[Claim]:
            asked.append(document.key)
            return super().read(document)

    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        ingest(["-"], Counting(), ledger, open_with=lambda *_: map(article, range(200)), workers=2)
    assert len(asked) == 200


@pytest.mark.parametrize("id_", [b'"caf\xe9"', b"007"])
def test_a_long_line_with_a_broken_id_costs_itself_alone(id_: bytes) -> None:
    reading = read_line(1, CutLine(b'{"id": %b, "text": "Milan' % id_), WordReader(), LineOptions())
    assert (reading.row, reading.trouble) == (None, Trouble.TOO_LONG)


def test_a_worker_can_talk_though_a_progress_bar_was_drawing_at_the_fork(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    drawing = threading.Lock()

    class Bar(io.StringIO):
        def write(self, text: str) -> int:
            assert not drawing.locked(), "a real stream would wait for ever"
            return len(text)

    monkeypatch.setattr(sys, "stderr", Bar())
    with drawing, in_processes(lambda word: print(word, file=sys.stderr), ["heard"], 1) as done:
        list(done)
    assert capfd.readouterr().err == "heard\n"
