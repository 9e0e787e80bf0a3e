"""The record of sources: stayers count, copies stand apart, few cases give no rate, many give nearly their own."""

from dataclasses import replace
from datetime import date

import pytest

from mercato.forecasting.moves import MoveKind
from mercato.forecasting.records import Count, fit_beta, records, told_by
from mercato.forecasting.reports import KnownBy
from mercato.interfaces.forecasting import RECORD_COLUMNS, record_row
from mercato.model import Attribution, Link, LinkKind, Stage
from mercato.register import load_shipped
from tests.forecasting.made import moved, read_late, said, textless_world, world

DAY = date(2021, 7, 1)
LATER = date(2021, 9, 5)


def record_of(claims, moves, source="good"):
    here = world(claims, moves)
    found = records(told_by(here, date(2021, 1, 1), LATER, LATER), here.register)
    return next(record for record in found if record.source == source)


def many(count, hits):
    claims = [said(f"P{n} Q", "Bexley", DAY) for n in range(count)]
    return claims, [moved("Cover All", "Bexley"), *(moved(f"P{n} Q", "Bexley") for n in range(hits))]


def test_stayers_stay_in_the_denominator():
    record = record_of(*many(20, 5))
    assert record.all == Count(20, 5)
    assert record.low < record.rate < record.high
    assert "5 of 20" in record.says


def test_with_few_cases_there_is_no_rate_and_it_is_said():
    record = record_of(*many(4, 4))
    assert record.rate is None
    assert record.says == "4 of 4 came true: too few to say"


def test_a_rumour_counts_once_for_a_source_however_often_it_is_told():
    claims, moves = many(12, 3)
    again = [said(f"P{n} Q", "Bexley", date(2021, 7, 9)) for n in range(12)]
    assert record_of([*claims, *again], moves).all == Count(12, 3)


def test_first_reports_and_copies_stand_apart():
    claims, moves = many(12, 3)
    copies = [said(f"P{n} Q", "Bexley", date(2021, 7, 9), outlet="fair.example") for n in range(12)]
    assert record_of([*claims, *copies], moves).firsts == Count(12, 3)
    copier = record_of([*claims, *copies], moves, "fair.example")
    assert (copier.firsts, copier.copies) == (Count(0, 0), Count(12, 3))


def test_what_was_denied_and_then_happened_is_counted_apart():
    claims = [said("P0 Q", "Bexley", DAY, Stage.DENIED), said("P1 Q", "Bexley", DAY, Stage.DENIED)]
    record = record_of(claims, [moved("P0 Q", "Bexley")])
    assert record.denied == Count(2, 1)
    assert record.all == Count(0, 0)


def test_unknown_outcomes_are_left_out_and_counted():
    claims, moves = many(12, 3)
    record = record_of([*claims, said("P99 Q", "Dover", DAY, from_=None)], moves)
    assert (record.all.n, record.unknown) == (12, 1)


def test_lead_time_is_from_the_first_report_to_when_it_was_known():
    claims = [said("P0 Q", "Bexley", DAY)]
    assert record_of(claims, [moved("P0 Q", "Bexley", day=date(2021, 7, 21))]).lead_days == 20


def test_rates_of_many_alike_are_drawn_together_and_of_unlike_ones_are_not():
    alike = fit_beta([Count(20, 4)] * 30)
    unlike = fit_beta([Count(20, 0)] * 15 + [Count(20, 14)] * 15)
    assert alike[0] == pytest.approx(0.2, abs=0.03)
    assert alike[1] > 60 > 10 > unlike[1]


def test_a_rumour_is_judged_in_the_window_it_names_and_a_look_back_not_at_all():
    claims = [
        said("P0 Q", "Bexley", date(2021, 1, 10), window="2021-summer"),
        said("P1 Q", "Bexley", DAY, Stage.DONE, window="2021-winter"),
    ]
    record = record_of(claims, [moved("P0 Q", "Bexley"), moved("P1 Q", "Bexley", "2021-winter")])
    assert (record.all, record.unknown) == (Count(1, 1), 0)


def test_who_published_first_is_first_whichever_was_read_first():
    claims = [said("P0 Q", "Bexley", date(2021, 7, 9), outlet="fair.example"), said("P0 Q", "Bexley", DAY)]
    here = read_late(claims, LATER, [moved("P0 Q", "Bexley", day=date(2021, 7, 21))])
    told = {one.source.key: (one.first, one.lead_days, one.came_true) for one in told_by(here, DAY, LATER, LATER)}
    assert told == {"good": (True, 20, True), "fair.example": (False, 12, True)}


