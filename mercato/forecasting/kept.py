"""What was kept: moves, and forecasts, records and scores as last said, read without the libraries for numbers.

Pages and programs look things up here at every request; nothing is worked out, and nothing is written.
"""

import threading
from collections import OrderedDict
from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta
from functools import lru_cache, partial
from pathlib import Path
from typing import Any

import msgspec

from mercato.forecasting.chances import ON_LOAN, Chance
from mercato.forecasting.moves import Move, from_json
from mercato.forecasting.outcomes import end_of
from mercato.forecasting.tables import CORRECTION, open_tables, withdrawn
from mercato.model import ClaimKind, PersonRef
from mercato.model.folding import fold
from mercato.model.rumours import ListedMove, Rumour
from mercato.rumours.ids import rumour_id
from mercato.rumours.outcomes import folded_names

RECORDS, SCORES, BACKTEST = "records", "scores", "backtest"
"""What is kept whole, as it was said at a moment: records of sources, scores of closed forecasts, a backtest."""

_PLAIN = "n:"  # how rumours mark a key that is a folded name; forecasts file the name alone
STAY = "stay"
_WINDOWS = 64  # of which it is remembered who has moved
_REMEMBERED = 12
"""Bodies of what is kept whole that stay decoded: the three of today, and those of a few days that were asked for."""


class KeptForecast(msgspec.Struct, frozen=True):
    """A forecast as it was said. `chances` add up to one; where there was too little to go by, `why_not` says so."""

    person: str
    person_key: str
    window: str
    moment: datetime
    model: str
    chances: tuple[Chance, ...] = ()
    why_not: str = ""
    said_at: datetime | None = None
    """When it was written down. `moment` is the end of a day, which may have had hours to run."""

    def is_behind(self, rumour: Rumour) -> bool:
        """Whether a rumour has had news since the day that this was said for, or since it was written down."""
        came_in = (report.seen_at for report in rumour.reports if report.is_news)
        is_unheard = self.said_at is not None and any(seen > self.said_at for seen in came_in)
        return is_unheard or rumour.last_news.when.latest > self.moment

    def of(self, rumour: Rumour) -> Chance | None:
        """The chance that a rumour comes true; None for a club the forecast did not name."""
        stay = next((chance for chance in self.chances if chance.outcome == STAY), None)
        there = next((chance for chance in self.chances if filed(chance.outcome) == filed(rumour.club)), None)
        there = there or next((chance for chance in self.chances if _was_its_club(rumour, chance.outcome)), None)
        match rumour.kind:
            case ClaimKind.STAY:
                return there if there and ON_LOAN in there.reasons else stay
            case ClaimKind.EXIT if stay is not None:
                # What leaves and what stays add up to one, and so do the ends of their intervals, crosswise.
                low, high = (None if end is None else 1 - end for end in (stay.high, stay.low))
                return Chance("leave", "leaves", 1 - stay.probability, low, high)
            case _:
                return there


class _Dated(msgspec.Struct):
    """What of a move's row tells whether it is news."""

    person: PersonRef
    day: date | None = None


