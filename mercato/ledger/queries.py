"""A filter becomes SQL: each part is a condition and its parameters, in statements that every dialect takes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta

from mercato.ledger.firsts import DATED, first_counted, first_seen, stands, still_dated
from mercato.ledger.moments import stamp
from mercato.ledger.names import as_words
from mercato.ledger.records import ClaimFilter
from mercato.ledger.rows import HEAD, fold_outlet
from mercato.model import ReaderVersion
from mercato.model.folding import fold


@dataclass(slots=True)
class Where:
    """Conditions joined by AND, with their parameters in order."""

    conditions: list[str] = field(default_factory=list)
    parameters: list[object] = field(default_factory=list)

    def add(self, condition: str, *parameters: object) -> None:
        """One more condition; it must hold a `?` for each parameter."""
        self.conditions.append(condition)
        self.parameters.extend(parameters)

    @property
    def sql(self) -> str:
        """` WHERE ...`, or nothing."""
        return f" WHERE {' AND '.join(self.conditions)}" if self.conditions else ""


# The least precise date is a year: a document dated within it may be of its last day.
_LEAST_PRECISE = timedelta(days=366)


def claims_query(
    asked: ClaimFilter, moment: datetime | None, documents: Sequence[int] | None = None
) -> tuple[str, list[object]]:
    """The claims asked for, as known at `moment`; newest publication first, in a document in the order of its text.

    `documents` are the numbers of those that are looked at; None for all. The filter's limit is the caller's to keep.
    """
    where = Where()
    _add_names(where, asked)
    _add_one_of(where, "c.stage", asked.stages)
    _add_one_of(where, "c.kind", asked.kinds)
    _add_days(where, asked)
    _add_language(where, asked)
    _add_visible_claims(where, moment)
    _add_reader(where, asked.reader, moment)
    if asked.versions == "latest":
        latest_version(where, moment)
    # Ties in time (one article's claims) are settled by number, so that a limit always cuts at the same place.
    order = f"ORDER BY {DATED} DESC, d.number DESC, c.reading DESC, c.place"
    if documents is not None:
        where.add(f"d.number IN ({', '.join('?' * len(documents))})", *documents)
    # SQLite keeps the order of a CROSS JOIN: from a document to its claims, where few documents are looked at.
    where.add("c.document_id = d.id")
    tables = "claim c, document d" if documents is None else "document d CROSS JOIN claim c"
    return f"{_SELECT} FROM {tables}{where.sql} {order}", where.parameters


def documents_by_date_queries(
    asked: ClaimFilter, moment: datetime | None, before: tuple[str, int] | None, size: int
) -> Iterator[tuple[str, list[object]]]:
    """The next documents (dated_at, number) in the order that lists go by, after the one that `before` names.

    Those that have the date they came with and those that were dated anew each have an index, and so a query.
    """
    for tables, dated, number in (
        ("document d", "d.dated_at", "d.number"),
        ("redating r CROSS JOIN document d", "r.dated_at", "r.document"),
    ):
        where = Where([f"d.number = {number}"] if number != "d.number" else [])
        where.add(still_dated(number, dated))
        for sign, bound in zip((">=", "<="), date_bounds(asked, moment), strict=True):
            if bound is not None:
                where.add(f"{dated} {sign} ?", bound)
        visible_documents(where, moment)
        _add_since(where, asked)
        _add_language(where, asked)
        if before is not None:
            where.add(f"({dated}, {number}) < (?, ?)", *before)
        sql = f"SELECT {dated}, {number} FROM {tables}{where.sql} ORDER BY {dated} DESC, {number} DESC LIMIT ?"
        yield sql, [*where.parameters, size]


def claim_by_prefix_query(prefix: str, moment: datetime | None) -> tuple[str, list[object]]:
    """All readings of the claims whose id starts with `prefix`, first the chosen one, then the latest."""
    where = Where()
    _add_visible_claims(where, moment)
    where.add("c.id >= ?", prefix)
    where.add("c.id < ?", prefix + "\U0010ffff")
    chosen = Where()
    chosen_reading(chosen, moment)
    order = f"ORDER BY ({chosen.conditions[0]}) DESC, c.reading DESC, c.id"
    sql = f"{_SELECT} FROM claim c JOIN document d ON d.id = c.document_id{where.sql} {order}"
    return sql, [*where.parameters, *chosen.parameters]


def visible_documents(where: Where, moment: datetime | None, alias: str = "d") -> None:
    """Only documents seen by `moment` and surely published by then, as `TimeRange.known_at` has it."""
    if moment is not None:
        out = f"{alias}.published_latest IS NULL OR {alias}.published_latest <= ?"
        where.add(f"({out} OR {alias}.published_at < {first_seen(alias)})", stamp(moment))
        # The row's own moment is never too early, and mostly spares the look at its sightings.
        where.add(f"({alias}.seen_at <= ? OR {first_seen(alias)} <= ?)", stamp(moment), stamp(moment))


def latest_version(where: Where, moment: datetime | None) -> None:
    """Only the text of each article that was seen last (of two at one moment, the one written down last)."""
    inner, join = Where(["s.key = d.key", stands()]), ""
    if moment is not None:
        join = " JOIN document v ON v.id = s.document_id"
        inner.add("s.seen_at <= ?", stamp(moment))
        visible_documents(inner, moment, "v")
    where.add(
        f"d.id = (SELECT s.document_id FROM sighting s{join}{inner.sql} "
        "ORDER BY s.seen_at DESC, s.number DESC LIMIT 1)",
        *inner.parameters,
    )


def chosen_reading(where: Where, moment: datetime | None) -> None:
    """Only claims `c` of the reading that their text `d` goes by: of the choices made by `moment`, the last written."""
    inner = Where(["h.document_id = d.id"])
    if moment is not None:
        inner.add("h.seen_at <= ?", stamp(moment))
    where.add(
        f"c.reading = (SELECT h.reading FROM choice h{inner.sql} ORDER BY h.number DESC LIMIT 1)", *inner.parameters
    )


def date_bounds(asked: ClaimFilter, moment: datetime | None) -> tuple[str | None, str | None]:
    """Stamps that `dated_at` of what is asked for surely lies between, inclusive; None where there is no bound."""
    since = asked.since and max(asked.since, date.min + _LEAST_PRECISE) - _LEAST_PRECISE
    first = stamp(datetime.combine(since, time.min, UTC)) if since else None
    ends = [datetime.combine(asked.until, time.max, UTC)] if asked.until else []
    ends += [end if end.tzinfo else end.replace(tzinfo=UTC) for end in (moment, asked.dated_by) if end]
    return first, stamp(min(ends)) if ends else None


_COUNTED = first_counted("c", "reading")
_SELECT = f"SELECT c.body, {_COUNTED}, c.recorded_at, {HEAD}"


def _add_visible_claims(where: Where, moment: datetime | None) -> None:
    visible_documents(where, moment)
    if moment is not None:
        where.add(f"(c.seen_at <= ? OR {_COUNTED} <= ?)", stamp(moment), stamp(moment))


def _add_reader(where: Where, reader: str | ReaderVersion, moment: datetime | None) -> None:
    if reader != "latest":  # an amended reading repeats the claims that it leaves as they are
        where.add(
            "NOT EXISTS (SELECT 1 FROM claim o WHERE o.id = c.id AND o.number < c.number AND o.body = c.body "
            f"AND {first_counted('o', 'reading')} <= {_COUNTED})"
        )
    if isinstance(reader, ReaderVersion):
        where.add("c.reader_name = ? AND c.reader_version = ?", reader.name, reader.version)
    elif reader == "latest":
        chosen_reading(where, moment)
    elif reader != "all":
        raise ValueError(f'reader is "latest", "all" or a ReaderVersion, not {reader!r}')


def _add_names(where: Where, asked: ClaimFilter) -> None:
    if asked.person is not None:
        words = as_words(fold(asked.person))
        where.add(f"(c.person_id = ? OR {_has_words('c.person_folded')})", asked.person, words)
    if asked.club is not None:
        words, names = as_words(fold(asked.club)), [fold(name) for name in asked.club_names]
        void = ("", *asked.void_ids) if names else ()
        either = [_is_club(f"c.{role}", len(names), len(void)) for role in ("to", "from", "club")]
        where.add(f"({' OR '.join(either)})", *(asked.club, words, *names, *void) * len(either))
    if asked.outlet is not None:
        words = as_words(fold_outlet(asked.outlet))
        cited = (
            "EXISTS (SELECT 1 FROM attribution_link l WHERE l.claim = c.number AND l.kind IN ('outlet', 'journalist') "
            f"AND (l.name_id = ? OR {_has_words('l.name_folded')}))"
        )
        where.add(f"({_has_words('d.outlet_folded')} OR {cited})", words, asked.outlet, words)


def _is_club(column: str, names: int, void: int) -> str:
    """By its id, by words of its name, or by one of so many whole names where its id is one of the `void`."""
    has_none = f"COALESCE({column}_id, '') IN ({', '.join('?' * void)})"
    called = f" OR ({column}_folded IN ({', '.join('?' * names)}) AND {has_none})" if names else ""
    return f"{column}_id = ? OR {_has_words(f'{column}_folded')}{called}"


def _has_words(column: str) -> str:
    return f"' ' || {column} || ' ' LIKE ? ESCAPE '\\'"


def _add_one_of(where: Where, column: str, values: Sequence[str]) -> None:
    if values:
        where.add(f"{column} IN ({', '.join('?' * len(values))})", *(str(value) for value in values))


def _add_language(where: Where, asked: ClaimFilter) -> None:
    if asked.language is not None:
        where.add("d.language = ?", asked.language)


def _add_days(where: Where, asked: ClaimFilter) -> None:
    _add_since(where, asked)
    first, last = date_bounds(asked, None)
    if last is not None:
        # The first says nothing that the second doesn't, but there are indexes for it.
        where.add("(d.dated_at >= ? AND d.dated_at <= ? OR d.published_latest IS NULL)", first or "", last)
        where.add(f"{DATED} <= ?", last)
    elif first is not None:
        where.add("d.dated_at >= ?", first)  # a text is only ever dated back


def _add_since(where: Where, asked: ClaimFilter) -> None:
    if asked.since is not None:
        where.add(f"COALESCE(d.published_latest, {DATED}) >= ?", stamp(datetime.combine(asked.since, time.min, UTC)))
