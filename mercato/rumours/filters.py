"""What is asked of the book of rumours, and how the answers are found among all."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache, partial
from heapq import merge
from itertools import groupby

from mercato.model import ClaimKind, Stage
from mercato.model.folding import fold
from mercato.model.rumours import Rumour, RumourStatus
from mercato.register import Register
from mercato.register.seasons import order
from mercato.rumours.closing import may_have_changed_at
from mercato.rumours.finding import (
    CONDITIONAL,
    club_key_of,
    country_key_of,
    may_be_off,
    off_key_of,
    origins_key_of,
    said_key_of,
    word_key_of,
    words_of,
)
from mercato.rumours.names import PLAIN, WOMEN, Names, is_plain
from mercato.rumours.reading import marks
from mercato.rumours.store import RumourStore

_MOST_ORIGINS = 10**9  # a greater number fits no column
HAS_WORDS = "r.words LIKE ? ESCAPE '\\'"
"""The SQL condition that a rumour's person is called by the words of a `words_pattern`."""


@dataclass(frozen=True, slots=True)
class RumourFilter:
    """Which rumours are asked for; what is not set does not narrow.

    `to`, `from_` and `club` (either) are ids or names of clubs, `person` an id or whole words of a name, `country` the
    code or name of the destination's country, `window` a label such as "2025-summer", `not_before` the earliest window.
    `changed_since` keeps rumours with news that became known at that moment or later. `people` are keys of persons.
    `may_be_off` leaves out those that no other rumour can have called off.
    """

    person: str | None = None
    to: str | None = None
    from_: str | None = None
    club: str | None = None
    country: str | None = None
    window: str | None = None
    kinds: tuple[ClaimKind, ...] = ()
    stages: tuple[Stage, ...] = ()
    statuses: tuple[RumourStatus, ...] = ()
    min_origins: int = 0
    changed_since: datetime | None = None
    limit: int | None = None
    not_before: str | None = None
    people: frozenset[str] = frozenset()
    may_be_off: bool = False


class Sieve:
    """Applies filters, with clubs and people meant as the register knows them."""

    def __init__(self, register: Register, names: Names) -> None:
        self._register = register
        self._names = names
        self._also_called = lru_cache(maxsize=200)(partial(also_called, register))

    def candidates(self, store: RumourStore, asked: RumourFilter) -> Iterator[Rumour]:
        """The stored rumours that may fit, the latest news first: found by an index wherever the filter has one."""
        conditions: list[str] = []
        parameters: list[object] = []
        earliest = order(asked.not_before) if asked.not_before else None
        keys = self.keys(asked)
        table = "k" if keys else "r"  # a key's rows tell stage and news, so that a big club's rumours stay unread
        for column, value in (
            ("r.window_label = ?", asked.window),
            ("r.origins >= ?", min(asked.min_origins, _MOST_ORIGINS) or None),
            (f"{table}.last_news >= ?", asked.changed_since.isoformat() if asked.changed_since else None),
        ):
            if value is not None:
                conditions.append(column)
                parameters.append(value)
        among = (("r.kind", asked.kinds), (f"{table}.stage", asked.stages), ("r.person", [*asked.people]))
        for column, values in among:
            if values:
                conditions.append(f"{column} IN ({marks(values)})")
                parameters += map(str, values)
        if asked.person is not None and fold(asked.person).strip():
            people = (asked.person, *self._also_called(asked.person))
            conditions.append(f"(r.person IN ({marks(people)}) OR {HAS_WORDS})")
            parameters += [*people, words_pattern(asked.person)]
        few = asked.changed_since is not None or asked.person is not None or bool(asked.people)
        where = " AND ".join(conditions)
        found = (store.iterate(where, parameters, key=key, not_before=earliest, few=few) for key in keys or (None,))
        return (next(same) for _, same in groupby(merge(*found, key=by_news, reverse=True), by_news))

    def keys(self, asked: RumourFilter) -> list[str]:
        """The keys by which the candidates of a filter are found; none where it has no such index."""
        return next(self._keys(asked), [])

    def _keys(self, asked: RumourFilter) -> Iterator[list[str]]:
        """Keys under which, together, all that a filter asks for is found; those that narrow most first."""
        person = asked.person or ""
        is_key = person in self._register.people or person.startswith(PLAIN)
        if not is_key and fold(person).strip() and not self._also_called(person):
            yield [word_key_of(longest_word(person))]
        for club in filter(None, (asked.to, asked.from_, asked.club)):
            keys = self._names.clubs_asked(club)
            if not is_plain(keys[0], self._register):
                yield [off_key_of(key) if asked.may_be_off else club_key_of(key) for key in keys]
            elif fold(club).strip() and not self._is_part_of_known(club):
                yield [said_key_of(longest_word(fold(club).removesuffix(WOMEN)))]  # all women's teams share that word
        if asked.changed_since is not None or asked.window:
            return  # an index of their own
        if asked.min_origins > 1:
            yield [origins_key_of(asked.min_origins)]
        if asked.country:
            yield [country_key_of(asked.country)]

    def _is_part_of_known(self, name: str) -> bool:
        """Whether the words stand in the name of a club of the register."""
        return has_words((folded for folded, _ in self._names.folded_clubs), name)

    def fits(self, rumour: Rumour, asked: RumourFilter) -> bool:
        """Whether a filter lets a rumour through; its status, and whether it was indeed reopened, is not looked at."""
        goal, source = [(rumour.club, rumour.club_name)], list(zip(rumour.from_keys, rumour.from_names, strict=True))
        if rumour.kind is ClaimKind.EXIT:
            goal, source = [], [*goal, *source]
        # Each is worked out only where it is asked for: a club's page looks at hundreds of rumours.
        checks: Sequence[tuple[object, Callable[[], bool]]] = (
            (asked.person, lambda: self._is_of(rumour, asked.person or "")),
            (asked.people, lambda: rumour.person in asked.people),
            (asked.may_be_off, lambda: may_be_off(rumour)),
            (asked.to, lambda: self.is_one(asked.to, goal) and rumour.kind is ClaimKind.MOVE),
            (asked.from_, lambda: self.is_one(asked.from_, source)),
            (asked.club, lambda: self.is_one(asked.club, [*goal, *source])),
            (asked.country, lambda: rumour.country == asked.country),
            (asked.window, lambda: rumour.window == asked.window),
            (asked.not_before, lambda: order(rumour.window) >= order(asked.not_before or rumour.window)),
            (asked.kinds, lambda: rumour.kind in asked.kinds),
            (asked.stages, lambda: rumour.stage in asked.stages),
            (asked.min_origins, lambda: len(rumour.independent_origins) >= asked.min_origins),
            (asked.changed_since, lambda: may_have_changed_at(rumour) >= (asked.changed_since or rumour.changed_at)),
        )
        return all(fits() for value, fits in checks if value)

    def _is_of(self, rumour: Rumour, person: str) -> bool:
        return rumour.person in (person, *self._also_called(person)) or has_words(words_of(rumour), person)

    def is_one(self, name: str | None, clubs: Sequence[tuple[str, str]]) -> bool:
        """Whether a name or id means one of some clubs."""
        if not name:
            return False
        keys = self._names.clubs_asked(name)
        if not is_plain(keys[0], self._register):
            return any(club in keys for club, _ in clubs)
        return has_words((fold(said) for _, said in clubs), name)


