"""When a half of a swap falls with the other: the rumours' rule, on the reports of a case."""

from collections.abc import Sequence

from mercato.forecasting.destinations import Destination
from mercato.forecasting.reports import Report
from mercato.forecasting.talk import Story
from mercato.model import ENDS, Deal, Stage
from mercato.model.reports import Newness
from mercato.rumours.conflicts import paid_by
from mercato.rumours.swaps import is_all_before, is_only_a_swap


def hangs_on_a_swap(destination: Destination) -> bool:
    """Whether a move that is still open was only ever told as a swap, with no money on top."""
    reports = destination.reports
    if destination.overtaken_by or not any(report.deal is Deal.SWAP for report in reports):
        return False
    if destination.stage in (*ENDS, Stage.DONE) or any(paid_by(report.entry.claim) for report in reports):
        return False
    deal = Story(reports, destination.stage).business.deal
    return is_only_a_swap([report.heard for report in reports if report.heard], deal)


def failure_of(halves: Sequence[Destination], destination: Destination) -> Report | None:
    """The report by which the last of the other `halves` has failed, where all have and nothing is told since."""
    if not halves or any(half.stage not in ENDS for half in halves):
        return None
    last = max(map(_turn, halves), key=lambda report: report.published_at)
    heard = [report.heard for report in destination.reports if report.heard]
    return last if last.heard and is_all_before(heard, last.heard) else None


def _turn(half: Destination) -> Report:
    """The report by which it has reached its stage: who only says so again ends nothing anew."""
    told = [report for report in half.reports if report.stage is half.stage]
    return next((one for one in reversed(told) if one.heard and Newness.NEW_STAGE in one.heard.new), half.word)
