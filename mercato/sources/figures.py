"""What is taken out of figures and other frames, as the search for the main text drops them with all that they hold."""

import re
from functools import cache
from itertools import islice, takewhile
from typing import Any

from mercato.sources.cues import cues
from mercato.sources.inline_tags import goes_on, words_before
from mercato.sources.page_head import letters
from mercato.sources.pieces import MAX_CAPTION

# A character of the private use area, which no text means: it carries "this was a caption" through the main text
# extraction, which knows no captions.
CAPTION_MARK = "\ue0ca"
_LEVELS_TO_PICTURE = 3
_LEVELS_OF_LAYOUT = 10
_TO_PICTURE = 8  # elements of a row up to its picture: a cell, a link, sources
_IN_FRAME = 3  # elements: the post, its script, a caption
_CAPTION_TAGS = ("p", "div", "span", "small", "em", "dd", "dt", "td")
_MOST_QUOTES = 50  # each is looked for in the whole page
_OPENING = 30  # letters by which a quote is known again; behind it may stand who said it
_LEAST_PROSE = 80  # characters; a date line or a notice of rights has fewer
_LONGEST_CLASS = 500
# WordPress makes a class of each subject of a post, and a club's legend is called as a caption is.
_SUBJECT = re.compile(r"(?<!\S)(?:tag|category)-\S+")
_APART = re.compile(r"sidebar|related|footer|(?<!\S)(?:widget|hidden)(?!\S)|display\s*:\s*none", re.IGNORECASE)


def keep_captions(tree: Any) -> None:
    """Turn captions into marked paragraphs before their pictures."""
    for caption in list(tree.iter("figcaption", *_CAPTION_TAGS)):
        if caption.tag != "figcaption" and not _is_called_caption(caption):
            continue
        words = " ".join("".join(caption.itertext()).split())
        place = _picture_of(caption)
        if not words or len(words) > MAX_CAPTION or place.getparent() is None:
            continue
        paragraph = caption.makeelement("p")
        paragraph.text = CAPTION_MARK + words
        # A paragraph inside another would cost the words behind it.
        next(place.iterancestors("p"), place).addprevious(paragraph)
        caption.clear(keep_tail=True)


def keep_posts(tree: Any) -> None:
    """Take quoted posts and plain quotes out of the frames that editors put around them."""
    is_frame = cache(_is_frame)
    for post in (*tree.xpath("//blockquote[contains(@class, 'twitter-tweet')]"), *_plain_quotes(tree)):
        if frames := list(takewhile(is_frame, post.iterancestors())):
            gap = post.makeelement("br")  # keeps the words behind it where they are
            gap.tail, post.tail = post.tail, None
            post.addprevious(gap)
            frames[-1].addprevious(post)


def keep_text_widgets(tree: Any) -> None:
    """Elementor calls all its boxes widgets, as others do those of a sidebar. A text beside a paragraph is none."""
    is_in_article = cache(_is_beside_prose)
    boxes: set[Any] = set()
    for widget in tree.xpath("//div[contains(@class, 'elementor-widget-text-editor')]"):
        around = [widget, *takewhile(_is_layout, islice(widget.iterancestors(), _LEVELS_OF_LAYOUT))]
        if levels := next((level for level, box in enumerate(around, 1) if is_in_article(box)), 0):
            boxes.update(around[:levels], widget.iterchildren("div"))
    for box in boxes:
        box.set("class", box.get("class", "").replace("elementor-widget", ""))


def _is_layout(element: Any) -> bool:
    """Whether it is a row or a column of Elementor's. A "location" is the site's: its footer, a pop-up."""
    name = _class_of(element)
    return name.startswith(("elementor", "e-con")) and "elementor-location" not in name


def _is_beside_prose(element: Any) -> bool:
    beside = (element.getprevious(), element.getnext())
    return any(one is not None and one.tag == "p" and len(one.text_content()) >= _LEAST_PROSE for one in beside)


def _plain_quotes(tree: Any) -> list[Any]:
    """The quotes in figures, but for those that only show words of the article once more."""
    quotes = tree.xpath("//blockquote[parent::figure][not(@class) or contains(@class, 'quote')]")[:_MOST_QUOTES]
    if not quotes:
        return []
    told = letters("".join(one.text_content() for one in tree.xpath("//p[not(ancestor::figure or ancestor::p)]")))
    return [quote for quote in quotes if letters(quote.text_content())[:_OPENING] not in told]


def _is_frame(element: Any) -> bool:
    """Whether an element is a figure or an embedding. One with paragraphs may be the article ("has-embeds")."""
    if any(_APART.search(element.get(name, "")) for name in ("class", "id", "style")):
        return False
    is_embedding = element.tag == "div" and "embed" in _class_of(element).lower()
    return element.tag == "figure" or (is_embedding and len(element) <= _IN_FRAME and element.find("p") is None)


def _picture_of(caption: Any) -> Any:
    """The element that holds picture and caption together, else the caption itself."""
    near = list(islice(caption.iterancestors(), _LEVELS_TO_PICTURE))
    whole = {"dt": "dl", "dd": "dl", "td": "table"}.get(caption.tag)
    return next((one for one in reversed(near) if one.tag in ("figure", whole) or _says_caption(one)), caption)


def _class_of(element: Any) -> str:
    return _SUBJECT.sub("", element.get("class", "")[:_LONGEST_CLASS])


def _says_caption(element: Any) -> bool:
    return cues().caption_class.search(_class_of(element)) is not None


def _is_called_caption(element: Any) -> bool:
    """Whether an element's class says caption, and it is the caption itself rather than what holds picture and text."""
    if not _says_caption(element) or (words_before(element).strip() and goes_on(element)):
        return False
    if element.tag in ("td", "dt") and not _is_under_picture(element):
        return False
    return all(inner is element for inner in element.iter("img", "video", "p", "div", "figcaption"))


def _is_under_picture(cell: Any) -> bool:
    """Whether a cell or a term has the row below a picture to itself; others are the labels of a table."""
    is_alone = cell.getprevious() is None and cell.getnext() is None
    row = cell if cell.tag == "dt" else cell.getparent() if is_alone else None
    above = None if row is None else row.getprevious()
    return above is not None and any(one.tag == "img" for one in islice(above.iter(), _TO_PICTURE))
