"""Going back to an earlier reading: it counts from then on, the past stays, and nothing goes back unasked."""

from pathlib import Path

import pytest

from mercato.interfaces.health import examine
from mercato.ledger import Appended, Ledger
from mercato.model import ReaderVersion
from tests.ledger.made import RULES_1, at, claim, document

MODEL = ReaderVersion("model", "1")
TEXT = document()
FOUND = {RULES_1: [claim(TEXT)], MODEL: [claim(TEXT, "Mike Maignan", reader=MODEL)]}
NOTHING, CHANGED = Appended(False, 0, 1), Appended(False, 0, 1, reading_changed=True)


def read(ledger: Ledger, reader: ReaderVersion, day: int, go_back: bool = True) -> Appended:
    return ledger.append(TEXT, FOUND[reader], at(f"2025-06-{day}T00:00"), go_back=go_back)


def readers(ledger: Ledger, *days: int) -> list[ReaderVersion]:
    """Whose claims count at noon of some days, and now."""
    views = [*(ledger.as_of(at(f"2025-06-{day}T12:00")) for day in days), ledger]
    return [stored.claim.reader for view in views for stored in view.claims()]


def choices(ledger: Ledger) -> object:
    return ledger.database.value("SELECT count(*) FROM choice")


@pytest.fixture
def twice(ledger: Ledger) -> Ledger:
    """Read by the rules on the 11th, and by the model on the 12th."""
    read(ledger, RULES_1, 11)
    read(ledger, MODEL, 12)
    return ledger


def test_an_earlier_reading_counts_again_from_the_moment_of_going_back(twice: Ledger) -> None:
    before = twice.counts()
    assert read(twice, RULES_1, 13) == CHANGED
    assert readers(twice, 11, 12, 13) == [RULES_1, MODEL, RULES_1, RULES_1]
    assert [c.claim for c in twice.claims(person="perin", limit=5)] == FOUND[RULES_1]
    assert [c.claim for c in twice.claims_of(TEXT.id)] == FOUND[RULES_1]
    assert twice.claims(person="maignan") == []
    assert read(twice, MODEL, 14) == CHANGED
    assert readers(twice, 13, 14) == [RULES_1, MODEL, MODEL]
    assert twice.counts() == before
    assert twice.integrity_check() == []


def test_going_back_twice_adds_nothing(twice: Ledger) -> None:
    assert [read(twice, RULES_1, day) for day in (13, 13, 14)] == [CHANGED, NOTHING, NOTHING]
    assert choices(twice) == 3


def test_a_reading_that_found_nothing_can_be_gone_back_to(ledger: Ledger) -> None:
    ledger.append(TEXT, [], reader=RULES_1)
    ledger.append(TEXT, FOUND[MODEL])
    assert ledger.append(TEXT, []) == NOTHING  # names no reader
    assert ledger.append(TEXT, [], reader=RULES_1) == CHANGED
    assert ledger.claims() == []


def test_who_does_not_ask_to_go_back_changes_nothing(twice: Ledger) -> None:
    assert read(twice, RULES_1, 13, go_back=False) == NOTHING
    assert readers(twice) == [MODEL]


def test_two_readings_given_together_again_add_nothing(ledger: Ledger) -> None:
    both = [*FOUND[RULES_1], *FOUND[MODEL]]
    ledger.append(TEXT, both)
    assert ledger.append(TEXT, both) == NOTHING
    assert choices(ledger) == 2


def test_going_back_as_of_a_past_day_mends_the_past_also_after_today_was_mended(twice: Ledger) -> None:
    read(twice, RULES_1, 14)
    assert [read(twice, RULES_1, 11), read(twice, RULES_1, 11)] == [CHANGED, NOTHING]
    assert readers(twice, 11, 12, 13) == [RULES_1] * 4


def test_a_reading_does_not_count_from_before_it_was_made(twice: Ledger) -> None:
    read(twice, RULES_1, 13)
    assert [read(twice, MODEL, 11), read(twice, MODEL, 11)] == [CHANGED, NOTHING]
    assert readers(twice, 11, 12, 13) == [RULES_1, MODEL, MODEL, MODEL]


def test_an_id_that_two_readings_share_leads_to_the_one_that_counts(ledger: Ledger) -> None:
    for day, reader in enumerate((RULES_1, MODEL, RULES_1), start=11):
        ledger.append(TEXT, [claim(TEXT, id="same", reader=reader)], at(f"2025-06-{day}T00:00"))
    assert ledger.claim("same")[0].claim.reader == RULES_1
    assert ledger.as_of(at("2025-06-12T12:00")).claim("same")[0].claim.reader == MODEL


@pytest.mark.parametrize("reader", [RULES_1, MODEL, None], ids=["read again", "by another reader", "adopted"])
def test_the_check_finds_a_reading_that_was_never_chosen(ledger: Ledger, reader: ReaderVersion | None) -> None:
    """As an older mercato leaves it, which went on writing after the upgrade."""
    ledger.append(TEXT, [])
    ledger.database.execute(
        "INSERT INTO reading (document_id, reader_name, reader_version, claims, seen_at, recorded_at) "
        "SELECT id, 'rules', '1', 0, seen_at, recorded_at FROM document"
    )
    (problem,) = ledger.integrity_check()
    assert problem.startswith("reading 1 has no moment from which it counts")
    ledger.append(TEXT, [], reader=reader)
    assert ledger.adopt_readings() == (reader is None)
    assert ledger.integrity_check() == []


@pytest.mark.parametrize(("key", "seen"), [("other", "2026"), (TEXT.key, "2024")])
def test_the_check_finds_a_choice_of_what_was_not_there(twice: Ledger, key: str, seen: str) -> None:
    twice.append(document(key=key), [])
    sql = "INSERT INTO choice (document_id, reading, seen_at, recorded_at) VALUES (?, 1, ?, 'now')"
    twice.database.execute(sql, (document(key=key).id, seen))
    assert twice.integrity_check() == ["choice 3 is of a reading that its text did not have then"]


def test_the_doctor_advises_no_restore_where_an_upgrade_loses_nothing(tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        ledger.append_batch([(document(key=key), []) for key in "abcdefg"])
        ledger.database.execute(
            "INSERT INTO reading (document_id, reader_name, reader_version, claims, seen_at, recorded_at) "
            "SELECT id, 'rules', '1', 0, seen_at, recorded_at FROM document"
        )
    (advice,) = {one.advice for one in examine(tmp_path / "ledger.sqlite") if one.name == "integrity"}
    assert "ledger upgrade" in advice
