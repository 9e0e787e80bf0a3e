"""Wordings that hold against the network: who buys, who stays, which sum is no fee. The cases are in `wordings.csv`."""

import csv
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from mercato.errors import DataFileError
from mercato.extraction.grammar import wordings
from mercato.extraction.grammar.language import languages
from mercato.model import Claim, Deal, Role
from tests.extraction.reading import candidates, document, steps

DAY = "2025-07-10"
with (Path(__file__).parent / "wordings.csv").open(encoding="utf-8") as file:
    CASES = list(csv.DictReader(file))


def in_short(claim: Claim) -> str:
    clubs = (f"{word} {club.name}" for word, club in (("from", claim.from_), ("to", claim.to)) if club)
    notes = {"with a fee": claim.fee, "with a source": claim.attribution.sources}
    words = (claim.kind, claim.role is Role.COACH and "coach", *clubs, claim.stage, claim.deal)
    return " ".join(str(word) for word in (*words, *(note for note, holds in notes.items() if holds)) if word)


def entries(text: str, language: str = "en") -> set[str]:
    return {wording.name for wording in candidates(text, language).wordings}


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case['language']}-{case['entry']}")
def test_a_wording_is_found_and_heeded(case: dict[str, str]) -> None:
    assert case["entry"] in entries(case["text"], case["language"])
    assert "; ".join(map(in_short, steps(case["text"], DAY, case["language"]))) == case["claims"]


@pytest.mark.parametrize(
    ("plain", "otherwise"),
    [
        ("Hull have given up hope of keeping Tom Harkin.", "Hull never have given up hope of keeping Tom Harkin."),
        ("Leeds bid for Tom Harkin. Hull turned it down.", "It is unclear whether Hull turned it down."),
        ("Tom Harkin has failed a medical at Leeds.", "Leeds will pull out if Tom Harkin has failed a medical."),
        ("Tom Harkin did not pass a medical at Leeds.", "In 2019 Tom Harkin did not pass a medical at Leeds."),
        ("Leeds rejected Tom Harkin's transfer request.", "Leeds rejected Tom Harkin's transfer request in 2019."),
    ],
    ids=["negated", "in doubt", "supposed", "of old", "of old, said behind"],
)
def test_what_is_not_said_to_be_so_now_tells_nothing(plain: str, otherwise: str) -> None:
    assert entries(plain)
    assert entries(otherwise) <= {"back_then"}


def test_a_headline_ends_as_a_sentence_does() -> None:
    assert entries("Leeds' pursuit of Tom Harkin is over") == {"given_up", "contests"}


def test_a_loan_with_an_option_to_extend_is_a_loan() -> None:
    (claim,) = steps("O Braga contratou Rui Teles por empréstimo, com opção de renovação.", DAY, "pt")
    assert claim.deal is Deal.LOAN


def test_the_form_of_one_deal_is_not_the_next_players() -> None:
    claims = steps("Roma weigh up a loan for Tom Harkin and also want Joe Marsh.", DAY)
    assert [claim.deal for claim in claims] == [Deal.LOAN, None]


def test_a_young_player_of_the_register_who_replaces_another_is_no_coach() -> None:
    (claim,) = steps("Milos Kerkez replaces Andy Robertson at Liverpool.", DAY)
    assert claim.role is Role.PLAYER


def test_each_item_of_a_line_has_its_own_credit() -> None:
    text = "Leeds want Tom Harkin. (Marca) Hull want Joe Marsh. (Bild)"
    assert [list(one.attribution.sources) for one in steps(text, DAY)] == [["Marca"], ["Bild"]]
    assert len(document("Leeds want Tom Harkin. (So they say) He is 24.").blocks) == 1


@pytest.mark.parametrize(
    ("language", "text"),
    [("en", "Leeds want Tom Harkin. He made 58 tackles, per FBref."), ("pt", "Rui Teles interessa ao Sport.")],
)
def test_who_only_counts_or_is_the_suitor_is_no_source(language: str, text: str) -> None:
    (claim,) = steps(text, DAY, language)
    assert not claim.attribution.sources


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("en", "Solly March has joined Leeds.", "Solly March"),
        ("en", "Leeds have signed Tyler French from Dundee.", "Tyler French"),
        ("de", "Werder holt Lars Lukas Mai vom FC Lugano.", "Lars Lukas Mai"),
    ],
)
def test_a_surname_may_be_a_month_or_a_nationality(language: str, text: str, name: str) -> None:
    assert [claim.person.name for claim in steps(text, DAY, language)] == [name]


@pytest.mark.parametrize(("who", "is_known"), [("Luton's Nigerian striker", False), ("Luton's goalkeeper", True)])
def test_a_namesake_at_another_club_is_not_the_registers(who: str, is_known: bool) -> None:
    (claim,) = steps(f"Leeds want {who} Mattia Perin.", DAY)
    assert (claim.person.id is not None) is is_known


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin's Fulham contract expires in a year."),
        ("it", "Il contratto di Tom Harkin con il Torino scade tra un anno."),
        ("fr", "Le contrat de Tom Harkin à Lens expire dans un an."),
    ],
)
def test_a_contract_that_ends_in_a_year_has_that_year(language: str, text: str) -> None:
    assert [claim.until for claim in steps(text, DAY, language)] == ["2026"]


@pytest.mark.parametrize("language", languages())
def test_the_shipped_tables_load(language: str) -> None:
    assert len(wordings.load_wordings(language).all) == 20


@pytest.fixture
def table(monkeypatch: pytest.MonkeyPatch) -> Iterator[dict[str, Any]]:
    written: dict[str, Any] = {}
    monkeypatch.setattr(wordings, "load_table", lambda *_, **__: written)
    wordings.load_wordings.cache_clear()
    yield written
    wordings.load_wordings.cache_clear()


@pytest.mark.parametrize(
    ("parts", "told"),
    [
        ({"sellers": []}, "parts.sellers: unknown"),
        ({"buyers": ["[deal]"]}, "list"),
        ({"buyers": ["a .. .. b"]}, "gaps"),
    ],
)
def test_a_wrong_entry_is_named_with_its_file(table: dict[str, Any], parts: dict[str, Any], told: str) -> None:
    table["parts"] = parts
    with pytest.raises(DataFileError, match=rf"en/wordings\.yaml.*{told}"):
        wordings.load_wordings("en")


@pytest.mark.parametrize(("who", "kind"), [("Adam Wharton", "move"), ("Mohamed Salah", "stay"), ("Tom Harkin", "stay")])
def test_a_bare_signature_is_a_move_of_whom_the_register_has_elsewhere(who: str, kind: str) -> None:
    assert [claim.kind for claim in steps(f"{who} signs five-year contract with Liverpool", DAY)] == [kind]


def test_who_has_been_there_since_his_youth_renews() -> None:
    assert [claim.kind for claim in steps("Bukayo Saka signs four-year deal with Arsenal", DAY)] == ["stay"]


@pytest.mark.parametrize(
    "text",
    [
        "Reports that Leeds have rejected Tom Harkin's transfer request are false.",
        "Leeds rejected Tom Harkin's transfer request. Now they have sold him.",
    ],
)
def test_a_refused_request_that_is_not_all_the_news_settles_nothing(text: str) -> None:
    assert "exit_refused" in entries(text)
    assert "exit from Leeds United rejected" not in map(in_short, steps(text, DAY))
