"""What articles and verdicts change: claims get their keys, blocks of names are settled, and people follow."""

from collections.abc import Collection, Iterable, Mapping, Sequence

from mercato.ledger.dialect import Database
from mercato.rumours.dropped import note_dropped
from mercato.rumours.entries import Entry, EntryMaker
from mercato.rumours.filing import Filing
from mercato.rumours.joining import add_mention
from mercato.rumours.kept_prints import KeptPrints
from mercato.rumours.names import PLAIN, Names, block_of
from mercato.rumours.people import Mention, settle
from mercato.rumours.placing import FileKey
from mercato.rumours.reading import claims_numbered, claims_taken, marks, parts
from mercato.rumours.tables import entry_row
from mercato.rumours.verdicts import Judged

_Node = tuple[str, str]
"""A block and a person's key in it."""


class Taking:
    """Brings the derived tables up to date, in the open transaction, under the verdicts that are in force."""

    def __init__(self, database: Database, names: Names, judged: Judged) -> None:
        self._database = database
        self._judged = judged
        self._maker = EntryMaker(names, judged)
        self._filing = Filing(database, KeptPrints(database, names.register), self._maker)

    def articles(self, articles: Sequence[str]) -> None:
        """Take in what is now in force of some articles, in place of what was."""
        touched: set[tuple[str, str, str]] = set()
        for part in parts(articles):
            old = f"FROM rumour_entry WHERE article IN ({marks(part)})"
            rows = self._database.execute(f"SELECT block, node, window_label {old}", part)
            touched.update((str(block), str(node), str(window)) for block, node, window in rows)
            self._database.execute(f"DELETE {old}", part)
            note_dropped(self._database, part, self._maker.names)
        entries = [self._maker.entry(*row) for row in claims_taken(self._database, articles)]
        self._insert(entries)
        touched.update((e.block, e.node, e.window) for e in entries)
        self._filing.entries = {entry.number: entry for entry in entries}
        self._filing.build(self._settled({block for block, _, _ in touched}, touched))

    def verdicts(self, before: Judged) -> None:
        """Join anew whom other verdicts concern than `before`: their own names, and those that sound like these."""
        keys = self._judged.changed_since(before)
        names = {key.removeprefix(PLAIN).partition("@")[0] for key in keys if key.startswith(PLAIN)}
        known = {self._maker.names.person_name(key, "") for key in keys} - {""}
        blocks = {block_of(name) for name in names | known} | self._blocks_with(keys)
        touched: set[tuple[str, str, str]] = set()
        for part in parts(sorted(blocks)):
            sql = "SELECT claim, block, node, name, window_label, clubs FROM rumour_entry"
            rows = self._database.execute(f"{sql} WHERE block IN ({marks(part)})", part)
            held = {
                int(str(claim)): (str(block), str(node), str(window))
                for claim, block, node, name, window, clubs in rows
                if name in names or node in keys or not clubs  # a bare surname hangs on who else is called so
            }
            moved = []
            for entry in (self._maker.entry(*row) for row in claims_numbered(self._database, sorted(held))):
                if entry.node != held[entry.number][1]:
                    moved.append(entry)
                if entry.node != held[entry.number][1] or entry.former_keys:  # those are in its rumour's aliases
                    touched.update((held[entry.number], (entry.block, entry.node, entry.window)))
            # The whole row: who turns out to be a woman is at other teams, too.
            self._database.execute_many("DELETE FROM rumour_entry WHERE claim = ?", [(e.number,) for e in moved])
            self._insert(moved)
        self._filing.build(self._settled(blocks, touched))

    def _insert(self, entries: Iterable[Entry]) -> None:
        rows = [entry_row(entry, self._maker.names) for entry in entries]
        self._database.execute_many(f"INSERT INTO rumour_entry VALUES ({marks(range(11))})", rows)

    def _blocks_with(self, people: Collection[str]) -> set[str]:
        """The blocks in which some people have names. A key that is not made of the name is the person's in each."""
        found: set[str] = set()
        for part in parts(sorted(people)):
            sql = f"SELECT DISTINCT block FROM rumour_person WHERE person IN ({marks(part)})"
            found.update(str(row[0]) for row in self._database.execute(sql, part))
        return found

    def _settled(self, blocks: Iterable[str], touched: Iterable[tuple[str, str, str]]) -> set[FileKey]:
        """Settle some blocks anew; the files that this or a touched claim (block, node, window) changes."""
        before: dict[_Node, str] = {}
        after: dict[_Node, str] = {}
        files: set[FileKey] = set()
        for part in parts(sorted(blocks)):
            held = self._people(part)
            mentions, windows = self._mentions(part)
            now = {
                (block, node): person
                for block, met in mentions.items()
                for node, person in settle(met.values(), self._judged.apart).items()
            }
            for key in held.keys() | now.keys():
                if held.get(key) != now.get(key):
                    people = {person for person in (held.get(key), now.get(key)) if person}
                    files.update((person, window) for person in people for window in windows.get(key, ()))
            self._write_people(held, now)
            before |= held
            after |= now
        for block, node, window in touched:
            people = {person for person in (before.get((block, node)), after.get((block, node))) if person}
            files.update((person, window) for person in people)
        return files

    def _people(self, blocks: Sequence[str]) -> dict[_Node, str]:
        sql = f"SELECT block, node, person FROM rumour_person WHERE block IN ({marks(blocks)})"
        return {(str(b), str(n)): str(p) for b, n, p in self._database.execute(sql, blocks)}

    def _mentions(self, blocks: Sequence[str]) -> tuple[dict[str, dict[str, Mention]], dict[_Node, set[str]]]:
        """What is known of every node of some blocks, and the windows in which each stands."""
        sql = (
            "SELECT block, node, name, clubs, first_seen, window_label, home FROM rumour_entry "
            f"WHERE block IN ({marks(blocks)})"
        )
        found: dict[str, dict[str, Mention]] = {}
        windows: dict[_Node, set[str]] = {}
        for block, node, name, clubs, first, window, home in self._database.execute(sql, blocks):
            key = str(node)
            mention = found.setdefault(str(block), {}).setdefault(key, Mention(key, pinned=self._maker.is_pinned(key)))
            add_mention(mention, str(name), str(clubs).split("|"), str(first), str(home))
            mention.clubs.discard("")
            windows.setdefault((str(block), key), set()).add(str(window))
        return found, windows

    def _write_people(self, before: Mapping[_Node, str], after: Mapping[_Node, str]) -> None:
        gone = [key for key in before if before[key] != after.get(key)]
        new = [(*key, after[key]) for key in after if before.get(key) != after[key]]
        self._database.execute_many("DELETE FROM rumour_person WHERE block = ? AND node = ?", gone)
        self._database.execute_many("INSERT INTO rumour_person VALUES (?, ?, ?)", new)
