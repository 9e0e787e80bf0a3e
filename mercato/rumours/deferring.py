"""A story of the autumn that is told for the summer: who passes it on without the time does not make it January's."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from mercato.model import Stage
from mercato.register.seasons import order
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names
from mercato.rumours.paths import sourced

FileKey = tuple[str, str]
"""Person and window: the entries that are built together."""

_PASSED_ON = timedelta(days=14)


def year_begins(window: str) -> int:
    """The order of the winter window of that year: entries go from there to its summer, and nowhere else."""
    return order(window) - order(window) % 2


def with_deferred(files: Mapping[FileKey, Sequence[Entry]], names: Names) -> dict[FileKey, Sequence[Entry]]:
    """The files, with an autumn's report in the summer's where it names no time and its origin has just named that."""
    found = dict(files)
    winters = {(person, order(window)): (person, window) for person, window in files if not order(window) % 2}
    for (person, summer), ahead in files.items():
        if (winter := winters.get((person, order(summer) - 1))) is None:
            continue
        told = [entry for entry in ahead if entry.is_rumour and entry.claim.when]
        for_january = {(entry.claim.kind, entry.club) for entry in files[winter] if not _is_vague(entry)}
        vague = (entry for entry in files[winter] if (entry.claim.kind, entry.club) not in for_january)
        late = {entry.number for entry in vague if any(_passes_on(entry, one, names) for one in told)}
        found[person, summer] = [*ahead, *(replace(e, window=summer) for e in files[winter] if e.number in late)]
        found[winter] = [entry for entry in files[winter] if entry.number not in late]
    return {key: entries for key, entries in found.items() if entries}


def _is_vague(entry: Entry) -> bool:
    """Whether it is talk from before the winter window, without a time. Anything else shows a story for January."""
    is_autumn = 2 * entry.when.latest.year < order(entry.window)
    return is_autumn and entry.claim.when is None and entry.claim.stage in (None, Stage.INTEREST, Stage.TALKS)


def _passes_on(entry: Entry, told: Entry, names: Names) -> bool:
    is_just_after = timedelta() <= entry.when.latest - told.when.latest <= _PASSED_ON
    is_same = (entry.claim.kind, entry.club) == (told.claim.kind, told.club)
    return is_same and is_just_after and sourced([entry], names).origin in sourced([told], names).keys
