"""The words of a club's notices that are no transfer news, and those that tell the two apart: `notices.yaml`."""

import re
from functools import lru_cache
from typing import NamedTuple

from mercato.extraction.grammar.word_lists import any_like
from mercato.extraction.grammar.word_tables import load_word_lists


class NoticeWords(NamedTuple):
    """The entries of `notices.yaml`."""

    matters: re.Pattern[str]
    honours: re.Pattern[str]
    deaths: re.Pattern[str]
    comebacks: re.Pattern[str]
    announcing: re.Pattern[str]
    farewells: re.Pattern[str]
    returns: re.Pattern[str]
    dealings: re.Pattern[str]
    steps: re.Pattern[str]


@lru_cache(maxsize=16)
def notice_words(code: str) -> NoticeWords:
    """Those of a language; what it leaves out is never found. Raises DataFileError where its table is wrong."""
    table = load_word_lists(code, "notices", NoticeWords._fields)
    return NoticeWords(*(any_like(frozenset(table.get(name, ()))) for name in NoticeWords._fields))
