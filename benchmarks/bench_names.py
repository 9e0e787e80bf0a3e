"""Are people read whole whom the register does not have?

    python benchmarks/bench_names.py PEOPLE.csv [--errors]

Real names (the column `name`) open a plain sentence on a signing: the hardest place, as any word has a capital there.
Rules were made on the part dev. The lists of first names and surnames have many words of both parts.
"""

import argparse
import csv
import random
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from labelled import REGISTER

from mercato.extraction import RuleReader
from mercato.model import ClaimKind
from mercato.register.index import fold_name
from mercato.sources import document_from_text

SENTENCES = {
    "en": "{} signs for Lille.",
    "it": "{} firma con il Lille.",
    "es": "{} ficha por el Lille.",
    "pt": "{} assina pelo Lille.",
    "fr": "{} signe à Lille.",
    "de": "{} wechselt zu Lille.",
}
EACH, BATCH = 1500, 50
VERDICTS = RIGHT, CUT, INVENTED, LOST = "right", "name cut", "a seller invented", "not one move"


def verdicts(names: Sequence[str], language: str, reader: RuleReader) -> Iterator[tuple[str, str]]:
    """Each name that the register lacks, with what came of it."""
    for start in range(0, len(names), BATCH):
        batch = [name for name in names[start : start + BATCH] if not REGISTER.people_called(name)]
        texts = [document_from_text(SENTENCES[language].format(name), key=name, language=language) for name in batch]
        for name, claims in zip(batch, reader.read_batch(texts), strict=True):
            moves = [claim for claim in claims if claim.kind is ClaimKind.MOVE]
            if len(moves) != 1:
                yield name, LOST
            elif moves[0].from_:
                yield name, INVENTED
            else:
                yield name, RIGHT if fold_name(moves[0].person.name) == fold_name(name) else CUT


def main() -> None:
    """A row for each part; no name is in two, or in two languages."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("people", type=Path, help="a CSV as for `mercato register import`")
    parser.add_argument("--errors", action="store_true", help="show what is wrong in the part dev")
    asked, reader = parser.parse_args(), RuleReader(REGISTER)
    with asked.people.open(encoding="utf-8", newline="") as file:
        names = [row["name"] for row in csv.DictReader(file) if " " in row["name"]]
    random.Random(1).shuffle(names)
    names = list(dict.fromkeys(names))
    print(f"| part | {' | '.join(VERDICTS)} |\n|---|{'---:|' * len(VERDICTS)}")
    for part in ("dev", "aside"):
        counts: Counter[str] = Counter()
        for language in SENTENCES:
            taken, names = names[:EACH], names[EACH:]
            for name, verdict in verdicts(taken, language, reader):
                counts[verdict] += 1
                if asked.errors and part == "dev" and verdict != RIGHT:
                    print(f"{language}, {verdict}: {name}")
        print(f"| {part} | {' | '.join(f'{counts[verdict]:,}' for verdict in VERDICTS)} |")


if __name__ == "__main__":
    main()
