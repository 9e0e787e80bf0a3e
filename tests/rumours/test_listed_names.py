"""Lists call people and clubs otherwise than papers do; rumours and forecasts take their rows alike."""

from datetime import date
from pathlib import Path

import pytest

from mercato.forecasting.records import told_by
from mercato.interfaces.forecasting import open_store, open_world
from mercato.ledger import Ledger
from mercato.model import PersonFacts
from tests.rumours.made import move, say
from tests.rumours.running import Run, rows
from tests.rumours.test_listed_moves import listed


@pytest.mark.parametrize(
    ("given", "club", "row", "status"),
    [
        ("Matt", "Chelsea", "Matthew Quorn,Burnley,Chelsea", "done"),
        ("Matthew", "Chelsea", '"Quorn, Matty",Burnley,Chelsea', "done"),
        ("Matt", "Chelsea", "Matteo Quorn,Burnley,Chelsea", "window closed"),
        ("Matt", "Chelsea", "Matthew Quorn,Genoa,Como", "window closed"),
        ("Matt", "Chelsea", "Matt Quorn,Genoa,Como", "elsewhere"),
        ("Matt", "Chelsea", "Matt Quorn,Burnley U18,Chelsea U21", "done"),
        ("Matt", "Chelsea U21", "Matt Quorn,Burnley,Chelsea U21", "done"),
        ("Matt", "Chelsea", "Matt Quorn,Burnley,Fulham U21", "elsewhere"),
        ("Matt", "Ajax", "Matt Quorn,Burnley,Jong Ajax", "elsewhere"),
    ],
)
def test_whose_row_it_is(run: Run, tmp_path: Path, given: str, club: str, row: str, status: str) -> None:
    listed(run, tmp_path, f"{row},2025-07-15,19,")
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger, open_store(ledger.path) as store:
        say(ledger, "2025-07-01", "AS", move(f"{given} Quorn", club, "Burnley", person_facts=PersonFacts(age=19)))
        told = told_by(open_world(ledger, store, by_date=True), date.min, date.max, date(2026, 1, 1))
    assert len(rows(run("rumours", "--person", "Quorn", "--status", status, "--json"))) == 1
    assert [one.came_true for one in told if "quorn" in one.person] == [{"done": True, "elsewhere": False}.get(status)]
