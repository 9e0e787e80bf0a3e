"""Alerts when things go wrong around them: a busy ledger, a receiver that is away, a stop, reports out of turn."""

import signal
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from mercato.errors import LedgerBusy
from mercato.interfaces.alerts.outbox import Delivery, Outbox
from mercato.interfaces.alerts.round import send_due, take_in
from mercato.interfaces.alerts.rules import load_rules
from mercato.interfaces.alerts.sending import send
from mercato.interfaces.cli.main import main
from mercato.interfaces.opening import book_of, outbox_path
from mercato.rumours.book import RumourBook
from mercato.rumours.store import RumourStore
from mercato.settings import alerts_path
from mercato.sources.post import MaybeDelivered, NotDelivered
from tests.interfaces.test_alerts import LONG_AGO, NOW, alert, boxed, delivery
from tests.interfaces.test_alerts_over_time import BID, REMOVED, Fan


@pytest.fixture
def fan(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Fan:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    return Fan(tmp_path, capsys)


def test_what_could_not_be_joined_for_hours_is_told_afterwards(fan: Fan, monkeypatch: pytest.MonkeyPatch) -> None:
    fan.wants("--club", "Arsenal")
    fan.reads("Everton are interested in Leeds United winger Tobias Quarrington.", page="other")
    assert fan.told() == []
    fan.reads(BID)
    monkeypatch.setattr(RumourBook, "now", datetime.now(UTC) + timedelta(hours=3))
    with patch.object(RumourStore, "_update", side_effect=LedgerBusy("An import is writing.")):
        assert fan.told() == []
    with book_of(None) as book, Outbox(outbox_path()) as box:
        assert take_in(book, load_rules(alerts_path()), box) == 1


def rounds(
    found_at: list[int], refuses: Callable[[int, int], bool], wait: float | None = None
) -> list[tuple[int, int]]:
    """Three hours of a round each minute, with alerts found in some: which arrived, and in which minute."""
    box, arrived, minute = Outbox(None), [], 0

    def way(one: Delivery) -> None:
        if refuses(one.body["n"], minute):
            raise NotDelivered("is down", wait)
        arrived.append((one.body["n"], minute))

    for minute in range(180):
        now = NOW + timedelta(minutes=minute)
        box.add("r", LONG_AGO, now, [alert(minute)] * (minute in found_at), ("command:x",))
        send_due(box, now, way)
    return arrived


def test_a_receiver_that_is_back_gets_its_alerts_in_their_order() -> None:
    assert rounds([0, 20, 45], lambda _, minute: minute < 40) == [(0, 45), (20, 45), (45, 45)]


def test_much_news_in_an_outage_does_not_use_up_the_tries_of_the_first() -> None:
    found = list(range(30))
    assert [number for number, _ in rounds(found, lambda _, minute: minute < 100)] == found


def test_an_alert_that_is_refused_holds_up_no_other() -> None:
    assert rounds([0, 20], lambda number, _: number == 0) == [(20, 20)]


def test_a_pause_holds_for_what_is_found_meanwhile() -> None:
    assert rounds([0, 5], lambda _, minute: minute == 0, wait=600) == [(0, 10), (5, 10)]


def test_a_person_may_end_a_pause() -> None:
    box = boxed()
    box.hold("command:true", NOW + timedelta(hours=1))
    assert (len(box.due(NOW)), box.again(alert().key, NOW), len(box.due(NOW))) == (0, 1, 1)


def test_what_a_mistyped_receiver_did_not_get_goes_to_the_corrected_one(fan: Fan) -> None:
    for name, receiver in (("mine", "command:false"), ("other", "command:false other")):
        assert main(["alerts", "add", name, "--to", receiver]) == 0
    fan.reads(BID)
    assert main(["alerts", "send"]) == 1
    assert main(["alerts", "remove", "other"]) == 0
    fan.wants()
    assert [one["rule"] for one in fan.told()] == ["mine"]
    assert fan.told() == []


SIGNED = "Arsenal have signed Aston Villa striker Ollie Watkins."


def test_reports_that_were_read_newest_first_are_told_as_they_were_published(fan: Fan) -> None:
    fan.wants()
    fan.reads(SIGNED, "theguardian.com", days_ago=1)
    fan.reads(BID, days_ago=2)
    assert [one["stage"] for one in fan.told()] == ["bid", "done"]


@pytest.mark.parametrize(
    ("first", "end"), [(SIGNED, "The Sun; since then: done"), (BID.replace("40", "45"), "The Sun")]
)
def test_a_report_that_comes_late_says_what_has_overtaken_it(fan: Fan, first: str, end: str) -> None:
    fan.wants()
    fan.reads(first, "theguardian.com", days_ago=1)
    assert len(fan.told()) == 1
    fan.reads(BID, days_ago=2)
    (late,) = fan.told()
    assert late["title"].endswith(end)


def test_rounds_take_up_a_register_that_has_changed(fan: Fan, monkeypatch: pytest.MonkeyPatch) -> None:
    fan.wants("--club", "Arsenal")
    fan.reads(BID)
    clubs = fan.home / "clubs.csv"

    def between(seconds: float) -> None:
        if clubs.exists():
            raise KeyboardInterrupt
        clubs.write_text("name,id,country\nHarbury Town,own:1,ENG\n")
        assert main(["register", "import", str(clubs)]) == 0
        assert main(["rumours"]) == 0

    monkeypatch.setattr("mercato.interfaces.cli.alerts.time", SimpleNamespace(sleep=between))
    main(["alerts", "send", "--every", "5"])
    with book_of(None) as book:
        assert not book.due().why


def test_term_lets_the_message_under_way_arrive_and_leaves_the_rest_due(fan: Fan) -> None:
    assert main(["alerts", "add", "mine", "--to", "command:sh -c 'kill $PPID'", "--to", "command:true"]) == 0
    fan.reads(BID)
    assert (
        subprocess.run([sys.executable, "-m", "mercato", "alerts", "send"], check=False).returncode == -signal.SIGTERM
    )
    with Outbox(outbox_path()) as box:
        assert sorted(one.state for one in box.all(9)) == ["due", "sent"]


def test_a_command_that_is_killed_may_have_done_its_work() -> None:
    with pytest.raises(MaybeDelivered):
        send(delivery("command:sh -c 'kill $$'"))


def test_a_rule_that_has_begun_is_told_that_since_is_not_for_it(fan: Fan) -> None:
    fan.wants("--club", "Arsenal")
    for day, is_told in (("2025-06-01", False), ("2025-05-01", True)):
        assert main(["alerts", "send", "--since", day]) == 0
        assert ("--since is for new rules" in fan.capsys.readouterr().err) == is_told


def test_an_edit_is_not_as_old_as_its_page(fan: Fan) -> None:
    fan.wants()
    fan.reads("Arsenal are interested in Aston Villa striker Ollie Watkins.", days_ago=2)
    fan.reads("Arsenal are in talks to sign Aston Villa striker Ollie Watkins.", "theguardian.com", days_ago=1)
    fan.reads(BID, days_ago=2)
    assert fan.told()[-1]["title"].endswith("(bid), The Sun")


def test_alerts_can_be_sent_from_another_thread(fan: Fan) -> None:
    fan.wants()
    fan.reads(BID)
    with ThreadPoolExecutor(1) as thread:
        assert len(thread.submit(fan.told).result()) == 1


def test_an_edit_that_goes_back_to_a_stage_is_told_once(fan: Fan) -> None:
    done = "Arsenal have signed Aston Villa striker Ollie Watkins for £40m."
    fan.wants()
    for text, told in (
        (BID, ["bid"]),
        (done, ["done"]),
        (f"{BID} We were too quick.", ["bid"]),
        (f"{BID} We were too quick, and are sorry.", []),
        (f"{done} Now it is so.", ["done"]),
    ):
        fan.reads(text)
        assert [one["stage"] for one in fan.told()] == told
        assert fan.told() == []


@pytest.mark.parametrize(
    "edited", ["Arsenal have signed Aston Villa striker Ollie Watkins for £40m.", BID.replace("40", "60"), REMOVED]
)
def test_each_turn_between_two_texts_is_told_once(fan: Fan, edited: str) -> None:
    fan.wants("--on", "news", "--on", "retraction")
    for text in (BID, edited, BID, edited, BID):
        fan.reads(text)
        expected = ("retraction", BID) if text == REMOVED else ("news", text)
        assert [(one["event"], one["words"]) for one in fan.told()] == [expected]
        assert fan.told() == []


@pytest.mark.parametrize("again", [BID, f"{BID} It rained."])
def test_who_asks_for_retractions_alone_is_told_of_each_return(fan: Fan, again: str) -> None:
    fan.wants("--on", "retraction")
    fan.reads(BID)
    line = "Ollie Watkins: Aston Villa → Arsenal (bid), The Sun"
    for text, title in ((REMOVED, f"Edited away: {line}"), (again, f"Back again: {line}")) * 2:
        fan.reads(text)
        assert [(one["title"], "back_at" in one) for one in fan.told()] == [(title, text == again)]
        assert fan.told() == []


def test_a_return_is_told_only_to_whom_the_retraction_was(fan: Fan) -> None:
    fan.wants("--on", "retraction", "--on", "origin")
    fan.wants("--on", "retraction", "--club", "Chelsea", name="other")
    fan.reads(BID)
    assert len(fan.told()) == 1
    fan.reads(REMOVED)
    fan.reads(BID)
    assert fan.told() == []
    fan.reads(REMOVED)
    assert len(fan.told()) == 1
    fan.reads(BID)
    assert [(one["rule"], one["event"]) for one in fan.told()] == [("mine", "news")]


def test_a_return_is_told_under_a_merged_name(fan: Fan) -> None:
    fan.wants("--on", "retraction")
    other = BID.replace("Ollie Watkins", "Gus Arden")
    fan.reads(BID, "bbc.co.uk", days_ago=1)
    fan.reads(other)
    fan.reads(REMOVED)
    assert len(fan.told()) == 1
    assert main(["merge", "Gus Arden", "Ollie Watkins"]) == 0
    fan.reads(other)
    assert [(one["person"], "back_at" in one) for one in fan.told()] == [("Ollie Watkins", True)]


def test_a_text_that_is_back_is_told_to_whom_the_edit_was(fan: Fan) -> None:
    fan.reads(BID)
    fan.wants(name="came in between")
    fan.reads("Arsenal have signed Aston Villa striker Ollie Watkins for £40m.")
    assert len(fan.told()) == 1
    fan.wants(name="came later")
    fan.reads(BID)
    assert [(one["rule"], one["stage"]) for one in fan.told()] == [("came in between", "bid")]


def test_a_text_that_is_back_corrects_no_other_article_and_no_edit_untold(fan: Fan) -> None:
    fan.wants()
    fan.reads(BID)
    fan.reads("Arsenal have signed Aston Villa striker Ollie Watkins for £40m.", page="other")
    assert len(fan.told()) == 2
    for text in (f"{BID} It rained.", BID, REMOVED, BID):
        fan.reads(text)
        assert [one for one in fan.told() if one["stage"] == "bid"] == []
