"""From claims to rumours in memory: what a rebuild, and any day's view, is made by."""

from collections.abc import Callable, Iterable, Mapping, Sequence

from mercato.model.folding import fold
from mercato.model.rumours import Rumour
from mercato.register.seasons import order
from mercato.rumours.build import Earlier, Pair, build_file
from mercato.rumours.copies import copies_among, texts_of
from mercato.rumours.entries import Entry, EntryMaker
from mercato.rumours.hindsight import with_hindsight
from mercato.rumours.names import Names
from mercato.rumours.people import Mention, settle
from mercato.rumours.placing import FileKey, Placed, by_window, placed_in, trail_of, windows_of
from mercato.rumours.prints import Print
from mercato.rumours.reading import ClaimRow
from mercato.rumours.verdicts import Judged

Prints = Callable[[Sequence[str]], Mapping[str, Print]]


def join(rows: Iterable[ClaimRow], maker: EntryMaker, prints: Prints) -> list[Rumour]:
    """All rumours of some claims, by person and window."""
    entries = [maker.entry(*row) for row in rows]
    people = people_of(entries, maker.judged)
    files = _files(entries, people, maker.names)
    by_person: dict[str, list[Rumour]] = {}
    for person, window in sorted(files, key=lambda f: (f[0], order(f[1]))):
        held = files[person, window]
        documents = frozenset(e.source.id for e in held)
        copies = copies_among(held, prints(texts) if (texts := texts_of(held)) else {}, documents, {})
        before = by_person.setdefault(person, [])
        before += build_file(person, window, held, copies, earlier_of(before), maker.names)
    return [rumour for theirs in by_person.values() for rumour in with_hindsight(theirs)]


def _files(entries: Iterable[Entry], people: Mapping[tuple[str, str], str], names: Names) -> dict[FileKey, list[Entry]]:
    by_person: dict[str, list[Entry]] = {}
    for entry in entries:
        by_person.setdefault(people[entry.block, entry.node], []).append(entry)
    files: dict[FileKey, list[Entry]] = {}
    for person, his in by_person.items():
        windows = windows_of(filter(None, (trail_of(entry, names) for entry in his)))
        numbered = {entry.number: entry for entry in his}
        placed = [Placed(e.number, e.source.id, windows.get(e.number, e.window), not e.is_rumour) for e in his]
        for window, numbers in by_window(placed).items():
            files[person, window] = [placed_in(numbered[number], window) for number in numbers]
    return files


def people_of(entries: Iterable[Entry], judged: Judged) -> dict[tuple[str, str], str]:
    """For each block and node the key of the person."""
    blocks: dict[str, dict[str, Mention]] = {}
    for entry in entries:
        mention = blocks.setdefault(entry.block, {}).setdefault(entry.node, Mention(entry.node, pinned=entry.pinned))
        add_mention(mention, entry.claim.person.name, entry.clubs, first_seen(entry), entry.home)
    return {
        (block, node): person
        for block, mentions in blocks.items()
        for node, person in settle(mentions.values(), judged.apart).items()
    }


def add_mention(mention: Mention, name: str, clubs: Iterable[str], first: str, home: str) -> None:
    """Take one more entry into what is known of a node."""
    mention.names.add(fold(name))
    mention.clubs.update(clubs)
    mention.homes.update({home} - {""})
    mention.years.add(int(first[:4]))
    mention.first = min(mention.first or first, first)


def first_seen(entry: Entry) -> str:
    """The moment by which names are ordered where nothing else tells them apart."""
    return f"{entry.when.latest.isoformat()} {entry.source.id}"


def earlier_of(rumours: Iterable[Rumour]) -> dict[Pair, Earlier]:
    """For each pair of kind and club its last rumour among those of earlier windows."""
    found: dict[Pair, Earlier] = {}
    for rumour in sorted(rumours, key=lambda r: order(r.window)):
        pair = (rumour.kind, rumour.club)
        found[pair] = Earlier(rumour, (*(found[pair].reports if pair in found else ()), *rumour.reports))
    return found
