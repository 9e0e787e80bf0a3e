"""Lists of what was kept, page by page: cards of Today with chances, forecasts, records, closed forecasts."""

from datetime import datetime
from typing import Annotated, Any

import msgspec
from fastapi import APIRouter, Query, Response

from mercato.errors import NotFound
from mercato.forecasting.kept import RECORDS, SCORES, KeptForecast
from mercato.interfaces.api.answers import (
    closed_page,
    kept_forecasts_of,
    last_chances,
    records_of_source,
    rumour_filter,
    rumour_place,
    rumour_record,
)
from mercato.interfaces.api.envelope import Answer, answer, paged
from mercato.interfaces.api.reading import AsOf, AtDesk, Cursor, Day, Limit, Name
from mercato.interfaces.api.shapes import ForecastRecord, TodayRecord
from mercato.interfaces.desk import Desk
from mercato.interfaces.moments import as_moment
from mercato.model.rumours import Rumour

router = APIRouter()

_HOW = {RECORDS: "mercato records", SCORES: "mercato score"}


def _whole(desk: Desk, name: str, moment: datetime | None) -> tuple[datetime, Any]:
    """What was last kept whole. Raises NotFound, saying how it is made."""
    kept = desk.kept.whole(name, moment)
    if kept is None:
        raise NotFound(f"No {name} had been kept by then. `{_HOW[name]}` makes and keeps them.")
    return kept


def _chance(said: KeptForecast, of: object, is_behind: bool) -> dict[str, Any]:
    chance = msgspec.to_builtins(of)
    return {"moment": said.moment.isoformat(), "model": said.model, "chance": chance, "before_latest_news": is_behind}


@router.get("/today", response_model=Answer[list[TodayRecord]], tags=["rumours"])
def today(desk: AtDesk, as_of: AsOf, since: Day = None, limit: Limit = 50, cursor: Cursor = None) -> Response:
    """The cards of Today: rumours with news since a moment, the latest first, each with the chance last said of it.

    A chance is `before_latest_news` where the rumour or a rival has had news, or was corrected, since.
    """
    start = as_moment(since, start=True) if since else None

    def found(count: int) -> list[Rumour]:
        return book.rumours(rumour_filter(kinds=[], stages=[], statuses=[], limit=count, changed_since=start))

    with desk.book(as_of) as book:
        page, following = paged(found, rumour_place, limit, cursor)
        chances = {id_: _chance(**chance) for id_, chance in last_chances(desk, book, page).items()}
        cards = [{"rumour": rumour_record(book, rumour), "chance": chances.get(rumour.id)} for rumour in page]
    return answer(cards, following)


@router.get("/forecasts", response_model=Answer[list[ForecastRecord]], tags=["forecasts"])
def forecasts(
    desk: AtDesk,
    as_of: AsOf,
    person: Name | None = None,
    window: Name | None = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> Response:
    """Forecasts as they were kept, the latest moment first. `person` is an id or whole words of a name."""
    page, following = paged(
        lambda count: kept_forecasts_of(desk, person, window, as_of, count), lambda row: row[0], limit, cursor
    )
    return answer([{"id": id_, **msgspec.to_builtins(said)} for id_, said in page], following)


@router.get("/records", response_model=Answer[list[dict[str, Any]]], tags=["sources"])
def records(
    desk: AtDesk,
    as_of: AsOf,
    source: Annotated[
        str | None, Query(min_length=1, max_length=200, description="Any of its names, or its domain.")
    ] = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> Response:
    """How often what sources told came true, as last worked out; those that told most first, and no ranking."""
    _, every = _whole(desk, RECORDS, as_of)
    found = records_of_source(desk.publishers, every, source) if source else every
    page, following = paged(lambda count: found[:count], lambda row: str(row["source"]), limit, cursor)
    return answer(page, following)


@router.get("/scores/closed", response_model=Answer[list[dict[str, Any]]], tags=["forecasts"])
def closed(desk: AtDesk, as_of: AsOf, limit: Limit = 50, cursor: Cursor = None) -> Response:
    """The closed forecasts by themselves, the latest first: what was said, and what happened."""
    found = _whole(desk, SCORES, as_of)[1]["closed"]
    return answer(*closed_page(found, limit, cursor))
