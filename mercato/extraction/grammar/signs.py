"""Tables of phrases by what each is a sign of, which are looked for once the claims are made.

They are written without articles and commas. The networks know nothing of them, so that they can grow freely.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from mercato.errors import DataFileError
from mercato.extraction.grammar.language import Language, load_language, load_table
from mercato.extraction.grammar.lexicon import Lexicon, Lists

Signs = Mapping[str, Lexicon]


class Word(NamedTuple):
    """Its characters, and how a table writes it."""

    start: int
    end: int
    key: str


def load_signs(
    code: str, file: str, signs: type[StrEnum], lists: Lists | None = None, barred: Iterable[str] = ()
) -> Signs:
    """The phrases of a language's `file`; none where it lacks that. No gap passes over a negation or what is `barred`.

    Raises DataFileError where a key is none of the `signs`, or a pattern is wrong.
    """
    table = load_table(code, file, optional=True)
    lists = {**(lists or {}), **table.pop("lists", {})}
    barred = {*barred, *load_language(code).negations}
    lexicons = {sign.value: Lexicon({}, lists=lists, barred=barred) for sign in signs}
    for name, patterns in table.items():
        try:
            for pattern in patterns:
                lexicons[signs(name)].add(pattern, file, name)
        except ValueError as fault:
            raise DataFileError(
                f"extraction/languages/{code}/{file}.yaml, entry {name!r}: {fault}; known keys: {', '.join(signs)}"
            ) from fault
    return lexicons


def plain_words(text: str, start: int, end: int, language: Language) -> Iterator[Word]:
    """The words between two characters, without articles and commas."""
    for word in language.tokens.finditer(text, start, end):
        key = word[0].lower().replace("’", "'")
        if key != "," and (key not in language.articles or key in language.negations):
            yield Word(*word.span(), key)


def signs_in(words: Sequence[Word], signs: Signs) -> dict[str, list[range]]:
    """For each sign the places of its phrases among some words; from one word on only its longest counts."""
    keys = [word.key for word in words]

    def places(lexicon: Lexicon) -> list[range]:
        starts = (at for at, key in enumerate(keys) if key in lexicon.first_words)
        return [range(at, match[0]) for at in starts if (match := lexicon.match(keys, at))]

    return {sign: places(lexicon) for sign, lexicon in signs.items()}
