"""An editor looks after who is who: lists are imported and corrected, names are merged and split."""

import csv
import json

import pytest

from mercato.model import ClaimKind, ClubRef
from mercato.register import load_register
from mercato.rumours.ids import rumour_id
from tests.rumours.made import move

DAY = "2025-07-01"
PEOPLE = "name,date_of_birth,club"
VARNEK, BRAZDA, ZUBEK = "Tomas Varnek", "Tommo Brazda", "Karel Zubek"


def people(at_home):
    return sorted({row["person"] for row in at_home.rows("rumours")})


@pytest.mark.parametrize("called", [VARNEK, f"{VARNEK} @ Ajax"])
def test_a_merge_outlasts_an_import_until_it_is_overruled(at_home, listed, called):
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax"), move(BRAZDA, "Chelsea", "Ajax"))
    at_home.run("merge", called, BRAZDA)
    listed(PEOPLE, f"{VARNEK},1999-01-01,Ajax")
    assert people(at_home) == ["n:tomas-varnek-1999"]
    assert len(at_home.rows("claims", "--person", VARNEK)) == 2
    assert len(at_home.rows("forecast", "--as-of", "2025-07-03")) == 1
    at_home.run("split", VARNEK, BRAZDA)
    assert len(people(at_home)) == 2


def test_a_split_outlasts_an_import(at_home, listed):
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax"), move("Thomas Varnek", "Arsenal", "Ajax"))
    at_home.run("split", VARNEK, "Thomas Varnek")
    listed(PEOPLE, f"{VARNEK},1999-01-01,Ajax")
    assert len(people(at_home)) == 2


def test_a_merge_outlasts_a_corrected_birth(at_home, listed):
    listed(PEOPLE, f"{VARNEK},1998-01-01,Ajax")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", id="n:tomas-varnek-1998"), move(BRAZDA, "Chelsea"))
    at_home.run("merge", VARNEK, BRAZDA)
    listed(PEOPLE, f"{VARNEK},1999-01-01,Ajax")
    at_home.say(DAY, "Bild", move(VARNEK, "Arsenal", id="n:tomas-varnek-1999"))
    assert people(at_home) == ["n:tomas-varnek-1999"]


def test_a_row_is_merged_with_one_of_a_list_that_was_first_imported_later(listed):
    listed(f"id,{PEOPLE}", f"a1,{ZUBEK},2000-01-01,")
    listed(f"id,{PEOPLE}", f"b1,{VARNEK},1999-01-01,", file="second.csv")
    listed(f"id,{PEOPLE}", f"a2,{VARNEK},1999-01-01,")
    assert [person.id for person in load_register().people_called(VARNEK)] == ["b1"]


def test_names_that_a_corrected_list_adds_join_what_was_read(at_home, listed):
    listed("name,other_names", f"{VARNEK},")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal"), move(BRAZDA, "Chelsea"))
    assert len(people(at_home)) == 2
    listed("name,other_names", f"{VARNEK},{BRAZDA}")
    assert len(people(at_home)) == 1


def test_a_club_stays_one_when_its_country_is_corrected(at_home, listed):
    ids = []
    for country in ("esp", "por"):
        listed("name,country", f"Zzyzx,{country}")
        at_home.say(DAY, "Marca", move(VARNEK, None) | {"to": ClubRef("Zzyzx", f"n:zzyzx-{country}")})
        (rumour,) = at_home.rows("rumours")
        ids.append(rumour["id"])
    assert at_home.rows("rumour", ids[0])[0]["id"] == ids[1]


def test_two_lists_are_taken_out_by_the_same_first_line(listed):
    listed(PEOPLE, f"{ZUBEK},,")
    listed(PEOPLE, f"{VARNEK},,", file="second.csv")
    listed(PEOPLE)
    listed(PEOPLE, file="second.csv")
    assert all(person.shipped for person in load_register().people.values())


def test_a_club_without_a_day_fills_a_gap(listed):
    listed(PEOPLE, f"{VARNEK},1999-01-01,")
    listed(PEOPLE, f"{VARNEK},1999-01-01,Ajax", file="second.csv")
    assert load_register().people_called(VARNEK)[0].club_id == "Q81888"


