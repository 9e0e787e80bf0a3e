"""What does the model of brief texts add to the networks, on texts that neither has learned from, and at what cost?

    python benchmarks/bench_briefs.py

In brackets: the networks alone. The column is left out where the shared data is not there.
"""

from dataclasses import replace
from time import process_time

from bench_quality import SETS, SHARED, kept_aside
from labelled import REGISTER

from mercato.evaluation.runner import GoldSet, evaluate_set
from mercato.evaluation.scoring import Report
from mercato.extraction import RuleReader
from mercato.extraction.learned import chosen_judge

FEEDS = "held_out/feeds"
BRIEF = (FEEDS, "held_out/column", "held_out/headlines", "held_out/sentences", "held_out/leads")


def figures(report: Report) -> list[float]:
    """Those of the table."""
    kinds = (report.by_kind[kind].f1 or 0 for kind in ("exit", "stay"))
    return [*kinds, *(report.figures()[name] for name in ("all claims", "stage", "silent"))]


def seconds(texts: GoldSet, reader: RuleReader) -> float:
    """Of the processor, for reading a set."""
    start = process_time()
    evaluate_set(texts, reader)
    return process_time() - start


def main() -> None:
    """Print the figures by set, and the ratio of the times."""
    if (judge := chosen_judge()) is None:
        raise SystemExit("The networks are switched off. Unset MERCATO_NETWORK.")
    both, alone = (RuleReader(REGISTER, judge=one) for one in (judge, replace(judge, briefs=None)))
    sets = kept_aside(SHARED / "data" if (SHARED / "data").is_dir() else None)
    print("| set | exits, stays | exits, F1 | stays, F1 | all claims, F1 | stage | left alone |\n|---|" + "---:|" * 6)
    for name in (name for name in BRIEF if name in sets):
        one, other = (evaluate_set(sets[name], reader).report for reader in (both, alone))
        cells = (f"{a:.3f} ({b:.3f})" for a, b in zip(figures(one), figures(other), strict=True))
        print(f"| {SETS[name]} | {one.by_kind['exit'].gold}, {one.by_kind['stay'].gold} | {' | '.join(cells)} |")
    print()
    print(f"The items take {seconds(sets[FEEDS], both) / seconds(sets[FEEDS], alone):.2f} times as long with it.")


if __name__ == "__main__":
    main()
