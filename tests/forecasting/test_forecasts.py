"""What a forecast says: nothing of what is settled, the same while a done move is silent, and each reason once."""

import re
from dataclasses import replace
from datetime import date

import pytest

from mercato.forecasting.cases import CaseMaker
from mercato.forecasting.forecasts import forecast, judge
from mercato.forecasting.model import load
from mercato.forecasting.moves import MoveKind
from mercato.forecasting.periods import cases_between, items_of
from mercato.model import ClubRef, PersonFacts, Stage
from tests.forecasting.made import moved, read_late, said, world

TOLD, SIGNED, LATER = date(2021, 7, 1), date(2021, 7, 18), date(2021, 8, 15)
TALK = [said("Ann Other", "Bexley", day) for day in (TOLD, LATER)]


@pytest.fixture(scope="module")
def model():
    return load()


def on(model, day, claims, moves=()):
    return forecast(model, CaseMaker(world(claims, list(moves))).case("p:Ann Other", "2021-summer", day))


def test_a_known_move_settles_the_forecast_from_its_day_on_though_the_list_has_no_ids(model):
    move = replace(moved("Ann Other", "Bexley", day=SIGNED), from_=ClubRef("Fleet"), to=ClubRef("Bexley"))
    after = on(model, LATER, TALK, [move])
    assert (after.chances, after.joined) == ((), "Bexley")
    assert after.why_not == "joined Bexley on 2021-07-18, by list.csv"
    assert on(model, TOLD, TALK, [move]) == on(model, TOLD, TALK)


def test_a_new_contract_settles_nothing(model):
    assert on(model, LATER, TALK, [moved("Ann Other", "Fleet", day=SIGNED, kind=MoveKind.RENEWAL)]).chances


def test_what_was_settled_is_neither_a_case_nor_judged(model):
    maker = CaseMaker(world(TALK, [moved("Ann Other", "Bexley", day=SIGNED)]))
    assert [case.day for case in cases_between(maker, TOLD, LATER)] == [TOLD]
    kept = [(one.moment, one) for one in (on(model, TOLD, TALK), on(model, LATER, TALK))]
    assert [one.forecast.moment.date() for one in judge(kept, maker, date(2021, 10, 1))] == [TOLD]


def test_a_move_reported_as_done_holds_its_chance_until_there_is_news(model):
    done = [said("Ann Other", "Bexley", TOLD, Stage.DONE)]
    then, later = on(model, TOLD, done), on(model, LATER, done)
    assert later.of("c:bexley") == then.of("c:bexley") < 1
    assert later.moment.date() == LATER
    assert any("as on 2021-07-01" in reason.sentence for chance in later.chances for reason in chance.reasons)
    denied = on(model, LATER, [*done, said("Ann Other", "Bexley", SIGNED, Stage.DENIED)])
    assert denied.of("c:bexley") < then.of("c:bexley") / 2


def test_reasons_stand_once_count_properly_and_name_the_club_that_is_close(model, monkeypatch):
    monkeypatch.setattr("mercato.forecasting.forecasts._REASONS", 99)
    monkeypatch.setattr("mercato.forecasting.forecasts._LEAST_REASON", 1e-12)
    near = said("Ann Other", "Bexley", TOLD, Stage.ADVANCED)
    claims = [
        replace(near, claim=replace(near.claim, person_facts=PersonFacts(age=35))),
        said("Ann Other", "Corby", TOLD),
    ]
    rival = next(chance for chance in on(model, TOLD, claims).chances if chance.name == "Corby")
    sentences = [reason.sentence for reason in rival.reasons]
    assert sentences.count("age 35") == 1
    assert "1 report in the last seven days" in sentences
    assert not re.search(r"\b1 (other )?(report|day|club|source)s", "; ".join(sentences))
    assert any(sentence.startswith("close to Bexley") for sentence in sentences)


def test_on_a_day_with_news_a_backtest_judges_the_figure_that_is_shown(model):
    claims = [said("Ann Other", "Bexley", TOLD, Stage.DONE), said("Ann Other", "Corby", SIGNED)]
    cases = cases_between(CaseMaker(world(claims, [])), TOLD, LATER)
    shown = [{chance.outcome: chance.probability for chance in forecast(model, case).chances} for case in cases]
    assert shown == [pytest.approx(judged) for judged in model.probabilities(cases)]
    assert len(shown) == 2


DECEMBER, JANUARY = date(2021, 12, 20), date(2022, 1, 10)


def winter(here, day=DECEMBER):
    return CaseMaker(here).case("p:Ann Other", "2022-winter", day)


def test_a_look_back_on_a_closed_window_names_no_destination_and_is_no_item():
    back = said("Ann Other", "Bexley", DECEMBER, Stage.REJECTED, window="2021-summer")
    assert winter(world([back], [])) is None
    maker = CaseMaker(world([back, said("Ann Other", "Corby", DECEMBER)], []))
    assert [item.club for item in items_of(maker, cases_between(maker, DECEMBER, DECEMBER))] == ["c:corby"]
    (again,) = winter(world([back, said("Ann Other", "Bexley", DECEMBER)], [])).destinations
    assert (len(again.reports), again.earlier) == (1, 1)


def test_what_was_said_for_a_window_long_before_is_its_talk():
    claims = [said("Ann Other", "Bexley", LATER, window="2022-winter"), said("Ann Other", "Corby", LATER)]
    assert [destination.key for destination in winter(world(claims, [])).destinations] == ["c:bexley"]


def test_reports_read_late_and_newest_first_are_as_old_as_their_dates(model):
    claims = [
        said("Ann Other", "Bexley", date(2021, 12, 10), Stage.DENIED),
        said("Ann Other", "Bexley", date(2021, 11, 1), Stage.ADVANCED),
        said("Somebody Else", "Bexley", LATER, Stage.DONE),
        said("Ann Other", "Corby", LATER),
    ]
    late, in_time = winter(read_late(claims, DECEMBER, [])), winter(world(claims, []))
    assert forecast(model, late) == forecast(model, in_time)


def test_a_deal_done_shortly_before_a_winter_window_counts_as_one_done_in_it(model):
    def chance(told, day, window=None):
        claims = [said("Ann Other", "Bexley", told, Stage.DONE, window=window)]
        return forecast(model, winter(world(claims, []), day)).of("c:bexley")

    assert chance(DECEMBER, JANUARY) == chance(DECEMBER, DECEMBER) > 0.6
    assert chance(date(2021, 11, 10), DECEMBER) < 0.2
    assert chance(JANUARY, JANUARY, window="2022-summer") < 0.3


def test_what_a_changed_article_says_again_is_no_second_report():
    first = said("Ann Other", "Bexley", date(2021, 7, 1))
    again = replace(first, source=replace(first.source, id="d:2", version=2, is_edit=True))
    assert [report.document_id for report in world([again, first], []).reports.reports] == [first.source.id]


def test_the_deadline_is_a_reason_and_the_only_one_for_a_club_whose_window_has_closed(model):
    def reasons(day):
        here = world([said("Ann Other", name, date(2021, 8, 20)) for name in ("Bexley", "Corby")], [])
        case = CaseMaker(here).case("p:Ann Other", "2021-summer", day)
        first, second = case.destinations
        late = replace(second, window=replace(second.window, closes=date(2021, 9, 7)))
        chances = forecast(model, replace(case, destinations=(first, late))).chances
        return {reason.sentence: reason.factor for c in chances if c.outcome == first.key for reason in c.reasons}

    assert reasons(date(2021, 8, 31))["the window's last day"] < 0.8
    assert reasons(date(2021, 9, 1)) == {"the window closed on 2021-08-31": 0.0}