def test_a_split_that_merges_would_void_is_refused(at_home):
    at_home.say(DAY, "Marca", *(move(name, "Arsenal") for name in (VARNEK, BRAZDA, ZUBEK)))
    at_home.run("merge", VARNEK, BRAZDA)
    at_home.run("merge", BRAZDA, ZUBEK)
    assert "(1, 2)" in at_home.run("split", VARNEK, ZUBEK, code=2).err
    at_home.run("split", BRAZDA, ZUBEK)
    assert len(people(at_home)) == 2


def test_a_merge_that_would_void_a_split_is_refused(at_home):
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax"), move(VARNEK, "Chelsea", "Benfica"))
    at_home.run("split", f"{VARNEK} @ Ajax", f"{VARNEK} @ Benfica")
    assert "(1)" in at_home.run("merge", VARNEK, BRAZDA, code=2).err
    at_home.run("merge", f"{VARNEK} @ Ajax", BRAZDA)
    assert len(people(at_home)) == 2


def test_the_key_that_is_printed_can_be_asked_for(at_home):
    namesakes = move(VARNEK, "Arsenal", "Ajax"), move(VARNEK, "Chelsea", "Benfica")
    at_home.say(DAY, "Marca", *namesakes, move(BRAZDA, "Everton"))
    key = "n:tomas varnek@Q81888"
    assert at_home.rows("split", f"{VARNEK} @ Q81888", f"{VARNEK} @ Benfica")[0]["one"] == key
    assert [row["person"] for row in at_home.rows("person", key)] == [key]
    assert len(at_home.rows("claims", "--person", key)) == 1
    assert "Arsenal" in at_home.page(f"/api/v1/people/{key}")
    assert "Neither" not in at_home.run("merge", key, "n:tommo brazda").err
    assert len(people(at_home)) == 2


def test_namesakes_of_a_list_are_told_apart_by_their_ids(at_home, listed):
    listed(PEOPLE, f"{VARNEK},1999-01-01,Ajax", f"{VARNEK},2003-01-01,Benfica")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax"), move(BRAZDA, "Everton"))
    assert "n:tomas-varnek-2003" in at_home.run("merge", VARNEK, BRAZDA, code=2).err
    assert "n:tomas-varnek-2003" in at_home.run("register", "show", VARNEK).out


def test_claims_on_an_id_leave_out_a_namesake_who_was_split_off(at_home):
    name, id_ = "Declan Rice", "Q30007142"
    at_home.say(DAY, "Marca", move(name, "Real Madrid", "Arsenal", id=id_), move(name, "Everton", None, id=id_))
    at_home.say("2025-07-02", "Bild", move(name, "Burnley", "Walsall", id=id_))
    at_home.run("split", name, f"{name} @ Walsall")
    assert {row["to"] for row in at_home.rows("claims", "--person", id_, "--limit", "2")} == {"Real Madrid", "Everton"}
    assert len(at_home.rows("claims", "--person", name)) == 3


@pytest.mark.parametrize("asked", ["dailymail.co.uk", "Mail"])
def test_a_source_is_found_by_the_names_that_the_api_takes(at_home, asked):
    at_home.say(DAY, "Daily Mail", move(VARNEK, "Arsenal", "Ajax"))
    assert at_home.rows("source", asked)[0]["name"] == "Daily Mail"
    assert "Daily Mail" in at_home.page(f"/api/v1/records?source={asked}")


def test_a_journalist_is_found_by_his_surname(at_home):
    at_home.say(DAY, "Fabrizio Romano", move(VARNEK, "Arsenal", "Ajax"))
    at_home.say(DAY, "Football Italia", move(BRAZDA, "Arsenal", "Ajax"))
    assert at_home.rows("source", "Romano")[0]["name"] == "Fabrizio Romano"
    assert "Fabrizio Romano" in at_home.page("/api/v1/records?source=Romano")
    assert "Football Italia" not in at_home.page("/api/v1/records?source=Italia")


