"""A backup has the user's register, and says what it has not."""

from pathlib import Path

import pytest

from mercato.ledger import Ledger
from tests.rumours.made import move, say
from tests.rumours.running import Run, rows


def imports(run: Run, folder: Path, name: str = "Tobias Quarrington") -> None:
    (folder / "people.csv").write_text(f"name,id,date_of_birth,other_names\n{name},own:1,2001-03-04,Toby Quarrington")
    assert run("register", "import", str(folder / "people.csv")).exit_code == 0


def him(run: Run) -> list[tuple[object, ...]]:
    return [(r["id"], r["person"], r["person_name"]) for r in rows(run("rumours", "--json", "--person", "Quarrington"))]


@pytest.fixture
def saved(run: Run, tmp_path: Path) -> str:
    imports(run, tmp_path)
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2025-07-01", "Marca", move("Toby Quarrington", "Everton", "Leeds United"))
        say(ledger, "2025-07-02", "AS", move("Tobias Quarrington", "Everton", "Leeds United"))
    assert run("ledger", "backup", str(tmp_path / "saved.sqlite")).exit_code == 0
    return str(tmp_path / "saved.sqlite")


def test_rumours_are_the_same_on_a_new_machine(
    run: Run, saved: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = him(run)
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path / "new"))
    assert "register is put back" in run("ledger", "restore", saved).stderr
    assert him(run) == before
    assert "register" not in run("ledger", "restore", saved, "--replace").stderr.replace(str(tmp_path), "")


def test_a_newer_register_stays(run: Run, saved: str, tmp_path: Path) -> None:
    imports(run, tmp_path, "Tobias J. Quarrington")
    newer = (tmp_path / "register.sqlite").read_bytes()
    assert f"copy {saved}.register to" in run("ledger", "restore", saved, "--replace").stderr
    assert (tmp_path / "register.sqlite").read_bytes() == newer


@pytest.mark.parametrize(("content", "told"), [(None, "has no register"), ("nonsense", "but not the register")])
def test_the_ledger_is_restored_without_a_register_too(
    run: Run, saved: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, content: str | None, told: str
) -> None:
    beside = Path(f"{saved}.register")
    beside.write_text(content) if content else beside.unlink()
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path / "new"))
    result = run("ledger", "restore", saved)
    assert told in f"{result.stderr}{result.exception}"
    assert bool(result.exit_code) == bool(content)
    assert him(run)


def test_the_ledger_is_saved_though_the_register_is_damaged(run: Run, tmp_path: Path) -> None:
    (tmp_path / "register.sqlite").write_text("nonsense")
    assert "lacks your register" in str(run("ledger", "backup", str(tmp_path / "saved.sqlite")).exception)
    assert (tmp_path / "saved.sqlite").exists()


def test_a_backup_names_the_files_that_it_leaves_out(run: Run, tmp_path: Path) -> None:
    assert "Not in the backup" not in run("ledger", "backup", str(tmp_path / "first.sqlite")).stderr
    assert run("alerts", "add", "all", "--to", "command:true").exit_code == 0
    told = run("ledger", "backup", str(tmp_path / "second.sqlite")).stderr
    assert f"yourself: {tmp_path / 'alerts.yaml'}, {tmp_path / 'alerts.sqlite'}." in told
