"""The slides of a list page are read, each once and under its heading; teasers in the same shape are not."""

import pytest
from trafilatura import load_html

from mercato.sources.html import document_from_html
from mercato.sources.slides import Part, slides_of, with_slides

TITLE = "3 players who could leave in January"
INTRO = [
    "The winter window opens in three weeks, and several clubs must sell before they can buy anybody at all.",
    "Some of these moves are close, others hang on a replacement being found in time, and one may come to nothing.",
    "We have asked agents and scouts who is likely to go, and where to.",
]
NEWS = {
    name: f"{club} want to sign {name} in January, as his contract runs out next year and a modest offer may do."
    for name, club in (("Nico Varenga", "Roma"), ("Tobias Hollbeck", "Everton"), ("Luc Brassac", "Lyon"))
}
SLIDES = [line for slide in NEWS.items() for line in slide]
PLAIN = "<div><h2>{name}</h2><p>{news}</p></div>"


def boxes(form: str) -> str:
    return "".join(form.format(name=name, news=news) for name, news in NEWS.items())


def read(
    inside: str = "", beside: str = "", below: str = "", intro: list[str] = INTRO, title: str = TITLE
) -> list[str]:
    """What is read under the headline of a page with this in the box of its text, beside it, and below the article."""
    text = "".join(f"<p>{line}</p>" for line in intro)
    article = f'<article><h1>{title}</h1><div class="entry-content">{text}{inside}</div>{beside}</article>'
    page = f"<html><head><title>{title}</title></head><body>{article}{below}</body></html>"
    document = document_from_html(page.encode(), key="test")
    return [document.text[block.start : block.end] for block in document.blocks[1:] if block.kind.is_read]


@pytest.mark.parametrize(
    "slides",
    [
        boxes(PLAIN),
        boxes('<div class="slide"><h2>{name}</h2><div class="slide-content"><p>{news}</p></div></div>'),
        boxes('<div class="slick-slide" aria-hidden="true"><h3><a href="/player/7">{name}</a></h3><p>{news}</p></div>'),
        boxes('<figure><a href="/1.jpg"><img></a><figcaption><h3>{name}</h3><p>{news}</p></figcaption></figure>'),
        boxes('<article><header><h2>{name}</h2></header><div class="post-body"><p>{news}</p></div></article>'),
        boxes("<section><h2>{name}</h2><figure><img><figcaption>In 2019</figcaption></figure><p>{news}</p></section>"),
        f"<ol>{boxes('<li><h3>{name}</h3><p>{news}</p></li>')}</ol>",
    ],
)
@pytest.mark.parametrize("place", ["beside", "below"])
def test_slides_apart_from_the_text_are_read(slides: str, place: str) -> None:
    assert (read(beside=slides) if place == "beside" else read(below=slides)) == [*INTRO, *SLIDES]


def test_slides_in_the_text_keep_their_place_and_their_headings() -> None:
    slides = f"<ol>{boxes('<li><h3>{name}</h3><p>{news}</p></li>')}</ol>"
    assert read(f"{slides}<p>More may follow.</p>") == [*INTRO, *SLIDES, "More may follow."]


@pytest.mark.parametrize(
    "teasers",
    [
        boxes('<div class="slide"><h3><a href="/n/1">The latest on {name}</a></h3><p>{news}</p></div>'),
        boxes('<div class="slide"><h3><a href="/news/12345">{name}</a></h3><p>{news}</p></div>'),
        boxes('<div class="slide"><a href="/n/1"><img></a><h3>{name}</h3><p>{news}</p></div>'),
        boxes('<div class="slide"><h3>{name}</h3><p>{news} <a href="/n/1">Read More</a>.</p></div>'),
        boxes('<div class="slide"><h3>{name}</h3><p>{news} But…</p></div>'),
        f'<a href="/n/1">{boxes(PLAIN)}</a>',
        f"<aside>{boxes(PLAIN)}</aside>",
        f'<div id="comments">{boxes(PLAIN)}</div>',
        f"<h2>You may also like</h2>{boxes(PLAIN)}",
    ],
)
def test_teasers_are_no_slides(teasers: str) -> None:
    assert read(beside=teasers) == INTRO


@pytest.mark.parametrize(
    "others",
    [
        boxes('<div class="slide"><h3>{name}</h3><time>Monday</time><p>{news}</p></div>'),
        f'<div class="related-posts">{boxes(PLAIN)}</div>',
        f"<h2>Most read</h2><div>{boxes(PLAIN)}</div>",
    ],
)
def test_nor_are_dated_boxes_or_those_that_are_called_other_stories(others: str) -> None:
    page = "<html><body><article><h1>A list</h1>{}</article></body></html>"
    assert [len(slides_of(load_html(page.format(one)))) for one in (boxes(PLAIN), others)] == [1, 0]


def test_boxes_below_the_article_that_nothing_calls_its_own_are_not_read() -> None:
    assert read(below=boxes(PLAIN), title="Clubs must sell in January") == INTRO


def test_a_gallery_that_only_adorns_a_report_is_not_read() -> None:
    report = [*INTRO, *(f"On day {day} of the talks the two boards met again, and parted late." for day in range(5))]
    assert read(beside=f'<div class="gallery">{boxes(PLAIN)}</div>', intro=report) == report


@pytest.mark.parametrize(
    ("beside", "below", "title"),
    [
        (f'<div class="outbrain">{boxes(PLAIN)}</div>', "", "Clubs must sell"),
        (f'<section class="faq">{boxes(PLAIN)}</section>', "", TITLE),
        ("", boxes('<div class="swiper-slide"><h3>{name}</h3><p>{news}</p></div>'), "Clubs must sell"),
        ("", f'<div id="privacy" class="slide-in">{boxes(PLAIN)}</div>', "Clubs must sell"),
        ("", boxes(PLAIN), "Clubs have 3 weeks to sell"),
    ],
)
def test_one_sign_does_not_make_boxes_the_articles(beside: str, below: str, title: str) -> None:
    assert read(beside=beside, below=below, title=title) == INTRO


def test_two_signs_do() -> None:
    assert read(beside=f'<div class="gallery">{boxes(PLAIN)}</div>', title="Who could leave") == [*INTRO, *SLIDES]


def test_a_row_of_stories_that_shows_this_one_too_stays_out_of_it() -> None:
    row = PLAIN.format(name="Clubs must sell", news=INTRO[0]) + boxes(PLAIN)
    assert read(below=f"<div>{row}</div>", title="Clubs must sell") == INTRO


def parts(*lines: str) -> list[Part]:
    return [(None, line) for line in lines]


def test_what_stands_between_slides_is_not_moved() -> None:
    first, *others = NEWS.values()
    text = parts(INTRO[0], first, INTRO[1], *others)
    assert with_slides(text, parts(*SLIDES), True) == text


def test_a_line_that_the_slides_have_too_stays_in_the_text_above() -> None:
    above, slides = parts("Verdict: likely", INTRO[0]), parts(*SLIDES, "Verdict: likely")
    assert with_slides([*above, *parts(*NEWS.values())], slides, True) == [*above, *slides]


def test_a_huge_page_is_not_compared_sentence_by_sentence() -> None:
    text = parts(*INTRO)
    assert with_slides(text, parts(*SLIDES * 1000), True) == text


def test_the_search_for_slides_ends_after_many_runs_that_are_none() -> None:
    others = "".join(f'<div class="c{at // 3}"><h3>A name</h3></div>' for at in range(300))
    assert not slides_of(
        load_html(f"<html><body><article><h1>A list</h1>{others}{boxes(PLAIN)}</article></body></html>")
    )
