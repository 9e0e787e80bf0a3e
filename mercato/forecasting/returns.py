"""Who is back from a loan has changed no club: that is no destination, no outcome, and no source's hit.

A return is known by the rumours' rules: a text says so, or the loan before it was told.
"""

from collections.abc import Iterator, Sequence

from mercato.forecasting.moves import Move
from mercato.forecasting.outcomes import club_key, same_club
from mercato.forecasting.reports import Report
from mercato.model import LOANS, ClaimKind, ClubRef, Deal, Stage
from mercato.rumours.closing import Passage, is_return
from mercato.rumours.terms import is_told_as_return


def returns_among(reports: Sequence[Report]) -> tuple[Report, ...]:
    """Those of a person's reports that are on a return from loan, with the talk of it before."""
    pairs: dict[tuple[str, str], list[Report]] = {}
    for report in reports:
        if report.kind is ClaimKind.MOVE and report.to is not None:
            pairs.setdefault((club_key(report.to), report.filed_under), []).append(report)
    return tuple(report for told in pairs.values() if _is_back(told, reports) for report in told)


def is_told_by(move: Move, returns: Sequence[Report]) -> bool:
    """Whether a move is a club's own word of a return. A list tells by itself what kind of move it has."""
    own = (one.to for one in returns if one.outlet.name == move.said_by and one.filed_under == move.window)
    return any(club and move.to and same_club(club, move.to) for club in own)


def _is_back(told: Sequence[Report], reports: Sequence[Report]) -> bool:
    if is_told_as_return([report.entry for report in told]):
        return True
    done = next((report for report in told if report.stage is Stage.DONE), None)
    if done is None:
        return False
    is_bought = any(report.fee or report.deal is Deal.PERMANENT or report.stage is Stage.BID for report in told)
    # A loan that has become a sale has no end from which he could return.
    sales = (one for one in reports if one.stage is Stage.DONE and one.published_at < done.published_at)
    buyers = {club_key(one.to) for one in sales if one.to and (_is_paid_for(one) or one.deal is Deal.LOAN_OBLIGATION)}
    loans = (loan for loan in _loans(reports) if loan.joined not in buyers)
    return is_return(_passage(done.from_, done.to, done), loans, is_bought=is_bought)


def _loans(reports: Sequence[Report]) -> Iterator[Passage]:
    """The loans that are told as done, or as running: "Arsenal's midfielder, who is on loan at Watford"."""
    for report in reports:
        spell = report.entry.claim.spell
        if report.kind is ClaimKind.MOVE and report.stage is Stage.DONE and report.deal in LOANS:
            yield _passage(report.from_, report.to, report)
        elif spell and spell.on_loan and not spell.ended:
            sellers = (one.from_ for one in reports if one.document_id == report.document_id and one.from_)
            yield _passage(spell.parent or next(sellers, None), report.club, report)


def _is_paid_for(report: Report) -> bool:
    return report.deal is Deal.PERMANENT or (report.fee is not None and report.deal not in LOANS)


def _passage(left: ClubRef | None, joined: ClubRef | None, report: Report) -> Passage:
    return Passage(club_key(left) if left else "", club_key(joined) if joined else "", report.published_at)
