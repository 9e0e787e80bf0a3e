"""A page becomes a Document: its main text with headings, lists and captions told apart, and what its head declares."""

import copy
import re
from collections.abc import Iterator
from typing import Any
from urllib.parse import urlsplit

lazy from trafilatura import bare_extraction

from mercato.errors import DocumentSkipped
from mercato.model import BlockKind, Document, Moment, document_id
from mercato.sources.blocks import classify
from mercato.sources.bylines import author_in, moment_in, publisher
from mercato.sources.canonical import is_further_page, leads_away, original_of
from mercato.sources.cues import cues
from mercato.sources.dates import parse_moment
from mercato.sources.declared_text import with_declared
from mercato.sources.decoding import decode, page_charset
from mercato.sources.figures import CAPTION_MARK, keep_captions, keep_posts, keep_text_widgets
from mercato.sources.forwards import forwarded_to
from mercato.sources.inline_tags import untag_sentences
from mercato.sources.language import language_code, language_despite
from mercato.sources.live_blogs import join_posts
from mercato.sources.masthead import drop_masthead
from mercato.sources.mending import ungarbled, without_caption_codes
from mercato.sources.menus import drop_menus
from mercato.sources.normalise import normalise, without_terminal_codes
from mercato.sources.other_stories import comments, drop_links, drop_next_articles, drop_teasers, teasers
from mercato.sources.page_head import PageHead, letters, read_head
from mercato.sources.pieces import Piece, cut
from mercato.sources.plain import Declared
from mercato.sources.skips import Reason, skipped
from mercato.sources.slides import Part, slides_of, with_slides
from mercato.sources.standfirsts import top_lines
from mercato.sources.tables import lines_of, repeat_spanning_cells
from mercato.sources.text_boxes import join_text_boxes

_PAGE_START = re.compile(rb"<(?:!doctype|\?xml|!--|(?:head|body|meta|main|article|section|figure|div|p|h[1-3])[\s>])")
_FOR_SCREEN_READERS = re.compile(r"(?<![\w:-])sr-only|visually-?hidden|screen-reader-text", re.IGNORECASE)
# The extraction of the main text knows these styles too, but only in their usual spelling.
_NOT_SHOWN = re.compile(r"display\s*:\s*none|visibility\s*:\s*hidden", re.IGNORECASE)
# What has a label or leads somewhere is not the tooltip, but the name that opens it.
_HUNG_ON = (
    "descendant::*[@role='tooltip' and not(@title or @aria-label or @href)"
    " or self::template[ancestor::p] or self::sup[a[starts-with(@href, '#')]]]"
)
_LONGEST_SHOWN = 300  # characters of an address in a message
_TOP = 400  # characters of kicker, byline and standfirst, under which a page may have its headline again
_LEAST_WORDS = 4
_WHITE = re.compile(r"\s+")


def looks_like_page(data: bytes) -> bool:
    """Whether bytes begin as a page does."""
    # Without marks of byte order and the zeros of UTF-16, tags are the same in every encoding.
    head = data[:1024].replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xfe\xff").lstrip().lower()
    return _PAGE_START.match(head) is not None or b"<html" in head


def document_from_html(
    data: bytes,
    *,
    key: str,
    declared: Declared | None = None,
    charset: str | None = None,
    name: str | None = None,
) -> Document:
    """The document of a page; `key` (its path or address) stands in where the page names no canonical address.

    `charset` is the encoding that the server named, `name` what errors call the page. Readers' comments are left out.
    DocumentSkipped for a page that can't be parsed, has no text, or only forwards.
    """
    declared = declared or Declared()
    name = name or key
    if target := forwarded_to(data, declared.address or ""):
        raise skipped(name, Reason.FORWARDS, f"It leads to {target[:_LONGEST_SHOWN]!r}")
    head, parts, page_language = _parse(_decoded(data, name, charset), name, declared.address)
    if not parts:
        raise skipped(name, Reason.SCRIPTS_ONLY)
    title = " ".join(normalise(declared.title or head.title or "").split())
    return _assemble(_with_title(title, parts, head.description), head, page_language, declared, key, name)


