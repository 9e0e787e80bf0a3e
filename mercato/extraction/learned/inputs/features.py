"""What the network is told of a word (its spelling, stems and meanings), a source or a sum, each as a number."""

import unicodedata
import zlib
from bisect import bisect
from collections.abc import Callable
from functools import lru_cache

from mercato.extraction.grammar.idioms import load_idioms
from mercato.extraction.grammar.thesaurus import load_thesaurus
from mercato.extraction.grammar.word_lists import name_words
from mercato.model import Link, LinkKind, Money

Features = tuple[int, ...]
_KEPT = 65_536  # bounds memory on hostile input
_STEMS = (4, 6)  # letters; what begins alike mostly means alike, in Romance languages across their borders too
_ENDING = 3  # letters; tense, mood and number
_SHARES = (0.15, 0.4, 0.7, 0.999, 1.001, 1.4, 2.5)


def feature(name: str) -> int:
    """A checksum; a model has weights for those that it was trained on."""
    return zlib.crc32(name.encode(errors="replace"))


@lru_cache(maxsize=_KEPT)
def named(*names: str) -> Features:
    """The features of these names."""
    return tuple(map(feature, names))


@lru_cache(maxsize=_KEPT)
def of_senses(senses: frozenset[str]) -> Features:
    """What the language's tables say of a phrase."""
    return named(*sorted(senses))


def of_source(link: Link) -> Features:
    """A source is known, or more or less shaped like one."""
    if link.id is not None:
        return named("source", link.kind.value)
    words = link.name.lower().split()
    telling = not name_words()["outlet"].isdisjoint(words)
    shape = f"source of {min(len(words), 3)} {link.name.partition('.')[0].istitle()}"
    return named(
        "source",
        f"unknown source {telling}",
        shape,
        f"given name {link.kind is LinkKind.JOURNALIST}",
    )


def of_size(money: Money, earlier: list[float]) -> Features:
    """A sum beside those before it: wages and add-ons are a fraction of a fee, a total is a little more."""
    if not earlier:
        return named("first sum")
    last, most = (bisect(_SHARES, money.low / (other or 1)) for other in (earlier[-1], max(earlier)))
    return named(f"of last sum {last}", f"of greatest sum {most}", f"sum again {money.low in earlier}")


@lru_cache(maxsize=32)
def class_features(language: str) -> frozenset[int]:
    """The features that tell the class of a word or of an idiom."""
    thesaurus = load_thesaurus(language)
    meanings = (f"means {class_}" for class_ in (thesaurus.names if thesaurus else ()))
    return frozenset(named(*meanings, *(f"idiom {class_}" for class_ in load_idioms(language).names)))


@lru_cache(maxsize=32)
def of_words(language: str) -> Callable[[str], Features]:
    """A function that gives the features of a word of the language."""
    thesaurus = load_thesaurus(language)

    @lru_cache(maxsize=_KEPT)
    def features(word: str) -> Features:
        if word[0].isdigit():
            return named("number")
        lower = word.lower().replace("’", "'").replace("‘", "'")
        plain = "".join(c for c in unicodedata.normalize("NFKD", lower) if not unicodedata.combining(c))
        names = [f"{language} {lower}" if word[0].isalpha() else lower]
        names += [f"stem {plain[:length]}" for length in _STEMS if len(plain) >= length]
        if len(lower) > _ENDING + 1:
            names.append(f"{language} -{lower[-_ENDING:]}")
        if word[0].isupper():
            names.append("capital")
        if thesaurus is not None:
            names += [f"means {class_}" for class_ in sorted(thesaurus.classes(lower))]
        return named(*names)

    return features
