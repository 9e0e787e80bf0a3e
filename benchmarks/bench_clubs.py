"""Are clubs read whole that the register does not have?

    python benchmarks/bench_clubs.py CLUBS.csv [--errors]

Real names (the columns `name` and `country`) stand in plain sentences, as buyer and as seller. Each language has the
clubs of its own countries, and some of the others. Rules were made on the part dev; no club is in both parts.
"""

from __future__ import annotations

import argparse
import csv
import random
import re
import zlib
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from labelled import REGISTER

from mercato.evaluation.matching import same_club
from mercato.extraction import RuleReader
from mercato.model import Claim, ClaimKind, EvidenceRole
from mercato.sources import document_from_text

SENTENCES = {
    "en": (
        "{buyer} have made a bid for Fulham midfielder Tom Harkin.",
        "Fulham midfielder Tom Harkin has joined {buyer} on loan.",
        "Fulham have signed midfielder Tom Harkin from {seller} for an undisclosed fee.",
        "Fulham are keen on {seller} midfielder Tom Harkin.",
    ),
    "it": (
        "Il {buyer} ha fatto un'offerta per Luca Ferrante, centrocampista del Parma.",
        "Il centrocampista Luca Ferrante lascia il Parma e passa in prestito al {buyer} fino a giugno.",
        "Il Parma ha acquistato il centrocampista Luca Ferrante dal {seller} a titolo definitivo.",
        "Il Parma segue Luca Ferrante, centrocampista del {seller}.",
    ),
    "es": (
        "El {buyer} ha presentado una oferta por Pablo Ferrán, centrocampista del Getafe.",
        "El Getafe cede al centrocampista Pablo Ferrán al {buyer} hasta junio.",
        "El Getafe ha fichado al centrocampista Pablo Ferrán, procedente del {seller}.",
        "El Getafe sigue a Pablo Ferrán, centrocampista del {seller}.",
    ),
    "pt": (
        "O {buyer} fez uma proposta por Tiago Fontes, médio do Braga.",
        "O Braga empresta o médio Tiago Fontes ao {buyer} até junho.",
        "O Braga contratou o médio Tiago Fontes, que jogava no {seller}.",
        "O Braga está interessado em Tiago Fontes, médio do {seller}.",
    ),
    "fr": (
        "{buyer} a fait une offre pour Hugo Marchal, le milieu de Lille.",
        "Lille prête son milieu Hugo Marchal à {buyer} jusqu'en juin.",
        "Lille a recruté le milieu Hugo Marchal en provenance de {seller}.",
        "Lille suit Hugo Marchal, le milieu de {seller}.",
    ),
    "de": (
        "{buyer} hat ein Angebot für Jonas Hollbeck vom VfL Bochum abgegeben.",
        "Der VfL Bochum verleiht Mittelfeldspieler Jonas Hollbeck bis Juni an {buyer}.",
        "Der VfL Bochum hat Mittelfeldspieler Jonas Hollbeck von {seller} verpflichtet.",
        "Der VfL Bochum ist an Jonas Hollbeck ({seller}) interessiert.",
    ),
}
COUNTRIES = {
    "en": ("England", "United Kingdom", "Scotland", "Ireland", "United States"),
    "it": ("Italy",),
    "es": ("Spain", "Argentina", "Mexico", "Colombia", "Chile"),
    "pt": ("Portugal", "Brazil"),
    "fr": ("France", "Belgium"),
    "de": ("Germany", "Austria", "Switzerland"),
}
FOREIGN, BATCH = 120, 50
VERDICTS = WHOLE, CUT, MISTAKEN, LOST = "whole", "name cut", "taken for a known club", "not one move with it"
_YEAR = re.compile(r" \d+$")
_CATALOGUED = re.compile(r"^[a-z]|\(|women's")  # as no news writes a name: "Braga (women)"


def unknown_clubs(path: Path) -> list[dict[str, str]]:
    """The rows of clubs that the register has under none of their names."""
    with path.open(encoding="utf-8", newline="") as file:
        rows = [row for row in csv.DictReader(file) if row["id"] not in REGISTER.clubs]
    rows = [row for row in rows if not any(map(REGISTER.is_club, (row["name"], *row["aliases"].split("|"))))]
    return [row for row in rows if not _CATALOGUED.search(row["name"])]


def verdict(name: str, is_buyer: bool, claims: Sequence[Claim]) -> tuple[str, str]:
    """What came of a name, and which one stands in its place."""
    moves = [claim for claim in claims if claim.kind is ClaimKind.MOVE]
    clubs = [move.to if is_buyer else move.from_ for move in moves]
    if len(clubs) != 1 or (club := clubs[0]) is None:
        return LOST, ", ".join(club.name if club else "-" for club in clubs)
    if club.id:
        return MISTAKEN, club.name
    # A club may be called without "Futebol Clube" or its year, as long as no such word is taken for something else.
    role = EvidenceRole.TO if is_buyer else EvidenceRole.FROM
    is_covered = any(one.role is role and name in one.span.text for one in moves[0].evidence)
    return WHOLE if is_covered or same_club(club.name, _YEAR.sub("", name)) else CUT, club.name


def verdicts(names: Sequence[str], language: str, reader: RuleReader) -> Iterator[tuple[str, str, str]]:
    """Each sentence of a language with each name, and its verdict."""
    tasks = [(name, frame) for name in names for frame in SENTENCES[language]]
    for start in range(0, len(tasks), BATCH):
        batch = tasks[start : start + BATCH]
        texts = [frame.format(buyer=name, seller=name) for name, frame in batch]
        read = reader.read_batch([document_from_text(text, key=text, language=language) for text in texts])
        for (name, frame), text, claims in zip(batch, texts, read, strict=True):
            yield text, *verdict(name, "{buyer}" in frame, claims)


def main() -> None:
    """A row for each part and language."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clubs", type=Path, help="a CSV as for `mercato register import`")
    parser.add_argument("--errors", action="store_true", help="show what is wrong in the part dev")
    asked, reader = parser.parse_args(), RuleReader(REGISTER)
    clubs = unknown_clubs(asked.clubs)
    print(f"| part | language | sentences | {' | '.join(VERDICTS)} |\n|---|---|---:|{'---:|' * len(VERDICTS)}")
    for half, part in enumerate(("dev", "aside")):
        rows, total = [row for row in clubs if zlib.crc32(row["id"].encode()) % 2 == half], Counter[str]()
        for language, countries in COUNTRIES.items():
            foreign = [row["name"] for row in rows if row["country"] not in countries]
            names = [row["name"] for row in rows if row["country"] in countries]
            names += random.Random(language).sample(foreign, min(FOREIGN, len(foreign)))
            counts = Counter[str]()
            for text, told, name in verdicts(names, language, reader):
                counts[told] += 1
                if asked.errors and part == "dev" and told != WHOLE:
                    print(f"{told} ({name}): {text}")
            total += counts
            print(_row(part, language, counts))
        print(_row(part, "all", total))


def _row(part: str, language: str, counts: Counter[str]) -> str:
    shares = " | ".join(f"{counts[told] / max(counts.total(), 1):.2f}" for told in VERDICTS)
    return f"| {part} | {language} | {counts.total():,} | {shares} |"


if __name__ == "__main__":
    main()
