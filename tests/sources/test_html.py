"""Pages become documents: main text alone, its parts told apart, and what the head declares."""

import json
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from lxml.html import fromstring, tostring

from mercato.errors import DocumentSkipped
from mercato.model import Document, Precision
from mercato.sources import Declared, open_source
from mercato.sources.entries import Entry
from mercato.sources.html import document_from_html
from mercato.sources.listing import read_entry
from mercato.sources.live_blogs import join_posts
from tests.sources.test_blocks import MORE, PROSE, check_cover

PAGES = Path(__file__).parent / "pages"


def read(name: str, declared: Declared | None = None) -> Document:
    (document,) = open_source(str(PAGES / name), declared)
    assert isinstance(document, Document)
    check_cover(document)
    return document


def parts(document: Document) -> list[tuple[str, str]]:
    return [(block.kind.value, document.text[block.start : block.end]) for block in document.blocks]


def test_an_article_with_everything_a_page_has() -> None:
    document = read("article_en.html")
    assert document.title == "Milan line up Perin in case Maignan goes"
    assert document.author == "Ada Bright"
    assert document.outlet == "The Rossoneri Desk"
    assert document.address == document.key == "https://desk.example/2025/06/perin-milan"
    assert document.language == "en"
    assert str(document.published) == "2025-06-10T16:42:00Z"
    assert [kind for kind, _ in parts(document)] == [
        "headline", "standfirst", "caption", "paragraph", "paragraph", "heading", "paragraph", "list_item", "list_item",
        "list_item", "quoted_post", "heading", "paragraph", "boilerplate", "boilerplate",
    ]  # fmt: skip
    for unwanted in ("tracking", "never text", "ultra77", "Transfers", "cookies", "\ue0ca"):
        assert unwanted not in document.text


def test_a_latin_1_page_whose_template_calls_it_english() -> None:
    document = read("wordpress_it.html")
    assert document.language == "it"
    assert "società" in document.text
    assert "scrive un lettore" not in document.text
    assert str(document.published) == "2025-06-11T07:05:00Z"
    found = parts(document)
    assert found[1][0] == "standfirst"
    assert found[2] == (
        "caption",
        "Mattia Perin durante il riscaldamento del 3 maggio 2024 (Foto di N. Nessuno/LaPresse)",
    )
    assert found[-1][0] == "boilerplate"


def test_breaks_part_short_news_from_each_other() -> None:
    found = parts(read("columns_en.html"))
    assert [kind for kind, _ in found] == ["headline", "paragraph", "paragraph", "paragraph", "paragraph"]
    assert found[2][1].startswith("Chelsea have asked")


def test_dates_in_captions_and_text_are_not_the_pages_date() -> None:
    document = read("undated_de.html")
    assert document.published is None
    assert parts(document)[1] == ("caption", "Mattia Perin am 15. Mai 2024 in Rom. Foto: Imago Images")


def test_what_the_caller_knows_goes_first() -> None:
    moment = datetime(2025, 6, 12, tzinfo=UTC)
    document = read(
        "article_en.html", Declared("Another title", "2025-05", None, "The Desk", "de", "A. Nother", moment)
    )
    assert document.published is not None
    assert document.published.precision is Precision.MONTH
    assert (document.title, document.outlet, document.language) == ("Another title", "The Desk", "de")
    assert (document.author, document.fetched) == ("A. Nother", moment)


def test_the_same_page_read_twice_is_the_same_document() -> None:
    assert read("article_en.html").id == read("article_en.html").id


def built(head: str = "", inside: str = "", headline: str = "Milan want Perin", below: str = "") -> Document:
    article = f"<article><h1>{headline}</h1>{inside}<p>{PROSE} {MORE}</p><p>{MORE} {PROSE}</p></article>"
    page = f"<html><head>{head}</head><body>{article}{below}</body></html>"
    return document_from_html(page.encode(), key="/saved.html")


def linked(*nodes: object) -> str:
    return f'<script type="application/ld+json">{json.dumps({"@graph": nodes})}</script>'


ARTICLE = {"@type": "NewsArticle", "datePublished": "2025-06-10T18:00:00+02:00"}
OLDER = {**ARTICLE, "datePublished": "2019-01-01"}
CHANGED = '<meta property="article:modified_time" content="2025-08-01T10:00:00Z">'
DATED = {
    "a video first": (linked({**OLDER, "@type": "VideoObject"}, ARTICLE), ""),
    "other stories first": (linked({"@type": "ItemList", "itemListElement": [OLDER]}, ARTICLE), ""),
    "no date, as templates write it": (linked({**ARTICLE, "datePublished": "0001-01-01T00:00:00Z"}, ARTICLE), ""),
    "a line end in a string": (linked({**ARTICLE, "headline": "a\nb"}).replace("\\n", "\n"), ""),
    "WordPress's time": (CHANGED, '<time class="entry-date published" datetime="2025-06-10T16:00:00Z"></time>'),
    "a date line": (CHANGED, "<p>Published 10 June 2025, 17:00:00 BST</p>"),
    "a time in the margin": (
        "",
        '<aside><time pubdate datetime="2019-01-01"></time></aside>'
        '<time pubdate datetime="2025-06-10T16:00:00Z"></time>',
    ),
}


