"""Talk of the players whom a club has lent out. Texts name the club that he plays for, or none; his owner sells him."""

from collections.abc import Sequence

from mercato.model import AT_HAND, ClaimKind
from mercato.model.rumours import Rumour
from mercato.register.seasons import around, order
from mercato.rumours.book import RumourBook
from mercato.rumours.closing import business_of
from mercato.rumours.contracts import has_left, is_listed_elsewhere
from mercato.rumours.filters import RumourFilter

_DEALS = 300  # a club's latest sales and loans that are looked at


def moves_of_loanees(book: RumourBook, club: str, window: str | None, earliest: str | None) -> list[Rumour]:
    """Those that don't name the club, of one window or from the `earliest` on; the latest news first."""
    first = window or earliest
    year_before = around(around(first)[0])[0] if first else None
    gone = RumourFilter(
        from_=club, kinds=(ClaimKind.MOVE,), stages=tuple(AT_HAND), not_before=year_before, limit=_DEALS
    )
    loans: dict[str, list[Rumour]] = {}
    for one in book.iterate(gone):
        if one.came_true and business_of(one).is_for_a_time and book.is_club(club, one.home, one.from_names[0]):
            loans.setdefault(one.person, []).append(one)
    theirs = book.rumours(RumourFilter(people=frozenset(loans), not_before=year_before)) if loans else []
    asked = RumourFilter(window=window, not_before=earliest, kinds=(ClaimKind.MOVE,))
    others = (one for one in theirs if book.fits(one, asked) and not book.fits(one, RumourFilter(club=club)))
    return [one for one in others if any(_is_during(one, loan, theirs) for loan in loans[one.person])]


def _is_during(move: Rumour, loan: Rumour, theirs: Sequence[Rumour]) -> bool:
    """Whether a move is told of him as a loanee, by the next summer: a purchase after that may have gone untold."""
    if move.home not in ("", loan.club) or move.was_sooner or move.loan_return:
        return False
    is_in_time = order(loan.window) <= order(move.window) <= order(_next_summer(loan.window))
    if not is_in_time or move.reports[-1].when.latest <= business_of(loan).turned:
        return False
    others = (one for one in theirs if one.person == loan.person and one.id != move.id)
    return not any(_comes_between(one, loan, move) for one in others)


def _next_summer(window: str) -> str:
    return next(one for one in around(around(window)[2])[1:] if one.endswith("summer"))


def _comes_between(other: Rumour, loan: Rumour, move: Rumour) -> bool:
    """Whether he has left for good after the loan, and before the move was last told."""
    if is_listed_elsewhere(other):
        return order(loan.window) < order(other.window) < order(move.window)
    return has_left(other) and business_of(loan).turned < business_of(other).turned <= move.reports[-1].when.latest
