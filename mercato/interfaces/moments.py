"""Moments as people give them, on the command line and in an address."""

import re
from datetime import UTC, date, datetime, time

from mercato.errors import Misused
from mercato.model import years

_LOST_PLUS = re.compile(r"(?<=:\d\d)(\.\d+)? (?=\d\d:\d\d$)")
"""In an address the plus before a zone arrives as a space."""


def as_moment(text: str, *, start: bool = False) -> datetime:
    """A moment given as YYYY-MM-DD (the end of that day; its beginning with `start`) or with a time, UTC unless said.

    Raises Misused for what is no moment between 1990 and 2100.
    """
    found = _as_written(text, start=start)
    return found.astimezone(UTC) if found.tzinfo else found.replace(tzinfo=UTC)


def _as_written(text: str, *, start: bool) -> datetime:
    text = _LOST_PLUS.sub(r"\1+", text.strip())
    try:
        found = datetime.combine(date.fromisoformat(text), time.min if start else time.max, UTC)
    except ValueError:
        try:
            found = datetime.fromisoformat(text)
        except ValueError:
            raise Misused(f"{text[:40]!r} is no moment. Write it as 2025-06-09 or 2025-06-09T18:30.") from None
    if not years.FIRST_OF_THE_WEB <= found.year <= years.LAST:
        raise Misused(f"{text[:40]!r} is not between {years.FIRST_OF_THE_WEB} and {years.LAST}.")
    return found


def as_day(text: str) -> date:
    """A day, which programs may write as its midnight in any zone. Raises Misused, also for another time of day."""
    found = _as_written(text, start=True)
    if found.time() != time.min:
        raise Misused(f"{text[:40]!r} has a time of day, but this goes by whole days. Write it as {found.date()}.")
    return found.date()


def as_beginning(since: str, as_of: datetime | None) -> datetime:
    """The moment at which a span begins that ends `as_of`. Raises Misused, also where that is before it."""
    start = as_moment(since, start=True)
    if as_of is not None and start > as_of:
        raise Misused("`since` is later than `as_of`: nothing can lie between.")
    return start
