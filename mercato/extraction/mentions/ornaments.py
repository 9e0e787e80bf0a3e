"""What only adorns a name is left unread: "£325,000-a-week star", "Ballon d'Or winner", "(Tudela, 1998)".

Read, the wage would be what a club wants, the prize a sign of a match report, and the year that of an old move.
The words of a language's `unread.txt` are left out with them, and so are the tails of a headline.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from mercato.extraction.grammar.items import NATIONS, Figure, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import LINK, Offsets
from mercato.extraction.grammar.unread import load_unread
from mercato.extraction.grammar.word_lists import any_of, name_words
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.tails import cut_tails

_BIRTHS = range(1955, 2013)  # a later year behind a name is that of a move or of a contract's end
_ONE_WORD = re.compile(r"(?:[ -]\w{1,20})? ")
_BRACKETED = re.compile(r"\(([^()]{1,300})\)")
_LINK = re.compile(LINK)
_FLAG = re.compile("(?:[\U0001f1e6-\U0001f1ff]{2}|\U0001f3f4)(?=[,.]| [a-zß-ÿ(])")
_BRACKET = 8  # items of "(San Juan de Aznalfarache, 1998)"
_DESCRIPTION = 5  # items of "Chelsea and England attacking midfielder"
_DESCRIBING = NATIONS | {ItemKind.CLUB, ItemKind.AGE}


def without_ornaments(text: str, rows: Sequence[Sentence], language: Language) -> str:
    """The text with spaces in their place; the sentences lose their items."""
    spans = [
        span
        for row in rows
        for span in (
            *_awards(text, row),
            *_pointers(text, row),
            *_flags(text, row),
            *_wages(row.items, language),
            *_births(row.items, language),
            *load_unread(language.code).spans(text, row.start, row.end, row.items),
        )
    ]
    spans += cut_tails(text, rows, language)
    if not spans:
        return text
    hidden = {at for start, end in spans for at in range(start, end)}
    for row in rows:
        row.items = [item for item in row.items if item.start not in hidden]
    return "".join(" " if at in hidden else character for at, character in enumerate(text))


def _awards(text: str, row: Sentence) -> Iterator[Offsets]:
    """The prizes that stand before a name, with a word between them at most."""
    for found in any_of(name_words()["awards"]).finditer(text, row.start, row.end):
        name = next((item for item in row.items if item.kind is ItemKind.PERSON and item.start > found.end()), None)
        if name is not None and _ONE_WORD.fullmatch(text, found.end(), name.start):
            yield found.span()


def _pointers(text: str, row: Sentence) -> Iterator[Offsets]:
    """Behind a name, the bracket that points to a picture or holds an address."""
    for name, item in pairwise(row.items):
        found = item.key == "(" and name.kind is ItemKind.PERSON and _BRACKETED.match(text, item.start, row.end)
        if found and (name_words()["pointers"].issuperset(found[1].lower().split(", ")) or _LINK.fullmatch(found[1])):
            yield found.span()


def _flags(text: str, row: Sentence) -> Iterator[Offsets]:
    """The flag behind a name inside a sentence, which would part the name from its verb."""
    for flag in _FLAG.finditer(text, row.start, row.end):
        if any(item.kind is ItemKind.PERSON and 0 <= flag.start() - item.end <= 1 for item in row.items):
            yield flag.span()


def _wages(items: list[Item], language: Language) -> Iterator[Offsets]:
    """The wages that stand as an adjective does, before a name or a word for a player."""
    for at, item in enumerate(items):
        if item.kind is not ItemKind.MONEY or not isinstance(item.value, Figure) or not item.value.word:
            continue
        for before, word in pairwise(items[at : at + _DESCRIPTION + 1]):
            if word.start - before.end != 1:
                break
            if word.kind is ItemKind.PERSON or word.key in language.words["player_nouns"]:
                yield item.start, item.end
            if word.kind not in _DESCRIBING:
                break


def _births(items: list[Item], language: Language) -> Iterator[Offsets]:
    """The places of birth in brackets behind a name. The date beside one becomes the person's age."""
    for at in (at for at, item in enumerate(items) if item.key == "(" and at and items[at - 1].kind is ItemKind.PERSON):
        end = next((end for end, item in enumerate(items[at : at + _BRACKET], at) if item.key == ")"), at)
        if end - at < 2 or not isinstance(figure := items[end - 1].value, Figure):
            continue
        *place, last = items[at + 1 : end]
        if place and place[-1].key != ",":
            continue
        year = (figure.date or "")[:4]
        if last.kind is ItemKind.DATE and year.isdigit() and int(year) in _BIRTHS and "/" not in (figure.date or ""):
            last.become(ItemKind.AGE, Figure(ItemKind.AGE, last.start, last.end, date=year))
        elif last.kind is not ItemKind.AGE or any(item.kind is not ItemKind.PERSON for item in place[:-1]):
            continue  # "(Getafe, 27 años)" has his club
        if "towns_in_brackets" in language.words["switches"] or all(item.kind is not ItemKind.CLUB for item in place):
            yield items[at].end, last.start
