"""The day of a page that declares no date of publication: by other marks, or by a line at its headline."""

import re
from collections.abc import Iterator
from itertools import islice
from typing import Any

lazy from trafilatura.metadata import extract_metadata

from mercato.model import Moment
from mercato.model.folding import fold
from mercato.sources.bylines import MAX_LINE, moment_of
from mercato.sources.dates import believed, parse_moment
from mercato.sources.other_stories import id_and_class

DATE_OPTIONS = {"original_date": True, "extensive_search": False}
# What templates call the element of a date or a byline, and the meta elements that tell of something else.
_MARK = re.compile(
    "dat(?:e|um)|time|meta|publi|post(?:ed|_detail)|submitted|created|lastmod|(?:by|sub)line|auth?or|info|footer"
    "|(?:block|field)-content|clock|calendar|fecha|parution",
    re.IGNORECASE,
)
_BAR = re.compile("top[-_]?(?:bar|menu|head|nav)|header[-_]top|masthead|(?:today|current)s?[-_]?date", re.IGNORECASE)
_OF_ARTICLE = re.compile("article|entry|post|story", re.IGNORECASE)
_FIXTURE = re.compile(r"(?:next|last|previous|upcoming)[-_]?(?:match|game|fixture)", re.IGNORECASE)
# The library reads the day first. Sites in these languages may mean either: "en-US" is also WordPress's default.
_MONTH_FIRST = ("en", "en-us")
_EITHER_WAY = re.compile(r"(?<![\d/])0?(1[0-2]|[1-9])/(?!0?\1/)0?(?:1[0-2]|[1-9])/\d{2,4}")
_TELLING = re.compile("image|description|title|keywords", re.IGNORECASE)
_BOXES = ("div", "p", "span", "li", "ul", "h2", "h3", "h4")
_OWN_TAGS = ("title", "h1", "time", "abbr", "small", "footer")
_STAMP = r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.+Z-]{0,20}"
_STAMPED = re.compile(_STAMP)
_IN_SCRIPT = re.compile(rf""""datePublished": ?"[^"]{{10,40}}"|["']{_STAMP}""")
_PIECES = 40  # of an element's text: more than a line has, and a box around the page is not read whole
_BELOW = 3  # elements under a headline: standfirst, byline, date
_SIGNED = re.compile(r"([^\W\d_][^\d,|·•:]{3,40}) ?[,|·•] (.+)")


def marked_day(tree: Any, address: str | None) -> Moment | None:
    """The day that the address or the markup gives away.

    Where the library finds none it goes on to pictures and running text, whatever its options: so it gets neither.
    """
    details = {_line(one) for one in tree.iter("dd") if "published" in one.get("class", "").split()}  # Joomla's
    if len(details) == 1 and (moment := believed(moment_of(details.pop()[:MAX_LINE]))):
        return moment
    page = tree.makeelement("html")
    may_be_american = tree.get("lang", "").lower() in _MONTH_FIRST
    for tag, attributes, text in _marked(tree):
        if may_be_american and _EITHER_WAY.search(text) and not attributes.get("datetime"):
            break  # what follows is not the article's date either
        try:
            page.append(tree.makeelement(tag, attributes))
            page[-1].text = text
        except ValueError:  # parsers take names and characters that no element can be made of
            continue
    return parse_moment(extract_metadata(page, address, dict(DATE_OPTIONS)).date or "")


def _marked(tree: Any) -> Iterator[tuple[str, dict[str, str], str]]:
    """Tag, attributes and text of what may hold the page's own day."""
    others = _of_other_days(tree)
    for element in tree.iter("*"):
        if element in others:
            continue
        tag, attributes = element.tag, {name: value for name, value in element.items() if name.isalpha()}
        called = " ".join(attributes.get(name, "") for name in ("id", "class", "itemprop", "name", "property"))
        if tag == "meta" and not _TELLING.search(called):
            yield tag, dict(element.attrib), ""
        elif tag == "script":
            yield tag, {"type": attributes.get("type", "")}, " ".join(_IN_SCRIPT.findall(element.text or ""))
        elif tag in _OWN_TAGS:
            yield tag, dict(element.attrib) if tag == "abbr" else attributes, _line(element)[:MAX_LINE]
        elif tag in _BOXES and _MARK.search(called) and len(line := _line(element)) <= 2 * MAX_LINE:
            yield tag, {"class": "date", "title": attributes.get("title", "")}, line
        yield from (("data", {"value": value}, "") for value in element.values() if _STAMPED.match(value))


def _of_other_days(tree: Any) -> set[Any]:
    """All in the site's bars above the article, where today's date stands, and in its boxes on matches."""
    headline = tree.find(".//h1")
    around = set() if headline is None else set(headline.iterancestors())
    frames = [] if headline is None else list(headline.iterancestors("article", "main"))
    inside = set(frames[-1].iter("*")) if frames else set()
    is_above, found = headline is not None, set[Any]()
    for box in tree.iter("*"):
        is_above = is_above and box is not headline
        if box in around or box in found:
            continue
        called = id_and_class(box)
        is_bar = is_above and box not in inside and (box.tag == "header" or _BAR.search(called))
        if _FIXTURE.search(called) or (is_bar and not _OF_ARTICLE.search(called)):
            found.update(one for one in box.iter("*") if one.tag not in ("meta", "script"))
    return found


def day_at_headline(tree: Any) -> Moment | None:
    """The moment in a line of its own just under the headline, which the main text often comes without."""
    for headline in islice(tree.iter("h1"), 2):  # the first may be the site's name
        words = _line(headline)
        if words.count(" ") < 2 or headline.find(".//a[@href='/']") is not None:
            continue  # under a site's name stands today's date, under a person's a birthday
        box = headline if headline.getnext() is not None else headline.getparent()
        for element in islice(box.itersiblings("*"), _BELOW):
            if element.tag in ("p", "div", "span", "address") and (moment := _in_line(element, words)):
                return believed(moment)
    return None


def _in_line(element: Any, headline: str) -> Moment | None:
    """A date, alone or behind a byline or a bare name; a name of the headline is not the writer's."""
    line = _line(element, " ")
    if len(line) > MAX_LINE:
        return None
    if (link := element.find(".//a")) is not None and (name := _line(link)) and line.startswith(name):
        signed = _SIGNED.fullmatch(f"{name}, {line.removeprefix(name).lstrip(' ,|·•')}")
    else:
        signed = _SIGNED.fullmatch(line)
    writer = signed[1].split() if signed else []
    is_name = len(writer) > 1 and all(word[0].isupper() and fold(word) not in fold(headline).split() for word in writer)
    return moment_of(line) or (moment_of(signed[2]) if signed and is_name else None)


def _line(element: Any, between: str = "") -> str:
    pieces = (piece[:1_000] for piece in islice(element.itertext(), _PIECES))
    return " ".join(between.join(pieces).split())
