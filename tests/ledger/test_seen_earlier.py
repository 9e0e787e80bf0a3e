"""A known text with an earlier moment of seeing: it counts from then, as if it had come first."""

import random
from datetime import UTC, date, datetime, timedelta
from itertools import permutations
from pathlib import Path

import pytest

from mercato.ledger import Appended, Ledger, LedgerView, names, transfer
from mercato.ledger.search import claims_on, name_numbers
from mercato.model import Document, ReaderVersion, Stage
from tests.ledger.made import RULES_1, RULES_2, at, claim, day, document
from tests.ledger.older import make_old

PAGE, UNDATED = document(), document(key="undated", published=None)
NOTHING, EARLIER = Appended(False, 0, 1), Appended(False, 0, 1, seen_earlier=True)
RULES_3 = ReaderVersion("rules", "3")


def june(day: float) -> datetime:
    return at("2025-05-31") + timedelta(days=day)


def see(ledger: Ledger, text: Document, day: int, reader: ReaderVersion = RULES_1, go_back: bool = False) -> Appended:
    return ledger.append(text, [claim(text, reader=reader)], june(day), go_back=go_back)


def readers(ledger: Ledger, *days: int, **asked: str) -> list[str]:
    """The versions whose claims count at noon of some days."""
    return ["".join(one.claim.reader.version for one in ledger.as_of(june(day + 0.5)).claims(**asked)) for day in days]


def size(ledger: Ledger) -> list[object]:
    tables = (*transfer.TABLES, "name_document", "redating")
    return [ledger.database.value(f"SELECT count(*) FROM {table}") for table in tables]


def answers(view: LedgerView) -> list[object]:
    """By each way that a list is found; without the version and the moment of writing, which tell the order."""
    ways: list[dict[str, object]] = [
        {}, {"limit": 2}, {"person": "perin"}, {"person": "perin", "club": "milan", "limit": 2},
        {"versions": "all", "reader": "all"}, {"since": date(2025, 6, 12)}, {"until": date(2025, 6, 11)},
        {"since": date(2025, 6, 11), "until": date(2025, 6, 12), "limit": 9},
        {"outlet": "juvefc", "dated_by": june(12)},
    ]  # fmt: skip
    lists = [[(c.claim, c.seen_at, c.source.seen_at, c.source.is_edit) for c in view.claims(**way)] for way in ways]
    return [*lists, view.counts(), {one.document.id: one.seen_at for one in view.documents()}]


def through_time(ledger: Ledger) -> list[object]:
    return [answers(view) for view in (ledger, *(ledger.as_of(june(day + 0.5)) for day in range(9, 17)))]


def test_the_earlier_sighting_is_noted_once_and_a_later_one_never(ledger: Ledger) -> None:
    see(ledger, PAGE, 20)
    assert see(ledger, PAGE, 12) == EARLIER
    before = size(ledger)
    assert [see(ledger, PAGE, day, go_back=True) for day in (12, 15, 20, 25)] == [NOTHING] * 4
    assert size(ledger) == before
    assert readers(ledger, 11, 12, 20) == ["", "1", "1"]
    assert ledger.as_of(june(13)).claim(claim(PAGE).id)[1].seen_at == june(12)
    assert ledger.integrity_check() == []


def test_a_writer_whose_clock_is_behind_has_seen_nothing_earlier(ledger: Ledger) -> None:
    ledger.append(PAGE, [], datetime.now(UTC) + timedelta(minutes=1))
    assert ledger.append(PAGE, []) == NOTHING


