""" "A and B may go. The latter is wanted by C": such words become the name that they stand for.

Neither the rules nor the networks can count, and both know what to do with a name.
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import islice, pairwise

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language, load_language
from mercato.extraction.grammar.ordinals import Ordinal, OrdinalWords, Use
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.sentences import Sentence

_LOOKS_BACK = 2  # sentences from "the first" to its list, and from "the second" to "the first"
_APART = {ItemKind.PERSON: 12, ItemKind.CLUB: 3}  # words between two of a list: people come with club, age and post
_LEADING = 4  # of those, behind the comma or the conjunction
_JOINT = 9  # characters of a conjunction and a preposition
_MOST = 60  # ordinals of a document: bounds the time on hostile input
_WORD = re.compile(r"\w+")
_COMMA = re.compile("[,;]")

Series = list[Ordinal]
"""Those that go through one list: "the first ..., the second ..."."""


class Anaphors:
    """Resolves ordinal anaphors in one language."""

    def __init__(self, language: Language) -> None:
        self._words = OrdinalWords(language)
        self._conjunction = any_of(language.words["conjunctions"])
        self._verb = any_of(self._words.verbs)
        self._relative = any_of(language.words["relatives"])

    def settle(self, text: str, rows: Sequence[Sentence]) -> None:
        """Puts a person or a club in the place of each, where the text has a list for it."""
        found = (one for at, row in enumerate(rows) for one in self._words.find(text, at, row.start, row.end))
        plain = [one for one in islice(found, _MOST) if _is_plain(rows[one.sentence], one)]
        resolved = []  # all before any is put in: "the former and the latter" is no new list
        for series in map(_of_names, _series(plain)):
            if series and (listed := self._antecedents(text, rows, series)):
                resolved += [(rows[one.sentence], one, listed[one.place]) for one in series]
        for row, ordinal, name in resolved:
            others = [item for item in row.items if item.end <= ordinal.start or ordinal.end <= item.start]
            stand_in = Item(name.kind, ordinal.start, ordinal.end, name.key, name.names, name.value, is_anaphor=True)
            row.items = sorted([*others, stand_in], key=lambda item: item.start)

    def _antecedents(self, text: str, rows: Sequence[Sentence], series: Series) -> list[Item]:
        """The last list before a series that is long enough for it."""
        first, reach = series[0], _LOOKS_BACK if len(series) > 1 else 1
        is_club, furthest = any(one.is_club for one in series), max(one.place for one in series)
        kinds = (ItemKind.CLUB,) if is_club else (ItemKind.CLUB, ItemKind.PERSON)
        has_last = any(one.place < 0 for one in series)
        named: list[Item] = []
        for row in reversed(rows[max(first.sentence - reach, 0) : first.sentence + 1]):
            if first.use is not Use.PRONOUN and self._words.counts_things(text, row.start, first.start):
                return []
            names = [item for item in row.items if item.kind in kinds and item.end <= first.start]
            named += names
            if (listed := self._last_list(text, names, has_last)) and furthest < len(listed):
                may_be_anyone = first.is_nearest or (furthest < 0 and listed[-1].kind is ItemKind.PERSON)
                is_overtaken = any(one.kind is ItemKind.PERSON and one.start > listed[-1].start for one in named)
                return [] if may_be_anyone and is_overtaken else listed
        return []

    def _last_list(self, text: str, names: list[Item], has_last: bool) -> list[Item]:
        """Of people, else of clubs. Only with "the latter" will two people do who stand in none."""
        people, clubs = ([item for item in names if item.kind is kind] for kind in (ItemKind.PERSON, ItemKind.CLUB))
        lists = [*self._lists(text, people)]
        if not lists and (len(people) < 2 or has_last):
            lists = [*self._lists(text, clubs)] or ([people] if len(people) == 2 else [])
        return lists[-1] if lists else []

    def _lists(self, text: str, names: list[Item]) -> Iterator[list[Item]]:
        """The runs of names with commas between them and a conjunction before the last."""
        run: list[Item] = []
        for one, following in pairwise(names):
            between = text[one.end : following.start]
            is_clause = ":" in between or self._verb.search(self._relative.split(between)[0])
            if is_clause or len(_WORD.findall(between)) > _APART[one.kind]:
                run = []
            elif _ends_soon(between, self._conjunction):
                yield [*run, one, following]
                run = []
            else:
                run = [*run, one] if _ends_soon(between, _COMMA) else []


@lru_cache(maxsize=16)
def anaphors_of(code: str) -> Anaphors:
    """Those of a language. Raises DataFileError where its table is wrong."""
    return Anaphors(load_language(code))


def _is_plain(row: Sentence, ordinal: Ordinal) -> bool:
    """Whether its words are no part of a name or a date: "la Primera", "il primo luglio"."""
    inside = (item for item in row.items if item.start < ordinal.end and ordinal.start < item.end)
    return ordinal.use is Use.PRONOUN or all(item.kind in (ItemKind.WORD, ItemKind.MARK) for item in inside)


def _ends_soon(between: str, joint: re.Pattern[str]) -> bool:
    """Whether some words have a joint, and behind the last no more than describes a name."""
    *joined, leading = joint.split(between)
    return bool(joined) and len(_WORD.findall(leading)) <= _LEADING


def _series(ordinals: list[Ordinal]) -> list[Series]:
    """Groups them by the list that they go through."""
    found: list[Series] = []
    for ordinal in ordinals:
        if found and _continues(found[-1], ordinal):
            found[-1].append(ordinal)
        else:
            found.append([ordinal])
    return found


def _continues(series: Series, ordinal: Ordinal) -> bool:
    if ordinal.sentence - series[-1].sentence > _LOOKS_BACK or any(one.place == ordinal.place for one in series):
        return False
    # Behind "the first bid", "the second" is a bid; "the latter" is not.
    return series[0].use is not Use.OTHER or (series[0].place, ordinal.place) in ((0, 1), (1, 2))


def _of_names(series: Series) -> Series:
    """Those of a series that count names. Doubtful ones do where it goes on from "the first" to the next."""
    if series[0].use is Use.OTHER:
        return []
    counting = [one for one in series if one.use is not Use.OTHER]
    is_pair = [one.place for one in counting[:2]] in ([0, 1], [0, -1]) and _are_opposed(*counting[:2])
    if is_pair and any(one.use is not Use.UNKNOWN for one in counting):
        return counting
    return [one for one in counting if one.use in (Use.PRONOUN, Use.ALONE)]


def _are_opposed(first: Ordinal, second: Ordinal) -> bool:
    """Whether each has words of its own, and no sentence lies between: "ni l'un ni l'autre" is said of both."""
    return second.sentence - first.sentence <= 1 and second.start - first.end > _JOINT
