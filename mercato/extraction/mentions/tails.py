"""What sites hang on a headline is left unread: ": the details", "; veja valores", "as fans react", "[VIDEO]".

Read, the details would be the last ones of a deal, and the fans a sign of a match report. A tail has no words but those
of a language's `tails.yaml` and small ones. "The latest" and "la situazione" are not among them: they tell that a deal
is open, and "X to Leeds" alone would be done.
"""

import re
from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_tables import load_word_lists
from mercato.extraction.mentions.sentences import Sentence

_LONGEST = 80  # characters
_PIECE = re.compile(r"(?P<word>[^\W\d_]+['’]?)|(?P<mark>[,;:(\[|/]| [-–—] )|\d|-")
_BEFORE = " ,;:-–—|/"


class TailWords(NamedTuple):
    """The entries of `tails.yaml`."""

    promises: frozenset[str]
    others: frozenset[str]


@lru_cache(maxsize=16)
def tail_words(code: str) -> TailWords:
    """Those of a language. Raises DataFileError where its table is wrong."""
    table = load_word_lists(code, "tails", TailWords._fields)
    return TailWords(*(frozenset(table.get(name, ())) for name in TailWords._fields))


def cut_tails(text: str, rows: Sequence[Sentence], language: Language) -> list[Offsets]:
    """Where they stand. A sentence of the first block then ends before its tail; a later one must be nothing else."""
    tails = []
    for row in rows:
        is_first = row.block == rows[0].block
        start = _opening(text, row, language) if is_first or row.end - row.start <= _LONGEST else None
        if start is not None and (is_first or start == row.start):
            kept = text[row.start : start].rstrip(_BEFORE)
            tails.append((row.start + len(kept), row.end))
            is_joined = text[start].isalpha() or text[start] == ","  # "Will he join, and why?" is one question
            row.is_question = kept.endswith("?") or bool(kept and is_joined and row.is_question)
            row.end = row.start + len(kept) if kept else row.end
    return tails


def _opening(text: str, row: Sentence, language: Language) -> int | None:
    """Where a tail begins: with the sentence, or at a mark or an "and". No preposition opens one: ", ai dettagli"."""
    words, joints = tail_words(language.code), language.words["conjunctions"] | language.words["breaks"]
    small = language.articles.union(language.preposition_roles)
    names = (item.end for item in row.items if item.kind in (ItemKind.PERSON, ItemKind.CLUB))
    first = max(row.start, row.end - _LONGEST, *names)  # "verlängert mit Scally und Netz"
    opening, has_promise, may_open = None, False, False
    for piece in reversed(list(_PIECE.finditer(text, first, row.end))):
        word = (piece["word"] or "").lower().replace("’", "'")
        has_promise = has_promise or word in words.promises
        if piece["mark"] or (word in joints and word not in words.promises):
            opening = piece.start() if may_open else opening
        elif not (word in words.promises or word in words.others or word in small):
            return opening
        may_open = has_promise and word not in language.preposition_roles
    return row.start if may_open and first == row.start else opening