def chain_candidates(store: RumourStore, window: str | None, earliest: int | None) -> Iterable[Rumour]:
    """Of some windows the stored rumours with a condition, those on its person, and the signings of their clubs."""

    def found_by(*conditions: tuple[str, str | None], key: str | None = None) -> dict[str, Rumour]:
        asked = [(sql, value) for sql, value in (*conditions, ("r.window_label = ?", window)) if value is not None]
        where, given = " AND ".join(sql for sql, _ in asked), [value for _, value in asked]
        rows = store.iterate(where, given, key=key, not_before=earliest, few=key is None)
        return {rumour.id: rumour for rumour in rows}

    found = found_by(key=CONDITIONAL)
    people = {(said.person, said.person_name) for r in found.values() for said in r.conditions if said.person_name}
    for club in sorted({club for r in found.values() for club in (r.club, *r.from_keys[:1])}):
        found |= found_by(("k.stage = ?", Stage.DONE.value), key=club_key_of(club))
    for key, name in sorted(people, key=str):
        found |= found_by(("r.person = ?", key or ""))
        if name and fold(name).strip():
            found |= found_by((HAS_WORDS, words_pattern(name)), key=word_key_of(longest_word(name)))
    return found.values()


def by_news(rumour: Rumour) -> tuple[datetime, str]:
    """What lists of rumours are sorted by."""
    return rumour.last_news.when.latest, rumour.id


def also_called(register: Register, name: str) -> tuple[str, ...]:
    """The ids of those whom the register has under a name that is no part of their usual one: "Vini Jr"."""
    return tuple(one.id for one in register.people_called(name) if not has_words([fold(one.name)], name))


def longest_word(name: str) -> str:
    """The word of a name under which the fewest rumours will be filed, folded."""
    return max(fold(name).split(), key=len)


def words_pattern(name: str) -> str:
    """The value for `HAS_WORDS` that finds the whole words of a name."""
    escaped = fold(name).replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_")
    return f"% {escaped} %"


def has_words(texts: Iterable[str], words: str) -> bool:
    """Whether some words stand whole in one of some folded texts."""
    whole = f" {fold(words)} "
    return any(whole in f" {text} " for text in texts)
