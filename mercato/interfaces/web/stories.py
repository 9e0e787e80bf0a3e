"""The pages of a rumour, a club and a person."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from itertools import chain
from typing import Annotated, Any

from fastapi import APIRouter, Query
from starlette.responses import Response

from mercato.errors import NotFound
from mercato.forecasting.kept import filed
from mercato.interfaces.api.answers import (
    club_is_named,
    document_of,
    is_behind,
    newest_claims,
    person_rumours,
    something_said,
    with_old_chances,
)
from mercato.interfaces.claims import contracts_asked
from mercato.interfaces.finding import clubs_fitting
from mercato.interfaces.web import drawing, plot, show
from mercato.interfaces.web.visit import MOST_ROWS, Asked, Part, Visit
from mercato.interfaces.wording.rumours import all_fees, lead_words, said_fee, said_terms
from mercato.model.reports import Report
from mercato.model.rumours import Rumour
from mercato.register.tables import LINE_UP
from mercato.rumours.book import RumourBook
from mercato.rumours.corrections import Corrections
from mercato.rumours.names import is_plain
lazy from mercato.rumours.club_view import club_view, earliest_open

_SOON = timedelta(days=365)
_STAFF = "staff"
_CHAINS = 6
_CLAIMS = 12
"""Claims of a person or a club on their page; the page of claims has them all."""

router = APIRouter()


@router.get("/rumour/{rumour_id}")
def rumour(visit: Asked, rumour_id: Part, report: Annotated[str, Query(max_length=64)] = "") -> Response:
    """One rumour: where it stands, how likely it is, timeline, path, conflicts, and the words it all rests on.

    Long ones show some reports at a time, from `report` on.
    """
    with visit.desk.book(visit.moment) as book:
        found = book.rumour(rumour_id)
        start = _place(found, report)
        shown = found.reports[start : start + show.MOST_REPORTS]
        here = {report.document_id for report in shown}

        def link(document_id: str) -> str:
            return f"#d-{document_id}" if document_id in here else show.at_report(found, document_id, visit.carried)

        standing = book.standing(found)
        nodes = show.path_nodes(found)
        history = visit.desk.kept.history_of(found, book.person_keys(found), visit.moment)
        return visit.page(
            "rumour.html", rumour=found, standing=standing, closed=found.closes < book.now.date(),
            lead=lead_words(found.lead), purchase=said_fee(found.purchase) if found.purchase else "",
            fee=all_fees(found, standing, book.rates), nodes=nodes,
            terms=[(said.claim, said_terms(said)) for said in found.terms],
            drawing=drawing.story(nodes, visit.carried, link), plot=plot.plot(found, history, book.now),
            forecast=history[-1] if history else None, chance=history[-1].of(found) if history else None,
            is_behind=bool(history) and found.id in with_old_chances(book, [(found, history[-1])]),
            evidence=_evidence(book, shown), documents=_documents_of_claims(found),
            link=link, earlier=found.reports[max(0, start - show.MOST_REPORTS) : start],
            later=found.reports[start + show.MOST_REPORTS :], rivals=book.rivals(found),
            in_exchange=book.in_exchange(found), asked_as=_asked_as(book, found),
            chains=[drawing.dominoes(c, visit.carried) for c in _its_chains(book, found)],
        )  # fmt: skip


def _asked_as(book: RumourBook, rumour: Rumour) -> str:
    """What stands for a rumour's person in an address: the id, else the name."""
    return rumour.person_name if is_plain(rumour.person, book.register) else rumour.person


def _its_chains(book: RumourBook, rumour: Rumour) -> list[Any]:
    """The chains that this rumour is an event of."""
    if not rumour.conditions:
        return []
    found = book.strands(rumour.person_name, window=rumour.window)
    return [c for c in found if any(event.rumour == rumour.id for event in c.events)][:_CHAINS]


def _documents_of_claims(rumour: Rumour) -> dict[str, str]:
    """The document that each claim stands in: from a figure to its words."""
    return {claim: report.document_id for report in rumour.reports for claim in report.claims}


def _place(rumour: Rumour, document_id: str) -> int:
    """Where in a rumour a report stands; at its beginning where none is asked for. Raises NotFound."""
    if not document_id:
        return 0
    for place, report in enumerate(rumour.reports):
        if report.document_id == document_id:
            return place
    raise NotFound(f"No report of this rumour is of the document {document_id!r}.")


def _evidence(book: RumourBook, reports: Sequence[Report]) -> list[dict[str, Any]]:
    """Each report with the paragraphs that its claims rest on."""
    view, found = book.view, []
    for report in reports:
        document = document_of(view, report.document_id).document
        claims = [view.claim_alone(claim_id).claim for claim_id in report.claims]
        found.append({"report": report, "passages": show.passages(document, claims), "claims": claims})
    return found


