"""Sites that lie about dates and addresses, ask for a pause or are out of reach, and what a new start makes of them."""

from pathlib import Path

import pytest

from mercato.engines.watch import EventKind, WatchState
from mercato.errors import SourceUnusable
from mercato.interfaces.cli.main import main
from mercato.sources.canonical import leads_away
from mercato.sources.entries import SourceKind
from mercato.sources.watchlist import Source
from tests.watching.world import FEED, START, Site, World, page, rss

A, B = (f"https://desk.example/football/{name}-1" for name in "ab")
ROBOTS = "https://desk.example/robots.txt"
HOUR = 3600.0


@pytest.fixture
def world() -> World:
    made = World()
    made.sites[FEED] = Site(rss((A, "Perin to Milan"), (B, "Perin stays")))
    made.sites[A] = Site(page("Perin to Milan"))
    made.sites[B] = Site(page("Perin stays"))
    return made


def keys(world: World) -> list[str]:
    return sorted(document.key for document in world.documents)


@pytest.mark.parametrize("date", ["Thu, 01 Jan 1970 00:00:00 GMT", "Mon, 01 Jan 2035 10:00:00 GMT"])
def test_a_date_that_can_not_be_true_is_none(world: World, date: str) -> None:
    world.sites[FEED] = Site(rss((A, "Perin to Milan", date)))
    world.run(once=True)
    assert [document.published for document in world.documents] == [None]


def test_the_feeds_date_stands_in_for_a_page_from_the_future(world: World) -> None:
    world.sites[FEED] = Site(rss((A, "Perin to Milan", "Mon, 09 Jun 2025 14:00:00 GMT")))
    head = b'<head><meta property="article:published_time" content="2025-09-06">'
    world.sites[A] = Site(page("Perin to Milan").replace(b"<head>", head))
    world.run(once=True)
    assert [str(document.published) for document in world.documents] == ["2025-06-09T14:00:00Z"]


def test_what_is_too_old_to_be_read_is_told(world: World) -> None:
    world.sites[FEED] = Site(rss((A, "Perin to Milan", "Mon, 05 May 2025 10:00:00 GMT"), (B, "Perin stays")))
    world.run(once=True)
    assert world.events[0].detail == "2 listed, 1 of them too old to be read"


@pytest.mark.parametrize("own", ["https://desk.example/", "https://desk.example/football"])
def test_articles_that_all_name_one_page_as_their_own_stay_apart(world: World, own: str) -> None:
    world.sites[A] = Site(page("Perin to Milan", canonical=own))
    world.sites[B] = Site(page("Perin stays", canonical=own))
    world.run(once=True)
    assert keys(world) == [A, B]


def test_a_page_that_asks_for_consent_is_not_the_article(world: World) -> None:
    world.sites[A] = Site(page("Your privacy"), moved_to="https://desk.example/consent?back=%2Ffootball%2Fa-1")
    world.run(once=True)
    assert keys(world) == [B]
    assert world.kinds().count(EventKind.SKIPPED) == 1


