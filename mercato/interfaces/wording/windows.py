"""What is said where the register lacks the days of a transfer window."""

from collections.abc import Iterable
from datetime import date
from typing import TYPE_CHECKING

from mercato.register.seasons import REFERENCE, SeasonWindow, order

if TYPE_CHECKING:
    from mercato.model.rumours import Rumour
    from mercato.register import Register

HOW_TO_ADD = "`mercato register import FILE.csv` adds windows; its columns are country, season, kind, opens, closes."


def assumed(register: Register, names: Iterable[str], countries: Iterable[str] = ()) -> str:
    """Which of some windows no country has days for, and what is taken for some countries; else empty."""
    unknown = set(names) - {window.name for window in register.windows}
    codes = sorted(set(countries)) or [REFERENCE]
    days = ", ".join(f"{name} ({_days(register, name, codes)})" for name in sorted(unknown, key=order))
    return days and f"The register lacks the days, so each country's usual ones are assumed for {days}. {HOW_TO_ADD}"


def _days(register: Register, name: str, countries: Iterable[str]) -> str:
    """A window's days in some countries; those with the same stand together."""
    alike: dict[SeasonWindow, list[str]] = {}
    for code in countries:
        alike.setdefault(register.calendar.window(name, code), []).append(code)
    return "; ".join(f"{', '.join(codes)}: {window.opens} to {window.closes}" for window, codes in alike.items())


def assumed_close(rumour: Rumour) -> str:
    """That a rumour's deadline is a guess; empty where it is none, or no longer matters."""
    if rumour.closes_certain or rumour.post or rumour.came_true or rumour.elsewhere:
        return ""
    return f"The last day is assumed: the register has no {rumour.window} for this club's country. {HOW_TO_ADD}"


def left_out(register: Register, countries: Iterable[str], day: date) -> str:
    """That a list of the windows of some countries, or of all, lacks the current or next; else empty."""
    windows = {code: register.calendar.current(day, code) for code in map(str.upper, countries)}
    lacking = [f"{window.name} of {code}" for code, window in windows.items() if not window.certain]
    if not windows and assumed(register, [name := register.calendar.current(day).name]):
        lacking = [name]
    return f"Left out, as the register lacks the days: {', '.join(lacking)}. {HOW_TO_ADD}" if lacking else ""