@pytest.mark.parametrize("surname", ["Varnek", "Brazda"])
def test_claims_on_a_surname_follow_a_merge(at_home, surname):
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal"), move(BRAZDA, "Chelsea"), move(ZUBEK, "Everton"))
    at_home.run("merge", VARNEK, BRAZDA)
    assert {row["person"] for row in at_home.rows("claims", "--person", surname)} == {VARNEK, BRAZDA}


@pytest.mark.parametrize(("other", "home", "count"), [("Thomas Varnek", "Benfica", 2), ("Jan Tomas Varnek", "Ajax", 1)])
def test_forecasts_are_on_the_people_of_the_rumours(at_home, other, home, count):
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax"), move(other, "Arsenal", home))
    assert len(at_home.rows("forecast", "--as-of", "2025-07-03")) == len(people(at_home)) == count


def test_a_corrected_club_keeps_its_claims_and_is_one_destination(at_home, listed):
    for country in ("esp", "por"):
        listed("name,country", f"Zzyzx,{country}", "Arsenal,arg")
        at_home.say(DAY, "Marca", move(VARNEK, None) | {"to": ClubRef("Zzyzx", f"n:zzyzx-{country}")})
    (said,) = at_home.rows("forecast", "--as-of", "2025-07-03")
    destinations = [chance for chance in said["chances"] if chance["name"] == "Zzyzx"]
    assert (len(at_home.rows("claims", "--club", "Zzyzx")), len(destinations)) == (2, 1)
    at_home.say(DAY, "Bild", move(ZUBEK, None) | {"to": ClubRef("Arsenal", "n:arsenal-arg")})
    assert not at_home.rows("claims", "--club", "Arsenal")


@pytest.mark.parametrize(("instead", "his"), [((), 2003), ((f"{VARNEK},2007-01-01,Benfica",), 2007)])
def test_a_namesake_inherits_no_verdict_of_one_who_is_corrected_or_taken_off(at_home, listed, instead, his):
    elder = f"{VARNEK},1999-01-01,Ajax"
    listed(PEOPLE, elder, f"{VARNEK},2003-01-01,Benfica")
    at_home.say(DAY, "Marca", move(BRAZDA, "Everton"))
    at_home.run("merge", "n:tomas-varnek-2003", BRAZDA)
    listed(PEOPLE, elder, *instead)
    assert people(at_home) == [f"n:tomas-varnek-{his}"]


def test_rumours_verdicts_and_kept_forecasts_follow_a_corrected_birth_at_once(at_home, listed, tmp_path):
    listed(PEOPLE, f"{VARNEK},1998-01-01,Ajax")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", "Ajax", id="n:tomas-varnek-1998"))
    at_home.run("split", VARNEK, BRAZDA)
    at_home.run("forecast", "--as-of", "2025-07-03")
    (before,) = at_home.rows("rumours")
    listed(PEOPLE, f"{VARNEK},1999-01-01,Ajax")
    (rumour,), (verdict,) = at_home.rows("rumour", before["id"]), at_home.rows("merge", "--list")
    assert {rumour["person"], verdict["one"]} == {"n:tomas-varnek-1999"}
    assert len(at_home.rows("claims", "--person", "n:tomas-varnek-1999")) == 1
    (tmp_path / "moves.csv").write_text(f"player,from,to,date\n{VARNEK},Ajax,Arsenal,2025-07-14\n")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    assert at_home.rows("score")[0]["happened"] == rumour["club"]


@pytest.mark.parametrize("home", ["Chelsea", "Chelsea Women"])
def test_a_woman_who_is_imported_later_is_at_the_womens_teams(at_home, listed, home):
    at_home.say(DAY, "Marca", move("Anna Varnek", "Arsenal", home), move("Anna Varnek", "Everton"))
    before = [row["id"] for row in at_home.rows("rumours")]
    listed("name,date_of_birth,gender", "Anna Varnek,1999-01-01,w")
    assert {at_home.rows("rumour", id_)[0]["club_name"] for id_ in before} == {"Arsenal Women", "Everton Women"}


