"""Times told without a figure: what "next summer", "in January" or "three years ago" mean on the day of publication.

Windows are labelled "2025-summer" and "2025-winter", by the year in which a summer opens or a winter closes. European
seasons end in June, and a text that speaks of "the summer" in September or later means the next one.
"""

from dataclasses import dataclass
from datetime import date

from mercato.extraction.grammar.items import Figure, Item, ItemKind

SEASON_ENDS = 6  # June
SEPTEMBER = 9
WINDOW_MONTHS = {1: "winter", 6: "summer", 7: "summer", 8: "summer"}
_BETWEEN_WINDOWS = (2, 3, 4, 5, 9, 10, 11)
_OPENING = (1, 6, 7)  # a window opens somewhere: "the next" may be this one or the one behind it
_NEXT_WINDOW = 6  # months; a shorter wait names no other window than the one ahead
_PAST = frozenset(
    {
        "summer_last",
        "winter_last",
        "season_last",
        "year_last",
        "month_last",
        "ago",
        "window_last",
        "deadline",
        "winter_closed",
    }
)
PARTS = ("start_of", "middle_of", "end_of")
"""Of phrases around a year or a season in figures."""
MEANINGS = (
    "summer_this", "summer_coming", "summer_next", "summer_last", "winter_coming", "winter_next", "winter_last",
    "season_end", "season_next", "season_next_end", "season_last", "season_this", "year_last", "month_last",
    "month_next", "ago", "hence", "summer_ahead", "window_last", "deadline", "year_next", "winter_closed",
    "winter_ahead", "window_next", *PARTS,
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class Time:
    """A time in a text: its characters, the window or the date it stands for, and whether it lies behind."""

    start: int
    end: int
    window: str | None = None
    date: str | None = None
    past: bool = False
    until: str | None = None
    """The end of what has a beginning and an end: of a season, its second year."""
    two_sided: bool = False
    """Whether only the verb tells if it is the last or the next of its kind: "in January"."""
    if_free: bool = False
    """Whether it names a window only for who goes for nothing, as contracts end in the summer: "next year"."""
    if_over: bool = False
    """Whether it dates nothing that still goes on, as it is mostly told as background: "on deadline day"."""
    if_arriving: bool = False
    """Whether it dates nothing but his coming, as its word means both "from" and "since": "da luglio"."""
    means: str = ""
    """Of a phrase that names a window, which of MEANINGS it has."""

    @property
    def is_year(self) -> bool:
        """Whether it is told by its year alone."""
        return self.until is None and len(self.date or "") == len("YYYY")

    @property
    def value(self) -> str | None:
        """The window or else the date."""
        return self.window or self.date


def meant(means: str, day: date | None, start: int, end: int, length: Figure | None = None) -> Time | None:
    """The time that a phrase stands for on `day`, None where that can't be said."""
    if day is None:
        return None
    past = means in _PAST
    window = window_meant(means, day)
    if window is not None:
        two_sided, if_over = means in ("summer_coming", "winter_coming"), means in ("window_last", "deadline")
        return Time(start, end, window, past=past, two_sided=two_sided, if_over=if_over, means=means)
    match means:
        case "season_last" | "season_this":
            # In June the season that has just ended is the last one already.
            closing = day.year - (day.month < SEASON_ENDS) if past else day.year + (day.month > SEASON_ENDS)
            return Time(start, end, date=f"{closing - 1}-summer", past=past, until=str(closing))
        case "year_last":
            return Time(start, end, date=str(day.year - 1), past=past)
        case "year_next":
            return Time(start, end, f"{day.year + 1}-summer", if_free=True)
        case "month_last":
            return Time(start, end, date=_month(day, -1), past=past)
        case "month_next":
            return Time(start, end, date=_month(day, 1))
        case "hence":
            return _hence(day, start, end, length)
        case "ago":
            return _ago(day, start, end, length)
        case _:
            return None


def window_meant(means: str, day: date) -> str | None:
    """The window of a phrase that names one."""
    this = day.year
    late = day.month > 8
    match means:
        case "summer_this":
            return f"{this}-summer"
        case "summer_coming":
            return f"{this + late}-summer"
        case "summer_ahead":  # "l'été prochain": the first that has not begun
            return f"{this + (day.month >= SEASON_ENDS)}-summer"
        case "summer_next":
            return f"{this + 1}-summer"
        case "summer_last":
            return f"{this - (day.month <= 8)}-summer"
        case "winter_coming":
            return f"{this + (day.month > 1)}-winter"
        case "winter_ahead" if not 1 < day.month < SEASON_ENDS:  # "for the second half of the season", unless that runs
            return f"{this + (day.month > 1)}-winter"
        case "window_next" if day.month not in _OPENING:
            return f"{this}-summer" if day.month < SEASON_ENDS else f"{this + 1}-winter"
        case "winter_next":
            return f"{this + 1}-winter"
        case "winter_last":
            return f"{this - (day.month <= 2)}-winter"
        case "deadline" if day.month not in _BETWEEN_WINDOWS:  # else it may be the one to come
            return None
        case "window_last" | "deadline":
            return f"{this}-winter" if 1 < day.month <= 8 else f"{this - (not late)}-summer"
        case "winter_closed":  # "the last winter window" is over in February, "last winter" is not
            return f"{this - (day.month == 1)}-winter"
        case "season_end":
            return f"{this + (day.month > SEASON_ENDS)}-summer"
        case "season_next":
            return f"{this + late}-summer"
        case "season_next_end":
            return f"{this + 1 + (day.month > SEASON_ENDS)}-summer"
        case _:
            return None


def closing_year(season: str) -> str:
    """The year in which a season ends: "2026" of "2025/26"."""
    return season[:2] + season[-2:]


def part_of(means: str, written: str, day: date | None, start: int, end: int) -> Time | None:
    """The window of "early 2026", "mid-2026" or "the end of 2025/26". None of any other date: "early June"."""
    if means == "end_of" and "/" in written:
        year = closing_year(written)
    elif means != "end_of" and written.isdigit():
        year = written
    else:
        return None
    season, last_month = ("winter", "02") if means == "start_of" else ("summer", "08")
    return Time(start, end, f"{year}-{season}", past=_is_past(f"{year}-{last_month}", day))


def window_before(time: Time, day: date) -> str | None:
    """The window of a `two_sided` time that is known to lie behind; None where it may be the open one, or none."""
    if time.window is None:
        return None
    year, _, season = time.window.partition("-")
    return None if not time.date and WINDOW_MONTHS.get(day.month) == season else f"{int(year) - 1}-{season}"


def _month(day: date, step: int) -> str:
    count = day.year * 12 + day.month - 1 + step
    return f"{count // 12}-{count % 12 + 1:02d}"


def _hence(day: date, start: int, end: int, length: Figure | None) -> Time | None:
    """ "in two years' time" is said roundly: the summer of that year, unless it falls on the turn of a year."""
    if length is None or length.number is None:
        return None
    months = round(length.number * (1 if length.word == "month" else 12))
    if months < _NEXT_WINDOW:
        return None
    year, month = map(int, _month(day, months).split("-"))
    return Time(start, end, f"{year + (month == 12)}-winter" if month in (12, 1) else f"{year}-summer")


def _ago(day: date, start: int, end: int, length: Figure | None) -> Time | None:
    """ "three years ago" is a year, "two months ago" a month."""
    if length is None or length.number is None:
        return None
    if length.word == "month":
        return Time(start, end, date=_month(day, -round(length.number)), past=True)
    return Time(start, end, date=str(day.year - round(length.number)), past=True)


def figure_in(items: list[Item], start: int, end: int, kind: ItemKind) -> Figure | None:
    """The figure of that kind within the characters."""
    for item in items:
        if item.kind is kind and start <= item.start < end and isinstance(item.value, Figure):
            return item.value
    return None


def dated(figure: Figure, day: date | None, behind: bool = False) -> Time | None:
    """The time of a date in figures; one without a year is the last (`behind`) or the next of its kind."""
    written = figure.date
    if written is None:
        return None
    if "/" in written:
        first = written.partition("/")[0]
        return Time(figure.start, figure.end, date=first, past=_is_past(first, day), until=closing_year(written))
    if written.startswith("XXXX"):
        if day is None:
            return None
        month = int(written[5:7])
        year = day.year - (month > day.month) if behind else day.year + (month < day.month)
        written = f"{year}{written[4:]}"
    value = written[:7]
    window = None
    if len(value) == 7 and len(written) == 7 and int(value[5:]) in WINDOW_MONTHS:
        window = f"{value[:4]}-{WINDOW_MONTHS[int(value[5:])]}"
    ahead = day is not None and value > day.isoformat()[: len(value)]  # "has signed until 2029"
    past = _is_past(value, day) or (behind and not ahead)
    return Time(figure.start, figure.end, window, value, past=past, two_sided=ahead and written != figure.date)


def _is_past(value: str, day: date | None) -> bool:
    if day is None:
        return False
    today = day.isoformat()
    return value < today[: len(value)]
