"""The book of rumours: one door to all that is joined, today or as of any day."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from functools import cache
from heapq import nlargest
from itertools import islice
from threading import Lock

from mercato.errors import LedgerBusy, LedgerError, Misused, NotFound
from mercato.ledger import ClaimFilter, Ledger, LedgerView
from mercato.ledger.names import NameRole
from mercato.ledger.search import ids_begun
from mercato.model import ClubRef
from mercato.model.folding import fold
from mercato.model.rumours import Rival, Rumour, RumourStatus
from mercato.register import Register
from mercato.register.seasons import around, order
from mercato.rumours.chain_parts import Chain
from mercato.rumours.chains import chains
from mercato.rumours.change import Change
from mercato.rumours.closing import is_candidate, with_appointments
from mercato.rumours.dropped import why_gone
from mercato.rumours.edits import Since
from mercato.rumours.entries import EntryMaker
from mercato.rumours.filters import (
    RumourFilter,
    Sieve,
    by_news,
    chain_candidates,
)
from mercato.rumours.finding import alias_key_of, appointed_key_of
from mercato.rumours.ids import former_person_keys, id_as_read
from mercato.rumours.joining import join
from mercato.rumours.names import PLAIN
from mercato.rumours.outcomes import Listed, moves_for, with_outcome
from mercato.rumours.rates import Rates
from mercato.rumours.reading import State, claims_in_force, state_of
from mercato.rumours.status import Standing, standing, status_of
from mercato.rumours.store import Due, RumourStore
from mercato.rumours.swaps import other_halves, with_halves
from mercato.rumours.verdicts import judged, verdicts

_SHOWN = 5
_EVER = datetime.min.replace(tzinfo=UTC)
_FURTHER = 8  # at most so many times as many rumours are looked at next, where those that changed last were not enough
_PATIENCE = 0.03  # seconds that a book waits for another to join; an article takes a third of that


class RumourBook:
    """All rumours of a ledger. `moment` None means as things are; else as they stood then.

    The books of a program that runs on share a `turn` at joining, and use what others have joined meanwhile as it is.
    `listed` has the completed moves that close rumours.
    """

    def __init__(
        self,
        ledger: Ledger,
        register: Register,
        rates: Rates,
        moment: datetime | None = None,
        *,
        turn: Lock | None = None,
        listed: Listed | None = None,
    ) -> None:
        self.listed = listed
        self._follows, self._turn, self._passed = turn is not None, turn or Lock(), False
        self.ledger = ledger
        self.moment = moment
        self.register = register
        self.rates = rates
        self._store = RumourStore(ledger, register)
        self._made: list[Rumour] | None = None
        self._made_of: State = ()
        self._merged: tuple[State, dict[str, str]] = (), {}
        self._chains: tuple[object, dict[tuple[str | None, str | None], list[Chain]]] | None = None
        self.names = self._store.names
        self._sieve = Sieve(register, self.names)

    @property
    def now(self) -> datetime:
        """The moment at which the book is read."""
        return self.moment or datetime.now(UTC)

    @property
    def view(self) -> LedgerView:
        """The ledger as it stood at the book's moment."""
        return self.ledger.as_of(self.moment) if self.moment else self.ledger

    @property
    def has_tables(self) -> bool:
        """Whether the derived tables can be asked as they are: they are of today, and may be behind."""
        return self.moment is None and self._store.is_usable

    def is_joined(self) -> bool:
        """The same once they have taken in what is new, as for a question on rumours."""
        return self.moment is None and self._is_stored()

    def entry_maker(self) -> EntryMaker:
        """One that heeds the verdicts in force at the book's moment. They are read anew: a book may outlive them."""
        return EntryMaker(self.names, judged(verdicts(self.ledger.database, self.moment), self.names))

    def due(self) -> Due:
        """What of the ledger the derived tables have yet to take in."""
        return self._store.due()

    def update(self, step: Callable[[int], None] | None = None) -> int:
        """Take in what is new in the ledger; how many articles that were, which `step` is told of as they are."""
        return self._store.update(step)

    def rebuild(self, step: Callable[[int], None] | None = None) -> int:
        """Make the derived tables again from nothing; how many articles were taken in."""
        return self._store.rebuild(step)

    def rumours(self, asked: RumourFilter | None = None) -> list[Rumour]:
        """The rumours that a filter lets through, those with the latest news first."""
        return list(self.iterate(asked or RumourFilter()))

    def iterate(self, asked: RumourFilter) -> Iterator[Rumour]:
        """The same one by one, so that who needs a few does not pay for all. Raises Misused for an unknown country."""
        day = self.now.date()
        asked = replace(asked, country=self.names.country_code(asked.country)) if asked.country else asked
        stored = self.moment is None and self._is_stored()
        some = self._sieve.candidates(self._store, asked) if stored else self._all()
        found = self._settled(rumour for rumour in some if self._sieve.fits(rumour, asked))
        found = (r for r in found if not asked.changed_since or r.changed_at >= asked.changed_since)
        return islice((r for r in found if not asked.statuses or status_of(r, day) in asked.statuses), asked.limit)

    def _settled(self, rumours: Iterable[Rumour]) -> Iterator[Rumour]:
        """Each with what has come of it. What rests on other people's rumours is not kept, but looked up here."""
        appointments = cache(self._appointments)
        listed = self.listed
        last = listed.moves_listed() if listed else 0
        for rumour in rumours:
            moves = moves_for(rumour, listed, self.register, self.moment, last) if listed and last else ()
            if is_candidate(rumour):
                made = (one for window in around(rumour.window) for one in appointments(rumour.club, window))
                rumour = with_appointments(rumour, made)
            yield with_outcome(with_halves(rumour, self._as_joined), moves, self.names)

    def _in_memory(self) -> list[Rumour] | None:
        """All rumours, where those at hand have not come from the tables."""
        return self._made if self._made is not None and (self.moment or not self._store.is_current) else None

    def _as_joined(self, asked: RumourFilter) -> Iterator[Rumour]:
        """Those that a filter lets through, without what has come of them."""
        some = self._in_memory() or self._sieve.candidates(self._store, asked)
        return (rumour for rumour in some if self._sieve.fits(rumour, asked))

    def _appointments(self, club: str, window: str) -> list[Rumour]:
        """Those of a club in a window."""
        if made := self._in_memory():
            return [r for r in made if r.club == club and r.window == window and r.is_appointment]
        return list(self._store.iterate(key=appointed_key_of(club, window)))

    def rumour(self, prefix: str) -> Rumour:
        """The rumour of an id, a former one too, or of its beginning. Raises NotFound, and Misused for several."""
        found = self._beginning(prefix) if prefix else []
        if not found:
            why = prefix and why_gone(self.ledger.database, prefix, self.names, self.moment, is_kept=self.has_tables)
            advice = why or "`mercato rumours` lists them"
            raise NotFound(f"No rumour has an id that begins with {prefix!r}; {advice}.")
        if len(found) > 1:
            ids = ", ".join(r.id for r in found[:_SHOWN])
            raise Misused(f"{len(found)} rumours have an id that begins with {prefix!r}: {ids}. Give more of the id.")
        return next(self._settled(found))

    def standing(self, rumour: Rumour) -> Standing:
        """Where a rumour stands at the book's moment."""
        return standing(rumour, self.now, self.rates)

    def rivals(self, rumour: Rumour) -> list[tuple[Rival, RumourStatus]]:
        """The other rumours on its person in its window, each with its status now."""
        his = self.iterate(RumourFilter(person=rumour.person_name, window=rumour.window)) if rumour.rivals else ()
        statuses = {other.id: status_of(other, self.now.date()) for other in his}
        return [(rival, statuses[rival.id]) for rival in rumour.rivals if rival.id in statuses]

    def in_exchange(self, rumour: Rumour) -> list[tuple[Rumour, RumourStatus]]:
        """The other half of a swap with its status now: who would go the opposite way, by a report on both."""
        return [(one, status_of(one, self.now.date())) for one in other_halves(rumour, self.iterate)]

    def changes(self, since: datetime, asked: RumourFilter | None = None) -> list[Change]:
        """The reports with news that became known since, latest first; of the rumours that a filter lets through."""
        found = [
            Change(rumour, report)
            for rumour in self.rumours(replace(asked or RumourFilter(), changed_since=since))
            for report in rumour.reports
            if report.known_at >= since and report.is_news
        ]
        return sorted(found, key=lambda change: change.report.known_at, reverse=True)

    def change_id(self, change: Change, view: LedgerView | None = None) -> str:
        """What feeds and events know it by: the same after a merge, an import, or an edit that leaves the report.

        The window is the text's own: other reports may move it to a rumour of another. Only where the text tells of
        that move once more, naming the window, does the rumour's keep the two apart.
        `view` stands in for the book's own. Each edit that takes it away or brings it back has an id of its own.
        """
        report, view = change.report, view or self.view
        stored = view.claim_alone(report.claims[0])
        window = EntryMaker(self.names).entry(0, stored.claim, stored.source, Since(added=report.added)).window
        if window != change.rumour.window:
            others = (one.claim for one in view.claims_of(report.document_id) if one.claim.id not in report.claims)
            taken = {id_as_read(one, one.when.window, self.names) for one in others if one.when and one.when.window}
            window = change.rumour.window if id_as_read(stored.claim, window, self.names) in taken else window
        edit = f"/edited/{change.edited_at.timestamp():.0f}" if change.edited_at else ""
        return f"{id_as_read(stored.claim, window, self.names)}/{report.first_text or report.document_id}{edit}"

    def latest_changes(self, since: datetime, count: int) -> list[Change]:
        """The first so many of `changes`, without reading all the rumours that have changed."""
        later = self._changed_at(count)
        found = self.changes(later) if later and later > since else []
        return (found if len(found) >= count else self.changes(since))[:count]

    def arrivals(self, asked: RumourFilter, count: int) -> list[Change]:
        """So many of the reports with news that came in last, whenever they were published.

        None is known before it has come in: so those known since a moment hold all that have come in since.
        """
        looked_at = count
        while True:
            since = self._changed_at(looked_at, self._sieve.keys(asked))
            found = nlargest(count, self.changes(since or _EVER, asked), key=lambda change: change.report.arrival)
            if since is None or (len(found) == count and found[-1].report.seen_at >= since):
                return found
            looked_at *= min(_FURTHER, 1 + count // max(1, len(found)))

    def _changed_at(self, count: int, keys: Sequence[str] = ()) -> datetime | None:
        """The moment since which so many rumours have changed, of stored ones under `keys`; None with fewer."""
        if self.moment is None and self._is_stored():
            return self._store.changed_at(count, keys)
        latest = nlargest(count, (rumour.changed_at for rumour in self._all()))
        return latest[-1] if len(latest) == count else None

    def chains(self, name: str, *, window: str | None = None, not_before: str | None = None) -> list[Chain]:
        """A person's or a club's part of each chain: of all windows, of one, or of one and those after it."""
        return self._naming(name, self._every_chain(window, not_before))

    def strands(self, name: str | None, *, window: str | None = None, not_before: str | None = None) -> list[Chain]:
        """Each first cause with what hangs on it, of a person or a club or of all; in the order of `all_chains`."""
        whole = self._naming(name, self._every_chain(window, not_before))
        return latest_first(self._naming(name, [strand for chain in whole for strand in chain.strands()]))

    def _naming(self, name: str | None, found: list[Chain]) -> list[Chain]:
        if name is None:
            return found
        keys = {fold(name), fold(self.called(name))}
        return [part for chain in found if (part := chain.around(keys)).events]

    def all_chains(self, window: str | None = None) -> list[Chain]:
        """All chains of conditions, or those of one window; the latest window first, in it the longest first."""
        return latest_first(self._every_chain(window, None))

    def person_key(self, text: str) -> str:
        """The key for a verdict: an id, a name, or "NAME @ CLUB" for one of several people of a name."""
        name, _, club = (part.strip() for part in text.partition("@"))
        if not name.removeprefix(PLAIN):
            raise Misused(f"{text!r} names nobody. Write a name, an id, or NAME @ CLUB.")
        if name in self.register.people:
            return name
        known = self.register.people_called(name)
        if known and not club:
            if len(known) > 1:
                ids = ", ".join(person.id for person in known[:_SHOWN])
                raise Misused(f"The register has {len(known)} called {name!r} ({ids}). Give an id, or NAME @ CLUB.")
            return known[0].id
        key = PLAIN + fold(name.removeprefix(PLAIN))
        at = club if club in self.register.clubs else self.names.club_key(ClubRef(club.removeprefix(PLAIN)))
        return f"{key}@{at}" if club else key

    def person_keys(self, rumour: Rumour) -> list[str]:
        """The key of a rumour's person, then those that it had before a merge, an import or a fuller name."""
        if not rumour.aliases:
            return [rumour.person]
        database = self.ledger.database
        if self._merged[0] != (state := state_of(database)):
            self._merged = state, self.entry_maker().judged.same
        return [rumour.person, *former_person_keys(rumour, self._merged[1], self.names, database)]

    def _beginning(self, prefix: str) -> list[Rumour]:
        """The rumours whose ids begin so; where there is none, those that once had such an id."""
        if self.moment is None and self._is_stored():
            alias = alias_key_of(prefix)
            found = list(self._store.iterate("id >= ? AND id < ?", (prefix, prefix + "~"), few=True))
            return found or self._store.rumours(
                "id IN (SELECT rumour FROM rumour_key WHERE key >= ? AND key < ?)", (alias, alias + "~")
            )
        found = [rumour for rumour in self._all() if rumour.id.startswith(prefix)]
        return found or [rumour for rumour in self._all() if any(id_.startswith(prefix) for id_ in rumour.aliases)]

    def _every_chain(self, window: str | None, not_before: str | None) -> list[Chain]:
        """The chains of some windows; put together anew when something was taken in, or another day has begun."""
        stored = self.moment is None and self._is_stored()
        joined = self._store.state if stored else self.moment or state_of(self.ledger.database)
        state = (joined, self.now.date(), self.listed and self.listed.moves_listed())
        if self._chains is None or self._chains[0] != state:
            self._chains = (state, {})
        held = self._chains[1]
        if (window, not_before) not in held:
            rumours = self._settled(self._in_chains(stored, window, not_before))
            held[window, not_before] = chains(rumours, self.now.date(), self.names)
        return held[window, not_before]

    def _in_chains(self, stored: bool, window: str | None, not_before: str | None) -> Iterable[Rumour]:
        """The rumours of some windows that chains may be made of."""
        earliest = order(not_before) if not_before else None
        if stored:
            return chain_candidates(self._store, window, earliest)
        return [r for r in self._all() if window in (None, r.window) and order(r.window) >= (earliest or 0)]

    def _is_stored(self) -> bool:
        """Whether the store can be used: a ledger that may only be read is joined in memory where it is behind."""
        try:
            if self._follows or self._store.was_busy:
                return self._follow()
            self._store.update()
        except LedgerBusy:
            return self._store.is_usable
        except LedgerError:
            return self._store.is_current
        return True

    def _follow(self) -> bool:
        """One book takes in what is new, and the others don't queue behind it: a slow disk would hold up them all."""
        self._passed = not self._turn.acquire(timeout=0 if self._passed else _PATIENCE)
        if self._passed:
            return self._store.is_usable
        try:
            return self._store.follow()
        finally:
            self._turn.release()

    @property
    def lags(self) -> bool:
        """Whether the last answer may lack the newest articles, because somebody else was writing."""
        return self._passed or self._store.was_busy

    def _all(self) -> list[Rumour]:
        if self.moment is None and self._is_stored():
            return self._store.rumours()
        state = () if self.moment else state_of(self.ledger.database)
        if self._made is None or state != self._made_of:
            self._made_of = state
            rows = claims_in_force(self.ledger.database, self.moment)
            made = join(rows, self.entry_maker(), self._store.prints)
            self._made = sorted(made, key=by_news, reverse=True)
        return self._made

    def fits(self, rumour: Rumour, asked: RumourFilter) -> bool:
        """Whether a filter lets a rumour through, whatever its status; it need not be one of the book's."""
        return self._sieve.fits(rumour, asked)

    def is_club(self, name: str, key: str, said: str) -> bool:
        """Whether a name or id means the club of a key that was called so."""
        return self._sieve.is_one(name, [(key, said)])

    def club_key(self, name: str) -> str:
        """The key of a club by its id or one of its names."""
        return self.names.clubs_asked(name)[0]

    def with_club_meant(self, asked: ClaimFilter) -> ClaimFilter:
        """A club of the register is found by whatever texts call it, another by the words of its name."""
        club = self.register.clubs.get(self.club_key(asked.club)) if asked.club else None
        if club is None:
            return asked
        names = {asked.club or "", club.name, club.official, *(name.text for name in club.names)} - {"", club.id}
        own = tuple(sorted(name for name in names if self.club_key(name) == club.id))
        made = ids_begun(self.ledger.database, NameRole.CLUB, PLAIN)
        gone = tuple(id_ for id_ in made if id_ not in self.register.clubs)  # their rows were corrected
        return replace(asked, club=club.id, club_names=own, void_ids=(*gone, *self.names.club_before(club.id)))

    def called(self, name: str) -> str:
        """The register's name for a person's id, or for a club's id or other name; else the name as it is."""
        return self.names.person_name(name, self.names.club_name(self.club_key(name), name))


def latest_first(found: Iterable[Chain]) -> list[Chain]:
    """Chains by window, the latest first, in it the longest first."""
    return sorted(found, key=lambda chain: (order(chain.window), len(chain.events)), reverse=True)
