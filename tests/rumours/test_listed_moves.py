"""Imported lists of moves close rumours, as a user sees it."""

from contextlib import closing
from pathlib import Path
from unittest.mock import patch

import pytest

from mercato.errors import LedgerError
from mercato.forecasting import tables
from mercato.forecasting.kept import RECORDS, Kept
from mercato.forecasting.tables import store_place
from mercato.ledger import Ledger
from mercato.model import Role
from tests.ledger.cluster import Cluster
from tests.rumours.made import move, say
from tests.rumours.running import Run, rows


def listed(run: Run, folder: Path, *moves: str) -> None:
    header = "player,from,to,date,age,to_id"
    whole = [move + "," * (header.count(",") - move.count(",")) for move in moves]
    (folder / "moves.csv").write_text("\n".join([header, *whole]), encoding="utf-8")
    assert run("outcomes", "import", str(folder / "moves.csv")).exit_code == 0


def goals(run: Run, status: str, *more: str) -> set[object]:
    found = rows(run("rumours", "--person", "Perin", "--window", "2025-summer", "--status", status, "--json", *more))
    return {row["club_name"] for row in found}


def test_a_listed_move_closes_rumours_from_when_it_is_known(run: Run, tmp_path: Path) -> None:
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    assert goals(run, "done") == {"Como"}
    assert goals(run, "elsewhere") == {"AC Milan", "Bologna"}
    assert goals(run, "open", "--as-of", "2025-07-20") == {"AC Milan", "Bologna", "Como"}
    assert "broken: with Como since 2025-07-15, as listed by moves" in run("chain", "Perin").stdout


@pytest.mark.parametrize("row", ["Arsenal,Chelsea,2025-07-15,32", ",Como,2025-07-15", ",Como,2025-07-15,,own:7"])
def test_a_move_is_the_persons_by_their_age_or_by_the_club_of_another_rumour(
    run: Run, tmp_path: Path, row: str
) -> None:
    listed(run, tmp_path, f"Mattia Perin,{row}")
    assert goals(run, "elsewhere") >= {"AC Milan", "Bologna"}


@pytest.mark.parametrize(
    "row",
    ["Arsenal,Chelsea,2025-07-15", "Juventus,Como,2025-07-15,19", "Genoa,Juventus,2025-07-01",
     "Juventus,Como,2024-07-15", "Chelsea U23,Chelsea,2025-07-15,32"],
)  # fmt: skip
def test_a_namesake_an_arrival_and_another_window_close_nothing(run: Run, tmp_path: Path, row: str) -> None:
    listed(run, tmp_path, f"Mattia Perin,{row}")
    assert goals(run, "window closed") == {"AC Milan", "Bologna", "Como"}


def test_outcomes_go_along_with_a_backup(run: Run, tmp_path: Path) -> None:
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    saved, restored = str(tmp_path / "saved.sqlite"), str(tmp_path / "restored.sqlite")
    assert (
        run("ledger", "backup", saved).exit_code == run("ledger", "restore", saved, "--ledger", restored).exit_code == 0
    )
    assert goals(run, "done", "--ledger", restored) == {"Como"}


def test_a_team_has_its_outcomes_and_forecasts_on_the_server(
    run: Run, tmp_path: Path, cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    address = cluster.new_address()
    assert run("ledger", "copy", str(tmp_path / "ledger.sqlite"), address).exit_code == 0
    monkeypatch.setenv("MERCATO_LEDGER", address)
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path / "a colleague"))
    assert goals(run, "done") == {"Como"}
    assert rows(run("outcomes", "import", str(tmp_path / "moves.csv"), "--json"))[0]["new"] == 0
    assert rows(run("outcomes", "--json"))[0]["moves"] == 1
    assert run("forecast", "Perin", "--at", "2025-06-10").exit_code == run("records").exit_code == 0
    assert run("ledger", "backup", str(tmp_path / "saved.sqlite")).exit_code == 0
    for place in (address, store_place(tmp_path / "saved.sqlite")):
        with closing(Kept(place)) as kept:
            ((_, said),) = kept.forecasts([], "2025-summer", None, 10)
            assert kept.history(said.person_key, said.window) == [kept.latest(said.person_key, said.window)] == [said]
            assert kept.whole(RECORDS) is not None
    with Ledger.open(address) as ledger, pytest.raises(LedgerError, match="append-only"):
        ledger.database.execute("DELETE FROM forecast")


