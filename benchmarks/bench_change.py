"""What has a change of the reader done, text by text? A score hides ten texts mended and ten spoiled.

    python benchmarks/bench_change.py read before.jsonl [--matching PATTERN]    # before the change
    python benchmarks/bench_change.py read after.jsonl [--matching PATTERN]
    python benchmarks/bench_change.py compare before.jsonl after.jsonl [--show worse]

It reads `corpus` and `retold` but for what is kept aside. The reader was made on these texts: they tell what a change
spoils, not how well new texts are read.
"""

import argparse
import json
import re
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from mercato.engines.batches import Pace, claims_of, read_ahead, usual_workers  # noqa: E402
from mercato.evaluation.matching import ClaimRow, same_claim  # noqa: E402
from mercato.evaluation.runner import Annotated, corpus_sets  # noqa: E402
from mercato.evaluation.scoring import score  # noqa: E402
from mercato.evaluation.texts import json_rows  # noqa: E402
from mercato.extraction import RuleReader  # noqa: E402
from mercato.interfaces.cli.output import progress  # noqa: E402
from mercato.model import claims_to_row  # noqa: E402
from mercato.register import load_register  # noqa: E402

Reading = dict[str, Any]
"""A text's `id`, `text`, annotated claims (`gold`) and those that were read (`claims`)."""
VERDICTS = ("better", "worse", "mixed")


@dataclass(frozen=True, slots=True)
class Change:
    """The faults of a text that are gone, and those that are new."""

    id: str
    text: str
    mended: list[str]
    spoiled: list[str]

    @property
    def verdict(self) -> str:
        """One of VERDICTS, by the number of faults."""
        gain = len(self.mended) - len(self.spoiled)
        return "better" if gain > 0 else "worse" if gain < 0 else "mixed"


def open_texts(matching: str) -> list[Annotated]:
    """The annotated texts in which a pattern is found."""
    sets = (some for folder in ("corpus", "retold") for some in corpus_sets(ROOT / folder))
    return [text for some in sets for text in some.texts() if re.search(matching, text.document.text, re.IGNORECASE)]


def readings(texts: list[Annotated]) -> Iterator[Reading]:
    """What this checkout reads."""
    reader = RuleReader(load_register(user=False))
    done = read_ahead(reader, (text.document for text in texts), Pace(workers=usual_workers()))
    with progress("Reading", len(texts)) as step:
        for text, (_, read) in zip(texts, done, strict=True):
            claims = claims_to_row(text.id, claims_of(read))["claims"]
            step()
            yield {"id": text.id, "text": text.document.text, "gold": text.gold, "claims": claims}


def faults(gold: list[ClaimRow], claims: list[ClaimRow]) -> Counter[str]:
    """Those that `mercato evaluate --errors` lists, the values too many or too few that it only counts, and roles."""
    report = score({"": gold}, {"": claims})
    found = Counter(f"{fault.what}: {fault.detail}" for fault in report.faults)
    found.update({f"spurious {field}": share.right for field, share in report.spurious.items()})
    found["spurious source"] = report.sources.system - report.sources.hit
    found["condition"] = report.accuracy["condition"].asked - report.accuracy["condition"].right
    pairs = ((one, next((claim for claim in claims if same_claim(one, claim)), one)) for one in gold)
    found["role"] = sum(one.get("role", "player") != claim.get("role", "player") for one, claim in pairs)
    return +found


def changes(before: dict[str, Reading], after: Iterable[Reading]) -> Iterator[Change]:
    """The texts of both whose faults differ, by the later annotations."""
    for reading in after:
        if earlier := before.get(reading["id"]):
            old, new = (faults(reading["gold"], one["claims"]) for one in (earlier, reading))
            if old != new:
                yield Change(reading["id"], reading["text"], [*(old - new).elements()], [*(new - old).elements()])


def compare(before: Path, after: Path, shown: list[str]) -> Iterator[str]:
    """The texts of the verdicts that are `shown`, then the counts."""
    old, new = ({row["id"]: dict(row) for _, row in json_rows(path)} for path in (before, after))
    found = list(changes(old, new.values()))
    for change in (change for verdict in shown for change in found if change.verdict == verdict):
        yield f"{change.verdict} {change.id}: {' '.join(change.text.split())[:300]}"
        yield from (f"    mended  {fault}" for fault in change.mended)
        yield from (f"    spoiled {fault}" for fault in change.spoiled)
    counts = Counter(change.verdict for change in found)
    yield f"Of {len(old.keys() & new.keys()):,} texts: {', '.join(f'{counts[one]} {one}' for one in VERDICTS)}."


def main() -> int:
    """Read, or compare."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", 1)[0])
    commands = parser.add_subparsers(dest="command", required=True)
    reading = commands.add_parser("read", help="write what this checkout reads")
    reading.add_argument("file", type=Path)
    reading.add_argument("--matching", default="", help="only texts in which this regular expression is found")
    comparing = commands.add_parser("compare", help="count the texts that are read better and worse")
    comparing.add_argument("before", type=Path)
    comparing.add_argument("after", type=Path)
    comparing.add_argument("--show", action="append", choices=VERDICTS, default=[], help="list such texts")
    asked = parser.parse_args()
    if asked.command == "compare":
        print("\n".join(compare(asked.before, asked.after, asked.show)))
    else:
        with asked.file.open("w", encoding="utf-8") as out:
            out.writelines(json.dumps(one, ensure_ascii=False) + "\n" for one in readings(open_texts(asked.matching)))
    return 0


if __name__ == "__main__":
    sys.exit(main())
