"""Is a plain sentence read as the sum of its parts, with nothing left out and nothing made up?

    python benchmarks/bench_composed.py [--errors]

Frames and parts are in tests/extraction/composed. Rules are made on "dev"; the errors of "aside" are never shown.
Fields are judged where the claim is found, and a field that no part tells must be empty.
"""

from collections import defaultdict
from collections.abc import Iterator
from itertools import combinations
from random import Random
from statistics import mean
from typing import Any

import yaml
from labelled import REGISTER, ROOT, wants_errors

from mercato.engines.batches import Pace, claims_of, read_ahead
from mercato.evaluation.matching import same_club
from mercato.extraction import RuleReader
from mercato.model import Claim, ClaimKind
from mercato.sources import document_from_text

Fields = dict[str, Any]
FOLDER = ROOT / "tests" / "extraction" / "composed"
DAY = "2025-11-12"
PAIRS = 8  # for each frame and each two lists of parts
COLUMNS = ("claim", "own club", "stage", "deal", "fee", "until", "window", "all")


def composed(table: dict[str, Any]) -> Iterator[Fields]:
    """Each frame with each part, and with some pairs of parts drawn by lot."""
    lot = Random(0)
    for frame in table["frames"]:
        lists = [parts for name, parts in table["parts"].items() if name not in frame.get("without", ())]
        pairs = [list(map(lot.choice, two)) for two in combinations(lists, 2) for _ in range(PAIRS)]
        for parts in (*([part] for some in lists for part in some), *pairs):
            text = frame["text"].format("".join(f" {part['text']}" for part in parts))
            told = {name: value for one in (frame, *parts) for name, value in one.items()}
            if not (told.get("until") and told.get("window", "").endswith("summer")):  # it may end before it begins
                yield told | {"text": text}


def verdicts(wanted: Fields, claims: list[Claim]) -> dict[str, bool]:
    """By column, whether it is right. The claim is right where it is the only one."""
    claims = [claim for claim in claims if claim.kind is not ClaimKind.SPELL]
    fitting = (one for one in claims if one.kind == wanted["kind"])
    claim = next((one for one in fitting if not one.to or same_club(one.to.name, wanted["to"])), None)
    right = {"claim": claim is not None and len(claims) == 1}
    if claim is not None:
        own, told = claim.from_ or claim.club, wanted.get("from") or wanted.get("club")
        right["own club"] = same_club(own.name, told) if own else not told
        right |= {name: value == wanted.get(name) for name, value in _fields(claim).items()}
    return right | {"all": all(right.values())}


def _fields(claim: Claim) -> Fields:
    fee = claim.fee and [claim.fee.low, claim.fee.high, claim.fee.currency]
    window = claim.when and claim.when.window
    return {"stage": claim.stage, "deal": claim.deal, "fee": fee, "until": claim.until, "window": window}


def main() -> None:
    """Print the share that is right, by part, language and field."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    groups: dict[tuple[str, str], list[dict[str, bool]]] = defaultdict(list)
    for path in sorted(FOLDER.glob("*/*.yaml")):
        part, language = path.parent.name, path.name.partition(".")[0]
        texts = list(composed(yaml.safe_load(path.read_text(encoding="utf-8"))))
        documents = (document_from_text(one["text"], key="composed", language=language, date=DAY) for one in texts)
        for wanted, (_, read) in zip(texts, read_ahead(reader, documents, Pace()), strict=True):
            right = verdicts(wanted, claims_of(read))
            groups[part, "all"].append(right)
            groups[part, language].append(right)
            if errors and part == "dev" and not right["all"]:
                print(wanted["text"], [name for name in right if not right[name] and name != "all"])
    print(f"| part | language | sentences | {' | '.join(COLUMNS)} |\n|---|---|---:|{'---:|' * len(COLUMNS)}")
    for (part, language), group in sorted(groups.items()):
        shares = (f"{mean(right[name] for right in group if name in right):.3f}" for name in COLUMNS)
        print(f"| {part} | {language} | {len(group):,} | {' | '.join(shares)} |")


if __name__ == "__main__":
    main()
