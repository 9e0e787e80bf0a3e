"""What a page shows of other stories: their words are not its news, and their dates not its date."""

import re
from collections.abc import Iterator
from typing import Any

# A link of so many words that fills its paragraph is the headline of another story.
_LEAST_LINK_WORDS = 4
# A headline, a sentence or two, a name and a date: in characters.
_MAX_TEASER = 500
_NAME_AT_CLUB = re.compile(r"(?:[^\W\da-z]\S* ){2,3}\([^()]{2,40}\)")
_COMMENT = re.compile(r"comment(?!ary|at)")
# Classes that speak of comments and yet are a post's, or its byline's: "has-comments", "date-comments".
_OF_POST = re.compile(r"^(?:has|no|tag|category)|with|open|closed|abled|date|meta|byline|author|head")


def drop_next_articles(tree: Any) -> None:
    """Empty the articles that an endless page has loaded beside the one whose headline is in its title."""
    titles = _words(" ".join(tree.xpath("//head/title/text() | //meta[@property='og:title']/@content")))
    headlines: dict[Any, str] = {}
    for headline in tree.iter("h1"):
        if (article := next(headline.iterancestors("article"), None)) is not None:
            headlines.setdefault(article, _words(headline.text_content()))
    own = [article for article, words in headlines.items() if words and words in titles]
    if len(own) != 1:
        return
    kept = {*own[0].iterancestors("article"), *own[0].iter("article")}
    for article in headlines.keys() - kept:
        article.clear(keep_tail=True)


def drop_links(tree: Any) -> None:
    """Empty the paragraphs that are links and no sentence, such lines, cards, and WordPress's embedded articles."""
    for element in list(tree.iter("p", "li", "blockquote")):
        if element.tag == "p" and (name := _linked_heading(element)) is not None:
            name.tag = "span"  # a paragraph that is all link is not taken for text
        elif "wp-embedded-content" in (element.get("class") or "") or _is_only_links(element):
            element.clear(keep_tail=True)
    for link in list(tree.iterfind(".//a[@href]")):
        if _is_card(link) or (_fills_its_line(link) and _is_headline(link.text_content().split())):
            link.clear(keep_tail=True)


def drop_teasers(tree: Any) -> None:
    """Empty the small articles beside the one with the headline: under a short text they would pass for more of it."""
    own = tree.xpath("(//h1)[1]/ancestor::article")
    for box in list(teasers(tree)) if own else ():
        if box.tag == "article" and own[0] not in box.iterancestors("article"):
            box.clear(keep_tail=True)


def teasers(tree: Any) -> Iterator[Any]:
    """The margins of a page, and the small boxes whose heading leads to another page."""
    yield from (margin for margin in tree.iter("aside", "nav") if margin.find(".//h1") is None)
    boxes = (_box_of(heading) for heading in tree.iter("h2", "h3", "h4") if leads_elsewhere(heading))
    for box in dict.fromkeys(boxes):
        if box is not None and box.find(".//h1") is None and len(_words(box.text_content())) <= _MAX_TEASER:
            yield box


def comments(tree: Any) -> Iterator[Any]:
    """The boxes of readers' comments."""
    return filter(is_comment, tree.iter("section", "div", "ol", "ul", "li"))


def id_and_class(box: Any) -> str:
    """Its id and its classes, between spaces."""
    return f"{box.get('id', '')} {box.get('class', '')}"


def is_comment(box: Any) -> bool:
    """Whether class or id say that a box is the readers'. An opinion piece may be called so, but has the headline."""
    names = id_and_class(box).lower().split()
    return any(_COMMENT.search(name) and not _OF_POST.search(name) for name in names) and box.find(".//h1") is None


def leads_elsewhere(heading: Any) -> bool:
    """Whether a heading holds a link to another page, or stands in one."""
    return any("#" not in link.get("href", "#") for link in (*heading.iter("a"), *heading.iterancestors("a")))


def _box_of(heading: Any) -> Any:
    box = next(heading.iterancestors("article", "li"), None)
    return next(heading.iterancestors("div"), None) if box is None else box


def _is_only_links(element: Any) -> bool:
    links = [words for link in element.iterfind(".//a[@href]") if (words := link.text_content().split())]
    if not links or not all(map(_is_headline, links)):
        return False
    return _letters(element.text_content()) <= sum(_letters("".join(words)) for words in links)


def _is_headline(words: list[str]) -> bool:
    return len(words) >= _LEAST_LINK_WORDS and not words[-1].endswith(".")


def _linked_heading(paragraph: Any) -> Any:
    """The link that is all of a bold line, and a name with its club: "Morgan Rogers (Aston Villa)"; else None."""
    link = paragraph.find("*/a")
    words = "" if link is None or link.getparent().tag not in ("b", "strong") else link.text_content().strip()
    return link if _NAME_AT_CLUB.fullmatch(words) and words == paragraph.text_content().strip() else None


def _is_card(link: Any) -> bool:
    """Whether a link holds a heading and a few words on another story."""
    has_both = link.find(".//p") is not None and next(link.iter("h2", "h3", "h4"), None) is not None
    return has_both and "#" not in link.get("href") and len(_words(link.text_content())) <= _MAX_TEASER


def _fills_its_line(link: Any) -> bool:
    """Whether it stands between breaks of a paragraph, and no sentence goes on behind it.

    Under a label with a colon it may be news ("Done deals:"); there the label's words decide later.
    """
    paragraph, before, after = link.getparent(), link.getprevious(), link.getnext()
    beside = [one.tag for one in (before, after) if one is not None]
    if paragraph.tag != "p" or set(beside) != {"br"} or (link.tail or "").strip():
        return False
    if next(paragraph.itertext(), "").rstrip().endswith(":"):
        return False
    goes_on = after is not None and (after.tail or "").lstrip()[:1].islower()
    return not goes_on and not _letters((paragraph.text if before is None else before.tail) or "")


def _letters(text: str) -> int:
    return sum(map(str.isalnum, text))


def _words(text: str) -> str:
    return " ".join(text.split()).casefold()
