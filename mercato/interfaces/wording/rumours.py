"""Rumours in words: the one line, the record for other programs, the path as a tree."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

import msgspec

from mercato.interfaces.wording.claims import LOAN_RETURN, SHORT_ID, pay
from mercato.model import ClaimKind, Stage
from mercato.model.counting import counted
from mercato.model.reports import Lead, Report
from mercato.model.rumours import FusedFee, Rumour, SaidFee, SaidTerms
from mercato.rumours.rates import Rates, current_fees
from mercato.rumours.status import Standing

_MINUTE, _DAY = 60, 86_400
COLUMNS = ("id", "person", "what", "window", "stage", "status", "origins", "reports", "last news", "new")


def what(rumour: Rumour) -> str:
    """The move in a few words: "Juventus → AC Milan"."""
    source = rumour.from_names[0] if rumour.from_names else ""
    match rumour.kind:
        case ClaimKind.MOVE:
            form = LOAN_RETURN if rumour.loan_return else "loan" if rumour.is_loan else ""
            return f"{source} → {rumour.club_name}{_noted(rumour.post or form)}".strip()
        case ClaimKind.EXIT:
            return f"leaves {rumour.club_name}{_noted(rumour.post)}"
        case _:
            has_moved = rumour.came_true and rumour.elsewhere is not None
            return f"stays with {rumour.club_name}{_noted('has moved since' if has_moved else rumour.post)}"


def why_called_off(rumour: Rumour, cause: Rumour) -> str:
    """Of one that is off by the word on another, what that was."""
    if cause.stage is not Stage.DONE:
        return "he is to stay" if rumour.kind is ClaimKind.EXIT else "the swap is off"
    if cause.person != rumour.person:
        return f"{cause.person_name} was appointed"
    joined = "lent to" if cause.is_loan else "signed for"
    did = {ClaimKind.STAY: "renewed with", ClaimKind.EXIT: "has left"}.get(cause.kind, joined)
    return f"{did} {cause.club_name}"


def _noted(note: str) -> str:
    return f" ({note})" if note else ""


def _doubt(rumour: Rumour) -> str:
    if rumour.may_be_misread:
        return "misread?"
    return "doubted" if rumour.stage is Stage.DONE and rumour.doubtful and not rumour.came_true else ""


def row(rumour: Rumour, standing: Standing) -> tuple[object, ...]:
    """A rumour as a line of a table with COLUMNS."""
    last = rumour.last_news
    return (
        rumour.id[:SHORT_ID],
        rumour.person_name,
        what(rumour),
        rumour.window,
        f"{rumour.stage or ''}{_noted(_doubt(rumour))}",
        standing.status.value,
        len(rumour.independent_origins),
        len(rumour.reports),
        last.published or f"{last.known_at:%Y-%m-%d}",
        ", ".join(item.value for item in last.new),
    )


def record(rumour: Rumour, standing: Standing) -> dict[str, Any]:
    """A rumour with where it stands, as JSON."""
    plain: dict[str, Any] = msgspec.to_builtins(rumour)
    plain["independent_origins"] = [node.name for node in rumour.independent_origins]
    plain["may_be_misread"] = rumour.may_be_misread
    plain["standing"] = msgspec.to_builtins(standing)
    if fee := plain["standing"]["fee"]:
        fee.update({end: round(fee[end]) for end in ("low", "middle", "high")})
    return plain


def when(report: Report) -> str:
    """When a report was published, no finer than it is known."""
    return str(report.published) if report.published else f"seen {report.known_at:%Y-%m-%d}"


def report_line(report: Report) -> str:
    """A report on one line: when, who, in which role, what it brought."""
    parts = [
        when(report),
        f"{report.outlet} ({report.role.value})",
        report.stage.value if report.stage else "",
        report.certainty.value,
        ", ".join(item.value for item in report.new),
        f"quotes {', '.join(report.voices)}" if report.voices else "",
    ]
    if report.echo_of:
        parts.append(f"copies an earlier text (likeness {report.echo_score:.2f})" + _unsure(report))
    return " · ".join(part for part in parts if part)


def _unsure(report: Report) -> str:
    return "" if report.order_certain else ", or is copied by it: the dates don't tell"


def path_tree(rumour: Rumour) -> list[str]:
    """Who rests on whom, with every report: origins at the left, what was never seen itself in brackets."""
    return list(_branches(rumour, rumour.reports, 0, ""))


def _branches(rumour: Rumour, reports: Sequence[Report], depth: int, indent: str) -> Iterator[str]:
    """The sources that stand at `depth` in the paths of some reports, each with its own reports and who follows it."""
    through: dict[str, list[Report]] = {}
    for report in reports:
        through.setdefault(report.path[depth], []).append(report)
    for place, theirs in enumerate(through.values(), 1):
        twig, below = ("└─", "   ") if place == len(through) else ("├─", "│  ")
        onward = [report for report in theirs if len(report.path) > depth + 1]
        first, *later = [report_line(r) for r in theirs if len(r.path) == depth + 1] or [_unseen(rumour, onward, depth)]
        yield f"{indent}{twig} {first}"
        yield from (f"{indent}{below}{line}" for line in later)
        yield from _branches(rumour, onward, depth + 1, indent + below)


def _unseen(rumour: Rumour, through: Sequence[Report], depth: int) -> str:
    """A source known from others. Only an origin has a day: who passes on may have done so for several of them."""
    name = through[0].path[depth]
    node = next((node for node in rumour.origins if node.name == name), None)
    day = f", {node.when}" if node and depth == 0 else ""
    house = next((one.name for one in rumour.origins if one.key == through[0].origin), None)
    same = f", one origin with {house}" if house and not node and depth == 0 else ""
    return f"[{name}{day}{same}, seen through {len(through)}]"


def lead_words(lead: Lead) -> str:
    """Who was first, and by how much."""
    known = _first_known(lead)
    return f"unknown, as {lead.forerunner} had heard of it sooner; then {known}" if lead.forerunner else known


def _first_known(lead: Lead) -> str:
    if not lead.first:
        return "no independent source is known"
    if lead.is_tie:
        return f"a tie: {', '.join(lead.first)}; the dates don't tell who was first"
    if lead.next is None:
        return f"{lead.first[0]}, so far alone"
    return f"{lead.first[0]}, {_between(lead.at_least, lead.at_most)} before {lead.next}"


def _between(least: int, most: int | None) -> str:
    """A lead that lies between two spans: "13 to 14 days", "up to 2 days"."""
    if most is None:
        return f"at least {_span(least)}"
    # A day ends a second before midnight: what lies between two of them is a whole number of days.
    one, other = _span(least), _span(most + 1 if (most + 1) % _DAY == 0 else most)
    if least < _MINUTE:
        return f"up to {other}"
    if one == other:
        return one
    return f"{one.split(' day')[0] if ' day' in one and ' day' in other else one} to {other}"


def _span(seconds: int) -> str:
    days, rest = divmod(seconds, _DAY)
    if days and (days > 1 or rest < _MINUTE):
        return counted(days, "day")
    hours, minutes = divmod(seconds // _MINUTE, 60)
    if hours and not minutes:
        return f"{hours} h"
    return f"{hours} h {minutes} min" if hours else f"{minutes} min"


def fee_words(fee: FusedFee) -> str:
    """A fused fee: "EUR 50.0m (40.0m to 60.0m, 3 origins)", or "GBP 43.0m, about EUR 50.0m (1 origin)"."""
    about = "about " if fee.about else ""
    span = f"{_millions(fee.low)} to {_millions(fee.high)}, " if fee.low != fee.high else ""
    said = f"{_sum(fee.said)}, " if fee.said.currency != "EUR" else ""
    return f"{said}{about}EUR {_millions(fee.middle)} ({span}{counted(fee.origins, 'origin')})"


def all_fees(rumour: Rumour, standing: Standing, rates: Rates) -> str:
    """The fused fee, and the sums that it leaves out for want of a rate; empty where no fee stands."""
    current = current_fees(rumour.fees)
    apart = dict.fromkeys(_sum(fee) for fee in current if not rates.to_euros(1, fee.currency, fee.day))
    words = [fee_words(standing.fee)] if standing.fee else []
    if apart:
        words.append(f"{', '.join(apart)} (no rate for euros)")
    return "; ".join(words)


def said_fee(fee: SaidFee) -> str:
    """A fee in the currency in which it was said."""
    notes = f"{fee.kind.value.replace('_', ' ')}, {fee.origin}, {fee.day}{', overtaken' if fee.overtaken else ''}"
    return f"{_sum(fee)} ({notes})"


def said_terms(said: SaidTerms) -> str:
    """What a report said of a loan, of the new contract and of a later sale."""
    words = (
        said.loan_until and f"loan until {said.loan_until}",
        said.length_years and counted(said.length_years, "year"),
        said.wage and f"wage {pay(said.wage)}",
        said.sell_on_percent and f"sell-on {said.sell_on_percent:g} %",
    )
    return f"{', '.join(one for one in words if isinstance(one, str))} ({said.origin}, {said.day})"


def _sum(fee: SaidFee) -> str:
    high = f" to {_millions(fee.high)}" if fee.high != fee.low else ""
    return f"{fee.currency} {_millions(fee.low)}{high}"


def _millions(amount: float) -> str:
    return f"{amount / 1e6:.1f}m" if amount >= 1e6 else f"{amount:,.0f}"


def rows(rumours: Iterable[Rumour], standings: Iterable[Standing]) -> Iterator[tuple[object, ...]]:
    """The lines of a table of rumours."""
    return (row(rumour, standing) for rumour, standing in zip(rumours, standings, strict=True))
