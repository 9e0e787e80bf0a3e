"""How well are texts read that nothing was learned from? By set and by language, beside the rules alone.

    python benchmarks/bench_quality.py [--docs docs/reading.md]

The sets whose texts lie in the shared data are left out, with a message, where that is not there.
"""

import argparse
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT))

from benchmarks.bench_reading import SHARED, write_into  # noqa: E402
from mercato.evaluation.runner import HELD_OUT, GoldSet, Result, evaluate_set, gold_folder_sets, sample_set  # noqa: E402
from mercato.evaluation.scoring import Report  # noqa: E402
from mercato.extraction import RuleReader  # noqa: E402
from mercato.register import load_register  # noqa: E402

RETOLD = "held_out/reports"
SETS = {
    RETOLD: "real reports, retold",
    "held_out/feeds": "real items of feeds, retold",
    "held_out/conditions": "real reports with a condition",
    "held_out/column": "column, September",
    "gossip_last": "column, last batch",
    "posts_last": "posts",
    HELD_OUT: "samples",
    "held_out/long": "corpus, long",
    "held_out/news": "corpus, news",
    "held_out/articles": "corpus, articles",
    "held_out/sentences": "corpus, sentences",
    "held_out/stages": "corpus, stages",
    "held_out/chains": "corpus, chains",
    "held_out/provisos": "corpus, provisos",
    "held_out/parts": "corpus, parts",
    "held_out/idioms": "corpus, idioms",
    "held_out/other": "corpus, other news",
    "held_out/headlines": "corpus, headlines",
    "held_out/pitfalls": "corpus, pitfalls",
    "held_out/lists": "corpus, lists",
    "held_out/tickers": "corpus, tickers",
    "held_out/deals": "corpus, deals",
    "held_out/sellers": "corpus, sellers",
    "held_out/tenures": "corpus, tenures",
    "held_out/anaphors": "corpus, anaphors",
    "held_out/backgrounds": "corpus, backgrounds",
    "held_out/landmarks": "corpus, landmarks",
    "held_out/leads": "corpus, leads",
    "held_out/eves": "corpus, eves",
    "held_out/endings": "corpus, endings",
    "held_out/sidelines": "corpus, sidelines",
    "held_out/general": "corpus, general feeds",
    "held_out/arrivals": "corpus, arrivals",
    "held_out/sums": "corpus, sums",
    "held_out/notices": "corpus, notices",
    "held_out/cliches": "corpus, clichés",
}
FIGURES = {
    "move pairs": "person and destination, F1",
    "all claims": "all claims, F1",
    "stage": "stage",
    "from": "club left",
    "deal": "deal",
    "fee": "fee",
    "condition": "condition or none",
    "conditions": "conditions, F1",
    "sources": "sources, F1",
    "silent": "texts without a claim left alone",
}


def kept_aside(texts: Path | None) -> dict[str, GoldSet]:
    """The sets that training never sees, by name; `texts` holds the column and the posts."""
    folders = [ROOT / "retold" / "held_out", ROOT / "corpus" / "held_out"]
    if texts is not None:
        folders += [ROOT / "mercato" / "evaluation" / "data" / name for name in ("gossip_last", "posts_last")]
    found = [sample_set(held_out=True), *(some for folder in folders for some in gold_folder_sets(folder, texts))]
    return {some.name: some for some in found if some is not None}


def table(rows: Mapping[str, tuple[Report, Report]]) -> Iterator[str]:
    """A row for each pair of reports, the second in brackets; a cell is empty where nothing was asked."""
    yield f"| | texts, moves | {' | '.join(FIGURES.values())} |"
    yield "|---|---:|" + "---:|" * len(FIGURES)
    for title, (report, other) in rows.items():
        ours, beside = figures_of(report), figures_of(other)
        cells = (
            f"{ours[name]:.2f} ({beside[name]:.2f})" if name in ours and name in beside else "" for name in FIGURES
        )
        yield f"| {title} | {report.texts:,}, {report.move_pairs.gold:,} | {' | '.join(cells)} |"


def figures_of(report: Report) -> dict[str, float]:
    """Conditions are rare: without their own F1, a reader that sees none would look good."""
    return {**report.figures(), **({"conditions": report.conditions.f1 or 0.0} if report.conditions.gold else {})}


def page(results: Mapping[str, tuple[Result, Result]]) -> Iterator[str]:
    """All tables, of the reader's results and those of the rules alone."""
    yield from table({SETS[name]: (ours.report, rules.report) for name, (ours, rules) in results.items()})
    for name, title in (
        (RETOLD, "The real reports retold, by language."),
        (
            HELD_OUT,
            "The samples kept aside, by language. They are few: one article moves a figure by a tenth and more.",
        ),
    ):
        ours, rules = results[name]
        yield from ("", title, "")
        yield from table({code: (report, rules.by_language[code]) for code, report in ours.by_language.items()})
    errors = [ours.reliability.calibration_error for ours, _ in results.values() if ours.reliability is not None]
    yield ""
    yield f"On these sets confidence lies {min(errors):.2f} to {max(errors):.2f} from the share that is right."


def main() -> int:
    """Measure and print."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", 1)[0])
    parser.add_argument("--docs", type=Path, help="a page to put the tables into")
    docs = parser.parse_args().docs
    sets = kept_aside(SHARED / "data" if (SHARED / "data").is_dir() else None)
    if missing := [title for name, title in SETS.items() if name not in sets]:
        print(f"Left out, as no shared data lies at {SHARED}: {'; '.join(missing)}.", file=sys.stderr)
    register = load_register(user=False)
    reader, rules = RuleReader(register), RuleReader(register, judge=False)
    results = {
        name: (evaluate_set(sets[name], reader), evaluate_set(sets[name], rules)) for name in SETS if name in sets
    }
    lines = list(page(results))
    print("\n".join(lines))
    if docs:
        write_into(docs, lines)
    return 0


if __name__ == "__main__":
    sys.exit(main())
