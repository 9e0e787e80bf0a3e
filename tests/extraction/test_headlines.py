"""Items of a feed: surnames that no list has, and sources that stand as a label."""

import pytest

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.mentions.likeness import Likeness
from mercato.model import Link
from tests.extraction.reading import candidates


def people(text: str, language: str) -> list[str]:
    items = [item for sentence in candidates(text, language).trace.sentences for item in sentence.row.items]
    return [text[item.start : item.end] for item in items if item.kind is ItemKind.PERSON]


def possible_sources(text: str, language: str) -> list[str]:
    return [m.value.name for m in candidates(text, language).trace.mentions if isinstance(m.value, Link)]


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("en", "Korvaczyk will leave Udinese", "Korvaczyk"),
        ("de", "Mainz holt Korvaczyk", "Korvaczyk"),
        ("de", "Mainz will Dzevko Korvaczyk holen", "Dzevko Korvaczyk"),
        ("de", "Lookman-Wechsel nach Mainz perfekt", "Lookman"),
        ("es", "Korvaczyk, objetivo del Betis", "Korvaczyk"),
        ("fr", "Lens pense à Korvaczyk", "Korvaczyk"),
        ("it", "Il Milan pensa a Korvaczyk", "Korvaczyk"),
        ("pt", "Braga oferece contrato a Korvaczyk", "Korvaczyk"),
        ("pt", "Braga garante Korvaczyk", "Korvaczyk"),
    ],
)
def test_a_strange_word_in_a_headline_is_a_surname(language: str, text: str, name: str) -> None:
    assert people(text, language) == [name]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("de", "Mainz will Tom Harkin und plant Flutlichtumbau"),
        ("it", "Il Milan vuole Tom Harkin, atteso a Korvaczyk"),
        ("it", "Il Milan vuole Tom Harkin, che gioca sul Korvaczyk"),
        ("de", "Mainz will Tom Harkin. Er ist schnell. Die Gespräche laufen in Korvaczyk."),
    ],
)
def test_not_a_noun_a_place_or_a_word_of_an_article(language: str, text: str) -> None:
    assert people(text, language) == ["Tom Harkin"]


def test_a_word_is_likened_to_the_list_that_has_its_letters() -> None:
    likeness = Likeness(["kowalski", "lewandowski"], ["wohnung", "zeitung", "leitung"])
    assert likeness.log_odds("Grabowski") > 0 > likeness.log_odds("Meinung")


@pytest.mark.parametrize(
    ("language", "text", "source"),
    [
        ("en", "Goalvando: Everton want Tom Harkin", "Goalvando"),
        ("it", "Secondo Korvino Calcio, il Milan vuole Tom Harkin.", "Korvino Calcio"),
        ("it", "Il Milan vuole Tom Harkin, scrive Korvinia Sport Notizie.", "Korvinia Sport Notizie"),
        ("fr", "Lens veut Tom Harkin, assure Korvin Mag.", "Korvin Mag"),
    ],
)
def test_a_small_outlet_may_be_the_source(language: str, text: str, source: str) -> None:
    assert possible_sources(text, language) == [source]


def test_a_surname_before_a_headline_is_who_speaks() -> None:
    assert possible_sources("Zaccagni: Everton want Tom Harkin", "en") == []


def test_a_strange_surname_behind_a_price_is_no_club() -> None:
    assert list(candidates("Fulham close in on £8m-rated Korvaczyk").clubs) == list(candidates("Fulham win").clubs)
