"""The halves of a swap: two people's rumours that stand and fall together."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from mercato.model import ENDS, ClaimKind, Deal, Stage
from mercato.model.reports import Report
from mercato.model.rumours import Rumour
from mercato.rumours.filters import RumourFilter
from mercato.rumours.news import deal_fact
from mercato.rumours.overtaking import Signing


def other_halves(rumour: Rumour, find: Callable[[RumourFilter], Iterable[Rumour]]) -> list[Rumour]:
    """Who would go the opposite way in a swap, by a report on both."""
    if Deal.SWAP not in rumour.deals or rumour.kind is not ClaimKind.MOVE or not rumour.home:
        return []
    documents = {report.document_id for report in rumour.reports}
    back = find(RumourFilter(to=rumour.from_names[0], from_=rumour.club_name, window=rumour.window))
    return [one for one in back if one.person != rumour.person and any(r.document_id in documents for r in one.reports)]


def with_halves(rumour: Rumour, halves: Sequence[Rumour]) -> Rumour:
    """A move that was only ever told as a swap is off once all who were to go the other way are.

    Who is also wanted for himself, or has money offered on top, may still come for money, or for somebody else.
    """
    have_failed = bool(halves) and all(one.stage in ENDS and not one.came_true for one in halves)
    if not have_failed or rumour.stage in (*ENDS, Stage.DONE) or rumour.fees:
        return rumour
    last = max(halves, key=lambda one: (one.turned_at, one.id))
    is_swap = all(deal_fact(Deal.SWAP) in one.facts for one in rumour.reports)
    is_over = rumour.last_news.when.latest < last.turned_at and Signing([last_turn(last)]).overtakes(rumour.reports)
    return replace(rumour, called_off_by=last.id) if is_swap and is_over and rumour.deals[0] is Deal.SWAP else rumour


def last_turn(rumour: Rumour) -> Report:
    """The report by which a rumour has reached its stage."""
    return next(report for report in rumour.reports if report.document_id == rumour.timeline[-1].document_id)
