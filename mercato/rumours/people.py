"""Which names are one person: a block of like-sounding surnames is settled at once, from its mentions and verdicts.

The answer depends on what is in the block and on nothing else, not on the order in which it came: so that adding
a document settles its own blocks only, and a rebuild gives the same.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import combinations, permutations

from mercato.model.folding import fold
from mercato.rumours.names import PLAIN, name_words, word_rows
from mercato.rumours.surnames import Guess, guess_of

_TYPED = re.compile("(?<=d)j|(?<=a)a|(?<=[aou])e")  # the second letter of đ, å, ä, ö, ø and ü
_GIVEN = word_rows("given_names.txt")
_FAMILIAR = frozenset(pair for row in _GIVEN for pair in combinations(row, 2))


@dataclass(slots=True)
class Mention:
    """A person as claims name them: key, folded names, the clubs in their claims, when first known.

    `pinned` marks a key of the register, or one that a verdict has set for several names. `homes` are the clubs that
    he is said to be at, `years` those in which he is told of.
    """

    node: str
    names: set[str] = field(default_factory=set)
    clubs: set[str] = field(default_factory=set)
    first: str = ""
    pinned: bool = False
    homes: set[str] = field(default_factory=set)
    years: set[int] = field(default_factory=set)

    def may_be(self, other: Mention) -> bool:
        """Whether their clubs speak for one person: one is in common, and not just a suitor of two clubs' players."""
        if self.homes and other.homes:
            return bool(self.homes & other.clubs or other.homes & self.clubs)
        return bool(self.clubs & other.clubs)

    def is_with(self, other: Mention) -> bool:
        """Whether two strangers are said to be at one club."""
        return not (self.is_known or other.is_known or self.homes.isdisjoint(other.homes))

    @property
    def is_known(self) -> bool:
        """Whether the key stands for a person by itself: the register's, or one that a verdict has set."""
        return self.pinned or not self.node.startswith(PLAIN)


def node_matches(node: str, key: str) -> bool:
    """Whether a verdict's key means a node: a name without a club means it at every club."""
    return node == key or (key.startswith(PLAIN) and "@" not in key and node.partition("@")[0] == key)


class _Groups:
    """Union-find whose groups never hold two known people, nor two that a verdict keeps apart."""

    def __init__(self, mentions: Sequence[Mention], apart: Iterable[tuple[str, str]]) -> None:
        self.parent = {mention.node: mention.node for mention in mentions}
        self.members = {mention.node: [mention] for mention in mentions}
        self.apart = list(apart)

    def root(self, node: str) -> str:
        while self.parent[node] != node:
            node = self.parent[node]
        return node

    def join(self, one: str, other: str) -> None:
        """Make two groups one, where that is allowed."""
        a, b = self.root(one), self.root(other)
        if a == b or self._forbidden(a, b):
            return
        self.parent[b] = a
        self.members[a] += self.members.pop(b)

    def join_the_one(self, node: str, fitting: Iterable[Mention]) -> None:
        """Join a node with those that it can mean, where they are one person: else they may be brothers."""
        roots = {self.root(mention.node) for mention in fitting}
        if len(roots) == 1:
            self.join(roots.pop(), node)

    def _forbidden(self, a: str, b: str) -> bool:
        if len({m.node for m in (*self.members[a], *self.members[b]) if m.is_known}) > 1:
            return True
        ones, others = self.members[a], self.members[b]
        return any(
            (_any_match(ones, x) and _any_match(others, y)) or (_any_match(ones, y) and _any_match(others, x))
            for x, y in self.apart
        )


def _any_match(members: Iterable[Mention], key: str) -> bool:
    """A name at a club also means the register's person who is said to be there."""
    name, _, club = key.removeprefix(PLAIN).partition("@")
    return any(node_matches(m.node, key) or (m.is_known and name in m.names and club in m.homes) for m in members)


def settle(mentions: Iterable[Mention], apart: Iterable[tuple[str, str]] = ()) -> dict[str, str]:
    """For each node of a block, the key of its person; `apart` are pairs of keys that are not one person."""
    guesses = [(mention, guess_of(mention.node)) for mention in sorted(mentions, key=lambda m: m.node)]
    named = [mention for mention, guess in guesses if guess is None]
    people = _settled(named, apart)
    for bare, guess in guesses:
        if guess:
            is_unsure = any(people[one.node] != guess.person and _may_be_meant(one, bare, guess) for one in named)
            people[bare.node] = bare.node if is_unsure else guess.person
    return people


def _may_be_meant(other: Mention, bare: Mention, guess: Guess) -> bool:
    """Whether somebody has that surname, a given name or a club, and is told of in its year or the one before."""
    is_called_so = any(name_words(name)[-1:] == name_words(surname) for name in other.names for surname in bare.names)
    is_somebody = bool(other.homes) or _words(other) > 1
    return is_called_so and is_somebody and not other.years.isdisjoint((guess.year - 1, guess.year))


def _settled(ordered: Sequence[Mention], apart: Iterable[tuple[str, str]]) -> dict[str, str]:
    if len(ordered) == 1:
        return {ordered[0].node: ordered[0].node}
    groups = _Groups(ordered, apart)
    _join_equal_names(groups, ordered)
    _join_variants(groups, ordered)
    _join_surnames(groups, ordered)
    return {
        member.node: person for members in groups.members.values() for person in [_key(members)] for member in members
    }


