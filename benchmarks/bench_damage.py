"""Are reports still read as scrapers, dumps and mails hand them over?

    python benchmarks/bench_damage.py [--errors]

First a third of the reports kept aside is damaged in one way at a time. The reader was mended against these very
forms, on other reports: the table tells what each still costs, not how often it occurs. Then the lines of
tests/sources/furniture.csv are put between two paragraphs.
"""

import csv
import json
import re
import textwrap
from collections import Counter
from collections.abc import Callable

from labelled import PARTS, REGISTER, ROOT, wants_errors

from mercato.evaluation.runner import Annotated, GoldSet, corpus_sets, evaluate_set
from mercato.extraction import RuleReader
from mercato.extraction.grammar.tokens import one_of
from mercato.model import Document
from mercato.sources import document_from_text

Damage = Callable[[str, re.Pattern[str]], str]
"""Changes a text; the pattern finds the people of its claims, in a group, with the spaces around them."""
FIGURES = ("move pairs", "stage", "sources")
MENU = "Home\nNews\nArsenal\nJuventus\nBarcelona\nBenfica\nVideo"
LEAD_IN = "Marco Lindauer.- Valencia, 12 (XNS) -"
CAPTION = "Nico Varenga, Everton - Fulham. REUTERS/Marco Lindauer"
NEIGHBOURS = "Previous articleNico Varenga - Chelsea\nNext articleJack Moss - Everton"
PROSE = "Fulham would like to sign a goalkeeper before the season begins."


def quoted_in_a_mail(text: str) -> str:
    """Wrapped, with a mark before each line."""
    return "\n".join(f"> {line}" for part in text.split("\n") for line in textwrap.wrap(part, 70) or [""])


def broken_at(text: str, names: re.Pattern[str]) -> str:
    """Below the headline each name has a line of its own, and no line is empty."""
    headline, _, body = text.partition("\n")
    return re.sub(r"\n+", "\n", "\n".join([headline, *names.split(body)]))


DAMAGES: dict[str, Damage] = {
    "none": lambda text, _: text,
    "a line end around each name": broken_at,
    "a string of JSON, not decoded": lambda text, _: json.dumps(text)[1:-1],
    "Windows' letters read as Latin-1": lambda text, _: text.replace("'", "\x92").replace("€", "\x80"),
    "quoted in a mail": lambda text, _: quoted_in_a_mail(text),
    "‘speech’ in single, curled marks": lambda text, _: re.sub(r'(?<![^\s(])"', "‘", text).replace('"', "’"),
    "footnotes": lambda text, _: re.sub(r"(?<=[a-z]{3}\.)(?=\s)", "[1]", text),
    "names in capitals": lambda text, names: names.sub(lambda name: name[0].upper(), text),
    "a menu above, tags below": lambda text, _: f"{MENU}\n\n{text}\n\nTags: Arsenal, Harry Kane",
    "the writer's bare name under the headline": lambda text, _: text.replace("\n", "\n\nMarco Lindauer\n\n", 1),
    "writer, town and day run into the text": lambda text, _: re.sub(r"\n+", f"\n\n{LEAD_IN} ", text, count=1),
    "a caption with an agency's credit": lambda text, _: text.replace("\n", f"\n\n{CAPTION}\n\n", 1),
    "links to the stories before and after": lambda text, _: f"{text}\n\n{NEIGHBOURS}",
    "all on one line (not mended)": lambda text, _: " ".join(text.split()),
    "no space around names": lambda text, names: names.sub(r"\1", text),
}


def damaged(report: Annotated, damage: Damage) -> Document:
    """The document that the damaged text of a report becomes."""
    was, people = report.document, one_of({claim["person"] for claim in report.gold})
    text, day = damage(was.text, re.compile(rf" ?\b({people})\b ?")), str(was.published or "")
    return document_from_text(text, key=was.key, language=was.language, date=day, outlet=was.outlet)


def print_damages() -> None:
    """A row for each form."""
    (whole,) = corpus_sets(PARTS["aside"])
    reader, reports = RuleReader(REGISTER), list(whole.texts())[::3]
    gold = {one.id: one.gold for one in reports}
    print(f"| damage to {len(gold)} reports | person and destination, F1 | stage | sources, F1 |\n|---|---:|---:|---:|")
    for name, damage in DAMAGES.items():
        documents = {one.id: damaged(one, damage) for one in reports}
        figures = evaluate_set(GoldSet(name, gold, "", documents.get), reader).report.figures()
        print(f"| {name} | {' | '.join(f'{figures[figure]:.2f}' for figure in FIGURES)} |")


def print_furniture(errors: bool) -> None:
    """A row for each part of the table."""
    lines: Counter[tuple[str, str]] = Counter()
    unread: Counter[tuple[str, str]] = Counter()
    with (ROOT / "tests" / "sources" / "furniture.csv").open(encoding="utf-8") as file:
        for row in csv.DictReader(file):
            document = document_from_text(f"{PROSE}\n\n{row['line']}\n\n{PROSE}", key="line", language=row["language"])
            is_read = any(block.kind.is_read for block in document.blocks[1:-1])
            lines[row["part"], row["is"]] += 1
            unread[row["part"], row["is"]] += not is_read
            if errors and row["part"] == "dev" and is_read != (row["is"] == "news"):
                print(f"{row['is']}: {row['line']}")
    print("\n| part | furniture left unread | news that looks like it, lost |\n|---|---:|---:|")
    for part in PARTS:
        cells = (f"{unread[part, sort]} of {lines[part, sort]}" for sort in ("furniture", "news"))
        print(f"| {part} | {' | '.join(cells)} |")


def main() -> None:
    """Print both tables."""
    errors = wants_errors(__doc__)
    print_damages()
    print_furniture(errors)


if __name__ == "__main__":
    main()
