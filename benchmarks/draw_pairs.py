"""Draw pairs of gossip items to be labelled for `bench_joins.py`, without asking mercato anything.

    python benchmarks/draw_pairs.py COUNT SEED > pairs.jsonl

An item is drawn at random, then another that names one of its players by surname: the pairs on which joining can go
wrong. The players are those of GPT-3's structuring of the column.
"""

import argparse
import json
import random
import re
import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from tests.shared_data import SHARED


def _rows(name: str) -> list[dict[str, Any]]:
    path = SHARED / "data" / name
    if not path.is_file():
        raise SystemExit(f"nothing at {path}; set MERCATO_SHARED")
    return [json.loads(line) for line in path.read_text("utf-8").splitlines()]


def main() -> None:
    """Print a pair on each line, in the order of the draw."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("count", type=int)
    parser.add_argument("seed", type=int)
    options = parser.parse_args()
    items = {row["id"]: row for row in _rows("gossip_2021_02_to_09.jsonl")}
    players = [row for row in _rows("gossip_gpt3_structure.jsonl") if (row["player"] or "").strip()]
    dice, pairs = random.Random(options.seed), dict[tuple[str, ...], None]()
    while len(pairs) < options.count:
        row = dice.choice(players)
        surname = re.compile(rf"\b{re.escape(row['player'].split()[-1])}\b")
        if others := [id_ for id_, item in items.items() if id_ != row["id"] and surname.search(item["text"])]:
            pairs.setdefault(tuple(sorted((row["id"], dice.choice(others)))))
    for pair in pairs:
        print(json.dumps({id_: f"{items[id_]['date']} {items[id_]['text']}" for id_ in pair}, ensure_ascii=False))


if __name__ == "__main__":
    main()
