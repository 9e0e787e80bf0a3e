"""A rumour and the forecast beside it agree on whether a signing has ended it."""

from datetime import date

import pytest

from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.reports import KnownBy
from mercato.forecasting.worlds import build_world
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Deal, Role, Stage, Timing
from mercato.register import load_shipped
from mercato.rumours.verdicts import Judged
from tests.rumours.made import at, book, move, say

SUMMER, WINTER = Timing("in the summer", "2025-summer"), Timing("in January", "2025-winter")


def wanted(stage, **more):
    return move("Anton Berglund", "Chelsea", "Everton", stage, **more)


def wanted_from(club):
    return move("Anton Berglund", "Chelsea", club, "talks")


def renewed(club="Everton", stage="done", **more):
    return move("Anton Berglund", None, None, stage, kind=ClaimKind.STAY, club=club, **more)


SOLD = move("Anton Berglund", "Arsenal", "Everton", "done")
AHEAD = ("01-05", "Marca", wanted("agreed", when=SUMMER))
TALKS = ("07-01", "Marca", wanted("talks"))
BORROWED = move("Anton Berglund", "Chelsea", None, "talks", deal=Deal.LOAN)
OBLIGED = SOLD | {"deal": Deal.LOAN_OBLIGATION}
LENT = ("01-15", "Bild", SOLD | {"deal": Deal.LOAN})
FIRST, SECOND = (("evertonfc.com", renewed(until=year)) for year in ("2027", "2030"))
AT_NINE = ("07-05T09:00Z", "evertonfc.com", renewed())
BIDS = [("07-12", "AS", wanted("bid")), ("07-16", "Marca", wanted("bid"))]
ENDED = {
    "named in the news of a sale": [AHEAD, ("01-15", "Bild", SOLD, wanted("interest"))],
    "the old deal is recalled with a sale": [AHEAD, ("01-15", "Bild", SOLD, wanted("agreed", when=SUMMER))],
    "named in the news of a renewal": [AHEAD, ("01-15", "Bild", renewed(), wanted("interest"))],
    "named in the next day's": [TALKS, ("07-05", "Bild", renewed()), ("07-06", "AS", renewed(), wanted("interest"))],
    "a late relay": [TALKS, ("07-05", "Bild", renewed()), ("07-06", "AS", wanted("talks", cites=["Marca"]))],
    "a late relay for the summer": [
        AHEAD, ("01-15", "Bild", renewed()), ("01-16", "AS", wanted("agreed", cites=["Marca"])),
    ],
    "told on that morning": [TALKS, ("07-05", "AS", wanted("talks")), ("07-05", "Bild", renewed())],
    "the club has the last word": [("06-25", "Bild", renewed()), TALKS, ("07-05", "evertonfc.com", renewed())],
    "named ten days on": [TALKS, ("07-05", "Bild", renewed()), ("07-15", "AS", renewed(), wanted("interest"))],
    "a change of heart": [("07-01", "AS", wanted("agreed")), ("07-05", "Bild", renewed(), wanted("agreed"))],
    "close on that morning": [TALKS, ("07-05", "AS", wanted("advanced")), ("07-05", "evertonfc.com", renewed())],
    "of that day, without an hour": [("07-05", "AS", wanted("talks")), ("07-05T15:00Z", "evertonfc.com", renewed())],
    "a second renewal": [("03-01", *FIRST), TALKS, ("07-05", *SECOND)],
    "a second renewal in the winter": [("01-02", *FIRST), AHEAD, ("01-30", *SECOND)],
    "a loan at first, then a sale": [
        ("06-20", "AS", BORROWED), ("07-01", "AS", wanted("bid", deal=Deal.PERMANENT)), ("07-05", "Bild", renewed()),
    ],
    "lent with an obligation": [AHEAD, ("01-15", "Bild", OBLIGED), ("01-16", "AS", SOLD | {"deal": Deal.LOAN})],
    "the old deal is recalled with that loan": [AHEAD, ("01-15", "Bild", OBLIGED, wanted("agreed", when=SUMMER))],
    "a bid of the day, renewed at night": [("07-05", "AS", wanted("bid")), ("07-05T21:00Z", "Bild", renewed())],
    "an old bid, told on that day": [("07-01", "AS", wanted("bid")), AT_NINE, ("07-05", "Bild", wanted("bid"))],
    "talks of the day, renewed at nine": [AT_NINE, ("07-05", "AS", wanted("talks"))],
    "an obligation was agreed": [AHEAD, ("01-14", "AS", OBLIGED | {"stage": Stage.AGREED}), LENT],
    "told again after the sale": [TALKS, ("07-05", "Bild", SOLD), ("07-12", "AS", wanted("advanced"))],
    "told again, with his new club": [TALKS, ("07-05", "Bild", SOLD), ("07-12", "AS", wanted_from("Arsenal"))],
    "the sale is told again after the bids": [("07-05", "Bild", SOLD), *BIDS, ("07-20", "Kicker", SOLD)],
    "one late bid, passed on": [("07-05", "Bild", SOLD), BIDS[0], ("07-16", "Marca", wanted("bid", cites=["AS"]))],
    "bids after an announced sale": [("07-05", "arsenal.com", SOLD), *BIDS],
    "old agreement": [("07-01", "AS", wanted("agreed")), ("07-05", "Bild", SOLD), ("07-12", "AS", wanted("agreed"))],
    "told with either club": [("06-20", "Bild", SOLD), ("06-25", "AS", wanted_from("Arsenal")), TALKS],
}  # fmt: skip
OPEN = {
    "a longer loan": [AHEAD, ("01-15", "Bild", renewed("Arsenal", deal=Deal.LOAN))],
    "renewed to be sold": [TALKS, ("07-05", "Bild", renewed(), wanted("agreed"))],
    "still for the summer": [AHEAD, ("01-15", "Bild", renewed(), wanted("talks", when=SUMMER))],
    "told anew": [TALKS, ("07-05", "Bild", renewed()), ("07-10", "AS", wanted("bid"))],
    "a bid in spite of it": [TALKS, ("07-05", "Bild", renewed()), ("07-09", "AS", renewed(), wanted("bid"))],
    "wanted weeks after": [TALKS, ("07-05", "Bild", renewed()), ("07-25", "AS", renewed(), wanted("bid"))],
    "the winter's renewal is recalled": [TALKS, ("07-05", "Bild", renewed(when=WINTER), wanted("talks"))],
    "bought to be lent": [("07-01", "AS", BORROWED), ("07-05", "arsenal.com", SOLD), ("07-06", "Bild", BORROWED)],
    "an idle denial makes a renewal no younger": [
        ("06-20", "evertonfc.com", renewed()), ("06-22", "AS", renewed(stage="denied")),
        TALKS, ("07-05", "Bild", renewed()),
    ],
    "a bid on that evening": [("07-05T15:00Z", "evertonfc.com", renewed()), ("07-05T20:00Z", "AS", wanted("bid"))],
    "a bid on the next day": [("07-05T23:00Z", "evertonfc.com", renewed()), ("07-06", "AS", wanted("bid"))],
    "the club recalls its renewal": [("03-01", *FIRST), TALKS, ("07-05", *FIRST)],
    "the club recalls it with its end": [("03-01", "evertonfc.com", renewed()), TALKS, ("07-05", *FIRST)],
    "or with the month": [("03-01", *FIRST), TALKS, ("07-05", "evertonfc.com", renewed(until="2027-06"))],
    "the club adds the terms": [("06-25", "evertonfc.com", renewed()), TALKS, ("07-05", *FIRST)],
    "lent on before the sale is told": [
        ("07-01", "AS", wanted("agreed")),
        ("07-05", "Bild", move("Anton Berglund", "Fulham", "Chelsea", "done", deal=Deal.LOAN)),
    ],
    "the loan is now asked of the buyer": [
        *((day, "AS", wanted("interest", deal=Deal.LOAN)) for day in ("06-20", "06-25")), ("07-05", "Bild", SOLD),
        ("07-06", "AS", move("Anton Berglund", "Chelsea", "Arsenal", "talks")), ("07-08", "arsenal.com", SOLD),
    ],
    "lent with an option": [AHEAD, ("01-15", "Bild", SOLD | {"deal": Deal.LOAN_OPTION})],
    "a bid of the day, renewed at nine": [AT_NINE, ("07-05", "AS", wanted("bid"))],
    "an obligation was only talked of": [AHEAD, ("01-10", "AS", OBLIGED | {"stage": Stage.TALKS}), LENT],
    "or is, by a paper that lags": [AHEAD, LENT, ("01-16", "AS", OBLIGED | {"stage": Stage.TALKS})],
    "first wanted from his new club": [("07-05", "Bild", SOLD), ("07-12", "AS", wanted_from("Arsenal"))],
    "January's sale is recalled": [("01-15", "Bild", SOLD), ("07-05", "AS", SOLD), ("07-12", "AS", wanted_from(None))],
    "signed and released": [
        ("06-20", "Bild", SOLD), ("07-10", "AS", move("Anton Berglund", None, "Arsenal", "done", kind=ClaimKind.EXIT)),
        ("07-20", "AS", wanted_from(None)),
    ],
    "two origins tell of bids": [("07-05", "The Sun", SOLD), *BIDS],
    "agreed since": [("07-05", "The Sun", SOLD), ("07-12", "AS", wanted("agreed"))],
    "sold on, and the first sale recalled": [
        ("06-20", "AS", wanted("interest")), TALKS, ("07-05", "Bild", SOLD),
        ("07-12", "AS", wanted_from("Arsenal") | {"stage": Stage.AGREED}), ("07-14", "Kicker", SOLD),
    ],
}  # fmt: skip
STILL_FORECAST = {
    "January's loan is recalled in spring": [LENT, ("04-10", "AS", LENT[2]), TALKS],
    "a sale is told between the windows": [("04-05", "Bild", SOLD), TALKS],
}  # fmt: skip


