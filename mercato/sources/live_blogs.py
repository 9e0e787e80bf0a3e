"""A live blog is many posts, each marked up as an article: left so, the first one is taken for the page's text."""

import re
from typing import Any

from mercato.sources.other_stories import is_comment, leads_elsewhere

_POSTS = ("article", "section", "div", "li")
_FRAMES = (*_POSTS, "header")
_HEADINGS = ("h2", "h3", "h4")
_CLOCK = re.compile(r"(?<!\d)\d{1,2}[:h]\d\d(?!\d)")
_TOP = 40  # characters at the beginning of a post in which its time stands
_LEAST_POSTS = 2


def join_posts(tree: Any) -> None:
    """Make one article of the posts of a live blog, where they are most of the page's text; else change nothing."""
    posts = _posts(tree)
    if len(posts) < _LEAST_POSTS or 2 * sum(map(_prose, posts)) <= _prose(tree):
        return
    holder = posts[0].getparent()
    if holder.tag in ("ol", "ul"):
        holder.tag = "div"
    classes = {post.get("class") for post in posts}
    for post in holder.iterchildren(posts[0].tag):
        if post.get("class") in classes:  # also those without a heading
            _unframe(post)
    _with_headline(tree, holder).set("itemprop", "articleBody")


def _posts(tree: Any) -> list[Any]:
    """The longest run of like elements side by side that each have a heading of their own, a time and prose."""
    first_headings: dict[Any, Any] = {}
    for heading in tree.iter(*_HEADINGS):
        for frame in heading.iterancestors(*_POSTS):
            if frame in first_headings:
                break
            first_headings[frame] = heading
    runs: dict[tuple[Any, str], list[Any]] = {}
    for frame in first_headings:
        runs.setdefault((frame.getparent(), frame.tag), []).append(frame)
    several = (run for run in runs.values() if len(run) >= _LEAST_POSTS)
    return max(([one for one in run if _is_post(one, first_headings[one])] for run in several), key=len, default=[])


def _is_post(frame: Any, heading: Any) -> bool:
    """A teaser's heading leads to another page, a whole article has a headline, and readers' comments say so."""
    if leads_elsewhere(heading) or frame.find(".//h1") is not None:
        return False
    if is_comment(frame) or not _prose(frame):
        return False
    top = " ".join(" ".join(frame.itertext()).split())[:_TOP]
    return frame.find(".//time") is not None or _CLOCK.search(top) is not None


def _prose(element: Any) -> int:
    """How many characters stand in the paragraphs under an element."""
    return sum(len(paragraph.text_content()) for paragraph in element.iter("p"))


def _unframe(post: Any) -> None:
    """Take their meaning from the elements between a post and its headings; what is beside them keeps its own."""
    for frame in post.iter(*_FRAMES):
        if next(frame.iter(*_HEADINGS), None) is not None or frame is post:
            frame.tag = "section"  # a div that begins with a time would come as one paragraph
            frame.attrib.clear()
    for link in post.xpath(".//*[self::h2 or self::h3 or self::h4]//a[contains(@href, '#')]"):
        link.drop_tag()  # a heading that is all link would be taken for a menu


def _with_headline(tree: Any, holder: Any) -> Any:
    """The least element that holds the posts and the page's headline, and so what stands between them."""
    headline = tree.find(".//h1")
    above = set(headline.iterancestors()) if headline is not None else {holder}
    whole = next(one for one in (holder, *holder.iterancestors()) if one in above)
    if whole.tag in ("article", "section", "div", "main"):
        return whole
    frame = whole.makeelement("div")
    frame.extend(list(whole))
    whole.append(frame)
    return frame
