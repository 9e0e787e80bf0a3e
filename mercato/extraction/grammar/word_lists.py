"""The lists by which names are told from words, and one kind of name from another."""

import re
from functools import lru_cache
from importlib.resources import files
from typing import Any

from mercato.extraction.grammar.tokens import WILDCARD, one_of
from mercato.model.languages import listed_given_names, listed_lines, listed_words
from mercato.model.yaml_files import load_yaml
from mercato.register.index import fold_name


@lru_cache(maxsize=1)
def name_words() -> dict[str, frozenset[str]]:
    """The words inside names that tell what they name, from `name_words.yaml`."""
    return _lists("name_words.yaml")


@lru_cache(maxsize=1)
def club_words() -> dict[str, frozenset[str]]:
    """The words that many clubs have in their names, from `club_words.yaml`."""
    return _lists("club_words.yaml")


def _lists(name: str) -> dict[str, frozenset[str]]:
    data: dict[str, list[Any]] = load_yaml(files("mercato.extraction").joinpath("lists", name))
    return {kind: frozenset(str(word) for word in words) for kind, words in data.items()}


@lru_cache(maxsize=1)
def given_names() -> frozenset[bytes]:
    """The listed first names, folded."""
    return frozenset(map(fold_name, listed_given_names()))


@lru_cache(maxsize=1)
def last_names() -> frozenset[bytes]:
    """Last names of people in football, folded, from `surnames.txt`."""
    return frozenset(map(fold_name, listed_words("lists/surnames.txt")))


@lru_cache(maxsize=1)
def namesakes() -> frozenset[bytes]:
    """Names that many in football go by, and none above the others; folded, from `namesakes.txt`."""
    return frozenset(map(fold_name, listed_words("lists/namesakes.txt")))


@lru_cache(maxsize=1)
def bystanders() -> frozenset[str]:
    """Names that transfer news has often, and not for who moves; in small letters, from `bystanders.txt`."""
    return frozenset(listed_words("lists/bystanders.txt"))


@lru_cache(maxsize=16)
def towns(code: str) -> frozenset[str]:
    """The towns that a language's news may name, as they are written: those of its `towns.txt` and the shared one."""
    return frozenset((*listed_lines("lists/towns.txt"), *listed_lines(f"languages/{code}/towns.txt")))


def is_korean_given_name(name: str) -> bool:
    """ "Jong-woo", "Dae Won": any two syllables of a small stock make one, so no list has them all. Not "so-so"."""
    syllables = name.lower().replace("-", " ").split()
    return len(syllables) == len(set(syllables)) == 2 and name_words()["korean_syllables"].issuperset(syllables)


def is_persons_name(name: str) -> bool:
    """Whether an unknown name has a first name and a last, and no word that outlets have."""
    first, *others = name.lower().split()
    return bool(others) and fold_name(first) in given_names() and name_words()["outlet"].isdisjoint(others)


@lru_cache(maxsize=1024)  # a language has some forty lists, and a feed mixes all languages
def any_of(phrases: frozenset[str]) -> re.Pattern[str]:
    """Finds any of these phrases as whole words; of none, nothing."""
    # At most places no phrase begins, and one look at the letter tells that sooner than trying each.
    letters = re.escape("".join(sorted({phrase[:1] for phrase in phrases}))).replace("'", "'’")
    return re.compile(f"(?=[{letters}]){_whole_words(phrases)}" if letters else "(?!)", re.IGNORECASE)


@lru_cache(maxsize=32)
def any_like(phrases: frozenset[str]) -> re.Pattern[str]:
    """As `any_of`, with "*" for some more letters of a word: "expir*", "*leih*"."""
    return re.compile(_whole_words(phrases).replace(re.escape(WILDCARD), r"\w{0,20}"), re.IGNORECASE)


def _whole_words(phrases: frozenset[str]) -> str:
    choices = one_of(phrases).replace("'", "['’]")
    return rf"\b(?:{choices})\b"
