"""Windows of the user's own: imported, corrected, taken out, refused."""

from datetime import date

import pytest

from mercato.errors import SourceUnusable
from mercato.register import load_register
from mercato.register.imports import import_file

HEAD = "country,season,kind,opens,closes"


def test_windows_are_added_take_the_place_of_shipped_ones_and_go_again(store, place, write) -> None:
    rows = ("England,2039/40,Winter,,03.02.2040", "ITA,2025/26,winter,2026-01-02,2026-02-05")
    report = import_file(write("w.csv", HEAD, *rows, rows[0]), store)
    assert (report.added, report.merged, len(report.unreadable)) == (1, 1, 1)
    register, shipped = load_register(path=place), load_register(user=False)
    assert register.calendar.window("2040-winter").closes == date(2040, 2, 3)
    assert register.calendar.window("2026-winter", "ITA").closes == date(2026, 2, 5)
    assert len(register.windows) == len(shipped.windows) + 1
    import_file(write("w.csv", HEAD), store)
    assert load_register(path=place).windows == shipped.windows


@pytest.mark.parametrize(
    ("row", "why"),
    [
        ("Atlantis,2039/40,winter,,2040-02-03", "no country"),
        ("ENG,2040,winter,,2040-02-03", "its season is 2039/40"),
        ("ENG,2039/40,winter,,2039-02-03", "its season is 2038/39"),
        ("BRA,2040,summer,,2040-03-03", "northern calendar"),
        ("ENG,2039/40,january,,2040-02-03", "kind"),
        ("ENG,2039/40,winter,2040-01-01,", "YYYY-MM-DD"),
        ("ENG,2039/40,winter,2040-03-01,2040-02-03", "before it opens"),
    ],
)
def test_a_slip_is_refused(store, write, row: str, why: str) -> None:
    with pytest.raises(SourceUnusable, match=why):
        import_file(write("w.csv", HEAD, row), store)


def test_every_shipped_window_would_be_taken(store, write) -> None:
    rows = (f"{w.country},{w.season},{w.kind},{w.opens or ''},{w.closes}" for w in load_register(user=False).windows)
    assert import_file(write("w.csv", HEAD, *rows), store).unreadable == ()


@pytest.mark.parametrize("season", ["2039-40", "2039/2040", "2039–2040"])
def test_a_season_may_be_written_otherwise(store, place, write, season: str) -> None:
    import_file(write("w.csv", HEAD, f"ENG,{season},winter,,2040-02-03"), store)
    assert [one.season for one in load_register(path=place).windows if not one.shipped] == ["2039/40"]
