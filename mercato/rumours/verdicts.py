"""Verdicts on persons: somebody's word that two names are one person, or are not. Rows of the ledger, never changed."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from enum import StrEnum
from functools import cached_property

from mercato.errors import Misused, NotFound
from mercato.ledger import Ledger
from mercato.ledger.dialect import Database
from mercato.ledger.moments import stamp, unstamp
from mercato.ledger.rows import VERDICT_COLUMNS, insert
from mercato.model.storable import why_unstorable
from mercato.rumours.names import PLAIN, Names


class VerdictKind(StrEnum):
    """What a verdict says of two persons."""

    SAME = "same person"
    APART = "not the same person"


@dataclass(frozen=True, slots=True)
class Verdict:
    """One verdict: its number in the ledger, who said so and when, and the two keys it is about."""

    number: int
    author: str
    decided_at: datetime
    kind: VerdictKind
    one: str
    other: str


@dataclass(frozen=True)
class Judged:
    """The verdicts in force: keys that stand for others, pairs kept apart, names that several people share."""

    same: dict[str, str] = field(default_factory=dict)
    apart: tuple[tuple[str, str], ...] = ()
    merged_into: dict[str, str] = field(default_factory=dict)
    """For each key of `same` the one that first stood for it, which may have been merged in its turn."""

    @cached_property
    def pinned(self) -> frozenset[str]:
        """Keys that verdicts have set for several names."""
        return frozenset(self.same.values())

    @cached_property
    def shared_names(self) -> frozenset[str]:
        """Name keys that a verdict tells apart by club."""
        keys = (*self.same, *(key for pair in self.apart for key in pair))
        return frozenset(key.partition("@")[0] for key in keys if key.startswith(PLAIN) and "@" in key)

    def changed_since(self, before: Judged) -> frozenset[str]:
        """The keys of whom these verdicts concern otherwise than those before did, and all that stand for them."""
        keys = {key for key in self.same.keys() | before.same.keys() if self.same.get(key) != before.same.get(key)}
        keys |= {key for key, _ in self.merged_into.items() ^ before.merged_into.items()}
        keys |= {key for pair in {*self.apart} ^ {*before.apart} for key in pair}
        for same in (self.same, before.same):
            for key, root in same.items():
                if {key, root, key.partition("@")[0], root.partition("@")[0]} & keys:
                    keys |= {key, root}
        return frozenset(keys)

    def are_apart(self, one: str, other: str) -> bool:
        """Whether a verdict says of two keys that they are not one person."""
        return (one, other) in self.apart or (other, one) in self.apart

    def is_split(self, key: str) -> bool:
        """Whether a key is a name at a club that a verdict holds apart from somebody."""
        return "@" in key and any(key in pair for pair in self.apart)

    def key(self, node: str) -> str:
        """The key that stands for a node: a verdict on the name at this club, else on the name, else itself."""
        return self.same.get(node) or self.same.get(node.partition("@")[0], node)

    def former_keys(self, node: str) -> tuple[str, ...]:
        """The keys that a node has lost, merge by merge, on its way to `key`."""
        key = node if node in self.same else node.partition("@")[0]
        lost = []
        while self.merged_into.get(key, key) != key:
            lost.append(key)
            key = self.merged_into[key]
        return tuple(lost)


def judged(verdicts: Iterable[Verdict], names: Names) -> Judged:
    """What verdicts in force come to. One on a name holds for whom the register has got under that name since."""
    last = last_words(verdicts, names)
    parent: dict[str, str] = {}

    def root(key: str) -> str:
        while parent.get(key, key) != key:
            key = parent[key]
        return key

    for verdict in last:
        if verdict.kind is VerdictKind.SAME:
            roots = {root(key) for said in (verdict.one, verdict.other) for key in (said, names.person_now(said))}
            parent |= dict.fromkeys(sorted(roots), min(roots & names.register.people.keys() or roots, key=_precedence))
    apart = (pair for v in last if v.kind is VerdictKind.APART for pair in ((v.one, v.other), _pair_now(v, names)))
    same = {key: root(key) for key in parent}
    return Judged(same, tuple(dict.fromkeys((root(a), root(b)) for a, b in apart)), parent)


def last_words(verdicts: Iterable[Verdict], names: Names) -> list[Verdict]:
    """Of the verdicts on one pair the latest."""
    return list({frozenset(_pair_now(v, names)): v for v in sorted(verdicts, key=lambda v: v.number)}.values())


def with_ids_now(verdict: Verdict, names: Names) -> Verdict:
    """The verdict on the two for whom it holds since the last import."""
    one, other = _pair_now(verdict, names)
    # A name at a club stays: the club is what tells the namesakes apart.
    return replace(
        verdict, one=verdict.one if "@" in verdict.one else one, other=verdict.other if "@" in verdict.other else other
    )


def _pair_now(verdict: Verdict, names: Names) -> tuple[str, str]:
    """Its two as the register has them, unless that has them as one."""
    one, other = names.person_now(verdict.one), names.person_now(verdict.other)
    return (verdict.one, verdict.other) if one == other else (one, other)


def _precedence(key: str) -> tuple[bool, bool, str]:
    """An id stands for a name. One that is made of a name has hyphens, which no folded name has."""
    is_of_name = key.startswith(PLAIN)
    return is_of_name, is_of_name and "-" not in key.partition("@")[0], key


def record(ledger: Ledger, kind: VerdictKind, one: str, other: str, author: str) -> int:
    """Append a verdict; its number. Raises Misused where both are one key, or a name can't be kept."""
    if one == other:
        raise Misused(f"{one!r} twice: a verdict is about two persons. Add a club to tell them apart: NAME @ CLUB.")
    return _append(ledger, (author, kind.value, one, other, None))


