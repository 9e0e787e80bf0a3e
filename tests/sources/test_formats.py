"""Files that are made of letters and yet no prose: CSV and MHTML."""

import quopri
from pathlib import Path
from unittest.mock import patch

import pytest

from mercato.model import Document
from mercato.sources import open_source
from mercato.sources.decoding import decode
from mercato.sources.skips import Reason
from tests.sources.test_blocks import PROSE
from tests.sources.test_jsonl import lines, read


@pytest.mark.parametrize(("between", "encoding"), [(",", "utf-8-sig"), (";", "cp1252"), ("\t", "utf-16")])
def test_a_row_of_csv_is_read_as_its_json_line(between: str, encoding: str) -> None:
    text = "Milan want Müller, it is said.\n\nHe may go."
    table = f'ID|Text|publishedAt|outlet\r\n7|"{text}"|2025-06-09|The Desk\r\n|||\r\n'
    (row,), (line,) = read(table.replace("|", between).encode(encoding)), read(lines({"id": 7, "text": text}))
    assert isinstance(row, Document)
    assert isinstance(line, Document)
    assert (row.id, row.outlet, str(row.published)) == (line.id, "The Desk", "2025-06-09")


@pytest.mark.parametrize("columns", ["url,maintext", "link,content", "url,text,id"])
def test_a_row_without_an_id_goes_by_its_address_in_both_forms(columns: str) -> None:
    row = dict(
        zip(columns.split(","), ("https://desk.example/a-1?utm_source=x", "Milan want Perin.", ""), strict=False)
    )
    for data in (f"{columns}\n{','.join(row.values())}\n".encode(), lines(dict(row))):
        (document,) = read(data)
        assert isinstance(document, Document)
        assert (document.key, document.text) == ("https://desk.example/a-1", "Milan want Perin.")


@pytest.mark.parametrize(("columns", "twice"), [("id,text,Text", "text"), ("id,text,id", "id")])
def test_of_two_columns_of_one_name_neither_is_taken(columns: str, twice: str) -> None:
    (skip,) = read(f"{columns}\n7,Milan want Perin.,Roma want Dybala.\n".encode())
    assert f"two columns for `{twice}`" in str(skip)


def test_columns_that_are_not_read_may_share_a_name() -> None:
    assert [type(one) for one in read(b"id,text,note,note,,\n7,Milan want Perin.,a,b,,\n")] == [Document]


@pytest.mark.parametrize(
    ("other", "published"),
    [("16/07/2025", "2025-07-06T14:30Z"), ("07/16/2025", "2025-06-07T14:30Z"), ("05/07/2025", None)],
)
def test_a_later_row_shows_whether_the_day_comes_first_and_an_article_does_not(
    other: str, published: str | None
) -> None:
    table = f"id,date,text\n7,06/07/2025 14:30,Milan want Perin by 31/08/2025.\n8,{other},Roma want Dybala.\n"
    first, _ = read(table.encode())
    if published:
        assert isinstance(first, Document)
        assert str(first.published) == published
    else:
        assert Reason.UNREADABLE_DATE.value in str(first)


def test_a_columns_name_may_run_over_two_lines() -> None:
    (document,) = read(b'id,text,"read\nby",date\n7,Milan want Perin.,me,2025-06-09\n')
    assert isinstance(document, Document)
    assert str(document.published) == "2025-06-09"


def test_a_columns_name_may_have_a_space() -> None:
    (document,) = read(b"ID,Publish Date,Text\n7,2025-06-09,Milan want Perin.\n")
    assert isinstance(document, Document)
    assert str(document.published) == "2025-06-09"


@pytest.mark.parametrize(
    ("cell", "author"),
    [("[]", None), ("""['Ada Bright', ""Con O'Penn""]""", "Ada Bright; Con O'Penn"), ("[Desk]", "[Desk]")],
)
def test_authors_that_pandas_wrote_as_a_list(cell: str, author: str | None) -> None:
    (document,) = read(f'id,authors,text\n7,"{cell}",Milan want Perin.\n'.encode())
    assert isinstance(document, Document)
    assert document.author == author


def test_the_header_of_a_joined_file_is_no_article() -> None:
    found = read(b"id,text\n7,Milan want Perin.\nid,text\n8,Roma want Dybala.\n")
    assert [one.key if isinstance(one, Document) else one for one in found] == ["7", "8"]


