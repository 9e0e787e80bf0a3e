"""What `split` tells of its effect."""

from pathlib import Path

import pytest

from mercato.ledger import Ledger
from mercato.register import load_shipped
from tests.rumours.made import move, say
from tests.rumours.running import Run


def test_a_split_that_parts_nobody_says_so(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Bild", move("Gus Arden", "Arsenal", "Fulham"))
        say(ledger, "2024-07-02", "Marca", move("Gus Arden", "Fulham", "Celtic"))
    assert "still have them as one" in run("split", "Gus Arden @ Celtic", "Gus Arden @ Arsenal").stderr
    assert "still have them as one" not in run("split", "Gus Arden @ Celtic", "Gus Arden @ Fulham").stderr


@pytest.mark.parametrize("name", ["Gus McArden", "Ollie Watkins"])
def test_forecasts_tell_namesakes_apart(run: Run, tmp_path: Path, name: str) -> None:
    def people() -> list[str]:
        table = run("forecast", name, "--by-date", "--as-of", "2024-07-03").stdout
        return sorted(line.partition("  ")[0] for line in table.splitlines() if line.startswith(name))

    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Bild", move(name, "Arsenal", "Aston Villa"))
        say(ledger, "2024-07-02", "Marca", move(name, "Arsenal", "Celtic"))
    assert people() == [name]
    run("split", f"{name} @ Celtic", f"{name} @ Aston Villa")
    known = load_shipped().people_called(name)
    assert people() == [f"{name} ({known[0].id})" if known else f"{name} @ Aston Villa", f"{name} @ Celtic"]
    scored = run("score", "--each", "--by-date").stdout.splitlines()
    assert {line.partition("  ")[0] for line in scored} >= set(people())
