"""Which forecast is shown, and what is said beside it."""

import json
from unittest.mock import patch

import pytest

from mercato.forecasting import store
from mercato.interfaces.assistants import Questions
from mercato.model import Timing
from mercato.rumours.book import RumourBook
from tests.rumours.made import move

ADA = "Ada Novello"
SUMMER = Timing(text="in the summer", window="2025-summer")


@pytest.fixture
def forecast_at(at_home, monkeypatch):
    def run(moment):
        monkeypatch.setattr(store, "_now", lambda: f"{moment}:00+00:00")
        at_home.run("forecast", "--as-of", moment[:10])

    return run


def test_a_chance_that_is_older_than_the_latest_news_says_so(at_home, forecast_at):
    def marked():
        pages = (f"/rumour/{rumour['id']}", f"/person/{ADA}")
        return ["before the latest news" in at_home.page(page) for page in pages]

    # The window has to be open on the day on which the pages are asked for.
    at_home.say("2099-07-01", "Marca", move(ADA, "Arsenal", "Roma"))
    forecast_at("2099-07-02T09:00")
    (rumour,) = at_home.rows("rumours")
    assert marked() == [False, False]
    at_home.say("2099-07-10", "Bild", move(ADA, "Arsenal", "Roma", "agreed"))
    assert marked() == [True, True]
    forecast_at("2099-07-11T09:00")
    assert marked() == [False, False]
    at_home.say("2099-07-11T10:00:00Z", "Kicker", move(ADA, "Arsenal", "Roma", "agreed"))
    assert marked() == [True, True]
    forecast_at("2099-07-11T11:00")
    assert marked() == [False, False]
    at_home.say("2099-07-11T12:00:00Z", "Kicker", move(ADA, "Ajax", "Roma", "bid"))
    assert marked() == [True, True]


def test_a_persons_nearest_window_comes_first(at_home):
    at_home.say("2025-01-02", "Marca", move(ADA, "Arsenal", "Roma", "agreed", when=SUMMER))
    at_home.say("2025-01-02", "Bild", move(ADA, "Ajax", "Roma"))
    rows = at_home.rows("forecast", ADA, "--as-of", "2025-01-03")
    assert [row["window"] for row in rows] == ["2025-winter", "2025-summer"]


def test_talk_of_a_recall_which_no_forecast_heeds_makes_none_old(at_home, forecast_at):
    at_home.say("2099-07-01", "Marca", move(ADA, "Arsenal", "Roma"))
    forecast_at("2099-07-02T09:00")
    at_home.say("2099-07-02T10:00:00Z", "Bild", move(ADA, "Roma", "Ajax", loan_return=True))
    forecast_at("2099-07-02T11:00")
    assert "before the latest news" not in at_home.page(f"/person/{ADA}")


def test_news_of_a_rival_club_makes_a_chance_old_on_cards_and_for_programs(at_home, forecast_at):
    def marked():
        (chance,) = (card["chance"] for card in json.loads(at_home.page("/api/v1/today"))["data"] if card["chance"])
        with at_home.desk() as desk:
            (said,) = Questions(desk).forecast(ADA)["forecasts"]
        on_card = "before the latest news" in at_home.page("/club/Arsenal")
        return {on_card, chance["before_latest_news"], said["before_latest_news"]}

    at_home.say("2099-07-01", "Marca", move(ADA, "Arsenal", "Roma"))
    forecast_at("2099-07-02T09:00")
    assert marked() == {False}
    at_home.say("2099-07-03", "Bild", move(ADA, "Ajax", "Roma", "agreed"))
    assert marked() == {True}


def test_the_rivals_of_all_cards_are_asked_for_at_once(at_home, forecast_at):
    at_home.say("2099-07-01", "Marca", *(move(ADA, club, "Roma") for club in ("Arsenal", "Ajax", "Chelsea")))
    forecast_at("2099-07-02T09:00")
    with patch.object(RumourBook, "rumours", autospec=True, side_effect=RumourBook.rumours) as asked:
        at_home.page("/api/v1/today?as_of=2099-07-03")
    assert sum(bool(call.args[1].people) for call in asked.call_args_list) == 1


def test_score_accounts_for_the_forecasts_that_it_leaves_out(at_home, tmp_path):
    at_home.say("2025-07-01", "Marca", move("Ada Novello", "Arsenal", "Roma"), move("Ann Other", "Ajax", "Lazio"))
    for day in ("2025-07-03", "2025-07-20"):
        at_home.run("forecast", "--as-of", day)
    (tmp_path / "moves.csv").write_text("player,from,to,date\nAda Novello,Roma,Arsenal,2025-07-14\n")
    at_home.run("outcomes", "import", str(tmp_path / "moves.csv"))
    said = at_home.run("score").err
    assert "4 forecasts kept, 4 of them with their window over." in said
    assert "1 not judged" in said
    assert "--covers" in said


def test_a_forecast_is_known_from_the_hour_at_which_it_was_said(at_home, forecast_at):
    at_home.say("2099-07-01", "Marca", move(ADA, "Arsenal", "Roma"))
    forecast_at("2099-07-02T09:00")
    pages = (at_home.page(f"/api/v1/forecasts?as_of=2099-07-02T{hour}:00:00Z") for hour in ("08", "10"))
    assert [len(json.loads(page)["data"]) for page in pages] == [0, 1]


@pytest.mark.parametrize("how", ["merge", "amend"])
def test_a_correction_makes_the_chances_of_its_person_old(at_home, forecast_at, how):
    def marked():
        return ["before the latest news" in at_home.page(f"/person/{name}") for name in (ADA, "Bo Lind")]

    at_home.say("2025-07-01", "Marca", move(ADA, "Arsenal", "Roma"), move("Bo Lind", "Ajax", "Lazio"))
    at_home.say("2025-07-01", "Bild", move("Zora Novello", "Ajax", "Roma"), move(ADA, "Chelsea", "Roma"))
    forecast_at("2025-07-02T09:00")
    assert marked() == [False, False]
    if how == "merge":
        at_home.run("merge", ADA, "Zora Novello")
    else:
        (claim,) = at_home.rows("claims", "--club", "Chelsea")
        at_home.run("amend", claim["more"]["id"], "--strike")
    assert marked() == [True, False]
