"""Whom the sentences of a text are about, for what is told of a move apart from its step."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from mercato.extraction.learned.trace import Reading
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.model import ClubRef, Role

_LONGEST, _MOST = 500, 24  # characters of a sentence, and sentences on one person: they bound the time on hostile input


def by_player(read: Sequence[Reading]) -> dict[str, list[Reading]]:
    """Sentences by his name. One that names nobody goes on with the last named; a headline with the first."""
    about: dict[str, list[Reading]] = defaultdict(list)
    topic = next((name for reading in read for _, name in players_in(reading)), "")
    for reading in read:
        names = [name for _, name in players_in(reading)] or [topic]
        for name in set(names):
            if reading.row.end - reading.row.start <= _LONGEST and len(about[name]) < _MOST:
                about[name].append(reading)
        topic = names[-1]
    return about


def players_in(reading: Reading) -> list[tuple[int, str]]:
    """At which character each is mentioned, and his name."""
    named = ((node.start, one.being) for node in reading.nodes.people for one in node.people)
    return [(start, being.name) for start, being in named if being and being.role == Role.PLAYER]


def clubs_in(reading: Reading, start: int, end: int) -> set[ClubRef | None]:
    """The clubs that a sentence names between two characters."""
    names = (item.value for item in reading.row.items if start <= item.start < end)
    return {club_ref(name) for name in names if isinstance(name, ClubName) and not name.is_national}
