"""Search lists each person once, and nobody of whom nothing is said."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from tests.interfaces.conftest import make_app

TEXTS = (
    "Real Madrid want to sign Paris St-Germain striker Kylian Mbappe.",
    "Real Madrid have made a bid for Paris St-Germain striker Mbappe.",
    "Sevilla want to sign Getafe striker Iker Montalvar.",
    "Sevilla are in talks to sign Getafe striker Montalvar.",
    "Celtic want to sign Aberdeen defender Montalvar.",
    "Longford Vale want to sign Brighton midfielder Tobias Wrenford, according to Tuttosport.",
    "Chelsea want to sign Brighton midfielder Bobby Wrenfield.",
)


@pytest.fixture
def web(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[TestClient]:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", str(tmp_path / "ledger.sqlite"))
    lines = (json.dumps({"id": f"t{n}", "date": f"2025-07-0{n}", "text": text}) for n, text in enumerate(TEXTS, 1))
    (tmp_path / "texts.jsonl").write_text("\n".join(lines))
    assert main(["read", "--as-published", str(tmp_path / "texts.jsonl")]) == 0
    app = make_app(tmp_path / "ledger.sqlite")
    yield TestClient(app)
    app.state.desk.close()


def found(web: TestClient, asked: str, **more: str) -> list[str]:
    return [hit["name"] for hit in web.get("/api/v1/search", params={"q": asked, **more}).json()["data"]]


def test_two_names_of_one_person_are_one_hit(web: TestClient) -> None:
    assert found(web, "mbappe") == found(web, "mbappe", as_of="2025-07-03") == ["Kylian Mbappe"]
    assert web.get("/search?q=mbappe", follow_redirects=False).status_code == 303


def test_a_surname_is_a_hit_from_when_it_is_somebody_elses_too(web: TestClient) -> None:
    assert found(web, "montalvar", as_of="2025-07-04") == ["Iker Montalvar"]
    assert found(web, "montalvar") == found(web, "montalvar", as_of="2025-07-06") == ["Montalvar", "Iker Montalvar"]


def test_merged_names_are_one_hit_since_the_merge(web: TestClient) -> None:
    assert main(["merge", "Tobias Wrenford", "Bobby Wrenfield"]) == 0
    assert (len(found(web, "wrenf")), len(found(web, "wrenf", as_of="2025-07-31"))) == (1, 2)


def test_what_only_a_struck_claim_names_is_found_until_it_was_struck(web: TestClient, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        (stored,) = ledger.claims(person="Wrenford")
    assert main(["amend", stored.claim.id, "--strike"]) == 0
    for name in ("Tobias Wrenford", "Longford Vale", "Tuttosport"):
        assert (found(web, name), found(web, name, as_of="2025-07-31")) == ([], [name])
    assert found(web, "brighton")