@pytest.mark.parametrize(("head", "inside"), DATED.values(), ids=DATED)
def test_the_date_is_that_of_this_articles_publication(head: str, inside: str) -> None:
    assert str(built(head, inside).published) == "2025-06-10T16:00:00Z"


@pytest.mark.parametrize("head", ["", '<meta property="og:image" content="https://desk.example/2025/06/09/a.jpg">'])
@pytest.mark.parametrize("told", ["<p>He signed on 01.07.2019 and stayed.</p>", "<ul><li>Born 1999-07-01</li></ul>"])
def test_a_day_that_the_text_tells_of_is_not_the_pages(head: str, told: str) -> None:
    assert built(head, told).published is None
    for own in ("<p>Published 10 June 2025</p>", '<div class="date">Sport, 10.06.2025</div>'):
        assert str(built(head, own + told).published) == "2025-06-10"


def test_a_date_line_with_the_time_first_and_a_change_behind_it() -> None:
    document = built(inside="<p>Published 17:00 BST, 10 Jun 2025 Updated 09:00, 11 Jun 2025</p>")
    assert str(document.published) == "2025-06-10T16:00Z"


@pytest.mark.parametrize("box", ["<article>{}</article>", "<ul><li>{}</li></ul>", "<div>{}</div>", "<aside>{}</aside>"])
def test_a_teasers_date_is_not_the_pages(box: str) -> None:
    below = box.format('<h3><a href="/other">Genoa sign a keeper</a></h3><time datetime="2024-01-02">2 Jan</time>')
    assert built(below=below).published is None
    assert str(built(inside='<time datetime="2025-06-10">Today</time>', below=below).published) == "2025-06-10"


def test_the_next_article_of_an_endless_page_is_left_out() -> None:
    news = "".join(f"<p>{text}</p>" for text in NEWS.values())
    below = f'<article><h1>Torino ask</h1><time datetime="2025-05-29">May</time>{news}</article>'
    assert built("<title>Milan want Perin | Desk</title>", below=below).text == built().text


@pytest.mark.parametrize(
    ("marked", "meant"),
    [
        ('<p><a href="/p">Perin<span class="sr-only">(new tab)</span></a> may go.</p>', "Perin may go."),
        ('<p>He may go. <a href="/m">(Mirror<span class="visually-hidden">, external</span>)</a></p>', "(Mirror)"),
        ("<p>He may go.</p><p hidden>Perin has signed for Genoa.</p><p>Or stay.</p>", "go.\n\nOr"),
        ('<p>He may go <span style="display: none">to Genoa </span>in June.</p>', "go in June"),
        ('<p>He may go.</p><p style="DISPLAY : NONE">Perin has signed.</p><p>Or stay.</p>', "go.\n\nOr"),
        ("<p>Juventus ask <del>€5m</del> €3m for him.</p>", "ask €3m for"),
        ("<ul><li><p>Perin joins Milan</p><p>Fee is €3m</p></li></ul>", "Milan Fee"),
    ],
)
def test_the_words_are_those_that_a_reader_of_the_page_takes(marked: str, meant: str) -> None:
    assert meant in built(inside=f"<p>{PROSE}</p>{marked}").text


def test_a_date_that_is_declared_and_not_shown_counts() -> None:
    hidden = '<span style="display:none"><time itemprop="datePublished" datetime="2025-06-09">June</time></span>'
    assert str(built(inside=f"{hidden}<p>{PROSE}</p>").published) == "2025-06-09"


def test_several_links_in_one_paragraph_are_other_stories() -> None:
    links = '<a href="/a">Chelsea agree a deal for Maignan</a><br><a href="/b">Spurs want Maignan as well</a>'
    assert "Maignan" not in built(inside=f"<p>{PROSE}</p><p>{links}</p>").text


@pytest.mark.parametrize(
    ("author", "names"),
    [("Ann Lee", "Ann Lee"), (["Ann Lee", {"name": "Bob Ray"}], "Ann Lee; Bob Ray"), ("#ugo", "Ugo Penna"),
     (["https://desk.example/staff/7", "", "admin", "Ann Lee"], "Ann Lee")],
)  # fmt: skip
def test_authors_as_bare_strings(author: object, names: str) -> None:
    assert built(linked({**ARTICLE, "author": author}, {"@id": "#ugo", "name": "Ugo Penna"})).author == names


