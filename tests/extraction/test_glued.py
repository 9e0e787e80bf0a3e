"""Names that a scraper has left without their spaces."""

import pytest

from mercato.extraction.grammar.language import load_language
from mercato.extraction.mentions.glued import unglued
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model import Document, EvidenceRole
from tests.extraction.reading import document, reader, steps


def spaced(text: str, language: str = "en") -> Document:
    parts = WordParts(reader().register, load_language(language))
    return unglued(document(text, language=language), parts).document


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Fulham|have bid for|Tobias Hollbeck|from|Leeds United|and expect an answer."),
        ("en", "Celtic want to sign|Callum McKendrick, and Jack Winterson may go."),
        ("it", "Il|Torino|vuole|Tobias Hollbeck|dal|Genoa."),
        ("es", "El|Betis|negocia por|Tobias Hollbeck|con el|Getafe."),
        ("de", "Mainz will Stürmer|Tobias Hollbeck|vom FC|Augsburg|holen."),
        ("fr", "Lens veut recruter|Tobias Hollbeck|cet été. Hollbeck hésite."),
        ("pt", "O Santos quer Tobias Hollbeck, do|Palmeiras."),
    ],
)
def test_spaces_are_put_back_where_the_bars_stand(language: str, text: str) -> None:
    assert spaced(text.replace("|", ""), language).text == text.replace("|", " ")


@pytest.mark.parametrize(
    "name",
    ["talkSPORT", "theScore", "beIN Sports", "SuperMario", "SportsMax", "inFranken.de", "@forLeeds", "#upTheHull"],
)
def test_a_name_with_a_capital_inside_is_left_whole(name: str) -> None:
    text = f"Leeds want Josh McPake, according to {name} today."
    assert spaced(text).text == text


def test_blocks_keep_their_words() -> None:
    made = spaced("Leeds close in onTobias Hollbeck\n\nThey have bid forHollbeckthis week.\n\nHe is 24.")
    assert [made.text[block.start : block.end] for block in made.blocks] == made.text.split("\n\n")
    assert "for Hollbeck this" in made.text


def test_evidence_counts_in_the_text_as_it_came() -> None:
    (claim,) = steps("Fulhamhave bid £8m forTobias HollbeckofLeeds United, according toThe Athletic. Hollbeck is 24.")
    words = {one.role: one.span.text for one in claim.evidence}
    assert (words[EvidenceRole.PERSON], words[EvidenceRole.TO]) == ("Tobias Hollbeck", "Fulham")
    assert [link.span and link.span.text for link in claim.attribution.chain] == ["The Athletic"]


def test_a_flag_behind_a_name_changes_nothing() -> None:
    text = "Tobias Hollbeck{} has agreed to join Fulham from Leeds."
    plain, flagged = ([(c.stage, c.confidence) for c in steps(text.format(flag))] for flag in ("", " 🇩🇪"))
    assert plain == flagged != []
