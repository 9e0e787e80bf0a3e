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


@pytest.mark.parametrize(
    "saved",
    [
        '"Date";"CZK";"GBP";\r\n05.06.2025;"24,755";0,8;\r\n;;;\r\n'.encode("utf-8-sig"),
        b"sep=;\nDate;CZK;GBP\n05/06/2025;24.755;0.8\n13/06/2025;#N/A\n",
        b'Date,CZK,GBP\n6/5/2025 0:00,"24,755","0,8",,\n6/13/2025 0:00,N/A,"0,9"\n',
        "Date\tCZK\tGBP\n2025-06-05\t24,755\t0,8\n".encode("utf-16"),
    ],
)
def test_the_banks_file_as_a_spreadsheet_saved_it(at_home: Home, tmp_path: Path, saved: bytes) -> None:
    (tmp_path / "saved.csv").write_bytes(saved)
    at_home.run("rates", "update", str(tmp_path / "saved.csv"))
    for amount, currency in (("24755", "CZK"), ("800", "GBP")):
        assert at_home.run("rates", "convert", amount, currency, "--on", "2025-06-05").out == "EUR 1,000.00\n"


@pytest.mark.parametrize(
    ("saved", "says"),
    [
        ("Date;GBP\n05/06/2025;0,8\n", "line 2: '05/06/2025' is no date, or may be several"),
        ("Date;GBP\n05.06.25;0,8\n", "'05.06.25' is no date"),
        ("Date;IDR\n2025-06-05;18.500\n", "'18.500' for IDR may have decimals or thousands"),
        ("Date;GBP;IDR\n2025-06-05;0,8;18.500\n", "decimals or thousands"),
        ('Date,GBP,IDR\n2025-06-05,0.8,"18,500"\n', "decimals or thousands"),
        ("Date;IDR\n2025-06-05;18.500,25\n", "is no rate for IDR"),
        ("Date;USD;GBP\n05.06.2025;11.411;0.84288\n", "11.411 USD for one euro on 2025-06-05 can't be"),
    ],
)
def test_what_a_spreadsheet_left_in_doubt_is_not_guessed(at_home: Home, tmp_path: Path, saved: str, says: str) -> None:
    (tmp_path / "saved.csv").write_text(saved)
    assert says in at_home.run("rates", "update", str(tmp_path / "saved.csv"), code=1).err
    assert not (tmp_path / "rates.csv").exists()