def test_the_pages_own_charset_holds_where_the_servers_does_not_fit() -> None:
    page = f'<html><head><meta charset="iso-8859-15"></head><body><p>Šeško costs €80m. {PROSE}</p></body></html>'
    assert "Šeško costs €80m." in document_from_html(page.encode("iso-8859-15"), key="a", charset="utf-8").text


def test_authors_in_place_and_by_their_id() -> None:
    article = {**ARTICLE, "author": [{"name": "Léa Martin"}, {"@id": "#ugo"}]}
    assert built(linked(article, {"@id": "#ugo", "name": "Ugo Penna"})).author == "Léa Martin; Ugo Penna"


def test_a_title_is_without_the_sites_name_and_apart_from_its_kicker() -> None:
    head = '<meta property="og:title" content="Milan want Perin | Inter Desk">'
    assert built(head + '<meta property="og:site_name" content="Inter Desk">').title == "Milan want Perin"
    assert built(headline="<span>Keepers</span><span>Milan want Perin</span>").title == "Keepers Milan want Perin"
    assert built(headline="<span>Keepers</span>Milan want Perin").title == "Keepers Milan want Perin"


def test_a_saved_page_that_names_the_front_page_as_its_own_keeps_its_path() -> None:
    document = built('<link rel="canonical" href="https://desk.example/">')
    assert (document.key, document.address, document.outlet) == ("/saved.html", None, "desk.example")


def test_links_to_other_stories_are_left_out_and_linked_news_is_not() -> None:
    news = "Genoa have asked for him too, and would pay more."
    link = '<a href="/other">Chelsea agree a deal for Maignan</a>'
    others = f'<p><b>{link}</b></p><blockquote class="wp-embedded-content">{link}.</blockquote>'
    text = built(inside=f'<p>{PROSE}</p>{others}<p>Yes, <a href="/genoa">{news}</a></p>').text
    assert "Maignan" not in text
    assert news in text


def test_utf_8_under_a_template_that_says_latin_1() -> None:
    assert built('<meta charset="iso-8859-1">', headline="Müller für Perin").title == "Müller für Perin"


def test_a_wall_of_consent_is_no_article() -> None:
    wall = "<p>We and our 143 partners keep data on your device for personalised advertising and to count visits.</p>"
    with pytest.raises(DocumentSkipped):
        document_from_html(f"<html><title>Milan want Perin</title><body>{wall}</body></html>".encode(), key="a")


def test_a_nested_list_says_each_thing_once() -> None:
    page = b"<html><body><article><p>Two clubs are in the running for the keeper of Juventus, as of today.</p><ul>"
    page += b"<li>Milan, who need him<ul><li>only if Maignan goes</li></ul></li><li>Genoa, his first club</li></ul>"
    page += (
        b"<p>Neither of them has made an offer so far, and neither is in a hurry to do so.</p></article></body></html>"
    )
    text = document_from_html(page, key="a").text
    assert text.count("only if Maignan goes") == 1
    assert text.count("Milan, who need him") == 1


@pytest.mark.parametrize("share", [0.45, 0.6, 0.75, 0.9])
def test_a_page_cut_short_gives_what_is_there(share: float) -> None:
    whole = (PAGES / "article_en.html").read_bytes()
    document = document_from_html(whole[: int(len(whole) * share)], key="a")
    check_cover(document)
    assert "Milan line up Perin" in document.text
    assert str(document.published) == "2025-06-10T16:42:00Z"


def test_deep_nesting_ends_soon() -> None:
    page = b"<html><body>" + b"<div>" * 100_000 + b"<p>Milan want Perin.</p>"
    with pytest.raises(DocumentSkipped):
        document_from_html(page, key="deep")


PIECES = st.sampled_from([
    "<p>", "</p>", "<div>", "<ul><li>", "</ul>", "<h2>", "<figure>", "<figcaption>", "</figure>", "<br>",
    "<blockquote>", "<table><tr><td>", "<script>", "</script>", "<meta charset=utf-16>", "<html lang=xx>", "<title>",
    "&#0;", "&#xD800;", "<p class=wp-caption>", "<!--", "]]>", "Milan would like to sign Mattia Perin of Juventus. ",
    '<time datetime="2025-06-09" pubdate>', '<script type="application/ld+json">{"datePublished":[', "<?xml ", "<pre>",
    "\x00", "é", "\ue0ca",
])  # fmt: skip


@given(st.lists(PIECES, max_size=25))
@settings(max_examples=80, deadline=None)
def test_any_heap_of_marks_is_a_document_or_a_skip(pieces: list[str]) -> None:
    try:
        document = document_from_html("".join(pieces).encode(), key="a")
    except DocumentSkipped:
        return
    check_cover(document)


