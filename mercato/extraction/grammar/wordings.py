"""Wordings that settle a matter by themselves: "not yet official", "agreed with <club> to sell", "live on <outlet>".

They are in `wordings.yaml` of each language, and are looked for in all words of a sentence. They stand apart from the
other tables: a word that those knew would change what the network sees of every text that has it.
"""

from __future__ import annotations

from functools import lru_cache

from mercato.errors import DataFileError
from mercato.extraction.grammar.language import load_language, load_table
from mercato.extraction.grammar.lexicon import Lexicon, PatternError
from mercato.extraction.grammar.stages import QUALIFIERS

PARTS = (
    "buyers", "chosen", "former_clubs", "kept", "newcomers", "no_sources", "no_stays", "players", "team_mates",
    "unwanted", "wanted",
)  # fmt: skip
"""What a wording may tell of those whom it names; docs/add-a-language.md has the meanings."""

TERMS = ("no_deals", "no_fees", "offered_ends", "old_ends")
"""Why a form of deal, a sum or a date in a wording is not the claim's."""

_GROUPS = {"qualifiers": tuple(QUALIFIERS), "parts": PARTS, "terms": TERMS}


@lru_cache(maxsize=16)
def load_wordings(code: str) -> Lexicon:
    """The wordings of a language; none where it has no such file. Raises DataFileError where that is wrong."""
    table = load_table(code, "wordings", optional=True)
    lexicon = Lexicon({}, open_gaps=True, lists=table.pop("lists", {}), barred=load_language(code).negations)
    place = f"extraction/languages/{code}/wordings.yaml"
    for group, named in table.items():
        for name, patterns in named.items():
            if name not in _GROUPS.get(group, ()):
                known = "; ".join(f"{one}: {', '.join(names)}" for one, names in _GROUPS.items())
                raise DataFileError(f"{place}, entry {group}.{name}: unknown; known are {known}")
            try:
                for pattern in patterns:
                    if ".. .." in pattern:
                        raise PatternError(f"pattern {pattern!r}: two gaps in a row never match; put a name between")
                    lexicon.add(pattern, group, name)
            except PatternError as fault:
                raise DataFileError(f"{place}, entry {name!r}: {fault}") from fault
    return lexicon
