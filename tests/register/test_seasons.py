"""Which window a day belongs to, country by country, also where only its last day is known."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from mercato.errors import Misused
from mercato.register import Window, WindowKind, load_register
from mercato.register.seasons import Calendar, check_name, order

ENGLAND = Window("ENG", "2021/22", WindowKind.SUMMER, date(2021, 6, 9), date(2021, 8, 31))


def test_a_window_whose_opening_is_not_known_opens_with_englands() -> None:
    turkey = Window("TUR", "2021/22", WindowKind.SUMMER, None, date(2021, 9, 8))
    found = Calendar([turkey, ENGLAND]).window("2021-summer", "TUR")
    assert (found.opens, found.closes) == (date(2021, 6, 9), date(2021, 9, 8))


def test_a_season_of_one_calendar_year_is_that_years_window() -> None:
    brazil = Window("BRA", "2019", WindowKind.WINTER, None, date(2019, 4, 3))
    found = Calendar([brazil, ENGLAND]).window("2019-winter", "BRA")
    assert found.closes == date(2019, 4, 3)
    assert found.opens < found.closes


def test_the_big_leagues_have_every_closing_day_from_2016_to_2025() -> None:
    known = {(w.country, w.closes.year, w.kind) for w in load_register(user=False).windows}
    missing = [
        (country, year, kind)
        for country in ("ENG", "ITA", "GER", "FRA", "ESP")
        for year in range(2016, 2026)
        for kind in WindowKind
        if (country, year, kind) not in known
    ]
    assert not missing


@pytest.mark.parametrize(
    ("country", "day", "name"),
    [
        ("ENG", date(2020, 10, 5), "2020-summer"),
        ("ENG", date(2020, 10, 6), "2021-winter"),
        ("ENG", date(2021, 2, 1), "2021-winter"),
        ("ENG", date(2021, 2, 2), "2021-summer"),
        ("", date(2020, 9, 30), "2020-summer"),
        ("", date(2090, 9, 30), "2091-winter"),
    ],
)
def test_a_day_belongs_to_the_open_window_or_the_next(country: str, day: date, name: str) -> None:
    assert Calendar(load_register(user=False).windows).current(day, country).name == name


def test_a_country_without_dates_closes_at_about_the_time_of_most() -> None:
    early = Window("ENG", "2018/19", WindowKind.SUMMER, date(2018, 5, 17), date(2018, 8, 9))
    others = [Window(code, "2018/19", WindowKind.SUMMER, None, date(2018, 8, 31)) for code in ("ESP", "GER")]
    found = Calendar([early, *others]).window("2018-summer", "NOR")
    assert (found.closes, found.certain) == (date(2018, 8, 31), False)


@given(st.dates(date(2000, 1, 1), date(2090, 1, 1)))
def test_windows_go_on_in_order(day: date) -> None:
    calendar = Calendar(())
    assert calendar.current(day).closes >= day
    assert order(calendar.current(day).name) <= order(calendar.current(date.fromordinal(day.toordinal() + 1)).name)


@pytest.mark.parametrize("name", ["0000-summer", "2025-spring", "2025", "2025-summer\n"])
def test_what_names_no_window_is_refused(name: str) -> None:
    with pytest.raises(Misused, match="2025-summer or 2026-winter"):
        check_name(name)
