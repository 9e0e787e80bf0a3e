"""Are clubs read whole that the register does not have?

    python benchmarks/bench_clubs.py CLUBS.csv [--errors]

Real names (the columns `name` and `country`) stand in plain sentences, as buyer and as seller. Each language has the
clubs of its own countries, and some of the others. Rules were made on the part dev; no club is in both parts, but the
sentences are.

Headlines say "Chorley", not "Chorley FC". So in the second table such a short name takes the place of a known club's
in the real items of feeds that are kept aside, and the clubs are those of the part aside.
"""

import argparse
import csv
import random
import re
import zlib
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from labelled import REGISTER, ROOT

from mercato.evaluation.matching import same_club
from mercato.evaluation.network.fitting import lessons_of
from mercato.evaluation.network.variants import Text, Variant, places_of, with_club_called
from mercato.evaluation.runner import GoldSet, corpus_sets, evaluate_set
from mercato.extraction import RuleReader
from mercato.extraction.grammar.word_lists import club_words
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
FOREIGN, BATCH, NAMES_FOR_EACH = 120, 50, 3
UNAIDED = "all, without the model of clubs"
FIGURES = ("all claims", "from")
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


def short_names(rows: Sequence[dict[str, str]], language: str) -> list[str]:
    """The clubs of a language's countries without their letters, form and year, where that leaves no known name.

    Women's teams are left out: the reader gives them another name than the text's, "Linfield Women" for "Ladies".
    """
    dropped = {word.lower() for sort in ("letters", "forms", "fillers") for word in club_words()[sort]}
    names = (row["name"].split() for row in rows if row["country"] in COUNTRIES[language])
    names = (name for name in names if club_words()["women"].isdisjoint(word.lower() for word in name))
    own = ([w for w in name if w.replace(".", "").lower() not in dropped and not w[0].isdigit()] for name in names)
    short = {" ".join(words) for words in own if words and words[0][0].isupper() and words[-1][0].isupper()}
    return sorted(name for name in short if not REGISTER.index.lookup(name))


def renamed(texts: Sequence[Text], names: Sequence[str]) -> Iterator[tuple[Variant, Variant]]:
    """Items as they are, and with one of the names for a club that they call by its name, not by a nickname."""
    for text in texts:
        dice, written = random.Random(text.document.text), text.document.text
        places = {club: places_of(text, club) for club in text.claimed_clubs}
        clubs = [club for club, some in places.items() if some and all(REGISTER.is_club(written[a:b]) for a, b in some)]
        for name in dice.sample(names, NAMES_FOR_EACH) if clubs else ():
            yield Variant(text.document, text.gold), with_club_called(text, dice.choice(clubs), name)


def print_items(clubs: Sequence[dict[str, str]], reader: RuleReader) -> None:
    """A row for each language, and one without the model of clubs; in brackets the same items with their own clubs."""
    (feeds,) = corpus_sets(ROOT / "retold" / "held_out" / "feeds")
    texts = [lesson.text for lesson in lessons_of(((one.document, one.gold) for one in feeds.texts()), reader)]
    pairs = [
        pair
        for code in COUNTRIES
        for pair in renamed([text for text in texts if text.document.language == code], short_names(clubs, code))
    ]
    unaided = RuleReader(REGISTER, judge=replace(reader.judge, clubs=None))
    known, small = (
        _figures(variants, reader) | {UNAIDED: _figures(variants, unaided)["all"]}
        for variants in zip(*pairs, strict=True)
    )
    counts = Counter(own.document.language for own, _ in pairs)
    print("| language | items | all claims, F1 | club left |\n|---|---:|---:|---:|")
    for code, count in (*counts.items(), ("all", len(pairs)), (UNAIDED, len(pairs))):
        cells = (f"{small[code][one]:.2f} ({known[code][one]:.2f})" for one in FIGURES)
        print(f"| {code} | {count:,} | {' | '.join(cells)} |")


def _figures(variants: Sequence[Variant], reader: RuleReader) -> dict[str | None, dict[str, float]]:
    """By language, and of "all"."""
    gold = {str(at): list(one.gold) for at, one in enumerate(variants)}
    documents = {str(at): one.document for at, one in enumerate(variants)}
    result = evaluate_set(GoldSet("items", gold, "", documents.get), reader)
    return {code: report.figures() for code, report in {**result.by_language, "all": result.report}.items()}


def _half(clubs: Sequence[dict[str, str]], half: int) -> list[dict[str, str]]:
    return [row for row in clubs if zlib.crc32(row["id"].encode()) % 2 == half]


def main() -> None:
    """A row for each part and language, then the table of items."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clubs", type=Path, help="a CSV as for `mercato register import`")
    parser.add_argument("--errors", action="store_true", help="show what is wrong in the part dev")
    asked, reader = parser.parse_args(), RuleReader(REGISTER)
    clubs = unknown_clubs(asked.clubs)
    print(f"| part | language | sentences | {' | '.join(VERDICTS)} |\n|---|---|---:|{'---:|' * len(VERDICTS)}")
    for half, part in enumerate(("dev", "aside")):
        rows, total = _half(clubs, half), Counter[str]()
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
    print()
    print_items(_half(clubs, 1), reader)


def _row(part: str, language: str, counts: Counter[str]) -> str:
    shares = " | ".join(f"{counts[told] / max(counts.total(), 1):.2f}" for told in VERDICTS)
    return f"| {part} | {language} | {counts.total():,} | {shares} |"


if __name__ == "__main__":
    main()
