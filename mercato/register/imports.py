"""Lists of people, clubs and windows into the user's own register, with an account of what became of each row."""

import hashlib
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from mercato.errors import SourceUnusable
from mercato.model.storable import why_unstorable
from mercato.register.delimited import Fault
from mercato.register.index import collecting_paused
from mercato.register.matching import (
    ClubMatcher,
    Matcher,
    PeopleMatcher,
    births_differ,
    club_conflicts,
    name_key,
    person_conflicts,
)
from mercato.register.records import Club, Person, Window
from mercato.register.register import load_shipped
from mercato.register.sheets import ClubRows, PeopleRows, Rows, Sheet, WindowRows, kind_of
from mercato.register.store import RegisterStore, Row, Source
from mercato.register.tables import shipped_digest

Step = Callable[[int], None]
Pairs = Iterable[tuple[str, str]]
_STRIDE = 500  # rows between two signs of progress: drawing each row would take longer than reading it


@dataclass(frozen=True, slots=True)
class Conflict:
    """A fact of the file that is not what the register has for the same person or club; the register's stays."""

    line: int
    id: str
    name: str
    field: str
    known: str
    theirs: str


@dataclass(frozen=True, slots=True)
class ImportReport:
    """What became of a file. `rows` = merged + added + unchanged + unreadable.

    `merged`: rows found to be a known person or club; `added`: new ones; `unchanged`: rows that stood there already,
    just so; `removed`: rows of an earlier import of this file that it no longer has. `unknown_values` counts cells
    whose position, nation, club or league we have no word for ("nationality 'Atlantis'"); the rest of a row is used.
    """

    file: str
    kind: str
    rows: int
    merged: int
    added: int
    unchanged: int
    removed: int
    unreadable: tuple[Fault, ...]
    conflicts: tuple[Conflict, ...]
    unknown_columns: tuple[str, ...]
    unknown_values: dict[str, int] = field(default_factory=dict)
    encoding: str = "UTF-8"


def import_file(path: Path, store: RegisterStore, licence: str = "", step: Step | None = None) -> ImportReport:
    """Import a list of people, clubs or windows, whichever its columns say it is.

    `licence` is a note that is kept with the rows; `step` is called now and then with the rows done since. Raises
    SourceUnusable where the file can't be read at all; then, and after any other error, the store is as it was.
    """
    content = _content(path)
    return _PARTS[kind_of(path, content)](path, content, store, licence, step)


def import_people(path: Path, store: RegisterStore, licence: str = "", step: Step | None = None) -> ImportReport:
    """Import a list of people; see `import_file`."""
    return _import_people(path, _content(path), store, licence, step)


def import_clubs(path: Path, store: RegisterStore, licence: str = "", step: Step | None = None) -> ImportReport:
    """Import a list of clubs; see `import_file`."""
    return _import_clubs(path, _content(path), store, licence, step)


