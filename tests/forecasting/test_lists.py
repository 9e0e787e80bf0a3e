"""Lists as people have them: the status of a rumour and the record of its source tell the same of each row."""

import json
from contextlib import closing
from datetime import UTC, datetime

import pytest

from mercato.forecasting.kept import Kept
from mercato.forecasting.tables import store_place
from mercato.ledger import Ledger
from mercato.model import PersonFacts
from tests.forecasting.test_commands import run
from tests.rumours.made import move, say


class Desk:
    """A ledger with talk of one player of Fulham in July, and a list that has all who left that club."""

    def __init__(self, folder, capsys):
        self.ledger, self.list, self._capsys = folder / "l.sqlite", folder / "moves.csv", capsys
        self.told_at = self.listed_at = "Fulham"

    def run(self, *arguments):
        code, out, self.talk = run(self._capsys, *arguments, "--json", "--ledger", self.ledger)
        assert code == 0, self.talk
        return [json.loads(line) for line in out.splitlines()]

    def link(self, club, day="2025-07-10"):
        with Ledger.open(self.ledger, create=True) as ledger:
            say(ledger, day, "Marca", move("Gus Arden", club, self.told_at))

    def take(self, *clubs, day="2025-07-15", options=()):
        rows = [f"Gus Arden,{self.listed_at},{club},{day},out" for club in clubs]
        self.list.write_text("\n".join(["player,from,to,date,seen", *rows]), encoding="utf-8")
        return self.run("outcomes", "import", self.list, *options)[0]

    def verdict(self):
        """The rumour's status, and its source's hits."""
        (rumour,), (record,) = self.run("rumours", "--window", "2025-summer"), self.run("records")
        assert record["all"]["n"] == 1
        return rumour["standing"]["status"], record["all"]["true"]


@pytest.fixture
def desk(tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path / "home"))
    return Desk(tmp_path, capsys)


@pytest.mark.parametrize(
    ("told", "listed"),
    [
        ("Inter Milan", "Inter"),
        ("Sporting Gijón", "Sporting"),
        ("Manchester United", "Manchester United F.C."),
        ("Todesfelde", "SV Todesfelde"),
    ],
)
def test_a_club_is_known_as_lists_write_it(desk, told, listed):
    desk.link(told)
    desk.take(listed)
    assert desk.verdict() == ("done", 1)


@pytest.mark.parametrize(
    ("told", "listed"),
    [("Everton", "Everton CD"), ("Barcelona", "Barcelona S.C."), ("TSV Todesfelde", "SV Todesfelde")],
)
def test_other_letters_make_another_club(desk, told, listed):
    desk.link(told)
    desk.take(listed)
    assert desk.verdict() == ("elsewhere", 0)


@pytest.mark.parametrize("nobody", ["Without Club", "Released"])
@pytest.mark.parametrize(("day", "status"), [("2025-06-30", "window closed"), ("2025-07-15", "elsewhere")])
def test_a_release_does_not_end_the_talk_of_a_free_agent(desk, nobody, day, status):
    desk.link("Everton")
    desk.take(nobody, day=day)
    assert desk.verdict() == (status, 0)


def test_who_was_released_and_then_signed_is_shown_with_the_new_club(desk):
    desk.link("Everton")
    desk.take("", "Burnley")
    assert desk.run("rumours", "--window", "2025-summer")[0]["outcome"]["club_name"] == "Burnley"


def test_a_corrected_list_takes_the_wrong_row_back_when_it_is_told_to(desk):
    desk.link("Everton")
    desk.take("Everton")
    assert desk.take("Burnley")["withdrawn"] == 0
    assert "--replace" in desk.talk
    assert desk.verdict() == ("done", 1)
    assert desk.take("Burnley", options=["--replace"])["withdrawn"] == 1
    assert desk.verdict() == ("elsewhere", 0)
    assert desk.run("outcomes")[0]["moves"] == 1
    assert desk.take("Everton", options=["--replace"])["new"] == 1
    assert desk.verdict() == ("done", 1)


def test_a_correction_reaches_open_pages_and_leaves_the_past_and_other_lists_alone(desk):
    desk.take("Roma")
    desk.list = desk.list.with_name("more.csv")
    desk.take("Everton", "Burnley")
    with closing(Kept(store_place(desk.ledger))) as kept:

        def clubs(until=None):
            return [one.to.name for one in kept.moves_of(["Gus Arden"], "2025-summer", until, kept.moves_listed())]

        before, then = clubs(), datetime.now(UTC)
        desk.take("Burnley", options=["--replace"])
        assert clubs() == ["Roma", "Burnley"]
        assert clubs(then) == before == ["Roma", "Everton", "Burnley"]


def test_a_club_that_texts_write_in_two_ways_is_one_destination_and_one_hit(desk):
    desk.link("Todesfelde")
    desk.link("SV Todesfelde", "2025-07-12")
    desk.take("Todesfelde")
    for day, club in (("2025-07-11", "Todesfelde"), ("2025-07-13", "SV Todesfelde")):
        (said,) = desk.run("forecast", "--as-of", day)
        assert {chance["name"] for chance in said["chances"]} == {club, "stay", "elsewhere"}
    assert desk.verdict() == ("done", 1)


@pytest.mark.parametrize("home", ["Fulham", None])
def test_a_name_that_list_and_texts_share_is_one_club_though_the_register_writes_it_otherwise(desk, home):
    desk.told_at = home
    desk.link("Avellino 1912")
    desk.take("Avellino 1912")
    assert desk.verdict() == ("done", 1)


