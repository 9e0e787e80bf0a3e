"""Pages that declare no date of publication: what dates them, and what must not."""

import pytest

from mercato.sources.html import document_from_html
from mercato.sources.plain import document_from_text
from tests.sources.test_html import MORE, PROSE, built, linked


def under(line: str, headline: str = "Milan want Perin") -> str:
    article = f"<article><p>{PROSE} {MORE}</p><p>{MORE} {PROSE}</p></article>"
    page = f"<html><body><div><h1>{headline}</h1>{line}</div>{article}</body></html>"
    return str(document_from_html(page.encode(), key="/saved.html").published)


@pytest.mark.parametrize(
    "line",
    [
        "<p>10 June 2025</p>",
        "<p>The keeper may go.</p><p>By Ann Lee</p><span>Published 10.06.2025</span>",
        "<div>Ann Lee, 10.06.2025</div>",
        '<div><a href="/ann">Ann Lee</a><span>2025-06-10</span></div>',
    ],
)
def test_a_line_under_the_headline_dates_the_page(line: str) -> None:
    assert under(line) == "2025-06-10"
    assert under(line, '<a href="/">The Daily Desk</a>') == "None"


@pytest.mark.parametrize(
    "line",
    [
        "<p>He signed on <b>1 July 2019</b></p>",
        "<p>1 July 2019 was his first day.</p>",
        "<p>Mattia Perin, 10.11.1992</p>",
        "<div><span>Contract Until</span><span>30.06.2025</span></div>",
        "<p>30 June 2099</p>",
        "<p>He signed at 2019-07-01 12:00:00 and stayed.</p>",
        f'<div class="post status-publish"><p>Since 01.07.2019 he is there. {PROSE} {MORE} {PROSE}</p></div>',
        '<meta name="description" content="He signed on 01.07.2019.">',
        linked({"@type": "NewsArticle", "articleBody": "He signed on 01.07.2019."}),
    ],
)
def test_a_day_that_is_told_of_does_not(line: str) -> None:
    assert under(line) == "None"


@pytest.mark.parametrize(
    "marked",
    [
        '<meta http-equiv="last-modified" content="2025-06-10">',
        '<meta name="cXenseParse:recs:publishtime" content="2025-06-10T10:00:00Z">',
        '<link rel="canonical" href="https://desk.example/2025/06/10/perin">',
        linked({"@type": "NewsArticle", "dateModified": "2025-06-10T10:00:00Z"}),
        linked({"@type": "Report", "datePublished": "2025-06-10"}),
        "<script>var page = {created: '2025-06-10 10:00:00'}</script>",
        '<div data-stamp="2025-06-10T10:00:00Z"></div>',
        '<abbr data-utime="1749556800">Tuesday</abbr>',
        '<time @click="x" datetime="2025-06-10">Tuesday</time>',
        '<ul class="entry-meta"><li>Sport</li> <li>June 10, 2025</li></ul>',
        '<p class="info">\x01</p><small>Sport, 10.06.2025</small>',
    ],
)
def test_other_marks_give_the_day_away(marked: str) -> None:
    page = built(head=marked) if marked.startswith(("<meta", "<link")) else built(below=marked)
    assert str(page.published) == "2025-06-10"


@pytest.mark.parametrize("line", ["Published: 10 June 2025", "Pubblicato: 10 Giugno 2025", "Publicado: 10 Junio 2025"])
def test_joomlas_details_date_the_page(line: str) -> None:
    details = f'<dl><dd class="modified">12 June 2025</dd><dd class="published">{line}</dd></dl>'
    assert under(details) == "2025-06-10"
    assert under(details.replace("published", "birth-date")) == "None"
    assert under(details + details.replace("10", "11")) == "None"


def dated(line: str, bar: str = "", language: str = "en") -> str:
    article = (
        f'<article><h1>Milan want Perin</h1>{line}<div class="entry-content"><p>{PROSE} {MORE}</p></div></article>'
    )
    page = f'<html lang="{language}"><body>{bar}<main>{article}</main></body></html>'
    return str(document_from_html(page.encode(), key="/saved.html").published)


@pytest.mark.parametrize("bar", ['<div class="topbar-date">{}</div>', '<header><span class="date">{}</span></header>'])
@pytest.mark.parametrize("line", ['<span class="posted-on">June 10, 2025</span>', "<p>By Ann Lee | 10 June 2025</p>"])
def test_todays_date_in_the_sites_bar_is_not_the_articles(bar: str, line: str) -> None:
    assert dated(line, bar.format("Monday, July 7, 2025")) == "2025-06-10"


@pytest.mark.parametrize(
    ("language", "written", "day"),
    [("en-US", "06/10/2025", "None"), ("en-US", "06/06/2025", "2025-06-06"), ("it", "10/06/2025", "2025-06-10")],
)
def test_a_day_with_slashes_is_not_guessed_where_the_month_may_stand_first(
    language: str, written: str, day: str
) -> None:
    assert dated(f'<span class="posted-on">{written}</span>', language=language) == day


@pytest.mark.parametrize("above", ["Home\nNews\nFootball\nTransfers\nFixtures\nVideo", "7 July 2025\nHome\nNews\nShop"])
def test_a_copied_page_is_dated_below_its_menu(above: str) -> None:
    text = f"{above}\n\nMilan want Mattia Perin\n\nBy Ann Lee\n\n10 June 2025\n\n{PROSE}\n\n{MORE}"
    document = document_from_text(text, key="copied")
    assert (str(document.published), document.author) == ("2025-06-10", "Ann Lee")


def test_the_day_of_a_match_is_not_the_articles() -> None:
    match = '<div class="last-match"><span class="date">1 June 2025</span></div>'
    assert dated('<span class="date">10 June 2025</span>', match) == "2025-06-10"


def test_the_articles_own_bar_above_its_headline_dates_it() -> None:
    assert dated("", '<div class="article-top-bar"><span class="date">10 June 2025</span></div>') == "2025-06-10"


def test_a_day_that_may_be_either_does_not_give_way_to_a_later_one() -> None:
    assert dated('<span class="date">04/07/2025</span><footer>Last updated 28/06/2025</footer>') == "None"
