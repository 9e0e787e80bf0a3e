"""Most tables may be left out, so nothing else fails where a new key is written for six languages and not for Dutch."""

from collections.abc import Iterator
from functools import cache

from mercato.extraction.grammar.language import load_table
from mercato.model.languages import language_folders

OTHERS = ("en", "it", "es", "de", "fr", "pt")
LEFT_OUT = {
    "circumstances.yaml": "it takes labelled Dutch texts, and a new fit of the model that all languages share",
    "language.yaml/learned_articles": "the networks have learned from too few Dutch articles",
    "events.yaml/swap": "the words of terms.yaml tell a swap already; as a step they turned its clubs round",
    "careers.yaml/careers/ended": "with 'ontslagen' an old sacking became news",
    "careers.yaml/careers/born": "with 'geboren in' a 'geboren Tilburger' became somebody's name",
    "careers.yaml/careers/state": "with 'speelt al sinds' a first contract was lost",
    "careers.yaml/careers/since": "it goes with `state`",
    "careers.yaml/careers/again": "the networks see it, and it mended no Dutch text",
    "careers.yaml/careers/away": "the networks see it, and it mended no Dutch text",
}


def keys(table: object, place: str) -> Iterator[str]:
    """The place of all that is filled: files, keys, named entries. The names of `lists` are each file's own."""
    if table in (None, [], {}):
        return
    yield place
    if isinstance(table, dict):
        for key in table.keys() - {"lists"}:
            yield from keys(table[key], f"{place}/{key}")
    elif isinstance(table, list):
        yield from (f"{place}/{entry['name']}" for entry in table if isinstance(entry, dict) and "name" in entry)


@cache
def written(code: str) -> frozenset[str]:
    files = {path.name for path in language_folders().joinpath(code).iterdir()}
    tables = {name: load_table(code, name.removesuffix(".yaml")) for name in files if name.endswith(".yaml")}
    return frozenset(files - tables.keys()).union(*(keys(table, name) for name, table in tables.items()))


def lacking() -> set[str]:
    """Of a file or a group that is missing whole, only its own name."""
    missing = frozenset.intersection(*map(written, OTHERS)) - written("nl")
    return {place for place in missing if place.rpartition("/")[0] not in missing}


def test_dutch_has_what_all_other_languages_have() -> None:
    assert not sorted(lacking() - LEFT_OUT.keys()), "write these for Dutch, or say in LEFT_OUT why not"


def test_nothing_is_excused_that_is_not_missing() -> None:
    assert not sorted(LEFT_OUT.keys() - lacking())
