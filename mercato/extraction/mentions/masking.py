"""A sentence as one claim sees it: its names are masked by their parts in that claim."""

from collections.abc import Iterable, Iterator

import msgspec

from mercato.extraction.grammar.language import Language
from mercato.extraction.mentions.sentences import Sentence

TO, FROM, CLUB = "<to>", "<from>", "<club>"
HIM, PERSON = "<him>", "<person>"


class Word(msgspec.Struct, frozen=True, order=True, gc=False):
    """Its characters, and how a table writes it."""

    start: int
    end: int
    key: str


def masked(text: str, row: Sentence, masks: Iterable[Word], language: Language) -> Iterator[Word]:
    """The words of a sentence without its articles, and each of the `masks` in the place of those that it covers."""
    reached = row.start
    for mask in sorted(masks):
        yield from _plain(text, reached, mask.start, language)
        yield mask
        reached = max(reached, mask.end)
    yield from _plain(text, reached, row.end, language)


def _plain(text: str, start: int, end: int, language: Language) -> Iterator[Word]:
    for word in language.tokens.finditer(text, start, end):
        key = word[0].lower().replace("’", "'")
        if key not in language.articles or key in language.negations:
            yield Word(word.start(), word.end(), key)
