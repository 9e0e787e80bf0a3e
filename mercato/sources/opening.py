"""One way in for all sources: a path, `-` for standard input, or an address."""

import dataclasses
import io
import re
import sys
from collections.abc import Iterator
from typing import IO

lazy import httpx2

from mercato.errors import DocumentSkipped
from mercato.model import Document
from mercato.settings import allowed_hosts
from mercato.sources.plain import Declared
from mercato.sources.skips import Reason, skipped
from mercato.sources.worker import Parse, here
lazy from mercato.sources.canonical import leads_away
lazy from mercato.sources.csv_rows import read_csv, sniff_csv
lazy from mercato.sources.fetch import fetch
lazy from mercato.sources.files import max_bytes, read_bytes, read_path, read_stream
lazy from mercato.sources.jsonl import read_lines
lazy from mercato.sources.listing import with_canonical_key
lazy from mercato.sources.walls import is_notice

_ADDRESS = re.compile(r"[a-z][a-z0-9+.-]*://", re.IGNORECASE)
_LINE_TYPES = ("application/jsonl", "application/x-ndjson")


def open_source(
    what: str,
    declared: Declared | None = None,
    *,
    stdin: IO[bytes] | IO[str] | None = None,
    client: httpx2.Client | None = None,
    parse: Parse = here,
) -> Iterator[Document | DocumentSkipped]:
    """The documents of one source, in order: `what` is a path, `-` for standard input, or an http(s) address.

    What can't be read as a document comes as a DocumentSkipped among them, so that it is counted and the rest goes on.
    Raises SourceUnusable, when iterated, where the source as a whole is out of reach: a missing file, no right to read,
    a refused address. The caller then goes on with the next source. `parse` says where pages are parsed.
    """
    if what == "-":
        return read_stream(stdin or sys.stdin, declared, parse)
    if _ADDRESS.match(what):
        return _read_address(what, declared or Declared(), client, parse)

    return read_path(what, declared, parse)


def _read_address(
    address: str, declared: Declared, client: httpx2.Client | None, parse: Parse
) -> Iterator[Document | DocumentSkipped]:
    limit = max_bytes()
    try:
        page = fetch(address, limit, client=client, allowed=allowed_hosts())
        known = dataclasses.replace(
            declared, address=declared.address or page.address, fetched=declared.fetched or page.fetched
        )
        is_csv, text = sniff_csv(page.data, address, page.content_type, page.charset)
        if page.content_type in _LINE_TYPES:
            yield from read_lines(io.BytesIO(page.data), address, declared, limit, parse=parse)
        elif is_csv:
            yield from read_csv(text, address, declared, parse)
        elif leads_away(address, page.address):
            yield skipped(address, Reason.LED_AWAY)
        else:
            is_page = "html" in page.content_type
            document = read_bytes(
                page.data, address, known, key=page.address, charset=page.charset, page=is_page, text=text, parse=parse
            )
            yield skipped(address, Reason.NOTICE) if is_notice(document, address) else with_canonical_key(document)
    except DocumentSkipped as skip:
        yield skip
