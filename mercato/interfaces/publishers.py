"""Publishers: who brought out the documents of a ledger, by the name they came under or by the domain of their address.

Rumours call an outlet by the register's name wherever the domain tells it, so pages must find it under that name too.
"""

import threading
from collections import OrderedDict
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import TYPE_CHECKING

from mercato.ledger.search import document_at, moved_back, publications
from mercato.model.folding import fold
from mercato.model.reports import Report
from mercato.rumours.entries import named_outlet
from mercato.rumours.filters import has_words
from mercato.rumours.names import Names
from mercato.rumours.spellings import Spellings

if TYPE_CHECKING:
    from mercato.ledger.dialect import Database

_KEPT_DAYS = 4


def publisher_name(names: Names, outlet: str | None, address: str | None) -> str | None:
    """What a document's publisher is called, as rumours call it; None without a name and an address."""
    outlet = named_outlet(outlet)
    return names.publisher(outlet, address)[1] if outlet or address else None


@dataclass(slots=True)
class Publisher:
    """An outlet and its documents here: how many, dated from when to when, and which."""

    key: str
    name: str
    first: str = "9999"
    last: str = ""
    _held: list[tuple[str, int]] = field(default_factory=list)

    def add(self, number: int, dated_at: str) -> None:
        """Count a document."""
        self.first, self.last = min(self.first, dated_at[:10]), max(self.last, dated_at[:10])
        self._held.append((dated_at, number))

    @property
    def documents(self) -> int:
        """How many there are."""
        return len(self._held)

    @property
    def newest_first(self) -> list[int]:
        """The numbers of its documents."""
        return [number for _, number in sorted(self._held, reverse=True)]


Found = Mapping[str, Publisher]
"""Publishers by their key."""


class Publishers:
    """The publishers of one ledger. They are counted once, and then with what is new; any thread may ask."""

    def __init__(self, names: Names) -> None:
        self.names = names
        self.spellings = Spellings(names.register)
        self._lock = threading.Lock()
        self._now: dict[str, Publisher] = {}
        self._counted = 0
        self._last: str | None = None  # the id of the document that was counted last
        self._redated: object = 0
        self._days: OrderedDict[tuple[datetime, object], Found] = OrderedDict()

    def key(self, name: str) -> str:
        """The key of an outlet or journalist by its id, its domain or one of its names."""
        register = self.names.register
        is_id = name in register.outlets or name in register.journalists
        return name if is_id else self.spellings.first(self.names.outlet_key(name, None))

    def name(self, outlet: str | None, address: str | None) -> str:
        """What a document's publisher is called: "unknown" without a name and an address."""
        return publisher_name(self.names, outlet, address) or "unknown"

    def of(self, database: Database, moment: datetime | None = None) -> Found:
        """All of them, as things are or as they stood at a moment. What is given out is not to be changed."""
        with self._lock:
            redated, sighting = moved_back(database)
            # A backup has taken the ledger's place, or a text that was counted has another date now.
            if document_at(database, self._counted) != self._last or redated != self._redated:
                self._now, self._counted, self._last, self._redated = {}, 0, None, redated
                self._days.clear()
            if (last := self._count(database, self._now, None, self._counted)) != self._counted:
                self._counted, self._last = last, document_at(database, last)
            if moment is None:
                return dict(self._now)
            day = (moment, sighting)
            if day not in self._days:
                then: dict[str, Publisher] = {}
                self._count(database, then, moment, 0)
                self._days[day] = then
                while len(self._days) > _KEPT_DAYS:
                    self._days.popitem(last=False)
            return self._days[day]

    def _count(self, database: Database, found: dict[str, Publisher], moment: datetime | None, last: int) -> int:
        """Add the documents of a moment behind the number `last`; the highest number among them."""
        for number, outlet, address, dated_at in publications(database, last, moment):
            last = max(last, number)
            key = self.spellings.hear(self.names.outlet_key(named_outlet(outlet), address))
            if key not in found:
                found[key] = Publisher(key, self.name(outlet, address))
            found[key].add(number, dated_at)
        return last


def is_from(names: Names, outlet: str | None, report: Report) -> bool:
    """Whether a report is a source's or rests on it: one of the register by any name, another by whole words."""
    if not outlet:
        return True
    known = names.source_name(Publishers(names).key(outlet), "")
    told = (report.outlet, *report.path)
    return known in told if known else has_words(map(fold, told), outlet)
