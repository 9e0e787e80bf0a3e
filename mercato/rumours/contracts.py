"""Until when somebody is bound: by the rumours on him, or by what is said of his contract outside them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from math import inf
from typing import NamedTuple

from mercato.ledger import ClaimFilter, StoredClaim
from mercato.model import AT_HAND, ClaimKind
from mercato.model.rumours import Conflict, Rumour
from mercato.register.seasons import order
from mercato.rumours import conflicts
from mercato.rumours.book import RumourBook
from mercato.rumours.build import origins_of
from mercato.rumours.entries import Entry
from mercato.rumours.filters import RumourFilter
from mercato.rumours.joining import people_of

NEWEST_CONTRACTS = ClaimFilter(kinds=(ClaimKind.CONTRACT,), limit=300)
"""The claims on a club's or a person's contracts that are looked at."""
_DEALS = 300  # a club's latest signings, sales and renewals that are looked at
_PEOPLE = 300  # whose contracts a club shows
_FOR_A_TIME = frozenset({"loan", "youth"})  # spells at whose end he may have stayed on


@dataclass(frozen=True, slots=True)
class ContractSituation:
    """Until when somebody is said to be bound, and whether that is past; `others` are the values not taken."""

    person: str
    until: str
    origins: tuple[str, ...]
    others: tuple[str, ...] = ()
    run_out: bool = False

    @property
    def end(self) -> str:
        """Its end in words."""
        return f"{self.until} (run out)" if self.run_out else self.until

    @property
    def every_end(self) -> str:
        """Its end in words, with those that were not taken."""
        return f"{self.end} (others say {', '.join(self.others)})" if self.others else self.end

    @property
    def row(self) -> tuple[str, str, str, str]:
        """As a line of a table."""
        return self.person, self.end, ", ".join(self.origins), ", ".join(self.others)


class Held(NamedTuple):
    """A contract, its club where that is told, its window and day, and the rumour's id or else its text's."""

    situation: ContractSituation
    club: str
    club_name: str
    window: str
    told: date
    rumour: str = ""
    document: str = ""


def contracts_of(book: RumourBook, rumours: Sequence[Rumour], claims: Sequence[StoredClaim]) -> dict[str, Held]:
    """Each one's last contract by his key, of all rumours on some people and the newest claims on their contracts."""
    return _held(book, rumours, _by_person(book, claims, rumours), None)


def contracts_at(
    book: RumourBook, club: str, at_hand: Iterable[Rumour], window: str | None, running_only: bool
) -> list[ContractSituation]:
    """A club's contracts, by some rumours, its latest deals and the newest claims.

    With a `window` nothing of a later one counts, and its own contracts are shown though they have run out.
    """

    def is_shown(held: Held) -> bool:
        is_over = running_only and held.situation.run_out and held.window != window
        return not is_over and book.is_club(club, held.club, held.club_name)

    rumours = [*at_hand, *book.iterate(RumourFilter(club=club, stages=tuple(AT_HAND), limit=_DEALS))]
    told = _by_person(book, book.view.claims(book.with_club_meant(replace(NEWEST_CONTRACTS, club=club))), rumours)
    people = [key for key, held in _held(book, rumours, told, window).items() if is_shown(held)][:_PEOPLE]
    # A rumour that ends a contract need not name the club.
    theirs = book.rumours(RumourFilter(people=frozenset(people))) if people else []
    found = _held(book, theirs, {key: told[key] for key in people if key in told}, window)
    return [held.situation for held in found.values() if is_shown(held)]


def _by_person(book: RumourBook, claims: Sequence[StoredClaim], rumours: Sequence[Rumour]) -> dict[str, list[Entry]]:
    """Claims on contracts in the order of time, by the key that some rumours have for their person, else by its own."""
    maker = book.entry_maker()
    entries = [maker.entry(n, one.claim, one.source) for n, one in enumerate(reversed(claims)) if one.claim.until]
    people, keys = people_of(entries, maker.judged), {rumour.person for rumour in rumours}
    called = {name: rumour.person for rumour in rumours for name in rumour.names}
    found: dict[str, list[Entry]] = {}
    for entry in entries:
        key = people[entry.block, entry.node]
        is_known = key in keys or key in book.register.people
        found.setdefault(key if is_known else called.get(entry.claim.person.name, key), []).append(entry)
    return found


def _held(
    book: RumourBook, rumours: Iterable[Rumour], told: Mapping[str, list[Entry]], window: str | None
) -> dict[str, Held]:
    """Each one's last contract up to a window: by his rumours, unless claims of a later window than these tell one."""
    last = order(window) if window else inf
    theirs: dict[str, list[Rumour]] = {}
    for rumour in rumours:
        if order(rumour.window) <= last:
            theirs.setdefault(rumour.person, []).append(rumour)
    found = {key: held for key, his in theirs.items() if (held := _by_rumours(book, his))}
    for key, entries in told.items():
        after = order(found[key].window) if key in found else -inf
        later = [entry for entry in entries if after < order(entry.window) <= last]
        if key in found and not found[key].situation.run_out:  # not by an old one, a loan's or a namesake's
            there = (entry for entry in later if not found[key].club_name or entry.club == found[key].club)
            later = [entry for entry in there if not _has_run_out(book, entry.claim.until or "")]
        if later and (held := _by_claims(book, key, later, theirs.get(key, []))):
            found[key] = held
    return {key: held for key, held in found.items() if not _is_over_by_register(book, key, held, window)}


