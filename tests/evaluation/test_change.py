"""The comparison of two readings counts what a score hides."""

import json
from pathlib import Path
from typing import Any

from benchmarks.bench_change import compare

BID = {"kind": "move", "person": "Kane", "to": "Bayern", "stage": "bid"}


def readings(path: Path, **claims: list[dict[str, Any]]) -> Path:
    rows = ({"id": id_, "text": f"Text {id_}", "gold": [BID], "claims": read} for id_, read in claims.items())
    path.write_text("\n".join(map(json.dumps, rows)), encoding="utf-8")
    return path


def test_texts_are_counted_by_their_faults_and_the_worse_are_shown(tmp_path: Path) -> None:
    talks, done = {**BID, "stage": "talks"}, {**BID, "stage": "done"}
    before = readings(tmp_path / "before", a=[], b=[BID], c=[talks], d=[BID], e=[BID], gone=[BID])
    spurious, hung = {**BID, "sources": ["Bild"]}, {**BID, "condition": "if he asks"}
    after = readings(tmp_path / "after", a=[BID], b=[spurious], c=[done], d=[BID], e=[hung], new=[])
    assert list(compare(before, after, ["worse"])) == [
        "worse b: Text b",
        "    spoiled spurious source",
        "worse e: Text e",
        "    spoiled condition",
        "Of 5 texts: 1 better, 2 worse, 1 mixed.",
    ]
