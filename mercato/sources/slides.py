"""The slides of a list page ("Ten who could leave"): the search for the main text takes them for a widget."""

import copy
import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice, takewhile
from typing import Any

from mercato.model import BlockKind
from mercato.sources.cues import cues
from mercato.sources.other_stories import id_and_class, is_comment
from mercato.sources.page_head import letters
from mercato.sources.pages import is_article

Part = tuple[BlockKind | None, str]
_SLIDES = ("article", "section", "div", "li", "figure")
_FRAMES = (*_SLIDES, "header", "figcaption")
_HEADINGS = ("h2", "h3", "h4")
_BETWEEN = ("p", *_HEADINGS)  # what belongs to the list where it stands between two slides
_LEAST_SLIDES = 3
_MOST_RUNS = 8  # each costs a search for the main text
_MOST_TRIED = 64  # runs; each costs a look at all boxes around it
_MOST_LETTERS = 200_000  # each sentence is searched for in all others
_LEAST_SENTENCE = 30  # letters; fewer may stand in a slide and elsewhere too
_WRAPPERS = 3  # boxes between slides and the label above them
_MARGINS = ("aside", "nav", "footer")
_APART = re.compile(r"(?i)related|recommend|teaser|promo|newsletter|footer|author|faq|(?<!\S)(?:sidebar|widget)")
_OF_SLIDES = re.compile(r"slide|galler|listicle", re.IGNORECASE)
_STAYS_HERE = re.compile(r"^(?:#|$|javascript:|mailto:)|/share|/intent/|\.(?:jpe?g|png|webp)(?:\?|$)", re.IGNORECASE)
_NAME = re.compile(r"[^\W\da-z]\S*(?: [^\W\da-z]\S*){1,2}")


@dataclass(frozen=True, slots=True)
class Slides:
    """One run of slides as a `page` of its own; `is_claimed` where place, name and number make it the article's."""

    page: Any
    is_claimed: bool


def slides_of(tree: Any) -> list[Slides]:
    """The runs of like boxes below the headline that each have a heading and prose, and lead to no other story."""
    headline = tree.find(".//h1")
    if headline is None:
        return []
    found: list[Slides] = []
    taken: set[Any] = set()
    for run in islice(_runs(tree, headline), _MOST_RUNS):
        if taken.isdisjoint(run[0].iterancestors()):
            taken.update(run)
            found.append(Slides(_page_of(run), _is_claimed(run, headline)))
    return found


def with_slides(parts: list[Part], slides: list[Part], is_claimed: bool) -> list[Part]:
    """The main text with all of the slides, in the place of what it has of them.

    To bring sentences that it lacks they must be claimed, and be most of the text: a gallery may only adorn a report.
    It stays as it is where other words stand among theirs, or where one of their sentences would be read twice.
    """
    own, theirs = ([letters(words) for _, words in some] for some in (parts, slides))
    each, text, whole = set(theirs), "".join(own), "".join(theirs)
    if each <= set(own) or len(text) + len(whole) > _MOST_LETTERS:
        return parts
    first, end = _place(own, each, whole)
    rest = "".join([*own[:first], *own[end:]])
    sentences = [words for words in theirs if len(words) >= _LEAST_SENTENCE]
    if any(words not in whole for words in own[first:end]) or any(words in rest for words in sentences):
        return parts
    may_add = is_claimed and len(whole) > len(rest)
    is_known = first < end and all(words in text for words in sentences)
    return [*parts[:first], *slides, *parts[end:]] if may_add or is_known else parts


def _place(own: list[str], each: set[str], whole: str) -> tuple[int, int]:
    """From where to where the main text has words of the slides; its end if it has none."""
    known = [at for at, words in enumerate(own) if len(words) >= _LEAST_SENTENCE and words in whole]
    if not known:
        return len(own), len(own)
    first, end = known[0], known[-1] + 1
    while first and own[first - 1] in each:
        first -= 1
    while end < len(own) and own[end] in each:
        end += 1
    return first, end


