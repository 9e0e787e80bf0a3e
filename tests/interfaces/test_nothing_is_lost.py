"""What is in the ledger is shown: though it came late, under another name, or in a text that was sent twice."""

import re
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from starlette.testclient import TestClient

from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from mercato.model import ClaimKind
from tests.interfaces.conftest import TOKEN, sent_today
from tests.rumours.made import move, say

BEARER = {"Authorization": f"Bearer {TOKEN}"}
TEXT = "Arsenal have made a bid for Roma striker Ada Novello."
JON, AARON = "Jon Quellmark", "Aaron Kwelmerk"


@pytest.fixture
def web(own_client: TestClient) -> TestClient:
    return own_client


@pytest.fixture
def ledger(web: TestClient, tmp_path: Path) -> Iterator[Ledger]:
    with Ledger.open(tmp_path / "own.sqlite") as opened:
        yield opened


def get(web: TestClient, path: str, **asked: Any) -> Any:
    return web.get(f"/api/v1/{path}", params=asked).json()["data"]


def post(web: TestClient, path: str, **sent: Any) -> Any:
    return web.post(f"/api/v1/{path}", json=sent, headers=BEARER).json()["data"]


def many(count: int) -> list[dict[str, Any]]:
    return [move(f"Ann{number} Ames{number}x{number}", "Arsenal") for number in range(count)]


@pytest.mark.parametrize("path", ["/feed?", "/feed/club/Arsenal?", "/feed?as_of=2099-01-01&"])
def test_a_feed_begins_with_an_old_text_that_came_in_last(web: TestClient, ledger: Ledger, path: str) -> None:
    say(ledger, "2025-07-10", "Marca", *many(120))
    post(web, "documents", text=TEXT, published="2025-06-01", language="en")
    entries = web.get(f"{path}format=json").json()["data"]
    assert (entries[0]["person"], len(entries)) == ("Ada Novello", 50)


def test_what_counts_as_known_only_tonight_does_not_hide_what_came_after_it(web: TestClient) -> None:
    surnames = [f"{one}a{two}ski" for one in "BDFGKLMN" for two in "bdfgklmn"]
    sent_today(web, "\n\n".join(f"Chelsea have made a bid for Roma striker Marco {name}." for name in surnames))
    assert len(get(web, "rumours", limit=200)) > 50
    post(web, "documents", text=TEXT, published="2025-06-01", language="en")
    assert web.get("/feed?format=json").json()["data"][0]["person"] == "Ada Novello"


@pytest.mark.parametrize("kept_for", [[JON], [AARON], [JON, AARON]])
def test_a_forecast_outlasts_a_merge(web: TestClient, ledger: Ledger, kept_for: list[str]) -> None:
    pytest.importorskip("numpy", reason="the extra `forecast` is not installed")
    from mercato.forecasting.store import ForecastStore
    from mercato.forecasting.tables import store_place
    from tests.interfaces.test_said import said

    say(ledger, "2025-07-01", "Marca", move(JON, "Arsenal", "Roma"), move(AARON, "Chelsea", "Roma"))
    rumours = [one for one in get(web, "rumours") if one["person_name"] in kept_for]
    moment = datetime.now(UTC) - timedelta(days=1)
    with ForecastStore(store_place(ledger.place)) as store:
        store.add_forecasts([said(rumour, 0.4, moment) for rumour in rumours])
    post(web, "verdicts", one=JON, other=AARON, same=True, author="me")
    (name,) = {one["person_name"] for one in get(web, "rumours")}
    assert sum(card["chance"] is not None for card in get(web, "today")) == len(kept_for)
    assert len(get(web, "forecasts", person=name)) == len(kept_for)
    assert "How likely" in web.get(f"/person/{name}").text
    for rumour in rumours:
        (forecast,) = get(web, f"rumours/{rumour['id']}/forecasts")
        assert forecast["person"] == rumour["person_name"]


def test_claims_follow_a_merge_from_its_moment_on(web: TestClient, ledger: Ledger) -> None:
    say(ledger, "2025-07-01", "Marca", move(JON, "Arsenal"), move(AARON, None, None, None, kind=ClaimKind.PRICE))
    post(web, "verdicts", one=JON, other=AARON, same=True, author="me")
    for name in (JON, AARON):
        assert {claim["person"] for claim in get(web, "claims", person=name)} == {JON, AARON}
        assert [claim["person"] for claim in get(web, "claims", person=name, as_of="2025-08-01")] == [name]