class Kept:
    """The store of a ledger, for reading; a ledger without one has nothing kept."""

    def __init__(self, place: Path | str) -> None:
        self._tables = open_tables(place, create=False)
        self._lock = threading.Lock()
        self._whole: OrderedDict[int, Any] = OrderedDict()
        self._movers = lru_cache(maxsize=_WINDOWS)(self._read_movers)
        self._withdrawn = lru_cache(maxsize=_REMEMBERED)(self._read_withdrawn)

    def moves_listed(self) -> int:
        """A number that grows with every completed move that is listed or withdrawn; 0 without any."""
        rows = self._rows("SELECT coalesce(max(rowid), 0) FROM move", ())
        corrections = self._rows("SELECT count(*) FROM kept WHERE name = ?", (CORRECTION,))
        return sum(int(str(number)) for (number,) in (*rows, *corrections))

    def moves_of(self, names: Sequence[str], window: str, until: datetime | None, last: int) -> list[ListedMove]:
        """See `mercato.rumours.outcomes.Listed`. The end of a loan is no move, nor is a promotion from a youth side."""
        movers = self._movers(window, last)
        numbers = sorted({number for name in names for number in movers.get(fold(name), ())}) if movers else []
        sql = "SELECT id, body FROM move WHERE rowid = ? AND recorded_at <= ?"
        rows = (row for number in numbers for row in self._rows(sql, (number, _until(until))))
        bodies = (body for id_, body in rows if id_ not in self._withdrawn(until, last))
        moves = (from_json(msgspec.json.decode(str(body))) for body in bodies)
        return [move.listed for move in moves if not move.is_no_news]

    def news(self, since: datetime, until: datetime | None, within: timedelta) -> list[tuple[datetime, PersonRef]]:
        """See `mercato.rumours.outcomes.Listed`. A row without a day may be of any age."""
        sql = "SELECT recorded_at, body FROM move WHERE recorded_at >= ? AND recorded_at <= ? ORDER BY rowid"
        rows = self._rows(sql, (since.astimezone(UTC).isoformat(), _until(until)))
        moves = ((datetime.fromisoformat(str(at)), msgspec.json.decode(str(body), type=_Dated)) for at, body in rows)
        return [(at, move.person) for at, move in moves if move.day and at.date() - move.day <= within]

    def moves(self, until: datetime | None) -> list[Move]:
        """Every move that counted at a moment, in the order in which they were taken in."""
        gone = self._withdrawn(until, self.moves_listed())
        rows = self._rows("SELECT id, body FROM move WHERE recorded_at <= ? ORDER BY rowid", (_until(until),))
        return [from_json(msgspec.json.decode(str(body))) for id_, body in rows if id_ not in gone]

    def _read_withdrawn(self, until: datetime | None, _last: int) -> frozenset[str]:
        """What is remembered of them holds until `moves_listed` grows."""
        with self._lock:
            return withdrawn(self._tables, _until(until))

    def _read_movers(self, window: str, last: int) -> dict[str, list[int]]:
        """The rows of a window's moves up to the `last`, by the person's folded name and id."""
        found: dict[str, list[int]] = {}
        sql = 'SELECT body, rowid FROM move WHERE "window" = ? AND rowid <= ?'
        for body, number in self._rows(sql, (window, last)):
            for name in filter(None, msgspec.json.decode(str(body))["person"].values()):
                for folded in folded_names(name):
                    found.setdefault(folded, []).append(int(str(number)))
        return found

    def history(self, person: str, window: str, until: datetime | None = None) -> list[KeptForecast]:
        """What was said of a person (by the key of a rumour) and a window by a moment, oldest first.

        Of several forecasts of one moment the one written down last holds.
        """
        sql = 'SELECT body, said_at FROM forecast WHERE person = ? AND "window" = ? AND said_at <= ?'
        rows = self._rows(f"{sql} ORDER BY moment, rowid", (filed(person), window, _until(until)))
        found = [_forecast(*row) for row in rows]
        last = {said.moment: said for said in found if said.moment.isoformat() <= _day_of(until)}
        return list(last.values())

    def latest(self, person: str, window: str, until: datetime | None = None) -> KeptForecast | None:
        """The last that was said of a person and a window by a moment."""
        sql = (
            'SELECT body, said_at FROM forecast WHERE person = ? AND "window" = ? AND said_at <= ? AND moment <= ? '
            "ORDER BY moment DESC, rowid DESC LIMIT 1"
        )
        rows = self._rows(sql, (filed(person), window, _until(until), _day_of(until)))
        return _forecast(*rows[0]) if rows else None

    def history_of(self, rumour: Rumour, people: Sequence[str], until: datetime | None) -> list[KeptForecast]:
        """The `history` of a rumour's window under all keys that its person has had, one forecast for each moment."""
        found = (said for key in people for said in self.history(key, rumour.window, until))
        return list({said.moment: said for said in sorted(found, key=partial(_rank, rumour))}.values())

    def latest_of(self, rumour: Rumour, people: Sequence[str], until: datetime | None) -> KeptForecast | None:
        """The last of `history_of`."""
        found = (self.latest(key, rumour.window, until) for key in people)
        return max(filter(None, found), key=partial(_rank, rumour), default=None)

    def forecasts(
        self, people: Sequence[str], window: str | None, until: datetime | None, limit: int
    ) -> list[tuple[str, KeptForecast]]:
        """Forecasts with their ids, the latest moment first. `people` are keys; none of them means everybody."""
        keys = [filed(key) for key in people]
        sql = "SELECT id, body, said_at FROM forecast WHERE said_at <= ? AND moment <= ?"
        parameters: list[str | int] = [_until(until), _day_of(until)]
        if keys:
            one = "person = ? OR substr(person, 1, ?) = ?"  # a name without a club means it at every club
            sql += f" AND ({' OR '.join([one] * len(keys))})"
            parameters += [value for key in keys for value in (key, len(key) + 1, f"{key}@")]
        if window is not None:
            sql, parameters = f'{sql} AND "window" = ?', [*parameters, window]
        rows = self._rows(f"{sql} ORDER BY moment DESC, rowid LIMIT ?", (*parameters, limit))
        return [(str(id_), _forecast(*row)) for id_, *row in rows]

    def whole(self, name: str, until: datetime | None = None) -> tuple[datetime, Any] | None:
        """RECORDS, SCORES or BACKTEST as last said by a moment, with that moment; None where it never was."""
        sql = "SELECT rowid, said_at FROM kept WHERE name = ? AND said_at <= ? ORDER BY said_at DESC LIMIT 1"
        rows = self._rows(sql, (name, _until(until)))
        if not rows:
            return None
        return datetime.fromisoformat(str(rows[0][1])), self._body(int(str(rows[0][0])))

    def close(self) -> None:
        """Close the connection."""
        with self._lock:
            self._tables.close()

    def _body(self, number: int) -> Any:
        """What stands in a row that is kept whole; the rows asked for last are not decoded again."""
        with self._lock:
            if number in self._whole:
                self._whole.move_to_end(number)
                return self._whole[number]
        body = msgspec.json.decode(str(self._rows("SELECT body FROM kept WHERE rowid = ?", (number,))[0][0]))
        with self._lock:
            self._whole[number] = body
            while len(self._whole) > _REMEMBERED:
                self._whole.popitem(last=False)
        return body

    def _rows(self, sql: str, parameters: Sequence[str | int]) -> list[tuple[object, ...]]:
        with self._lock:
            return self._tables.rows(sql, parameters)


