"""A free agent needs no window: who signs in October is the club's player when January comes.

His signing is filed under the next window all the same, and can't be told from a pre-contract. So it stays that
window's move until somebody has him leave the new club.
"""

from collections.abc import Sequence
from datetime import date

from mercato.forecasting.outcomes import club_key
from mercato.forecasting.reports import Report
from mercato.model import ClaimKind, Deal, Stage


def arrivals_among(reports: Sequence[Report], business_begins: date) -> tuple[Report, ...]:
    """Those of a person's reports for one window that are on a club which he had joined before its business began.

    The reports are in the order of publication. Talk of his coming back to that club is not among them.
    """
    found: list[Report] = []
    for club in dict.fromkeys(club_key(report.to) for report in reports if report.to):
        joining = [report for report in reports if report.to and club_key(report.to) == club]
        signed = next((report for report in joining if report.stage is Stage.DONE), None)
        if signed is None or signed.published >= business_begins:
            continue
        leaving = (one for one in reports if one.from_ and club_key(one.from_) == club)
        left = next((one for one in leaving if one.published > signed.published), None)
        told = [report for report in joining if left and report.published_at < left.published_at]
        if _is_free_agents(told):
            found += told
    return tuple(found)


def _is_free_agents(told: Sequence[Report]) -> bool:
    """A pre-contract is free too, but has a time, or a club that he is still at."""
    signings = [report for report in told if report.kind is ClaimKind.MOVE and report.stage is Stage.DONE]
    is_at_once = not any(report.entry.claim.when or report.from_ or report.fee for report in signings)
    return is_at_once and any(report.deal is Deal.FREE for report in told)
