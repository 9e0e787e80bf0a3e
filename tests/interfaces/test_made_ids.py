"""An id that the register has made of a name counts as any other."""

import csv

import pytest

from tests.rumours.made import move

BARBOSA = "n:gabriel-barbosa-1996"
DAY, LATER = "2025-07-01", "2025-07-03"


@pytest.mark.parametrize("asked", ["Gabriel Barbosa", BARBOSA])
def test_he_is_forecast_as_the_registers_under_the_key_of_kept_forecasts(at_home, asked):
    at_home.say(DAY, "Marca", move("Gabigol", "Arsenal", id=BARBOSA))
    (said,) = at_home.rows("forecast", asked, "--as-of", LATER)
    assert (said["person"], said["person_key"]) == ("Gabriel Barbosa", "gabriel-barbosa-1996")
    assert "not in the register" not in str(said)


def test_a_slip_and_a_merged_name_go_to_him(at_home):
    at_home.say(DAY, "Marca", move("Gabriell Barbosa", "Arsenal"), move("Abi Goal", "Chelsea"))
    at_home.say(LATER, "Bild", move("Gabriel Barbosa", "Arsenal", id=BARBOSA))
    assert at_home.rows("rumours", "--to", "Arsenal")[0]["person"] == BARBOSA
    (before,) = at_home.rows("rumours", "--to", "Chelsea")
    at_home.run("merge", "Abi Goal", "Gabriel Barbosa")
    assert at_home.rows("rumour", before["id"])[0]["person"] == BARBOSA


@pytest.mark.parametrize(("country", "id_"), [("GER", "n:zzyzx-ger"), ("", "n:zzyzx")])
def test_an_imported_club_is_filtered_exported_and_shown_with_its_chance(at_home, tmp_path, country, id_):
    (tmp_path / "clubs.csv").write_text(f"name,country,aliases,league\nZzyzx,{country},Qwertz Town,\n")
    at_home.run("register", "import", str(tmp_path / "clubs.csv"))
    at_home.say(DAY, "Marca", move("Gabigol", "Zzyzx", id=BARBOSA))
    (rumour,) = at_home.rows("rumours", "--to", "Qwertz Town")
    (row,) = csv.DictReader(at_home.run("export", "rumours").out.splitlines())
    assert (row["person_id"], row["club_id"]) == (BARBOSA, id_)
    at_home.run("forecast", "--as-of", LATER)
    page = at_home.page(f"/rumour/{rumour['id']}")
    assert "Why, against the usual" in page
    assert "gabriel-barbosa-1996" in page
    assert "Zzyzx" in at_home.page(f"/person/{BARBOSA}")
