"""Is a claim credited to whoever is quoted for it, and to sources without a name? On real reports retold.

    python benchmarks/bench_speakers.py [--errors]

The labels are in tests/extraction/speakers.csv. Rules are made on its part "dev"; the errors of the part "aside" are
never shown. Claims that the reader doesn't find are not counted. A voice is right by its name; the press and insiders
are told only where no outlet is named, so other claims are not asked about them.
"""

from __future__ import annotations

import argparse
import csv
import sys
from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import groupby
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from mercato.evaluation.matching import same_claim, same_club, same_person  # noqa: E402
from mercato.evaluation.runner import corpus_sets  # noqa: E402
from mercato.extraction import RuleReader  # noqa: E402
from mercato.model import Claim, Document, Link, LinkKind  # noqa: E402
from mercato.model.schema import claim_to_schema  # noqa: E402
from mercato.register import load_register  # noqa: E402

LABELS = ROOT / "tests" / "extraction" / "speakers.csv"
FOLDERS = {"dev": ROOT / "retold" / "reports", "aside": ROOT / "retold" / "held_out" / "reports"}
REGISTER = load_register(user=False)
Label = dict[str, str]


def labelled(part: str) -> Iterator[tuple[Label, Document, Claim]]:
    """Every labelled claim of a part that the reader finds."""
    reader = RuleReader(REGISTER)
    (reports,) = corpus_sets(FOLDERS[part])
    with LABELS.open(encoding="utf-8") as file:
        rows = [label for label in csv.DictReader(file) if label["part"] == part]
    for text, labels in groupby(rows, key=lambda label: label["text"]):
        document = reports.document(text)
        if document is None:
            raise SystemExit(f"{LABELS}: {text} is no text of {FOLDERS[part]}.")
        claims = reader.read(document)
        for label in labels:
            if claim := next((c for c in claims if same_claim(label, claim_to_schema(c))), None):
                yield label, document, claim


def judged(label: Label, claim: Claim) -> Iterator[tuple[str, bool, bool, bool]]:
    """For each kind of speaker: whether one is labelled, whether one is told, and whether that one is right."""
    wanted = [name.strip() for name in label["voices"].split(";") if name]
    told = [link for link in claim.attribution.chain if link.kind is LinkKind.VOICE]
    right = any(_is_called(link, name) for link in told for name in wanted)
    yield "voice", bool(wanted), bool(told), right
    if not claim.attribution.sources:
        for name, kind in (("press", LinkKind.PRESS), ("insiders", LinkKind.UNNAMED)):
            is_wanted, is_told = label["unnamed"] == name, any(link.kind is kind for link in claim.attribution.chain)
            yield name, is_wanted, is_told, is_wanted and is_told


def _is_called(voice: Link, name: str) -> bool:
    """Labels have a club as the text calls it, claims by its English name."""
    known = {entry.id for entry in REGISTER.index.lookup(name)}
    return same_person(name, voice.name) or same_club(name, voice.name) or voice.id in known


def main() -> None:
    """Print precision and recall by part and kind of speaker."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--errors", action="store_true", help="show what is wrong in the part dev")
    options = parser.parse_args()
    counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for part in FOLDERS:
        for label, _, claim in labelled(part):
            for kind, wanted, told, right in judged(label, claim):
                counts[part, kind].update(claims=1, wanted=wanted, told=told, right=right)
                if options.errors and part == "dev" and (wanted or told) and not right:
                    print(*label.values(), f"got {[link.name for link in claim.attribution.chain]}", sep=" | ")
    print("| part | speaker | claims | labelled | told | precision | recall |\n|---|---|---:|---:|---:|---:|---:|")
    for (part, kind), n in counts.items():
        shares = " | ".join(f"{n['right'] / n[of]:.2f}" if n[of] else "" for of in ("told", "wanted"))
        print(f"| {part} | {kind} | {n['claims']} | {n['wanted']} | {n['told']} | {shares} |")


if __name__ == "__main__":
    main()