def _is_over_by_register(book: RumourBook, person: str, held: Held, window: str | None) -> bool:
    """Whether his time at the club has ended since the contract was told, and before the year of a `window`."""
    known = book.register.people.get(person)
    there = [spell for spell in known.spells if spell.club_id == held.club] if known else []
    if not there or not all(spell.end and _has_run_out(book, spell.end) for spell in there):
        return False
    last = max(there, key=lambda spell: spell.end)
    if last.flags & _FOR_A_TIME or (window and window[:4] <= last.end[:4]):
        return False
    return held.told.isoformat()[: len(last.end)] <= last.end


def _by_rumours(book: RumourBook, his: Sequence[Rumour]) -> Held | None:
    """Leaving ends what was known before it."""
    telling = (r for r in his if has_left(r) or _is_still_bound(r))
    last = max(telling, key=lambda r: (order(r.window), has_left(r), r.last_news.when.latest), default=None)
    if last is None:
        return None
    until, origins, clash, club = last.new_contract, last.new_contract_origins, None, (last.club, last.club_name)
    if not has_left(last):
        until, origins = last.contract, last.contract_origins
        clash = next((conflict for conflict in last.conflicts if conflict.what == conflicts.CONTRACT), None)
        if last.kind is ClaimKind.MOVE:
            name = next(iter(last.from_names), last.contract_club)
            club = _lender(his, last.home) or (last.home or book.club_key(name), name)
    if not until or _has_lapsed(his, club[0], order(last.window) + 1, last.reports[0].when.latest):
        return None
    situation = ContractSituation(last.person_name, until, origins, _not_taken(clash), _has_run_out(book, until))
    return Held(situation, *club, last.window, last.reports[-1].when.latest.date(), rumour=last.id)


def _lender(his: Iterable[Rumour], club: str) -> tuple[str, str] | None:
    """The key and the name of his own club, where his last move was a loan to this one."""
    moves = (r for r in his if r.kind is ClaimKind.MOVE and r.came_true)
    last = max(moves, key=lambda r: (order(r.window), r.turned_at), default=None)
    return (last.home, last.from_names[0]) if last and last.is_loan and last.club == club and last.home else None


def _by_claims(book: RumourBook, person: str, entries: Sequence[Entry], his: Iterable[Rumour]) -> Held | None:
    """By the claims of the last window and club; an end that is past is no rival to one that is not."""
    entries = [entry for entry in entries if not _has_run_out(book, entry.claim.until or "")] or entries
    last = entries[-1]
    if _has_lapsed(his, last.club, order(last.window), last.when.latest):
        return None
    entries = [entry for entry in entries if (entry.window, entry.club) == (last.window, last.club)]
    taken, clash = conflicts.contract_conflict(conflicts.contract_values(entries, origins_of(entries, {}, book.names)))
    if taken is None:
        return None
    name = book.names.person_name(person, last.claim.person.name)
    situation = ContractSituation(name, taken.value, taken.origins, _not_taken(clash), _has_run_out(book, taken.value))
    club_name = book.names.club_name(last.club, last.claim.club.name if last.claim.club else "")
    document = next(entry.source.id for entry in entries if entry.claim.id in taken.claims)
    return Held(situation, last.club, club_name, last.window, last.when.latest.date(), document=document)


def _has_run_out(book: RumourBook, until: str) -> bool:
    """Whether a year, month or day is over at the book's moment."""
    return until < book.now.date().isoformat()[: len(until)]


def _has_lapsed(his: Iterable[Rumour], club: str, first: int, told: datetime) -> bool:
    """Whether he has left a club or renewed there, in the window of the order `first` or since."""
    return any(_has_gone(r, club) or _has_ended(r, club, told) for r in his if order(r.window) >= first)


def _has_gone(rumour: Rumour, club: str) -> bool:
    """Whether he has left a club by this rumour, or by a list that has him go to a club of no rumour."""
    return (is_listed_elsewhere(rumour) and club in rumour.from_keys) or (has_left(rumour) and rumour.club != club)


def _has_ended(rumour: Rumour, club: str, told: datetime) -> bool:
    """Whether a release or a renewal at that club came after a contract was told."""
    is_there = rumour.kind is not ClaimKind.MOVE and rumour.club == club and not rumour.is_loan
    return is_there and rumour.is_reported_done and rumour.turned_at > told


def has_left(rumour: Rumour) -> bool:
    """Whether this rumour is his going for good. Of an exit a list doesn't tell that: the move's rumour does."""
    has_happened = rumour.came_true if rumour.kind is ClaimKind.MOVE else rumour.is_reported_done
    is_own = not (rumour.elsewhere or rumour.was_sooner)
    return rumour.kind is not ClaimKind.STAY and has_happened and is_own and not (rumour.is_loan or rumour.loan_return)


def _is_still_bound(rumour: Rumour) -> bool:
    """Whether it tells of a contract of its own window that no move has overtaken."""
    is_own = bool(rumour.contract) and not rumour.contract_borrowed
    return is_own and not (rumour.elsewhere or rumour.was_sooner or is_listed_elsewhere(rumour))


def is_listed_elsewhere(rumour: Rumour) -> bool:
    """Whether a list has him at another club than this rumour's."""
    return rumour.outcome is not None and not rumour.outcome.came_true


def _not_taken(clash: Conflict | None) -> tuple[str, ...]:
    return tuple(one.value for one in clash.values if one.value != clash.chosen) if clash else ()
