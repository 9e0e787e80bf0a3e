"""The loop: asks each source when its time has come, and reads what it lists. Knows no network, no clock, no store.

Requests run in threads, one at a time for a host; all else happens in the caller's thread, so that state and ledger
have one writer. An article is marked as read after it was handed in, so a stop in between reads it again, and the
ledger, which knows it, adds nothing.

While ledger or state can't be written (the disk is full, another program writes for long), what was fetched is kept
and tried again. Lists are asked on, so that nothing is missed; no further article is asked for until there is room.
"""

import dataclasses
from collections.abc import Callable, Iterable
from concurrent.futures import FIRST_COMPLETED, Executor, Future, wait
from dataclasses import dataclass
from typing import Any, Protocol

from mercato.engines.watch.hosts import Hosts, robots_address
from mercato.engines.watch.looks import SourceLooks, failure_reason
from mercato.engines.watch.policy import DAY, Event, EventKind, Policy, Totals
from mercato.engines.watch.readings import ItemReadings
from mercato.engines.watch.records import DueItem, DueSource
from mercato.engines.watch.state import WatchState
from mercato.errors import DocumentSkipped, LedgerError, MercatoError, SourceUnusable, described
from mercato.model import Document
from mercato.sources.canonical import host_of
from mercato.sources.fetch import Answer, Known
from mercato.sources.robots import CLOSED, OPEN, Robots, robots_for
from mercato.sources.watchlist import Source

# Seconds after which the loop looks whether it was told to stop.
_GLANCE = 0.5
_LONGEST_SLEEP = 60.0
_TOO_MANY, _UNAVAILABLE = 429, 503


class Clock(Protocol):
    """The time, handed in."""

    def now(self) -> float:
        """Seconds since 1970, UTC."""

    def sleep(self, seconds: float) -> None:
        """Let so many seconds pass, or fewer."""


Fetcher = Callable[[str, Known], Answer]
"""Asks for an address; SourceUnusable where it can't be reached, DocumentSkipped where the answer is no good."""


class Parser(Protocol):
    """Runs a function on what strangers wrote, with a deadline and a memory cap."""

    def run(self, name: str, function: Callable[..., Any], *arguments: Any) -> Any:
        """The function's result; DocumentSkipped where it raises that, or is stopped."""


Ingest = Callable[[Document], "tuple[bool, int]"]
"""Puts a document into the ledger, durably: whether it was new, and how many claims were found in it."""

Job = DueSource | DueItem


@dataclass(frozen=True, slots=True)
class _Flight:
    """A request under way; `job` is None where it is one for robots.txt. `is_free`: its host may be asked again."""

    host: str
    job: Job | None
    is_free: bool = False


@dataclass(frozen=True, slots=True)
class _Fetched:
    """What a request brought: an answer, or the failure to get one."""

    flight: _Flight
    answer: Answer | None
    failure: MercatoError | None


@dataclass(frozen=True, slots=True)
class Tools:
    """What the loop works with, all of it handed in. `last_version` gives what the ledger has under a key."""

    fetch: Fetcher
    parse: Parser
    ingest: Ingest
    clock: Clock
    threads: Executor
    limit: int
    tell: Callable[[Event], None] = lambda event: None  # noqa: ARG005
    last_version: Callable[[str], Document | None] = lambda key: None  # noqa: ARG005