def test_a_person_has_the_claims_of_both_spellings(web: TestClient, ledger: Ledger) -> None:
    say(ledger, "2025-07-01", "Marca", move(JON, "Arsenal", "Roma"), move("Jon Quelmark", "Arsenal", "Roma"))
    assert len(get(web, f"people/{JON}")["claims"]) == 2


@pytest.mark.parametrize("name", ["Nicolás González", "tm:486031"])
def test_the_registers_name_finds_his_claims_and_not_a_namesakes(web: TestClient, ledger: Ledger, name: str) -> None:
    say(ledger, "2024-08-01", "Marca", move("Nico González", "Juventus", "Fiorentina", id="tm:486031"))
    say(ledger, "2024-08-02", "Marca", move("Nico González", "Atalanta", "Fiorentina"))
    for day in range(1, 5):
        say(ledger, f"2025-02-0{day}", "Marca", move("Nico González", "Manchester City", "Porto"))
    first = web.get("/api/v1/claims", params={"person": name, "limit": 1}).json()
    rest = get(web, "claims", person=name, cursor=first["next"])
    assert [claim["to"] for claim in (*first["data"], *rest)] == ["Atalanta", "Juventus"]
    assert [hit["key"] for hit in get(web, "search", q="Nicolás Gonz")] == ["tm:486031"]
    assert not get(web, "search", q="Nicolás Gonz", as_of="2024-01-01")


def test_a_womens_team_is_found_where_texts_call_it_as_the_mens(web: TestClient, ledger: Ledger) -> None:
    say(ledger, "2025-07-01", "Marca", move("Melchie Dumornay", "Chelsea", "Lyon", id="ea:265898"), *many(1))
    say(ledger, "2025-07-02", "Marca", move(JON, "Chelsea", "Lyon"))
    for club, typed in (("Chelsea Women", "chelsea wom"), ("OL Lyonnes", "Lyon Women")):
        assert [claim["person"] for claim in get(web, "claims", club=club)] == ["Melchie Dumornay"]
        assert not get(web, "claims", club=club, stage="done")
        assert [hit["name"] for hit in get(web, "search", q=typed)] == [club]
        assert not get(web, "search", q=typed, as_of="2025-06-01")
    assert not get(web, "search", q="Arsenal Women")


def test_a_womans_claim_has_the_ids_of_her_rumour(
    web: TestClient, ledger: Ledger, capsys: pytest.CaptureFixture[str]
) -> None:
    sent = post(web, "documents", text="Chelsea are in talks to sign Alessia Russo from Arsenal.", language="en")
    (listed,) = get(web, "claims")
    for claim in (listed, *sent["claims"], get(web, f"claims/{listed['id']}")):
        assert (claim["from"], claim["more"]["ids"]["from"]) == ("Arsenal Women", "Q1775265")
    for what, form in (("rumours", "csv"), ("claims", "csv"), ("claims", "jsonl"), ("claims", "jsonld")):
        assert main(["export", what, "--format", form, "--ledger", str(ledger.path)]) == 0
        assert set(re.findall(r"Q\d+", capsys.readouterr().out)) & {"Q1775265", "Q9616", "Q9617"} == {"Q1775265"}


def test_a_text_sent_in_a_wrong_language_is_read_when_it_comes_in_the_right_one(web: TestClient) -> None:
    first = post(web, "documents", text=TEXT, language="xx")
    assert "a language that is not read" in web.get(f"/document/{first['id']}").text
    assert [claim["person"] for claim in post(web, "documents", text=TEXT, language="en")["claims"]] == ["Ada Novello"]


def test_an_earlier_text_leads_to_the_one_that_counts(web: TestClient, ledger: Ledger) -> None:
    old, new = (say(ledger, day, "Marca", key="one") for day in ("2025-07-01", "2025-07-03"))
    assert f'href="/document/{new.id}"' in web.get(f"/document/{old.id}").text
    for path in (new.id, f"{old.id}?as_of=2025-07-02"):
        assert "has changed since" not in web.get(f"/document/{path}").text


@pytest.mark.parametrize("outlet", ["   ", ".", ".."])
def test_blanks_and_dots_name_no_outlet(web: TestClient, ledger: Ledger, outlet: str) -> None:
    text = say(ledger, "2025-07-01", outlet, move(JON, "Arsenal"))
    assert get(web, "claims")[0]["document"]["outlet"] is None
    assert get(web, "rumours")[0]["reports"][0]["outlet"] == get(web, "sources")[0]["outlet"] == "unknown"
    assert 'href="/source/unknown"' in web.get(f"/document/{text.id}").text
    assert JON in web.get("/source/unknown").text