def published_in(data: bytes, name: str, declared: Declared, charset: str | None) -> Moment | None:
    """The date that a page gives itself, also one without a text. DocumentSkipped where it can't be parsed."""
    head, parts, _ = _parse(_decoded(data, name, charset), name, declared.address)
    text, pieces = _joined(_with_title(head.title or "", parts, head.description))
    return _published(head, moment_in(text, classify(text, pieces)), declared)


def _decoded(data: bytes, name: str, charset: str | None) -> str:
    text = without_terminal_codes(decode(data, name, charset, page_charset(data)))  # the parser would leave half
    return without_caption_codes(ungarbled(text)).replace(CAPTION_MARK, "")


def _parse(text: str, name: str, address: str | None) -> tuple[PageHead, list[Part], str | None]:
    # What pages do to parsers is not foreseeable; whatever happens in there concerns this one page.
    try:
        from trafilatura import load_html

        tree = load_html(text)
        if tree is None:
            raise skipped(name, Reason.BROKEN_PAGE)
        _drop_unmeant(tree)
        _part_spans(tree)
        drop_masthead(tree)
        drop_next_articles(tree)
        drop_teasers(tree)
        head = read_head(_own_only(tree), address)
        _drop_hidden(tree)  # only now: date and author are often declared there
        runs = slides_of(tree)
        join_posts(tree)
        _prepare(tree)
        join_text_boxes(tree)
        top = [_flat(line) for line in top_lines(tree, head.description)]
        parts = _main_parts(tree, address)
        for slides in runs:
            _prepare(slides.page)
            parts = with_slides(parts, _main_parts(slides.page, address), slides.is_claimed)
        parts = with_declared(parts, head)
        return head, _under(top, head.title or "", parts), tree.get("lang")
    except DocumentSkipped:
        raise
    except Exception as error:
        raise skipped(name, Reason.BROKEN_PAGE, f"The parser gave up with {type(error).__name__}") from error


def _prepare(tree: Any) -> None:
    """Take out what the search for the main text would keep wrongly, and keep what it would lose."""
    drop_links(tree)
    keep_captions(tree)
    keep_posts(tree)
    keep_text_widgets(tree)
    untag_sentences(tree)
    repeat_spanning_cells(tree)


def _main_parts(tree: Any, address: str | None) -> list[Part]:
    """The main text. That of a short page comes in one lump; asked for strictly, the same words have their parts.

    The lump of a very short one is the whole page: what it has above the headline is the menu.
    """
    parts = _extracted(tree, address)
    if drop_menus(tree, _unspaced(parts)):
        parts = _extracted(tree, address)
    if len(parts) != 1:
        return parts
    strict = _extracted(tree, address, strictly=True)
    lump = _unspaced(parts)
    if _unspaced(strict) == lump:
        return strict
    headline = [*_part(BlockKind.HEADING, _flat(tree.xpath("string(//article//h1)") or tree.xpath("string(//h1)")))]
    headed = strict if strict[:1] == headline else [*headline, *strict]
    has_both = headline and len(headed) > 1
    if _unspaced(headed) == lump or (has_both and lump.endswith(_unspaced(headed))):
        return headed
    # Of a text in bare boxes the strict search finds nothing. A sentence that goes on only begins as the headline does.
    rest = parts[0][1].removeprefix(f"{headline[0][1]} ") if headline else parts[0][1]
    return parts if rest == parts[0][1] or rest[0].islower() else [*headline, (None, rest)]


def _unspaced(parts: list[Part]) -> str:
    return _WHITE.sub("", "".join(words for _, words in parts))


def _under(top: list[str], title: str, parts: list[Part]) -> list[Part]:
    """The parts under those top lines that they and the title lack. Alone these are no article, but a paywall."""
    known = letters(" ".join([title, *(words for _, words in parts)]))
    lost = (line for line in top if parts and letters(line) not in known)
    return [*(part for line in lost for part in _part(BlockKind.STANDFIRST, line)), *parts]


def _extracted(tree: Any, address: str | None, *, strictly: bool = False) -> list[Part]:
    page = bare_extraction(
        tree, url=address, include_comments=False, include_tables=True, output_format="xml", with_metadata=False,
        favor_precision=strictly, fast=strictly,
    )  # fmt: skip
    body = getattr(page, "body", None)
    return list(_parts(body)) if body is not None else []


