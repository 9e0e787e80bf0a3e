"""A fan's alerts while the ledger grows: what he asked for, once, in words; receivers and rules that misbehave."""

import json
import socket
import threading
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest

from mercato.forecasting.chances import Chance
from mercato.forecasting.forecasts import Forecast
from mercato.forecasting.kept import filed
from mercato.interfaces.alerts.outbox import Delivery, Outbox
from mercato.interfaces.alerts.round import send_due
from mercato.interfaces.alerts.rules import load_rules
from mercato.interfaces.alerts.sending import message, send
from mercato.interfaces.cli.main import main
from mercato.rumours import retractions
from mercato.sources.post import NotDelivered
from tests.interfaces.test_alerts import LONG_AGO, NOW, alert, delivery, hook, mail_server

BID = "Arsenal have made a £40m bid for Aston Villa striker Ollie Watkins."
REMOVED = "This article has been taken down."


class Fan:
    """Somebody with a home of his own, who reads articles and is told things."""

    def __init__(self, home: Path, capsys: pytest.CaptureFixture[str]) -> None:
        self.home, self.capsys = home, capsys

    def wants(self, *options: str, name: str = "mine") -> str:
        self.capsys.readouterr()
        assert main(["alerts", "add", name, *options, "--to", f"command:tee -a {self.home / 'told'}"]) == 0
        return self.capsys.readouterr().err

    def reads(self, text: str, site: str = "thesun.co.uk", days_ago: int = 0, page: str = "watkins-1") -> None:
        day = datetime.now(UTC).date() - timedelta(days=days_ago)
        row = {"id": site + page, "url": f"https://{site}/{page}", "source": site, "date": str(day), "text": text}
        (self.home / "in.jsonl").write_text(json.dumps(row))
        assert main(["read", str(self.home / "in.jsonl")]) == 0

    def told(self) -> list[dict[str, Any]]:
        told = self.home / "told"
        told.write_text("")
        assert main(["alerts", "send"]) == 0
        return [json.loads(line) for line in told.read_text().splitlines()]


