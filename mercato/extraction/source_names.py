"""Names that stand where a source would, whatever else they are taken for: "según Málaga Hoy", "(WalesOnline)"."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import zip_longest

from mercato.extraction.items import Item, ItemKind
from mercato.extraction.languages import Language
from mercato.extraction.names import PersonName
from mercato.extraction.nodes import Mark
from mercato.extraction.tokens import name_words
from mercato.register import NameKind

_LEADING = frozenset({"before", "relay", "told", "back", "same", "after"})  # a verb may precede its subject
_NAMELESS = frozenset({ItemKind.MARK, ItemKind.MONEY, ItemKind.DATE, ItemKind.AGE, ItemKind.LENGTH, ItemKind.PERCENT})
_BEHIND_CUE = 22  # characters: room for "the Belgian daily"
_BEFORE_CUE = 10  # for a closing quote and "also"
_LONGEST = 6  # items of a name


def source_names(text: str, items: list[Item], cues: list[Mark], language: Language) -> Iterator[list[Item]]:
    """The runs of capitalised items that may name a source, other than the outlets found already.

    But "Courier Sport" is not the paper called Sport.
    """
    nouns = language.words["outlet_nouns"]
    leads = [cue.end for cue in cues if cue.entry.name in _LEADING] + [item.end for item in items if item.key in nouns]
    follows = [cue.start for cue in cues if cue.entry.name == "after"]
    credited = any(item.key == ")" for item in items[-2:])
    for run in _runs(text, items, language) if leads or follows or credited else ([i] for i in items if i.names):
        start, end = run[0].start, run[-1].end
        ending = len(run) == 2 and text[run[1].start : end].lower() in name_words()["outlet_endings"]
        longer = ending and _is_unknown(run[0], language)
        if (any(item.kind is ItemKind.OUTLET for item in run) and not longer) or not text[start].isupper():
            continue
        placed = (
            any(start - _BEHIND_CUE <= lead < end for lead in leads)
            or any(0 <= follow - end <= _BEFORE_CUE and text[end] != "," for follow in follows)
            or (credited and text[start - 1] == "(")
        )
        if len(run) == 1 and any(entry.kind is NameKind.OUTLET for entry in run[0].names):
            if placed or run[0].key not in language.word_keys.vocabulary:
                yield run
        elif placed and (_is_title(run) or any(_is_unknown(item, language) for item in run)):
            yield run


def _runs(text: str, items: list[Item], language: Language) -> Iterator[list[Item]]:
    """Items with a capital side by side, with the particles between them and the figures that cling to them."""
    run: list[Item] = []
    particles = name_words()["particles"] - language.words["conjunctions"]
    for item, following in zip_longest(items, items[1:]):
        capital = item.kind not in _NAMELESS and text[item.start].isupper()
        gap = item.start - run[-1].end if run else 2
        joint = item.key in particles and following is not None and text[following.start].isupper()
        if gap <= 1 and len(run) < _LONGEST and (capital or joint or (gap == 0 and item.kind is ItemKind.NUMBER)):
            run.append(item)
            continue
        if run:
            yield run
        common = item.key in language.word_keys.vocabulary and item.kind is ItemKind.WORD and not item.names
        run = [item] if capital and not (common and item is items[0]) else []
    if run:
        yield run


def _is_title(run: list[Item]) -> bool:
    """ "Granada Hoy": known words and places, which nothing but a title puts side by side with capitals."""
    return len(run) > 1 and all(item.kind is not ItemKind.PERSON for item in run)


def _is_unknown(item: Item, language: Language) -> bool:
    if isinstance(item.value, PersonName):
        return not any(person.shipped for person in item.value.people)
    if item.kind is not ItemKind.WORD:
        return False
    return item.key not in language.word_keys.vocabulary or item.key in name_words()["outlet"]
