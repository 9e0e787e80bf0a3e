"""`mercato amend`, and that the answers follow."""

import json
from datetime import UTC, datetime

import pytest

TEXT = "Leeds want Genoa winger Marco Bellandi. Hull have signed Tom Marsh. Joe Reed was seen in Lens."


@pytest.fixture
def read(at_home, tmp_path):
    def text(words=TEXT):
        (tmp_path / "a.txt").write_text(words)
        (row,) = at_home.rows("read", str(tmp_path / "a.txt"), "--outlet", "Daily Ball")
        return {one["person"]: one["more"]["id"] for one in row["claims"]}

    return text


def now():
    return f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%S.%fZ}"


def rumours(home):
    return {row["person_name"]: row["stage"] for row in home.rows("rumours")}


def test_rumours_and_pages_follow(at_home, read, tmp_path):
    ids = read()
    assert rumours(at_home) == {"Marco Bellandi": "interest", "Tom Marsh": "done"}
    at_home.run("amend", ids["Tom Marsh"], "--strike")
    assert "no longer counts" in at_home.run("explain", ids["Tom Marsh"]).err
    assert not at_home.run("explain", ids["Marco Bellandi"]).err
    at_home.run("amend", ids["Marco Bellandi"][:8], "--stage", "bid", "--words", "want", "--author", "Adalberta")
    new = ("--person", "Joe Reed", "--to", "Lens", "--stage", "talks", "--words", "was seen in")
    (added,) = at_home.rows("amend", str(tmp_path / "a.txt"), "--add", *new)
    assert read()["Joe Reed"] == added["after"]["id"]
    assert rumours(at_home) == {"Marco Bellandi": "bid", "Joe Reed": "talks"}
    page = at_home.page("/claims")
    assert "by hand (amendment 2)" in page
    assert "Adalberta" not in page
    at_home.run("amend", "--undo", "1")
    assert rumours(at_home)["Tom Marsh"] == "done"
    assert [row["number"] for row in at_home.rows("amend", "--list")] == [2, 3]
    assert at_home.rows("merge", "--list") == []


def test_what_is_confirmed_is_not_in_doubt(at_home, read):
    at_home.run("amend", read()["Tom Marsh"], "--confirm")
    assert [row["person_name"] for row in at_home.rows("rumours") if row["confidence"] is None] == ["Tom Marsh"]


def test_what_is_struck_was_not_taken_back_by_the_outlet(at_home, read):
    read()
    (rumour,) = at_home.rows("rumours", "--person", "Marsh")
    at_home.run("amend", read(TEXT.replace("have signed", "have now signed"))["Tom Marsh"], "--strike")
    assert "edited away" not in at_home.run("changes", "--since", "2020-01-01").out
    assert "changed the article" not in at_home.run("rumour", rumour["id"], code=1).err


@pytest.mark.parametrize("given", ["", "ab", "--strike", "ab --list", "ab --strike --to Lens", "--undo 1 --list"])
def test_one_thing_at_a_time(at_home, given):
    assert "Give a claim" in at_home.run("amend", *given.split(), code=2).err


def test_a_lapse_is_no_retraction_but_a_deletion_is(at_home, read):
    assert "no club 'Tigria'" in at_home.run("amend", read()["Tom Marsh"], "--to", "Tigria", "--words", "Hull").err
    read(TEXT.replace("have signed", "have now signed"))
    assert "lapsed" in at_home.run("amend", "--list").out
    assert "edited away" not in at_home.run("changes", "--since", "2020-01-01").out
    read(TEXT.replace("Hull have signed Tom Marsh. ", ""))
    assert "edited away" in at_home.run("changes", "--since", "2020-01-01").out


def test_the_api_tells_that_a_struck_claim_no_longer_counts(at_home, read):
    def superseded(id_, query=""):
        return json.loads(at_home.page(f"/api/v1/claims/{id_}{query}"))["data"]["superseded"]

    ids, before = read(), now()
    at_home.run("amend", ids["Tom Marsh"], "--strike")
    assert superseded(ids["Tom Marsh"]) is True
    assert superseded(ids["Marco Bellandi"]) is superseded(ids["Tom Marsh"], f"?as_of={before}") is False


def test_a_later_amendment_does_not_change_what_had_been_edited_away(at_home, read):
    marsh = read()["Tom Marsh"]
    read(TEXT.replace("Hull have signed Tom Marsh. ", ""))
    asked = "changes", "--since", "2020-01-01", "--as-of", now()
    then = at_home.run(*asked).out
    assert "edited away" in then
    at_home.run("amend", marsh, "--strike")
    assert at_home.run(*asked).out == then


def test_the_id_of_a_row_is_not_taken_for_the_beginning_of_a_claims(at_home, read, tmp_path):
    number = read()["Tom Marsh"][:6]
    (tmp_path / "rows.jsonl").write_text(json.dumps({"id": number, "text": "Lens want Genoa striker Joe Reed."}))
    at_home.run("read", str(tmp_path / "rows.jsonl"))
    assert [row["person"] for row in at_home.rows("show", number)] == ["Joe Reed"]
    assert "is a text" in at_home.run("amend", number, "--strike", code=2).err


@pytest.mark.parametrize("given", ["amend ab --strike", "merge Ada Bea", "split Ada Bea"])
def test_an_author_is_not_blank(at_home, given):
    assert "it is empty" in at_home.run(*given.split(), "--author", " ", code=2).err


def test_a_field_is_not_both_set_and_cleared_but_for_the_sources(at_home, read):
    claim = read(f"{TEXT} So says Tuttosport.")["Marco Bellandi"]
    assert "--from and --clear from" in at_home.run("amend", claim, "--from", "Genoa", "--clear", "from", code=2).err
    assert at_home.rows("amend", "--list") == []
    at_home.run("amend", claim, "--source", "Tuttosport", "--clear", "sources")


def test_a_saved_page_is_found_by_its_path_though_it_names_an_address(at_home, tmp_path):
    head = '<head><title>News</title><link rel="canonical" href="https://ball.example/news/bellandi-to-leeds"></head>'
    (page := tmp_path / "a.html").write_text(f"<html>{head}<body><p>{TEXT}</p></body></html>")
    at_home.run("read", str(page))
    assert {row["person"] for row in at_home.rows("show", str(page))} == {"Marco Bellandi", "Tom Marsh"}
