"""From the texts of whole stories, in several languages, to what their rumours say: against the writers' keys.

    python benchmarks/bench_stories.py [--errors]

Each story is read into a ledger of its own. Stage, status, fee and origins are asked of the rumours that were found and
that the key has in several texts. The model's answers are recorded ones.
"""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from labelled import REGISTER, wants_errors

from mercato.extraction import RuleReader
from tests.extraction.replay import replaying
from tests.rumours.stories import KEPT_ASIDE, STORIES, Score, judged, stories


def main() -> None:
    """Print for each question the share of right answers, and how often it was asked."""
    errors, reader = wants_errors(__doc__), RuleReader(REGISTER)
    documents = {f"{story.id}/{one.key}": one for story in stories(KEPT_ASIDE) for one in story.documents()}
    by_model = {
        "kept aside, read by a model": judged(KEPT_ASIDE, replaying("stories.jsonl", documents, REGISTER), REGISTER)
    }
    for title, folder, more in (("stories", "", by_model), ("clubs' own news, text by text", "clubs", {})):
        dev, aside = (judged(part / folder, reader, REGISTER) for part in (STORIES, KEPT_ASIDE))
        if errors:
            print(*dev.errors, sep="\n")
        columns = {"dev": dev, "kept aside": aside, **more}
        print(f"\n| {title} | {' | '.join(columns)} |\n|---|{'---:|' * len(columns)}")
        for question in dev.shares():
            print(f"| {question} | {' | '.join(_cell(score, question) for score in columns.values())} |")


def _cell(score: Score, question: str) -> str:
    return f"{score.shares()[question]:.2f} of {score.asked[question]:,}" if score.asked[question] else ""


if __name__ == "__main__":
    main()
