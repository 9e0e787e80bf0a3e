"""Names inside which a teaser breaks off: "... a bid for Ollie Wat…" tells of no Mr Wat."""

import re
from collections.abc import Sequence

from mercato.extraction.mentions.names import PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts

_BREAKS_OFF = re.compile(r"(?:…|\.\.\.| ?\[(?:…|\.\.\.)\])\s{0,9}\Z")


def settle_cut_name(text: str, rows: Sequence[Sentence], parts: WordParts) -> None:
    """The last words of a text are the person of it whose name begins so."""
    people = [(item, item.value) for row in rows for item in row.items if isinstance(item.value, PersonName)]
    if not people or not _BREAKS_OFF.match(text, people[-1][0].end):
        return
    item, cut = people.pop()
    first, _, last = cut.name.rpartition(" ")
    if cut.people or parts.is_surname(last):
        return
    named = ((name, *name.name.rpartition(" ")) for _, name in people)
    fitting = (
        name for name, his, _, surname in named if surname.startswith(last) and (his in ("", first) or not first)
    )
    if whole := next(fitting, None):
        item.value = cut if whole.name == last else whole
