"""A club that no list has is told from a person, and from a known club, by the words around it."""

from dataclasses import replace

import numpy as np
import pytest

from mercato.extraction import RuleReader
from mercato.extraction.learned.clubs import MOST_RUNS, StrangeNames, Zone
from mercato.extraction.learned.inputs.features import named
from mercato.extraction.learned.linear import LinearModel, zoned
from mercato.extraction.mentions.names import ClubName
from tests.extraction.reading import document, reader

RULES = RuleReader(reader().register, judge=False)


def names_of(text: str, language: str = "en") -> StrangeNames:
    names = RULES.strange_names(document(text, language=language))
    assert names is not None
    return names


def clubs_by(weights: dict[str, float], text: str) -> list[str]:
    """The clubs of a text, by a model with nothing but these traits."""
    by_key = sorted((zoned(named(trait), Zone.TRAIT)[0], weight) for trait, weight in weights.items())
    names = names_of(text)
    names.name_clubs(LinearModel(np.array([key for key, _ in by_key]), np.array([w for _, w in by_key], np.float32)))
    return [item.value.name for row in names.rows for item in row.items if isinstance(item.value, ClubName)]


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("en", "Harbour Mariners sack boss Tom Harkin after five defeats", "Harbour Mariners"),
        ("en", "Coach Tom Harkin rips up Westchester contract", "Westchester"),
        ("it", "Ghiviborgo, esonerato il tecnico Luca Ferrante", "Ghiviborgo"),
        ("pt", "Aimoré demite o técnico Tiago Fontes", "Aimoré"),
    ],
)
def test_the_shipped_model_finds_a_club_that_the_networks_miss(language: str, text: str, club: str) -> None:
    def clubs(some: RuleReader) -> list[str]:
        claims = some.read(document(text, language=language))
        return [one.name for claim in claims for one in (claim.from_, claim.to) if one]

    judge = reader().judge
    assert judge is not None
    assert club in clubs(reader())
    assert club not in clubs(RuleReader(reader().register, judge=replace(judge, clubs=None)))


@pytest.mark.parametrize(
    ("language", "text", "stretches"),
    [
        ("en", "Fulham want Tom Harkin and Harry Kane.", []),
        ("en", "That has cost Leeds Brighton's winger.", []),
        ("en", "Brindlecombe is wanted by Walsall.", ["Brindlecombe"]),
        ("en", "He has left Harbour Mariners.", ["Harbour Mariners"]),
        ("en", "Washington Spirit have signed her, and the Spirit are glad.", []),
        ("es", "Lo quiere el Atlético de Zorzettini.", ["Zorzettini"]),
        ("fr", "Lille a recruté Hugo Marchal et Nevers.", []),
        ("it", "La Roma vuole Zorzettini del Milan.", ["Zorzettini"]),
        ("de", "Der Trainer verlangt einen Vertrag.", []),
    ],
)
def test_people_known_clubs_and_plain_words_are_not_asked_about(language: str, text: str, stretches: list[str]) -> None:
    assert [one.name for run in names_of(text, language).runs() for one in run] == stretches


def test_the_likeliest_stretch_takes_the_place_of_its_parts() -> None:
    text = "Harbour Mariners have sold him to Fulham."
    assert clubs_by({"words 2": 5}, text) == ["Harbour Mariners", "Fulham"]
    assert clubs_by({"words 2": 0}, text) == ["Grimsby Town", "Fulham"]


def test_a_name_is_a_club_in_all_its_places_or_in_none() -> None:
    text = "Zorzettia is where he went, to Zorzettia."
    assert clubs_by({"name": 0, "en between to .": 9}, text) == ["Zorzettia", "Zorzettia"]
    assert clubs_by({"name": -9, "en between to .": 18}, text) == []


def test_of_endless_names_only_the_first_are_weighed() -> None:
    assert len(clubs_by({"name": 9}, "He went to Zorzettia. " * 2 * MOST_RUNS)) == MOST_RUNS
