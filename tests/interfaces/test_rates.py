"""What is said where rates can't be had or kept."""

from pathlib import Path

import pytest

from tests.interfaces.home import Home


def test_a_home_that_can_not_be_made_is_told(at_home: Home, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    bank = tmp_path / "bank.csv"
    bank.write_text("Date,GBP\n2024-07-01,0.5\n")
    monkeypatch.setenv("MERCATO_HOME", str(bank))
    assert "can't be written" in at_home.run("rates", "update", str(bank), code=1).err


def test_broken_rates_that_stop_a_command_say_how_to_go_on(at_home: Home, tmp_path: Path) -> None:
    (tmp_path / "rates.csv").write_text("no rates")
    assert "`mercato rates update` makes this file anew" in at_home.run("rates", "convert", "1", "GBP", code=1).err


def test_a_currency_that_the_bank_lacks_comes_from_a_file_of_ones_own(at_home: Home, tmp_path: Path) -> None:
    asked = ("rates", "convert", "8", "SAR", "--on", "2024-07-01")
    assert "a file of your own (Date,SAR)" in at_home.run(*asked, code=2).err
    (tmp_path / "own.csv").write_text("Date,SAR\n2024-07-01,4\n")
    at_home.run("rates", "update", str(tmp_path / "own.csv"))
    assert at_home.run(*asked).out == "EUR 2.00\n"


def test_an_update_is_told_as_json(at_home: Home, tmp_path: Path) -> None:
    (tmp_path / "own.csv").write_text("Date,SAR\n2024-07-02,4\n2024-07-01,4\n")
    told = at_home.rows("rates", "update", str(tmp_path / "own.csv"))
    assert told == [{"days": 2, "first": "2024-07-01", "last": "2024-07-02"}]
