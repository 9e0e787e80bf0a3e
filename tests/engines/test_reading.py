"""A page or a row of an archive becomes the document that it becomes when it is read alone."""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from mercato.engines.archive.filter import make_filter
from mercato.engines.archive.shard import read_shard
from mercato.model import Document
from mercato.sources import open_source
from tests.engines.archives import CLAIM, DATE, jsonl, member, page, put, record, word_tools


def found(address: str) -> list[dict[str, Any]]:
    return [row for batch in read_shard([address], word_tools()) for row in batch.to_pylist()]


def test_rows_are_the_documents_that_reading_makes_of_them(tmp_path: Path) -> None:
    """Items of one column share an address; known by it, each would be a new version of the one before."""
    same = {"url": "https://news.example/column", "author": float("nan")}
    texts = (CLAIM, f"{CLAIM} Cut off: \ud83d", f"<p>{CLAIM}</p>")
    address = put(tmp_path, "a.jsonl", jsonl([{"id": n, "text": text} | same for n, text in enumerate(texts)]))
    alone = [(one.key, one.id) for one in open_source(address) if isinstance(one, Document)]
    assert len(alone) == 3
    assert [(row["key"], row["id"]) for row in found(address)[:-1]] == alone


def test_the_moment_of_crawling_may_be_written_as_any_date(tmp_path: Path) -> None:
    given = [{"id": "a", "text": CLAIM, "fetched": at} for at in (1749463200, "Mon, 09 Jun 2025 12:00:00 +0200")]
    rows = found(put(tmp_path, "a.jsonl", jsonl(given)))[:-1]
    assert [row["fetched"].isoformat() for row in rows] == ["2025-06-09T10:00:00+00:00"] * 2


def test_a_page_is_one_whichever_feed_led_the_crawler_to_it(tmp_path: Path) -> None:
    data = b"".join(member(f"https://news.example/a{end}", page(CLAIM)) for end in ("", "?utm_source=rss"))
    one, other, _ = found(put(tmp_path, "a.warc.gz", data))
    assert (one["key"], one["id"]) == (other["key"], other["id"])


def test_an_article_that_only_the_careful_parser_finds_is_read(tmp_path: Path) -> None:
    about = json.dumps({"@context": "https://schema.org", "@type": "NewsArticle", "articleBody": CLAIM})
    shell = "<html><head><title>News</title>{}</head><body><h1>News</h1><div id=app></div></body></html>"
    pages = (shell.format(f'<script type="application/ld+json">{about}</script>'), shell.format(""))
    data = b"".join(member("https://news.example/a", one.encode()) for one in pages)
    document, counts = found(put(tmp_path, "a.warc.gz", data))
    assert CLAIM in document["text"]
    assert json.loads(counts["detail"])["no text"] == 1


@pytest.mark.parametrize("text", ["More to follow.", " ", ""])
def test_news_that_stands_in_the_title_alone_is_read(tmp_path: Path, text: str) -> None:
    address = put(tmp_path, "a.jsonl", jsonl([{"id": "a", "title": CLAIM, "text": text}]))
    (batch,) = read_shard([address], replace(word_tools(), filter=make_filter(["en"])))
    (alone,) = open_source(address)
    assert isinstance(alone, Document)
    assert batch.to_pylist()[0]["id"] == alone.id


def test_a_part_of_a_page_is_the_same_under_html_as_under_text(tmp_path: Path) -> None:
    given = jsonl([{"id": "a", column: f"<p>{CLAIM}</p>"} for column in ("html", "text")])
    assert [row["text"] for row in found(put(tmp_path, "a.jsonl", given))[:-1]] == [CLAIM, CLAIM]


def test_a_date_that_can_not_be_read_makes_no_news_of_today(tmp_path: Path) -> None:
    dates = ({"date": "06/07/2021"}, {"date": "06/07/2021", "fetched": "2021-07-07"}, {"date": "unknown"})
    bad, *kept, _ = found(put(tmp_path, "a.jsonl", jsonl([{"id": "a", "text": CLAIM, **one} for one in dates])))
    assert bad["reason"] == "has a date that can't be read"
    assert [row["kind"] for row in kept] == ["document"] * 2


