"""From the texts of whole stories, in several languages, to what their rumours say: against the writers' keys.

    python benchmarks/bench_stories.py [--errors]

Each story is read into a ledger of its own. Stage, status, fee and origins are asked of the rumours that were found and
that the key has in several texts.
"""

from __future__ import annotations

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from labelled import REGISTER, wants_errors

from mercato.extraction import RuleReader
from tests.rumours.stories import KEPT_ASIDE, STORIES, Score, judged


def main() -> None:
    """Print for each question the share of right answers, and how often it was asked."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    for title, folder in (("stories", ""), ("clubs' own news, text by text", "clubs")):
        dev, aside = (judged(part / folder, reader, REGISTER) for part in (STORIES, KEPT_ASIDE))
        if errors:
            print(*dev.errors, sep="\n")
        print(f"\n| {title} | dev | kept aside |\n|---|---:|---:|")
        for question in dev.shares():
            print(f"| {question} | {_cell(dev, question)} | {_cell(aside, question)} |")


def _cell(score: Score, question: str) -> str:
    return f"{score.shares()[question]:.2f} of {score.asked[question]:,}"


if __name__ == "__main__":
    main()
