"""Small sagas, forecast by the shipped model: each turn moves the chances the right way, and the reasons are true."""

from dataclasses import replace
from datetime import date
from types import SimpleNamespace

import pytest

from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.features import pair_signals
from mercato.forecasting.forecasts import forecast
from mercato.forecasting.kept import KeptForecast
from mercato.forecasting.model import load
from mercato.forecasting.moves import MoveKind
from mercato.forecasting.signals import Learned
from mercato.model import Attribution, ClaimKind, Deal, Link, LinkKind, Money, MoneyKind, Stage
from tests.forecasting.made import moved, said, world

MODEL = load()
ANN, BEXLEY = "Ann Other", "c:bexley"


def july(day):
    return date(2021, 7, day)


def linked(day, stage=Stage.INTEREST, to="Bexley", outlet="good.example"):
    return said(ANN, to, july(day), stage, outlet)


def changed(stored, **fields):
    return replace(stored, claim=replace(stored.claim, **fields))


def relayed(day, stage=Stage.INTEREST, outlet="poor.example"):
    credit = Attribution(chain=(Link(kind=LinkKind.OUTLET, name="The Good Paper"),))
    return changed(linked(day, stage, outlet=outlet), attribution=credit)


def case_of(claims, moves=(), day=None, window="2021-summer"):
    day = day or max(one.source.published.day for one in claims)
    return CaseMaker(world(claims, list(moves))).case(f"p:{ANN}", window, day)


def chance(claims, outcome=BEXLEY, **more):
    found = forecast(MODEL, case_of(claims, **more))
    assert sum(each.probability for each in found.chances) == pytest.approx(1)
    return found.of(outcome)


def sentences(claims, **more):
    """All that could be given as a reason for Bexley."""
    case = case_of(claims, **more)
    destination = next(each for each in case.destinations if each.key == BEXLEY)
    return "; ".join(one.sentence for one in pair_signals(case, destination, Learned()).values() if one.value)


@pytest.mark.parametrize("stage", [Stage.ADVANCED, Stage.DONE])
def test_a_relay_that_makes_more_of_it_counts_as_what_its_source_said(stage):
    drifting = [linked(1), relayed(2, stage)]
    assert chance(drifting) == chance([linked(1), relayed(2)])
    assert "close" not in sentences(drifting)


def test_a_source_that_is_cited_days_later_has_spoken_again():
    assert chance([linked(1), relayed(5, Stage.ADVANCED)]) > 2 * chance([linked(1), relayed(5)])


def test_reports_of_one_day_stand_in_the_order_of_the_rumour():
    first, second = linked(1, Stage.TALKS), linked(1, Stage.DENIED, outlet="fair.example")
    assert chance([first, second]) < chance([second, first])


def stays(day, at="Fleet", stage=Stage.INTEREST):
    return said(ANN, at, july(day), stage, kind=ClaimKind.STAY)


def test_a_loanees_wish_to_stay_speaks_for_the_club_that_would_buy_him():
    claims = [linked(1), stays(2, "Bexley"), stays(3, "Bexley")]
    assert chance(claims) > chance(claims[:1], day=july(3))
    assert chance(claims, "stay") < chance(claims[:1], "stay", day=july(3))
    assert case_of(claims).current.name == "Fleet"


def test_a_loan_is_told_by_a_list_or_by_the_club_that_he_is_said_to_leave():
    wish, loan = stays(2, "Bexley"), moved(ANN, "Bexley", "2021-winter", kind=MoveKind.LOAN)
    assert chance([wish], moves=[loan]) > 0
    assert chance([linked(1, to="Corby"), wish]) > 0
    assert chance([linked(1, to="Corby"), wish], moves=[replace(loan, kind=MoveKind.PERMANENT)]) == 0


def test_staying_is_no_move_at_his_own_club_after_he_has_arrived_or_while_a_loan_runs_on():
    assert chance([linked(1), stays(2)], "stay") > chance([linked(1)], "stay", day=july(2))
    (arrived,) = case_of([linked(1, Stage.DONE), stays(9, "Bexley")]).destinations
    assert len(arrived.reports) == 1
    winter = said(ANN, "Bexley", date(2022, 1, 5), kind=ClaimKind.STAY)
    assert not case_of([winter], [moved(ANN, "Bexley", kind=MoveKind.LOAN)], window="2022-winter").destinations


def test_the_rumour_that_a_loanee_stays_is_shown_with_the_chance_of_the_borrower():
    found = forecast(MODEL, case_of([linked(1, to="Corby"), stays(2, "Bexley"), stays(2)]))
    kept = KeptForecast(ANN, found.person_key, found.window, found.moment, found.model, found.chances)
    stay = {"kind": ClaimKind.STAY, "person": found.person_key, "window": found.window, "from_keys": (), "aliases": ()}
    shown = [kept.of(SimpleNamespace(**stay, club=club)).outcome for club in (BEXLEY, "c:fleet")]
    assert shown == [BEXLEY, "stay"]


