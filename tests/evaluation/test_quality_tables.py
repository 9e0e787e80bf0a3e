"""The tables of reading's quality say what was scored, and are made of texts that training never sees."""

import json
from importlib.resources import files

from benchmarks.bench_quality import RETOLD, kept_aside, table
from mercato.evaluation.scoring import score

KANE = {"kind": "move", "person": "Kane", "to": "Bayern", "stage": "bid"}
RICE = {"kind": "move", "person": "Rice", "to": "Arsenal", "stage": "done"}


def test_a_cell_has_both_readers_and_is_empty_where_nothing_was_asked() -> None:
    gold = {"a": [KANE, RICE]}
    head, _, row = table({"few": (score(gold, gold), score(gold, {"a": [{**KANE, "stage": "talks"}]}))})
    cells = dict(zip(*(map(str.strip, line.split("|")) for line in (head, row)), strict=True))
    assert cells["texts, moves"] == "1, 2"
    assert cells["person and destination, F1"] == "1.00 (0.67)"
    assert cells["stage"] == "1.00 (0.00)"
    assert cells["fee"] == ""


def test_the_network_has_learned_from_none_of_the_sets() -> None:
    record = (files("mercato.extraction.learned") / "record.json").read_text(encoding="utf-8")
    named: set[str] = set()  # at any depth: each network has its own earlier steps
    json.loads(record, object_hook=named.update)
    sets = kept_aside(None)
    assert RETOLD in sets
    assert "retold/reports" in named
    assert named.isdisjoint(sets)
