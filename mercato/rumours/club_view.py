"""A club's business as the rumours tell it: ins, outs, stays, contracts, and the positions looked for."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from mercato.model import ENDS, ClaimKind
from mercato.model.rumours import Rumour, RumourStatus
from mercato.register.seasons import check_name
from mercato.rumours.book import RumourBook
from mercato.rumours.chain_parts import EventState
from mercato.rumours.contracts import ContractSituation, contracts_at
from mercato.rumours.filters import RumourFilter, by_news
from mercato.rumours.loanees import moves_of_loanees
from mercato.rumours.news import from_fact
from mercato.rumours.status import WEEK, status_of

MOST = 300
"""Rumours of one kind that a view holds."""
_LATELY = timedelta(days=30)


@dataclass(frozen=True, slots=True)
class Sought:
    """A position, and whom the club is linked with for it."""

    position: str
    people: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ClubView:
    """All of it. `cut` names those of "in", "out" and "stay" of which there are, or may be, more than it holds."""

    ins: tuple[Rumour, ...]
    outs: tuple[Rumour, ...]
    stays: tuple[Rumour, ...]
    contracts: tuple[ContractSituation, ...]
    sought: tuple[Sought, ...]
    cut: tuple[str, ...] = ()
    open_only: bool = True
    """Whether what is over is left out."""

    @property
    def is_empty(self) -> bool:
        """Whether it holds no rumour."""
        return not (self.ins or self.outs or self.stays)


def club_view(book: RumourBook, name: str, window: str | None = None, open_only: bool = True) -> ClubView:
    """A club's business in a window or in all, at most MOST of each, the latest news first.

    `open_only` leaves out what is over, but for this week's refusals, and a window's signings until a week after it.
    Who asks for a past window asks for what is over. Raises Misused where `window` is none.
    """
    if window is not None:
        check_name(window)
        open_only = open_only and book.now.date() <= book.register.calendar.window(window).closes
    earliest = earliest_open(book.now) if open_only else None
    ins: list[Rumour] = []
    outs: list[Rumour] = []
    stays: list[Rumour] = []
    seen: list[Rumour] = []
    for rumour in book.iterate(RumourFilter(club=name, window=window, not_before=earliest)):
        seen.append(rumour)
        kept = _side(book, name, rumour, ins, outs, stays)
        if kept is not None and len(kept) <= MOST and (not open_only or _is_of_today(rumour, book.now)):
            kept.append(rumour)
        if len(ins) > MOST and len(outs) > MOST:
            break  # what is older is on no page
    lent = moves_of_loanees(book, name, window, earliest)
    outs += (rumour for rumour in lent if not open_only or _is_of_today(rumour, book.now))
    outs.sort(key=by_news, reverse=True)
    more_in, more_out = len(ins) > MOST, len(outs) > MOST
    more = {"in": more_in, "out": more_out, "stay": len(stays) > MOST or (more_in and more_out)}
    del ins[MOST:], outs[MOST:], stays[MOST:]
    return ClubView(
        tuple(ins), tuple(outs), tuple(stays), tuple(contracts_at(book, name, seen, window, open_only)),
        tuple(_sought(book, name, ins, window, earliest)), tuple(part for part in more if more[part]), open_only,
    )  # fmt: skip


def _is_of_today(rumour: Rumour, now: datetime) -> bool:
    status = status_of(rumour, now.date())
    is_fresh = now - rumour.last_news.when.latest <= WEEK
    if status is RumourStatus.DONE:  # an exit that is done by a move stands there as that move
        return rumour.elsewhere is None and (is_fresh or (now - WEEK).date() <= rumour.closes)
    has_failed = status is RumourStatus.OFF or (status is RumourStatus.WINDOW_CLOSED and rumour.stage in ENDS)
    return status is RumourStatus.OPEN or (has_failed and is_fresh)


def earliest_open(now: datetime) -> str:
    """The earliest window in which something can still happen."""
    # A window is called by the year in which it closes.
    return f"{now.year}-winter"


def _side(
    book: RumourBook, name: str, rumour: Rumour, ins: list[Rumour], outs: list[Rumour], stays: list[Rumour]
) -> list[Rumour] | None:
    """The list that a rumour belongs to; a step that was taken in the window before stands there once."""
    if rumour.was_sooner:
        return None
    is_goal = book.is_club(name, rumour.club, rumour.club_name)
    match rumour.kind:
        case ClaimKind.STAY:
            return stays if is_goal else None
        case ClaimKind.MOVE if is_goal:
            return ins
        case ClaimKind.EXIT if is_goal:
            return outs
    sellers = zip(rumour.from_keys, rumour.from_names, strict=True)
    return outs if any(book.is_club(name, key, said) and _may_be_at(rumour, key) for key, said in sellers) else None


def _may_be_at(rumour: Rumour, club: str) -> bool:
    """Whether it is the seller that is taken, or another that was named lately: a loan may have ended since."""
    lately = (report for report in rumour.reports if rumour.reports[-1].when.latest - report.when.latest <= _LATELY)
    return club == rumour.home or any(from_fact(club) in report.facts for report in lately)


def _sought(
    book: RumourBook, name: str, ins: Iterable[Rumour], window: str | None, earliest: str | None
) -> Iterable[Sought]:
    """Positions of those whom the club is linked with, and the needs that chains open and none of these is for."""
    found: dict[str, list[str]] = {}
    listed: set[str | None] = set()
    for rumour in ins:
        if rumour.position and not rumour.loan_return and status_of(rumour, book.now.date()) is RumourStatus.OPEN:
            found.setdefault(rumour.position, []).append(rumour.person_name)
            listed.add(rumour.id)
    key = book.club_key(name)
    for chain in book.chains(name, window=window, not_before=earliest):
        named = {event.key for event in chain.events if event.rumour in listed}
        for event in chain.events:
            is_open = event.position and event.club == key and event.state is EventState.OPEN
            if is_open and named.isdisjoint(chain.effects(event.key)):
                found.setdefault(event.position, [])
    return [Sought(position, tuple(dict.fromkeys(people))) for position, people in sorted(found.items())]
