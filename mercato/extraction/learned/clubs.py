"""Which strange names are those of clubs: "Harbour Mariners", "Ghiviborgo, fuori Rossi", "Aimoré demite".

By its shape such a name is a person's, a mere word or a known club's nickname, and its whole sentence is misread. A
conditional logit (McFadden, 1974) chooses among the stretches of a run of capitals by the words in and around them.
"""

import re
from bisect import bisect
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from enum import IntEnum
from itertools import islice
from statistics import fmean
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from mercato.extraction.grammar.items import KEYS, NO_NAME, Item, ItemKind
from mercato.extraction.grammar.word_lists import club_words, last_names, name_words, towns
from mercato.extraction.learned.inputs.features import feature, named, of_words
from mercato.extraction.learned.inputs.layout import Ints
from mercato.extraction.learned.linear import LinearModel, zoned
from mercato.extraction.mentions.likeness import likeness
from mercato.extraction.mentions.name_shapes import opens
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register.index import fold_name

CLUBS_FILE = "clubs.npz"
LIKELY = 0.7
"""The chance from which on a name is a club's. Below it the networks may still take it for one."""
MOST_RUNS = 100
"""That are weighed in one text, which bounds the time on hostile input; an article has about ten."""
_MOST_PARTS, _LONGEST_RUN = 4, 8  # items with a capital
_NEAR, _AROUND = 2, 5  # words on either side: each by its place, and all alike
_REACH = 80  # characters that hold them
_STEP = 4  # items before a name in which a phrase may begin
_BRIEF = 4  # sentences
_MANY = 3  # more count as no more
_SURNAME_LIKE = (-8, -4, -1, 2, 5)  # log-odds
_TELLING = ("club", "outlet", "organisation", "particles", "sponsors", "commonplace")  # lists of name_words.yaml
_WORDS = re.compile(r"\w+|[^\w\s]")
_PARTIES = (ItemKind.PERSON, ItemKind.CLUB)
_IN_NAMES = frozenset(ItemKind) - {ItemKind.MARK, ItemKind.MONEY, ItemKind.AGE, ItemKind.LENGTH, ItemKind.DATE}


class Zone(IntEnum):
    """The last bits of a key: a trait of ours, or where a word stands."""

    TRAIT, BEFORE, FURTHER_BEFORE, BEHIND, FURTHER_BEHIND, LEFT, RIGHT = range(7)


class Stretch(NamedTuple):
    """Some items side by side that may be a club's `name`, and the keys of that guess."""

    row: Sentence
    start: int
    end: int
    name: str
    keys: Ints


def chances(stretches: Sequence[Ints], model: LinearModel) -> NDArray[np.float64]:
    """For the keys of each stretch of one run, the chance that it is a club; what is left is that of none."""
    odds = np.exp([model.score(keys) for keys in stretches])
    return np.asarray(odds / (1 + odds.sum()))


