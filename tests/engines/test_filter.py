from dataclasses import replace

import pytest

from mercato.engines.archive import filter as filters
from mercato.engines.archive.filter import AutomatonFilter, PassAll, ScanFilter, Words, load_words, make_filter
from mercato.engines.archive.reading import telling_names
from mercato.errors import DataFileError
from mercato.extraction import languages
from mercato.register import load_register
from mercato.register.records import Club, Person

WORDS = Words(
    {"en": frozenset({"striker", "footbal*"}), "it": frozenset({"calcio"})},
    {"en": frozenset({"move", "free agent"}), "it": frozenset({"firma*", "move"})},
    frozenset({"west ham", "alavés", "milan"}),
)


@pytest.fixture(params=[ScanFilter, AutomatonFilter])
def small(request: pytest.FixtureRequest) -> filters.Filter:
    found: filters.Filter = request.param(WORDS)
    return found


@pytest.mark.parametrize(
    ("text", "passes"),
    [
        (b"The striker may move.", True),
        (b"THE STRIKER MAY MOVE.", True),
        (b"footballers and a free agent", True),
        (b"footballers and a <b>striker</b>", True),
        (b"striker striker striker", False),
        (b"a move for a free agent", False),
        (b"strikers moved", False),
        (b"calcio, striker", False),
        (b"calcio, firmano", True),
        (b"West Ham and Milan", True),
        (b"West\nHam: move", True),
        (b"Westham: move", False),
        ("Alavés move".encode(), True),
        ("Alavés move".encode("latin-1"), False),
        (b"Alaves move", False),
        ("ALAVÉS MOVE".encode(), True),
        ("«Milan»\u00a0move…".encode(), True),
        ("l’striker “move”".encode(), True),
        (b"", False),
        ("The striker may move.".encode("utf-16"), True),
        (b"\xff\xfe\x00" * 50, False),
    ],
)
def test_two_different_words_of_one_language_one_of_them_strong(
    small: filters.Filter, text: bytes, passes: bool
) -> None:
    assert small.passes(text) is passes
    assert small.passes(text) is passes  # nothing is left of the page before


def test_the_shipped_table_covers_the_languages_that_are_read_and_the_filters_agree_on_it() -> None:
    words = load_words().with_names(telling_names(load_register(user=False)))
    assert set(words.strong) == set(words.weak) == set(languages())
    texts = [f"{name} {word}".encode() for name in sorted(words.names)[::97] for word in ("move", "rain", "firma")]
    one, other = ScanFilter(words), AutomatonFilter(words)
    assert [text for text in texts if one.passes(text) != other.passes(text)] == []


def test_a_language_without_words_lets_everything_through() -> None:
    assert isinstance(make_filter(["sv"]), PassAll)
    assert isinstance(make_filter(["en"]), ScanFilter)


def test_the_slower_filter_stands_in(monkeypatch: pytest.MonkeyPatch) -> None:
    import sys

    monkeypatch.setitem(sys.modules, "hyperscan", None)
    assert isinstance(make_filter(["en"]), AutomatonFilter)


@pytest.mark.parametrize("entry", ["Move", "Été", "a*", "move move", "mo-ve"])
def test_a_slip_in_the_table_is_named(entry: str) -> None:
    with pytest.raises(DataFileError, match=r"filter\.yaml, en"):
        filters._checked("en", entry)


def test_the_digest_follows_the_words() -> None:
    assert WORDS.digest != WORDS.with_names(["Inter Miami"]).digest
    assert WORDS.with_names(["move", "FC"]).names == WORDS.names | {"move"}


def test_imported_names_count_unless_they_are_one_word() -> None:
    clubs = {name: Club(name, name, shipped=False) for name in ("Zebra", "Harbour Swifts")}
    people = {name: Person(name, name, shipped=False) for name in ("Ugo", "Ugo Penna")}
    register = replace(load_register(user=False), clubs=clubs, people=people)
    assert set(telling_names(register)) == {"Harbour Swifts", "Ugo Penna"}


def test_very_many_names_go_to_the_filter_that_is_cheap_to_build(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(filters, "_MOST_TO_SCAN", 1)
    assert isinstance(make_filter(["en"], ["Harbour Swifts", "Ugo Penna"]), AutomatonFilter)


@pytest.mark.parametrize(
    ("text", "passes"),
    [
        ("Nuno out, Carrick in at West Ham", True),
        ("The wait is over. Ugo Penna is officially a Gunner.", True),
        ("Ribaltone: esonerato Penna, panchina a Tagliavini", True),
        ("Hoffenheims Ugo Penna verlängert", True),
        ("Ugo Penna has joined Fenerbahce", True),
        ("Come and join us in America", False),
        ("News | Sport | Weather. The mayor of New York wants a new deal.", False),
    ],
)
def test_the_shipped_table_keeps_short_news_and_drops_what_only_sounds_so(text: str, passes: bool) -> None:
    names = ["West Ham", "Hoffenheim", "Fenerbahçe", "Côme", "América", "Sport", "York"]
    assert AutomatonFilter(load_words().with_names(names)).passes(text.encode()) is passes
