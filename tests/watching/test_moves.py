"""A guid under a new link: an article that was corrected, or a feed that uses its guids again."""

import pytest

from tests.watching.world import FEED, Site, World, page, rss

A, B, C = (f"https://desk.example/football/{name}-1" for name in "abc")
TIMED, LATER, ROUND, NEXT_DAY = "2025-06-09T10:17Z", "2025-06-09T11:42Z", "2025-06-09T00:00Z", "2025-06-10T00:17Z"
OTHER = "Elsewhere a keeper has hurt his thumb in training and will miss the tour, so that a youngster gets his chance."


def publish(world: World, address: str, date: str, words: str = "", *beside: str, own: str = "") -> None:
    feed = rss(*((one, f"Perin {words}", date) for one in (address, *beside)))
    world.sites[FEED] = Site(feed.replace(b"<item>", b'<item><guid isPermaLink="false">7</guid>'))
    world.sites[address] = Site(page("Perin to Milan", words, own))
    world.run(seconds=3 * 3600)


@pytest.mark.parametrize(
    ("first", "address", "second", "words", "is_one"),
    [
        (TIMED, B, TIMED, OTHER, True),
        (TIMED, B, LATER, "On loan.", True),
        ("", B, "", "On loan.", True),
        (TIMED, B, LATER, OTHER, False),
        (ROUND, B, ROUND, OTHER, False),
        ("", B, "", OTHER, False),
        (TIMED, B, NEXT_DAY, "On loan.", False),
        (TIMED, "https://other.example/football/b-1", TIMED, "On loan.", False),
    ],
)
def test_time_or_wording_tells_a_version(first: str, address: str, second: str, words: str, is_one: bool) -> None:
    publish(world := World(), A, first)
    publish(world, address, second, words)
    assert [(one.key, one.address) for one in world.documents] == [(A, A), (A if is_one else address, address)]


def test_two_that_are_listed_together_are_two() -> None:
    publish(world := World(), A, TIMED)
    publish(world, B, TIMED, "", A)
    assert [one.key for one in world.documents] == [A, B]


@pytest.mark.parametrize("own", ["", "-own"])
def test_an_article_stays_one_through_edits_further_moves_and_the_way_back(own: str) -> None:
    world = World()
    for number, address in enumerate((A, B, B, C, A)):
        publish(world, address, TIMED, f"He costs {number} million.", own=address + own)
    assert [one.key for one in world.documents] == [A + own] * 5


@pytest.mark.parametrize("dates", [(TIMED, LATER), ("", "")])
def test_announcements_after_one_pattern_are_two(dates: tuple[str, str]) -> None:
    world = World()
    for address, date, name in zip((A, B), dates, ("Tom Ashby", "Leo Marsh"), strict=True):
        publish(world, address, date, f"{name} has left on loan. Everyone at the club wishes him well.")
    assert [one.key for one in world.documents] == [A, B]
