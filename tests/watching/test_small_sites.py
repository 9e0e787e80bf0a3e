"""Blogs and small sites as they are: notices in an article's place, sitemaps of tags, short posts, outages."""

from __future__ import annotations

from pathlib import Path

import pytest

from mercato.sources.fetch import Known
from tests.watching.test_odd_sites import LEAD, TITLE, A
from tests.watching.world import FEED, Site, World, page, rss


@pytest.fixture
def world(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> World:
    """A site with one article; commands ask it too."""
    made = World()
    made.sites = {FEED: Site(rss((A, TITLE))), A: Site(page(TITLE))}
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setattr("mercato.sources.fetch._follow", lambda _, address, __: made.fetch(address, Known()))
    return made


def test_a_short_post_has_its_headline_once(world: World) -> None:
    post = f'<article><h1>{TITLE}</h1><div class="entry-content"><p>{LEAD}</p><p>More is to follow.</p></div></article>'
    world.sites[A] = Site(f"<html><title>{TITLE}</title><body><main>{post}</main></body></html>".encode())
    world.run(once=True)
    assert world.documents[0].text.split("\n\n") == [TITLE, LEAD, "More is to follow."]
