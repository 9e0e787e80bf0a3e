"""What an analyst counts and joins by is in the flat tables and in linked data."""

from __future__ import annotations

import csv
import json
from pathlib import Path
from typing import Any

import pytest

from mercato.interfaces.cli.main import main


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
