"""What a source lists: one entry for each article, with what the source says of it."""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from urllib.parse import urljoin

from mercato.model import Moment
from mercato.sources.canonical import canonical_address

# Feeds hold 20 to 100 entries, a news sitemap a thousand at most by its rules, a sitemap 50,000.
MAX_ENTRIES = 5_000


class SourceKind(StrEnum):
    """In what form a source lists its articles."""

    FEED = "feed"
    SITEMAP = "sitemap"
    PAGE = "page"
    JSON = "json"


@dataclass(frozen=True, slots=True)
class Entry:
    """An article as a source lists it. `address` is canonical; `published` and `updated` are the source's word.

    `body` is the article's text or HTML where the source gives it whole, `outlet` where the source has it from.
    `guid` is what the source knows it by, whatever its address.
    """

    address: str
    title: str | None = None
    published: Moment | None = None
    updated: Moment | None = None
    author: str | None = None
    language: str | None = None
    summary: str | None = None
    body: str | None = None
    outlet: str | None = None
    guid: str | None = None

    @property
    def has_page(self) -> bool:
        """False for an item without a link: its `address` is one that `address_without_page` made up."""
        return "#" not in self.address

    @property
    def stamp(self) -> str:
        """A digest of what the source says of the article: another stamp later means that the article was changed."""
        # Not the summary: many sources put counters there that change by the minute.
        return _digest((self.title, str(self.updated or ""), str(self.published or ""), self.body))


@dataclass(frozen=True, slots=True)
class Listing:
    """What one look at a source gave: its entries in its order, and further lists that it names.

    `pause` is the time in seconds that the source asks to be left alone for, 0 where it asks for nothing.
    `left_out` counts the items of a feed that have the address of another, or neither a link nor a guid or a text.
    """

    entries: tuple[Entry, ...]
    more: tuple[str, ...] = ()
    title: str | None = None
    pause: float = 0.0
    left_out: int = 0


def entry_address(link: str | None, base: str) -> str | None:
    """The canonical address of a link found in a document at `base`; None where it leads to no page."""
    if not link or not link.strip():
        return None
    try:
        return canonical_address(urljoin(base, link.strip()))
    except ValueError:
        return None


def address_without_page(base: str, *marks: str | None) -> str | None:
    """What an item without a link is known by: the site of its feed at `base`, and a digest of its `marks`.

    Not the feed's own address, which may hold a secret. No canonical address has a fragment, so none is the same.
    """
    site = entry_address("/", base)
    return site and f"{site}#{_digest(marks)}"


def _digest(said: Iterable[str | None]) -> str:
    return hashlib.sha256("\0".join(part or "" for part in said).encode("utf-8", "replace")).hexdigest()[:16]


def once(entries: Iterable[Entry], limit: int = MAX_ENTRIES) -> tuple[Entry, ...]:
    """The entries, each address once and the first of them kept, at most `limit`."""
    kept: dict[str, Entry] = {}
    for entry in entries:
        kept.setdefault(entry.address, entry)
        if len(kept) >= limit:
            break
    return tuple(kept.values())
