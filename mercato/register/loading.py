"""Putting the register together: what the package ships first, and what the user has imported merged into it."""

import logging
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from mercato import settings
from mercato.register.index import collecting_paused
from mercato.register.matching import (
    ClubMatcher,
    Matcher,
    PeopleMatcher,
    club_names,
    merge_clubs,
    merge_people,
    name_key,
)
from mercato.register.records import Club, Person
from mercato.register.register import Register, load_shipped
from mercato.register.tables import shipped_digest

if TYPE_CHECKING:
    from mercato.register.store import RegisterStore, Row

_LOG = logging.getLogger("mercato.register")


def load_register(user: bool = True, path: Path | None = None) -> Register:
    """The shipped register, and with `user` what stands in the user's own (at `path`, else where the settings say).

    A store that isn't there adds nothing. Raises DataFileError where there is one that can't be read.
    """
    place = path or settings.register_path()
    with collecting_paused():
        shipped = load_shipped()
        if not user or not _is_there(place):
            return shipped
        # Imported here: SQLite and msgspec cost more than loading the shipped tables.
        from mercato.register.store import RegisterStore

        with RegisterStore(place, write=False) as store:
            return with_store(shipped, store)


def _is_there(place: Path) -> bool:
    """`Path.exists` says no as well where it may not look: texts would be read without the user's people, unnoticed."""
    try:
        place.stat()
    except PermissionError:
        _LOG.warning("%s: no right to look into its folder, so the shipped register is used alone.", place)
        return False
    except OSError:
        return False
    return True


def with_store(shipped: Register, store: RegisterStore) -> Register:
    """A register of the shipped records and those of the store; shipped facts win but for windows, verdicts count."""
    apart, joined = store.apart(), store.joined()
    club_rows, people_rows = store.clubs(), store.people()
    if any(source.basis != shipped_digest() for source in store.sources()):
        # The package has changed since the import: some of what was new then may be shipped now.
        club_rows = _linked(club_rows, ClubMatcher(shipped.clubs.values(), apart))
        people_rows = _linked(people_rows, PeopleMatcher(shipped.people.values(), apart))
    clubs = _Merger(dict(shipped.clubs), merge_clubs, apart)
    clubs.take(club_rows)
    clubs.join(joined)
    former_clubs = clubs.followed(store.former_ids("clubs"))
    people = _Merger(dict(shipped.people), merge_people, apart)
    people.take(_at_known_clubs(people_rows, clubs.moved | former_clubs))
    people.join(joined)
    _rank_names(clubs.records, shipped)
    own = {window.id: window for window in store.windows()}
    windows = (*(window for window in shipped.windows if window.id not in own), *own.values())
    imported = tuple(source.digest for source in store.sources())
    return replace(
        shipped, clubs=clubs.records, people=people.records, windows=windows, imported=imported, apart=apart,
        former_ids=people.followed(store.former_ids("people")), former_club_ids=former_clubs,
    )  # fmt: skip


class _Merger[R: (Person, Club)]:
    """Records by id, into which those of the store are merged; `moved` tells where their ids have gone."""

    def __init__(self, records: dict[str, R], merge: Callable[[R, R], R], apart: frozenset[frozenset[str]]) -> None:
        self.records: dict[str, R] = records
        self.moved: dict[str, str] = {}
        self._merge: Callable[[R, R], R] = merge
        self._apart = apart

    def take(self, rows: Iterable[Row[R]]) -> None:
        """Merge each row into the record that it was found to be, else add it."""
        records = self.records
        early: list[tuple[R, str]] = []  # rows come by file and id, so some before the one that they were found to be
        for record, target in rows:
            if target and target not in records:
                early.append((record, target))
            elif target:
                self._put(record, self._place(record.id, target))
            elif record.id in records:
                records[record.id] = self._merge(records[record.id], record)
            else:
                records[record.id] = record
        for record, target in early:
            self._put(record, self._place(record.id, target))

    def join(self, pairs: Iterable[tuple[str, str]]) -> None:
        """Make one of each pair that a verdict calls the same; a shipped record, else the first, stays."""
        for one, other in pairs:
            kept, gone = self.moved.get(one, one), self.moved.get(other, other)
            if kept == gone or kept not in self.records or gone not in self.records:
                continue
            if self.records[gone].shipped and not self.records[kept].shipped:
                kept, gone = gone, kept
            self.records[kept] = self._merge(self.records[kept], self.records.pop(gone))
            self.moved[gone] = kept

    def followed(self, former: dict[str, str]) -> dict[str, str]:
        """The record that each former or merged id leads to in the end. One that is in use again leads nowhere."""
        steps = {id_: to for id_, to in (former | self.moved).items() if to and id_ not in self.records}
        ends = {}
        for id_ in steps:
            way = [id_]
            while (to := steps.get(way[-1])) and to not in way:
                way.append(to)
            if way[-1] in self.records and frozenset((id_, way[-1])) not in self._apart:
                ends[id_] = way[-1]
        return ends

    def _place(self, id_: str, target: str) -> str:
        target = self.moved.get(target, target)
        known = target in self.records and frozenset((id_, target)) not in self._apart
        return target if known else id_

    def _put(self, record: R, place: str) -> None:
        known = self.records.get(place)
        self.records[place] = record if known is None else self._merge(known, record)
        if place != record.id:
            self.moved[record.id] = place


def _linked[R: (Person, Club)](rows: Iterable[Row[R]], matcher: Matcher[R]) -> Iterator[Row[R]]:
    """The rows, each new one compared with the shipped records once more."""
    for row in rows:
        yield row if row.target else row._replace(target=matcher.find(row.record) or "")


def _at_known_clubs(rows: Iterable[Row[Person]], moved: dict[str, str]) -> Iterator[Row[Person]]:
    """The rows with the club's id as the register has it, where the club was merged or given another."""
    for row in rows:
        club_id = moved.get(row.record.club_id)
        yield row if club_id is None else row._replace(record=replace(row.record, club_id=club_id))


def _rank_names(clubs: dict[str, Club], shipped: Register) -> None:
    """Imported names that are another shipped club's own come after it, as nicknames do: "Newcastle" of Jets.

    No club gets a further name that is a nation's, a person's or a paper's ("Austria" of Austria Vienna), nor that of a
    town which it shares with others ("Berlin" of BFC Dynamo), and a shipped one none of two letters.
    """
    owners: dict[bytes, set[str]] = {}
    towns: Counter[bytes] = Counter()
    for club in shipped.clubs.values():
        for name in () if club.national else (*club_names(club), *club.codes, *(n.text for n in club.nicknames)):
            owners.setdefault(name_key(name), set()).add(club.id)
        towns.update({name_key(town.text) for town in club.city} if club.gender == "m" else ())
    others = shipped.names_of_others().union(town for town, count in towns.items() if count > 1)
    for id_, club in clubs.items():
        before = shipped.clubs.get(id_)
        if club is before:
            continue
        own = len(before.names) if before else 0
        hiding = tuple(n for n in club.names[own:] if name_key(n.text) in others or (before and len(n.text) < 3))
        weak = tuple(n for n in club.names[own:] if id_ not in owners.get(name_key(n.text), {id_}) and n not in hiding)
        if weak or hiding:
            names = tuple(name for name in club.names if name not in weak and name not in hiding)
            clubs[id_] = replace(club, names=names, nicknames=club.nicknames + weak)
