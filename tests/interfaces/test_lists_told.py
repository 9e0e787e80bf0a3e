"""`changes`, alerts and feeds tell of talk that a list of completed moves has ended, where the move is fresh."""

import json
import re
from datetime import UTC, datetime, timedelta

import pytest

from mercato.model import Role
from tests.interfaces.test_signings_told import OTHERS, SOLD, titles
from tests.rumours.made import move
from tests.rumours.test_paths import ADA
from tests.rumours.test_turns import step

pytest.importorskip("numpy", reason="the extra `forecast` is not installed")

NOW = datetime(2024, 7, 10, 12, tzinfo=UTC)
OFF = "called off: with Chelsea since 2024-07-09, as listed by moves.csv"
DONE = OFF.replace("called off", "done")


@pytest.fixture
def imports(at_home, tmp_path, monkeypatch):
    """Imports her move to Chelsea at noon of 10 July, or some minutes later."""

    def take(day="2024-07-09", *more, minutes=0, name=ADA, file="moves.csv", fee=""):
        monkeypatch.setattr("mercato.forecasting.store._now", lambda: (NOW + timedelta(minutes=minutes)).isoformat())
        row = f'"{name}",Roma,Chelsea,2024/25,summer,{day},{fee}'
        (tmp_path / file).write_text(f"player,from,to,season,window,date,fee_eur\n{row}")
        at_home.run("outcomes", "import", str(tmp_path / file), *more)

    return take


def listed(home, *more, since="2024-07-08"):
    return [row for row in home.rows("changes", "--since", since, *more) if row["listed_at"]]


@pytest.mark.parametrize("name", [ADA, ", ".join(reversed(ADA.split()))])
def test_changes_have_it_from_the_import_on(at_home, imports, name):
    at_home.say("2024-07-05", "AS", step("talks"))
    imports(name=name)
    (row,) = listed(at_home)
    assert (row["what"], row["listed_at"]) == ("Roma → Arsenal", "2024-07-10T12:00:00Z")
    assert row["outcome"] == {"came_true": False, "club_name": "Chelsea", "day": "2024-07-09", "said_by": "moves.csv"}
    assert OFF in at_home.run("changes", "--since", "2024-07-08").out
    assert json.loads(at_home.page("/api/v1/changes?since=2024-07-08"))["data"] == [row]
    assert listed(at_home, "--as-of", "2024-07-10") == listed(at_home, "--limit", "1") == [row]
    assert listed(at_home, "--as-of", "2024-07-09") == listed(at_home, since="2024-07-11") == []


def test_pages_of_the_api_tell_it_from_its_last_report(at_home, imports):
    at_home.say("2024-07-04", "Marca", OTHERS[2])
    at_home.say("2024-07-05", "AS", step("talks"))
    imports()
    address, found, cursor = "/api/v1/changes?since=2024-07-01", [], ""
    for _ in range(4):
        page = json.loads(at_home.page(f"{address}&limit=1{cursor}"))
        found, cursor = [*found, *page["data"]], f"&cursor={page.get('next')}"
    assert found == json.loads(at_home.page(address))["data"]


@pytest.mark.parametrize("day", ["2024-07-02", ""], ids=["more than a week old", "without a day"])
def test_an_old_list_tells_nothing(at_home, imports, day):
    at_home.say("2024-07-01", "AS", step("talks"))
    imports(day)
    assert [row["outcome"]["club_name"] for row in at_home.rows("rumours")] == ["Chelsea"]
    assert listed(at_home) == titles(at_home, "--club", "Arsenal") == []


@pytest.mark.parametrize(
    ("news", "told"),
    [
        ([("05", step("rejected"))], 1),
        ([("05", step("done"))], 1),
        ([("05", step("withdrawn"))], 0),
        ([("05", step("talks")), ("09", SOLD)], 0),
        ([("12", step("talks"))], 0),
    ],
    ids=["after a refused bid", "a false signing", "given up before", "a report has told it", "talk that came after"],
)
def test_only_what_the_list_has_changed_is_told(at_home, imports, news, told):
    for day, claim in news:
        at_home.say(f"2024-07-{day}", "AS", claim)
    imports()
    assert len(listed(at_home)) == told


def test_a_second_list_or_a_corrected_one_is_no_news(at_home, imports):
    at_home.say("2024-07-05", "AS", step("talks"))
    imports()
    imports("2024-07-09", "--replace", minutes=1, fee="5000000")
    imports(minutes=2, file="other.csv")
    assert [row["listed_at"] for row in listed(at_home)] == ["2024-07-10T12:00:00Z"]
    assert listed(at_home, since="2024-07-10T12:01") == []