class Watch:
    """One run over a list of sources."""

    def __init__(
        self, sources: Iterable[Source], state: WatchState, tools: Tools, policy: Policy | None = None
    ) -> None:
        self.totals = Totals()
        self._policy = policy or Policy()
        self._state = state
        self._tools = dataclasses.replace(tools, tell=self._tell)
        self._tell_outside = tools.tell
        self._sources = {source.address: source for source in sources}
        self._hosts = Hosts(self._policy)
        self._looks = SourceLooks(self._sources, state, self._tools, self._policy)
        self._readings = ItemReadings(self._sources, state, self._tools, self._policy)
        self._flights: dict[Future[Answer], _Flight] = {}
        self._kept: list[_Fetched] = []
        self._trouble: LedgerError | None = None
        self._again_at = 0.0
        self._told, self._all_stands = "", False
        self._stopped = False
        self._once: set[str] | None = None
        self._forgot_at = 0.0

    def stop(self) -> None:
        """End the run once the requests under way are done; may be called from a signal handler."""
        self._stopped = True

    def run(self, until: float | None = None, once: bool = False) -> Totals:
        """Watch until `until` (seconds since 1970), or for ever; with `once`, look at each source once and read it.

        Raises LedgerError where ledger or state can't be written at the start, at the end, or with `once`. In between
        it goes on when they can. What was not taken in then is asked for again in the next run.
        """
        clock = self._tools.clock
        self._state.start(self._sources, clock.now())
        options = {
            one.address: f"{one.kind} {one.under} {one.fields} {one.full_text}" for one in self._sources.values()
        }
        self._state.take_options(options, clock.now())
        self._state.shorten_back_off(self._policy.retry)  # the fault may have been ours, and be mended now
        for host, rests_until in self._state.rests().items():
            self._hosts.rest(host, rests_until)
        self._once = set(self._sources) if once else None
        try:
            while not self._over(until):
                try:
                    if not self._go_on(until):
                        break
                except LedgerError as trouble:
                    self._wait_for_room(trouble, all_stands=True)
        finally:
            while self._flights:
                self._land(None)
        self._trouble = None
        self._take_kept()
        if self._trouble is not None:
            raise self._trouble
        return self.totals

    def _go_on(self, until: float | None) -> bool:
        """One round: start what is due, take up what came; false where a single look has nothing left to do."""
        now = self._tools.clock.now()
        if self._trouble is not None and now >= self._again_at:
            self._state.try_writing()
            self._trouble, self._all_stands = None, False
            self._take_kept()
            if self._trouble is None:
                self._told = ""
        self._forget(now)
        if self._launch(now) or self._flights:
            self._land(_GLANCE)
            return True
        return self._pause(until)

    def _wait_for_room(self, trouble: LedgerError, *, all_stands: bool) -> None:
        """Note that ledger or state can't be written for now, which is told once.

        Where it is the state, `all_stands`: what a list says could not be noted.
        """
        if self._once is not None:
            raise trouble
        now = self._tools.clock.now()
        if not self._told:
            self._told = str(trouble)
            self._tell(Event(EventKind.WAITING, now, "", "", detail=self._told))
        self._trouble, self._again_at = trouble, now + self._policy.room_retry
        self._all_stands = self._all_stands or all_stands

    def _over(self, until: float | None) -> bool:
        return self._stopped or (until is not None and self._tools.clock.now() >= until)

    def _tell(self, event: Event) -> None:
        self.totals.count(event)
        self._tell_outside(event)

    # What is due

    def _launch(self, now: float) -> bool:
        """Start as many requests as may run; whether anything was done."""
        room = self._policy.workers - len(self._flights)
        if room <= 0 or self._all_stands:
            return False
        done = False
        for job in self._due(now, room):
            done = self._begin(job, now) or done
        return done

    def _due(self, now: float, room: int) -> list[Job]:
        blocked = self._hosts.blocked(now)
        jobs: list[Job] = []
        for address in self._sources_due(now, blocked, room):
            source = self._state.due_source(address)
            if source is not None:
                jobs.append(source)
        taken = [host_of(job.asked) for job in jobs if isinstance(job, DueSource)]
        if room > len(jobs) and self._trouble is None:
            jobs.extend(self._state.items_due(now, [*blocked, *taken], room - len(jobs)))
        return jobs

    def _sources_due(self, now: float, blocked: list[str], room: int) -> list[str]:
        if self._once is None:
            return self._state.sources_due(now, blocked, room)
        hosts, unwilling = set(blocked), self._unwilling(now)
        chosen: list[str] = []
        for address in sorted(self._once):
            source = self._state.due_source(address)
            if source is None:
                self._once.discard(address)
            elif host_of(source.asked) in unwilling:
                self._once.discard(address)
                self._tell(Event(EventKind.AGAIN, now, address, source.owner, detail="the site has asked for a pause"))
            elif host_of(source.asked) not in hosts and len(chosen) < room:
                hosts.add(host_of(source.asked))
                chosen.append(address)
        return chosen

    def _unwilling(self, now: float) -> list[str]:
        """The hosts that a single look doesn't wait for."""
        return self._hosts.unwilling(now + self._policy.patience)

    def _begin(self, job: Job, now: float) -> bool:
        """Ask for robots.txt first where it isn't known, refuse what it refuses, else start the request."""
        address = job.asked if isinstance(job, DueSource) else job.address
        if isinstance(job, DueItem) and job.entry.body:
            self._readings.from_source(job)
            return True
        host = host_of(address)
        robots = self._hosts.robots(host, now)
        if robots is None:
            self._start(_Flight(host, None), robots_address(address), Known())
            return True
        if not robots.allows(address):
            self._refuse(job, self._hosts.trouble(host))
            return True
        self._start(_Flight(host, job), address, job.known)
        return True

    def _start(self, flight: _Flight, address: str, known: Known) -> None:
        self._hosts.begin(flight.host)
        self._flights[self._tools.threads.submit(self._tools.fetch, address, known)] = flight

    def _refuse(self, job: Job, trouble: str) -> None:
        if isinstance(job, DueSource):
            self._seen_once(job)
            self._looks.refused(job, trouble)
        else:
            self._readings.refused(job, trouble)

    # What came back

    def _land(self, seconds: float | None) -> None:
        """Wait for requests, at most so long, and take up those that are done."""
        done, _ = wait(self._flights, timeout=seconds, return_when=FIRST_COMPLETED)
        for future in done:
            flight = self._flights.pop(future)
            self._kept.append(_Fetched(flight, *_outcome(future)))
        self._take_kept()

    def _take_kept(self) -> None:
        """Take up what was fetched, in the order in which it came; articles wait while they can't be written."""
        kept, self._kept = self._kept, []
        for place, fetched in enumerate(kept):
            if self._trouble is not None and isinstance(fetched.flight.job, DueItem):
                self._kept.append(self._set_free(fetched))
                continue
            try:
                self._take(fetched)
                self._set_free(fetched)
            except LedgerError as trouble:
                free = self._set_free(fetched)
                # A list is still due and will be asked again; an article is not asked for twice.
                is_article = isinstance(fetched.flight.job, DueItem)
                if is_article:
                    self._kept.append(free)
                self._wait_for_room(trouble, all_stands=not is_article)
            except BaseException:
                self._kept += kept[place:]
                raise

    def _set_free(self, fetched: _Fetched) -> _Fetched:
        """Let the host be asked again, once; what was fetched, without a host that is kept waiting."""
        flight = fetched.flight
        if flight.is_free:
            return fetched
        # Only now, as the answer may have been the robots.txt that says how long to rest.
        self._hosts.end(flight.host, self._tools.clock.now())
        return dataclasses.replace(fetched, flight=dataclasses.replace(flight, is_free=True))

    def _take(self, fetched: _Fetched) -> None:
        flight, answer, failure = fetched.flight, fetched.answer, fetched.failure
        job = flight.job
        if answer and not flight.is_free:
            self._heed(flight.host, answer)
        if job is None:
            robots, trouble = _robots_of(answer, failure)
            self._hosts.learn(flight.host, robots, self._tools.clock.now(), trouble)
        elif isinstance(job, DueSource):
            self._seen_once(job)
            for child in self._looks.take(job, answer, failure):
                if self._once is not None:
                    self._once.add(child)
        else:
            self._readings.take(job, answer, failure)

    def _heed(self, host: str, answer: Answer) -> None:
        """Let a host rest that asks for it, in later runs too; "too many requests" asks for it without a figure."""
        wait = self._policy.retry if answer.status == _TOO_MANY and answer.wait is None else answer.wait
        if wait and answer.status in (_TOO_MANY, _UNAVAILABLE):
            until = self._tools.clock.now() + wait
            self._hosts.rest(host, until)
            self._state.rest(host, until)

    def _seen_once(self, job: DueSource) -> None:
        if self._once is not None:
            self._once.discard(job.address)

    # Between

    def _pause(self, until: float | None) -> bool:
        """Sleep until something is due; false where a single look has nothing left to do."""
        now = self._tools.clock.now()
        free = self._hosts.next_free(now)
        if self._once is not None:
            waiting = self._state.items_due(now, self._unwilling(now), 1) or self._once
            if not waiting:
                return False
            due: float | None = free if free is not None else now
        else:
            due = self._state.next_due()
            if due is not None and due <= now:
                due = free
        again = self._again_at if self._trouble is not None else None
        times = [time for time in (due, until, again, now + _LONGEST_SLEEP) if time is not None]
        self._tools.clock.sleep(max(0.0, min(times) - now))
        return True

    def _forget(self, now: float) -> None:
        if now - self._forgot_at >= DAY:
            self._state.forget_before(now - self._policy.forget)
            self._forgot_at = now


def _robots_of(answer: Answer | None, failure: MercatoError | None) -> tuple[Robots, str]:
    """A host's rules, and why they forbid all where they can't be had. One that is too long forbids nothing."""
    if answer is None:
        return (OPEN, "") if isinstance(failure, DocumentSkipped) else (CLOSED, failure_reason(failure))
    robots = robots_for(answer.status, answer.data)
    return robots, f"robots.txt answered with status {answer.status}" if robots is CLOSED else ""


def _outcome(future: Future[Answer]) -> tuple[Answer | None, MercatoError | None]:
    try:
        return future.result(), None
    except (SourceUnusable, DocumentSkipped) as failure:
        return None, failure
    except Exception as error:
        # One strange answer must not end a watch of weeks; it is counted like any that can't be had.
        return None, SourceUnusable(f"The answer can't be read ({described(error)}).")