def test_an_article_that_a_feed_gives_whole_has_the_feeds_author() -> None:
    entry = Entry("https://desk.example/1", "Milan want Perin", author="Ada Bright", body=PROSE)
    assert read_entry(entry, Declared()).author == "Ada Bright"


POSTS = {
    "an article": '<article class="post"><time>14:0{n}</time><h2>{heading}</h2><p>{text}</p></article>',
    "an item": "<li><article><header><time>14:0{n}</time><h3>{heading}</h3></header><p>{text}</p></article></li>",
    "a body": '<div><span>14:0{n}</span><h3><a href="#{n}">{heading}</a></h3><div class="post-body"><p>{text}</p></div>'
    "</div>",
}
NEWS = {
    f"{club} ask for Perin": f"{club} have asked Juventus about Mattia Perin, and the two clubs are to meet this week. "
    f"The keeper would like to play more, and {club} can promise him that. Nothing has been said of a fee so far, "
    f"but {club} hope that a loan will do."
    for club in ("Milan", "Genoa", "Torino")
}


def posts(form: str) -> str:
    return "".join(form.format(n=n, heading=heading, text=text) for n, (heading, text) in enumerate(NEWS.items()))


@pytest.mark.parametrize("form", POSTS.values(), ids=POSTS)
def test_a_live_blog_has_all_its_posts_with_their_headings(form: str) -> None:
    lead, feed = "All the news of the last day is told here.", "ol" if form.startswith("<li") else "div"
    page = f"<html><body><h1>Transfers live</h1><p>{lead}</p><{feed}>{posts(form)}</{feed}></body></html>"
    found = parts(document_from_html(page.encode(), key="a"))
    assert [words for kind, words in found if kind == "heading"] == list(NEWS)
    assert {lead, *NEWS.values()} <= {words for _, words in found}


@pytest.mark.parametrize(
    "form",
    [
        '<article><time>14:0{n}</time><h2><a href="/{n}">{heading}</a></h2><p>{text}</p></article>',
        '<div class="comment"><time>14:0{n}</time><h4>{heading}</h4><p>{text}</p></div>',
    ],
    ids=["teasers", "comments"],
)
def test_what_stands_under_an_article_is_no_live_blog(form: str) -> None:
    article = f"<article><h1>A keeper</h1><p>{PROSE} {MORE}</p><p>{MORE} {PROSE}</p></article>"
    page = f"<html><body>{article}<div>{posts(form)}</div></body></html>"
    join_posts(tree := fromstring(page))
    assert tostring(tree, encoding="unicode") == page


@pytest.mark.parametrize(
    "last",
    [
        'They also like <a href="/v">Varenga</a> of <a href="/r">Roma</a>, as do <a href="/l">Lazio</a>.',
        "He has a contract there until <time>30 June 2027</time>, and wants to go.",
        "They have also asked about <button>Nico Varenga</button> of Roma.",
    ],
)
def test_tags_inside_a_sentence_cost_none_of_its_words(last: str) -> None:
    body = "".join(f"<p>{PROSE} {MORE} That was day {day}.</p>" for day in range(4))
    page = f"<html><body><article><h1>A keeper</h1>{body}<p>{last}</p></article></body></html>"
    document = document_from_html(page.encode(), key="test", name="test", declared=Declared())
    assert parts(document)[-1] == ("paragraph", fromstring(f"<p>{last}</p>").text_content())


def test_the_libraries_print_nothing_when_the_first_page_is_read() -> None:
    code = "import sys; from mercato.sources import open_source; print(len(list(open_source(sys.argv[1]))))"
    page = min(PAGES.glob("*.html"))
    run = subprocess.run([sys.executable, "-c", code, page], capture_output=True, text=True, check=True)
    assert (run.stdout, run.stderr) == ("1\n", "")


FLASH = "Milan have asked Juventus about Mattia Perin."


@pytest.mark.parametrize(
    "body",
    [
        f"<h1>Milan want Perin</h1><p>{FLASH}</p>",
        f'<div><a href="/">Home</a> <a href="/a">Arsenal</a></div><main><h1>Milan want Perin</h1><p>{FLASH}</p></main>',
    ],
)
def test_a_flash_of_one_sentence_comes_without_the_menu_and_its_headline_once(body: str) -> None:
    document = document_from_html(f"<html><body>{body}</body></html>".encode(), key="/saved.html")
    assert document.text == f"Milan want Perin\n\n{FLASH}"


def test_the_headline_above_a_paywall_and_its_offer_is_read() -> None:
    wall = "<p>Subscribe to continue reading.</p><p>Get all that we write on your club for £1 a month.</p>"
    page = document_from_html(f"<html><title>Milan want Perin</title><body>{wall}</body></html>".encode(), key="a")
    assert [page.text[one.start : one.end] for one in page.blocks if one.kind.is_read] == ["Milan want Perin"]
