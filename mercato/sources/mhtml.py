"""MHTML, in which browsers save a page with its pictures as one file, in the form of a mail."""

import email
from dataclasses import replace

from mercato.errors import described
from mercato.model import Document
from mercato.sources.canonical import canonical_address
from mercato.sources.html import document_from_html
from mercato.sources.plain import Declared
from mercato.sources.skips import Reason, skipped


def document_from_mhtml(data: bytes, name: str, declared: Declared, key: str) -> Document:
    """The document of the first page in the file, under the address that it was saved from; the others are frames."""
    try:
        parts = email.message_from_bytes(data).walk()
        page = next((part for part in parts if part.get_content_type() == "text/html"), None)
        if page is None or not isinstance(html := page.get_payload(decode=True), bytes):
            raise skipped(name, Reason.BROKEN_PAGE, "It is MHTML without HTML in it")
        charset = page.get_content_charset()
    except (ValueError, RecursionError) as error:
        raise skipped(name, Reason.BROKEN_PAGE, described(error)) from error
    saved_from = canonical_address("".join(str(page.get("Content-Location", "")).split()))
    known = replace(declared, address=declared.address or saved_from)
    return document_from_html(html, key=key, declared=known, charset=charset, name=name)