def give(ledger: Ledger, names: Names, kind: VerdictKind, one: str, other: str, author: str) -> int:
    """`record` a verdict, unless merges would then make one of two who are split. Raises Misused."""
    held = verdicts(ledger.database)
    new = Verdict(held[-1].number + 1 if held else 1, author, datetime.now(UTC), kind, one, other)
    against = _void_splits([*held, new], names) - _void_splits(held, names)
    if against and one != other:
        if kind is VerdictKind.APART:
            key = judged(held, names).key
            merges = (v for v in last_words(held, names) if v.kind is VerdictKind.SAME)
            against = {v.number for v in merges if key(v.one) == key(one)}
        raise Misused(
            f"That goes against verdicts in force ({', '.join(map(str, sorted(against)))}). "
            "`mercato merge --list` shows them, `mercato merge --undo NUMBER` takes one back."
        )
    return record(ledger, kind, one, other, author)


def _void_splits(held: Sequence[Verdict], names: Names) -> set[int]:
    """The numbers of the splits whose two are one by merges."""
    key = judged(held, names).key
    splits = (v for v in last_words(held, names) if v.kind is VerdictKind.APART)
    return {v.number for v in splits if len({*map(key, _pair_now(v, names))}) == 1}


def withdraw(ledger: Ledger, number: int, author: str) -> int:
    """Take a verdict back, by a row that names it; that row's number. Raises NotFound."""
    if number not in {verdict.number for verdict in verdicts(ledger.database)}:
        raise NotFound(f"No verdict {number} is in force; `mercato merge --list` shows those that are.")
    sql = "SELECT kind, subject, object FROM verdict WHERE number = ?"
    kind, one, other = ledger.database.execute(sql, (number,))[0]
    return _append(ledger, (author, str(kind), str(one), str(other), number))


def _append(ledger: Ledger, row: tuple[str, str, str, str, int | None]) -> int:
    now = stamp(datetime.now(UTC))
    author, kind, one, other, withdraws = row
    # One that was given before names were checked can still be taken back.
    if flaw := why_unstorable(author, *(() if withdraws else (one, other))):
        raise Misused(f"The verdict can't be kept: {flaw}. Give plain names.")
    with ledger.deriving() as database:
        return insert(database, "verdict", VERDICT_COLUMNS, (author, now, kind, one, other, withdraws, now))


def verdicts(database: Database, moment: datetime | None = None, last: int | None = None) -> Sequence[Verdict]:
    """The verdicts on persons in force, as known at a moment, or when number `last` was the last of them."""
    bound = stamp(moment) if moment else "9"
    kinds = tuple(kind.value for kind in VerdictKind)
    sql = (
        "SELECT number, author, decided_at, kind, subject, object, withdraws FROM verdict "
        "WHERE kind IN (?, ?) AND recorded_at <= ? ORDER BY number"
    )
    rows = [row for row in database.execute(sql, (*kinds, bound)) if last is None or int(str(row[0])) <= last]
    withdrawn = {row[6] for row in rows if row[6] is not None}
    return [
        Verdict(int(str(n)), str(author), unstamp(str(at)), VerdictKind(str(kind)), str(one), str(other))
        for n, author, at, kind, one, other, withdraws in rows
        if withdraws is None and n not in withdrawn
    ]
