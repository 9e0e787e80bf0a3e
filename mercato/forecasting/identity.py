"""Who is who, by the rumours' own rules, day by day: no later report tells an earlier forecast whom it is on."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import groupby
from operator import itemgetter

from mercato.forecasting.kept import filed
from mercato.register import Person, Register
from mercato.rumours.entries import Entry
from mercato.rumours.joining import add_mention, first_seen
from mercato.rumours.names import PLAIN, Names
from mercato.rumours.people import Mention, settle
from mercato.rumours.verdicts import Judged

_DAY = itemgetter(0)


@dataclass(frozen=True)
class People:
    """For each node (a person's key as one claim gives it) from which day on it has stood for which person."""

    changes: Mapping[str, Sequence[tuple[date, str]]] = field(default_factory=dict)

    def key(self, node: str, day: date) -> str:
        """What a node is filed under by the reports known on a day. A person's key of any day is a node, too."""
        changes = self.changes.get(node, ())
        place = bisect_right(changes, day, key=_DAY)
        return changes[place - 1][1] if place else node

    def ever(self, node: str) -> set[str]:
        """All keys that a node was filed under."""
        return {node, *(key for _, key in self.changes.get(node, ()))}

    def until(self, day: date) -> People:
        """Without what was found out after a day."""
        return People({node: found[: bisect_right(found, day, key=_DAY)] for node, found in self.changes.items()})


def registered(key: str, register: Register) -> Person | None:
    """The register's person who is filed under a key; an id that is made of a name is filed without its prefix."""
    return register.people.get(key) or register.people.get(PLAIN + key)


def people_by_day(entries: Iterable[tuple[date, Entry]], judged: Judged, names: Names) -> People:
    """Settle each block of names anew on every day that adds to it; entries come with the day they became known."""
    blocks: dict[str, list[tuple[date, Entry]]] = defaultdict(list)
    for day, entry in sorted(entries, key=_DAY):
        blocks[entry.block].append((day, entry))
    # A forecast may have been kept under a key that a verdict or a corrected list has since given up.
    read = {entry.claim.person.id for block in blocks.values() for _, entry in block}
    former = {id_: judged.key(now) for id_ in read if id_ and (now := names.person_now(id_)) != id_}
    nodes = {entry.node for block in blocks.values() for _, entry in block}
    former |= {key: node for node in nodes for key in names.person_before(node) if key not in nodes}
    changes = {filed(key): [(date.min, filed(person))] for key, person in (former | judged.same).items()}
    people = People(changes)
    for block in blocks.values():
        mentions: dict[str, Mention] = {}
        for day, news in groupby(block, _DAY):
            added = [_take(mentions, entry) for _, entry in news]
            for node, person in settle(mentions.values(), judged.apart).items() if any(added) else ():
                if people.key(filed(node), day) != filed(person):
                    changes.setdefault(filed(node), []).append((day, filed(person)))
    return people


def _take(mentions: dict[str, Mention], entry: Entry) -> bool:
    """Take an entry into its block; whether it told anything new of its node."""
    mention = mentions.setdefault(entry.node, Mention(entry.node, pinned=entry.pinned))
    before = _extent(mention)
    add_mention(mention, entry.claim.person.name, entry.clubs, first_seen(entry), entry.home)
    return _extent(mention) != before


def _extent(mention: Mention) -> tuple[object, ...]:
    return len(mention.names), len(mention.clubs), len(mention.homes), len(mention.years), mention.first
