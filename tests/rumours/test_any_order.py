"""Who said it first does not depend on the order in which texts are read in."""

import random
from pathlib import Path

import pytest

from mercato.ledger import Ledger
from mercato.register import Register
from mercato.rumours.retractions import all_changes
from tests.rumours.made import at, book, tables
from tests.rumours.pages import WANTED, sees

POSTS = "Nothing has happened yet. " * 50
OTHER = "Chelsea want Jacob Ramsey."
Sighting = tuple[str, str, str | None, tuple[str, ...]]
"""When, which page, its date, and its lines."""
STORIES: dict[str, list[Sighting]] = {
    "without dates": [
        ("07-01T08", "as.com/a", None, (WANTED,)),
        ("07-02T08", "bild.de/a", None, ("So we hear.", WANTED)),
        ("07-04T08", "bild.de/a", None, ("So we hear.", WANTED)),
        ("07-05T08", "as.com/a", None, (WANTED,)),
    ],
    "a blog that grows and drops a post": [
        ("07-01T07", "as.com/a", "2025-07-01T06:00Z", (POSTS, OTHER)),
        ("07-02T07", "as.com/a", "2025-07-01T06:00Z", (POSTS, OTHER)),
        ("07-02T09", "as.com/a", "2025-07-01T06:00Z", (POSTS, OTHER, WANTED)),
        ("07-03T09", "bild.de/a", "2025-07-03T08:00Z", ("So we hear.", WANTED)),
        ("07-04T07", "as.com/a", "2025-07-01T06:00Z", (POSTS, OTHER, WANTED)),
        ("07-04T09", "as.com/a", "2025-07-01T06:00Z", (POSTS, WANTED)),
        ("07-05T09", "as.com/a", "2025-07-01T06:00Z", (POSTS, WANTED)),
    ],
    "across a deadline": [
        ("07-01T08", "as.com/a", None, (WANTED,)),
        ("07-03T08", "as.com/a", None, (WANTED, "It rained.")),
        ("10-01T08", "as.com/a", None, (WANTED, "It rained.")),
        ("10-02T08", "bild.de/a", None, (OTHER,)),
        ("07-02T08", "bild.de/a", None, (OTHER,)),
    ],
}


def read_in(ledger: Ledger, register: Register, order: list[Sighting]) -> list[object]:
    """Rumours and changes, now and as of each day, where the tables were brought up to date after each text."""
    for seen, page, date, lines in order:
        sees(ledger, seen, *lines, page=page, date=date)
        book(ledger, register).update()
    books = [book(ledger, register, day) for day in (None, *(f"2025-07-0{day}T12:00" for day in range(1, 6)))]
    return [(one.rumours(), all_changes(one, at("2025-06-01"))) for one in books]


@pytest.mark.parametrize("story", STORIES)
def test_shuffled_sightings_give_the_same_rumours(tmp_path: Path, register: Register, story: str) -> None:
    with Ledger.open(tmp_path / "in order.sqlite") as ledger:
        expected = read_in(ledger, register, sorted(STORIES[story]))
    for seed in range(12):
        order = random.Random(seed).sample(STORIES[story], len(STORIES[story]))
        with Ledger.open(tmp_path / f"{seed}.sqlite") as ledger:
            assert read_in(ledger, register, order) == expected, [seen for seen, *_ in order]


@pytest.mark.parametrize("story", STORIES)
def test_newest_first_the_tables_are_those_of_a_rebuild(ledger: Ledger, register: Register, story: str) -> None:
    read_in(ledger, register, sorted(STORIES[story], reverse=True))
    step_by_step = tables(ledger)
    book(ledger, register)._store.rebuild()
    assert tables(ledger) == step_by_step


def test_an_archive_gives_a_text_without_a_date_its_first_place(ledger: Ledger, register: Register) -> None:
    archive, *live = STORIES["without dates"]
    for order, outlets in ((live, ["bild.de", "as.com"]), ([archive], ["as.com", "bild.de"])):
        read_in(ledger, register, order)
        (rumour,) = book(ledger, register).rumours()
        assert [report.address for report in rumour.reports] == [f"https://{outlet}/a" for outlet in outlets]


@pytest.mark.parametrize("story", STORIES)
def test_a_sighting_that_is_taken_back_leaves_no_trace(ledger: Ledger, register: Register, story: str) -> None:
    right, rows = read_in(ledger, register, sorted(STORIES[story])), tables(ledger)
    for _, *text in STORIES[story]:
        assert read_in(ledger, register, [("01-10T08", *text)]) != right
        ledger.withdraw_sightings(at("2025-01-10").date(), "Ada")
        assert read_in(ledger, register, []) == right
        assert tables(ledger) | {"rumour_state": None} == rows | {"rumour_state": None}