@pytest.fixture
def fan(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Fan:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    return Fan(tmp_path, capsys)


def test_a_report_and_its_retraction_are_each_told_once(fan: Fan) -> None:
    fan.wants("--club", "Aston Villa", "--on", "news", "--on", "retraction")
    fan.reads(BID)
    (news,) = fan.told()
    fan.reads(REMOVED)
    (gone,) = fan.told()
    assert (gone["event"], gone["title"], gone["words"]) == ("retraction", f"Edited away: {news['title']}", BID)
    fan.reads(f"{REMOVED} We are sorry.")
    assert fan.told() == []


@pytest.mark.parametrize(
    ("option", "fitting", "other"),
    [("club", "Arsenal", "Chelsea"), ("stage", "talks", "agreed"), ("outlet", "Sun", "Marca")],
)
def test_retractions_are_narrowed_as_news_are(fan: Fan, option: str, fitting: str, other: str) -> None:
    fan.wants("--on", "retraction", f"--{option}", fitting)
    fan.wants("--on", "retraction", f"--{option}", other, name="other")
    fan.wants(f"--{option}", fitting, name="only news")
    fan.reads(BID)
    fan.reads(REMOVED)
    assert [one["rule"] for one in fan.told()] == ["mine"]


@pytest.mark.parametrize("person", ["Ollie Watkins", "Watkins", "Zeno Quarrie"])
def test_a_retraction_is_found_under_a_merged_name(fan: Fan, person: str) -> None:
    fan.wants("--on", "retraction", "--person", person)
    fan.wants("--on", "retraction", "--person", "Declan Rice", name="other")
    fan.reads(BID.replace("Ollie Watkins", "Gus Arden"))
    assert main(["merge", "Gus Arden", "Ollie Watkins" if "Watkins" in person else person]) == 0
    fan.reads(REMOVED)
    assert [one["rule"] for one in fan.told()] == ["mine"]


def test_rules_share_one_search_for_retractions_and_each_keeps_its_beginning(fan: Fan) -> None:
    fan.wants("--on", "retraction", "--person", "Declan Rice", name="other")
    for page in ("early", "late"):
        fan.wants("--on", "retraction", name=page)
        fan.reads(BID, page=page)
        fan.reads(REMOVED, page=page)
    with (
        patch.object(retractions, "_lost_by", wraps=retractions._lost_by) as articles,
        patch.object(retractions, "other_names", wraps=retractions.other_names) as names,
    ):
        assert sorted(one["rule"] for one in fan.told()) == ["early", "early", "late"]
    assert (articles.call_count, names.call_count) == (2, 1)


def test_an_edited_article_is_told_again_only_where_it_says_more(fan: Fan) -> None:
    fan.wants("--club", "Aston Villa")
    fan.reads(f"{BID} The day was cold.")
    (first,) = fan.told()
    assert (first["title"], first["words"]) == ("Ollie Watkins: Aston Villa → Arsenal (bid), The Sun", BID)
    fan.reads(f"{BID} The day was warm.")
    assert fan.told() == []
    fan.reads("Arsenal have signed Aston Villa striker Ollie Watkins for £40m.")
    assert [one["stage"] for one in fan.told()] == ["done"]


@pytest.mark.parametrize(("events", "again"), [(("--on", "origin"), 0), (("--on", "origin", "--on", "news"), 1)])
def test_an_edited_article_is_no_further_origin(fan: Fan, events: tuple[str, ...], again: int) -> None:
    fan.wants(*events)
    fan.reads(BID)
    assert len(fan.told()) == 1
    for edited in (BID.replace("40", "45"), "Arsenal have signed Aston Villa striker Ollie Watkins for £45m."):
        fan.reads(edited)
        assert len(fan.told()) == again
    fan.reads("Arsenal have completed a deal for Ollie Watkins, who leaves Aston Villa.", "theguardian.com")
    assert len(fan.told()) == 1


def test_an_origin_that_was_told_under_the_key_of_its_facts_is_not_told_again(fan: Fan) -> None:
    fan.wants("--on", "news")
    fan.reads(BID)
    assert len(fan.told()) == 1
    rules = fan.home / "alerts.yaml"
    rules.write_text(rules.read_text().replace("news", "origin"))
    assert load_rules(rules)[0].events == ("origin",)
    assert fan.told() == []
    fan.reads(BID.replace("40", "45"))
    assert fan.told() == []


@pytest.mark.parametrize(("event", "elsewhere"), [("news", 0), ("denial", 1)])
def test_an_article_under_a_new_address_is_not_told_again(fan: Fan, event: str, elsewhere: int) -> None:
    denial = "Arsenal have denied any interest in Ollie Watkins."
    fan.reads(BID, "bbc.co.uk", days_ago=2)
    fan.wants("--on", event)
    for page, count in (("watkins-1", 1), ("watkins-2", 0), ("watkins-3", 0)):
        fan.reads(denial, page=page)
        assert len(fan.told()) == count
    fan.reads(denial, "theguardian.com")
    assert len(fan.told()) == elsewhere


def test_a_rule_begins_when_it_is_added(fan: Fan) -> None:
    fan.reads(BID)
    fan.wants("--club", "Aston Villa")
    fan.reads("Aston Villa's Ollie Watkins is the subject of a bid from Arsenal.", "theguardian.com")
    assert [one["title"] for one in fan.told()] == [
        "Ollie Watkins: Aston Villa → Arsenal (bid, one more source), The Guardian"
    ]


def test_an_archive_that_is_read_now_is_no_news(fan: Fan) -> None:
    fan.wants("--club", "Aston Villa")
    assert fan.told() == []
    fan.reads(BID, days_ago=400)
    assert fan.told() == []


@pytest.mark.parametrize(("outlet", "count"), [("thesun.co.uk", 1), ("Sun", 1), ("The Guardian", 0)])
def test_an_outlet_is_known_by_any_of_its_names(fan: Fan, outlet: str, count: int) -> None:
    fan.wants("--outlet", outlet)
    fan.reads(BID)
    assert len(fan.told()) == count


@pytest.mark.parametrize(("stage", "count"), [("rejected", 1), ("agreed", 1), ("withdrawn", 0)])
def test_a_rule_on_denials_may_ask_for_one_kind_of_end(fan: Fan, stage: str, count: int) -> None:
    fan.wants("--on", "denial", "--stage", stage)
    fan.reads("Aston Villa have rejected a £40m bid from Arsenal for Ollie Watkins.")
    assert len(fan.told()) == count


def test_names_that_may_be_misspelt_are_doubted(fan: Fan) -> None:
    fan.reads(BID)
    assert "Did you mean Arsenal" in fan.wants("--club", "Arsenl")
    assert "check the spelling" in fan.wants("--person", "Wattkins")
    assert len(fan.wants("--club", "Arsenal", "--person", "Watkins").splitlines()) == 1


def test_a_number_is_a_name_and_a_receiver_counts_once(tmp_path: Path) -> None:
    (tmp_path / "alerts.yaml").write_text("- {name: a, club: 1860, to: [command:x, command:x]}")
    (rule,) = load_rules(tmp_path / "alerts.yaml")
    assert (rule.club, rule.to) == ("1860", ("command:x",))


def test_rounds_go_on_after_a_slip_in_the_rules(fan: Fan, monkeypatch: pytest.MonkeyPatch) -> None:
    fan.wants("--club", "Arsenal")
    rules = fan.home / "alerts.yaml"
    texts = [rules.read_text(), "- ["]

    def edit(seconds: float) -> None:
        if not texts:
            raise KeyboardInterrupt
        rules.write_text(texts.pop())

    # Not `time.sleep` itself: threads that other tests have left behind sleep too.
    monkeypatch.setattr("mercato.interfaces.cli.alerts.time", SimpleNamespace(sleep=edit))
    main(["alerts", "send", "--every", "5"])
    talk = fan.capsys.readouterr().err
    assert (talk.count("is no YAML"), talk.count("nothing to send")) == (1, 2)


def test_a_receiver_that_asks_for_a_pause_gets_it_for_all_its_alerts() -> None:
    box, tried = Outbox(None), []
    box.add("r", LONG_AGO, NOW, [alert(1), alert(2)], ("command:busy", "command:free"))

    def way(one: Delivery) -> None:
        tried.append(one.receiver)
        if one.receiver == "command:busy":
            raise NotDelivered("too many", 600)

    send_due(box, NOW, way)
    assert tried == ["command:busy", "command:free", "command:free"]
    assert [len(box.due(NOW + timedelta(seconds=seconds))) for seconds in (599, 600)] == [0, 2]


def test_people_are_shown_the_words_and_where_they_stand(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_ALLOWED_HOSTS", "127.0.0.1")
    with hook() as (address, got):
        one = delivery(f"webhook:{address}")
        one.body.update(words="A bid <!channel>", address="https://desk.example/a")
        send(one)
    assert got[0][1]["text"].endswith("\n“A bid &lt;!channel&gt;”\nhttps://desk.example/a")
    assert "\n“A bid <!channel>”\nhttps://desk.example/a\n" in message(one, "fan@example.org").get_content()


def test_a_password_does_not_travel_in_the_clear(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("mercato.interfaces.alerts.sending._THIS_MACHINE", ())
    monkeypatch.setenv("MERCATO_MAIL_SERVER", f"127.0.0.1:{mail_server(b'250 queued')[0]}")
    monkeypatch.setenv("MERCATO_MAIL_FROM", "mercato@example.org")
    monkeypatch.setenv("MERCATO_MAIL_USER", "ada")
    with pytest.raises(NotDelivered, match="does not encrypt"):
        send(delivery("mail:fan@example.org"))


def test_a_mail_server_that_hangs_up_before_the_message_is_tried_again(monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=lambda: listener.accept()[0].close(), daemon=True).start()
        monkeypatch.setenv("MERCATO_MAIL_SERVER", f"127.0.0.1:{listener.getsockname()[1]}")
        monkeypatch.setenv("MERCATO_MAIL_FROM", "mercato@example.org")
        with pytest.raises(NotDelivered):
            send(delivery("mail:fan@example.org"))


def test_nothing_is_told_again_when_two_names_turn_out_to_be_one_person(fan: Fan) -> None:
    fan.wants()
    fan.reads("Everton are interested in Leeds United winger Tobias Quarrington.")
    fan.reads("Everton have made a bid for Leeds United winger Toby Quarrington.", "theguardian.com")
    assert len(fan.told()) == 2
    assert main(["merge", "Tobias Quarrington", "Toby Quarrington"]) == 0
    assert fan.told() == []


def crossings(fan: Fan, monkeypatch: pytest.MonkeyPatch, *said: tuple[float, int]) -> list[str]:
    """What is told of forecasts that are kept now: each a chance of the move, and for so many days ago."""
    fan.reads(BID)
    fan.capsys.readouterr()
    assert main(["rumours", "--json"]) == 0
    rumour, now = json.loads(fan.capsys.readouterr().out), datetime.now(UTC)
    person, kept = filed(rumour["person"]), []
    for chance, days in said:
        chances = (Chance(rumour["club"], "Arsenal", chance), Chance("stay", "stay", 1 - chance))
        moment = now - timedelta(days=days)
        kept.append((now, Forecast("Ollie Watkins", person, rumour["window"], moment, "m", "d", chances)))
    monkeypatch.setattr("mercato.interfaces.forecasting.kept_forecasts", lambda _: kept)
    return [f"{one['name']} {one['now']:.1f}" for one in fan.told()]


@pytest.mark.parametrize(
    ("club", "said", "told"),
    [
        ("Arsenal", [(0.8, 0)], ["Arsenal 0.8"]),
        ("Aston Villa", [(0.2, 1), (0.8, 0)], ["Arsenal 0.8", "stay 0.2"]),
        ("Aston Villa", [(0.2, 0)], []),
        ("Chelsea", [(0.2, 1), (0.8, 0)], []),
        ("Arsenal", [(0.8, 1), (0.2, 3), (0.9, 0)], ["Arsenal 0.8"]),
        ("Arsenal", [(0.2, 400), (0.8, 399)], []),
    ],
    ids=["first forecast", "selling club", "stays as before", "another club", "a past day afterwards", "an archive"],
)
def test_which_forecasts_cross_a_figure(
    fan: Fan, monkeypatch: pytest.MonkeyPatch, club: str, said: list[tuple[float, int]], told: list[str]
) -> None:
    fan.wants("--club", club, "--probability", "0.5")
    assert sorted(crossings(fan, monkeypatch, *said)) == told


def test_an_edit_does_not_bring_up_what_was_read_before_the_rule(fan: Fan) -> None:
    fan.reads(BID)
    fan.wants()
    fan.reads(f"Everton are interested in Leeds United winger Tobias Quarrington.\n\n{BID}")
    assert [one["person"] for one in fan.told()] == ["Tobias Quarrington"]


def test_nothing_is_told_again_when_the_register_learns_the_names(fan: Fan) -> None:
    text = "Harbury Town have made a £2m bid for Everton defender Colin Brightwater."
    fan.wants()
    fan.reads(text)
    assert len(fan.told()) == 1
    (fan.home / "clubs.csv").write_text("name,id,country\nHarbury Town,own:1,ENG\n")
    assert main(["register", "import", str(fan.home / "clubs.csv")]) == 0
    assert fan.told() == []
    (fan.home / "people.csv").write_text("name,id,birth_year,club\nColin Brightwater,own:2,2001,Everton\n")
    assert main(["register", "import", str(fan.home / "people.csv")]) == 0
    fan.reads(f"{text} It rained.")
    assert fan.told() == []
    fan.reads(text.replace("£2m", "£3m"))
    assert len(fan.told()) == 1


@pytest.mark.parametrize(("other", "count"), [("words", 0), ("stage", 1), ("rumour", 1), ("document", 1)])
def test_a_report_is_known_again_under_another_key(other: str, count: int) -> None:
    box, body = Outbox(None), {"rumour": "a", "document": "b", "stage": "bid"}
    box.add("r", LONG_AGO, NOW, [replace(alert(1), rule="r", body=body)], ())
    body[other] = "x"
    again = replace(alert(2), rule="r", body=body, known_as=((body["rumour"], body["document"]),))
    assert box.add("r", LONG_AGO, NOW, [again], ()) == count
