"""Which items of the gossip column are joined, against pairs that were labelled without sight of the answer.

    python benchmarks/bench_joins.py [--errors]

A pair is to be joined where a careful reader finds one person and one destination (or one stay) in both items, for
one window. The figures are those of reading and joining together. Beside them stands what joining alone did, on the
pairs that were read as they are labelled: of those to be joined, where both items gave a claim of one kind on one
surname and one club; of the others, where they gave none.
"""

import argparse
import csv
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from mercato.extraction import RuleReader  # noqa: E402
from mercato.interfaces.ingest import Event, Ingested, ingest  # noqa: E402
from mercato.ledger import Ledger  # noqa: E402
from mercato.model import Claim  # noqa: E402
from mercato.register import Register, load_register  # noqa: E402
from mercato.rumours.names import name_words  # noqa: E402
from mercato.rumours.store import RumourStore  # noqa: E402
from mercato.sources import Declared  # noqa: E402
from tests.shared_data import SHARED  # noqa: E402

LABELS = ROOT / "tests" / "rumours"
SAMPLES = (
    ("first sample", "joins.csv", "same"),
    ("the same by a second reader, who differs on six", "joins.csv", "second"),
    ("second sample", "joins_second.csv", "same"),
    ("third sample", "joins_third.csv", "same"),
    ("fourth sample", "joins_fourth.csv", "same"),
    ("fifth sample", "joins_fifth.csv", "same"),
    ("sixth sample", "joins_sixth.csv", "same"),
    ("seventh sample", "joins_seventh.csv", "same"),
    ("eighth sample", "joins_eighth.csv", "same"),
    ("ninth sample", "joins_ninth.csv", "same"),
    ("tenth sample", "joins_tenth.csv", "same"),
    ("eleventh sample", "joins_eleventh.csv", "same"),
    ("twelfth sample", "joins_twelfth.csv", "same"),
    ("thirteenth sample, where a mention in a condition counts", "joins_thirteenth.csv", "with_mentions"),
    ("**thirteenth sample**", "joins_thirteenth.csv", "same"),
)
AS_DRAWN = ("joins_twelfth.csv", "joins_thirteenth.csv")  # the others are not kept in the order of their draw
BALANCED = 150  # pairs of each sort
GOSSIP = SHARED / "data" / "gossip_2021_02_to_09.jsonl"
Said = set[tuple[str, str, str]]


def joined(register: Register) -> tuple[dict[str, set[str]], dict[str, Said]]:
    """For each item the ids of its rumours, and what its claims say: kind, surname and club."""
    said: dict[str, Said] = {}
    keys: dict[str, str] = {}

    def watch(event: Event) -> None:
        if not isinstance(event, Ingested):
            raise SystemExit(str(event))
        keys[event.document.id] = event.document.key
        said[event.document.key] = {mark for claim in event.claims for mark in _marks(claim)}

    with tempfile.TemporaryDirectory() as folder, Ledger.open(Path(folder) / "ledger.sqlite") as ledger:
        english = Declared(language="en")
        ingest([str(GOSSIP)], RuleReader(register), ledger, english, watch=watch, as_published=True, workers=None)
        store = RumourStore(ledger, register)
        store.update()
        found: dict[str, set[str]] = {}
        for rumour in store.rumours():
            for report in rumour.reports:
                found.setdefault(keys[report.document_id], set()).add(rumour.id)
    return found, said


def _marks(claim: Claim) -> list[tuple[str, str, str]]:
    words = name_words(claim.person.name)
    goal = {"move": claim.to, "stay": claim.club, "exit": claim.from_}.get(claim.kind.value)
    return [(claim.kind.value, words[-1], goal.name)] if goal and words else []


def main() -> None:
    """Print precision and recall, of everything and of joining alone."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--errors", action="store_true", help="show the ids of the pairs that are wrong")
    options = parser.parse_args()
    if not GOSSIP.is_file():
        raise SystemExit(f"no gossip column at {GOSSIP}; set MERCATO_SHARED")
    found, said = joined(load_register())
    print(
        "| labels | pairs, to be joined | precision | with both sorts weighed alike | recall "
        "| joining alone, on pairs read as labelled |\n|---|---|---|---|---|---|"
    )
    for title, name, column in SAMPLES:
        pairs = _labelled(name, column)
        _judge(title, pairs, found, said, options.errors)
        if name in AS_DRAWN:
            first = [pair for same in (True, False) for pair in [one for one in pairs if one[2] is same][:BALANCED]]
            _judge(f"its first {BALANCED} of each sort", first, found, said, errors=False)


def _labelled(name: str, column: str) -> list[tuple[str, str, bool]]:
    with (LABELS / name).open(encoding="utf-8") as file:
        return [(row["a"], row["b"], row[column] == "1") for row in csv.DictReader(file)]


def _judge(
    title: str, pairs: list[tuple[str, str, bool]], found: dict[str, set[str]], said: dict[str, Said], errors: bool
) -> None:
    judged = [(a, b, same, bool(found.get(a, set()) & found.get(b, set()))) for a, b, same in pairs]
    alone, _, recall = _figures([pair for pair in judged if bool(said[pair[0]] & said[pair[1]]) is pair[2]])
    counts = f"{len(pairs)}, {sum(same for *_, same in pairs)}"
    print(f"| {title} | {counts} | {' | '.join(_figures(judged))} | {alone}, {recall} |")
    if errors:
        for a, b, same, got in judged:
            if same != got:
                cause = "read alike" if said[a] & said[b] else "not read alike"
                print(f"{'missed' if same else 'wrongly joined'}: {a} {b} ({cause})")


def _figures(judged: list[tuple[str, str, bool, bool]]) -> list[str]:
    """Precision, precision with both sorts weighed alike, and recall."""
    right = sum(same and got for _, _, same, got in judged)
    precision = right / max(sum(got for *_, got in judged), 1)
    recall = right / max(sum(same for _, _, same, _ in judged), 1)
    apart = [got for _, _, same, got in judged if not same]
    balanced = recall / (recall + sum(apart) / max(len(apart), 1)) if recall else 0
    return [f"{figure:.3f}" for figure in (precision, balanced, recall)]


if __name__ == "__main__":
    main()