@pytest.mark.parametrize(
    ("asked", "other", "away"),
    [
        ("/?p=12", "/", True),
        ("/?p=12", "/perin-to-milan", False),
        ("/perin-to-milan", "/?p=12", False),
        ("/perin-to-milan/amp", "/perin-to-milan", False),
        ("/1234/perin", "/1234", False),
        ("/perin-to-milan", "/index.php", True),
        ("/news/perin-to-milan", "/news/index.html", True),
        ("/index.php?id=12", "/index.php", True),
        ("/news/index.php?id=12", "/news/", True),
        ("/index.php?id=12", "/consent?next=/index.php?id=12", True),
        ("/index.php/perin-to-milan", "/Default.aspx", True),
        ("/perin-to-milan", "/index.php?id=12", False),
        ("/perin", "/perin/index.html", False),
        ("/perin/index.html", "/perin/", False),
        ("/perin/index.amp.html", "/transfer-index.html", False),
        ("/perin-to-milan", "/perin-to-milan/?from=/perin-to-milan", False),
        ("/perin-to-milan", "/login?next=https://desk.example/perin-to-milan", True),
        ("/sport/football/a0", "/sport/football/", True),
        ("/transfer-news/gone-story", "/transfer-news/", True),
        ("/sport/football/12345", "/sport/football", True),
        ("/football/ligue-1/eze-joins", "/football/ligue-1/", True),
        ("/man-utd-news/eze-is-on-his-way", "/man-utd-news/index.html", True),
        ("/news/x-y", "/en/", True),
        ("/news/x-y", "/pt-BR", True),
        ("/story.php?id=1", "/story.php", True),
        ("/news/read.asp?n=4711", "/news/read.asp", True),
        ("/article?articleId=7", "/article", True),
        ("/2025/07/eze/amp/", "/2025/07/eze", False),
        ("/2025/07/eze/2", "/2025/07/eze", False),
        ("/n/12345/eze-joins-arsenal", "/n/12345", False),
        ("/news/c4g7x/eze-joins-arsenal", "/news/c4g7x", False),
        ("/eze/amp", "/eze", False),
        ("/noticias/oficial-rios/812345", "/noticias/oficial-rios", False),
        ("/news/transfer-ticker/seite-2", "/news/transfer-ticker", False),
        ("/news/eze-joins/index.amp.html", "/news/eze-joins/", False),
        ("/news/eze-joins/?feed_id=123", "/news/eze-joins/", False),
        ("/news/eze-joins/2/", "/news/eze-joins/", False),
        ("/news/eze-joins/page/2", "/news/eze-joins", False),
        ("/news/eze-joins/print", "/news/eze-joins", False),
        ("/news/perin-to-milan/12345", "/news/perin-to-milan", False),
        ("/news/perin-to-milan/comments", "/news/perin-to-milan", False),
        ("/news/eze-joins", "/eze", False),
        ("/news/eze-joins", "/en/news/eze-joins", False),
        ("/eze?cid=123", "/eze", False),
        ("/eze.php?rss=1", "/eze.php", False),
        ("/news/12345.php?id=12345", "/news/12345.php", False),
        ("/perin-to-milan?id=12", "/perin-to-milan", False),
    ],
)
def test_which_addresses_lead_away_from_an_article(asked: str, other: str, away: bool) -> None:
    assert leads_away(f"https://desk.example{asked}", f"https://desk.example{other}") is away


def test_too_many_requests_rests_the_host_without_a_figure_too(world: World) -> None:
    world.sites[A] = world.sites[B] = Site(status=429)
    world.run(seconds=world.policy.retry - 1)
    assert len(world.times_asked(A) + world.times_asked(B)) == 1


def test_a_single_look_does_not_sit_out_a_pause_and_the_next_run_keeps_it(world: World) -> None:
    good = dict(world.sites)
    world.sites[A] = world.sites[B] = Site(status=429, wait=HOUR)
    world.run(once=True)
    assert world.clock.at - START < 10
    world.sites, asked = good, len(world.asked)
    world.run(once=True)
    assert world.events[-1].detail == "the site has asked for a pause"
    world.run(seconds=HOUR - 60)
    assert len(world.asked) == asked
    world.run(seconds=HOUR)
    assert keys(world) == [A, B]


@pytest.mark.parametrize(
    ("robots", "reason"),
    [
        (Site(failure=SourceUnusable("desk.example: no address is known for this name.")), "no such host"),
        (Site(status=503), "robots.txt answered with status 503"),
    ],
)
def test_why_a_site_is_out_of_reach_is_told(world: World, robots: Site, reason: str) -> None:
    world.sites[ROBOTS] = robots
    world.run(once=True)
    assert world.state.health()[0].reasons == {reason: 1}


def test_articles_of_a_source_that_is_off_the_list_are_not_asked_for(world: World) -> None:
    good, other = dict(world.sites), "https://paper.example/rss"
    world.sites[A] = world.sites[B] = Site(status=500)
    world.run(once=True)
    world.sites = good | {other: Site(rss((B, "Perin stays")))}
    world.run(Source(other), seconds=HOUR)
    assert keys(world) == [B]


