"""Stories in several languages are told no worse than they were; `benchmarks/bench_stories.py` has the figures."""

from pathlib import Path

import pytest

from mercato.extraction import RuleReader
from mercato.register import Register
from tests.rumours.stories import STORIES, judged, stories

FLOORS = {
    "rumours found": 0.96, "rumours true, of several texts": 0.97, "texts joined, of two languages": 0.88,
    "rumours true, of one text": 0.65, "club left": 0.96,
    "stage": 0.91, "status": 0.95, "fee or none": 0.95, "number of origins": 0.85, "first to report": 0.93,
}  # fmt: skip


@pytest.mark.parametrize("folder", sorted({path.parent for path in STORIES.rglob("*.yaml")}), ids=lambda f: f.name)
def test_every_key_is_of_its_storys_texts(folder: Path) -> None:
    for story in stories(folder):
        ids = [text.id for text in story.texts]
        assert len(ids) == len(set(ids)), story.id
        assert all(key.texts and set(key.texts) <= set(ids) for key in story.rumours), story.id
        assert all(document.published for document in story.documents()), story.id


@pytest.mark.long
def test_the_stories_are_told_as_their_keys_have_them(register: Register) -> None:
    shares = judged(STORIES, RuleReader(register), register).shares()
    assert {question: shares[question] for question, floor in FLOORS.items() if shares[question] < floor} == {}


def test_what_clubs_tell_themselves_is_found(register: Register) -> None:
    assert judged(STORIES / "clubs", RuleReader(register), register).shares()["rumours found"] >= 0.87