def test_every_order_gives_the_same_answers_as_of_every_day(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(names, "_MUCH", 1)  # so that names are followed by stretches of time
    edit = document("Milan want Perin. Denied.", UNDATED.key, published=None)
    other = document(key="other", published=day("2025-06-11"))
    sightings = [(UNDATED, 10), (edit, 13), (edit, 14), (other, 12), (other, 16)]
    expected = None
    for number, order in enumerate(list(permutations(sightings))[::3]):
        with Ledger.open(tmp_path / f"{number}.sqlite") as ledger:
            for text, seen in order:
                see(ledger, text, seen)
            expected = expected or through_time(ledger)
            assert through_time(ledger) == expected, [seen for _, seen in order]


def test_a_sighting_that_was_not_noted_is_missed_until_it_is_read_again(ledger: Ledger) -> None:
    """The one way in which the order still matters."""
    edit = document("Milan want Perin. Denied.")
    for text, seen in ((PAGE, 10), (PAGE, 14), (edit, 12)):
        see(ledger, text, seen)
    assert [one.source.id for one in ledger.claims()] == [edit.id]
    assert see(ledger, PAGE, 14).went_back
    assert [one.source.id for one in ledger.claims()] == [PAGE.id]


def test_a_text_without_a_date_has_one_place_in_lists_also_in_a_copy(
    ledger: Ledger, place: Path | str, tmp_path: Path
) -> None:
    texts = [document(key=str(number), published=None) for number in range(3)]
    with Ledger.open(tmp_path / "in order.sqlite") as in_order:
        for number, text in enumerate(texts):
            see(in_order, text, 10 + number)
        expected = through_time(in_order)
    for number, seen in ((1, 11), (2, 15), (0, 16), (0, 14), (2, 12), (0, 10)):
        see(ledger, texts[number], seen)
    assert through_time(ledger) == expected
    (perin,) = name_numbers(ledger.database, names.NameRole.PERSON, ["mattia perin"]).values()
    assert claims_on(ledger.database, perin, None, 9) == [2, 1, 3]
    for make in (transfer.copy, transfer.backup):
        make(place, tmp_path / make.__name__)
        with Ledger.open(tmp_path / make.__name__) as copied:
            assert through_time(copied) == expected


def test_long_lists_have_each_text_once_in_its_place(ledger: Ledger) -> None:
    texts = [document(key=str(number), published=None) for number in range(120)]
    ledger.append_batch([(text, [claim(text)]) for text in texts], june(20))
    ledger.append_batch([(text, [claim(text)]) for text in texts[1::2]], june(10))
    expected = [text.key for text in (*texts[1::2], *texts[::2])][::-1]
    for asked in ({}, {"limit": 200}, {"person": "perin", "limit": 200}):
        assert [one.source.key for one in ledger.claims(**asked)] == expected


@pytest.mark.parametrize("reader", [RULES_1, RULES_2])
def test_the_first_reading_counts_earlier_and_the_later_ones_as_they_did(ledger: Ledger, reader: ReaderVersion) -> None:
    for by, seen in ((RULES_1, 20), (RULES_2, 22), (RULES_1, 24), (RULES_3, 26)):
        see(ledger, PAGE, seen, by, go_back=True)
    assert [see(ledger, PAGE, seen, reader) for seen in (15, 12)] == [EARLIER] * 2
    assert readers(ledger, 11, 12, 20, 22, 24, 26) == ["", "1", "1", "2", "1", "3"]
    assert readers(ledger, 12, 22, reader="all") == ["1", "21"]
    assert ledger.integrity_check() == []


@pytest.mark.parametrize(("reader", "expected"), [(RULES_1, "111"), (RULES_2, "112"), (RULES_3, "333")])
def test_who_goes_back_or_reads_anew_does_so_as_ever(ledger: Ledger, reader: ReaderVersion, expected: str) -> None:
    see(ledger, PAGE, 20)
    see(ledger, PAGE, 22, RULES_2)
    assert see(ledger, PAGE, 12, reader, go_back=True).seen_earlier
    assert readers(ledger, 12, 20, 22) == list(expected)


def test_a_text_that_was_not_read_at_first_has_no_claims_for_the_time_before(ledger: Ledger) -> None:
    ledger.append(PAGE, [], june(20))
    see(ledger, PAGE, 22)
    assert see(ledger, PAGE, 12) == EARLIER
    assert readers(ledger, 12, 20, 22) == ["", "", "1"]


def test_an_amendment_holds_and_stays_out_of_the_past(ledger: Ledger) -> None:
    see(ledger, PAGE, 20)
    ledger.amend(PAGE, claim(PAGE), claim(PAGE, stage=Stage.TALKS), "Ada")
    ledger.append(PAGE, [claim(PAGE, reader=RULES_2)])
    see(ledger, PAGE, 12)
    assert [one.claim.stage for one in ledger.claims()] == [Stage.TALKS]
    assert [one.claim for one in ledger.as_of(june(13)).claims()] == [claim(PAGE)]
    ledger.withdraw_amendment(1, "Ben")
    assert [one.claim for one in ledger.claims()] == [claim(PAGE, reader=RULES_2)]


def test_whatever_came_before_no_reading_changes_from_the_former_first_sight_on(ledger: Ledger) -> None:
    chance = random.Random(1)
    for key in range(15):
        text = document(key=str(key), published=None)
        for _ in range(6):
            see(
                ledger,
                text,
                chance.randrange(10, 18),
                chance.choice([RULES_1, RULES_2, RULES_3]),
                chance.random() < 0.5,
            )
        first = ledger.document(text.id).seen_at
        views = [ledger.as_of(first + timedelta(days=days)) for days in range(9)]
        before = [[one.claim for one in view.claims_of(text.id)] for view in views]
        ledger.append(text, [], june(5))
        assert [[one.claim for one in view.claims_of(text.id)] for view in views] == before
        assert [one.claim for one in ledger.as_of(june(5)).claims_of(text.id)] == before[0] != []
    assert ledger.integrity_check() == []


def test_an_upgrade_follows_the_earlier_sightings_that_were_noted(place: Path | str) -> None:
    """They were where the article had had another text before."""
    noted = (
        "INSERT INTO \"sighting\" SELECT 4, key, id, '2025-06-03T00:00:00.000000Z', recorded_at "
        "FROM document WHERE number = 2"
    )
    make_old(place, 5, noted)
    with Ledger.open(place) as ledger:
        assert [(c.source.version, c.source.seen_at) for c in ledger.as_of(june(3.5)).claims()] == [(2, june(3))]
        assert ledger.integrity_check() == []