class StrangeNames:
    """The runs of capitals in one text that may hold a club which the rules have not found whole."""

    def __init__(self, text: str, rows: Sequence[Sentence], parts: WordParts) -> None:
        self.rows = rows
        self._text, self._parts, self._code = text, parts, parts.language.code
        self._joints = name_words()["club_joints"] - parts.language.words["conjunctions"]
        values = [item.value for row in rows for item in row.items]
        self._clubs = Counter(one.key for one in values if isinstance(one, ClubName))
        self._club_names = {one.name for one in values if isinstance(one, ClubName)}
        self._people = {one.name for one in values if isinstance(one, PersonName)}

    def name_clubs(self, model: LinearModel) -> None:
        """Makes a club of each name that is likely one, by all places where it stands."""
        of_name, likeliest = defaultdict(list), []
        for run in islice(self.runs(), MOST_RUNS):
            each = chances([one.keys for one in run], model)
            for one, chance in zip(run, each, strict=True):
                of_name[one.name].append(chance)
            likeliest.append(run[each.argmax()])
        for row, start, end, name, _ in likeliest:
            if fmean(of_name[name]) >= LIKELY:
                inside = [at for at, item in enumerate(row.items) if start <= item.start < end]
                club = Item(ItemKind.CLUB, start, end, KEYS[ItemKind.CLUB], value=ClubName(name))
                row.items[inside[0] : inside[-1] + 1] = [club]

    def runs(self) -> Iterator[list[Stretch]]:
        """For each run its stretches, of which one at most is a club."""
        for row in self.rows:
            for run in self._capitals(row):
                spans = (run[at:end] for at in range(len(run)) for end in range(at + 1, len(run) + 1))
                if some := [self._stretch(row, one) for one in spans if self._may_be_club(row, one)]:
                    yield some

    def _capitals(self, row: Sentence) -> Iterator[list[Item]]:
        """The items with a capital that nothing parts but a space or the small words of names."""
        run: list[Item] = []
        for item in (one for one in row.items if one.kind in _IN_NAMES and self._text[one.start].isupper()):
            between = self._text[run[-1].end : item.start] if run else " "
            if len(run) == _LONGEST_RUN or between[:1] != " " or not self._joints.issuperset(between.split()):
                yield run
                run = []
            run.append(item)
        yield run

    def _may_be_club(self, row: Sentence, items: Sequence[Item]) -> bool:
        """Not what is settled, what has its capital anyway, nor the next in a list of people."""
        first, at = items[0], row.items.index(items[0])
        if len(items) > _MOST_PARTS or any(map(self._is_settled, items)):
            return False
        is_plain = [one.kind is ItemKind.WORD and one.key in self._parts.vocabulary for one in items]
        if is_plain[0] and (opens(row.items, at) or (self._parts.nouns and all(is_plain))):
            return False
        if len(items) > 1:
            return items[-1].kind is not ItemKind.CLUB or items[-1].start == items[-2].end + 1  # "Rossi del Toro"
        if any(self._text[first.start : first.end] in club.split() for club in self._club_names):
            return False  # "the Spirit" behind "Washington Spirit"
        if isinstance(first.value, PersonName):
            is_joined = at > 1 and row.items[at - 1].key in self._parts.language.words["conjunctions"]
            return not (first.value.people or (is_joined and row.items[at - 2].kind is ItemKind.PERSON))
        return first.kind is ItemKind.WORD and first.value is not NO_NAME

    def _is_settled(self, item: Item) -> bool:
        """Somebody's full name, a star's, or a known club's: to lose "el Atlético de Simeone" would cost too much."""
        name = item.value
        if not isinstance(name, PersonName):
            return isinstance(name, ClubName) and name.club is not None and not name.nickname
        first, _, rest = name.name.partition(" ")
        return name.is_well_known or bool(rest and (name.people or self._parts.is_given_name(first)))

    def _stretch(self, row: Sentence, items: Sequence[Item]) -> Stretch:
        start, end = items[0].start, items[-1].end
        name, sorts = self._text[start:end], [self._sort(item) for item in items]
        before = self._words(row, max(row.start, start - _REACH), start)[::-1]
        behind = self._words(row, end, min(row.end, end + _REACH))
        traits = [*self._of_name(name, sorts), *self._of_text(name, items, sorts), *self._of_steps(row, items)]
        traits += [f"{self._code} {trait}" for trait in (*traits, *_of_frame(before, sorts, behind))]
        zones = {
            Zone.BEFORE: before[:1], Zone.FURTHER_BEFORE: before[1:_NEAR], Zone.LEFT: before[:_AROUND],
            Zone.BEHIND: behind[:1], Zone.FURTHER_BEHIND: behind[1:_NEAR], Zone.RIGHT: behind[:_AROUND],
        }  # fmt: skip
        keys = [zoned(self._features(words), zone) for zone, words in zones.items()]
        return Stretch(row, start, end, name, np.concatenate([zoned(map(feature, traits), Zone.TRAIT), *keys]))

    def _words(self, row: Sentence, start: int, end: int) -> list[str]:
        """Those between two characters, in small letters; a name or a figure stands as its kind."""
        found: list[str] = []
        for item in row.items:
            if start <= item.start < end and (item.kind in KEYS or self._is_no_word(item)):
                found += [*_WORDS.findall(self._text, start, item.start), KEYS.get(item.kind, KEYS[ItemKind.NAME])]
                start = item.end
        return [word.lower() for word in (*found, *_WORDS.findall(self._text, start, end))]

    def _is_no_word(self, item: Item) -> bool:
        return self._text[item.start].isupper() and not self._parts.is_word(item.key)

    def _features(self, words: Sequence[str]) -> Iterator[int]:
        for word in words:
            yield from named(word) if word[0] == "<" else of_words(self._code)(word)

    def _sort(self, item: Item) -> str:
        """What the rules have made of an item."""
        value, is_several = item.value, " " in self._text[item.start : item.end]
        if isinstance(value, ClubName):
            return f"club {value.club is not None} {value.nickname} {is_several}"
        if item.kind is ItemKind.WORD:
            return f"word {self._is_no_word(item)} {item.key in self._parts.vocabulary} {value is NO_NAME}"
        return f"{item.kind.name} {is_several}"

    def _of_name(self, name: str, sorts: Sequence[str]) -> Iterator[str]:
        words = name.split()
        yield from ("name", f"sorts {sorts}", f"opens {sorts[0]}", f"ends {sorts[-1]}", f"words {len(words)}")
        yield f"town {name in towns(self._code)} {len(words) > 1}"
        for at, word in enumerate(words):
            yield from (f"{at == 0} {at == len(words) - 1} {trait}" for trait in _of_word(word, self._parts))

    def _of_text(self, name: str, items: Sequence[Item], sorts: Sequence[str]) -> Iterator[str]:
        """News has a club and a person: what a text lacks, a strange name may be."""
        own = Counter(item.value.key for item in items if isinstance(item.value, ClubName))
        others, times = [one for one in self._people if one not in name], self._text.count(name)
        clubs, people = min(len(self._clubs - own), _MANY), min(len(others), _MANY)
        is_brief, is_one = len(self.rows) <= _BRIEF, len(items) == 1
        yield from (f"others {clubs} {people} {is_brief}", f"others {bool(clubs)} {bool(people)} {sorts}")
        yield f"in a person {any(name in one for one in others)} {is_one}"
        yield f"again {min(times, _MANY)} {is_brief} {is_one}"
        yield from (f"its club elsewhere {self._clubs[key] > times}" for key in own)

    def _of_steps(self, row: Sentence, items: Sequence[Item]) -> Iterator[str]:
        """Clubs sign and people join: the phrases next to a name, and who stands on either side."""
        first, behind = row.items.index(items[0]), row.items.index(items[-1]) + 1
        sides = reversed(row.items[:first]), row.items[behind:]
        earlier, later = (next((one.key for one in side if one.kind in _PARTIES), None) for side in sides)
        keys = [item.key for item in row.items]
        yield from (f"parties {earlier} {later}", f"in {row.kind.value} {first == 0} {behind == len(keys)}")
        for at in (*range(max(first - _STEP, 0), first), *range(behind, min(behind + _NEAR, len(keys)))):
            end, entries = self._parts.language.lexicon.match(keys, at) or (at, ())
            side = f"then {at - behind}" if at >= behind else f"past {end - first} {earlier}"
            for entry in entries:
                sense = f"{entry.category} {entry.get('frame') or entry.name}"
                yield from (f"{side} {sense}", f"{side} {sense} {later}", f"{side} {entry.form}")


