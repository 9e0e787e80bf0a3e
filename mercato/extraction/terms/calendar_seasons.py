"""Where a season is a calendar year, as in Brazil, it ends and the next begins in Europe's winter."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from mercato.extraction.grammar.times import SEPTEMBER, Time
from mercato.model import Claim
from mercato.register import Register


class CalendarSeasons(NamedTuple):
    """The ids of a text's `clubs` whose seasons end in December, and whether that holds `of_all` that are known."""

    clubs: frozenset[str]
    of_all: bool

    def hold_for(self, claim: Claim) -> bool:
        """Whether the club that somebody would join or stay at has such seasons."""
        club = claim.to or claim.club
        return self.of_all or (club is not None and club.id in self.clubs)

    def window(self, time: Time, claim: Claim, day: date, is_aim: bool) -> str | None:
        """The window of a time ahead, where it is another than in Europe.

        Beside a European club only what a buyer plans "for" (`is_aim`) in the autumn goes by his own calendar.
        """
        is_planned = day.month >= SEPTEMBER and (self.of_all or (is_aim and self.hold_for(claim)))
        if time.means == "season_next" and (self.of_all or is_planned):
            return f"{day.year + (day.month > 1)}-winter"  # in January it is about to begin
        is_next_year = is_planned and time.is_year and time.date == str(day.year + 1)
        return f"{day.year + 1}-winter" if is_next_year or (self.of_all and time.means == "season_end") else None


def calendar_seasons(register: Register, named: Iterable[str]) -> CalendarSeasons:
    """Those of a text, by the keys of its clubs."""
    known = [register.clubs[key] for key in named if key in register.clubs]
    clubs = frozenset(club.id for club in known if club.country in register.calendar.by_calendar_year)
    return CalendarSeasons(clubs, 0 < len(clubs) == len(known))
