"""`changes`, feeds and events tell what an outlet has edited away."""

from pathlib import Path

import feedparser
import pytest
from click.testing import CliRunner
from starlette.testclient import TestClient

from mercato.interfaces.api.live import Listener
from mercato.interfaces.cli.main import cli
from mercato.ledger import Ledger
from mercato.rumours.filters import RumourFilter
from tests.interfaces.test_api import API, data
from tests.rumours.made import at
from tests.rumours.pages import WANTED, sees
from tests.rumours.running import rows


def test_command_and_api_tell_of_a_retraction(own_client: TestClient, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "own.sqlite") as ledger:
        sees(ledger, "07-01T08", WANTED, "Chelsea want Gus Arden.")
        sees(ledger, "07-02T08", "Sorry.", "Chelsea want Gus Arden.")
        sees(ledger, "07-03T08", WANTED, page="bild.de/a")
    told, gone, _ = everything = data(own_client, "/changes", since="2025-07-01")
    assert (told["retracted_at"], gone["retracted_at"]) == (None, "2025-07-02T08:00:00Z")
    assert (gone["rumour"], gone["report"]["outlet"], gone["report"]["new"]) == (told["rumour"], "AS", [])
    cursor = own_client.get(f"{API}/changes?since=2025-07-01&limit=1").json()["next"]
    assert data(own_client, "/changes", since="2025-07-01", limit=1, cursor=cursor) == [gone]
    command = ["changes", "--since", "2025-07-01", "--ledger", str(ledger.path)]
    assert rows(CliRunner().invoke(cli, [*command, "--json"])) == everything
    line = CliRunner().invoke(cli, command).stdout.splitlines()[2]
    assert line.startswith("2025-07-02 08:00")
    assert f"edited away (claim {gone['report']['claims'][0][:8]})" in line


def test_command_and_api_tell_of_a_report_that_is_back(own_client: TestClient, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "own.sqlite") as ledger:
        sees(ledger, "06-30T08", "Chelsea want Gus Arden.", page="bild.de/a", date="2025-06-30T06:00Z")
        for day, text in enumerate((WANTED, "Sorry.", WANTED), 1):
            sees(ledger, f"07-0{day}T08", text)
    back, told, older = data(own_client, "/changes", since="2025-06-01")
    assert (back["back_at"], back["rumour"], told["back_at"]) == ("2025-07-03T08:00:00Z", told["rumour"], None)
    cursor = own_client.get(f"{API}/changes?since=2025-06-01&limit=2").json()["next"]
    assert data(own_client, "/changes", since="2025-06-01", cursor=cursor) == [older]
    table = CliRunner().invoke(cli, ["changes", "--since", "2025-07-02", "--ledger", str(ledger.path)]).stdout
    (line,) = table.splitlines()[1:]
    assert line.startswith("2025-07-03 08:00")
    assert line.endswith("back after it was edited away")


@pytest.mark.parametrize("feed", ["/feed", "/feed/club/Arsenal", "/feed/person/Watkins"])
def test_a_feed_tells_each_edit_in_an_entry_of_its_own(own_client: TestClient, tmp_path: Path, feed: str) -> None:
    def entries(day: str, path: str = feed) -> list[feedparser.FeedParserDict]:
        return list(feedparser.parse(own_client.get(f"{path}?as_of=2025-07-{day}").content).entries)

    with Ledger.open(tmp_path / "own.sqlite") as ledger:
        for day, text in enumerate((WANTED, "Sorry.", WANTED, "Sorry."), 1):
            sees(ledger, f"07-0{day}T08", text)
    (told,), (gone,), (back, old), (again,) = map(entries, ("01", "02", "03", "04"))
    assert (gone.title, back.title, old.id) == (f"Edited away: {told.title}", f"Back again: {told.title}", told.id)
    assert (gone.updated, back.updated, gone.summary) == ("2025-07-02T08:00:00Z", "2025-07-03T08:00:00Z", WANTED)
    assert len({told.id, gone.id, back.id, again.id}) == 4
    assert "The article has changed since" in own_client.get(again.link).text
    assert entries("17")[0].id == again.id
    assert entries("18") == []
    for other in ("/feed/club/Chelsea", "/feed/person/Arden"):
        assert entries("02", other) == entries("03", other) == []


def test_a_sources_feed_tells_its_own_edits(own_client: TestClient, tmp_path: Path) -> None:
    def titles(source: str, day: str) -> list[str]:
        feed = own_client.get(f"/feed/source/{source}?as_of=2025-07-{day}")
        return [entry.title.partition(":")[0] for entry in feedparser.parse(feed.content).entries]

    with Ledger.open(tmp_path / "own.sqlite") as ledger:
        sees(ledger, "07-01T07", "Chelsea want Gus Arden.", page="bild.de/a")
        for day, text in enumerate((WANTED, "Sorry.", WANTED), 1):
            sees(ledger, f"07-0{day}T08", text)
    assert [titles("AS", day) for day in ("01", "02", "03", "18")] == [
        ["Ollie Watkins"],
        ["Edited away"],
        ["Back again", "Ollie Watkins"],
        ["Ollie Watkins"],
    ]
    assert titles("Bild", "02") == ["Gus Arden"]


def test_a_listener_hears_each_edit_once(own_client: TestClient, tmp_path: Path) -> None:
    desk = own_client.app.state.desk  # type: ignore[attr-defined]
    ids = set()
    with Ledger.open(tmp_path / "own.sqlite") as ledger:
        sees(ledger, "07-01T08", WANTED)
        for day, text in enumerate(("Sorry.", WANTED, "Sorry."), 2):
            sees(ledger, f"07-0{day}T08", text)
            his, other = (
                Listener(desk, RumourFilter(club=club), at(f"2025-07-0{day}")) for club in ("Arsenal", "Ajax")
            )
            ((id_, change),) = his.news()
            assert id_.startswith(f"2025-07-0{day}T08")
            assert (change.back_at if text == WANTED else change.retracted_at) == at(f"2025-07-0{day}T08")
            assert his.news() == other.news() == []
            ids.add(id_.partition(" ")[2])
    assert len(ids) == 3