def _content(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except PermissionError:
        raise SourceUnusable(f"{path}: no right to read it. Change its rights or run as somebody who may.") from None
    except OSError as error:
        raise SourceUnusable(f"{path}: {error.strerror or error}. Give the path of a CSV file.") from None


def _import_people(path: Path, content: bytes, store: RegisterStore, licence: str, step: Step | None) -> ImportReport:
    shipped = load_shipped()
    source = _source(path, content, "people", store, licence)
    known = _known(shipped.people, store.people(but=source.number))
    clubs = _known(shipped.clubs, store.clubs())
    rows = PeopleRows(shipped, known.values(), clubs, ClubMatcher(clubs.values()).named)
    conflicts = partial(person_conflicts, clubs=clubs)
    work: _Import[Person] = _Import(source, rows, PeopleMatcher(known.values(), store.apart()), known, conflicts)
    namesakes = _namesakes(store.people_with_made_ids(source.number), known.values())
    return work.run(Sheet(path, content, rows.columns), store, step, store.person, namesakes)


def _former_ids[R: (Person, Club)](
    before: set[str], record: Callable[[str], R], matcher: Matcher[R], rows: list[Row[R]]
) -> Pairs:
    """Each id that a file had `before` and gives up, with that of now, if any. Made ids are followed by their name."""
    gone = [record(id_) for id_ in before - {row.record.id for row in rows} if not id_.startswith("n:")]
    new = [row.record for row in rows if gone and row.record.id not in before]
    left, came = Counter(map(_facts, gone)), Counter(map(_facts, new))
    heirs = {facts: one.id for one in new if left[facts := _facts(one)] == came[facts] == 1}
    return [(one.id, matcher.find(one) or heirs.get(_facts(one), "")) for one in gone]


def _facts(record: Person | Club) -> tuple[bytes, str, str]:
    """What tells a row from the others of its file, its id aside."""
    mark = record.country if isinstance(record, Club) else record.born or record.club_id
    return name_key(record.name), record.gender, mark


def _namesakes(own: list[Person], others: Iterable[Person]) -> list[tuple[str, str]]:
    """The id of each of a file's people with that of everybody of the same name and another birth."""
    called: dict[bytes, list[Person]] = {}
    for person in own:
        called.setdefault(name_key(person.name), []).append(person)
    everybody = (*own, *others) if own else ()
    pairs = ((one, other) for other in everybody for one in called.get(name_key(other.name), ()))
    return [(one.id, other.id) for one, other in pairs if births_differ(one.born, other.born)]


def _import_clubs(path: Path, content: bytes, store: RegisterStore, licence: str, step: Step | None) -> ImportReport:
    shipped = load_shipped()
    source = _source(path, content, "clubs", store, licence)
    known = _known(shipped.clubs, store.clubs(but=source.number))
    work: _Import[Club] = _Import(
        source, ClubRows(shipped), ClubMatcher(known.values(), store.apart()), known, club_conflicts
    )
    return work.run(Sheet(path, content, ClubRows.columns), store, step, store.club)


def _import_windows(path: Path, content: bytes, store: RegisterStore, licence: str, _: Step | None) -> ImportReport:
    shipped = load_shipped()
    sheet, rows = Sheet(path, content, WindowRows.columns), WindowRows(shipped)
    found: dict[str, Row[Window]] = {}
    faults = []
    for line, row in sheet:
        window = row if isinstance(row, Fault) else rows.record(line, row)
        if isinstance(window, Fault):
            faults.append(window)
        elif window.id in found:
            faults.append(Fault(line, f"{window.id} stands there twice"))
        else:
            found[window.id] = Row(window, "")
    count = len(found) + len(faults)
    _refuse_unreadable(path, faults, count)
    changes = store.replace(replace(_source(path, content, "windows", store, licence), rows=count), found.values())
    merged = len(changes.written & {window.id for window in shipped.windows})
    return ImportReport(
        file=str(path), kind="windows", rows=count, merged=merged, added=len(changes.written) - merged,
        unchanged=changes.unchanged, removed=changes.removed, unreadable=tuple(faults), conflicts=(),
        unknown_columns=sheet.unknown_columns, encoding=sheet.encoding,
    )  # fmt: skip


def _refuse_unreadable(path: Path, faults: list[Fault], count: int) -> None:
    if faults and len(faults) == count:
        raise SourceUnusable(
            f"{path}: {count:,} of {count:,} rows can't be read; line {faults[0].line}: {faults[0].reason}. "
            "The register is as it was; mend the file and import it again."
        )


_PARTS: dict[str, Callable[..., ImportReport]] = {
    "people": _import_people,
    "clubs": _import_clubs,
    "windows": _import_windows,
}


def _source(path: Path, content: bytes, kind: Any, store: RegisterStore, licence: str) -> Source:
    digest = hashlib.sha256(content).hexdigest()
    place = path.resolve()
    number = store.source_for(place, digest, kind) or store.next_number()
    earlier = next((source.licence for source in store.sources() if source.number == number), "")
    now = datetime.now(UTC).isoformat(timespec="seconds")
    return Source(number, str(place), kind, digest, 0, now, licence or earlier, shipped_digest())


def _known[R: (Person, Club)](shipped: dict[str, R], rows: Iterable[Row[R]]) -> dict[str, R]:
    """What a file is compared with: the shipped records, then those that other files added."""
    known = dict(shipped)
    for record, target in rows:
        if not target:
            known.setdefault(record.id, record)
    return known


class _Import[R: (Person, Club)]:
    """One file on its way into the store."""

    def __init__(
        self,
        source: Source,
        rows: Rows[R],
        matcher: Matcher[R],
        known: dict[str, R],
        conflicts: Callable[[R, R], Iterator[tuple[str, str, str]]],
    ) -> None:
        self.source = source
        self.rows: Rows[R] = rows
        self.matcher: Matcher[R] = matcher
        self.known: dict[str, R] = known
        self.conflicts_of: Callable[[R, R], Iterator[tuple[str, str, str]]] = conflicts
        self.faults: list[Fault] = []
        self.conflicts: list[Conflict] = []
        self.lines: dict[str, int] = {}

    def run(
        self,
        sheet: Sheet,
        store: RegisterStore,
        step: Step | None,
        earlier: Callable[[int, str], R],
        namesakes: Pairs = (),
    ) -> ImportReport:
        """Read, compare and write; the account of it.

        `earlier` gives a stored row by source and id; `namesakes` are those of the file's stored rows.
        """
        with collecting_paused():
            found = [self._placed(record, line) for line, record in self._read(sheet, step)]
        count = len(found) + len(self.faults)
        _refuse_unreadable(sheet.path, self.faults, count)
        # An id that is gone is followed by its name. That may lead to a namesake only where the row has become his.
        targets = {row.target for row in found}
        apart = [(one, other) for one, other in namesakes if one not in self.lines and other not in targets]
        former = _former_ids(store.ids(self.source), partial(earlier, self.source.number), self.matcher, found)
        changes = store.replace(replace(self.source, rows=count), found, apart, former)
        merged = sum(1 for row in found if row.target and row.record.id in changes.written)
        return ImportReport(
            file=str(sheet.path),
            kind=self.source.kind,
            rows=count,
            merged=merged,
            added=len(changes.written) - merged,
            unchanged=changes.unchanged,
            removed=changes.removed,
            unreadable=tuple(self.faults),
            conflicts=tuple(self.conflicts),
            unknown_columns=sheet.unknown_columns,
            unknown_values=dict(Counter(self.rows.unknown_values).most_common()),
            encoding=sheet.encoding,
        )

    def _read(self, sheet: Sheet, step: Step | None) -> Iterator[tuple[int, R]]:
        """The readable rows as records; the others are noted as faults."""
        for count, (line, row) in enumerate(sheet, 1):
            if step and count % _STRIDE == 0:
                step(_STRIDE)
            record = row if isinstance(row, Fault) else self.rows.record(line, row)
            if not isinstance(record, Fault) and (clash := self._clash(record)):
                record = Fault(line, clash)
            if isinstance(record, Fault):
                self.faults.append(record)
                continue
            self.lines[record.id] = line
            yield line, record

    def _clash(self, record: R) -> str:
        """Why a row's id can't be its own, if so. Lists that count their rows from 1 would make one of strangers."""
        if flaw := why_unstorable(record.id, record.name):
            return flaw  # no ledger would take a text that names him
        if record.id in self.lines:
            return f"id {record.id!r} stands in line {self.lines[record.id]} already; a namesake needs an id of his own"
        if record.id.isdigit() and record.id in self.known:
            other: str = self.known[record.id].name
            if not {*name_key(other).split()} & {*name_key(record.name).split()}:
                return f"id {record.id!r} is {other} in another list; put a word before the ids (mine:{record.id})"
        return ""

    def _placed(self, record: R, line: int) -> Row[R]:
        """The record beside the one that it was found to be; a new one is known from here on."""
        target = self.matcher.find(record)
        if target is None:
            self.matcher.add(record)
            self.known[record.id] = record
            return Row(record, "")
        for what, known, theirs in self.conflicts_of(self.known[target], record):
            self.conflicts.append(Conflict(line, record.id, record.name, what, known, theirs))
        return Row(record, target)