def test_upgrading_brings_a_teams_old_file_to_the_server(
    run: Run, tmp_path: Path, cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    address = cluster.new_address()
    assert run("ledger", "copy", str(tmp_path / "ledger.sqlite"), address).exit_code == 0
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    (tmp_path / "ledger.forecasts.sqlite").rename(tmp_path / "forecasts.sqlite")
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", address)
    assert goals(run, "done") == set()
    assert run("ledger", "upgrade").exit_code == 0
    assert goals(run, "done") == {"Como"}


def test_a_list_closes_a_coachs_story_across_the_deadline(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-09-01", "Marca", move("Ada Novello", "Fulham", "Roma", "agreed", role=Role.COACH))
    listed(run, tmp_path, "Ada Novello,Roma,Fulham,2024-09-02")
    (rumour,) = rows(run("rumours", "--json", "--person", "Novello", "--status", "done"))
    assert rumour["window"] == "2025-winter"


def test_a_correction_goes_along_to_the_server(run: Run, tmp_path: Path, cluster: Cluster) -> None:
    for club in ("Bologna", "Como"):
        listed(run, tmp_path, f"Mattia Perin,Juventus,{club},2025-07-15")
    assert run("outcomes", "import", "--replace", str(tmp_path / "moves.csv")).exit_code == 0
    address = cluster.new_address()
    assert run("ledger", "copy", str(tmp_path / "ledger.sqlite"), address).exit_code == 0
    assert goals(run, "done", "--ledger", address) == {"Como"}
    assert rows(run("outcomes", "--json", "--ledger", address))[0]["moves"] == 1


@pytest.mark.parametrize("way", ["backup", "copy", "copy to a server", "restore to a server"])
def test_a_copy_that_stopped_at_the_outcomes_can_be_run_again(
    run: Run, tmp_path: Path, request: pytest.FixtureRequest, way: str
) -> None:
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    source, verb = str(tmp_path / "ledger.sqlite"), way.partition(" ")[0]
    target = request.getfixturevalue("cluster").new_address() if "server" in way else str(tmp_path / "saved.sqlite")
    command = ("ledger", verb, *{"backup": [], "copy": [source], "restore": [source, "--ledger"]}[verb], target)
    with patch.object(tables, "copy_tables", side_effect=LedgerError("The disk is full.")):
        assert run(*command).exit_code != 0
    assert run(*command).exit_code == 0
    assert goals(run, "done", "--ledger", target) == {"Como"}
    with patch.object(tables, "copy_tables") as copied:
        assert run(*command).exit_code != 0
    copied.assert_not_called()


def test_a_backup_does_not_share_the_ledgers_own_outcomes(run: Run, tmp_path: Path) -> None:
    saved = tmp_path / "ledger.bak"
    for command in (["backup"], ["copy", str(tmp_path / "ledger.sqlite")]):
        assert "ledger-copy.bak" in str(run("ledger", *command, str(saved)).exception)
    assert not saved.exists()


@pytest.mark.parametrize("damaged", ["saved", "ledger"])
def test_damaged_outcomes_stop_a_restore_before_it_begins(run: Run, tmp_path: Path, damaged: str) -> None:
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    saved, beside = str(tmp_path / "saved.sqlite"), tmp_path / f"{damaged}.forecasts.sqlite"
    assert run("ledger", "backup", saved).exit_code == 0
    beside.write_bytes(beside.read_bytes()[:5000])
    assert "Move it away" in str(run("ledger", "restore", saved, "--replace").exception)
    assert not list(tmp_path.glob("*before-restore*"))
    beside.unlink()
    assert run("ledger", "restore", saved, "--replace").exit_code == 0
    assert goals(run, "done") == {"Como"}


def test_the_ledger_that_a_restore_keeps_has_the_outcomes_that_it_had(run: Run, tmp_path: Path) -> None:
    saved = tmp_path / "saved.sqlite"
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    assert run("ledger", "backup", str(saved)).exit_code == 0
    listed(run, tmp_path, "Mattia Perin,Juventus,Bologna,2025-07-16")
    (tmp_path / "other.csv").write_text("player,from,to,date\nMattia Perin,Juventus,AC Milan,2025-07-17")
    assert run("outcomes", "import", str(tmp_path / "other.csv"), "--ledger", str(saved)).exit_code == 0
    (told,) = rows(run("ledger", "restore", str(saved), "--replace", "--json"))
    assert goals(run, "done", "--ledger", str(told["kept"])) == {"Como", "Bologna"}
    assert goals(run, "done") == {"Como", "Bologna", "AC Milan"}


def test_a_ledger_is_saved_though_its_outcomes_are_damaged(run: Run, tmp_path: Path) -> None:
    (tmp_path / "ledger.forecasts.sqlite").write_text("nonsense")
    assert "lacks outcomes" in str(run("ledger", "backup", str(tmp_path / "saved.sqlite")).exception)
    assert (tmp_path / "saved.sqlite").exists()


def test_a_backup_that_fails_at_the_outcomes_leaves_nothing(run: Run, tmp_path: Path) -> None:
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    with patch("mercato.forecasting.tables._InFile.append", side_effect=LedgerError("The disk is full.")):
        assert run("ledger", "backup", str(tmp_path / "saved.sqlite")).exit_code != 0
    assert not list(tmp_path.glob("saved*"))


@pytest.mark.parametrize("has_own", [False, True])
def test_the_outcomes_are_saved_through_a_link(run: Run, tmp_path: Path, has_own: bool) -> None:
    listed(run, tmp_path, "Mattia Perin,Juventus,Como,2025-07-15")
    link, saved = tmp_path / "link.sqlite", str(tmp_path / "saved.sqlite")
    link.symlink_to("ledger.sqlite")
    if has_own:
        tables.open_tables(tmp_path / "link.forecasts.sqlite", create=True).close()
    assert store_place(link) == tmp_path / f"{'link' if has_own else 'ledger'}.forecasts.sqlite"
    assert run("ledger", "backup", saved, "--ledger", str(link)).exit_code == 0
    assert goals(run, "done", "--ledger", saved) == {"Como"}
