"""A move that hangs on another player: what has become of him counts from the day on which it is known."""

from dataclasses import replace

import pytest

from mercato.forecasting.forecasts import forecast
from mercato.model import ClaimKind, Condition, PersonRef, Stage
from tests.forecasting.made import club, moved, said
from tests.forecasting.test_sagas import BEXLEY, MODEL, case_of, changed, july, linked

BO = PersonRef("Bo Keeper", "p:Bo Keeper")
LEAVES = Condition("if Keeper leaves", kind=ClaimKind.EXIT, person=BO, from_=club("Bexley"))
MISSED = Condition("if they miss out on Keeper", kind=ClaimKind.MOVE, person=BO, negated=True)
SOLD = said(BO.name, "Corby", july(10), Stage.DONE, from_="Bexley")
GONE = changed(said(BO.name, None, july(10), Stage.DONE, kind=ClaimKind.EXIT), from_=club("Bexley"))
CAME = said(BO.name, "Bexley", july(10), Stage.DONE)
RENEWED = said(BO.name, "Bexley", july(10), Stage.DONE, kind=ClaimKind.STAY)
MET, FAILED = "its condition is met: Bo Keeper ", "its condition has failed: Bo Keeper "


def told(condition, others, day=12, moves=()):
    """The chance of the move, and the lines on its condition."""
    case = case_of([changed(linked(5), condition=condition), *others], moves, july(day))
    (chance,) = (one for one in forecast(MODEL, case).chances if one.outcome == BEXLEY)
    return chance.probability, [reason.sentence for reason in chance.reasons if reason.signal == "condition"]


@pytest.mark.parametrize(
    ("condition", "news", "line"),
    [
        (LEAVES, SOLD, MET + "is reported to have joined Corby"),
        (LEAVES, GONE, MET + "is reported to have left Bexley"),
        (replace(LEAVES, person=PersonRef("Keeper")), SOLD, MET + "is reported to have joined Corby"),
        (LEAVES, RENEWED, FAILED + "is reported to be staying with Bexley"),
        (replace(LEAVES, kind=ClaimKind.STAY), SOLD, FAILED + "is reported to have joined Corby"),
        (replace(LEAVES, kind=ClaimKind.STAY, negated=True), SOLD, MET + "is reported to have joined Corby"),
        (MISSED, CAME, FAILED + "is reported to have joined Bexley"),
        (MISSED, said(BO.name, "Corby", july(10), Stage.DONE), MET + "is reported to have joined Corby"),
    ],
)
def test_a_condition_that_is_met_counts_as_none_and_one_that_has_failed_is_told(condition, news, line):
    chance, lines = told(condition, [news])
    assert lines == [line]
    assert (chance == told(None, [news])[0]) is line.startswith(MET)
    assert told(condition, [news], day=9) == told(condition, [], day=9)


@pytest.mark.parametrize(
    ("condition", "news"),
    [
        (LEAVES, [changed(SOLD, stage=Stage.AGREED)]),
        (LEAVES, [changed(SOLD, confidence=0.5)]),
        (LEAVES, [SOLD, said(BO.name, "Corby", july(11), Stage.DENIED, from_="Bexley")]),
        (LEAVES, [said(BO.name, "Corby", july(10), Stage.DONE, from_="Bexley", window="2022-summer")]),
        (LEAVES, [CAME]),
        (LEAVES, [said(BO.name, "Bexley", july(1), Stage.DONE, kind=ClaimKind.STAY)]),
        (LEAVES, [RENEWED, said(BO.name, "Corby", july(11), Stage.BID, from_="Bexley")]),
        (MISSED, [changed(GONE, from_=club("Fleet"))]),
    ],
    ids=["agreed", "misread", "denied", "next year", "arrived", "renewed before", "a bid since", "released"],
)
def test_a_condition_stays_open(condition, news):
    assert told(condition, news)[1] == []


@pytest.mark.parametrize(
    ("day", "lines"), [(july(10), [MET + "joined Corby, by list.csv"]), (july(13), []), (None, [])]
)
def test_a_listed_move_counts_once_it_is_known(day, lines):
    move = replace(moved(BO.name, "Corby", from_="Bexley", day=day), person=BO)
    assert told(LEAVES, [], moves=[move])[1] == lines


@pytest.mark.parametrize(("to", "state"), [("Fleet", FAILED), ("Dover", MET)])
def test_as_in_the_chains_it_matters_in_an_exchange_alone_where_the_clubs_own_player_goes(to, state):
    goes = replace(LEAVES, kind=ClaimKind.MOVE, to=club(to))
    assert told(goes, [SOLD])[1] == [state + "is reported to have joined Corby"]
