"""Which reports have broken a story, by the rules that tell who was first in its rumour."""

from collections.abc import Iterable
from dataclasses import replace

from mercato.forecasting.reports import Report
from mercato.model import Moment, Precision, Stage
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names
from mercato.rumours.paths import Sourced, first_nodes, origin_nodes, sourced, traced, with_houses, with_stand_in


def breaking(reports: Iterable[Report], names: Names) -> dict[str, Sourced]:
    """Of a story's documents, in their order, those that are the first word of it or name who had that.

    A denial takes nobody's place. Where the story went round at second hand before any origin had it, none was first.
    """
    entries: dict[str, list[Entry]] = {}
    for report in reports:
        if report.stage is not Stage.DENIED:
            entries.setdefault(report.document_id, []).append(_as_proven(report))
    told = with_stand_in(traced(entries.values(), {}, names))
    first = {node.key: node.when for node in first_nodes(origin_nodes(told))}
    if not any(when.overlaps(told[0].when) for when in first.values()):
        return {}
    # Who is named may have had it from another, as his own report shows.
    named = with_houses([sourced(own, names) for own in entries.values()], names)
    return {
        one.document_id: one
        for one, said in zip(told, named, strict=True)
        if not one.gathered and said.origin in first and one.when.overlaps(first[said.origin])
    }


def _as_proven(report: Report) -> Entry:
    """A text without a date, and an edit that may be hindsight, are of the moment at which they were seen."""
    entry = report.entry
    if entry.when.earliest and report.published_at <= entry.when.latest:
        return entry
    source = replace(entry.source, published=Moment(report.published_at, Precision.SECOND))
    return replace(entry, source=source, since=None)
