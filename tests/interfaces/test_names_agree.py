"""A club and an outlet are found by any of their names, and called by one, whichever face is asked."""

import csv
import io
import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from mercato import open_news
from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from mercato.model import ClubRef
from tests.interfaces.conftest import make_app
from tests.ledger.made import RULES_2, claim, document
from tests.rumours.made import move

MAIL = "https://www.dailymail.co.uk/sport/"
SAID = {
    "Ann Ames": (ClubRef("Paris Saint-Germain", "Q483020"), None, f"{MAIL}1"),
    "Bob Best": (ClubRef("AC Milan", "Q1543"), "dailymail.co.uk", None),
    "Cy Cole": (ClubRef("Inter Milan", "Q631"), "twitter.com/FabrizioRomano", None),
    "Di Dunn": (ClubRef("Tottenham Hotspur", "Q18741"), "Fabrizio Romano", None),
    "Ed Eyre": (ClubRef("Spurs"), None, None),
}


@pytest.fixture
def place(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", str(path := tmp_path / "ledger.sqlite"))
    with Ledger.open(path) as ledger:
        for person, (club, outlet, address) in SAID.items():
            text = document(key=person, outlet=outlet, address=address)
            ledger.append(text, [claim(text, person, club)])
    return path


@pytest.fixture
def web(place: Path) -> Iterator[TestClient]:
    app = make_app(place)
    yield TestClient(app)
    app.state.desk.close()


def printed(capsys: pytest.CaptureFixture[str], *arguments: str) -> list[dict]:
    assert main(list(arguments)) == 0
    return [json.loads(line) for line in capsys.readouterr().out.splitlines()]


@pytest.mark.parametrize(
    ("field", "name", "people"),
    [
        ("club", "PSG", {"Ann Ames"}),
        ("club", "Milan", {"Bob Best"}),
        ("club", "Tottenham", {"Di Dunn", "Ed Eyre"}),
        ("club", "hotspur", {"Di Dunn"}),
        ("outlet", "Daily Mail", {"Ann Ames", "Bob Best"}),
        ("outlet", "dailymail.co.uk", {"Ann Ames", "Bob Best"}),
        ("outlet", "Fabrizio Romano", {"Cy Cole", "Di Dunn"}),
        ("outlet", "fabrizio-romano", {"Cy Cole", "Di Dunn"}),
    ],
)
def test_all_faces_find_the_same_claims(
    place: Path, web: TestClient, capsys: pytest.CaptureFixture[str], field: str, name: str, people: set[str]
) -> None:
    assert {row["person"] for row in printed(capsys, "claims", "--json", f"--{field}", name)} == people
    assert {row["person"] for row in web.get("/api/v1/claims", params={field: name}).json()["data"]} == people
    page = web.get("/claims", params={field: name}).text
    assert {person for person in SAID if person in page} == people
    with open_news(place) as news:
        assert {stored.claim.person.name for stored in news.claims(**{field: name})} == people


def test_a_claims_outlet_is_that_of_its_report(web: TestClient, capsys: pytest.CaptureFixture[str]) -> None:
    wanted = dict(zip(SAID, ["Daily Mail", "Daily Mail", "Fabrizio Romano", "Fabrizio Romano", None], strict=True))
    rows = printed(capsys, "claims", "--json")
    explained = [one for row in rows for one in printed(capsys, "explain", row["id"], "--json")]
    asked = [web.get(f"/api/v1/claims/{row['id']}").json()["data"] for row in rows]
    for found in (rows, explained, asked, web.get("/api/v1/claims").json()["data"]):
        assert {row["person"]: row["document"]["outlet"] for row in found} == wanted
    for table, nobody in (("claims", ""), ("reports", "unknown")):
        assert main(["export", table]) == 0
        exported = {row["person"]: row["outlet"] for row in csv.DictReader(io.StringIO(capsys.readouterr().out))}
        assert exported == wanted | {"Ed Eyre": nobody}


def test_all_readings_of_an_outlet_are_listed(place: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with Ledger.open(place) as ledger:
        (old,) = ledger.claims(person="Ann Ames")
        text = ledger.document(old.source.id).document
        ledger.append(text, [claim(text, "Ann Ames", id=old.claim.id, reader=RULES_2)])
    assert len(printed(capsys, "claims", "--json", "--outlet", "Daily Mail", "--all-readings")) == 3


@pytest.mark.parametrize(
    ("asked", "name"),
    [("psg", "Paris Saint-Germain"), ("spurs", "Tottenham Hotspur"), ("dailymail.co.uk", "Daily Mail")],
)
def test_search_knows_the_registers_names(web: TestClient, asked: str, name: str) -> None:
    assert web.get("/api/v1/search", params={"q": asked}).json()["data"][0]["name"] == name
    assert not web.get("/api/v1/search", params={"q": asked, "as_of": "2001-01-01"}).json()["data"]


def test_search_has_no_club_of_which_nothing_is_said(web: TestClient) -> None:
    assert not web.get("/api/v1/search", params={"q": "Man Utd"}).json()["data"]


@pytest.mark.parametrize("path", ["/api/v1/claims", "/claims"])
@pytest.mark.parametrize(
    ("query", "said"), [("language=xx", "no language that is read"), ("since=2025-07-01&until=2025-06-01", "Swap them")]
)
def test_what_no_claim_can_match_is_refused(web: TestClient, path: str, query: str, said: str) -> None:
    answer = web.get(f"{path}?{query}")
    assert answer.status_code == 400
    assert said in answer.text


@pytest.mark.usefixtures("place")
def test_a_rule_on_an_unknown_club_is_added_with_a_warning(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["alerts", "add", "a", "--club", "Spurs", "--to", "command:true"]) == 0
    assert "Did you mean" not in capsys.readouterr().err
    assert main(["alerts", "add", "b", "--club", "Arsenall", "--to", "command:true"]) == 0
    assert "Did you mean Arsenal" in capsys.readouterr().err
    assert main(["alerts", "add", "c", "--club", "Gunners", "--to", "command:true"]) == 0
    assert "Did you mean Arsenal?" in capsys.readouterr().err


def test_a_club_is_found_by_its_name_in_full(at_home):
    at_home.say("2025-07-01", "Marca", move("Ada Novello", "Tottenham", "Everton"))
    for command in ("rumours", "claims"):
        for name, count in (("Tottenham Hotspur F.C.", 1), ("Everton F.C.", 1), ("Everton CD", 0)):
            assert len(at_home.rows(command, "--club", name)) == count


def test_a_name_in_full_still_finds_the_claims_that_have_it(at_home):
    at_home.say(
        "2025-07-01", "Marca", move("Ada Novello", "Everton F.C.", "Roma"), move("Ivo Brandt", "Everton", "Roma")
    )
    for command in ("rumours", "claims"):
        assert len(at_home.rows(command, "--club", "Everton F.C.")) == 2