def index(*addresses: str) -> Site:
    named = "".join(f"<sitemap><loc>{address}</loc></sitemap>" for address in addresses)
    return Site(f"<sitemapindex>{named}</sitemapindex>".encode())


def test_the_sitemaps_of_an_index_are_watched_after_a_new_start_and_while_it_names_them(world: World) -> None:
    source = Source("https://desk.example/sitemap.xml", kind=SourceKind.SITEMAP)
    june, july = "https://desk.example/june.xml", "https://desk.example/july.xml"
    world.sites[source.address] = index(june)
    world.sites[june] = Site(status=500)
    world.run(source, seconds=60)
    world.sites[june] = Site(f"<urlset><url><loc>{A}</loc></url></urlset>".encode())
    world.run(source, seconds=world.policy.retry + 60)
    assert keys(world) == [A]
    world.sites[source.address] = index(july)
    world.run(source, seconds=24 * HOUR)
    assert max(world.times_asked(june)) < min(world.times_asked(july))


def test_health_tells_of_articles_and_sitemaps_that_fail(
    world: World, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    sitemap, june = "https://paper.example/sitemap.xml", "https://paper.example/june.xml"
    world.sites |= {A: Site(status=403), B: Site(status=403), sitemap: index(june), june: Site(status=500)}
    listed, state = tmp_path / "list.yaml", tmp_path / "watch.sqlite"
    listed.write_text(f"sources: [{{address: '{FEED}'}}, {{address: '{sitemap}', kind: sitemap}}]")
    with WatchState(state) as world.state:
        world.run(Source(FEED), Source(sitemap, kind=SourceKind.SITEMAP), once=True)
    assert main(["sources", "health", "--failing", "--list", str(listed), "--state", str(state)]) == 0
    _, feed, indexed = capsys.readouterr().out.splitlines()
    assert feed.endswith("articles: 2x answered with status 403")
    assert indexed.endswith("1 in a row: 1x answered with status 500")


def test_a_feed_is_narrowed_to_a_section_too(world: World) -> None:
    cricket = "https://desk.example/cricket/c-1"
    world.sites[FEED] = Site(rss((A, "Perin to Milan"), (cricket, "Rain stops play")))
    world.run(Source(FEED, under="/football"), once=True)
    assert (keys(world), world.times_asked(cricket)) == ([A], [])


def test_plain_rss_gives_its_articles_whole_in_the_description(world: World) -> None:
    told = b"<description>&lt;p&gt;Roma have made a bid for Mattia Perin.&lt;/p&gt;</description></item>"
    world.sites[FEED] = Site(rss((A, "Perin to Roma")).replace(b"</item>", told))
    world.run(Source(FEED, full_text=True), once=True)
    assert "Roma have made a bid" in world.documents[0].text
    assert not world.times_asked(A)


def test_a_request_that_the_server_gave_up_waiting_for_is_made_again(world: World) -> None:
    good, world.sites[A] = world.sites[A], Site(status=408)
    world.run(once=True)
    world.sites[A] = good
    world.run(seconds=HOUR)
    assert keys(world) == [A, B]


@pytest.mark.parametrize("own", ["/football/a-1", "../../a-1"])
def test_an_address_of_its_own_may_be_relative(world: World, own: str) -> None:
    world.sites[FEED] = Site(rss((f"{A}/amp/", "Perin to Milan")))
    picture = b'<head><meta property="og:image" content="https://pictures.example/a.jpg">'
    world.sites[f"{A}/amp/"] = Site(page("Perin to Milan", canonical=own).replace(b"<head>", picture))
    world.run(once=True)
    assert keys(world) == [A]


@pytest.mark.parametrize("own", ["undefined", "/undefined", "/news/detail.html"])
def test_what_a_template_left_unfilled_is_no_relative_address(world: World, own: str) -> None:
    world.sites[A] = world.sites[B] = Site(page("Perin to Milan", canonical=own))
    world.run(once=True)
    assert keys(world) == [A, B]


ITALIAN = "La Juventus ha presentato una nuova offerta per il portiere, ma la trattativa è ancora lunga."


@pytest.mark.parametrize(
    ("of_list", "of_feed", "of_page", "text", "language"),
    [
        ("", "en-US", "it", ITALIAN, "it"),
        ("", "en-US", "", ITALIAN, "it"),
        ("", "ca", "it", ITALIAN, "it"),
        ("", "ca", "", ITALIAN, "ca"),
        ("", "it", "", "Perin, Milan", "it"),
        ("es", "en-US", "it", ITALIAN, "es"),
    ],
)
def test_a_feeds_language_counts_only_as_a_pages_would(
    world: World, of_list: str, of_feed: str, of_page: str, text: str, language: str
) -> None:
    world.sites[FEED] = Site(rss((A, "Perin"), ttl=f"<language>{of_feed}</language>"))
    world.sites[A] = Site(f'<html lang="{of_page}"><body><article><p>{text}</p></article></body></html>'.encode())
    world.run(Source(FEED, language=of_list), once=True)
    assert world.documents[0].language == language


LISTED = "<pubDate>Sat, 07 Jun 2025 10:00:00 GMT</pubDate>"
CHANGED = '<meta property="article:modified_time" content="2025-06-09T07:00:00Z">'
PICTURE = '<meta property="og:image" content="https://desk.example/uploads/2023/05/14/perin.jpg">'
DECLARED = '<meta property="article:published_time" content="2025-06-05">'
DUBLIN_CORE = '<dc:date xmlns:dc="http://purl.org/dc/elements/1.1/">2025-06-07T12:00:00+02:00</dc:date>'
UPDATED = '<a:updated xmlns:a="http://www.w3.org/2005/Atom">2025-06-08T10:00:00Z</a:updated>'


@pytest.mark.parametrize(
    ("in_feed", "in_page", "published"),
    [
        (LISTED, CHANGED, "2025-06-07T10:00:00Z"),
        (LISTED, PICTURE, "2025-06-07T10:00:00Z"),
        (LISTED, DECLARED, "2025-06-05"),
        ("", PICTURE, "None"),
        ("", CHANGED, "2025-06-09"),
        (LISTED.replace("2025", "2035"), CHANGED, "2025-06-09"),
        (DUBLIN_CORE, "", "2025-06-07T10:00:00Z"),
        (UPDATED, "", "2025-06-08T10:00:00Z"),
        (UPDATED, DECLARED, "2025-06-05"),
        (UPDATED + LISTED, "", "2025-06-07T10:00:00Z"),
    ],
)
def test_whose_date_counts(world: World, in_feed: str, in_page: str, published: str) -> None:
    world.sites[FEED] = Site(rss((A, "Perin to Milan")).replace(b"</item>", f"{in_feed}</item>".encode()))
    world.sites[A] = Site(page("Perin to Milan").replace(b"<head>", f"<head>{in_page}".encode()))
    world.run(once=True)
    assert str(world.documents[0].published) == published


TITLE, LEAD = "Perin to Milan", "Milan want Mattia Perin of Juventus, the paper reports."
WALL, OFFER = "This article is for subscribers only.", "Get all of our journalism for one pound a month."


def article(title: str, *paragraphs: str) -> Site:
    body = "".join(f"<p>{words}</p>" for words in paragraphs)
    return Site(f"<html><title>{title}</title><body><article><h1>{title}</h1>{body}</article></body></html>".encode())


def read_again(world: World, site: Site) -> None:
    world.run(once=True)
    world.sites |= {FEED: Site(rss((A, "Changed"))), A: site}
    world.run(seconds=HOUR)


@pytest.mark.parametrize(
    "later",
    [
        article("Subscribe to the Desk", f"{WALL} {OFFER}"),
        article(TITLE, WALL, OFFER),
        article(TITLE, LEAD, WALL),
        article(TITLE, f"{LEAD[:30]}…", WALL, OFFER),
        article(TITLE, "Questo articolo è riservato agli abbonati."),
    ],
)
def test_a_paywall_that_goes_up_later_is_no_version(world: World, later: Site) -> None:
    read_again(world, later)
    assert keys(world) == [A, B]
    assert world.state.health()[0].unread == {"has gone behind a paywall": 1}


@pytest.mark.parametrize(
    "later",
    [
        article("Correction", "This story was wrong and has been withdrawn."),
        article("Correction", "This story was wrong and has been withdrawn.", WALL),
        article(TITLE, f"This story was wrong and has been withdrawn. {WALL}"),
        article("Milan never asked for Perin", WALL),
        article(TITLE, LEAD.replace("want", "no longer want"), WALL),
        article(TITLE, WALL, "We were wrong about Perin, and are sorry."),
        article(TITLE, LEAD),
    ],
)
def test_a_correction_is_a_version_with_a_paywall_or_without(world: World, later: Site) -> None:
    read_again(world, later)
    assert keys(world) == [A, A, B]


def test_what_stood_before_a_paywall_from_the_start_is_read_and_may_change(world: World) -> None:
    world.sites[A] = article(TITLE, LEAD, WALL)
    read_again(world, article(TITLE, WALL))
    assert keys(world) == [A, A, B]


def test_a_text_that_keeps_its_end_may_gain_a_box_for_subscribers_and_news(world: World) -> None:
    world.sites[A] = article(TITLE, LEAD)
    read_again(world, article(TITLE, LEAD, WALL, "The deal has collapsed after a failed medical."))
    assert keys(world) == [A, A, B]


def test_an_old_article_that_a_feed_dates_anew_keeps_the_day_of_its_address(world: World) -> None:
    old = A.replace("/football/", "/2023/07/15/")
    world.sites[FEED] = Site(rss((old, "Perin to Milan")).replace(b"</item>", f"{LISTED}</item>".encode()))
    world.sites[old] = Site(page("Perin to Milan"))
    world.run(once=True)
    assert str(world.documents[0].published) == "2023-07-15"


@pytest.mark.parametrize("status", [403, 404])
def test_an_article_that_goes_live_after_its_feed_names_it_is_read(world: World, status: int) -> None:
    live, world.sites[A] = world.sites[A], Site(status=status)
    world.run(once=True)
    world.sites[A] = live
    world.run(seconds=HOUR)
    assert keys(world) == [A, B]


OTHER = "https://other.example/feed"
WHOLE = f"<description>{'Milan want Mattia Perin of Juventus, the paper reports. ' * 3}</description></item>".encode()


def test_a_source_whose_options_are_corrected_is_taken_anew(world: World) -> None:
    world.run(Source(FEED, under="/soccer"), once=True)
    assert keys(world) == []
    world.run(Source(FEED, under="/football"), once=True)
    assert keys(world) == [A, B]


@pytest.mark.parametrize("whole", [FEED, OTHER], ids=["the same source", "another"])
def test_a_closed_article_is_read_from_the_source_that_gives_it_whole(world: World, whole: str) -> None:
    world.sites[A] = Site(status=401)
    world.sites[FEED] = world.sites[OTHER] = Site(rss((A, "Perin to Milan")).replace(b"</item>", WHOLE))
    world.run(once=True)
    assert keys(world) == []
    world.run(Source(whole, full_text=True), once=True)
    assert keys(world) == [A]


def test_an_article_that_waits_takes_its_date_from_a_second_source(world: World) -> None:
    world.sites[FEED], world.sites[A] = Site(rss((A, "Perin to Milan"))), Site(status=503)
    world.run(once=True)
    world.sites[OTHER] = Site(rss((A, "Perin to Milan", "Mon, 09 Jun 2025 09:13:00 GMT")))
    world.sites[A] = Site(page("Perin to Milan"))
    world.run(Source(FEED, outlet="Desk"), Source(OTHER, outlet="Other"), seconds=HOUR)
    assert [(str(one.published), one.outlet) for one in world.documents] == [("2025-06-09T09:13:00Z", "Desk")]


def test_items_without_an_address_of_their_own_are_counted(world: World) -> None:
    world.sites[FEED] = Site(rss((f"{A}#post-1", "Perin to Milan"), (f"{A}#post-2", "Perin stays"), ("", "Soon")))
    world.run(once=True)
    assert world.events[0].detail == "1 listed, 2 more without an address of their own"
