"""JSON Lines: each line a document or a skip that names its line, in order."""

import dataclasses
import gzip
import html
import io
import json
import random
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from mercato.engines.lines import row_document
from mercato.errors import DocumentSkipped
from mercato.model import BlockKind, Document
from mercato.sources import Declared, open_source
from mercato.sources.skips import DateRefused, Reason, RecordSkipped, skipped


def read(data: bytes, declared: Declared | None = None) -> list[Document | DocumentSkipped]:
    return list(open_source("-", declared, stdin=io.BytesIO(data)))


def lines(*records: object) -> bytes:
    return b"".join(json.dumps(record, ensure_ascii=False).encode() + b"\n" for record in records)


def test_all_fields_of_a_record() -> None:
    record = {
        "id": "a1", "text": "Milan want Mattia Perin.", "date": "2025-06-09", "url": "https://desk.example/1",
        "outlet": "The Desk", "language": "en", "title": "Milan want Perin", "likes": [1, 2],
    }  # fmt: skip
    (document,) = read(lines(record))
    assert isinstance(document, Document)
    assert document.key == "a1"
    assert document.text == "Milan want Perin\n\nMilan want Mattia Perin."
    assert document.blocks[0].kind is BlockKind.HEADLINE
    assert (document.address, document.outlet, document.language) == ("https://desk.example/1", "The Desk", "en")
    assert str(document.published) == "2025-06-09"
    assert document.fetched is not None


def test_order_duplicates_numbers_as_ids_and_blank_lines() -> None:
    data = lines({"id": 7, "text": "one"}) + b"\n  \n" + lines({"id": "x", "text": "two"}, {"id": 7, "text": "three"})
    found = read(data)
    assert [document.key for document in found if isinstance(document, Document)] == ["7", "x", "7"]
    assert len({document.id for document in found if isinstance(document, Document)}) == 3


def test_what_a_record_leaves_out_the_caller_may_declare() -> None:
    data = lines({"id": 1, "text": "one"}, {"id": 2, "text": "two", "outlet": "Own"})
    found = read(data, Declared(outlet="Given", language="en"))
    assert [document.outlet for document in found if isinstance(document, Document)] == ["Given", "Own"]


def test_broken_lines_are_named_and_the_rest_is_read(tmp_path: Path) -> None:
    path = tmp_path / "in.jsonl"
    path.write_bytes(
        b'\xef\xbb\xbf{"id": 1, "text": "one"}\n'
        b'{"id": 2, "text": "cut of\n'
        b'{"id": 3}\n'
        b'{"id": 4, "text": 5}\n'
        b"[]\n"
        b"not json\n"
        b'{"id": 7, "text": "caf\xe9"}\n'
        b'{"id": 8, "text": "  "}\n' + b'{"id": 9, "text": "x", "z": ' + b"[" * 500_000 + b"\n"
        b'{"id": 10, "text": "ten"}'
    )
    found = list(open_source(str(path)))
    assert len(found) == 10
    assert [document.key for document in found if isinstance(document, Document)] == ["1", "10"]
    skips = [skip for skip in found if isinstance(skip, DocumentSkipped)]
    assert [skip.input_name for skip in skips] == [f"{path}:{n}" for n in range(2, 10)]
    told = [str(skip) for skip in skips]
    for message, what in zip(
        told,
        [
            "malformed at character 26",
            "`text`",
            "$.text",
            "object",
            "malformed",
            "Byte 23 is not UTF-8",
            "'8'",
            "nested too deeply",
        ],
        strict=True,
    ):
        assert what in message
    empty = skips[6]
    assert isinstance(empty, RecordSkipped)
    assert empty.key == "8"


def test_a_first_line_that_is_broken_does_not_make_the_file_prose() -> None:
    first, second = read(b'{"id": 1, "text": "cut\n{"id": 2, "text": "two"}\n')
    assert isinstance(first, DocumentSkipped)
    assert isinstance(second, Document)


