"""The package as a library: read a text, open a ledger, ask, and take the answers as frames."""

import importlib
from contextlib import AbstractContextManager, ExitStack
from dataclasses import fields
from datetime import date
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, Literal, Self

import msgspec

from mercato.errors import Misused, needing
from mercato.interfaces.claims import checked, claims_asked
from mercato.interfaces.moments import as_moment
from mercato.interfaces.opening import book_of
from mercato.ledger import ClaimFilter
from mercato.model import Claim, ClaimKind, Stage
from mercato.model.rumours import Rumour, RumourStatus
from mercato.register.renewal import Renewal
from mercato.register.seasons import check_name
from mercato.rumours.book import RumourBook
from mercato.rumours.change import Change
from mercato.rumours.filters import RumourFilter
from mercato.rumours.retractions import all_changes
from mercato.settings import register_path
lazy from mercato.extraction import RuleReader
lazy from mercato.interfaces.exports.rows import COLUMNS, THREE_WAYS, column_type, table_rows
lazy from mercato.interfaces.ingest import Report as Ingestion
lazy from mercato.interfaces.ingest import ingest
lazy from mercato.ledger import StoredClaim
lazy from mercato.register import load_register
lazy from mercato.sources import Declared, document_from_text
lazy from mercato.sources.dates import check_date

Engine = Literal["pandas", "polars"]
When = str | date
"""A day or a moment: as text ("2025-06-09", "2025-06-09T18:30"), a date or a datetime; UTC unless it has a zone."""
_INNER = ("club_names", "dated_by", "void_ids", "may_be_off")
"""Fields of the filters that mercato fills in itself."""
_AMONG: dict[str, tuple[str, ...]] = {"kinds": (*ClaimKind,), "stages": (*Stage,), "statuses": (*RumourStatus,)}
_RUMOURED = (ClaimKind.MOVE, ClaimKind.EXIT, ClaimKind.STAY)


def extract(
    text: str, *, date: When | None = None, language: str | None = None, outlet: str | None = None
) -> list[Claim]:
    """The claims of a text. `date` is when it was published; the language is found out where not given.

    Raises DocumentSkipped where the text is none (empty, binary), Misused for what is no string, and for a date or a
    language that is none.
    """
    if not isinstance(text, str):
        raise Misused(f"The text is of the type {type(text).__name__}. Give a string, and leave out empty cells.")
    told = _declared(date, language, outlet)
    document = document_from_text(text, key="text", date=told.date, language=language, outlet=outlet)
    if language is not None:
        checked(ClaimFilter(language=document.language))
    return _reader().read(document)


def _declared(published: When | None, language: str | None, outlet: str | None) -> Declared:
    day = None if published is None else str(published)
    check_date(day, "date")
    return Declared(date=day, language=language, outlet=outlet)


def _reader() -> RuleReader:
    """One reader for as long as the register is the same: a notebook outlives a `mercato register import`."""
    place = register_path()
    if _renewal(place).has_come():
        _reader_of.cache_clear()
    return _reader_of(place)


@cache
def _renewal(place: Path) -> Renewal:
    return Renewal(place, every=0)


@lru_cache(maxsize=1)
def _reader_of(place: Path) -> RuleReader:
    return RuleReader(load_register(path=place))


def open_news(ledger: str | Path | None = None, *, as_of: When | None = None) -> News:
    """A ledger: a path, a PostgreSQL address, or your own. It is made where it isn't there. Close it, or use `with`.

    With `as_of` it must be there, and all answers are as things stood at that moment, or at the end of that day.
    Raises LedgerError, NotFound, and Misused for what is no moment.
    """
    moment = None if as_of is None else as_moment(str(as_of))
    return News(book_of(ledger, moment, _reader().register, create=moment is None))


