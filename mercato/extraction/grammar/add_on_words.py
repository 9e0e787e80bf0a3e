"""The words by which a second sum is told to be add-ons or a total: `languages/<code>/add_ons.yaml`.

They stand in any order around a sum, which is often a bare number: no list of whole phrases holds them all. Like the
wordings, they are apart from the tables that the network sees.
"""

import re
from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from mercato.extraction.grammar.tokens import WILDCARD, one_of
from mercato.extraction.grammar.word_tables import load_word_lists

_ENDING = r"[^\W\d]{0,20}"


class AddOnWords(NamedTuple):
    """A pattern for each entry; the English table says what each holds."""

    called: re.Pattern[str]
    on_top: re.Pattern[str]
    within: re.Pattern[str]
    rising: re.Pattern[str]
    may_reach: re.Pattern[str]
    compared: re.Pattern[str]
    other: re.Pattern[str]
    fixed: re.Pattern[str]
    doubtful: re.Pattern[str]
    in_all: re.Pattern[str]
    instalments: re.Pattern[str]
    including: re.Pattern[str]
    ceiling: re.Pattern[str]
    initial: re.Pattern[str]
    offers: re.Pattern[str]
    with_all: re.Pattern[str]
    further: re.Pattern[str]
    apart: re.Pattern[str]


@lru_cache(maxsize=16)
def add_on_words(code: str) -> AddOnWords:
    """Those of a language; what it leaves out is never found. Raises DataFileError where its table is wrong."""
    table = load_word_lists(code, "add_ons", AddOnWords._fields)
    return AddOnWords(*(_pattern(table.get(name, ())) for name in AddOnWords._fields))


def _pattern(words: Iterable[str]) -> re.Pattern[str]:
    choices = one_of(words).replace(re.escape(WILDCARD), _ENDING).replace("'", "['’]")
    return re.compile(rf"(?<!\w)(?:{choices})(?!\w)", re.IGNORECASE)