def test_moments_in_nanoseconds_cost_no_rows(tmp_path: Path) -> None:
    fetched = pa.array([1_749_463_200_000_000_789], pa.timestamp("ns", "+02:00"))
    pq.write_table(pa.table({"id": ["a"], "text": [CLAIM], "fetched": fetched}), tmp_path / "a.parquet")
    assert str(found(str(tmp_path / "a.parquet"))[0]["fetched"]) == "2025-06-09 10:00:00+00:00"


def test_a_record_of_1970_has_no_moment_of_crawling(tmp_path: Path) -> None:
    data = record("https://news.example/a", page(CLAIM)).replace(DATE.encode(), b"1970-01-01T00:00:00Z")
    document, _ = found(put(tmp_path, "a.warc", data))
    assert (document["kind"], document["fetched"]) == ("document", None)


@pytest.mark.parametrize(
    ("row", "key"),
    [
        ({"id": " a ", "text": CLAIM}, "a"),
        ({"id": " ", "url": "https://news.example/a", "text": CLAIM}, "https://news.example/a"),
        ({"id": "a", "text": CLAIM, "html": f"<p>{CLAIM} More is to come.</p>"}, "a"),
        ({"id": "a", "text": " ", "html": f"<p>{CLAIM}</p>"}, "a"),
    ],
)
def test_key_and_text_of_a_row_are_chosen_as_reading_does(tmp_path: Path, row: dict[str, Any], key: str) -> None:
    address = put(tmp_path, "a.jsonl", jsonl([row]))
    (alone,), (archived, _) = open_source(address), found(address)
    assert isinstance(alone, Document)
    assert (alone.key, alone.text) == (archived["key"], archived["text"]) == (key, CLAIM)


DATED = '<html><head><meta property="article:published_time" content="2021-06-09"></head><body>{}</body></html>'


@pytest.mark.parametrize(
    ("row", "published"),
    [
        ({"html": DATED.format(f"<p>{CLAIM} More is to come.</p>")}, "2021-06-09"),
        ({"raw_html": DATED.format("<div id=app></div>")}, "2021-06-09"),
        ({"html": DATED, "text": f"<p>{CLAIM}</p>"}, "2021-06-09"),
        ({"html": DATED, "date": "06/09/2021"}, "2021-06-09"),
        ({"html": DATED, "date": "2021-07-01"}, "2021-07-01"),
        ({"html": "\0" * 100}, "None"),
    ],
)
def test_a_text_without_a_date_has_that_of_its_rows_page(tmp_path: Path, row: dict[str, Any], published: str) -> None:
    address = put(tmp_path, "a.jsonl", jsonl([{"id": "a", "text": CLAIM} | row]))
    (alone,), (archived, _) = open_source(address), found(address)
    assert isinstance(alone, Document)
    assert (alone.text, str(alone.published)) == (CLAIM, published)
    assert (archived["text"], str(archived["published"])[:10]) == (CLAIM, published)


def test_a_row_of_news_please_has_its_text_under_maintext(tmp_path: Path) -> None:
    row = {"url": "https://news.example/a", "title": "Wanted", "text": None, "maintext": CLAIM}
    assert CLAIM in (found(put(tmp_path, "a.jsonl", jsonl([row])))[0]["text"] or "")


@pytest.mark.parametrize(
    ("folder", "own", "day"),
    [
        ("date=2025-06-09", None, "2025-06-09"),
        ("date=2025-06-09 10%3A00%3A00/part=3", None, "2025-06-09"),
        ("date=2025-06-09", "2025-06-01", "2025-06-01"),
        ("date=__HIVE_DEFAULT_PARTITION__/outlet=__HIVE_DEFAULT_PARTITION__", None, "None"),
        ("year=2025/month=6/day=9", None, "None"),  # mostly the day of the crawl
        ("date=run7", None, "None"),
    ],
)
def test_a_column_may_stand_in_the_name_of_a_folder(folder: str, own: str | None, day: str, tmp_path: Path) -> None:
    (place := tmp_path / folder).mkdir(parents=True)
    rows = [{"id": "a", "text": CLAIM, "date_publish": own}]
    pq.write_table(pa.Table.from_pylist(rows), place / "a.parquet")
    for address in (str(place / "a.parquet"), put(place, "a.jsonl", jsonl(rows))):
        row = found(address)[0]
        assert (row["kind"], str(row["published"])[:10], row["outlet"]) == ("document", day, None)