@router.get("/club/{name:path}")
def club(visit: Asked, name: Part, over: bool = False) -> Response:
    """A club's ins, outs and stays by position, its contracts, and the chains it takes part in."""
    with visit.desk.book(visit.moment) as book:
        view = club_view(book, name, open_only=not over)
        closed = view.is_empty and not over
        if closed:  # a page of what was is worth more than none
            over, view = True, club_view(book, name, open_only=False)
        key = book.club_key(name)
        claims = newest_claims(book, club=name, count=_CLAIMS)
        club_is_named(book, name, claims)
        sides = (("in", "In", view.ins), ("out", "Out", view.outs), ("stay", "Staying", view.stays))
        parts = [
            {
                "title": title, "lines": _by_position(visit, book, found[:MOST_ROWS]), "count": len(found),
                "more": "+" if part in view.cut else "",
            }
            for part, title, found in sides
        ]  # fmt: skip
        hanging = book.strands(name, not_before=None if over else earliest_open(book.now))
        contracts = sorted(view.contracts, key=lambda contract: contract.until)
        return visit.page(
            "club.html", club=book.names.club_name(key, name), key=name, parts_list=parts, view=view, over=over,
            closed=closed, fitting=clubs_fitting(book, name, (*view.ins, *view.outs, *view.stays)),
            claims=claims, most=MOST_ROWS, contracts=[(c, _ends_soon(c.until, book.now.date())) for c in contracts],
            chains=[drawing.dominoes(chain, visit.carried) for chain in hanging[:_CHAINS]],
        )  # fmt: skip


def _by_position(visit: Visit, book: RumourBook, found: Sequence[Rumour]) -> list[tuple[str, list[dict[str, Any]]]]:
    """Cards by the position of the person, from the goal forward; then those without one, and the staff."""
    groups: dict[str, list[dict[str, Any]]] = {}
    for card in visit.cards(book, found):
        groups.setdefault(_STAFF if card["rumour"].post else card["rumour"].position, []).append(card)
    places = {position: place for place, position in enumerate(LINE_UP)}
    return sorted(groups.items(), key=lambda group: (group[0] == _STAFF, places.get(group[0], len(places))))


def _ends_soon(until: str, day: date) -> bool:
    """Whether a contract that is said to end in a year, month or day ends within a year from a day."""
    return str(day)[: len(until)] <= until <= str(day + _SOON)[: len(until)]


@router.get("/person/{name:path}")
def person(visit: Asked, name: Part) -> Response:
    """All that is said of a person: the market now, and every window before."""
    with visit.desk.book(visit.moment) as book:
        named, found = person_rumours(book, name)
        claims = newest_claims(book, person=name, count=_CLAIMS)
        something_said(name, found, claims)
        people = [
            _one_person(visit, book, key, names, [r for r in found if r.person == key]) for key, names in named.items()
        ]
        many = any(len([r for r in found if r.person == key]) > MOST_ROWS for key in named)
        return visit.page(
            "person.html", asked=name, called=book.names.person_name(name, name), people=people[:MOST_ROWS],
            claims=claims, many=many, most=MOST_ROWS, contracts=contracts_asked(book, name, found),
        )  # fmt: skip


def _one_person(
    visit: Visit, book: RumourBook, key: str, names: Sequence[str], found: Sequence[Rumour]
) -> dict[str, Any]:
    windows = _by_window(visit, book, found)
    keys = list(dict.fromkeys(one for rumour in found for one in book.person_keys(rumour)))
    kept = (visit.desk.kept.latest_of(cards[0]["rumour"], keys, visit.moment) for cards in windows.values())
    latest_first = list(filter(None, kept))
    ahead = {rumour.window for rumour in found if rumour.closes >= book.now.date()}
    nearest = (one for one in reversed(latest_first) if one.chances and one.window in ahead)
    said = next(chain(nearest, latest_first), None)
    return {
        "key": key,
        "asked_as": _asked_as(book, found[0]),
        "name": found[0].person_name,
        "names": [name for name in names if name != found[0].person_name],
        "position": next((rumour.position for rumour in found if rumour.position), ""),
        "windows": windows,
        "forecast": said,
        "is_behind": said and is_behind(said, found, Corrections(book)),
        "pages": {club: r.id for r in found if said and r.window == said.window for club in (r.club, filed(r.club))},
    }


def _by_window(visit: Visit, book: RumourBook, found: Sequence[Rumour]) -> Mapping[str, list[dict[str, Any]]]:
    """Cards by window, the latest first."""
    windows: dict[str, list[dict[str, Any]]] = {}
    for card in visit.cards(book, sorted(found, key=lambda r: r.closes, reverse=True)[:MOST_ROWS]):
        windows.setdefault(card["rumour"].window, []).append(card)
    return windows
