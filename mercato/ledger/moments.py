"""Moments as the ledger writes them: UTC text of fixed width, so that the order of the text is the order of time."""

from datetime import UTC, datetime


def stamp(moment: datetime) -> str:
    """The moment in UTC to the microsecond: "2025-06-09T12:30:00.000000Z". A moment without a zone counts as UTC."""
    aware = moment if moment.tzinfo else moment.replace(tzinfo=UTC)
    return aware.astimezone(UTC).replace(tzinfo=None).isoformat(timespec="microseconds") + "Z"


def unstamp(text: str) -> datetime:
    """The moment that `stamp` wrote."""
    return datetime.fromisoformat(text)