def filed(key: str) -> str:
    """A rumour's key as forecasts file it: an id, or the folded name ("name@club" for one of several of a name)."""
    return key.removeprefix(_PLAIN)


def _forecast(body: object, said_at: object) -> KeptForecast:
    said = msgspec.json.decode(str(body), type=KeptForecast)
    return msgspec.structs.replace(said, said_at=datetime.fromisoformat(str(said_at)))


def _was_its_club(rumour: Rumour, outcome: str) -> bool:
    """Whether an outcome is a former key of a rumour's club; not the seller, though a report had the move reversed."""
    keys = {outcome, _PLAIN + outcome}.difference(rumour.from_keys)
    return any(rumour_id(rumour.person, rumour.kind, key, rumour.window) in rumour.aliases for key in keys)


def _rank(rumour: Rumour, said: KeptForecast) -> tuple[datetime, bool, bool, str]:
    """Two who are one by now may each have a forecast of one moment: that holds which tells of the rumour."""
    return said.moment, said.of(rumour) is not None, said.person_key == filed(rumour.person), said.person_key


def _until(moment: datetime | None) -> str:
    return (moment or datetime.max.replace(tzinfo=UTC)).isoformat()


def _day_of(moment: datetime | None) -> str:
    """The end of a moment's day: a forecast is said for that, hours before it has come."""
    return _until(moment and end_of(moment.astimezone(UTC).date()))
