"""Feeds: well-formed whatever they hold, read by a reader of feeds, and the same as JSON."""

from datetime import UTC, datetime
from urllib.parse import quote

import feedparser
import pytest
from lxml import etree
from starlette.testclient import TestClient

from tests.interfaces.conftest import HOSTILE_CLUB, sent_today


@pytest.mark.parametrize("path", ["/feed", "/feed/club/Juventus", "/feed/person/Perin", "/feed/person/Hand"])
def test_a_feed_is_well_formed_and_says_the_same_as_json(client: TestClient, path: str) -> None:
    response = client.get(path)
    assert response.headers["content-type"].startswith("application/atom+xml")
    etree.fromstring(response.content)
    entries = feedparser.parse(response.content).entries
    records = client.get(f"{path}?format=json").json()["data"]
    assert len(entries) == len(records) > 0
    for entry, record in zip(entries, records, strict=True):
        assert record["called_off_by"] or entry.id.endswith(record["report"]["document_id"])
        assert (record["called_off_by"] or record["rumour"]) in entry.link  # where its words stand
    assert len({entry.id for entry in entries}) == len(entries)


def test_a_source_has_a_feed_of_its_claims(client: TestClient) -> None:
    response = client.get("/feed/source/Tuttosport")
    etree.fromstring(response.content)
    entries = feedparser.parse(response.content).entries
    records = client.get("/feed/source/Tuttosport?format=json").json()["data"]
    assert [entry.id.rpartition("/")[2] for entry in entries] == [record["id"] for record in records]
    assert all("Tuttosport" in (record["document"]["outlet"], *record["sources"]) for record in records)
    assert client.get(entries[0].link).status_code == 200
    assert client.get("/feed/source/Nowhere").status_code == 404


@pytest.mark.parametrize("path", ["/feed/person/Perin", "/feed/source/Tuttosport"])
def test_an_entry_holds_the_sentence_that_it_rests_on(client: TestClient, path: str) -> None:
    summaries = [entry.summary for entry in feedparser.parse(client.get(path).content).entries]
    assert any("Perin" in summary and len(summary.split()) > 8 for summary in summaries)


def test_entries_lead_to_pages(client: TestClient) -> None:
    link = feedparser.parse(client.get("/feed/person/Perin").content).entries[0].link
    assert client.get(link).status_code == 200


def test_hostile_names_stay_text(client: TestClient) -> None:
    feed = client.get(f"/feed/club/{quote(HOSTILE_CLUB, safe='')}").text
    assert "<script" not in feed
    assert "<img" not in feed
    assert "&lt;script&gt;" in feed


def test_a_club_of_which_nothing_is_said_has_an_empty_feed(client: TestClient) -> None:
    assert feedparser.parse(client.get("/feed/club/Nowhere").content).entries == []


def test_a_feed_that_has_not_changed_is_not_sent_again(client: TestClient) -> None:
    tag = client.get("/feed").headers["etag"]
    assert client.get("/feed", headers={"If-None-Match": tag}).status_code == 304


def test_another_form_is_refused(client: TestClient) -> None:
    assert client.get("/feed?format=rss").status_code == 422


def test_entries_are_dated_and_chosen_by_when_they_came(
    own_client: TestClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("mercato.interfaces.web.feeds._ENTRIES", 2)
    sent_today(own_client, "Roma want Mattia Perin.")
    sent_today(own_client, "Everton want Ollie Watkins.")
    sent_today(own_client, "Napoli want Federico Chiesa.", "%Y-%m-%dT%H:%M:%S")
    feed = feedparser.parse(own_client.get("/feed").content)
    assert [entry.title.partition(":")[0] for entry in feed.entries] == ["Federico Chiesa", "Ollie Watkins"]
    assert datetime.fromisoformat(feed.feed.updated) <= datetime.now(UTC)


@pytest.mark.parametrize("page", ["/club/AC%20Milan", "/person/Mattia%20Perin", "/source/Tuttosport"])
def test_a_page_and_its_feed_lead_to_each_other(client: TestClient, page: str) -> None:
    assert etree.HTML(client.get(page).text).xpath("//link[@rel='alternate']/@href")[0] == f"/feed{page}"
    feed = feedparser.parse(client.get(f"/feed{page}").content).feed
    links = {link.rel: link.href.removeprefix("http://testserver") for link in feed.links}
    assert links == {"alternate": page, "self": f"/feed{page}"}
    assert feed.id.endswith(f":/feed{page}"), "an id has no spaces"


def test_each_entry_leads_to_its_own_words(client: TestClient) -> None:
    for entry in feedparser.parse(client.get("/feed/person/Perin").content).entries:
        assert f'id="{entry.link.partition("#")[2]}"' in client.get(entry.link).text


def test_a_feed_is_as_of_a_day_as_every_page(client: TestClient) -> None:
    assert client.get("/feed?format=json&as_of=2001-01-01").json()["data"] == []
