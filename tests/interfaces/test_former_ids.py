"""What was read, judged, forecast or published under an id is still found when that has changed."""

import re
from datetime import UTC, datetime

import pytest

from mercato.interfaces.assistants import Questions
from mercato.model import ClubRef
from mercato.register import load_register
from tests.interfaces.test_who_is_who import BRAZDA, DAY, PEOPLE, VARNEK, ZUBEK, people
from tests.rumours.made import move

CLUBS = "id,name,country,gender"


def test_a_club_and_its_players_follow_a_changed_id(at_home, listed):
    listed("id,name,club_id", f"c1,{VARNEK},c1", file="people.csv")  # a person may have a club's id
    links = []
    for id_ in ("c1", "c2", "c3", "c1"):
        listed(CLUBS, f"{id_},Zzyzx,esp,m")
        at_home.say(DAY, "Marca", move(VARNEK, None, id="c1") | {"to": ClubRef("Zzyzx", id_)})
        (rumour,) = at_home.rows("rumours")
        links.append(rumour["id"])
        assert rumour["person"] == "c1"
        assert at_home.rows("rumour", links[0])[0]["club"] == load_register().people["c1"].club_id == id_
        assert len(at_home.rows("claims", "--club", id_)) == len(links)


@pytest.mark.parametrize("other", ["por,m", "esp,w"])
def test_a_clubs_id_that_is_gone_leads_to_no_namesake(at_home, listed, other):
    listed(CLUBS, "c1,Zzyzx,esp,m")
    at_home.say(DAY, "Marca", move(VARNEK, None) | {"to": ClubRef("Zzyzx", "c1")})
    listed(CLUBS, f"c2,Zzyzx,{other}")
    assert at_home.rows("rumours")[0]["club"] == "c1"


def test_verdicts_on_a_name_at_a_club_follow_its_id(at_home, listed):
    listed(CLUBS, "c1,Zzyzx,esp,m")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Zzyzx"), move(VARNEK, "Arsenal", "Ajax"), move(BRAZDA, "Roma"))
    at_home.run("split", f"{VARNEK} @ Zzyzx", f"{VARNEK} @ Ajax")
    at_home.run("merge", f"{VARNEK} @ Zzyzx", BRAZDA)
    before = people(at_home)
    listed(CLUBS, "c2,Zzyzx,esp,m")
    assert people(at_home) == before


def forecast(at_home, day="2025-07-03"):
    """Keep forecasts; the ids that the rumours have then."""
    at_home.run("forecast", "--as-of", day)
    return [row["id"] for row in at_home.rows("rumours")]


def has_chance(at_home, id_):
    with at_home.desk() as desk, desk.book() as book:
        book.update()
        rumour = book.rumour(id_)
        return any(said.of(rumour) for said in desk.kept.history_of(rumour, book.person_keys(rumour), None))


@pytest.mark.parametrize(
    ("read", "old", "new", "year"),
    [("a1", "a1", "a2", 1999), (None, "a1", "a2", 1999), ("n:tomas-varnek-1999", "", "", 1998)],
)
def test_a_forecast_outlasts_its_persons_id(at_home, listed, read, old, new, year):
    listed(f"id,{PEOPLE}", f"{old},{VARNEK},1999-01-01,Ajax")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax", id=read))
    (id_,) = forecast(at_home)
    listed(f"id,{PEOPLE}", f"{new},{VARNEK},{year}-01-01,Ajax")
    assert has_chance(at_home, id_)


def test_a_forecast_outlasts_the_ids_of_both_clubs(at_home, listed, tmp_path):
    listed(CLUBS, "c1,Zzyzx,esp,m", "d1,Qwyx,esp,m")
    at_home.say(DAY, "Marca", move("Varnek", "Zzyzx", "Qwyx"))  # the key of a single name holds its club
    (id_,) = forecast(at_home)
    listed(CLUBS, "c2,Zzyzx,esp,m", "d2,Qwyx,esp,m")
    assert has_chance(at_home, id_)
    (tmp_path / "moves.csv").write_text("player,from,to,date\nVarnek,Qwyx,Zzyzx,2025-07-14\n")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    assert at_home.rows("score")[0]["happened"] == "c1"


def test_forecasts_outlast_a_merge_of_two_who_were_imported_after_the_reading(at_home, listed):
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax"), move(BRAZDA, "Chelsea", "Ajax"))
    listed(f"id,{PEOPLE}", f"a1,{VARNEK},,", f"b1,{BRAZDA},,")
    ids = forecast(at_home)
    at_home.run("merge", "a1", "b1")
    assert [has_chance(at_home, id_) for id_ in ids] == [True, True]


def test_an_assistant_gets_one_forecast_for_two_from_their_merge_on(at_home):
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax"), move("Karel Varnek", "Chelsea", "Benfica"))
    forecast(at_home)
    before = datetime.now(UTC).isoformat()
    at_home.run("merge", VARNEK, "Karel Varnek")
    forecast(at_home, "2025-07-04")
    with at_home.desk() as desk:
        assert [one["moment"][:10] for one in Questions(desk).forecast("Varnek")["forecasts"]] == ["2025-07-04"]
        assert len(Questions(desk).forecast("Varnek", before)["forecasts"]) == 2


def test_entries_of_a_feed_keep_their_ids(at_home, listed):
    def ids():
        at_home.run("rumours")  # a server leaves joining under another register to others
        return set(re.findall("<entry>.*?<id>(.*?)</id>", at_home.page("/feed")))

    at_home.say(DAY, "Marca", move(VARNEK, "Zzyzx"), move(VARNEK, "Arsenal"), move(BRAZDA, "Chelsea"))
    before = ids()
    assert len(before) == 3
    at_home.run("merge", VARNEK, BRAZDA)
    assert ids() == before
    listed(PEOPLE, f"{VARNEK},1999-01-01,")
    listed(CLUBS, "c1,Zzyzx,esp,m", file="clubs.csv")
    assert ids() == before


def test_a_forecast_and_a_link_from_between_two_merges_outlast_the_second(at_home, tmp_path):
    at_home.say(DAY, "Marca", move(BRAZDA, "Arsenal", "Ajax"), move(VARNEK, "Chelsea", "Ajax"))
    at_home.say(DAY, "Bild", move("Brazda", "Everton", "Ajax"))
    at_home.run("merge", BRAZDA, VARNEK)
    ids = forecast(at_home)
    at_home.say(DAY, "AS", move(ZUBEK, "Roma", "Ajax"))
    at_home.run("merge", VARNEK, ZUBEK)
    assert {row["person"] for row in at_home.rows("rumours")} == {"n:karel zubek"}
    (tmp_path / "moves.csv").write_text(f"player,from,to,date\n{ZUBEK},Ajax,Arsenal,2025-07-14\n")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    assert [row["happened"] for row in at_home.rows("score")] == [*load_register().club_names["arsenal"]]
    assert [has_chance(at_home, id_) for id_ in ids] == [True] * 3


def test_former_ids_follow_merges_that_leave_the_person_as_he_is(at_home):
    at_home.say(DAY, "Marca", move(BRAZDA, "Arsenal"), move(VARNEK, "Chelsea"), move(ZUBEK, "Roma"))
    for verdict in ((BRAZDA, VARNEK), (VARNEK, ZUBEK), (BRAZDA, ZUBEK), ("--undo", "1")):
        at_home.run("merge", *verdict)
        at_home.run("rumours")
    with at_home.desk() as desk, desk.book() as book:
        step_by_step = book.rumours()
        book.rebuild()
        assert book.rumours() == step_by_step