def test_quotes_that_pair_up_but_are_not_doubled_are_told_as_that() -> None:
    assert "not doubled" in str(read(b'id,text\n7,"Done" says Perin.\n')[0])


def test_a_row_above_the_header_is_named(tmp_path: Path) -> None:
    (path := tmp_path / "rows.csv").write_text("7,He may go.,en\nid,text,language\n8,He stays.,en\n")
    stray, document = open_source(str(path))
    assert (str(stray).startswith(f"{path}:1: "), isinstance(document, Document)) == (True, True)


def test_a_broken_row_is_named_by_its_line() -> None:
    found = read(b'id,text\n1,"one\nmore"\n,two\n3,a, b\n4,' + b"long " * 30_000 + b'\n5,"open\n6,six\n')
    told = [one.key if isinstance(one, Document) else str(one).partition(": ")[0] for one in found]
    assert told == ["1", "standard input:4", "standard input:5", "4", "standard input:7"]


@pytest.mark.parametrize("name", ["rows.csv", "rows.txt"])
@pytest.mark.parametrize("above", ["sep=;\r\n", '\ufeff"sep=;"\n', "sep=|\n", 'sep=;\n"Done" deals, June;\n;\n'])
def test_what_a_spreadsheet_puts_above_the_header_is_passed_over(tmp_path: Path, name: str, above: str) -> None:
    rows = "id;text\n7;Milan want Perin.\n;no id\n".replace(";", "|" if "|" in above else ";")
    (path := tmp_path / name).write_bytes((above + rows).encode())
    document, broken = open_source(str(path))
    assert isinstance(document, Document)
    assert (document.key, document.text) == ("7", "Milan want Perin.")
    assert str(broken).startswith(f"{path}:{above.count('\n') + 3}: ")


@pytest.mark.parametrize(("name", "is_table"), [("rows.csv", True), ("note.txt", False)])
def test_a_header_below_prose_makes_a_table_of_a_csv_file_alone(tmp_path: Path, name: str, is_table: bool) -> None:
    (path := tmp_path / name).write_text("Milan want Perin\n\nid,text\n7,He may go.\n")
    (document,) = open_source(str(path))
    assert isinstance(document, Document)
    assert (document.key == "7") is is_table


def test_a_table_of_transfers_with_tabs_is_still_one_text(tmp_path: Path) -> None:
    (path := tmp_path / "moves.tsv").write_text("Player\tFrom\tTo\nPerin\tJuventus\tMilan\n")
    assert [type(one) for one in open_source(str(path))] == [Document]


def saved(kind: str) -> bytes:
    page = f'<html><body><article class="a"><h1>Milan want Müller</h1><p>{PROSE}</p></article></body></html>'
    head = (
        'From: <Saved by a browser>\nMIME-Version: 1.0\nContent-Type: multipart/related;\n\tboundary="cut"\n\n--cut\n'
        f"Content-Type: {kind}\nContent-Transfer-Encoding: quoted-printable\n"
        "Content-Location: https://desk.example/a-1?utm_source=x\n\n"
    )
    return (head.encode() + quopri.encodestring(page.encode()) + b"\n--cut--\n").replace(b"\n", b"\r\n")


def test_a_page_that_a_browser_saved_in_one_file() -> None:
    (document,) = read(saved("text/html"))
    assert isinstance(document, Document)
    assert (document.key, document.text) == ("https://desk.example/a-1", f"Milan want Müller\n\n{PROSE}")
    assert Reason.BROKEN_PAGE in str(read(saved("image/png"))[0])


@pytest.mark.parametrize("data", [b"Milan want Perin.", b"id,text\n7,Milan want Perin."])
def test_what_may_be_csv_is_decoded_once(data: bytes) -> None:
    with (
        patch("mercato.sources.files.decode", wraps=decode) as decoding,
        patch("mercato.sources.csv_rows.decode", decoding),
    ):
        read(data)
    assert decoding.call_count == 1


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-be"])
def test_a_page_in_utf16_is_told_without_a_name(encoding: str) -> None:
    (document,) = read(f"<html><article><h1>Milan want Müller</h1><p>{PROSE}</p></article></html>".encode(encoding))
    assert isinstance(document, Document)
    assert document.text == f"Milan want Müller\n\n{PROSE}"
