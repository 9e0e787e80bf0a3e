"""Transfer windows of rumours and forecasts: a name ("2021-summer"), its days in each country, what is left of it."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import lru_cache
from statistics import median_high, median_low

from mercato.errors import Misused
from mercato.register.records import Window, WindowKind

REFERENCE = "ENG"
"""Whose calendar is meant where no country is named: most of the big leagues keep close to it."""

_NAME = re.compile(r"[12][0-9]{3}-(?:winter|summer)")
_USUAL = {WindowKind.SUMMER: ((6, 10), (9, 1)), WindowKind.WINTER: ((1, 1), (2, 1))}
_YEARS = 3  # outvote one odd year, and follow a change of habit; see benchmarks/bench_calendar.py


@dataclass(frozen=True, slots=True)
class SeasonWindow:
    """One window of one country. `name` is the year and the kind; both days belong to it."""

    name: str
    opens: date
    closes: date
    certain: bool = True
    """Whether the register has its last day."""

    @property
    def kind(self) -> WindowKind:
        """Summer or winter."""
        return WindowKind(self.name.split("-")[1])

    def days_left(self, day: date) -> int:
        """Days from `day` to the close; 0 on the last day, negative when it is over."""
        return (self.closes - day).days

    def is_open(self, day: date) -> bool:
        """Whether players can be registered on `day`."""
        return self.opens <= day <= self.closes


def window_name(season: str, kind: str) -> str:
    """`window_name("2021/22", "winter")` is "2022-winter": the year in which the window lies."""
    year = int(season[:4])
    return f"{year + (kind == 'winter')}-{kind}"


def season_windows(season: str) -> tuple[str, str]:
    """The two windows of a season, the summer's first."""
    return window_name(season, "summer"), window_name(season, "winter")


def is_name(text: str | None) -> bool:
    """Whether a text is the name of a window."""
    return bool(text and _NAME.fullmatch(text))


def check_name(name: str) -> str:
    """The name of a window as it is, or Misused where it is none."""
    if not is_name(name):
        raise Misused(f"{name[:40]!r} is no window. Write it as 2025-summer or 2026-winter.")
    return name


@lru_cache(maxsize=1_000)
def order(name: str) -> int:
    """A number by which windows stand in the order of time, consecutive ones one apart."""
    return int(check_name(name)[:4]) * 2 + name.endswith(WindowKind.SUMMER)


def around(name: str) -> tuple[str, str, str]:
    """A window between the one before and the one after it."""
    year = order(name) // 2
    if name.endswith(WindowKind.SUMMER):
        return f"{year}-winter", name, f"{year + 1}-winter"
    return f"{year - 1}-summer", name, f"{year}-summer"


class Calendar:
    """The windows of all countries, as the register has them.

    One that is missing closes as long after the other countries' as the country's own did in the nearest years.
    """

    def __init__(self, windows: Iterable[Window]) -> None:
        self._known: dict[str, dict[str, SeasonWindow]] = {}
        self.by_calendar_year: set[str] = set()
        """The countries that have had seasons within one year: "2025", not "2025/26"."""
        for window in sorted(windows, key=lambda window: window.country != REFERENCE):
            if "/" not in window.season:
                self.by_calendar_year.add(window.country)
            name = window.name
            opens = window.opens or min(self._common(name).opens, window.closes)
            self._known.setdefault(name, {})[window.country] = SeasonWindow(name, opens, window.closes)
        # Documents of one day ask again and again.
        self.window = lru_cache(maxsize=16_384)(self._window)
        self.current = lru_cache(maxsize=16_384)(self._current)

    def _window(self, name: str, country: str = REFERENCE) -> SeasonWindow:
        """The window of that name in a country."""
        known = self._known.get(name, {})
        if country in known:
            return known[country]
        common = self._common(name)
        if not (own := self._nearest(name, country)):
            return common
        # The few that are entered for a window may all be late ones, or have changed their habit.
        ends = [window.closes - self._lag(self._nearest(name, other)) for other, window in known.items()]
        # Never earlier: a deal behind the assumed day would be filed half a year off.
        closes = median_low([common.closes, *ends]) + max(self._lag(own), timedelta())
        opens = common.opens + median_high(window.opens - self._common(window.name).opens for window in own)
        return SeasonWindow(name, min(opens, closes), closes, certain=False)

    def _common(self, name: str) -> SeasonWindow:
        """It opens with England's and closes when most others of its name do, else on the usual days."""
        known = self._known.get(name)
        if not known:
            return _usual(name)
        opens = (known.get(REFERENCE) or _usual(name)).opens
        return SeasonWindow(name, opens, median_high(window.closes for window in known.values()), certain=False)

    def _nearest(self, name: str, country: str) -> list[SeasonWindow]:
        """A country's windows of the same kind in the nearest other years."""
        others = (one for one, known in self._known.items() if country in known and one != name and one[4:] == name[4:])
        nearest = sorted(others, key=lambda one: (abs(int(one[:4]) - int(name[:4])), one))[:_YEARS]
        return [self._known[one][country] for one in nearest]

    def _lag(self, windows: Iterable[SeasonWindow]) -> timedelta:
        """How long after the common ones some windows have mostly closed."""
        return median_high([window.closes - self._common(window.name).closes for window in windows] or [timedelta()])

    def _current(self, day: date, country: str = REFERENCE) -> SeasonWindow:
        """The window that is open on `day`, else the next to open."""
        names = (f"{year:04}-{kind}" for year in (day.year, day.year + 1) for kind in ("winter", "summer"))
        return next(window for name in names if (window := self.window(name, country)).closes >= day)

    def reach(self, name: str) -> tuple[date, date]:
        """The days between which moves are made for a window: from the close of the one before to the next one."""
        year, is_summer = int(name[:4]), name.endswith(WindowKind.SUMMER)
        other = WindowKind.WINTER if is_summer else WindowKind.SUMMER
        before, after = (self.window(f"{one:04}-{other}") for one in (year - 1 + is_summer, year + is_summer))
        return before.closes + timedelta(days=1), after.opens - timedelta(days=1)

    def last_close(self, name: str) -> date:
        """The day on which the last known country closes that window."""
        return max(window.closes for window in (self.window(name), *self._known.get(name, {}).values()))


def _usual(name: str) -> SeasonWindow:
    """The window as it usually lies, for years that nobody has entered."""
    year = int(name[:4])
    (month, first), (last_month, last) = _USUAL[WindowKind(name.split("-")[1])]
    return SeasonWindow(name, date(year, month, first), date(year, last_month, last), certain=False)


def days(first: date, last: date) -> Iterable[date]:
    """Every day from the first to the last, both included."""
    return (first + timedelta(days=n) for n in range((last - first).days + 1))