@pytest.mark.parametrize(
    ("rule", "told"),
    [
        (("--club", "Arsenal"), [f"Arsenal ({OFF})"]),
        (("--club", "Chelsea", "--stage", "agreed"), [f"Chelsea ({DONE})"]),
        (("--person", ADA), [f"Chelsea ({DONE}; ends 3 more rumours)"]),
        (("--person", ADA, "--on", "denial"), [f"Arsenal ({OFF}; ends 2 more rumours)"]),
        (("--club", "Arsenal", "--stage", "bid"), []),
        (("--outlet", "AS"), []),
    ],
)
def test_a_rule_gets_one_alert_for_a_move(at_home, imports, rule, told):
    at_home.say("2024-07-05", "AS", step("talks"), move(ADA, "Chelsea", "Roma"), *OTHERS[2:])
    imports()
    assert titles(at_home, *rule) == [f"{ADA}: Roma → {one}" for one in told]


def test_it_is_sent_once_though_a_report_tells_it_afterwards(at_home, tmp_path):
    def ago(minutes):
        return (datetime.now(UTC) - timedelta(minutes=minutes)).strftime("%Y-%m-%dT%H:%MZ")

    def sent():
        at_home.run("alerts", "send", "--since", ago(40))
        return [row["title"] for row in at_home.rows("alerts", "log")]

    at_home.say(ago(50), "AS", step("talks"))
    (window,) = (row["window"] for row in at_home.rows("rumours"))
    at_home.run("alerts", "add", "mine", "--club", "Arsenal", "--to", "command:true")
    (tmp_path / "moves.csv").write_text(f"player,from,to,date,window\n{ADA},Roma,Chelsea,{ago(50)[:10]},{window[5:]}")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    (title,) = sent()
    assert "as listed by moves.csv" in title
    at_home.say(ago(1), "Bild", SOLD)
    assert sent() == [title]


def entries(home, address):
    """Title, id and moment of each."""
    return re.findall(r"<entry><title>(.*?)</title><id>(.*?)</id><updated>(.*?)</updated>", home.page(address))


@pytest.mark.parametrize("name", [ADA, ", ".join(reversed(ADA.split()))])
@pytest.mark.parametrize(
    ("address", "told"),
    [
        ("/feed/club/Arsenal", {f"Arsenal ({OFF})"}),
        ("/feed/club/Chelsea", {f"Chelsea ({DONE})"}),
        (f"/feed/person/{ADA}", {f"Arsenal ({OFF})", f"Chelsea ({DONE})"}),
        ("/feed/club/Arsenal?as_of=2024-07-09", set()),
        ("/feed/club/Ajax", set()),
        ("/feed", set()),
    ],
)
def test_the_feed_of_a_club_or_a_person_has_it(at_home, imports, address, told, name):
    at_home.say("2024-07-05", "AS", step("talks"), move(ADA, "Chelsea", "Roma"), move("Ben Okoro", "Ajax"))
    before = entries(at_home, address)
    imports(name=name)
    found = entries(at_home, address)
    assert {title for title, _, _ in found[: len(told)]} == {f"{ADA}: Roma → {one}" for one in told}
    assert found[len(told) :] == before


def test_its_entry_is_of_the_import_and_outlasts_further_lists_and_reports(at_home, imports):
    at_home.say("2024-07-05", "AS", step("talks"))
    imports()
    ending, report = entries(at_home, "/feed/club/Arsenal")
    assert (ending[1] != report[1], ending[2]) == (True, "2024-07-10T12:00:00Z")
    assert json.loads(at_home.page("/feed/club/Arsenal?format=json"))["data"][:1] == listed(at_home)
    imports(minutes=2, file="other.csv")
    at_home.say("2024-07-11", "Bild", step("bid"))
    assert entries(at_home, "/feed/club/Arsenal")[1:] == [ending, report]


@pytest.mark.parametrize(
    ("team", "written"), [("Chelsea Women", "Chelsea"), ("OL Lyonnes", "Lyon"), ("Getafe Women", "Getafe")]
)
def test_a_list_may_call_a_womens_team_as_the_mens(at_home, tmp_path, team, written):
    at_home.say("2024-07-05", "AS", move(ADA, team, "Roma Women", "talks"), move(ADA, "Arsenal Women", "Roma Women"))
    (tmp_path / "moves.csv").write_text(f"player,from,to,date\n{ADA},Roma,{written},2024-07-09")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    rows = at_home.rows("rumours")
    assert {row["club_name"]: row["standing"]["status"] for row in rows} == {team: "done", "Arsenal Women": "elsewhere"}
    (said,) = at_home.rows("forecast", ADA, "--at", "2024-07-10")
    assert team in json.dumps(said["joined"])


def test_a_coach_who_is_linked_with_both_teams_joins_the_one_that_is_listed(at_home, tmp_path):
    links = (move(ADA, team, "Roma", role=Role.COACH) for team in ("Chelsea", "Chelsea Women"))
    at_home.say("2024-07-05", "AS", *links)
    (tmp_path / "moves.csv").write_text(f"player,from,to,date\n{ADA},Roma,Chelsea,2024-07-09")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    came_true = {row["club_name"]: row["outcome"]["came_true"] for row in at_home.rows("rumours")}
    assert came_true == {"Chelsea": True, "Chelsea Women": False}