def _of_frame(before: Sequence[str], sorts: Sequence[str], behind: Sequence[str]) -> Iterator[str]:
    """A name's parts and the words next to it, in pairs."""
    left, right = ([*words, "", ""][:_NEAR] for words in (before, behind))
    yield from (f"behind {left}", f"before {right}", f"between {left[0]} {right[0]}")
    yield from (f"{sorts[0]} behind {left[0]}", f"{sorts[-1]} before {right[0]}")


def _of_word(word: str, parts: WordParts) -> tuple[str, ...]:
    """A strange word is told by the lists that have it and by its looks; to know it by heart would mislead."""
    key, code = word.lower(), parts.language.code
    has_it = {sort: key in listed for sort, listed in club_words().items()}
    has_it |= {f"names' {sort}": key in name_words()[sort] for sort in _TELLING}
    has_it |= {"last names": fold_name(word) in last_names(), "first names": parts.is_given_name(word)}
    has_it |= {"towns": word in towns(code), "words": parts.is_word(word)}
    return (
        *([f"in {sort}" for sort, is_so in has_it.items() if is_so] or ["in no list"]),
        *((key,) if has_it["words"] else (f"-{key[-2:]}", f"-{key[-3:]}")),
        f"shape {word.isupper()} {word.istitle()} {word.isalpha()} {min(len(word) // 3, 4)}",
        f"like {bisect(_SURNAME_LIKE, likeness(code).log_odds(word))}",
    )
