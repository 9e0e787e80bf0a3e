"""The words by which a text tells who speaks: `languages/<code>/speech.yaml`.

They have a lexicon of their own and are looked for in the plain words of a sentence. A word that the other tables knew
would change what rules and network see of every text that has it.
"""

import re
from collections.abc import Iterator
from enum import StrEnum
from functools import lru_cache
from itertools import islice
from typing import NamedTuple

from mercato.errors import DataFileError
from mercato.extraction.grammar.language import load_table
from mercato.extraction.grammar.lexicon import Lexicon

_MOST_CUES = 12  # bounds time on hostile input
_WORD = re.compile(r"[^\W_]+(?:['’](?=\w))?|\S")


class Act(StrEnum):
    """What a phrase does; the English table says what each holds."""

    SAYS = "says"
    TELLS = "tells"
    ANNOUNCES = "announces"
    MUTE = "mute"
    ACCORDING = "according"
    PRESS = "press"
    INSIDERS = "insiders"
    OWN = "own"
    WELCOMES = "welcomes"
    PARTS = "parts"


class Cue(NamedTuple):
    """A phrase of the table in a text."""

    act: Act
    start: int
    end: int


class Speech:
    """The phrases of one language."""

    def __init__(self, code: str) -> None:
        """Raises DataFileError where a key or a pattern of its table is wrong."""
        self._lexicon = Lexicon({})
        for name, patterns in load_table(code, "speech", optional=True).items():
            try:
                for pattern in patterns:
                    self._lexicon.add(pattern, Act(name), name)
            except ValueError as fault:
                raise DataFileError(
                    f"extraction/languages/{code}/speech.yaml, entry {name!r}: {fault}; known keys: {', '.join(Act)}"
                ) from fault

    def cues(self, text: str, start: int, end: int) -> list[Cue]:
        """The phrases of a sentence in their order, of overlapping ones the first and longest; a dozen at most."""
        return list(islice(self._all(text, start, end), _MOST_CUES))

    def _all(self, text: str, start: int, end: int) -> Iterator[Cue]:
        keys = list(map(str.lower, _WORD.findall(text[start:end].replace("’", "'"))))
        found = list(self._lexicon.phrases(keys))
        words = list(_WORD.finditer(text, start, end)) if found else []  # most sentences have none
        reached = 0
        for at, entries in found:
            if at.start >= reached:
                reached = at.stop
                yield Cue(Act(entries.all[0].name), words[at.start].start(), words[reached - 1].end())


speech_of = lru_cache(maxsize=16)(Speech)
