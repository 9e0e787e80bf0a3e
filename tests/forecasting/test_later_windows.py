"""What is told for the summer, and then overtaken by January's business."""

from dataclasses import replace
from datetime import date

import pytest

from mercato.forecasting.forecasts import data_digest
from mercato.forecasting.moves import MoveKind
from mercato.forecasting.records import told_by
from mercato.forecasting.reports import KnownBy
from mercato.interfaces.forecasting import Asked, forecasts_for
from mercato.model import ClaimKind, Deal, Stage
from mercato.register import Club, Window, WindowKind
from tests.forecasting.made import WINDOWS, moved, register, said, season, textless_world, world
from tests.forecasting.test_sagas import ANN, MODEL, case_of, chance, changed, sentences

DAY = date(2021, 1, 25)


def january(day, club, stage, **more):
    return said(ANN, club, date(2021, 1, day), stage, **more)


AGREED = january(5, "Bexley", Stage.AGREED, window="2021-summer")
SOLD = january(15, "Corby", Stage.DONE)
LENT = changed(SOLD, deal=Deal.LOAN)
SOONER = january(15, "Bexley", Stage.DONE, window="2021-winter")
RENEWED = january(15, "Fleet", Stage.DONE, kind=ClaimKind.STAY)


@pytest.mark.parametrize(
    ("signing", "reason"),
    [(SOLD, "a move to Corby"), (RENEWED, "a new contract with Fleet"), (SOONER, "a move to Bexley")],
)
def test_a_signing_in_winter_ends_the_talk_for_the_summer(signing, reason):
    assert chance([AGREED, signing], day=DAY) < chance([AGREED], day=DAY) / 5
    assert f"{reason} has since been reported as done" in sentences([AGREED, signing])
    assert data_digest(case_of([AGREED, signing])) != data_digest(case_of([AGREED]))


@pytest.mark.parametrize(
    "winter",
    [
        pytest.param([LENT], id="only lent"),
        pytest.param([LENT, changed(january(20, "Corby", Stage.INTEREST), deal=Deal.PERMANENT)], id="may be bought"),
        pytest.param([LENT, january(20, "Corby", Stage.DONE, kind=ClaimKind.STAY)], id="lent for longer"),
        pytest.param([january(15, "Bexley", Stage.DONE)], id="the same deal, perhaps"),
        pytest.param([january(15, "Corby", Stage.TALKS)], id="not signed"),
        pytest.param([SOLD, january(16, "Corby", Stage.DENIED)], id="taken back"),
        pytest.param([january(2, "Corby", Stage.DONE), SOLD], id="known before"),
        pytest.param([january(15, "Corby", Stage.DONE, window="2020-summer")], id="a look back"),
    ],
)
def test_other_business_of_the_winter_does_not(winter):
    assert case_of([AGREED, *winter], day=DAY).destinations[0].overtaken_by is None


@pytest.mark.parametrize("day", [15, 20])
def test_what_is_told_with_a_renewal_or_after_it_stands(day):
    talk = [AGREED, january(day, "Bexley", Stage.TALKS, window="2021-summer")]
    assert chance([*talk, RENEWED], day=DAY) == chance(talk, day=DAY)


def test_a_sale_that_is_told_on_the_morning_after_the_deadline_counts():
    assert "a move to Corby" in sentences([AGREED, said(ANN, "Corby", date(2021, 2, 2), Stage.DONE)])


@pytest.mark.parametrize(
    ("claims", "kind", "judged"),
    [
        ([AGREED], MoveKind.PERMANENT, [("2021-winter", True)]),
        ([AGREED, SOONER], MoveKind.PERMANENT, [("2021-winter", True)]),
        ([AGREED], MoveKind.LOAN, [("2021-summer", False)]),
    ],
)
def test_a_sale_that_is_brought_forward_is_one_hit_for_who_told_it_for_the_summer(claims, kind, judged):
    known = world(claims, [moved(ANN, "Bexley", "2021-winter", kind=kind), *season()[1]])
    assert [(one.window, one.came_true) for one in told_by(known, date.min, DAY, date(2022, 6, 1))] == judged


def test_a_new_contract_in_winter_speaks_for_staying_in_the_summer():
    assert chance([AGREED, RENEWED], "elsewhere", day=DAY) < 0.7 * chance([AGREED, SOLD], "elsewhere", day=DAY)


@pytest.mark.parametrize(("window", "counts"), [("2021-summer", True), ("2023-summer", False)])
def test_a_free_transfer_counts_for_its_own_summer_only(window, counts):
    free = changed(said(ANN, "Corby", date(2021, 7, 5), window=window), deal=Deal.FREE)
    assert ("a free transfer" in sentences([said(ANN, "Bexley", date(2021, 7, 1), Stage.BID), free])) is counts


@pytest.mark.parametrize(
    ("day", "windows"), [(DAY, ["2021-winter", "2021-summer"]), (date(2021, 2, 9), ["2021-summer"])]
)
def test_a_club_whose_window_is_shut_hides_no_deal_of_the_open_one(day, windows):
    shut = Window("USA", "2020/21", WindowKind.WINTER, date(2021, 1, 1), date(2021, 1, 10))
    clubs = {**register().clubs, "c:miami": Club("c:miami", "Miami", country="USA")}
    known = replace(register(), clubs=clubs, windows=(*WINDOWS, shut))
    claims = [january(20, "Bexley", Stage.AGREED), january(22, "Miami", Stage.INTEREST)]
    everybody = Asked(day=day)
    found = forecasts_for(textless_world(claims, [], known, KnownBy.PUBLISHED), everybody, MODEL)
    assert [one.window for one in found] == windows