def _drop_unmeant(tree: Any) -> None:
    """Take out what is struck through, and hints for screen readers: "Rice(opens in a new tab)" is no name."""
    for element in list(tree.iter("del", "s", "span")):
        if element.tag != "span" or _FOR_SCREEN_READERS.search(element.get("class") or ""):
            _show_twin(element)
            element.clear(keep_tail=True)


def _show_twin(hint: Any) -> None:
    """A drop cap is hidden from screen readers, and spelt out for them behind: one of the two must stay."""
    twin = hint.getprevious()
    if twin is not None and twin.get("aria-hidden") and twin.text_content() == hint.text_content():
        del twin.attrib["aria-hidden"]


def _drop_hidden(tree: Any) -> None:
    """Take out words that are not shown, and the numbers of footnotes.

    A `div` stays, and a `template` outside a paragraph: a page that comes in parts first hides its article in one.
    """
    for element in tree.xpath(_HUNG_ON):
        element.clear(keep_tail=True)
    for element in list(tree.iter("p", "li", "span")):
        if element.get("hidden") in ("", "hidden") or _NOT_SHOWN.search(element.get("style") or ""):
            element.clear(keep_tail=True)


def _part_spans(tree: Any) -> None:
    """A space between a kicker and its headline, a caption and its credit: only their styles keep them apart."""
    for holder in tree.iter("h1", "figcaption"):
        for inner in holder.iter("span", "div", "small", "cite"):
            if inner.tail[0].isupper() if inner.tail else inner.getnext() is not None:
                inner.tail = f" {inner.tail or ''}"


def _own_only(tree: Any) -> Any:
    """A copy of the page in which no date of a caption, a quoted post, a teaser or a comment can pass for its own."""
    bare = copy.deepcopy(tree)
    for element in [*bare.iter("figure", "figcaption", "blockquote"), *teasers(bare), *comments(bare)]:
        parent = element.getparent()
        if parent is not None:
            parent.remove(element)
    return bare


def _parts(body: Any) -> Iterator[Part]:
    """The extracted body's text in order, each part with the kind that the page's marks give it."""
    for element in body:
        if not isinstance(element.tag, str):
            continue
        match element.tag:
            case "list":
                for item in element.iter("item"):
                    yield from _part(BlockKind.LIST_ITEM, "".join(_texts(item, without="list")))
            case "table":
                rows = (["".join(_texts(cell)).strip() for cell in row.iter("cell")] for row in element.iter("row"))
                yield from (part for line in lines_of(rows) for part in _part(None, line))
            case "head":
                yield from _part(BlockKind.HEADING, "".join(_texts(element)))
            case "quote":
                yield from _part(BlockKind.QUOTED_POST, " ".join(_texts(element)))
            case _:
                yield from _part(None, "".join(_texts(element)))
        yield from _part(None, _flat(element.tail))


def _texts(element: Any, without: str = "") -> Iterator[str]:
    """The text in and under an element in order, a line end for each break and around each paragraph."""
    yield _flat(element.text)
    for child in element:
        if child.tag == "lb":
            yield "\n"
        elif child.tag in ("p", "head"):
            yield from ("\n", *_texts(child, without), "\n")
        elif child.tag != without and isinstance(child.tag, str):
            yield from _texts(child, without)
        yield _flat(child.tail)


def _flat(words: str | None) -> str:
    return _WHITE.sub(" ", normalise(words)) if words else ""


def _part(kind: BlockKind | None, words: str) -> Iterator[Part]:
    lines = [" ".join(line.split()) for line in words.split("\n")]
    # A break in running text parts two paragraphs, as in columns of short news; elsewhere it only folds a line.
    for line in lines if kind is None else [" ".join(filter(None, lines))]:
        bare = line.replace(CAPTION_MARK, "").strip()
        if bare:
            yield (BlockKind.CAPTION if line.startswith(CAPTION_MARK) else kind), bare


