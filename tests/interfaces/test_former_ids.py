"""What was read, judged, forecast or published under an id is still found when that has changed."""

import pytest

from mercato.model import ClubRef
from mercato.register import load_register
from tests.interfaces.test_who_is_who import BRAZDA, DAY, VARNEK, people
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
