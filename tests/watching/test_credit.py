"""Who gets the credit for what a feed lists: the outlet and its authors, not a search service."""

from urllib.parse import quote

import pytest

from mercato.model import Document
from mercato.sources.watchlist import Source
from tests.watching.world import FEED, Site, World, page

ARTICLE = "https://paper.example/football/perin-to-milan"
OPAQUE = "https://news.google.com/rss/articles/CBMi123"
TITLE = "Milan want Perin"
SOURCE = '<source url="https://paper.example">Genoa Post</source>'


def read(link: str, more: str = "", head: bytes = b"", whole: bool = False) -> Document:
    world = World()
    item = f"<item><link>{link.replace('&', '&amp;')}</link>{more}</item>"
    feed = f'<rss version="2.0" xmlns:dc="http://purl.org/dc/elements/1.1/"><channel>{item}</channel></rss>'
    world.sites[FEED] = Site(feed.encode())
    world.sites[ARTICLE] = Site(page(TITLE).replace(b"<head>", b"<head>" + head))
    world.sites[OPAQUE] = Site(page(TITLE), moved_to=ARTICLE)
    world.run(Source(FEED, full_text=whole), once=True)
    (document,) = world.documents
    return document


@pytest.mark.parametrize(
    "link",
    [
        f"https://www.google.com/url?rct=j&sa=t&url={ARTICLE}&ct=ga",
        f"http://www.bing.com/news/apiclick.aspx?ref=FexRss&url={quote(f'{ARTICLE}?utm_source=b', safe='')}&c=1",
        OPAQUE,
        ARTICLE,
    ],
)
def test_an_article_is_the_same_by_whatever_link_it_is_reached(link: str) -> None:
    document = read(link, SOURCE)
    assert (document.key, document.outlet) == (ARTICLE, "paper.example")


@pytest.mark.parametrize("link", [f"https://desk.example/a?url={ARTICLE}", "https://google.com/url?url=file:///a"])
def test_other_addresses_in_a_query_stay_there(link: str) -> None:
    assert read(link, f"<description>{TITLE}</description>", whole=True).key == link


def test_a_headline_of_a_search_service_is_its_outlets() -> None:
    description = f'<description><![CDATA[<a href="{OPAQUE}">{TITLE}</a>&nbsp;<font>Genoa Post</font>]]></description>'
    document = read(OPAQUE, f"<title>{TITLE} - Genoa Post</title>{description}{SOURCE}", whole=True)
    assert (document.outlet, document.title, document.text) == ("Genoa Post", TITLE, TITLE)


def test_the_feeds_authors_stand_in_where_the_page_names_none() -> None:
    authors = "<author>a@paper.example (Ada Bright)</author>"
    authors += "<dc:creator>Ada Bright</dc:creator><dc:creator>Ugo Penna</dc:creator>"
    assert read(ARTICLE, authors).author == "Ada Bright; Ugo Penna"
    assert read(ARTICLE, authors, b'<meta name="author" content="Eva Stift">').author == "Eva Stift"


@pytest.mark.parametrize("odd", ["<authors>Ada</authors>", "<authors/>", "<source>Agency</source>", "<source/>"])
def test_odd_elements_of_a_feed_cost_no_article(odd: str) -> None:
    assert read(ARTICLE, odd).outlet == "paper.example"
