"""The outbox: every alert with its receivers and how far each delivery is. What has left is never sent again.

A delivery is written down as being sent before it is tried. Where the program dies in between, nobody can know whether
it arrived: it stays as `unsure`, is shown, and is sent again only when a person says so.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from pathlib import Path
from typing import Any

import apsw

from mercato.errors import LedgerError
from mercato.interfaces.alerts.edits import Edit
from mercato.interfaces.alerts.finding import Alert
from mercato.interfaces.alerts.rules import Event
from mercato.interfaces.files import PRIVATE

MOST_TRIES = 12
_OVERLAP = timedelta(hours=1)
"""A document that was being stored while the rules were last held against the ledger may come in with an earlier time;
looking at the same hour twice finds it, and what was found before is the same alert."""
_FIRST_PAUSE = timedelta(minutes=1)
_LONGEST_PAUSE = timedelta(hours=6)
_APPLICATION_ID = 0x6D636F62  # "mcob"
_SCHEMA = """
CREATE TABLE IF NOT EXISTS alert(
    key TEXT PRIMARY KEY, rule TEXT NOT NULL, title TEXT NOT NULL, body TEXT NOT NULL, found_at TEXT NOT NULL);
CREATE INDEX IF NOT EXISTS alert_found ON alert(rule, found_at);
CREATE TABLE IF NOT EXISTS delivery(
    alert TEXT NOT NULL REFERENCES alert(key), receiver TEXT NOT NULL, state TEXT NOT NULL, tries INTEGER NOT NULL,
    next_at TEXT NOT NULL, told TEXT NOT NULL, PRIMARY KEY(alert, receiver));
