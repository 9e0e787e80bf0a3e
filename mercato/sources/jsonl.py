"""JSON Lines: one document a line, with `id` and `text` and what else is known of it."""

import codecs
import datetime
import json
import math
import re
from collections.abc import Iterator, Mapping
from dataclasses import asdict, replace
from itertools import chain
from typing import IO, Any
from urllib.parse import urlsplit

import msgspec

from mercato.errors import DocumentSkipped, SourceUnusable
from mercato.model import Document, document_id
from mercato.model.cells import filled
from mercato.sources.canonical import canonical_address, host_of, original_of
from mercato.sources.cues import cues
from mercato.sources.dates import is_date, is_to_come
from mercato.sources.decoding import is_binary
from mercato.sources.language import is_belied
from mercato.sources.markup import as_page, is_html, unescaped
from mercato.sources.normalise import normalise
from mercato.sources.pages import is_article
from mercato.sources.plain import Declared, document_from_text
from mercato.sources.skips import DateRefused, Reason, RecordSkipped, skipped
from mercato.sources.worker import Parse, here
lazy from mercato.sources.html import document_from_html, published_in

FIELDS = {
    "id": ("id",),
    "url": ("url", "address", "link"),
    "title": ("title",),
    "date": ("date", "published", "date_publish", "publish_date", "published_at", "publishedAt", "pubDate"),
    "outlet": ("outlet",),
    "source": ("domain", "source"),
    "language": ("language", "lang"),
    "author": ("author", "authors"),
    "fetched": ("fetched", "date_download", "crawled", "timestamp"),
}
"""What collections call the fields of a row. `source` is the outlet where no other is given."""
_PAGES = ("html", "raw_html")
BODIES = ("text", *_PAGES, "maintext", "plain_text", "content", "body")
"""Where a row's article is looked for. `text` comes first, as whoever gives one expects offsets to count in it."""
_LONGEST_FIELD = 10_000
_DRAIN = 1 << 20
"""Bytes at a time in which the rest of an over-long line is passed over."""
JSON_START = re.compile(rb'(?:\xef\xbb\xbf)?\s*(?:\[\s*)?\{\s*"[^"]{1,100}"\s*:')
"""How an object or a list of objects begins, on one line or on several."""
_RECORD = re.compile(rb'(?:\xef\xbb\xbf)?\s*\{\s*"[^\x00-\x1f]*?"\s*:')  # more than noise comes to by chance
_WRITTEN_LIST = re.compile(r"""\[(?:['"].*['"])?\]""")
_QUOTED = re.compile(r"""("[^"]*"|'[^']*')""")
_DOUBTED = 100
"""Lines in which a record is waited for: a block of the disk that is overwritten with noise has some 16."""


class CutLine(bytes):
    """The beginning of a line that is longer than allowed."""


class _Required(msgspec.Struct):
    """What a row must have."""

    id: str | int
    text: str


def looks_like_records(line: bytes) -> bool:
    """Whether the first line of an input is a JSON Lines record, whole or not."""
    line = line.removeprefix(b"\xef\xbb\xbf").lstrip()
    if not line.startswith(b"{"):
        return False
    try:
        fields = msgspec.json.decode(line)
    except msgspec.DecodeError, UnicodeDecodeError, RecursionError:
        # `{"id": ...` cut short is a broken record rather than prose.
        return line.startswith((b'{"', b"{ "))
    return isinstance(fields, dict)


def bounded_lines(stream: IO[bytes], name: str, limit: int, first: bytes | None = None) -> Iterator[bytes]:
    """The lines of a stream, none held beyond `limit` bytes: a longer one comes as a CutLine, its rest is dropped.

    `first` is a line that was taken from the stream already. Raises SourceUnusable, under `name`, for UTF-16,
    and DocumentSkipped for a binary file or other JSON. Nothing behind a record is read ahead: its writer may wait.
    """
    lines, head, size = _lines(stream, name, limit, first), [], 0
    for line in lines:
        head.append(line)
        if _RECORD.match(line):
            return chain(head, lines)
        size += len(line)
        if len(head) == _DOUBTED or size > limit:
            break
    beginning = b"".join(head)
    if is_binary(beginning):
        raise skipped(name, Reason.BINARY)
    if JSON_START.match(beginning):
        raise skipped(name, Reason.NO_LINES)
    return chain(head, lines)


def _lines(stream: IO[bytes], name: str, limit: int, first: bytes | None) -> Iterator[bytes]:
    line = first or stream.readline(limit + 1)
    if line.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        advice = "Save it as UTF-8; in PowerShell, write it with Out-File -Encoding utf8 and not with >."
        raise SourceUnusable(f"{name}: is in UTF-16, which JSON Lines never are. {advice}")
    while line:
        if len(line) <= limit or line.endswith(b"\n"):
            yield line
        else:
            while (rest := stream.readline(_DRAIN)) and not rest.endswith(b"\n"):
                pass
            yield CutLine(line[:limit])
        line = stream.readline(limit + 1)


