"""Blogs and small sites as they are: notices in an article's place, sitemaps of tags, short posts, outages."""

from dataclasses import replace
from pathlib import Path

import pytest

from mercato.engines.watch import WatchState
from mercato.interfaces.cli.main import main
from mercato.model import Document
from mercato.settings import watch_path
from mercato.sources import open_source
from mercato.sources.canonical import leads_away
from mercato.sources.discovery import find_source
from mercato.sources.entries import SourceKind
from mercato.sources.fetch import Known
from mercato.sources.watchlist import Source, read_list, starter_list
from tests.watching.test_odd_sites import HOUR, LEAD, TITLE, WALL, A, article, index, keys, read_again
from tests.watching.world import FEED, Site, World, page, rss


@pytest.fixture
def world(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> World:
    """A site with one article; commands ask it too."""
    made = World()
    made.sites = {FEED: Site(rss((A, TITLE))), A: Site(page(TITLE))}
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setattr("mercato.sources.fetch._follow", lambda _, address, __: made.fetch(address, Known()))
    return made


def test_a_short_post_has_its_headline_once(world: World) -> None:
    post = f'<article><h1>{TITLE}</h1><div class="entry-content"><p>{LEAD}</p><p>More is to follow.</p></div></article>'
    world.sites[A] = Site(f"<html><title>{TITLE}</title><body><main>{post}</main></body></html>".encode())
    world.run(once=True)
    assert world.documents[0].text.split("\n\n") == [TITLE, LEAD, "More is to follow."]


@pytest.mark.parametrize(
    "notice",
    [
        article("One moment, please...", "Please wait while your request is being verified."),
        article("Sito in manutenzione", "Torniamo tra poco con tutte le notizie, grazie per la pazienza."),
        article("Your privacy", "We and our partners keep data on your device to choose what you are shown."),
        article("Bevor Sie lesen", "Wir und unsere 1.024 Partner legen Daten auf Ihrem Gerät ab, wenn Sie zustimmen."),
    ],
)
def test_a_notice_is_no_version_and_the_article_is_asked_for_again(world: World, notice: Site) -> None:
    read_again(world, notice)
    world.sites[A] = article("Perin stays", LEAD)
    world.run(seconds=2 * HOUR)
    assert [document.title for document in world.documents] == [TITLE, "Perin stays"]


def test_news_in_the_words_of_a_notice_is_read(world: World) -> None:
    world.sites[A] = article(TITLE, "The training ground is under maintenance.", LEAD)
    world.run(once=True)
    assert keys(world) == [A]


def test_a_notice_is_not_read_by_hand_either(world: World) -> None:
    world.sites[A] = article("Back soon", "This site is down for maintenance until the evening.")
    assert "shows a notice" in str(next(open_source(A)))


@pytest.mark.parametrize(
    "gate",
    [
        "https://consent.desk.example/collect?sessionId=3",
        "https://privacy.example/ask?callback=https%3A%2F%2Fdesk.example%2Faccept%3Fto%3D%252Ffootball%252Fa-1",
    ],
)
def test_a_gate_may_hide_the_way_back(gate: str) -> None:
    assert leads_away(A, gate)


@pytest.mark.parametrize("name", ["post_tag-sitemap2.xml", "category-sitemap.xml", "wp-sitemap-users-1.xml"])
def test_lists_of_teasers_in_a_sitemap_are_no_articles(world: World, name: str) -> None:
    home, tag = "https://desk.example/", "https://desk.example/tag/perin/"
    parts = {f"{home}post-sitemap.xml": (home, A), f"{home}{name}": (tag,)}
    for part, addresses in parts.items():
        listed = "".join(f"<url><loc>{address}</loc></url>" for address in addresses)
        world.sites[part] = Site(f"<urlset>{listed}</urlset>".encode())
    world.sites |= {FEED: index(*parts), home: Site(page("Latest")), tag: Site(page("Archives"))}
    world.run(Source(FEED, kind=SourceKind.SITEMAP), once=True)
    assert keys(world) == [A]


@pytest.mark.long
def test_a_late_paywall_is_no_version_when_read_by_hand(world: World, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["read", A]) == 0
    world.sites[A] = article(TITLE, WALL)
    assert main(["read", A]) == 1
    assert "has gone behind a paywall" in capsys.readouterr().err


@pytest.mark.parametrize(("trouble", "read"), [(Site(status=502), [A]), (Site(status=429, wait=9 * HOUR), [])])
def test_a_new_start_tries_what_failed_unless_it_asked_for_a_pause(
    world: World, trouble: Site, read: list[str]
) -> None:
    good, world.sites[FEED] = world.sites[FEED], trouble
    world.run(seconds=6 * HOUR)
    world.sites[FEED] = good
    world.run(seconds=60)
    assert keys(world) == read


@pytest.mark.usefixtures("world")
def test_the_first_source_is_the_only_one_until_the_shipped_are_asked_for(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["sources", "add", FEED]) == 0
    assert list(read_list(tmp_path / "sources.yaml").sources) == [FEED]
    assert main(capsys.readouterr().err.split("`")[1].split(maxsplit=3)[1:]) == 0
    assert len(read_list(tmp_path / "sources.yaml").sources) > 100


def test_a_feed_that_is_empty_for_now_is_taken(world: World) -> None:
    tag = "https://desk.example/tag/perin/feed/"
    world.sites[tag] = Site(rss())
    assert find_source(tag, lambda address: world.fetch(address, Known()), 10_000).source.address == tag


@pytest.mark.parametrize("for_good", [False, True])
def test_a_feed_is_kept_under_another_address_only_if_it_moved_for_good(world: World, for_good: bool) -> None:
    there = "https://mirror.example/feed?token=1"
    answer = replace(world.fetch(FEED, Known()), address=there, moved_to=there if for_good else None)
    assert find_source(FEED, lambda _: answer, 10_000).source.address == (there if for_good else FEED)


@pytest.mark.parametrize("under", ["fútbol", "/fútbol/", "https://desk.example/f%C3%BAtbol"])
def test_a_section_may_be_written_as_a_browser_shows_it(world: World, under: str) -> None:
    inside = "https://desk.example/f%C3%BAtbol/perin"
    world.sites |= {FEED: Site(rss((A, TITLE), (inside, TITLE))), inside: world.sites[A]}
    world.run(Source(FEED, under=under), once=True)
    assert keys(world) == [inside]


@pytest.mark.parametrize("own", ["news/undefined", "category/news/"])
def test_an_article_keeps_the_feeds_link_where_its_template_slips(world: World, own: str) -> None:
    world.sites[A] = Site(page(TITLE, canonical=f"https://desk.example/{own}"))
    world.run(once=True)
    assert [document.address for document in world.documents] == [A]


@pytest.mark.parametrize("path", ["?p=12", "articles/c4gxwkd7e2lo", "123456/article.html"])
def test_a_dated_article_under_an_id_is_no_notice(world: World, path: str) -> None:
    address, dated = f"https://desk.example/{path}", b'<head><meta name="date" content="2025-07-01T10:00:00Z">'
    world.sites[address] = Site(page(TITLE, "The ground is under maintenance.").replace(b"<head>", dated))
    assert isinstance(next(open_source(address)), Document)
    world.sites[address] = article("Back soon", "This site is down for maintenance until the evening.")
    assert "shows a notice" in str(next(open_source(address)))


@pytest.mark.parametrize("asked", ["perin-nears-como/", "perin-joins-como/amp/"])
def test_a_site_may_keep_its_articles_under_category(asked: str) -> None:
    folder = "https://desk.example/category/"
    assert not leads_away(folder + asked, f"{folder}perin-joins-como/")
    assert leads_away(f"{folder}news/{asked}", f"{folder}news/")


@pytest.mark.usefixtures("world")
def test_who_has_watched_the_shipped_feeds_keeps_them(tmp_path: Path) -> None:
    with WatchState(watch_path()) as state:
        state.start(starter_list().sources, 0)
    assert main(["sources", "add", FEED]) == 0
    assert list(read_list(tmp_path / "sources.yaml").sources) == [*starter_list().sources, FEED]


@pytest.mark.usefixtures("world")
def test_options_change_a_source_that_is_listed(tmp_path: Path) -> None:
    assert main(["sources", "add", FEED, "--name", "Mine", "--under", "/news"]) == 0
    assert main(["sources", "add", FEED, "--language", "it"]) == 0
    assert main(["sources", "add", FEED, "--under", "/other"]) == 2
    assert read_list(tmp_path / "sources.yaml").sources == {FEED: Source(FEED, "Mine", language="it", under="/news")}


@pytest.mark.usefixtures("world")
def test_a_bare_host_is_told_what_it_lacks(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["sources", "add", "desk.example"]) == 2
    assert "https:// in front" in capsys.readouterr().err
