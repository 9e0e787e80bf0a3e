"""The page of claims: what texts say, term by term in English, beside their own words."""

from dataclasses import asdict, dataclass
from datetime import date
from typing import Annotated
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, Query
from starlette.responses import Response

from mercato.interfaces.api.answers import claim_record, claims_page
from mercato.interfaces.claims import checked
from mercato.interfaces.moments import as_day
from mercato.interfaces.web.visit import Asked, members, shown_filters
from mercato.ledger import ClaimFilter
from mercato.model import ClaimKind, Stage

_CLAIMS = 40

router = APIRouter()
_Name = Annotated[str, Query(max_length=200)]
_Word = Annotated[str, Query(max_length=40)]


@dataclass(frozen=True, slots=True)
class Wanted:
    """The filters, as they stand in the address; an empty one does not narrow."""

    person: _Name = ""
    club: _Name = ""
    outlet: _Name = ""
    language: _Word = ""
    kind: _Word = ""
    stage: _Word = ""
    since: _Word = ""
    until: _Word = ""

    @property
    def set(self) -> dict[str, str]:
        """Those that narrow."""
        return {name: value.strip() for name, value in asdict(self).items() if value.strip()}

    def asked(self) -> ClaimFilter:
        """As a filter of claims. Raises Misused for a value that is none."""
        said = self.set
        return checked(ClaimFilter(
            said.get("person"), said.get("club"), said.get("outlet"), tuple(members(Stage, said.get("stage"))),
            tuple(members(ClaimKind, said.get("kind"))), _day(said.get("since")), _day(said.get("until")),
            language=said.get("language"),
        ))  # fmt: skip


def _day(text: str | None) -> date | None:
    return as_day(text) if text else None


@router.get("/claims")
def claims(visit: Asked, wanted: Annotated[Wanted, Depends(Wanted)], cursor: str | None = None) -> Response:
    """Claims, the newest publication first."""
    asked = wanted.asked()
    with visit.desk.book(visit.moment) as book:
        found, following = claims_page(book, asked, visit.desk.publishers, _CLAIMS, cursor)
        chosen = shown_filters(book, wanted.set)
    carried = wanted.set | visit.carried
    return visit.page(
        "claims.html", claims=[claim_record(stored) for stored in found], filters=asdict(wanted), chosen=chosen,
        without={
            name: f"/claims?{urlencode({key: value for key, value in carried.items() if key != name})}"
            for name in wanted.set
        },
        kinds=list(ClaimKind), stages=list(Stage),
        more=f"/claims?{urlencode(carried | {'cursor': following})}" if following else None,
    )  # fmt: skip