def read_lines(
    stream: IO[bytes], name: str, declared: Declared, limit: int, first: bytes | None = None, parse: Parse = here
) -> Iterator[Document | DocumentSkipped]:
    """The documents of a stream of JSON lines; a line that can't be read is a skip named `name:line`.

    `limit` is the greatest length of one line in bytes; `first` is a line that was taken from the stream already. Only
    one line is held at a time.
    """
    try:
        lines = bounded_lines(stream, name, limit, first)
    except DocumentSkipped as skip:
        yield skip
        return
    for number, line in enumerate(lines, 1):
        where = f"{name}:{number}"
        if isinstance(line, CutLine):
            yield skipped(where, Reason.TOO_LARGE, f"The line is longer than {limit:,} bytes")
        elif not (bare := line.removeprefix(b"\xef\xbb\xbf")).isspace():
            yield _read_record(bare, where, declared, parse)


def document_from_row(
    row: Mapping[str, Any], declared: Declared, name: str | None = None, parse: Parse = here
) -> Document:
    """The document that a row with `id` and `text` is; `declared` holds for what the row leaves out.

    A text in HTML is read as a page is, where `parse` says. DocumentSkipped, under `name` or else the id, where there
    is no text.
    """
    known = declared_in(row, declared)
    key = key_of(row, known) or str(row["id"])
    text, is_page = body_of(row)
    if is_page:
        document = parse(name or key, _read_html, name or key, key, text, known)
    else:
        document = document_from_text(text, key=key, name=name, **asdict(known))
    return dated_by(page_beside(row), document, known, parse)


def page_beside(row: Mapping[str, Any]) -> str | bytes:
    """The HTML that a row has besides the body that is read; empty where it has none."""
    page: str | bytes = body_of({name: row.get(name) for name in _PAGES})[0]
    return page if page and page != body_of(row)[0] else ""


def dated_by(page: str | bytes, document: Document, known: Declared, parse: Parse = here) -> Document:
    """A row's document with the date of the `page_beside`, where it has none. A broken page costs only that date."""
    if document.published or not page:
        return document

    data, charset = (as_page(page), "utf-8") if isinstance(page, str) else (page, None)
    try:
        return replace(document, published=parse(document.key, published_in, data, document.key, known, charset))
    except DocumentSkipped:
        return document


def key_of(row: Mapping[str, Any], known: Declared) -> str | None:
    """What a row is known by: its id without blanks around it, else its address."""
    return field(row, "id") or known.address


def body_of(row: Mapping[str, Any]) -> tuple[Any, bool]:
    """The first of a row's BODIES that is not blank, and whether it is HTML. It is text, or in Parquet maybe bytes."""
    for name in BODIES:
        if isinstance(body := row.get(name), str | bytes) and body and not body.isspace():
            body = unescaped(body) if isinstance(body, str) else body
            return body, name in _PAGES or (isinstance(body, str) and is_html(body))
    return "", False


def unread_date(row: Mapping[str, Any]) -> str:
    """What a row that could not be dated gives as its date; "unknown" and "n/a" say that there is none."""
    written = field(row, "date") or ""
    return written if any(map(str.isdigit, written)) else ""


def _read_html(name: str, key: str, html: str, declared: Declared) -> Document:
    """The document of a row in HTML: known by the row's id, whatever address it has."""
    page = document_from_html(as_page(html), key=key, declared=declared, charset="utf-8", name=name)
    return replace(page, key=key, id=document_id(key, page.text))


def declared_in(row: Mapping[str, Any], declared: Declared) -> Declared:
    """What a row says of its document, else what was declared. A date that can't be read counts as left out."""
    date, outlet = field(row, "date"), field(row, "outlet") or declared.outlet
    address, source = field(row, "url") or declared.address, field(row, "source") or ""
    source, article = _site_and_article("" if outlet else _behind_copy(source, address or ""))
    return Declared(
        title=field(row, "title") or declared.title,
        date=date if date and is_date(date) else declared.date,
        address=address or article,
        outlet=outlet or source.removeprefix("www.") or None,
        language=_language(row) or declared.language,
        author=field(row, "author") or declared.author,
        fetched=declared.fetched,
    )


def _language(row: Mapping[str, Any]) -> str | None:
    """The language that a row states, unless that is only what its site's template calls everything."""
    if (said := field(row, "language")) is None:
        return None
    text, is_page = body_of(row)
    return None if isinstance(text, str) and not is_page and is_belied(said, text) else said


