"""The readers of lists and tables, each with a small input that it reads well."""

import json
import tempfile
from collections.abc import Callable
from pathlib import Path

from mercato.forecasting.moves import read_moves
from mercato.register.imports import import_file
from mercato.register.store import RegisterStore
from mercato.register.wikidata import person_rows
from mercato.rumours.rates import parse_daily
from mercato.sources.discovery import feeds_named_in
from mercato.sources.entries import SourceKind
from mercato.sources.listing import read_listing
from mercato.sources.opml import sources_in_opml
from mercato.sources.robots import read_robots
from mercato.sources.watchlist import Source

Read = Callable[[bytes], object]
SITE = "https://news.example/"
LINK = f"{SITE}milan-want-a-new-goalkeeper"
TITLE = "Milan want a new goalkeeper"
AT = "2025-06-09T10:00:00+02:00"


def _listing(kind: SourceKind) -> Read:
    return lambda data: read_listing(Source(SITE, kind=kind), SITE, data, 100_000).entries


def _of_file(read: Callable[[Path], object]) -> Read:
    def from_bytes(data: bytes) -> object:
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "list.csv"
            path.write_bytes(data)
            return read(path)

    return from_bytes


def _imported(path: Path) -> object:
    with RegisterStore(path.with_name("register.sqlite")) as store:
        return import_file(path, store)


def _said(value: object) -> list[dict[str, object]]:
    return [{"rank": "normal", "mainsnak": {"datavalue": {"value": value}}}]


_ENTITY = {
    "id": "Q1",
    "labels": {"en": {"value": "Ada Rossi"}},
    "claims": {"P569": _said({"time": "+1992-11-10T00:00:00Z", "precision": 11}), "P54": _said({"id": "Q1422"})},
}
_TEXTS: dict[str, tuple[Read, str]] = {
    "feed": (
        _listing(SourceKind.FEED),
        f'<?xml version="1.0" encoding="utf-8"?><rss version="2.0"><channel><item><title>{TITLE} &#8217;</title>'
        f"<link>{LINK}</link><pubDate>Mon, 09 Jun 2025 10:00:00 +0200</pubDate></item></channel></rss>",
    ),
    "sitemap": (_listing(SourceKind.SITEMAP), f"<urlset><url><loc>{LINK}</loc><lastmod>{AT}</lastmod></url></urlset>"),
    "section page": (_listing(SourceKind.PAGE), f'<html><base href="{SITE}"><a href="{LINK}">{TITLE}</a></html>'),
    "news in json": (
        _listing(SourceKind.JSON),
        json.dumps({"items": [{"url": LINK, "title": TITLE, "date_published": AT}]}),
    ),
    "feeds of a page": (
        lambda data: feeds_named_in(data, SITE),
        f'<html><meta charset="utf-8"><link rel="alternate" type="application/rss+xml" href="{SITE}rss"></html>',
    ),
    "opml": (
        lambda data: sources_in_opml(data, "x.opml"),
        f'<opml><body><outline text="News" language="en" xmlUrl="{SITE}rss"/></body></opml>',
    ),
    "robots": (
        lambda data: read_robots(data).sitemaps,
        f"User-agent: *\nDisallow: /a*b$\nCrawl-delay: 2\nRequest-rate: 1/5s\nSitemap: {SITE}map.xml\n",
    ),
    "wikidata": (lambda data: list(person_rows([data])), json.dumps({"entities": {"Q1": _ENTITY}})),
    "rates": (
        lambda data: parse_daily(data, "x.csv"),
        "Date,USD,GBP,\n2025-06-09,1.141,0.842,\n2025-06-06,1.14,N/A,\n",
    ),
    "moves": (_of_file(read_moves), "player,age,from,to,date,fee_eur\nAda Rossi,24,Roma,Arsenal,2025-07-01,3000000\n"),
    "people": (_of_file(_imported), "name,date_of_birth,nationality,position\nAda Rossi,1992-11-10,Italy,goalkeeper\n"),
}
LISTS = {name: (read, text.encode()) for name, (read, text) in _TEXTS.items()}
