"""`mercato doctor`: finds what is wrong, says what to do, and never falls ill itself."""

import json
from pathlib import Path

import pytest

from mercato.errors import DataFileError
from mercato.interfaces import health
from mercato.interfaces.cli.main import main
from mercato.interfaces.health import Finding, examine
from mercato.ledger import Ledger
from mercato.settings import SETTINGS
from tests.ledger.made import claim, document


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for setting in SETTINGS:
        monkeypatch.delenv(setting.variable, raising=False)
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    # What the register holds is its own tests' matter.
    monkeypatch.setattr(health, "_register", lambda: iter([Finding("register", "contents", "1 person")]))
    return tmp_path


def found(name: str, section: str = "") -> Finding:
    (finding,) = [f for f in examine() if f.name == name and f.section.startswith(section)]
    return finding


def wrong() -> list[str]:
    return [f"{finding.section} {finding.name}: {finding.advice}" for finding in examine() if finding.wrong]


def test_a_fresh_installation_is_well(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["doctor"]) == 0
    out, err = capsys.readouterr()
    assert err == "All is well.\n"
    for word in ("Python", "SQLite", "apsw", "MERCATO_HOME", "ledger", "free space", "none yet"):
        assert word in out


def test_every_setting_is_shown_with_its_value(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_TIMEOUT", "5")
    assert found("MERCATO_TIMEOUT").value == "5 (set)"
    assert {f.name for f in examine() if f.section == "settings"} == {setting.variable for setting in SETTINGS}


def test_a_ledger_is_counted_and_checked(home: Path) -> None:
    with Ledger.open(home / "ledger.sqlite") as ledger:
        ledger.append(document(), [claim(document())])
        assert "1 article in 1 version, 1 reading, 1 claim, 0 skips" in found("contents", "ledger").value
    assert found("integrity").value == "ok"
    assert "bytes" in found("ledger", "places").value


def test_json(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["doctor", "--json"]) == 0
    answer = json.loads(capsys.readouterr().out)
    assert answer["ok"] is True
    assert {"section", "name", "value", "advice"} == set(answer["findings"][0])


@pytest.mark.parametrize(
    ("name", "refused", "taken"),
    [
        ("TIMEOUT", "soon", "2.5"),
        ("TIMEOUT", "20000", "3600"),
        ("MAX_BYTES", "1e7", "5000"),
        ("THRESHOLD", "80", "0.8"),
        ("CONFIDENCE", "/nowhere/confidence.json", ""),
        ("NETWORK", "/nowhere", "none"),
        ("MODEL_URL", "localhost:11434", "http://localhost:11434/v1"),
        ("MODEL_KEY", "“sesame”", "sesame"),
        ("MODEL_TIMEOUT", "2m", "120"),
        ("MODEL_PRICE", "0.15", "0.15/0.60"),
    ],
)
def test_a_setting_that_reading_would_refuse(
    name: str, refused: str, taken: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv(f"MERCATO_{name}", refused)
    assert main(["doctor"]) == 1
    assert f"1 wrong:\n  settings, MERCATO_{name}: " in capsys.readouterr().err
    monkeypatch.setenv(f"MERCATO_{name}", taken)
    assert wrong() == []


def test_a_file_that_is_no_ledger(home: Path) -> None:
    (home / "ledger.sqlite").write_text("not a database, only words " * 50)
    assert len(wrong()) == 1
    assert "not a ledger" in wrong()[0]


def test_a_damaged_ledger(home: Path) -> None:
    with Ledger.open(home / "ledger.sqlite") as ledger:
        for number in range(50):
            ledger.append(document("x" * 4000 + str(number), key=str(number)), [])
    data = bytearray((home / "ledger.sqlite").read_bytes())
    data[8192:-8192] = b"\xff" * (len(data) - 16384)
    (home / "ledger.sqlite").write_bytes(data)
    assert wrong()
    assert all("backup" in advice for advice in wrong())


def test_an_sqlite_with_the_known_fault(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("mercato.ledger.sqlite.sqlite_version", lambda: "3.40.1")
    assert found("SQLite").wrong
    assert "3.51.3" in found("SQLite").advice


def test_a_home_that_can_not_exist(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (home / "file").write_text("")
    monkeypatch.setenv("MERCATO_HOME", str(home / "file" / "sub"))
    assert any("not a folder" in advice for advice in wrong())


def test_a_full_disk(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health, "LOW_DISK", 10**30)
    assert "Free some space" in found("free space").advice


def test_a_missing_library(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health, "_libraries", lambda: ["no-such-library-of-ours"])
    assert "pip install" in found("no-such-library-of-ours").advice


def test_a_broken_register_is_a_finding_and_not_the_end(monkeypatch: pytest.MonkeyPatch) -> None:
    def broken() -> None:
        raise DataFileError("clubs/italy.csv, entry Q1: country is empty")

    monkeypatch.setattr(health, "_register", broken)
    assert found("contents", "register").advice == "clubs/italy.csv, entry Q1: country is empty"

    def faulty() -> None:
        raise ZeroDivisionError

    monkeypatch.setattr(health, "_register", faulty)
    assert "ZeroDivisionError" in found("contents", "register").value


def test_no_password_in_a_setting_is_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_LEDGER", "postgresql://me:hush-hush@127.0.0.1:1/news")
    monkeypatch.setenv("MERCATO_MODEL_URL", "https://me:hush-hush@models.example/v1")
    assert found("MERCATO_LEDGER").value == "postgresql://me@127.0.0.1:1/news (set)"
    assert "hush" not in repr(examine())


def test_a_ledger_that_is_named_must_be_there(home: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["doctor", "--ledger", str(home / "mistyped.sqlite")]) == 1
    assert "There is no ledger at" in capsys.readouterr().err


def test_a_register_that_is_set_must_be_there(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_REGISTER", str(home / "mistyped.sqlite"))
    assert "MERCATO_REGISTER" in found("register", "places").advice


@pytest.mark.parametrize(("name", "advice"), [("ledger.forecasts.sqlite", "restore"), ("rates.csv", "rates update")])
def test_damage_beside_the_ledger_is_found(home: Path, name: str, advice: str) -> None:
    (home / name).write_text("nonsense")
    (said,) = wrong()
    assert name in said
    assert advice in said