def _behind_copy(source: str, address: str) -> str:
    """A row's `source`; where that is missing, or only the keeper of a copy, the address that was copied."""
    is_keeper = not source or f".{host_of(address)}".endswith(f".{host_of(source) or source.lower()}")
    return original_of(address if is_keeper else source) or source


def _site_and_article(source: str) -> tuple[str, str | None]:
    """The outlet that a row's `source` names, and the address of the article where it is that.

    An account on a platform is part of the name, as is a folder that stands alone: it may be an outlet of its own.
    """
    if (address := canonical_address(source)) is None:
        return source, None
    _, host, path, *_ = urlsplit(address)
    folder, _, rest = path.strip("/").partition("/")
    is_account = host.removeprefix("www.").removesuffix(".com") in cues().platforms
    has_folder = is_account or (folder.isalpha() and not rest)
    return f"{host}/{folder}".rstrip("/") if has_folder else host, address if is_article(path) else None


def with_whole_id(row: Any) -> Any:
    """A parsed line with 1 for the id 1.0, as tables write it. A float too great to be exact names no one row."""
    id_ = row.get("id") if isinstance(row, dict) else None
    return row | {"id": int(id_)} if isinstance(id_, float) and id_.is_integer() and abs(id_) < 2**53 else row


def field(row: Mapping[str, Any], meaning: str) -> str | None:
    """A field of a row as text, under the first of its names in FIELDS that has any."""
    for name in FIELDS[meaning]:
        value = row.get(name)
        if meaning == "author" and isinstance(value, str) and _WRITTEN_LIST.fullmatch(value):  # by pandas, into CSV
            value = [one[1:-1] for one in _QUOTED.findall(value)]
        # Scrapers put even a single value into a list.
        values = value if isinstance(value, list) and (meaning == "author" or len(value) == 1) else [value]
        if words := filled("; ".join(filter(None, map(_words, values)))):
            return words
    return None


def _words(value: object) -> str | None:
    """A value as text; a number is one too: a year, a day as 20250609, seconds since 1970."""
    if isinstance(value, dict):
        value = value.get("name") or value.get("$date")  # the latter is MongoDB's
    if isinstance(value, float) and math.isfinite(value):
        value = str(value).removesuffix(".0")  # one empty cell makes floats of a table's whole column
    if isinstance(value, datetime.date):
        return value.isoformat()
    if isinstance(value, bool) or not isinstance(value, str | int):
        return None
    return (normalise(words).strip() or None) if len(words := str(value)) < _LONGEST_FIELD else None


def _read_record(line: bytes, where: str, declared: Declared, parse: Parse) -> Document | DocumentSkipped:
    try:
        # Python's own parser, as it takes what Python's writes: NaN for an empty cell, half of a pictogram.
        row = with_whole_id(json.loads(line.decode("utf-8")))
        key = normalise(str(msgspec.convert(_with_required(row), _Required).id))
    except (ValueError, msgspec.ValidationError, RecursionError) as error:
        return skipped(where, Reason.BROKEN_LINE, _what_is_wrong(line, error))
    return read_row(row, key, where, declared, parse)


def _with_required(row: Any) -> Any:
    """A parsed line with its body as `text`, and for a missing id its address."""
    if not isinstance(row, dict):
        return row
    found = {"id": address_as_id(row) if row.get("id") in (None, "") else None, "text": body_of(row)[0]}
    return row | {name: value for name, value in found.items() if value}


def address_as_id(row: Mapping[str, Any]) -> str | None:
    """What a row without an id goes by: its address, in the form that a page is known by."""
    address = field(row, "url")
    return address and (canonical_address(address) or address)


def read_row(row: dict[str, Any], key: str, where: str, declared: Declared, parse: Parse) -> Document | DocumentSkipped:
    """The document of a row whose id is `key`, or the skip, named `where`, that says what is wrong with it."""
    try:
        document = document_from_row(row | {"id": key}, declared, where, parse)
    except DocumentSkipped as skip:
        return RecordSkipped(where, skip.reason, f"Its id is {key!r}. {skip.advice}", key)
    if is_to_come(document.published):
        return DateRefused(where, Reason.DATED_AHEAD, str(document.published), document)
    written = "" if document.published else unread_date(row)
    return DateRefused(where, Reason.UNREADABLE_DATE, written, document) if written else document


def _what_is_wrong(line: bytes, error: Exception) -> str:
    if isinstance(error, RecursionError):
        return "It is nested too deeply"
    if isinstance(error, UnicodeDecodeError):
        return f"Byte {error.start + 1} is not UTF-8"
    message = str(error).rstrip(".")
    if isinstance(error, json.JSONDecodeError):
        message = f"Its JSON is malformed at character {error.pos + 1}"
    shown = line[:60].decode("utf-8", "replace").strip()
    return f"{message}; it begins {shown!r}"
