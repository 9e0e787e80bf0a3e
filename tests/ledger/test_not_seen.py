"""An earlier sighting that is taken back: the ledger answers as if it had never been noted, and loses no row."""

from collections.abc import Iterable
from pathlib import Path

import pytest

from mercato.errors import Misused
from mercato.ledger import Ledger, names, transfer
from mercato.model import Document, Stage
from tests.ledger.made import RULES_2, claim, day, document
from tests.ledger.test_seen_earlier import PAGE, UNDATED, june, readers, see, size, through_time

EDIT = document("Milan want Perin. Denied.", UNDATED.key, published=None)
OTHER = document(key="other", published=day("2025-06-11"))
RIGHT = [(UNDATED, 12), (OTHER, 13), (EDIT, 15), (PAGE, 16)]


def read_in(ledger: Ledger, sightings: Iterable[tuple[Document, int]]) -> list[object]:
    for text, seen in sightings:
        see(ledger, text, seen)
    return through_time(ledger)


@pytest.mark.parametrize("text", [PAGE, UNDATED, EDIT], ids=["dated", "undated", "an edit"])
def test_all_is_as_before_also_in_a_copy_and_it_can_be_noted_again(
    ledger: Ledger, place: Path | str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, text: Document
) -> None:
    monkeypatch.setattr(names, "_MUCH", 1)
    right, wrong = read_in(ledger, RIGHT), read_in(ledger, [(text, 10)])
    rows = size(ledger)
    assert wrong != right
    assert ledger.withdraw_sightings(june(10).date(), "Ada") == [text.id]
    assert through_time(ledger) == right
    assert [now - before for now, before in zip(size(ledger), rows, strict=True) if now != before] == [1]
    assert ledger.integrity_check() == []
    transfer.copy(place, tmp_path / "copy")
    with Ledger.open(tmp_path / "copy") as copied:
        assert through_time(copied) == right
    assert read_in(ledger, [(text, 10)]) == wrong


@pytest.mark.parametrize(
    ("before", "after"),
    [([(EDIT, 14), (EDIT, 10)], []), ([(EDIT, 10), (EDIT, 14)], []), ([(EDIT, 10)], [(EDIT, 14)])],
    ids=["a right one before", "a right one that was noted as a return", "a right one afterwards"],
)
def test_a_text_counts_from_its_next_sighting(
    ledger: Ledger, tmp_path: Path, before: list[tuple[Document, int]], after: list[tuple[Document, int]]
) -> None:
    read_in(ledger, [*RIGHT, *before])
    ledger.withdraw_sightings(june(10).date(), "Ada")
    with Ledger.open(tmp_path / "right.sqlite") as right:
        assert read_in(ledger, after) == read_in(right, [*RIGHT, (EDIT, 14)])


def test_only_that_of_the_text_and_the_day_goes_and_never_the_one_it_came_with(ledger: Ledger) -> None:
    read_in(ledger, [(PAGE, 16), (UNDATED, 16), (PAGE, 12), (UNDATED, 12), (OTHER, 12)])
    assert [ledger.withdraw_sightings(june(on).date(), "Ada") for on in (11, 13, 16)] == [[]] * 3
    assert ledger.withdraw_sightings(june(12).date(), "Ada", PAGE.id) == [PAGE.id]
    assert [ledger.withdraw_sightings(june(12).date(), "Ada") for _ in range(2)] == [[UNDATED.id], []]
    with pytest.raises(Misused, match="plain name"):
        ledger.withdraw_sightings(june(12).date(), "A\0")


def test_a_reading_and_an_amendment_that_came_meanwhile_stay(ledger: Ledger) -> None:
    see(ledger, UNDATED, 15)
    see(ledger, UNDATED, 10, RULES_2)
    ledger.amend(UNDATED, claim(UNDATED, reader=RULES_2), claim(UNDATED, stage=Stage.TALKS), "Ada")
    ledger.withdraw_sightings(june(10).date(), "Ada")
    assert readers(ledger, 12, 15) == ["", "2"]
    assert [one.seen_at for one in ledger.as_of(june(16)).claims()] == [june(15)]
    assert [one.claim.stage for one in ledger.claims(person="perin")] == [Stage.TALKS]
    assert ledger.integrity_check() == []
