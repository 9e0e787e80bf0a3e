"""Asides that change nothing in what a text claims, for training: `evaluation/data/asides/<code>.yaml`."""

from collections.abc import Mapping, Sequence
from enum import StrEnum
from functools import cache
from importlib.resources import files

from mercato.errors import DataFileError
from mercato.model.yaml_files import load_yaml


class Way(StrEnum):
    """Where an aside stands: behind a player's name, at a sentence's end, or as a sentence before or behind a text."""

    INSIDE = "inside"
    TAIL = "tail"
    BEFORE = "before"
    BEHIND = "behind"


@cache
def asides_of(language: str) -> Mapping[Way, Sequence[str]]:
    """Those of a language; none where it has no table. Raises DataFileError where a way is unknown or has none."""
    path = files("mercato.evaluation") / "data" / "asides" / f"{language}.yaml"
    if not path.is_file():
        return {}
    table = load_yaml(path)
    if not isinstance(table, dict) or table.keys() != set(Way) or not all(table.values()):
        raise DataFileError(f"{path}: give it a list of asides for each of {', '.join(Way)}, and no other key.")
    return {way: table[way] for way in Way}


def set_in(aside: str, way: Way) -> str:
    """An aside with the commas and spaces that part it from the words around."""
    match way:
        case Way.INSIDE:
            return f", {aside},"
        case Way.BEFORE:
            return f"{aside} "
        case _:
            return aside if aside.startswith(",") else f" {aside}"
