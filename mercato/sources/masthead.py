"""Blogs put their own name where the headline belongs: left there, it is the title, and may be read as a club."""

import re
from typing import Any

_BETWEEN = r"(?: [-–—|·»]| ::|:) "
_FRONT_PAGE = re.compile(r"/|(?:https?:)?//[^/?#]+/?")
_NAME_WORDS = 4  # an unmarked `h1` with more is taken for a headline
_LONGEST = 400


def drop_masthead(tree: Any) -> None:
    """Take out a first `h1` that is the site's name; the heading that the page's title repeats takes its rank."""
    first, title = tree.find(".//h1"), tree.find(".//head/title")
    if first is None or title is None or not (name := _line(first)):
        return
    rest = re.sub(rf"^{re.escape(name)}{_BETWEEN}|{_BETWEEN}{re.escape(name)}$", "", _line(title))
    if rest in ("", name):
        return
    site = tree.xpath("normalize-space(//meta[@property='og:site_name']/@content)")
    headings = first.xpath("following::*[self::h1 or self::h2 or self::h3]")
    headline = next((one for one in headings if _line(one) == rest and not _names_site(one, site)), None)
    # Where nothing is marked, the title is made of two headings, and the shorter one is the name.
    is_paired = headline is not None and rest != _line(title) and _may_be_name(first, headline)
    if is_paired or _names_site(first, site):
        first.drop_tree()
        title.text = rest
        if headline is not None:
            headline.tag = "h1"


def _names_site(heading: Any, site: str) -> bool:
    """Whether a heading is the declared name of the site, or all of it a link to the front page."""
    links = (*heading.iter("a"), *heading.iterancestors("a"))
    home = (link for link in links if link.get("rel") == "home" or _FRONT_PAGE.fullmatch(link.get("href", "")))
    return _line(heading) in (site, *map(_line, home))


def _may_be_name(heading: Any, headline: Any) -> bool:
    if heading.xpath("ancestor::article | ancestor::main") or headline.xpath("ancestor::footer | ancestor::aside"):
        return False
    return len(_line(heading).split()) <= min(_NAME_WORDS, len(_line(headline).split()) - 1)


def _line(element: Any) -> str:
    return " ".join(element.text_content().split())[:_LONGEST]