def open_as_rumour_and_forecast(news, tmp_path):
    register, day = load_shipped(), "2025-07-26"
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        for told, outlet, *claims in news:
            say(ledger, f"2025-{told}", outlet, *claims)
        rumours = book(ledger, register, day)
        (rumour,) = (one for one in rumours.rumours() if (one.club_name, one.window) == ("Chelsea", "2025-summer"))
        is_open = rumours.standing(rumour).is_open
        world = build_world(ledger.claims(), [], register, KnownBy.PUBLISHED, Judged(), lambda _: ())
    (person,) = world.reports.people(at(day))
    case = CaseMaker(world).case(person, "2025-summer", date.fromisoformat(day))
    (destination,) = (one for one in case.destinations if one.club.name == "Chelsea")
    return is_open, destination.overtaken_by is None


@pytest.mark.parametrize("name", [*ENDED, *OPEN])
def test_rumour_and_forecast_agree(name, tmp_path):
    assert open_as_rumour_and_forecast((ENDED | OPEN)[name], tmp_path) == (name in OPEN, name in OPEN)


@pytest.mark.parametrize("name", STILL_FORECAST)
def test_a_move_that_is_told_between_the_windows_voids_no_forecast(name, tmp_path):
    _, has_its_chance = open_as_rumour_and_forecast(STILL_FORECAST[name], tmp_path)
    assert has_its_chance