CREATE INDEX IF NOT EXISTS delivery_due ON delivery(state, next_at);
CREATE TABLE IF NOT EXISTS looked(rule TEXT PRIMARY KEY, began TEXT NOT NULL, until TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS pause(receiver TEXT PRIMARY KEY, until TEXT NOT NULL);
"""
_NOT_PAUSED = "receiver NOT IN (SELECT receiver FROM pause WHERE until > ?)"


class State(StrEnum):
    """How far a delivery is."""

    DUE = "due"
    SENDING = "sending"
    SENT = "sent"
    UNSURE = "unsure"
    FAILED = "failed"


@dataclass(frozen=True, slots=True)
class Delivery:
    """One alert on its way to one receiver."""

    alert: str
    rule: str
    title: str
    body: dict[str, Any]
    receiver: str
    state: State
    tries: int
    told: str
    found_at: str
    next_at: str = ""

    def is_early(self, now: datetime) -> bool:
        """Whether its own time is yet to come, and it is tried only so that a later one does not pass it."""
        return self.next_at > _text(now)


class Outbox:
    """The file. Every method is one transaction, safe on disk when it returns."""

    def __init__(self, path: Path | None) -> None:
        """Open or make the file; None keeps all in memory. LedgerError where it can't be used."""
        self.path = path
        try:
            if path is not None:
                path.parent.mkdir(parents=True, exist_ok=True)
                if not path.exists():
                    path.touch(PRIVATE)  # SQLite gives its journal the same mode
            self._db = apsw.Connection(":memory:" if path is None else str(path))
            self._db.set_busy_timeout(10_000)
            owner = self._value("PRAGMA application_id")
            if owner not in (0, _APPLICATION_ID) or (owner == 0 and self._value("SELECT count(*) FROM sqlite_master")):
                raise LedgerError(f"{path} is some other program's file. Move it away.")
            self._db.execute("PRAGMA synchronous=EXTRA")
            self._db.execute(f"PRAGMA application_id={_APPLICATION_ID}")
            self._db.execute(_SCHEMA)
        except (OSError, apsw.Error) as error:
            raise LedgerError(f"{path} can't be opened for alerts: {error}.") from None

    def close(self) -> None:
        """Close the file."""
        self._db.close()

    def __enter__(self) -> Outbox:
        return self

    def __exit__(self, *exc: object) -> None:
        self.close()

    def recover(self) -> int:
        """What a dead process left as being sent is unsure from now on; how many."""
        with self._writing():
            self._db.execute(
                "UPDATE delivery SET state = ?, told = ? WHERE state = ?",
                (State.UNSURE, "the program ended while it was being sent", State.SENDING),
            )
            return int(self._db.changes())

    def added(self, rule: str, now: datetime) -> None:
        """Note that a rule is new from now on, whatever an earlier one of its name has looked at."""
        with self._writing():
            self._db.execute("INSERT OR REPLACE INTO looked VALUES (?, ?, '')", (rule, _text(now)))

    def begin_at(self, rule: str, since: datetime | None = None) -> datetime | None:
        """The moment from which a rule is to be held against what is new.

        One that has never looked begins at `since`, else when it was added; None where neither is known.
        """
        found = next(iter(self._db.execute("SELECT began, until FROM looked WHERE rule = ?", (rule,))), None)
        if found is None:
            return since
        if not found[1]:
            return since or datetime.fromisoformat(found[0])
        began, until = map(datetime.fromisoformat, found)
        return max(began, until - _OVERLAP)

    def add(
        self, rule: str, since: datetime, until: datetime, alerts: Iterable[Alert], receivers: Iterable[str],
        *, lags: bool = False,
    ) -> int:  # fmt: skip
        """Take in what a rule found between two moments; how many were new. Found again, an alert is the same one.

        Where the book `lags`, the rule may not have seen all of that time, and begins at the same moment once more.
        """
        new, to = 0, tuple(receivers)
        with self._writing():
            self._readdress(rule, to, until)
            before = self._reports_found(rule, since)
            for alert in filter(None, map(self._as_correction, alerts)):
                row = (alert.key, alert.rule, alert.title, json.dumps(alert.body, ensure_ascii=False), _text(until))
                self._db.execute("INSERT OR IGNORE INTO alert VALUES (?, ?, ?, ?, ?)", row)
                if self._db.changes() and not self._was_told(alert, before):
                    new += 1
                    rows = [(alert.key, receiver, State.DUE, 0, _text(until), "") for receiver in to]
                    self._db.executemany("INSERT INTO delivery VALUES (?, ?, ?, ?, ?, ?)", rows)
            self._db.execute(
                "INSERT INTO looked VALUES (?, ?, ?) ON CONFLICT(rule) DO UPDATE SET until = excluded.until,"
                " began = CASE until WHEN '' THEN excluded.began ELSE began END",
                (rule, _text(since), _text(min(until, since + _OVERLAP) if lags else until)),
            )
        return new

    def _as_correction(self, alert: Alert) -> Alert | None:
        """One that was told is new again where the last word on its article was another, and that has gone back."""
        if (edit := alert.edit) is None:
            return alert
        if told := self._told_of(alert.rule, edit):
            last, found_at, event = told[-1]
            is_outdated = found_at < _text(edit.at)
            if edit.is_comeback and is_outdated and event == Event.RETRACTION:
                return alert.after(last)
            keys = {key for key, _, _ in told}
            tellings = keys & {alert.key, *(alert.after(key).key for key in keys)}  # the first, and as corrections
            if last in tellings:
                return None
            if is_outdated and (tellings or edit.only_corrects):
                return alert.after(last)
        return None if edit.only_corrects or edit.is_comeback else alert

    def _told_of(self, rule: str, edit: Edit) -> list[tuple[str, str, str]]:
        """Key, moment and event of a rule's alerts on what one article has said in one story, the oldest first."""
        rows = self._db.execute(
            "SELECT key, found_at, body ->> 'event' FROM alert WHERE rule = ? AND found_at >= ?"
            " AND body ->> 'document' IN (SELECT value FROM json_each(?))"
            " AND body ->> 'rumour' IN (SELECT value FROM json_each(?))"
            " AND body ->> 'also_called_off' IS NULL ORDER BY rowid",
            (rule, _text(edit.first_seen - _OVERLAP), json.dumps(edit.texts), json.dumps(edit.rumours)),
        )
        return [(str(key), str(found_at), str(event)) for key, found_at, event in rows]

    def _readdress(self, rule: str, receivers: tuple[str, ...], now: datetime) -> None:
        """What did not reach a receiver that the rule has no more goes to the first of its own that lacks it."""
        self._db.executemany(
            "UPDATE OR IGNORE delivery SET receiver = ?, tries = 0, next_at = ? WHERE state IN (?, ?)"
            " AND receiver NOT IN (SELECT value FROM json_each(?))"
            " AND (SELECT rule FROM alert WHERE key = delivery.alert) = ?",
            [(one, _text(now), State.DUE, State.FAILED, json.dumps(receivers), rule) for one in receivers],
        )

    def _reports_found(self, rule: str, since: datetime) -> set[tuple[object, ...]]:
        """Rumour, text and step of what a rule has found since a moment."""
        rows = self._db.execute("SELECT body FROM alert WHERE rule = ? AND found_at >= ?", (rule, _text(since)))
        bodies = (json.loads(body) for (body,) in rows)
        return {(body["rumour"], body["document"], _step(body)) for body in bodies if "document" in body}

    def _was_told(self, alert: Alert, before: set[tuple[object, ...]]) -> bool:
        """Whether it is known under another key: an upgrade, an import or a new reader changes what keys hold."""
        reports = ((*ids, _step(alert.body)) for ids in alert.known_as)
        return not before.isdisjoint(reports) or bool(self._value("SELECT 1 FROM alert WHERE key = ?", alert.other_key))

    def due(self, now: datetime) -> list[Delivery]:
        """The deliveries whose time has come, and those before them to the same receiver; the oldest alerts first.

        The older wait longer, so a receiver that is back would else hear of a bid after its refusal.
        """
        waiting = self._deliveries(f"WHERE d.state = ? AND {_NOT_PAUSED} ORDER BY a.rowid", (State.DUE, _text(now)))
        last = {one.receiver: place for place, one in enumerate(waiting) if not one.is_early(now)}
        return [one for place, one in enumerate(waiting) if place <= last.get(one.receiver, -1)]

    def waiting(self) -> int:
        """How many deliveries are yet to be tried, now or later."""
        return int(self._db.execute("SELECT count(*) FROM delivery WHERE state = ?", (State.DUE,)).get)

    def all(self, limit: int) -> list[Delivery]:
        """The latest deliveries in any state, the newest alerts first."""
        return self._deliveries("ORDER BY a.rowid DESC LIMIT ?", (limit,))

    def begin(self, delivery: Delivery, now: datetime) -> bool:
        """Write down that it is being sent; False where somebody else has it, or it is due no longer."""
        with self._writing():
            self._db.execute(
                "UPDATE delivery SET state = ?, tries = tries + (next_at <= ?)"
                f" WHERE alert = ? AND receiver = ? AND state = ? AND {_NOT_PAUSED}",
                (State.SENDING, _text(now), delivery.alert, delivery.receiver, State.DUE, _text(now)),
            )
            return bool(self._db.changes())

    def end(self, delivery: Delivery, state: State, told: str = "") -> None:
        """Write down how it ended."""
        self._set(delivery, state, told, None)

    def later(self, delivery: Delivery, why: str, now: datetime, wait: float | None = None) -> State:
        """It did not arrive: due again after a growing pause, or failed after the last try."""
        if delivery.is_early(now):  # not one of its tries: much news in an outage would use them up
            self._set(delivery, State.DUE, why, None)
            return State.DUE
        tries = delivery.tries + 1
        if tries >= MOST_TRIES:
            self._set(delivery, State.FAILED, f"{tries} tries, the last: {why}", None)
            return State.FAILED
        pause = min(_FIRST_PAUSE * 2 ** (tries - 1), _LONGEST_PAUSE)
        self._set(delivery, State.DUE, why, now + max(pause, timedelta(seconds=wait or 0)))
        return State.DUE

    def hold(self, receiver: str, until: datetime) -> None:
        """A receiver has asked for a pause: nothing for it is due before then, nor what is found meanwhile."""
        with self._writing():
            self._db.execute("INSERT OR REPLACE INTO pause VALUES (?, ?)", (receiver, _text(until)))

    def again(self, prefix: str, now: datetime) -> int:
        """Make the deliveries of an alert that are put off, unsure or failed due at once; how many."""
        with self._writing():
            receivers = self._db.execute(
                "UPDATE delivery SET state = ?, tries = 0, next_at = ?"
                " WHERE substr(alert, 1, ?) = ? AND state IN (?, ?, ?) RETURNING receiver",
                (State.DUE, _text(now), len(prefix), prefix, State.DUE, State.UNSURE, State.FAILED),
            ).fetchall()
            self._db.executemany("DELETE FROM pause WHERE receiver = ?", receivers)
            return len(receivers)

    def _set(self, delivery: Delivery, state: State, told: str, next_at: datetime | None) -> None:
        with self._writing():
            self._db.execute(
                "UPDATE delivery SET state = ?, told = ?, next_at = coalesce(?, next_at)"
                " WHERE alert = ? AND receiver = ?",
                (state, told[:500], _text(next_at) if next_at else None, delivery.alert, delivery.receiver),
            )

    def _deliveries(self, tail: str, parameters: tuple[Any, ...]) -> list[Delivery]:
        sql = (
            "SELECT a.key, a.rule, a.title, a.body, d.receiver, d.state, d.tries, d.told, a.found_at, d.next_at"
            f" FROM delivery d JOIN alert a ON a.key = d.alert {tail}"
        )
        return [
            Delivery(key, rule, title, json.loads(body), receiver, State(state), *rest)
            for key, rule, title, body, receiver, state, *rest in self._db.execute(sql, parameters)
        ]

    def _value(self, sql: str, *parameters: Any) -> object:
        return next((row[0] for row in self._db.execute(sql, parameters)), None)

    @contextmanager
    def _writing(self) -> Iterator[None]:
        try:
            self._db.execute("BEGIN IMMEDIATE")
            try:
                yield
            except BaseException:
                self._db.execute("ROLLBACK")
                raise
            self._db.execute("COMMIT")
        except apsw.Error as error:
            raise LedgerError(f"{self.path} could not be written: {error}.") from None


def _step(body: Mapping[str, object]) -> object:
    """A report's stage, or that it was edited away or listed as over: that is told though the report has been."""
    if "listed_at" in body:
        return "listed"
    return Event.RETRACTION if body.get("event") == Event.RETRACTION else body["stage"]


def _text(moment: datetime) -> str:
    """A moment as it is kept: UTC and of one length, so that text sorts as time does."""
    return moment.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%S.%f+00:00")
