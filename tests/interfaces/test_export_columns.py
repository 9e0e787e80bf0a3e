"""What an analyst counts and joins by is in the flat tables and in linked data."""

import csv
import json
from pathlib import Path
from typing import Any

import pytest

from mercato import open_news
from mercato.interfaces.cli.main import main
from mercato.model.folding import fold


@pytest.fixture(autouse=True)
def own_ledger(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", str(tmp_path / "ledger.sqlite"))


def read(*texts: str) -> None:
    """One a day, from the first of July 2025 on."""
    lines = (
        json.dumps({"id": f"t{day}", "date": f"2025-07-{day:02}", "outlet": "BBC Sport", "text": text})
        for day, text in enumerate(texts, 1)
    )
    Path("texts.jsonl").write_text("\n".join(lines), "utf-8")
    assert main(["read", "--as-published", "texts.jsonl"]) == 0


def table(what: str, *more: str) -> list[dict[str, str]]:
    assert main(["export", what, "--out", "rows.csv", *more]) == 0
    return list(csv.DictReader(Path("rows.csv").read_text("utf-8").splitlines()))


def nodes(type_: str) -> list[dict[str, Any]]:
    assert main(["export", "claims", "--out", "claims.jsonld"]) == 0
    return [node for node in json.loads(Path("claims.jsonld").read_text("utf-8"))["@graph"] if type_ in node["@type"]]


def test_a_loan_has_its_price_to_buy_beside_its_fee() -> None:
    read("Newcastle will pay Porto a loan fee of €3m for Duarte Vilarinho, with an obligation to buy for €25m.")
    for what, fee in (("claims", "fee_low"), ("rumours", "fee_eur")):
        (row,) = table(what)
        assert [float(row[name]) for name in (fee, "purchase_low", "purchase_high")] == [3e6, 25e6, 25e6]
        assert (row["purchase_currency"], row["purchase_kind"]) == ("EUR", "obligation")
    (claim,) = nodes("Claim")
    assert (claim["mercato:purchase"]["minValue"], claim["mercato:purchase"]["mercato:kind"]) == (25e6, "obligation")


def test_claims_have_their_spell_window_role_and_return() -> None:
    read(
        "Fulham have signed Pavel Drozdik from Sparta Prague. Drozdik was on loan at Teplice from 2023 to 2024.",
        "Leeds have agreed a deal to sign Lens striker Yanis Belcourt in January.",
        "Manchester United want to appoint Crystal Palace manager Oliver Glasner.",
        "Jadon Sancho has returned to Manchester United after his loan at Chelsea.",
    )
    rows = table("claims")
    spell = next(row for row in rows if row["club"] == "Teplice")
    assert (spell["spell_start"][:4], spell["spell_end"][:4], spell["spell_on_loan"]) == ("2023", "2024", "True")
    moves = {row["person"]: row for row in rows if row["kind"] == "move"}
    assert (moves["Yanis Belcourt"]["window"], moves["Yanis Belcourt"]["spell_on_loan"]) == ("2026-winter", "")
    linked = {node["@id"].rpartition(":")[2]: node for node in nodes("Claim")}
    assert linked[spell["id"]]["mercato:spell"]["mercato:onLoan"] is True
    assert linked[moves["Yanis Belcourt"]["id"]]["mercato:window"] == "2026-winter"
    assert linked[moves["Oliver Glasner"]["id"]]["mercato:role"] == "coach"
    assert linked[moves["Jadon Sancho"]["id"]]["mercato:loanReturn"] is True


def test_a_frame_does_not_make_false_of_what_is_empty() -> None:
    pytest.importorskip("pandas", reason="pandas is not installed")
    read("Leeds want Stoke defender Sam Orrinshaw.")
    with open_news() as news:
        assert news.frame("claims", kinds=["move"])["spell_on_loan"].isna().tolist() == [True]


@pytest.mark.parametrize("when", [(), ("--as-of", "2099-01-01")])
def test_one_person_outside_the_register_has_one_key_and_one_node(when: tuple[str, ...]) -> None:
    read(
        "Sevilla want to sign Getafe striker Iker Montalvar.",
        "Real Betis want to sign Getafe striker Íker Montalvar.",
        "Sevilla are in talks to sign Getafe striker Montalvar.",
        "Getafe striker Iker Montalvar is under contract until 2028.",
        "Arsenal want to sign Brighton midfielder Tobias Wrenford.",
        "Chelsea want to sign Brighton midfielder Bobby Quellmark.",
    )
    assert main(["merge", "Tobias Wrenford", "Bobby Quellmark"]) == 0
    claims = table("claims", *when)
    keys = {row["person"]: row["person_key"] for row in claims}
    assert keys["Tobias Wrenford"] == keys["Bobby Quellmark"] != keys["Montalvar"]
    assert len({row["person_key"] for row in claims}) == 2
    assert {row["person_key"] for row in table("rumours", *when)} == set(keys.values())
    assert len({row["person_key"] for row in table("claims", "--as-of", "2025-07-31")}) == 3
    assert {fold(node["name"]) for node in nodes("Person")} >= {"iker montalvar"}
    assert len(nodes("Person")) == len({claim["about"] for claim in nodes("Claim")}) == 2


def test_what_came_false_is_told_from_what_is_not_known(capsys: pytest.CaptureFixture[str]) -> None:
    pytest.importorskip("scipy", reason="the extra `forecast` is not installed")
    read(
        "Longford Vale are in talks to sign Chesterfield midfielder Eoin Brackley.",
        "Chelsea want Brentford striker Lee Hallowby.",
        "Sevilla want to sign Getafe striker Iker Montalvar.",
        "Wolves striker Tom Ashgrave could leave this summer.",
        "Chelsea defender Sam Orrinshaw could leave this summer.",
        "Chelsea winger Dara Quillfeld will stay at the club.",
    )
    assert {row["came_true"] for row in table("rumours")} == {""}
    Path("moves.csv").write_text(
        "player,from,to,date,league\nEoin Brackley,Chesterfield,Longford Vale FC,2025-08-01,Other\n"
        "Some Body,Lille,Chelsea,2025-08-01,Premier League\nTom Ashgrave,Wolves,Released,2025-08-01,\n"
    )
    assert main(["outcomes", "import", "moves.csv", "--covers", "Premier League"]) == 0
    assert {row["person"].split()[-1]: row["came_true"] for row in table("rumours")} == {
        "Brackley": "True", "Hallowby": "False", "Montalvar": "", "Ashgrave": "", "Orrinshaw": "", "Quillfeld": "",
    }  # fmt: skip
    assert {row["came_true"] for row in table("rumours", "--as-of", "2025-12-01")} == {""}, "the list came later"
    capsys.readouterr()
    assert main(["records", "--json"]) == 0
    record = json.loads(capsys.readouterr().out)
    assert (record["all"], record["unknown"]) == ({"n": 2, "true": 1}, 1)
