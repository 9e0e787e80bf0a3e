"""What `split` tells of its effect."""

from pathlib import Path

from mercato.ledger import Ledger
from tests.rumours.made import move, say
from tests.rumours.running import Run


def test_a_split_that_parts_nobody_says_so(run: Run, tmp_path: Path) -> None:
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "Bild", move("Gus Arden", "Arsenal", "Fulham"))
        say(ledger, "2024-07-02", "Marca", move("Gus Arden", "Fulham", "Celtic"))
    assert "still have them as one" in run("split", "Gus Arden @ Celtic", "Gus Arden @ Arsenal").stderr
    assert "still have them as one" not in run("split", "Gus Arden @ Celtic", "Gus Arden @ Fulham").stderr