def exported(at_home, table, *columns, options=()):
    rows = csv.DictReader(at_home.run("export", table, *options).out.splitlines())
    return {tuple(row[column] for column in columns) for row in rows}


def test_exported_claims_on_a_namesake_lose_the_id_from_the_split_on(at_home):
    name, id_ = "Declan Rice", "Q30007142"
    at_home.say(DAY, "Marca", move(name, "Everton", None, id=id_), move(name, "Burnley", "Walsall", id=id_))
    at_home.run("split", name, f"{name} @ Walsall")
    assert exported(at_home, "claims", "to", "person_id") == {("Everton", id_), ("Burnley", "")}
    assert exported(at_home, "claims", "person_id", options=("--as-of", "2025-07-03")) == {(id_,)}
    (claim,) = at_home.rows("claims", "--club", "Burnley")
    assert at_home.rows("show", claim["id"]) == [claim]
    assert id_ not in at_home.page(f"/api/v1/claims/{claim['id']}") + str(at_home.rows("explain", claim["id"]))


def test_exported_claims_join_their_rumours_after_an_import_and_a_merge(at_home, listed):
    at_home.say(DAY, "Marca", move(BRAZDA, "Zzyzx"), move(VARNEK, "Zzyzx"))
    listed(f"id,tm_id,{PEOPLE}", f"Q999000001,999000002,{VARNEK},1999-01-01,")
    listed("name,country", "Zzyzx,esp", file="clubs.csv")
    at_home.run("merge", VARNEK, BRAZDA)
    for table, club in (("rumours", "club_id"), ("claims", "to_id")):
        assert exported(at_home, table, "person_transfermarkt", club) == {("999000002", "n:zzyzx-esp")}
    graph = json.loads(at_home.run("export", "claims", "--format", "jsonld").out)["@graph"]
    assert [node["name"] for node in graph if node["@type"] == "Person"] == [VARNEK]


def test_an_imported_wikidata_id_is_exported_for_whom_the_package_has_without_one(at_home, listed):
    name, id_ = "Khvicha Kvaratskhelia", "tm:502670"
    at_home.say(DAY, "Marca", move(name, "Zzyzx", id=id_))
    listed(f"id,tm_id,{PEOPLE}", f"Q999000001,502670,{name},,")
    listed("name,country,tm_id", "Zzyzx,esp,502670", file="clubs.csv")  # clubs are numbered apart from people
    for table, club in (("rumours", "club_wikidata"), ("claims", "to_wikidata")):
        assert exported(at_home, table, "person_id", "person_wikidata", club) == {(id_, "Q999000001", "")}
    assert "Q999000001" in at_home.run("register", "show", name).out


def test_a_coach_is_linked_to_the_same_page_as_in_the_export(at_home):
    at_home.say(DAY, "Marca", move("Xabi Alonso", "Arsenal", id="tm:7476"))
    (link,) = at_home.rows("register", "show", "Xabi Alonso")[0]["links"]
    assert link in at_home.run("export", "claims", "--format", "jsonld").out


def test_a_kept_forecast_is_scored_on_its_club_though_that_is_imported_later(at_home, listed, tmp_path):
    at_home.say(DAY, "Marca", move(VARNEK, "Zzyzx", "Ajax"))
    (said,) = at_home.rows("forecast", "--as-of", "2025-07-03")
    (chance,) = (chance for chance in said["chances"] if chance["name"] == "Zzyzx")
    listed("name,country", "Zzyzx,esp")
    (tmp_path / "moves.csv").write_text(f"player,from,to,date\n{VARNEK},Ajax,Zzyzx,2025-07-14\n")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    assert at_home.rows("score")[0]["happened"] == chance["outcome"]


