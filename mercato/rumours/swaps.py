"""The halves of a swap: two people's rumours that stand and fall together."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from mercato.model import ENDS, ClaimKind, Deal, Stage
from mercato.model.reports import Report
from mercato.model.rumours import Rumour
from mercato.rumours.filters import RumourFilter
from mercato.rumours.news import deal_fact
from mercato.rumours.overtaking import Signing


def other_halves(
    rumour: Rumour, find: Callable[[RumourFilter], Iterable[Rumour]], stages: tuple[Stage, ...] = ()
) -> list[Rumour]:
    """Who would go the opposite way in a swap, by a report on both; all, or those at some stages."""
    if Deal.SWAP not in rumour.deals or rumour.kind is not ClaimKind.MOVE or not rumour.home:
        return []
    documents = {report.document_id for report in rumour.reports}
    back = find(RumourFilter(to=rumour.from_names[0], from_=rumour.club_name, window=rumour.window, stages=stages))
    return [one for one in back if one.person != rumour.person and any(r.document_id in documents for r in one.reports)]


def with_halves(rumour: Rumour, find: Callable[[RumourFilter], Iterable[Rumour]]) -> Rumour:
    """A move that was only ever told as a swap, with no money on top, is off once all who were to go back are."""
    deal = next(iter(rumour.deals), None)
    if rumour.stage in (*ENDS, Stage.DONE) or rumour.fees or not is_only_a_swap(rumour.reports, deal):
        return rumour
    # The search for all goes over all the rumours of a club; few of them have failed.
    halves = other_halves(rumour, find, tuple(ENDS)) and other_halves(rumour, find)
    if not halves or not all(one.stage in ENDS and not one.came_true for one in halves):
        return rumour
    last = max(halves, key=lambda one: (one.turned_at, one.id))
    return replace(rumour, called_off_by=last.id) if is_all_before(rumour.reports, last_turn(last)) else rumour


def is_only_a_swap(reports: Sequence[Report], deal: Deal | None) -> bool:
    """Who is also wanted for himself may still come for money, or for somebody else. Forecasts ask it too."""
    return deal is Deal.SWAP and all(deal_fact(Deal.SWAP) in one.facts for one in reports)


def is_all_before(reports: Sequence[Report], failure: Report) -> bool:
    """Whether a half is not told again since the report of the other's failure."""
    last = next((one for one in reversed(reports) if one.is_news), reports[-1])
    return last.when.latest < failure.when.latest and Signing([failure]).overtakes(reports)


def last_turn(rumour: Rumour) -> Report:
    """The report by which a rumour has reached its stage."""
    return next(report for report in rumour.reports if report.document_id == rumour.timeline[-1].document_id)
