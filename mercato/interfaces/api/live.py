"""Changes as they come: server-sent events, each once for whoever stays, again for whoever comes back in doubt.

https://html.spec.whatwg.org/multipage/server-sent-events.html
"""

import time
from collections import OrderedDict
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from typing import Annotated

import anyio
import msgspec
from fastapi import APIRouter, Header, Query, Request, Response
from starlette.responses import StreamingResponse

from mercato.errors import MercatoError, Misused
from mercato.interfaces.api.envelope import failure
from mercato.interfaces.api.reading import AtDesk, Name
from mercato.interfaces.desk import Desk
from mercato.interfaces.moments import as_moment
from mercato.interfaces.wording.news import change_record
from mercato.rumours.book import RumourBook
from mercato.rumours.called_off import called_off, ending_id, unheard
from mercato.rumours.change import Change
from mercato.rumours.filters import RumourFilter
from mercato.rumours.reading import State, state_of
from mercato.rumours.retractions import edited

LISTENERS = 50
"""At a time; a further one is asked to come back."""
_POLL = 1.0
_HEARTBEAT = 15.0
_LONGEST = 3_600.0
"""Seconds after which a listener is asked to come back: what nobody reads any more ends by itself."""
_OVERLAP = timedelta(minutes=5)
"""A document may be stored some time after the moment at which it counts as seen: so far back is looked each time."""
_REMEMBERED = 5_000
"""Events of which a listener is known to have had them."""
_BEGINNING = "beginning"
"""Ends the id that says where a stream began: without one, who comes back before any event would begin anew."""

router = APIRouter()


@router.get("/events", response_class=StreamingResponse, tags=["rumours"])
async def events(
    request: Request,
    desk: AtDesk,
    club: Name | None = None,
    person: Name | None = None,
    since: Annotated[str | None, Query(max_length=40, description="A moment to begin at; else now.")] = None,
    last_event_id: Annotated[str | None, Header(max_length=200)] = None,
) -> Response:
    """Reports with news as they come, as server-sent events: `event: change`, `id`, and `data` as of `/changes`.

    Also a report that is edited away (`retracted_at`) or back after that (`back_at`).
    With `club` or `person` also a rumour that is called off by a report on others (`called_off_by`).
    With `Last-Event-ID` it goes on from there. Events of the five minutes before that one may come again: their ids
    are the same. A stream opens with an `id` without data, to go on from before any event has come.
    Comments keep the connection alive.
    """
    held: dict[str, int] = request.app.state.__dict__.setdefault("listening", {"now": 0})
    if held["now"] >= LISTENERS:
        refused = failure(503, [f"There are {LISTENERS} listeners already; come back later."])
        refused.headers["Retry-After"] = "30"
        return refused
    start = as_moment(since, start=True) if since and not last_event_id else _since(last_event_id)
    held["now"] += 1
    return StreamingResponse(
        _stream(request, Listener(desk, RumourFilter(club=club, person=person), start), start, held),
        media_type="text/event-stream",
        headers={"Cache-Control": "no-store", "X-Accel-Buffering": "no"},
    )


def _since(last: str | None) -> datetime:
    """Where a listener goes on; now where it is new. Raises Misused."""
    if not last:
        return datetime.now(UTC)
    moment, _, what = last.partition(" ")
    try:
        return as_moment(moment, start=True) - (timedelta() if what == _BEGINNING else _OVERLAP)
    except Misused:
        raise Misused("`Last-Event-ID` is none that was sent; leave it out to begin now.") from None


class Listener:
    """What one listener has had. `news` may be asked from any thread, one at a time."""

    def __init__(self, desk: Desk, asked: RumourFilter, since: datetime) -> None:
        self._desk, self._asked, self._since = desk, asked, since
        self._state: State | None = None
        self._had: OrderedDict[str, datetime] = OrderedDict()

    def news(self) -> list[tuple[str, Change]]:
        """What is new since it was last asked, the oldest first, each with its id."""
        with self._desk.book() as book:
            state = state_of(book.ledger.database)
            if state == self._state:
                return []
            begun, self._state = datetime.now(UTC), state
            told = [*book.changes(self._since, self._asked), *edited(book, self._since, self._asked)]
            if self._asked.club or self._asked.person:
                told += unheard(book, called_off(book, self._since), self._asked)
            changes = [(_id(book, one), one) for one in told if one.arrival[0] >= self._since]
            if book.lags:  # ask again, though nothing more may come
                begun, self._state = self._since, None
        found = []
        for id_, change in sorted(changes, key=lambda one: one[1].arrival):
            seen = change.arrival[0]
            if id_ not in self._had or seen > self._had[id_]:  # that it was seen earlier still is no news
                self._had[id_] = seen
                found.append((f"{seen.isoformat()} {id_}", change))
        while len(self._had) > _REMEMBERED:
            self._had.popitem(last=False)
        self._since = max(self._since, begun - _OVERLAP)
        return found


def _id(book: RumourBook, change: Change) -> str:
    return ending_id(book, change) if change.cause else book.change_id(change)


async def _stream(request: Request, listener: Listener, start: datetime, held: dict[str, int]) -> AsyncIterator[bytes]:
    begun = beaten = time.monotonic()
    try:
        yield f"retry: 5000\nid: {start.isoformat()} {_BEGINNING}\n\n".encode()
        while time.monotonic() - begun < _LONGEST and not await request.is_disconnected():
            if request.app.state.is_ending():
                return
            try:
                found = await anyio.to_thread.run_sync(listener.news)
            except MercatoError:
                return  # the ledger can't be asked at the moment: the listener comes back and goes on
            for id_, change in found:
                yield _event(id_, change)
            now = time.monotonic()
            if found or now - beaten >= _HEARTBEAT:
                beaten = now
                yield b": here\n\n"
            await anyio.sleep(_POLL)
    finally:
        held["now"] -= 1


def _event(id_: str, change: Change) -> bytes:
    # JSON as it is encoded here holds no line's end: one `data` line is the whole record.
    data = msgspec.json.encode(change_record(change))
    return b"id: " + id_.encode("utf-8", "replace") + b"\nevent: change\ndata: " + data + b"\n\n"
