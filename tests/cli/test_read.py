"""`mercato read`: into the ledger, shown with its words, and whatever can't be read is passed over and counted."""

import json
import time
from pathlib import Path

import pytest

from mercato.errors import LedgerError
from mercato.interfaces.cli import main as main_module
from mercato.interfaces.wording.claims import Mark
from mercato.ledger import Ledger
from mercato.model import Document
from tests.cli.support import ARTICLE, WordReader
from tests.extraction.reading import reader
from tests.ledger.made import RULES_2

main = main_module.main


@pytest.fixture(autouse=True)
def _reader(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr("mercato.interfaces.readers.make_reader", lambda *_, **__: WordReader())
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path / "home"))
    monkeypatch.delenv("MERCATO_LEDGER", raising=False)


@pytest.fixture
def article(tmp_path: Path) -> str:
    path = tmp_path / "article.txt"
    path.write_text(ARTICLE)
    return str(path)


def opened(tmp_path: Path) -> Ledger:
    return Ledger.open(tmp_path / "home" / "ledger.sqlite", create=False)


def test_an_article_is_shown_with_the_words_of_its_claims(
    article: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["read", article, "--date", "2025-06-09", "--outlet", "juvefc.com", "--language", "en"]) == 0
    out, err = capsys.readouterr()
    first, second, *_ = out.splitlines()
    assert first == "Milan weigh up Perin · juvefc.com · 2025-06-09 · en"
    assert "move · Mattia Perin · → AC Milan · interest" in second
    assert "Milan [would take] [Mattia Perin] from Juventus" in out
    assert "Rain" not in out  # nothing rests on it
    assert "1 document (1 new), 1 claim (1 new), 0 skipped" in err
    with opened(tmp_path) as ledger:
        (stored,) = ledger.claims()
        assert stored.source.outlet == "juvefc.com"
        assert str(stored.source.published) == "2025-06-09"


