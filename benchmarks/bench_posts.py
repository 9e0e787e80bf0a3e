"""Is a caretaker, an assistant or a director told from a head coach? On real news retold, and on made-up items.

    python benchmarks/bench_posts.py [--errors]

tests/extraction/posts.csv has those steps of staff in the retold texts that are not about a head coach;
post_items.csv has texts of its own. Rules are made on the parts "dev"; the errors of the parts "aside" are never shown.
Claims that the reader doesn't find are not counted, nor those of a women's or a second team: its name tells the post.
"""

import csv
from collections import Counter, defaultdict
from collections.abc import Iterator

from labelled import REGISTER, ROOT, Label, print_shares, wants_errors

from mercato.evaluation.matching import same_claim
from mercato.evaluation.runner import corpus_sets
from mercato.extraction import RuleReader
from mercato.model import STEP_KINDS, Claim, Document, Post, Role
from mercato.model.schema import claim_to_schema
from mercato.rumours.clubs import is_further_team
from mercato.sources import document_from_text

RETOLD = {"dev": ("feeds", "reports"), "aside": ("held_out/feeds", "held_out/reports", "held_out/conditions")}
READER = RuleReader(REGISTER)
Text = tuple[Document, list[Label]]
"""With a label for each step of staff."""


def rows(name: str, part: str) -> list[Label]:
    """Those of one part of a table."""
    with (ROOT / "tests" / "extraction" / name).open(encoding="utf-8") as file:
        return [row for row in csv.DictReader(file) if row["part"] == part]


def retold(part: str) -> Iterator[Text]:
    """The retold texts that are about staff."""
    posts = {(row["text"], row["kind"], row["person"]): row["post"] for row in rows("posts.csv", part)}
    for folder in RETOLD[part]:
        (texts,) = corpus_sets(ROOT / "retold" / folder)
        for id_, gold in texts.gold.items():
            steps = [claim for claim in gold if claim.get("role") == Role.COACH and claim["kind"] in STEP_KINDS]
            if steps and (document := texts.document(id_)):
                yield document, [{**one, "post": posts.get((id_, one["kind"], one["person"]), "")} for one in steps]


def made_up(part: str) -> Iterator[Text]:
    """The items, one of two claims twice."""
    for row in rows("post_items.csv", part):
        document = document_from_text(row["text"].replace("\\n", "\n"), key="item", language=row["language"])
        yield document, [{**row, "to": row["club"], "from": row["club"]}]


def found(document: Document, labels: list[Label]) -> Iterator[tuple[Label, Claim]]:
    """The labelled claims that the reader finds."""
    claims = [claim for claim in READER.read(document) if not (claim.goal and is_further_team(claim.goal.name))]
    for label in labels:
        if claim := next((one for one in claims if same_claim(label, claim_to_schema(one))), None):
            yield label, claim


def main() -> None:
    """Print precision and recall by part and post."""
    errors = wants_errors(__doc__)
    counts: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for part in RETOLD:
        for name, texts in ((f"{part}, retold", retold(part)), (f"{part}, made up", made_up(part))):
            pairs = [(text[0], *pair) for text in texts for pair in found(*text)]
            for document, label, claim in pairs:
                wanted, told = label["post"] or Post.COACH, claim.post or Post.COACH
                counts[name, wanted].update(labelled=1, right=wanted == told)
                counts[name, told].update(told=1)
                if errors and part == "dev" and wanted != told:
                    print(claim.kind, claim.person.name, wanted, f"got {told}", repr(document.text), sep=" | ")
    print_shares("post", {key: counts[key] for key in sorted(counts)})


if __name__ == "__main__":
    main()