def test_a_loan_from_nobody_named_voids_the_forecast_of_an_agreed_sale(tmp_path):
    lent = move("Anton Berglund", "Fulham", None, "done", deal=Deal.LOAN)
    news = [("07-01", "AS", wanted("agreed")), ("07-05", "fulhamfc.com", lent)]
    assert open_as_rumour_and_forecast(news, tmp_path) == (True, False)


def test_a_beaten_coach_who_is_first_named_after_the_deadline_is_no_candidate_for_the_summer(tmp_path):
    appointed = move("Peter Quill", "Everton", None, "done", role=Role.COACH)
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2025-02-03", "AS", appointed)
        say(ledger, "2025-02-06", "Bild", appointed, move("Carl Holt", "Everton", role=Role.COACH))
        rumours = book(ledger, load_shipped(), "2025-02-15").rumours()
    assert [one.person_name for one in rumours if one.taken] == ["Carl Holt"]


def test_who_is_lent_until_he_leaves_in_the_summer_has_not_left(tmp_path):
    leaves = move("Anton Berglund", None, "Everton", kind=ClaimKind.EXIT, when=SUMMER)
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2025-01-05", "AS", leaves)
        say(ledger, "2025-01-15", "Bild", SOLD | {"deal": Deal.LOAN}, leaves)
        rumours = book(ledger, load_shipped(), "2025-02-15")
        assert [one.kind for one in rumours.rumours() if rumours.standing(one).is_open] == [ClaimKind.EXIT]
