"""Whether each rumour came true, as the records of sources count it: by lists, and not before its window is over."""

from collections.abc import Sequence
from functools import partial

from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.moves import Move
from mercato.forecasting.outcomes import end_of
from mercato.forecasting.records import verdict_on
from mercato.forecasting.reports import KnownBy, Report
from mercato.forecasting.worlds import build_world
from mercato.model import ClaimKind, ClubRef
from mercato.model.rumours import Rumour
from mercato.rumours.book import RumourBook
from mercato.rumours.names import is_plain
from mercato.rumours.reading import history


class Hits:
    """Judges the rumours of a book by some listed moves, with what was known at the book's moment."""

    def __init__(self, book: RumourBook, moves: Sequence[Move]) -> None:
        claims, texts = book.view.claims(versions="all"), partial(history, book.ledger.database)
        self._world = build_world(claims, moves, book.register, KnownBy.SEEN, book.entry_maker().judged, texts)
        self._maker, self._day = CaseMaker(self._world), book.now.date()
        self._reports = {report.claim_id: report for report in self._world.reports.reports}

    def came_true(self, rumour: Rumour) -> bool | None:
        """None where it can't be known, or not yet; and for a return from loan, which foretells nothing.

        None for exits and stays too: lists of moves have neither releases nor renewals.
        """
        if rumour.kind is not ClaimKind.MOVE:
            return None
        told = [self._reports[id_] for report in rumour.reports for id_ in report.claims if id_ in self._reports]
        last = max(told, key=lambda report: report.known, default=None)
        if rumour.loan_return or (last and last in self._world.returns(last.node, end_of(self._day))):
            return None
        case = self._maker.case(last.node, last.filed_under, last.day) if last else None
        if case:
            club = ClubRef(rumour.club_name, None if is_plain(rumour.club, self._world.register) else rumour.club)
            found = {verdict_on(self._maker, case, club, self._day, name)[1] for name in self._nearest(told, club)}
            return max((one for one in found if one is not None), default=None)
        # Records count no coach: for him only a row of the list tells.
        is_over = self._day >= self._world.outcomes.window_known_at(rumour.window)
        return rumour.outcome.came_true if rumour.outcome and is_over else None

    def _nearest(self, told: Sequence[Report], club: ClubRef) -> set[str]:
        """The windows that were at hand when it was told."""
        return {self._maker.window_for(club, report.published).name for report in told}
