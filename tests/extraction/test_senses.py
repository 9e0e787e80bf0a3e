"""Names that are plain words too. Each row of `senses.csv` tells whether a text names a club or a person by a word."""

import csv
from pathlib import Path

import pytest

from tests.extraction.reading import candidates, steps

CASES = list(csv.DictReader((Path(__file__).parent / "senses.csv").read_text("utf-8").splitlines()))


@pytest.mark.parametrize("case", CASES, ids=[case["text"] for case in CASES])
def test_a_word_is_a_name_only_where_it_is_meant_as_one(case: dict[str, str]) -> None:
    found = candidates(case["text"], case["language"])
    names = [being.name for being in found.people] + [club.name for club in found.clubs.values()]
    assert any(case["word"] in name for name in names) == (case["named"] == "yes"), names


@pytest.mark.parametrize(
    ("language", "text", "sources"),
    [
        ("de", "Der Blick geht nach vorn: Mainz will Jonas Hollbeck verpflichten.", []),
        ("de", "Wie der Blick berichtet, will Mainz Jonas Hollbeck verpflichten.", ["Blick"]),
        ("de", "Laut einem Blick-Bericht will Mainz Jonas Hollbeck verpflichten.", ["Blick"]),
        ("de", "Das Bild zeigt Jonas Hollbeck beim Medizincheck in Mainz.", []),
        ("it", "Record di spesa per il Napoli, che prende Marco Bellandi.", []),
        ("it", "Secondo Record il Napoli vuole Marco Bellandi.", ["Record"]),
        ("es", "Récord de ventas: el Betis traspasa a Pablo Arrieta al Sevilla.", []),
        ("es", "Récord de México informa que el Betis quiere a Pablo Arrieta.", ["Récord México"]),
    ],
)
def test_a_word_is_an_outlet_only_where_it_is_meant_as_one(language: str, text: str, sources: list[str]) -> None:
    (claim,) = steps(text, "2025-07-10", language)
    assert [str(source) for source in claim.attribution.sources] == sources
