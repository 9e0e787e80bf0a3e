"""Among many texts, the few that one may be a copy of: what it shares with all is counted at once, by an index.

No pair is left out that `echoes.compare` would call a copy; it has the last word on the others.
"""

from bisect import bisect_left
from collections.abc import Collection, Hashable, Sequence
from itertools import chain

import numpy as np
from numpy.typing import NDArray

from mercato.rumours import echoes
from mercato.rumours.prints import Print

_ROUNDING = 1e-9


class _Sets:
    """One set for each text, by their members."""

    def __init__(self, sets: Sequence[Collection[Hashable]]) -> None:
        self._sets = sets
        self.sizes = np.array([len(one) for one in sets])
        members = np.fromiter(map(hash, chain.from_iterable(sets)), np.int64)
        order = members.argsort()
        self._members, self._holders = members[order], np.repeat(np.arange(len(sets)), self.sizes)[order]

    def shared(self, place: int, weights: Sequence[float] | None = None) -> NDArray[np.float64]:
        """How many members of one set each set has, or what they weigh."""
        own = np.fromiter(map(hash, self._sets[place]), np.int64)
        ends = self._members.searchsorted(own, "right")
        counts = ends - self._members.searchsorted(own)
        holders = self._holders[np.repeat(ends - counts.cumsum(), counts) + np.arange(counts.sum())]
        return np.bincount(holders, np.repeat(weights, counts) if weights else None, len(self._sets)).astype(float)


class Suspects:
    """The prints of some texts, and what each claims, as `claim_marks` gives it."""

    def __init__(self, prints: Sequence[Print], claims: Sequence[frozenset[str]]) -> None:
        self._languages = np.array([str(one.language) for one in prints])
        self._words = np.array([one.words for one in prints])
        self._needed = np.array([echoes.share_needed(one) for one in prints])
        self._runs = _Sets([one.shingles for one in prints])
        bounds, self._bound = np.unique([one.bound for one in prints], return_inverse=True)
        self._below = np.array([[bisect_left(one.shingles, bound) for bound in bounds.tolist()] for one in prints])
        self._marks = [set(one.marks) for one in prints], [echoes.repeated(one) for one in prints]
        self._named = [_Sets(marks) for marks in self._marks]
        self._weights = np.array([echoes.weight_of(marks) for marks in self._marks[0]])
        self._told = _Sets([echoes.figures_of(one) for one in prints]), _Sets(claims)

    def of(self, place: int) -> list[int]:
        """The places of the texts that the one at a place is to be compared with."""
        is_same = self._languages == self._languages[place]
        found = np.where(is_same, self._may_be_copied(place), not is_same.all() and self._may_be_translated(place))
        return list(np.flatnonzero(found).tolist())

    def _may_be_copied(self, place: int) -> NDArray[np.bool_]:
        fewer = np.minimum(self._below[place, self._bound], self._below[:, self._bound[place]])
        share: NDArray[np.float64] = self._runs.shared(place) / fewer.clip(1)
        return share >= self._needed.clip(self._needed[place])

    def _may_be_translated(self, place: int) -> NDArray[np.bool_]:
        """Whether the likeness would do if all names came in the same order."""
        shared, core = (
            sets.shared(place, [echoes.weight_of([mark]) for mark in marks[place]])
            for sets, marks in zip(self._named, self._marks, strict=True)
        )
        weight = np.minimum(self._weights, self._weights[place]) - core
        total, parts = 2 * (shared - core) / weight.clip(1) + 1, np.full(len(weight), 3)
        for sets in self._told:
            fewer = np.minimum(sets.sizes, sets.sizes[place])
            total, parts = total + sets.shared(place) / fewer.clip(1), parts + (fewer > 0)
        enough = (weight >= echoes.FEWEST_MARKS) & (np.minimum(self._words, self._words[place]) >= echoes.FEWEST_WORDS)
        return np.asarray(enough & (total / parts >= echoes.OTHER_LANGUAGE - _ROUNDING))