@pytest.mark.parametrize("late", [linked(20), linked(20, Stage.REJECTED), linked(20, Stage.AGREED)])
def test_a_signing_stands_against_papers_that_lag_behind_or_look_back(late):
    claims = [linked(1, Stage.DONE, outlet="fair.example"), late]
    assert chance(claims) == chance(claims, day=date(2021, 8, 25)) > 0.8
    assert "it stands at done (fair.example, 19 days ago)" in sentences(claims)


def test_an_agreement_stands_for_a_week_against_mere_interest_and_not_against_a_refusal():
    agreed = linked(1, Stage.AGREED, outlet="fair.example")
    assert chance([agreed, linked(2)]) > 0.8
    assert chance([agreed, linked(20)]) < 0.4
    assert chance([agreed, linked(2, Stage.REJECTED), linked(3)]) < 0.4


def test_a_relay_of_what_was_said_before_a_denial_does_not_undo_it():
    claims = [linked(1, Stage.ADVANCED), linked(1, Stage.DENIED, outlet="fair.example"), relayed(2, Stage.ADVANCED)]
    assert "it stands at denied" in sentences(claims)


@pytest.mark.parametrize("end", [Stage.DENIED, Stage.WITHDRAWN])
def test_denials_lower_a_chance_however_many_and_late_they_are(end):
    denials = [linked(20 + n, end, outlet=f"{name}.example") for n, name in enumerate(("a", "b", "c"))]
    assert chance([linked(1), *denials]) < chance([linked(1)], day=july(22))
    assert "last reported 21 days ago, those against it aside" in sentences([linked(1), *denials])


def test_a_club_that_has_pulled_out_is_no_longer_close_even_when_it_is_linked_again():
    claims = [linked(1, Stage.ADVANCED), linked(2, Stage.WITHDRAWN)]
    assert chance(claims) < chance([linked(1)], day=july(2))
    assert "close" not in sentences(claims) + sentences([*claims, linked(9)])


def test_a_signing_ends_the_agreement_with_a_rival():
    claims = [linked(1), linked(5, Stage.AGREED), linked(7, Stage.DONE, "Corby")]
    assert chance(claims) < 0.05
    assert chance(claims, "c:corby") == pytest.approx(chance(claims[-1:], "c:corby"), abs=0.05)
    assert "a move to Corby has since been reported as done" in sentences(claims)


def test_a_signed_renewal_ends_the_talk_before_it_but_neither_a_loan_nor_later_talk():
    close, renewed = linked(5, Stage.ADVANCED), stays(7, stage=Stage.DONE)
    assert chance([close, renewed]) < 0.05
    assert "a new contract with Fleet" in sentences([close, renewed])
    assert chance([changed(close, deal=Deal.LOAN), renewed]) > 0.2
    assert chance([close, renewed, linked(20, Stage.ADVANCED)]) > 0.2


def test_a_renewal_that_is_refused_is_no_reason_to_stay_and_a_denied_exit_none_to_leave():
    near, refused = stays(2, stage=Stage.ADVANCED), stays(3, stage=Stage.REJECTED)
    assert chance([linked(1), near, refused], "stay") < chance([linked(1), near], "stay") - 0.1
    assert "staying" not in sentences([linked(1), near, refused])
    assert "may leave" not in sentences([linked(1), said(ANN, None, july(2), Stage.DENIED, kind=ClaimKind.EXIT)])


def test_a_signing_is_not_shared_with_the_clubs_that_its_text_names_as_beaten():
    done = linked(1, Stage.DONE)
    beaten = [replace(linked(1, to=name), source=done.source) for name in ("Corby", "Dover")]
    assert chance([done, *beaten]) == pytest.approx(chance([done]), abs=0.05)


def test_relays_of_one_origin_add_nothing_and_other_origins_do():
    outlets = ("a.example", "b.example", "c.example")
    assert chance([linked(1), *(relayed(1, outlet=name) for name in outlets)]) == chance([linked(1)])
    assert chance([linked(1), *(linked(1, outlet=name) for name in outlets)]) > 1.5 * chance([linked(1)])


def test_no_reason_says_that_an_offer_is_missing_after_a_bid_or_that_a_small_price_is_nothing():
    price = changed(said(ANN, "Fleet", july(1), None, kind=ClaimKind.PRICE), fee=Money(4e5, 4e5, "GBP", MoneyKind.FEE))
    assert "no offer named" in sentences([price, linked(2)])
    assert "no offer named" not in sentences([price, linked(2, Stage.BID)])
    assert "up to 0.4 million" in sentences([price, linked(2)])
