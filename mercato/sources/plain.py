"""A plain text becomes a Document."""

from dataclasses import dataclass
from datetime import datetime

from mercato.model import Document, document_id
from mercato.model.languages import listed_given_names
from mercato.sources.blocks import blocks_of
from mercato.sources.bylines import author_in, moment_in, publisher
from mercato.sources.dates import parse_moment
from mercato.sources.inline_breaks import without_inline_breaks
from mercato.sources.language import language_code, language_despite
from mercato.sources.mending import mended
from mercato.sources.skips import Reason, skipped
from mercato.sources.wrapping import unwrapped

_LEAST_SPACES = 3  # a shorter title may be the name with which the text begins


@dataclass(frozen=True, slots=True)
class Declared:
    """What the caller knows of a document beforehand; it goes before what the document says of itself.

    Not so what a feed has `listed`: its language stands in for the page's, its date for one that would be guessed.
    """

    title: str | None = None
    date: str | None = None
    address: str | None = None
    outlet: str | None = None
    language: str | None = None
    author: str | None = None
    fetched: datetime | None = None
    listed_language: str | None = None
    listed_date: str | None = None


def document_from_text(
    text: str,
    *,
    key: str,
    title: str | None = None,
    date: str | None = None,
    address: str | None = None,
    outlet: str | None = None,
    language: str | None = None,
    author: str | None = None,
    fetched: datetime | None = None,
    listed_language: str | None = None,
    listed_date: str | None = None,
    name: str | None = None,
) -> Document:
    """The document that a plain text is, with its blocks, its publication date and its language.

    A `title` becomes the headline at the start of the text, unless the text begins with it. A `date` that can't be read
    leaves `published` empty, as does one that is nowhere given. The language is looked for only where none is given.
    Where the `outlet` is a platform, the `author` takes its place.
    DocumentSkipped, under `name` or else `key`, where there is no text.
    """
    text = unwrapped(without_inline_breaks(mended(text)))
    heading = " ".join(mended(title).split()) if title else ""
    text, headline_end = _under_heading(text, heading) if heading else (text, 0)
    if not text or text.isspace():
        raise skipped(name or key, Reason.EMPTY)
    blocks = blocks_of(text, headline_end)
    return Document(
        id=document_id(key, text),
        key=key,
        text=text,
        blocks=blocks,
        address=address,
        outlet=publisher(outlet, author),
        title=heading or None,
        author=author or author_in(text, blocks),
        published=parse_moment(date) if date else moment_in(text, blocks) or parse_moment(listed_date or ""),
        fetched=fetched,
        language=language_code(language) or language_despite(listed_language, text, blocks),
    )


def _under_heading(text: str, heading: str) -> tuple[str, int]:
    """The text with its heading on top, once, and where the heading's block ends (0: it is part of a longer line)."""
    body = text.lstrip()
    if not body.startswith(heading):
        return f"{heading}\n\n{body}", len(heading)
    rest = body[len(heading) :]
    if rest[:1] == " " and rest[1:2].isupper() and _is_whole(heading):
        return f"{heading}\n\n{rest[1:]}", len(heading)  # a scraper has run them together, and two names with them
    return body, len(heading) if rest[:1] in ("", "\n") else 0


def _is_whole(heading: str) -> bool:
    """Whether a title that ends in a word is a headline, and not the first words of a post."""
    last = heading.rpartition(" ")[2]
    return heading.count(" ") >= _LEAST_SPACES and last[-1].isalnum() and last not in listed_given_names()