def _runs(tree: Any, headline: Any) -> Iterator[list[Any]]:
    """Those that hold others come first."""
    above = {*headline.iterancestors()}
    framed: dict[Any, None] = {}
    headings = list(tree.iter("h1", *_HEADINGS))
    for heading in headings[headings.index(headline) + 1 :]:
        new = takewhile(lambda frame: frame not in framed and frame not in above, heading.iterancestors(*_SLIDES))
        framed.update(dict.fromkeys(reversed(list(new))))
    runs: dict[tuple[Any, ...], list[Any]] = {}
    for frame in framed:
        runs.setdefault((frame.getparent(), frame.tag, *frame.get("class", "").split()[:1]), []).append(frame)
    for run in islice((run for run in runs.values() if len(run) >= _LEAST_SLIDES), _MOST_TRIED):
        around = list(takewhile(lambda box: box not in above, run[0].iterancestors()))
        if any(map(_is_apart, around)) or any(map(_is_under_label, [run[0], *around[:_WRAPPERS]])):
            continue
        slides = [frame for frame in run if _is_slide(frame)]
        if len(slides) >= _LEAST_SLIDES and 2 * sum(map(_is_teaser, slides)) < len(slides):
            yield slides


def _is_apart(box: Any) -> bool:
    return box.tag in _MARGINS or is_comment(box) or _APART.search(id_and_class(box)) is not None


def _is_under_label(box: Any) -> bool:
    """Whether the line above a box announces other stories."""
    label = next(box.itersiblings("*", preceding=True), None)
    words = "" if label is None else label.text_content().strip().lower()
    return words.strip(" :") in cues().boxes or cues().starts.fullmatch(words.strip(" :")) is not None


def _is_slide(frame: Any) -> bool:
    """What has a time or a headline of its own is a post or another article."""
    heading = next(frame.iter(*_HEADINGS))
    if _is_apart(frame) or next(frame.iter("h1", "time"), None) is not None:
        return False
    if any(map(_leads_to_story, (*heading.iter("a"), *heading.iterancestors("a")))):
        return False
    return any(len(letters(paragraph.text_content())) >= _LEAST_SENTENCE for paragraph in frame.iter("p"))


def _is_teaser(frame: Any) -> bool:
    """Whether it breaks off, or has a link to a story that is no part of a sentence."""
    if any(one.text_content().rstrip(" \n]").endswith(("…", "...")) for one in frame.iter("p")):
        return True
    return any(_leads_to_story(link) and not _is_in_sentence(link) for link in frame.iter("a"))


def _is_in_sentence(link: Any) -> bool:
    is_request = cues().starts.match(link.text_content().strip()) is not None
    return link.getparent().tag == "p" and bool((link.tail or "").strip()) and not is_request


def _leads_to_story(link: Any) -> bool:
    """Not so a link to a picture, one for sharing, or a name that leads to its bearer's page."""
    address, words = link.get("href", ""), " ".join(link.text_content().split())
    is_name = _NAME.fullmatch(words) and not cues().starts.match(words) and not is_article(address)
    return not is_name and not _STAYS_HERE.search(address)


def _is_claimed(run: list[Any], headline: Any) -> bool:
    """One sign is too little: questions and offers lie in the article too, and any carousel calls its boxes slides."""
    words, count = headline.text_content().split(), str(len(run))
    is_inside = next(headline.iterancestors("article"), None) in run[0].iterancestors("article")
    is_called = any(_OF_SLIDES.search(id_and_class(box)) for box in (run[0], run[0].getparent()))
    return words[:1] == [count] or sum((is_inside, is_called, count in words)) > 1


def _page_of(run: list[Any]) -> Any:
    """Copies of the slides and of the text between them, as the article of a page."""
    page, body, article = (run[0].makeelement(tag) for tag in ("html", "body", "div"))
    article.set("itemprop", "articleBody")
    page.append(body)
    body.append(article)
    slides = set(run)
    for box in (run[0], *run[0].itersiblings("*")):
        if box in slides:
            article.append(_unframed(copy.deepcopy(box)))
        elif box.tag in _BETWEEN:
            article.append(copy.deepcopy(box))
        if box is run[-1]:
            break
    return page


def _unframed(slide: Any) -> Any:
    """Take their meaning from the elements around its heading; what is beside them keeps its own, but for "slide"."""
    heading = next(slide.iter(*_HEADINGS))
    for frame in (heading, *heading.iterancestors(*_FRAMES)):
        frame.tag = frame.tag if frame is heading else "section"
        frame.attrib.clear()
    for link in list(heading.iter("a")):
        link.drop_tag()  # a heading that is all link would be taken for a menu
    for inner in slide.iterfind(".//*[@class]"):
        inner.set("class", inner.get("class").replace("slide", ""))
    return slide
