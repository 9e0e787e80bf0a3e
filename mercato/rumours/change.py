"""What has happened to a rumour, as `changes`, feeds and alerts tell it."""

from dataclasses import dataclass
from datetime import datetime

from mercato.model.reports import Report
from mercato.model.rumours import Rumour


@dataclass(frozen=True, slots=True)
class Change:
    """A report that brought something new, or was edited away at `retracted_at`, and its rumour.

    With a `cause` the report is one of that other rumour, and has ended this one.
    With `listed_at` a list of completed moves has ended it (the rumour's `outcome`), and the report is its last news.
    With `back_at` the report had been edited away, and its article has told it again since then.
    """

    rumour: Rumour
    report: Report
    retracted_at: datetime | None = None
    cause: Rumour | None = None
    listed_at: datetime | None = None
    back_at: datetime | None = None

    @property
    def at(self) -> datetime:
        """When it became known."""
        return self.edited_at or self.listed_at or self.report.known_at

    @property
    def edited_at(self) -> datetime | None:
        """When an edit took the report away or brought it back."""
        return self.retracted_at or self.back_at

    @property
    def arrival(self) -> tuple[datetime, datetime]:
        """Sorts changes as their reports, edits or lists came in."""
        return (self.at, self.at) if self.edited_at or self.listed_at else self.report.arrival

    @property
    def called_off_by(self) -> str | None:
        """The id of the rumour that has ended this one."""
        return self.cause.id if self.cause else None