def test_reading_again_adds_nothing_and_says_so(
    article: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    main(["read", article])
    capsys.readouterr()
    assert main(["read", article]) == 0
    out, err = capsys.readouterr()
    assert "(read before)" in out
    assert "1 document (0 new), 1 claim (0 new)" in err
    with opened(tmp_path) as ledger:
        assert (ledger.counts().documents, ledger.counts().claims) == (1, 1)


def test_a_changed_article_is_its_second_version(article: str, capsys: pytest.CaptureFixture[str]) -> None:
    main(["read", article])
    Path(article).write_text(ARTICLE.replace("Rain", "Snow"))
    capsys.readouterr()
    assert main(["read", article]) == 0
    assert "(version 2 of this article)" in capsys.readouterr().out


def test_a_newer_reader_adds_its_claims(
    article: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    main(["read", article])
    monkeypatch.setattr("mercato.interfaces.readers.make_reader", lambda *_, **__: WordReader(RULES_2))
    capsys.readouterr()
    assert main(["read", article]) == 0
    out, err = capsys.readouterr()
    assert "(read again by another reader;" in out
    assert "1 document (0 new), 1 claim (1 new)" in err


def test_json_gives_one_line_a_document_and_talk_goes_elsewhere(
    article: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["read", article, article, "--json"]) == 0
    rows = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    assert [row["document"]["new"] for row in rows] == [True, False]
    assert rows[0]["claims"][0]["person"] == "Mattia Perin"


def test_one_bad_input_does_not_stop_the_rest(article: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    empty, missing, broken = tmp_path / "empty.txt", tmp_path / "missing.txt", tmp_path / "broken.txt"
    empty.touch()
    broken.write_text("Some words here. They break the reader.")
    assert main(["read", str(empty), str(missing), str(broken), article]) == 1
    out, err = capsys.readouterr()
    assert "Mattia Perin" in out
    assert f"mercato: {missing}" in err
    assert "the reader failed. RecursionError: too deep" in err
    assert "1 document (1 new), 1 claim (1 new), 2 skipped" in err
    assert "1 input could not be used" in err
    with opened(tmp_path) as ledger:
        assert {skip.input_name for skip in ledger.skips()} == {str(empty), str(broken)}


def test_a_skip_beside_a_success_is_no_failure(
    article: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "empty.txt").touch()
    assert main(["read", str(tmp_path / "empty.txt"), article]) == 0
    assert "1 skipped" in capsys.readouterr().err


def test_nothing_readable_is_a_failure(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "empty.txt").touch()
    assert main(["read", str(tmp_path / "empty.txt")]) == 1
    assert "0 documents" in capsys.readouterr().err


@pytest.mark.parametrize(("name", "content"), [("a.jsonl", ""), ("a.jsonl", "\n\n"), ("a.csv", "id,text\n")])
def test_a_file_without_a_row_is_named(
    name: str, content: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / name).write_text(content)
    assert main(["read", str(tmp_path / name)]) == 1
    assert f"{name}: holds no text" in capsys.readouterr().err


def test_broken_lines_cost_themselves_alone(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    lines = tmp_path / "many.jsonl"
    good = [json.dumps({"id": str(n), "text": f"{ARTICLE} {n}", "date": "2025-06-09"}) for n in range(3)]
    lines.write_text("\n".join([good[0], "{not json", good[1], good[2]]) + "\n")
    assert main(["read", str(lines), "--json"]) == 0
    out, err = capsys.readouterr()
    assert len(out.splitlines()) == 3
    assert "3 documents (3 new), 3 claims (3 new), 1 skipped" in err


def test_a_failing_ledger_stops_the_run_and_keeps_what_it_acknowledged(
    article: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    other = tmp_path / "other.txt"
    other.write_text(ARTICLE + "More.")
    append = Ledger.append

    def failing(self: Ledger, document, *args, **kwargs):
        if document.key.endswith("other.txt"):
            raise LedgerError(f"{self.path}: the disk is full")
        return append(self, document, *args, **kwargs)

    monkeypatch.setattr(Ledger, "append", failing)
    assert main(["read", article, str(other), article]) == 1
    out, err = capsys.readouterr()
    assert out.count("Milan weigh up Perin ·") + out.count("Milan weigh up Perin\n") <= 1
    assert "mercato: " in err.splitlines()[-1]
    assert "disk is full" in err.splitlines()[-1]
    with opened(tmp_path) as ledger:
        assert ledger.counts().documents == 1


def test_escape_sequences_of_a_page_do_not_reach_the_terminal(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    bad = tmp_path / "bad.txt"
    bad.write_text("Title \x1b]0;owned\x07 here\n\nMilan would take Mattia Perin \x1b[2Jnow.\n")
    main(["read", str(bad)])
    out, err = capsys.readouterr()
    assert "\x1b" not in out + err


def test_options_that_make_no_sense_are_a_misuse(
    article: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["read"]) == 2
    assert main(["read", article, "--date", "soon"]) == 2
    assert "2025-06-09" in capsys.readouterr().err
    assert main(["read", article, "--date", "2099-06-09"]) == 2
    assert main(["read", article, "--language", "Italian"]) == 2
    assert not (tmp_path / "home").exists()


def test_the_ledger_can_be_named(article: str, tmp_path: Path) -> None:
    assert main(["read", article, "--ledger", str(tmp_path / "mine.sqlite")]) == 0
    with Ledger.open(tmp_path / "mine.sqlite", create=False) as ledger:
        assert ledger.counts().claims == 1
    assert not (tmp_path / "home").exists()


def test_another_date_and_outlet_are_said_not_to_be_stored(article: str, capsys: pytest.CaptureFixture[str]) -> None:
    main(["read", article, "--date", "2025-07-10", "--outlet", "BBC"])
    main(["read", article])
    assert "keeps" not in "".join(capsys.readouterr())
    assert main(["read", article, "--date", "2025-07-12", "--outlet", "Marca"]) == 0
    out, err = capsys.readouterr()
    assert "BBC · 2025-07-10" in out.splitlines()[0]
    assert "not stored: date 2025-07-12, outlet Marca" in out
    assert "1 read before with another date, outlet or language: the ledger keeps the old" in err
    main(["read", article, "--outlet", "Marca", "--json"])
    said = json.loads(capsys.readouterr().out)["document"]
    assert (said["outlet"], said["not_kept"]) == ("BBC", {"outlet": "Marca"})


@pytest.mark.parametrize("first", [[], ["--as-published"]])
@pytest.mark.parametrize("edit", ["", " Nothing is signed."])
def test_a_text_that_was_read_after_its_date_is_told_of(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], first: list[str], edit: str
) -> None:
    rows = tmp_path / "rows.jsonl"
    for text, options in ((ARTICLE, first), (ARTICLE + edit, ["--as-published"])):
        rows.write_text(json.dumps({"id": 1, "text": text, "date": "2025-06-09"}))
        assert main(["read", str(rows), *options]) == 0
    said = capsys.readouterr().err
    assert ("1 first seen after their date: they now count" in said) is (not first and not edit)
    assert ("1 whose article had another text after their date" in said) is bool(edit and not first)


def test_a_language_that_is_not_read_is_counted(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "haber.txt"
    path.write_text("Galatasaray, Napoli'nin golcüsü Victor Osimhen için 75 milyon euro teklif etti.", "utf-8")
    assert main(["read", str(path)]) == 0
    out, err = capsys.readouterr()
    assert "its language is not read" in out
    assert "left for later, in a language that is not read: 1 tr" in err


def test_a_mistyped_language_can_be_corrected_and_hides_nothing_later(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("mercato.interfaces.readers.make_reader", lambda *_, **__: reader())
    path = tmp_path / "notizia.txt"
    path.write_text("Mattia Perin ha un contratto con la Juventus che scade tra un anno.", "utf-8")
    readings = {"ti --date 2021-07-01": "0 claims (0 new)", "it": "1 claim (1 new)", "zz": "1 claim (0 new)"}
    for options, told in readings.items():
        assert main(["read", str(path), "--language", *options.split()]) == 0
        assert told in capsys.readouterr().err
    with opened(tmp_path) as ledger:
        assert [stored.claim.until for stored in ledger.claims()] == ["2022"]


def test_a_text_dated_ahead_is_not_kept_and_can_be_corrected(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    rows = tmp_path / "rows.jsonl"
    for date, code, said in (("2099-06-09", 1, "yet to come"), ("2025-06-09", 0, "1 document (1 new)")):
        rows.write_text(json.dumps({"id": 1, "text": ARTICLE, "date": date}))
        assert main(["read", str(rows)]) == code
        assert said in capsys.readouterr().err


def test_a_row_dated_ahead_is_named_by_its_line(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (rows := tmp_path / "rows.csv").write_text("id,date,text\na,2025-06-09,Rain in Turin.\nb,2099-06-09,Sun in Rome.\n")
    main(["read", str(rows)])
    assert f"{rows}:3: has a date that is yet to come" in capsys.readouterr().err


def test_rows_that_take_the_place_of_another_files_are_counted(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for month, words in (("june", ARTICLE), ("july", "Rain in Turin.")):
        (tmp_path / f"{month}.jsonl").write_text(json.dumps({"id": 1, "text": words}))
        main(["read", str(tmp_path / f"{month}.jsonl"), "--json"])
        assert ("1 with the id, path or address of an earlier text" in capsys.readouterr().err) == (month == "july")


def test_a_second_reading_that_is_not_kept_is_not_shown_as_if_it_were(
    article: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    with monkeypatch.context() as first:
        first.setattr(WordReader, "read", lambda *_: [])
        main(["read", article])
    capsys.readouterr()
    main(["read", article])
    out, err = capsys.readouterr()
    assert "no claim found" in out
    assert "1 read otherwise than before" in err


def test_json_lines_in_utf16_are_refused_once_with_the_remedy(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "texts.jsonl"
    path.write_text('{"id": "a", "text": "Milan would take Mattia Perin."}\n', encoding="utf-16")
    assert main(["read", str(path)]) == 1
    assert capsys.readouterr().err.count("Save it as UTF-8") == 1


def test_a_paywall_takes_back_nothing_of_an_earlier_line_of_the_same_file(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    texts = (ARTICLE, ARTICLE.replace("Rain is forecast.", "This article is for subscribers only."))
    (path := tmp_path / "crawls.jsonl").write_text(
        "".join(json.dumps({"id": "a", "text": one}) + "\n" for one in texts)
    )
    main(["read", str(path)])
    assert "skipped 1: has gone behind a paywall" in capsys.readouterr().err


@pytest.mark.parametrize("command", ["read", "extract"])
def test_a_very_long_text_is_announced_before_it_is_read(
    command: str, article: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    said: list[str] = []
    monkeypatch.setattr(WordReader, "read", lambda *_: said.append(capsys.readouterr().err) or [])
    long = tmp_path / "long.txt"
    long.write_text("Milan would take him. " * 25_000)
    assert main([command, article, str(long), "--language", "en"]) == 0
    assert said[0] == ""
    assert f"{long}: has a very long text; reading it may take minutes" in said[1]


def test_showing_thousands_of_paragraphs_does_not_cost_their_square(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    def marks(_: object, document: Document) -> list[Mark]:
        return [Mark(block.start, block.start + 5) for block in document.blocks for _ in range(5)]

    def seconds(count: int) -> float:
        path = tmp_path / f"{count}.txt"
        path.write_text("Milan would take him.\n\n" * count)
        begun = time.process_time()
        assert main(["read", str(path), "--language", "en"]) == 0
        return time.process_time() - begun

    monkeypatch.setattr("mercato.interfaces.cli.read.marks", marks)
    seconds(1)  # what is loaded once
    assert seconds(10_000) < 30 * seconds(1_000) + 1  # the second added is for a machine's hiccups


def test_a_name_that_is_not_utf8_is_told_as_the_fault(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (path := tmp_path / "M\udcfcller.txt").write_text("Milan would take Mattia Perin.")
    assert main(["read", str(path)]) == 1
    assert "its path is not UTF-8. Rename the file" in capsys.readouterr().err