@pytest.mark.parametrize(("told", "verdict"), [("Everton", ("elsewhere", 0)), ("Sporting CP", ("done", 1))])
def test_a_name_of_several_clubs_is_not_the_one_on_the_other_side_of_the_row(desk, told, verdict):
    desk.told_at = desk.listed_at = "Sporting Gijón"
    desk.link(told)
    desk.take("Sporting")
    assert desk.verdict() == verdict


@pytest.mark.parametrize(("leagues", "warns"), [("", True), ("A", True), ("AB", False)])
def test_a_correction_says_when_it_covers_less(desk, leagues, warns):
    for club, covers in (("Roma", "AB"), ("Como", leagues)):
        rows = f"player,to,date,league\nAl Bo,{club},2025-07-15,A\nCy Do,Bari,2025-07-15,B"
        desk.list.write_text(rows, encoding="utf-8")
        desk.run("outcomes", "import", desk.list, "--replace", *(f"--covers={one}" for one in covers))
    assert ("no longer covers" in desk.talk) is warns


def test_a_list_may_have_the_surname_first(desk):
    desk.link("Everton")
    desk.list.write_text('player,from,to,date,seen\n"Arden, Gus",Fulham,Everton,2025-07-15,out', encoding="utf-8")
    desk.run("outcomes", "import", desk.list)
    assert desk.verdict() == ("done", 1)


@pytest.mark.parametrize(("ages", "verdict"), [([34], ("window closed", 0)), ([22, 22, 34], ("done", 1))])
def test_the_age_in_most_texts_tells_a_namesakes_row(desk, ages, verdict):
    with Ledger.open(desk.ledger, create=True) as ledger:
        for day, age in enumerate(ages, 1):
            told = move("Gus Arden", "Everton", "Fulham", person_facts=PersonFacts(age=age))
            say(ledger, f"2025-07-0{day}", "Marca", told)
    desk.list.write_text("player,age,to,date,seen\nGus Arden,22,Everton,2025-07-15,in", encoding="utf-8")
    desk.run("outcomes", "import", desk.list)
    assert desk.verdict() == verdict


def covering(desk, rows, *options):
    """Whether the import warns, and who is judged by it: Marca links a man with Chelsea, AS a woman."""
    with Ledger.open(desk.ledger, create=True) as ledger:
        say(ledger, "2025-07-10", "Marca", move("Gus Arden", "Chelsea", "Fulham"))
        say(ledger, "2025-07-10", "AS", move("Maren Tollefsen", "Chelsea Women", "Lyn Oslo"))
    lines = [f"{player},Lyon,Chelsea,2025-07-03,{league},in" for player, league in rows]
    desk.list.write_text("\n".join(["player,from,to,date,league,seen", *lines]), encoding="utf-8")
    desk.run("outcomes", "import", desk.list, *options)
    is_warned = "--women" in desk.talk
    return is_warned, {record["name"] for record in desk.run("records") if record["all"]["n"]}


@pytest.mark.parametrize(
    ("rows", "options", "judged"),
    [
        ([("Ida Novello", "WSL")], (), {"AS"}),
        ([("Ida Novello", "First"), ("Lauren James", "First")], (), {"AS"}),
        ([("Ida Novello", "Second"), ("Lauren James", "First")], (), {"AS"}),
        ([("Ida Novello", "First")], ("--women",), {"AS"}),
        ([("Ida Novello", "WSL"), ("Cole Palmer", "Premier League")], (), {"AS", "Marca"}),
        ([("Lauren James", ""), ("Cole Palmer", ""), ("Declan Rice", "")], (), {"Marca"}),
    ],
)
def test_a_womens_list_covers_the_womens_teams_whatever_it_calls_them(desk, rows, options, judged):
    assert covering(desk, rows, *options) == (False, judged)


def test_a_womens_list_that_was_taken_for_the_mens_is_put_right(desk):
    assert covering(desk, [("Ida Novello", "First")]) == (True, {"Marca"})
    assert covering(desk, [("Ida Novello", "First")], "--women", "--replace") == (False, {"AS"})


def test_a_woman_whom_reports_have_at_chelsea_has_joined_it_by_a_womens_list(desk):
    desk.link("Chelsea")
    desk.take("Chelsea", options=["--women"])
    assert desk.verdict() == ("done", 1)


def test_a_player_who_was_imported_without_a_gender_does_not_silence_the_warning(desk, tmp_path, capsys):
    (tmp_path / "people.csv").write_text("name,date_of_birth\nIda Novello,2001-03-04")
    assert run(capsys, "register", "import", tmp_path / "people.csv")[0] == 0
    assert covering(desk, [("Ida Novello", "First")]) == (True, {"Marca"})


def test_who_leaves_a_club_is_not_the_namesake_whom_it_wants(desk):
    desk.link("Arsenal")
    with Ledger.open(desk.ledger) as ledger:
        say(ledger, "2025-07-11", "AS", move("Gus Arden", "Fulham", "Celtic"))
    desk.run("split", "Gus Arden @ Fulham", "Gus Arden @ Celtic")
    desk.take("Arsenal")
    statuses = {one["club_name"]: one["standing"]["status"] for one in desk.run("rumours", "--window", "2025-summer")}
    assert statuses == {"Arsenal": "done", "Fulham": "window closed"}
    forecasts = desk.run("forecast", "Gus Arden", "--as-of", "2025-07-20", "--by-date")
    assert sorted(bool(one["joined"]) for one in forecasts) == [False, True]
