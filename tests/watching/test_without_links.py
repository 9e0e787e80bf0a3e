"""Items of a feed that have no link are read from the feed itself."""

import pytest

from tests.watching.world import FEED, Site, World, page

NEWS = "Roma have bid for Nico Varenga of Lazio, who has a year left on his contract and would like to go."
OTHER = "Everton want to sign Tobias Hollbeck."
HOUR = 3600.0


def item(guid: str, title: str, text: str) -> str:
    return f"<item>{guid}<title>{title}</title><description><![CDATA[{text}]]></description></item>"


def watch(world: World, *items: str) -> list[str]:
    """The last line of each text that has been read after some hours of a feed with these items."""
    world.sites[FEED] = Site(f'<rss version="2.0"><channel>{"".join(items)}</channel></rss>'.encode())
    world.run(seconds=8 * HOUR)
    return [document.text.rpartition("\n")[2] for document in world.documents]


@pytest.mark.parametrize(
    "guid", ["", "<guid>{}</guid>", '<guid isPermaLink="false">n{}</guid>', "<guid>tag:desk.example,2025:{}</guid>"]
)
def test_each_is_a_text_of_its_own_and_no_page_is_asked_for(guid: str) -> None:
    world = World()
    texts = watch(world, item(guid.format(1), "Latest", NEWS), item(guid.format(2), "Latest", f"<p>{OTHER}</p>"))
    assert sorted(texts) == [OTHER, NEWS]
    assert len({document.key for document in world.documents}) == 2
    assert {address for _, address, _ in world.asked} == {FEED, "https://desk.example/robots.txt"}


@pytest.mark.parametrize(
    ("title", "text", "texts"),
    [("Roma bid", "Roma have not bid.", 1), ("Roma bid again", NEWS, 1), ("Everton keen", OTHER, 2)],
)
def test_a_changed_item_is_a_version_and_a_guid_used_again_is_none(title: str, text: str, texts: int) -> None:
    world = World()
    watch(world, item("<guid>7</guid>", "Roma bid", NEWS))
    assert watch(world, item("<guid>7</guid>", title, text)) == [NEWS, text]
    assert len({document.key for document in world.documents}) == texts


@pytest.mark.parametrize("guid", ["https://desk.example/perin", "/perin"])
def test_a_guid_that_is_an_address_leads_to_the_page(guid: str) -> None:
    world = World()
    world.sites["https://desk.example/perin"] = Site(page("Perin to Milan"))
    watch(world, item(f"<guid>{guid}</guid>", "Perin to Milan", OTHER))
    assert [document.key for document in world.documents] == ["https://desk.example/perin"]