def _key(members: list[Mention]) -> str:
    """A group's key: its register id, else the fullest name's, the earliest known among equals."""
    known = sorted(member.node for member in members if member.is_known)
    if known:
        return known[0]
    return min(members, key=lambda m: (-_words(m), m.first, m.node)).node


def _words(mention: Mention) -> int:
    return min(2, max(len(name_words(name)) for name in mention.names))


def _join_equal_names(groups: _Groups, mentions: Sequence[Mention]) -> None:
    """A full name without an id goes to the one known person of that name, or to the one with most clubs in common."""
    for mention in mentions:
        if mention.is_known or _words(mention) < 2:
            continue
        same = [m for m in mentions if m.is_known and m.names & mention.names]
        best = same[0] if len(same) == 1 else _closest(mention, same)
        if best is not None:
            groups.join(best.node, mention.node)
    plain = [m for m in mentions if not m.is_known and _words(m) >= 2]
    for place, one in enumerate(plain):
        for other in plain[place + 1 :]:
            if one.names & other.names and one.clubs & other.clubs:
                groups.join(one.node, other.node)


def _join_variants(groups: _Groups, mentions: Sequence[Mention]) -> None:
    """Two full names a slip apart are one person; a short form is the one person's whom it can mean.

    So is a name without the first of two given names, of a stranger at the same club.
    """
    full = [m for m in mentions if _words(m) >= 2]
    longer: dict[str, list[Mention]] = {}
    for one, other in permutations(full, 2):
        if (one.is_known and other.is_known) or not one.may_be(other):
            continue
        pairs = [(name_words(a), name_words(b)) for a in one.names for b in other.names if a != b]
        pairs = [(a, b) for a, b in pairs if len(a) > 1 and len(b) > 1]
        if any(_is_slip(a, b) for a, b in pairs):
            groups.join(one.node, other.node)
        elif any((a[-1] == b[-1] and _is_short(a[0], b[0])) or (b[1:] == a and one.is_with(other)) for a, b in pairs):
            longer.setdefault(one.node, []).append(other)
    # "Tam" goes to Tammy before it is asked whether "T" can mean two.
    for short in sorted(full, key=lambda m: -min(map(len, m.names))):
        groups.join_the_one(short.node, longer.get(short.node, ()))


def _is_slip(one: Sequence[str], other: Sequence[str]) -> bool:
    """Whether two full names differ by a letter at most, in the given name or in the surname.

    Two letters that are typed for one with a mark make no difference: Djordje Djurdjevic is Đorđe Đurđević.
    """
    given, last = (one[0], other[0]), (one[-1], other[-1])
    if all(_TYPED.sub("", a) == _TYPED.sub("", b) for a, b in (given, last)):
        return True
    return (given[0] == given[1] and within_edits(*last)) or (last[0] == last[1] and within_edits(*given))


def _is_short(short: str, given: str) -> bool:
    """Whether a given name may stand for another: as its beginning, an initial too, or as a familiar form."""
    return short != given and (given.startswith(short) or (given, short) in _FAMILIAR)


@lru_cache(maxsize=16_384)
def other_forms(name: str) -> tuple[str, ...]:
    """A full name with the other forms of its given name, folded: Matt for Matthew, and the other way round."""
    given, _, rest = fold(name).partition(" ")
    return tuple(f"{form} {rest}" for row in _GIVEN if rest and given in row for form in row if form != given)


def within_edits(a: str, b: str) -> bool:
    """Whether two words are the same but for one letter (from five letters on), added, dropped, changed or swapped."""
    if a == b:
        return True
    if min(len(a), len(b)) < 5 or abs(len(a) - len(b)) > 1:
        return False
    if len(a) > len(b):
        a, b = b, a
    start = next((i for i, (x, y) in enumerate(zip(a, b, strict=False)) if x != y), len(a))
    if len(a) == len(b):
        swapped = a[start : start + 2] == b[start : start + 2][::-1] and a[start + 2 :] == b[start + 2 :]
        return a[start + 1 :] == b[start + 1 :] or swapped
    return a[start:] == b[start + 1 :]


def _join_surnames(groups: _Groups, mentions: Sequence[Mention]) -> None:
    """A surname alone goes to the one person of that surname with a club in common, or with most."""
    singles = [m for m in mentions if not m.is_known and _words(m) == 1]
    full = [m for m in mentions if m.is_known or _words(m) >= 2]
    for single in singles:
        word = name_words(next(iter(single.names)))[-1]
        fitting = [m for m in full if m.clubs & single.clubs and any(word in name_words(n) for n in m.names)]
        roots = {groups.root(m.node) for m in fitting}
        closest = fitting[0] if len(roots) == 1 else _closest(single, fitting)
        if closest is not None:
            groups.join(closest.node, single.node)
    for place, one in enumerate(singles):
        for other in singles[place + 1 :]:
            alone = not any(
                m.is_known or _words(m) >= 2 for n in (one, other) for m in groups.members[groups.root(n.node)]
            )
            # Of a round-up's "Spurs and Betis want Mata" nothing is in common but the text.
            of_one_text = one.first == other.first and not (one.homes and other.homes)
            if alone and one.names & other.names and (one.clubs & other.clubs or of_one_text):
                groups.join(one.node, other.node)


def _closest(mention: Mention, known: Sequence[Mention]) -> Mention | None:
    """The one with most clubs in common, None where two are equally close."""
    shares = sorted(((len(m.clubs & mention.clubs), m.node, m) for m in known), reverse=True)
    if not shares or not shares[0][0] or (len(shares) > 1 and shares[0][0] == shares[1][0]):
        return None
    return shares[0][2]
