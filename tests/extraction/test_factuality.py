"""Words around a wording that take it back. The cases are in `factuality.csv`."""

import csv
from pathlib import Path

import pytest

from mercato.errors import DataFileError
from mercato.extraction.grammar import word_tables
from mercato.extraction.learned.inputs import factuality
from tests.extraction.reading import steps
from tests.extraction.test_wordings import DAY, entries, in_short

with (Path(__file__).parent / "factuality.csv").open(encoding="utf-8") as file:
    CASES = list(csv.DictReader(file))


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case['language']}-{case['why']}")
def test_what_is_not_the_news_leaves_the_news_as_it_is(case: dict[str, str]) -> None:
    assert "; ".join(map(in_short, steps(case["text"], DAY, case["language"]))) == case["claims"]


@pytest.mark.parametrize(
    ("entry", "text"),
    [
        ("chosen", "Leeds wanted Tom Harkin last summer but he chose Hull."),
        ("signed", "Leeds wanted Tom Harkin. He said no last year and has now put pen to paper."),
        ("given_up", "Tom Harkin, who was injured last season, has failed a medical at Leeds."),
    ],
    ids=["no other news", "back to now", "in passing"],
)
def test_a_past_time_of_something_else_takes_nothing_back(entry: str, text: str) -> None:
    assert entry in entries(text)


def test_a_year_in_an_aside_does_not_date_a_loan_back() -> None:
    claims = steps("Chelsea have signed Tom Harkin, who made his debut in 2023, from Hull and loaned him back.", DAY)
    assert "move from Chelsea to Hull City done loan" in map(in_short, claims)


def test_talks_over_a_sale_are_with_the_seller_where_the_register_has_him_there() -> None:
    (claim,) = steps("Roma have agreed a fee with Juventus for the sale of Mattia Perin.", DAY)
    assert in_short(claim).startswith("move from Juventus to Roma")


def test_an_unknown_entry_is_named_with_its_file(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(word_tables, "load_table", lambda *_, **__: {"past": []})
    with pytest.raises(DataFileError, match=r"xx/factuality\.yaml.*'past'.*bygone"):
        factuality.cues_of("xx")