def _with_title(title: str, parts: list[Part], description: str | None) -> list[Part]:
    """Title first, once; what stands between it and the first paragraph, or is the description, is the standfirst."""
    result: list[Part] = [(BlockKind.HEADLINE, title)] if title else []
    above, before = True, 0
    for kind, words in parts:
        if kind is BlockKind.HEADING and before <= _TOP and _repeats(words, title):
            continue
        if title and above and kind in (BlockKind.HEADING, None) and _same(words, title):
            continue
        if kind is None and above and description and _same(words, description):
            kind = BlockKind.STANDFIRST
        if kind is BlockKind.HEADING and above and title and len(result) == 1 and not words.endswith("?"):
            kind = BlockKind.STANDFIRST
        above = above and (kind is not None)
        before += len(words)
        result.append((kind, words))
    return result


def _repeats(heading: str, title: str) -> bool:
    """Whether a heading is the title, or that without its kicker. A short one may head a list: "Done deals"."""
    return len(heading.split()) >= _LEAST_WORDS and letters(title).endswith(letters(heading))


def _same(words: str, other: str) -> bool:
    return " ".join(words.split()).casefold() == " ".join(other.split()).casefold()


def _assemble(
    parts: list[Part], head: PageHead, page_language: str | None, declared: Declared, key: str, name: str
) -> Document:
    text, pieces = _joined(parts)
    blocks = classify(text, pieces)
    read = {block.kind for block in blocks if block.kind.is_read}
    # Behind a wall, or where a feed's item is a headline and its footer, no browser would show more.
    if not read - {BlockKind.HEADLINE} and not (read and (cues().wall.search(text) or cues().footer.search(text))):
        raise skipped(name, Reason.SCRIPTS_ONLY)
    address = _canonical(head.address, declared.address, key)
    canonical, site = address or key, address or head.address
    author = declared.author or head.author
    said = language_code(page_language) or declared.listed_language
    return Document(
        id=document_id(canonical, text),
        key=canonical,
        text=text,
        blocks=blocks,
        address=address,
        outlet=publisher(
            declared.outlet or head.outlet or (_host(original_of(site) or site) if site else None), author
        ),
        title=next((words for kind, words in parts if kind is BlockKind.HEADLINE), None),
        author=author or author_in(text, blocks),
        published=parse_moment(declared.date or "") or _published(head, moment_in(text, blocks), declared),
        fetched=declared.fetched,
        language=language_code(declared.language) or language_despite(said, text, blocks),
    )


def _published(head: PageHead, date_line: Moment | None, declared: Declared) -> Moment | None:
    """What the page declares, else its date line, unless the page was there before that day.

    That day alone is a guess, and a feed knows better, unless it is in the address: feeds date old articles anew.
    """
    listed, address = declared.listed_date, declared.address or ""
    is_in_address = head.touched is not None and f"{head.touched.at:/%Y/%m/%d/}" in address
    touched = head.touched if date_line or not listed or is_in_address else None
    known = filter(None, (date_line or parse_moment(listed or ""), touched))
    return head.published or min(known, key=lambda moment: moment.latest, default=head.at_headline)


def _canonical(named: str | None, asked: str | None, key: str) -> str | None:
    """The address that the page names as its own, unless it was asked for at another site: anybody can name any.

    Nor is it the front page or the section, which some templates name on all their pages, nor the first page of
    several: a later one would pass for its new version, and take back what it says.
    """
    if named is None:
        return asked
    if asked is None:
        return None if leads_away(key, named) else named
    one, other = _host(named), _host(asked)
    same_site = one == other or one.endswith(f".{other}") or other.endswith(f".{one}")
    return named if same_site and not leads_away(asked, named) and not is_further_page(asked, named) else asked


def _host(address: str) -> str:
    try:
        host = urlsplit(address).hostname or ""
    except ValueError:
        return ""
    return host.removeprefix("www.").removeprefix("m.").removeprefix("amp.")


def _joined(parts: list[Part]) -> tuple[str, list[Piece]]:
    """One text with an empty line between the parts, and the pieces of it."""
    words = cues()
    pieces: list[Piece] = []
    lines: list[str] = []
    at = 0
    for kind, line in parts:
        if kind is None:
            pieces.extend(Piece(at + p.start, at + p.end, p.kind) for p in cut(line, 0, words))
        else:
            pieces.append(Piece(at, at + len(line), kind))
        lines.append(line)
        at += len(line) + 2
    return "\n\n".join(lines), pieces
