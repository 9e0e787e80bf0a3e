"""Where the declarations in a page's head differ, or only look like one: whose word counts."""

from __future__ import annotations

import json

import pytest

from mercato.model import Document
from mercato.sources import Declared
from mercato.sources.html import document_from_html
from tests.sources.test_blocks import PROSE

ADDRESS = "https://desk.example/football/perin-to-milan"
NAMED = '<meta property="og:site_name" content="The Desk">'


def read(head: str, address: str | None = ADDRESS) -> Document:
    page = f"<html><head>{head}</head><body><article><h1>Milan want Perin</h1><p>{PROSE}</p></article></body></html>"
    return document_from_html(page.encode(), key=address or "/saved.html", declared=Declared(address=address))


def linked(kind: str = "NewsArticle", around: str = "{}", **fields: object) -> str:
    node = json.dumps({"@context": "https://schema.org", "@type": kind, **fields})
    return f'<script type="application/ld+json">{around.format(node)}</script>'


@pytest.mark.parametrize(
    ("head", "outlet"),
    [
        (NAMED + linked(publisher={"@type": "Organization", "name": "Many Papers Holding"}), "The Desk"),
        (linked(publisher={"@type": "Organization", "name": "Pen &amp; Ball"}), "Pen & Ball"),
        (linked(publisher={"@id": "#us"}) + linked("Organization", name="The Desk", **{"@id": "#us"}), "The Desk"),
        (linked("WebSite", name="The Desk"), "The Desk"),
        (linked("WebPage", name="Milan want Perin"), "desk.example"),
        ('<meta property="article:publisher" content="https://www.facebook.com/desk">', "desk.example"),
        ('<meta name="copyright" content="2025, all rights reserved">', "desk.example"),
        ("<title>Milan bid 2.5m for Perin - report</title>", "desk.example"),
    ],
)
def test_the_outlet_is_what_the_site_calls_itself(head: str, outlet: str) -> None:
    assert read(head).outlet == outlet
