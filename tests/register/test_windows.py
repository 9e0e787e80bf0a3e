"""The transfer windows of the main leagues: which days are known, and which are still to be found."""

from datetime import date
from pathlib import Path

import pytest

from mercato.register import Register, WindowKind
from mercato.register.seasons import Calendar

OPEN = Path(__file__).with_name("open_windows.txt")
# From the summer of 2015 to that of 2026, as the windows follow each other.
WINDOWS = [f"{year}-{kind}" for year in range(2015, 2027) for kind in ("winter", "summer")][1:]


def open_cells(register: Register) -> list[str]:
    """What is not known, a line each: "MEX 2016-summer" has no day at all, "MEX 2019-winter opens" no first day."""
    known = {(window.country, f"{window.closes.year}-{window.kind}"): window for window in register.windows}
    cells = []
    for country in sorted({window.country for window in register.windows}):
        for name in WINDOWS:
            window = known.get((country, name))
            if window is None:
                cells.append(f"{country} {name}")
            elif window.opens is None:
                cells.append(f"{country} {name} opens")
    return cells


def test_the_days_that_are_not_known_are_listed(shipped: Register) -> None:
    """Found one? Enter it in windows.csv with its source, and take its line out of open_windows.txt."""
    listed = OPEN.read_text(encoding="utf-8").splitlines()
    found = open_cells(shipped)
    assert sorted(set(listed) - set(found)) == [], "known by now: take these lines out"
    assert sorted(set(found) - set(listed)) == [], "known before: these days have gone from windows.csv"


@pytest.mark.parametrize(
    ("country", "year", "kind", "opens", "closes"),
    [
        ("KSA", 2022, "winter", "2022-01-02", "2022-01-30"),
        ("USA", 2015, "summer", "2015-07-08", "2015-08-06"),
        ("BRA", 2021, "winter", "2021-03-01", "2021-05-23"),
    ],
)
def test_a_window_has_its_days_and_its_source(
    shipped: Register, country: str, year: int, kind: str, opens: str, closes: str
) -> None:
    (window,) = (w for w in shipped.windows if (w.country, w.closes.year, w.kind) == (country, year, WindowKind(kind)))
    assert (str(window.opens), str(window.closes)) == (opens, closes)
    assert all(source.startswith("http") for source in window.sources)
    assert window.sources


@pytest.mark.parametrize("entered", ["", "ENG", "BRA"])
def test_a_missing_window_keeps_to_its_countrys_habit(shipped: Register, entered: str) -> None:
    calendar = Calendar(w for w in shipped.windows if w.closes.year < 2023 or w.id == f"{entered} 2023-winter")
    late, usual = (calendar.window("2023-winter", country) for country in ("USA", "ITA"))
    assert (late.opens.month, late.certain) == (2, False)
    assert date(2023, 4, 15) < late.closes < date(2023, 5, 15)
    assert date(2023, 1, 20) < usual.closes < date(2023, 2, 5)


def test_two_countries_that_change_their_habit_do_not_take_the_others_along(shipped: Register) -> None:
    calendar = Calendar(w for w in shipped.windows if w.name != "2026-summer" or w.country in ("ENG", "BRA", "USA"))
    assert date(2026, 8, 30) <= calendar.window("2026-summer", "ESP").closes <= date(2026, 9, 2)


def test_an_assumed_window_closes_no_earlier_than_usual_and_keeps_no_score_waiting(shipped: Register) -> None:
    calendar = Calendar(w for w in shipped.windows if w.closes.year < 2026)
    assert calendar.window("2026-summer", "ARG").closes >= date(2026, 9, 1)
    assert calendar.last_close("2026-winter") < date(2026, 2, 10)