def test_who_tells_a_move_after_it_was_made_has_foretold_nothing():
    claims = [said("P0 Q", "Bexley", DAY), said("P0 Q", "Bexley", date(2021, 7, 22), Stage.DONE, "fair.example")]
    here = world(claims, [moved("P0 Q", "Bexley"), moved("P0 Q", "Bexley", day=date(2021, 7, 21))])
    assert [(one.source.key, one.lead_days) for one in told_by(here, DAY, LATER, LATER)] == [("good", 20)]


@pytest.mark.parametrize(("outlet", "is_first"), [("mirror.co.uk", False), ("theathletic.com", True)])
def test_who_credits_another_is_not_first_unless_that_is_its_own_journalist(outlet, is_first):
    told = said("P0 Q", "Bexley", DAY, outlet=outlet)
    cited = Attribution((Link(LinkKind.JOURNALIST, "David Ornstein"),))
    claims = [replace(told, claim=replace(told.claim, attribution=cited))]
    here = textless_world(claims, [], load_shipped(), KnownBy.PUBLISHED)
    assert [one.first for one in told_by(here, DAY, LATER, LATER)] == [True, is_first]


@pytest.mark.parametrize(("stage", "judged"), [(Stage.DONE, []), (Stage.ADVANCED, [True])])
def test_who_has_a_move_done_on_its_day_has_foretold_nothing(stage, judged):
    announced = said("P0 Q", "Ashford", DAY, Stage.DONE, "ashford.example")
    here = world([announced, said("P0 Q", "Ashford", DAY, stage)], [])
    assert [one.came_true for one in told_by(here, DAY, LATER, LATER)] == judged


@pytest.mark.parametrize(
    ("kind", "seller", "judged"),
    [(MoveKind.PERMANENT, "Fleet", []), (MoveKind.PERMANENT, "Bexley", [False]), (MoveKind.LOAN, "Fleet", [False])],
)
def test_who_names_a_beaten_rival_after_the_sale_has_not_missed(kind, seller, judged):
    here = world([said("P0 Q", "Corby", date(2021, 7, 3), from_=seller)], [moved("P0 Q", "Bexley", day=DAY, kind=kind)])
    assert [one.came_true for one in told_by(here, DAY, LATER, LATER)] == judged


@pytest.mark.parametrize(("joined", "hits"), [("Bexley", 1), ("Corby", 0)])
def test_who_began_with_a_refused_bid_answers_for_the_agreement_told_later(joined, hits):
    claims = [said("P0 Q", "Bexley", DAY, Stage.REJECTED), said("P0 Q", "Bexley", date(2021, 7, 9), Stage.AGREED)]
    record = record_of(claims, [moved("P0 Q", joined)])
    assert record.all == record.firsts == record.denied == Count(1, hits)
    assert record_of(claims, []).unknown == 1


@pytest.mark.parametrize(("before", "firsts"), [(Stage.DENIED, 1), (Stage.REJECTED, 0)])
def test_who_tells_what_another_had_only_denied_is_no_copy(before, firsts):
    claims = [said("P0 Q", "Bexley", DAY, before, "fair.example"), said("P0 Q", "Bexley", date(2021, 7, 9))]
    assert record_of(claims, [moved("P0 Q", "Bexley")]).firsts.n == firsts


@pytest.mark.parametrize(
    ("outlet", "group"), [("gazzetta.it", "newspaper in Italian"), ("David Ornstein", "journalist of The Athletic")]
)
def test_a_group_is_told_in_names_not_codes(outlet, group):
    here = textless_world([said("P0 Q", "Bexley", DAY, outlet=outlet)], [], load_shipped(), KnownBy.PUBLISHED)
    assert [one.group for one in records(told_by(here, DAY, LATER, LATER), here.register)] == [group]


def test_who_came_second_on_his_own_word_is_not_said_to_copy():
    claims = [said("P0 Q", "Bexley", DAY, outlet="fair.example"), said("P0 Q", "Bexley", date(2021, 7, 9))]
    row = record_row(record_of(claims, [moved("P0 Q", "Bexley")]))
    assert RECORD_COLUMNS[row.index("1/1")] == "later"