class News:
    """A ledger and its rumours."""

    def __init__(self, opening: AbstractContextManager[RumourBook]) -> None:
        self._open = ExitStack()
        self.book = self._open.enter_context(opening)
        self.ledger, self.register = self.book.ledger, self.book.register

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the ledger."""
        self._open.close()

    def read(
        self,
        *inputs: str | Path,
        date: When | None = None,
        language: str | None = None,
        outlet: str | None = None,
        as_published: bool = False,
    ) -> Ingestion:
        """Read files, addresses or JSON Lines into the ledger, with the options of `mercato read`; what came of it.

        One bad input costs itself. Raises Misused where the ledger was opened with `as_of`.
        """
        if self.book.moment is not None:
            raise Misused("A ledger that was opened with `as_of` only answers. Open it without to read into it.")
        told = _declared(date, language, outlet)
        return ingest(map(str, inputs), _reader(), self.ledger, told, as_published=as_published)

    def claims(self, **asked: Any) -> list[StoredClaim]:
        """Claims by `person`, `club`, `outlet`, `kinds`, `stages`, `since`, `until`, `limit`. Raises Misused."""
        return claims_asked(self.book, checked(_filter(ClaimFilter, asked)))

    def rumours(self, **asked: Any) -> list[Rumour]:
        """Rumours by the fields of RumourFilter: `person`, `club`, `to`, `window`, `limit` ... Raises Misused."""
        return self.book.rumours(_filter(RumourFilter, asked))

    def rumour(self, id: str) -> Rumour:
        """One rumour, by its id or the beginning of it. Raises NotFound."""
        return self.book.rumour(id)

    def changes(self, since: When) -> list[Change]:
        """Reports that brought news or were edited away since a moment or the beginning of a day, the latest first."""
        return all_changes(self.book, as_moment(str(since), start=True))

    def frame(self, table: str = "rumours", *, engine: Engine = "pandas", **asked: Any) -> Any:
        """A table as a pandas or polars frame: `rumours`, their `reports`, or `claims`, by the same filters.

        The columns are those of `mercato export`, with rows or without. Raises MercatoError where the engine is not
        installed.
        """
        if engine not in ("pandas", "polars"):
            raise Misused(f"{engine!r} is no engine; there are pandas and polars.")
        narrowed = checked(_filter(ClaimFilter, asked)) if table == "claims" else _filter(RumourFilter, asked)
        rows = list(table_rows(table, self.book, narrowed))
        types = {name: column_type(name) for name in COLUMNS[table]}
        if engine == "polars":
            return _installed("polars").DataFrame(rows, schema=types)
        # With plain `bool`, pandas makes False of what is empty.
        numbers = {name: "boolean" if name in THREE_WAYS else kind for name, kind in types.items() if kind is not str}
        return _installed("pandas").DataFrame(rows, columns=list(types)).astype(numbers)


def _filter[Filter: (ClaimFilter, RumourFilter)](kind: type[Filter], asked: dict[str, Any]) -> Filter:
    """The filter of plain values. Raises Misused: a slip must not pass for "nothing found"."""
    taken = [field.name for field in fields(kind) if field.name not in _INNER]
    for name in asked.keys() - set(taken):
        raise Misused(f"{name!r} is no filter here. There are: {', '.join(taken)}.")
    given = {name: value for name, value in asked.items() if value is not None}
    for name in given.keys() & {"since", "until", "changed_since"}:
        moment = as_moment(str(given[name]), start=True)
        given[name] = moment if name == "changed_since" else moment.date()
    for name in given.keys() & {"window", "not_before"}:
        check_name(str(given[name]))
    for name in given.keys() & _AMONG.keys():
        _check_among(name, given[name], _RUMOURED if (kind, name) == (RumourFilter, "kinds") else _AMONG[name])
    try:
        made = msgspec.convert(given, kind, from_attributes=True)
    except msgspec.ValidationError as error:
        raise Misused(f"A filter is not as it should be: {error}.") from None
    if made.limit is not None and made.limit < 0:
        raise Misused(f"`limit` is {made.limit}. Give a count, or leave it out for all.")
    return made


def _check_among(name: str, given: object, known: tuple[str, ...]) -> None:
    if not isinstance(given, list | tuple | set | frozenset) or not all(value in known for value in given):
        raise Misused(f"`{name}` is {given!r}. Give a list of some of these: {', '.join(known)}.")


def _installed(name: str) -> Any:
    with needing(f"A frame of {name}", name):
        return importlib.import_module(name)
