"""Is a condition read as the event that it tells, so that chains can follow it?

    python benchmarks/bench_conditions.py [--errors]

The labels are in tests/extraction/conditions.csv, on the annotated claims that have a condition. Rules are made on the
part "dev" of the reports retold; the errors of the part "aside" and of the made-up "chains" are never shown. Only
claims for which the reader finds some condition are counted: how many those are, bench_quality.py says.

A second table tells how often an "if" about a match or an injury is taken for a condition: sentences that nothing has
learned from are set into texts kept aside.
"""

from collections import Counter, defaultdict
from dataclasses import replace

from labelled import FOLDERS, REGISTER, ROOT, labelled, print_shares, wants_errors

from mercato.evaluation.matching import same_person
from mercato.evaluation.runner import corpus_sets
from mercato.evaluation.suppositions import with_supposition
from mercato.extraction import RuleReader
from mercato.extraction.learned import chosen_judge
from mercato.model import Claim, ClaimKind


def told(claim: Claim) -> str:
    """The event in a claim's condition as the labels call it; empty where it has words alone."""
    condition = claim.condition
    if condition is None or condition.kind is None:
        return ""
    if condition.kind is not ClaimKind.MOVE:
        return "leaves" if (condition.kind is ClaimKind.EXIT) is not condition.negated else "stays"
    if condition.negated:
        return "fails"
    return "leaves" if condition.from_ is not None and condition.from_ == claim.to else "joins"


def print_misled() -> None:
    """By set, the share of texts in which some claim hangs on the sentence that was set in."""
    if (judge := chosen_judge()) is None:
        return
    readers = [RuleReader(REGISTER, judge=one) for one in (replace(judge, conditions=None), judge)]
    print("\n| set | texts | misled, networks alone | misled |\n|---|---:|---:|---:|")
    for some in (one for folder in ("retold", "corpus") for one in corpus_sets(ROOT / folder / "held_out")):
        if some.name in ("held_out/reports", "held_out/news", "held_out/sentences"):
            texts = [varied for text in some.texts() if (varied := with_supposition(text, kept_aside=True))]
            misled = (
                sum(
                    any(c.condition and c.condition.text in added for c in one.read(text.document))
                    for text, added in texts
                )
                for one in readers
            )
            print(f"| {some.name} | {len(texts)} | {' | '.join(f'{count / len(texts):.2f}' for count in misled)} |")


def main() -> None:
    """Print precision and recall by part and event."""
    errors = wants_errors(__doc__)
    counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for part in FOLDERS:
        for label, _, claim in labelled("conditions.csv", part):
            if claim.condition is None:
                continue
            wanted, event, whose = label["event"], told(claim), claim.condition.person
            right = wanted == event and whose is not None and same_person(label["whose"], whose.name)
            for row in (wanted, "all") if wanted else ():
                counts[part, row].update(labelled=1)
            for row in (event, "all") if event else ():
                counts[part, row].update(told=1, right=right)
            if errors and part == "dev" and (wanted or event) and not right:
                got = f"got {event} {whose.name if whose else ''}"
                print(label["text"], label["person"], claim.condition.text, wanted, label["whose"], got, sep=" | ")
    order = list(FOLDERS)
    print_shares("event", dict(sorted(counts.items(), key=lambda row: (order.index(row[0][0]), row[0][1]))))
    print_misled()


if __name__ == "__main__":
    main()