def test_a_line_over_the_limit_is_passed_over_whole(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_MAX_BYTES", "1000")
    found = read(lines({"id": 1, "text": "a"}, {"id": 2, "text": "b" * 5000}, {"id": 3, "text": "c"}))
    assert [getattr(document, "key", None) for document in found] == ["1", None, "3"]
    assert "standard input:2" in str(found[1])
    assert "1,000 bytes" in str(found[1])


@given(st.lists(st.binary(max_size=60), max_size=6))
@settings(max_examples=100, deadline=None)
def test_any_bytes_after_a_record_leave_it_alone(rest: list[bytes]) -> None:
    data = lines({"id": 1, "text": "one"}) + b"\n".join(rest) + b"\n" + lines({"id": 2, "text": "two"})
    found = read(data)
    assert isinstance(found[0], Document)
    assert isinstance(found[-1], Document)
    assert all(isinstance(item, Document | DocumentSkipped) for item in found)


def test_a_source_is_the_outlet_where_no_other_is_given() -> None:
    given = [{"source": "www.desk.example"}, {"source": "web", "outlet": "Own"}, {"source": {"id": 3}}, {"source": " "}]
    data = lines(*({"id": 1, "text": "one", **fields} for fields in given))
    assert [d.outlet for d in read(data) if isinstance(d, Document)] == ["desk.example", "Own", None, None]
    first, *_ = read(data, Declared(outlet="Given"))
    assert isinstance(first, Document)
    assert first.outlet == "Given"


def test_read_and_extract_make_the_same_document_of_a_row() -> None:
    row = {"id": 1, "text": "Milan want Perin.", "source": "www.desk.example", "author": ["A. Bright", "U. Penna"]}
    (document,) = read(lines(row))
    assert isinstance(document, Document)
    assert (document.outlet, document.author) == ("desk.example", "A. Bright; U. Penna")
    assert row_document(row) == dataclasses.replace(document, fetched=None)


def test_what_a_table_writes_for_an_empty_cell_costs_no_row() -> None:
    data = b'{"id": 1, "text": "Milan want Perin. \\ud83d", "title": NaN, "outlet": {}, "date": "yesterday"}'
    (document,) = read(data, Declared(date="2025-06-09"))
    assert isinstance(document, Document)
    assert (document.title, document.outlet, str(document.published)) == (None, None, "2025-06-09")


@pytest.mark.parametrize(
    "html",
    [
        '<p>Milan <b>want</b> <a href="/p">Perin</a>.</p>\n<p>He&#8217;d go.</p><script>track()</script>',
        "Milan <em>want</em> Perin.<br>He&#8217;d go.",
        "Milan <em>want</em> Perin.\nHe&#8217;d go.",
        "<html><body><article><p>Milan want Perin.</p><p>He’d go.</p></article></html>",
    ],
)
def test_a_text_in_html_is_read_as_a_page_and_keeps_its_id(html: str) -> None:
    (document,) = read(lines({"id": 7, "title": "Keepers", "url": "https://desk.example/1", "text": html}))
    assert isinstance(document, Document)
    assert (document.key, document.text) == ("7", "Keepers\n\nMilan want Perin.\n\nHe’d go.")


def test_brackets_alone_are_no_html() -> None:
    text = "Perin <3 Milan: a fee <b than 5m> and <a name> to come <press@desk.example>"
    assert row_document({"id": 1, "text": text}).text == text


def test_html_in_a_row_is_parsed_where_pages_are() -> None:
    def gives_up(name: str, *_: object) -> Any:
        raise skipped(name, Reason.PARSER_KILLED)

    data = lines({"id": 1, "text": "<p>Milan want Perin.</p>"}, {"id": 2, "text": "two"})
    first, second = open_source("-", stdin=io.BytesIO(data), parse=gives_up)
    assert isinstance(first, RecordSkipped)
    assert (first.key, first.reason, type(second)) == ("1", Reason.PARSER_KILLED, Document)


def test_an_archive_takes_from_a_row_what_reading_does() -> None:
    pytest.importorskip("pyarrow", reason="the extra for archives is not installed")
    from mercato.engines.archive.records import Page
    from mercato.engines.archive.tables import page_of

    row = {
        "id": 1, "text": "<p>Milan want Perin.</p>", "source": "www.desk.example", "author": ["A. Bright", "U. Penna"],
        "published": "2025-06-09", "lang": "en",
    }  # fmt: skip
    page, document = page_of(row, "a:1"), row_document(row)
    assert isinstance(page, Page)
    assert page.is_html
    assert page.declared == Declared(None, str(document.published), None, document.outlet, "en", document.author)


def test_a_date_that_is_none_is_named_and_not_taken_for_today() -> None:
    data = lines(*({"id": day, "text": "Milan want Perin.", "date": day} for day in ("2025-02-30", "unknown")))
    skip, undated = read(data)
    assert isinstance(skip, DateRefused)
    assert ":1: has a date that can't be read. Its date is '2025-02-30'" in str(skip)
    assert isinstance(undated, Document)
    assert all(isinstance(one, Document) for one in read(data, Declared(date="2025-06-09")))


@pytest.mark.parametrize(
    "fields",
    [
        {"date": 1749549600.0},
        {"date": {"$date": "2025-06-10T10:00:00Z"}},
        {"date": ["2025-06-10T10:00:00Z"]},
        {"date": float("nan"), "publishedAt": "2025-06-10T10:00:00Z"},
        {"publish_date": "2025-06-10 10:00:00"},
    ],
)
def test_a_date_as_tables_and_scrapers_write_it_is_not_lost(fields: dict[str, object]) -> None:
    assert str(row_document({"id": 1, "text": "one", **fields}).published) == "2025-06-10T10:00:00Z"


def test_a_source_and_authors_as_news_interfaces_write_them() -> None:
    row = {"id": 1, "text": "one", "source": {"id": None, "name": "The Desk"}, "authors": [{"name": "Ada Bright"}]}
    assert (row_document(row).outlet, row_document(row).author) == ("The Desk", "Ada Bright")


@pytest.mark.parametrize(
    ("source", "outlet", "is_address"),
    [
        ("https://www.desk.example/", "desk.example", False),
        ("https://desk.example/football/milan-ask-for-perin", "desk.example", True),
        ("https://x.com/UgoPenna", "x.com/UgoPenna", False),
        ("https://x.com/UgoPenna1984", "x.com/UgoPenna1984", True),
        ("https://x.com/UgoPenna/status/12", "x.com/UgoPenna", False),
        ("https://desk.example/athletic/", "desk.example/athletic", False),
    ],
)
def test_a_source_that_is_an_address_names_its_site(source: str, outlet: str, is_address: bool) -> None:
    document = row_document({"id": 1, "text": "one", "source": source})
    assert (document.outlet, document.address) == (outlet, source if is_address else None)
    assert row_document({"id": 1, "text": "one", "source": source, "outlet": "Own"}).address is None


def test_an_id_may_be_a_float_that_is_exactly_a_whole_number() -> None:
    found = read(lines(*({"id": id_, "text": "one"} for id_ in (1.0, 1.5, 1.9e18, float("nan")))))
    assert [one.key for one in found if isinstance(one, Document)] == ["1"]


@pytest.mark.parametrize("mark", ["NA", "N/A", "#N/A", "nan", "None", "NULL", "\\N"])
def test_a_mark_for_an_empty_cell_is_no_outlet_and_no_address(mark: str) -> None:
    document = row_document({"id": "a", "text": "One."} | dict.fromkeys(("url", "outlet", "title", "author"), mark))
    assert (document.text, document.address, document.outlet, document.author) == ("One.", None, None, None)


@pytest.mark.parametrize("text", ["Milan want Mattia Perin.", "<p>Milan want Mattia Perin.</p>"])
@pytest.mark.parametrize(
    ("copied", "outlet"),
    [
        ("20250704101010/https://www.desk.example/sport/2", "desk.example"),
        ("20250704id_/http://desk.example:80/sport/2", "desk.example"),
        ("2025/https://x.com/ugopenna/status/1", "x.com/ugopenna"),
    ],
)
def test_a_web_archive_is_not_the_outlet_of_its_copies(text: str, copied: str, outlet: str) -> None:
    row = {"id": "a", "text": text, "url": f"https://web.archive.org/web/{copied}", "domain": "web.archive.org"}
    assert (row_document(row).outlet, row_document(row).address) == (outlet, row["url"])
    assert row_document(row | {"outlet": "The Desk"}).outlet == "The Desk"


@pytest.mark.parametrize("picture", ["", '<a href="/p"><img src="p.jpg" /></a>'])
def test_a_caption_in_wordpress_codes_is_no_news(picture: str) -> None:
    opening, news = '[caption id="attachment_7" width="300"]', "Milan want Mattia Perin."
    caption = f"{opening}{picture} Varenga [left] joins Roma[/caption]"
    assert row_document({"id": "a", "text": f"{caption}{news}\n\n{caption}"}).text.strip() == news
    assert news in row_document({"id": "a", "text": f"{opening}{news} {caption}"}).text


@pytest.mark.parametrize("date", ["1970-01-01", "1970-01-01T00:00:00Z", "1969-12-31 19:00", "1970-01-21T06:00:00"])
def test_the_start_of_the_clock_is_no_date(date: str) -> None:
    row = {"id": "a", "text": "One.", "date": date}
    assert row_document(row).published is None
    assert not isinstance(read(lines(row))[0], Document)
    assert str(row_document(row | {"date": "1970-06-01"}).published) == "1970-06-01"


@pytest.mark.parametrize("text", ["Milan want Mattia Perin.", "<p>Milan want Mattia Perin.</p>"])
@pytest.mark.parametrize(
    "copy",
    [
        "www-desk-example.cdn.ampproject.org/c/s/www.",
        "amp-desk-example.cdn.ampproject.org/v/amp.",
        "www.google.co.uk/amp/s/",
        "web.archive.org/web/2025/https://",
    ],
)
def test_a_copy_is_of_its_site_unless_the_row_names_another_source(text: str, copy: str) -> None:
    url = f"https://{copy}desk.example/sport/2"
    row = {"id": "a", "text": text, "url": url}
    for source in ("", url, copy.partition("/")[0].removeprefix("www.")):
        assert row_document(row | {"source": source}).outlet == "desk.example"
    assert row_document(row | {"source": "The Desk"}).outlet == "The Desk"


def test_a_row_of_news_please_is_known_by_its_canonical_address() -> None:
    (document,) = read(lines({"url": "https://news.example/a?utm_source=x", "text": None, "maintext": "Perin stays."}))
    assert isinstance(document, Document)
    assert (document.key, document.text) == ("https://news.example/a", "Perin stays.")


def only(**row: str) -> Document:
    (document,) = read(lines({"id": "a", **row}))
    assert isinstance(document, Document)
    return document


ITALIAN = "Il Napoli non è più interessato a Luca Ambrini, che ha chiesto di restare ancora un anno."


@pytest.mark.parametrize(
    ("said", "text", "language"),
    [
        ("en-US", ITALIAN, "it"),
        ("pt", ITALIAN, "pt"),
        ("en", f"He told reporters: “{ITALIAN}”", "en"),
        ("en", "Perin al Milan", "en"),
    ],
)
def test_only_english_is_doubted_and_only_against_many_words(said: str, text: str, language: str) -> None:
    assert only(text=text, language=said).language == language


def test_a_title_that_runs_into_the_text_is_parted_from_it() -> None:
    title = "Hull bid for Tom Harkin"
    assert only(text=f"{title} Leeds have an offer.", title=title).text == f"{title}\n\nLeeds have an offer."
    assert only(text=f"{title} of Leeds.", title=title).text == f"{title} of Leeds."
    assert only(text=f"{title} of Leeds.", title="Hull bid for Tom").text == f"{title} of Leeds."


def test_escaped_tags_are_tags() -> None:
    page = "<p>Hull have bid for Tom Harkin.</p><p>Leeds want Joe Marsh.</p>"
    assert only(text=html.escape(page)).text == "Hull have bid for Tom Harkin.\n\nLeeds want Joe Marsh."


def test_an_entity_of_no_character_beside_them_costs_nothing() -> None:
    assert only(text=f"&lt;p&gt;Hull have bid for Tom Harkin. &#{'9' * 5000};").text.startswith("Hull have bid")


def test_line_ends_that_were_converted_twice_are_single() -> None:
    assert only(text="Hull have bid for the\r\r\nwinger Tom Harkin.").text == "Hull have bid for the winger Tom Harkin."


def test_the_line_under_a_post_dates_it() -> None:
    document = only(text="Tom Harkin to Hull, here we go!\n9:12 AM · Jul 14, 2025 · 2M Views")
    assert str(document.published).startswith("2025-07-14")


NOISE = random.Random(1).randbytes(60_000)
RECORD = lines({"id": "a", "text": "Milan want Mattia Perin."})


@pytest.mark.parametrize(
    "data", [NOISE, gzip.compress(NOISE[:500].hex().encode()), bytes(500)], ids=lambda data: str(len(data))
)
def test_a_binary_file_named_as_lines_is_one_skip(data: bytes, tmp_path: Path) -> None:
    path = tmp_path / "texts.jsonl"
    path.write_bytes(data)
    assert list(map(str, open_source(str(path)))) == [str(skipped(str(path), Reason.BINARY))]


@pytest.mark.parametrize("damage", [NOISE[:4096], bytes(200_000), b"\xff\x00\x01"], ids=lambda data: str(len(data)))
@pytest.mark.parametrize("before", [0, 1])
def test_records_around_bad_bytes_are_read(damage: bytes, before: int, tmp_path: Path) -> None:
    path = tmp_path / "texts.jsonl"
    path.write_bytes(RECORD * before + damage + b"\n" + RECORD)
    read = list(open_source(str(path)))
    assert sum(isinstance(one, Document) for one in read) == before + 1
    assert {one.reason for one in read if isinstance(one, DocumentSkipped)} == {Reason.BROKEN_LINE}


@pytest.mark.parametrize("indent", [None, 2])
def test_a_list_named_as_lines_is_one_skip(indent: int | None, tmp_path: Path) -> None:
    path = tmp_path / "texts.jsonl"
    path.write_text(json.dumps([json.loads(RECORD)] * 3, indent=indent))
    assert list(map(str, open_source(str(path)))) == [str(skipped(str(path), Reason.NO_LINES))]
