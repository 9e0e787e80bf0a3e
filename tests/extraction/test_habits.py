"""How outlets write, as against how annotated texts do: epithets, date lines, nicknames, brackets, journalese.

Each row of `habits/*.csv` is a text of ours with one such habit, and all that a careful reader takes from it.
"""

import csv
from pathlib import Path

import pytest

from mercato.extraction.grammar.language import languages
from mercato.extraction.grammar.word_lists import last_names
from mercato.model import Claim, Role
from mercato.model.languages import listed_lines
from mercato.register.index import fold_name
from tests.extraction.reading import reader, steps

DAY = "2025-07-10"
TABLES = sorted((Path(__file__).parent / "habits").glob("*.csv"))
CASES = [(table.stem, row) for table in TABLES for row in csv.DictReader(table.read_text("utf-8").splitlines())]


def in_words(claim: Claim) -> str:
    """ "move Tom Harkin from Hull City to Leeds United bid permanent 5m GBP by Sky Sports"."""
    fee = claim.fee
    amounts = "-".join(f"{amount / 1e6:g}" for amount in sorted({fee.low, fee.high})) if fee else ""
    clubs = (("from", claim.from_), ("to", claim.to), ("at", claim.club))
    words = (
        claim.kind,
        claim.role is Role.COACH and "coach",
        claim.person.name,
        *(f"{word} {club.name}" for word, club in clubs if club),
        claim.stage,
        claim.deal,
        fee and f"{amounts}m {fee.currency}",
        claim.until and f"until {claim.until}",
        *(f"by {source}" for source in claim.attribution.sources),
    )
    return " ".join(str(word) for word in words if word)


@pytest.mark.parametrize(("language", "case"), CASES, ids=[f"{language}-{case['habit']}" for language, case in CASES])
def test_a_habit_is_read(language: str, case: dict[str, str]) -> None:
    claims = steps(case["text"].replace(r"\n", "\n"), DAY, language)
    assert "; ".join(sorted(map(in_words, claims))) == case["claims"]


@pytest.mark.parametrize("language", languages())
def test_no_listed_place_hides_a_club_or_a_surname(language: str) -> None:
    places = listed_lines(f"languages/{language}/places.txt")
    assert [place for place in places if reader().register.is_club(place) or fold_name(place) in last_names()] == []


def test_a_condition_is_told_with_what_adorns_a_name() -> None:
    (claim,) = steps("Leeds will sell Jack Moss if they sign Golden Boot winner Tom Harkin.", DAY)
    assert claim.condition is not None
    assert claim.condition.text == "if they sign Golden Boot winner Tom Harkin"