@pytest.mark.parametrize("born", ["1999-01-01", ""])
def test_a_person_and_his_merge_follow_a_changed_id(at_home, listed, born):
    listed(f"id,{PEOPLE}", f"a1,{VARNEK},{born},Ajax")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", id="a1"), move(BRAZDA, "Arsenal"))
    at_home.run("merge", "a1", BRAZDA)
    (before,) = at_home.rows("rumours")
    for claims, id_ in enumerate(("a2", "a3", "a1"), 3):
        listed(f"id,{PEOPLE}", f"{id_},{VARNEK},{born},Ajax")
        at_home.say(DAY, "Bild", move(VARNEK, "Arsenal", id=id_))
        assert people(at_home) == [at_home.rows("rumour", before["id"])[0]["person"]] == [id_]
        assert len(at_home.rows("claims", "--person", id_)) == claims
        assert len(at_home.rows("forecast", "--as-of", "2025-07-03")) == 1
    listed(f"id,{PEOPLE}")
    assert not load_register().former_ids


def test_a_person_follows_his_row_when_that_is_found_to_be_anothers(at_home, listed):
    listed(f"id,{PEOPLE}", f"b1,{VARNEK},1999-01-01,", file="second.csv")
    listed(f"id,{PEOPLE}", f"a1,{VARNEK},1989-01-01,")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", id="a1"))
    listed(f"id,{PEOPLE}", f"a1,{VARNEK},1999-01-01,")
    assert people(at_home) == ["b1"]


@pytest.mark.parametrize(("his", "others"), [("1999-01-01,", "2003-01-01,"), (",Ajax", ",Benfica")])
def test_an_id_that_is_gone_leads_to_no_namesake(at_home, listed, his, others):
    listed(f"id,{PEOPLE}", f"a1,{VARNEK},{his}")
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", id="a1"))
    listed(f"id,{PEOPLE}", f"a2,{VARNEK},{others}")
    assert people(at_home) == ["a1"]


@pytest.mark.parametrize(
    "lines", [("id,name,country,gender", "x1,Qwyx,esp,w"), ("id,name,date_of_birth,gender", "x2,Anna Zubek,,w")]
)
def test_a_man_stays_with_the_men_where_a_person_and_a_club_have_one_id(at_home, listed, lines):
    listed(*lines)
    at_home.say(DAY, "Marca", move(VARNEK, "Arsenal", id="x1") | {"from_": ClubRef("Zzyzx", "x2")})
    assert [row["club_name"] for row in at_home.rows("rumours")] == ["Arsenal"]


def test_a_rumour_keeps_its_link_where_an_imported_club_has_a_shipped_persons_id(at_home, listed):
    id_ = next(id_ for id_ in load_register().people if id_.startswith("tm:") and len(id_) > 8)
    listed("id,name,country", f"{id_},Zzyzx,esp")
    at_home.say(DAY, "Marca", move(VARNEK, None) | {"to": ClubRef("Zzyzx", id_)})
    (rumour,) = at_home.rows("rumours")
    unlisted = rumour_id(rumour["person"], ClaimKind.MOVE, "n:zzyzx", rumour["window"])
    assert at_home.rows("rumour", unlisted)[0]["club"] == id_


def test_namesakes_are_two_nodes_of_linked_data_from_their_split_on(at_home):
    def nodes(*options):
        graph = json.loads(at_home.run("export", "claims", "--format", "jsonld", *options).out)["@graph"]
        return {node["about"] for node in graph if "about" in node}

    ajax = move(VARNEK, "Arsenal", "Ajax"), move(VARNEK, "Everton", "Ajax")
    at_home.say(DAY, "Marca", *ajax, move(VARNEK, "Chelsea", "Benfica"))
    before = nodes()
    at_home.run("split", f"{VARNEK} @ Ajax", f"{VARNEK} @ Benfica")
    assert len(nodes()) == 2
    assert nodes("--as-of", "2025-07-03") == before


def test_a_club_is_no_person_to_merge(at_home, tmp_path):
    (tmp_path / "a.txt").write_text("Leeds want Genoa winger Marco Bellandi.")
    at_home.run("read", str(tmp_path / "a.txt"))
    assert "'Arsenal' is a club" in at_home.run("merge", "Arsenal", "Chelsea", code=2).err
    assert "'Q2641' is a club" in at_home.run("split", "Marco Bellandi", "Q2641", code=2).err
    assert at_home.rows("merge", "--list") == []
    at_home.run("merge", "Marco Bellandi", "Santos @ Genoa")
