"""Reports that name no time, and go on with a story of another window than that of their day."""

import random
from datetime import date, timedelta
from typing import Any

import pytest

from mercato.forecasting.reports import KnownBy, reports_from
from mercato.interfaces.alerts.finding import from_rumours
from mercato.interfaces.alerts.rules import Rule
from mercato.ledger import Ledger
from mercato.model import Deal, Role, Timing
from mercato.register import Register
from mercato.rumours.store import RumourStore
from mercato.rumours.verdicts import Judged
from tests.rumours.made import at, book, move, say, tables
from tests.rumours.test_turns import step

Told = tuple[str, str, dict[str, Any]]
JANUARY, SUMMER = Timing("in January", "2025-winter"), Timing("next summer", "2025-summer")
FOR_SUMMER = ("2024-10-20", "Marca", step("interest", when=SUMMER))
DEADLINE_DAY = ("2024-08-30", "Marca", step("agreed"))
BOTH = {"2025-summer": 1, "2025-winter": 1}
SIGNED = ("2025-01-10", "Marca", step("done", when=SUMMER))
WANTED = ("2025-01-10", "Marca", step("interest", when=SUMMER))
AGREED = ("2025-01-10", "Marca", step("agreed", when=SUMMER))
PARTED = {"2024-summer": 1, "2025-winter": 1}


def relay(stage: str, **more: Any) -> dict[str, Any]:
    return step(stage, cites=["Marca"], **more)


def coach(day: str, stage: str) -> Told:
    return f"2024-{day}", "Marca", step(stage, role=Role.COACH)


STORIES: dict[str, tuple[list[Told], dict[str, int]]] = {
    "a relay": ([FOR_SUMMER, ("2024-10-21", "Bild", relay("interest"))], {"2025-summer": 2}),
    "on the same day": ([FOR_SUMMER, ("2024-10-20", "Bild", relay("interest"))], {"2025-summer": 2}),
    "its own sequel": ([FOR_SUMMER, ("2024-10-25", "Marca", step("talks"))], {"2025-summer": 2}),
    "another origin": ([FOR_SUMMER, ("2024-10-21", "Bild", step("interest"))], BOTH),
    "before it": ([FOR_SUMMER, ("2024-10-05", "Bild", relay("interest"))], BOTH),
    "weeks later": ([FOR_SUMMER, ("2024-11-20", "Bild", relay("interest"))], BOTH),
    "a time of its own": ([FOR_SUMMER, ("2024-10-21", "Bild", relay("interest", when=JANUARY))], BOTH),
    "a bid": ([FOR_SUMMER, ("2024-10-25", "Marca", step("bid"))], BOTH),
    "a relay in an open window": (
        [("2025-01-10", "Marca", step("interest", when=SUMMER)), ("2025-01-11", "Bild", relay("interest"))],
        {"2025-summer": 2},
    ),
    "a sequel in an open window": (
        [("2025-01-10", "Marca", step("interest", when=SUMMER)), ("2025-01-15", "Marca", step("talks"))],
        BOTH,
    ),
    "a denial": ([FOR_SUMMER, ("2024-10-20", "Bild", step("denied"))], {"2025-summer": 2}),
    "a withdrawal": ([FOR_SUMMER, ("2024-11-20", "Bild", step("withdrawn"))], {"2025-summer": 2}),
    "a denial beside a story for January": (
        [("2024-10-10", "AS", step("talks", when=JANUARY)), FOR_SUMMER, ("2024-10-22", "Bild", step("denied"))],
        {"2025-summer": 1, "2025-winter": 2},
    ),
    "not now": (
        [("2025-01-10", "Marca", step("interest", when=SUMMER)), ("2025-01-15", "Bild", step("withdrawn"))],
        BOTH,
    ),
    "a prompt denial in an open window": ([WANTED, ("2025-01-11", "Bild", step("denied"))], {"2025-summer": 2}),
    "a denial in it beside the autumn's story for January": (
        [("2024-12-10", "AS", step("talks", when=JANUARY)), WANTED, ("2025-01-11", "Bild", step("denied"))],
        {"2025-summer": 1, "2025-winter": 2},
    ),
    "a denial weeks later in it": ([WANTED, ("2025-01-28", "Bild", step("denied"))], BOTH),
    "a pre-contract falls through": ([AGREED, ("2025-01-28", "Bild", step("withdrawn"))], {"2025-summer": 2}),
    "it is not brought forward": ([AGREED, ("2025-01-28", "Bild", step("withdrawn", when=JANUARY))], BOTH),
    "no loan until then": ([AGREED, ("2025-01-28", "Bild", step("withdrawn", deal=Deal.LOAN))], BOTH),
    "who is signed is given up only for now": ([SIGNED, ("2025-01-28", "Bild", step("withdrawn"))], BOTH),
    "a signing is not denied away": ([SIGNED, ("2025-01-12", "Bild", step("denied"))], BOTH),
    "talks, a pre-contract, its end": (
        [("2025-01-03", "AS", step("talks")), AGREED, ("2025-01-28", "Bild", step("withdrawn"))],
        {"2025-summer": 3},
    ),
    "not now, passed on without the time": (
        [AGREED, ("2025-01-27", "Marca", step("withdrawn", when=JANUARY)), ("2025-01-28", "AS", relay("withdrawn"))],
        {"2025-summer": 1, "2025-winter": 2},
    ),
    "denied and told again": (
        [AGREED, ("2025-01-11", "Bild", step("denied")), ("2025-01-15", "AS", step("agreed"))],
        {"2025-summer": 3},
    ),
    "a further step in an open window": (
        [("2025-01-10", "Marca", step("interest", when=SUMMER)), ("2025-01-15", "Bild", relay("talks"))],
        BOTH,
    ),
    "a signing told without its time": ([SIGNED, ("2025-01-11", "Bild", step("done"))], {"2025-summer": 2}),
    "a signing told before its time is": ([("2025-01-09", "Bild", step("done")), SIGNED], {"2025-summer": 2}),
    "brought forward": ([SIGNED, ("2025-01-12", "Bild", step("done", when=JANUARY))], BOTH),
    "talks before a deadline": (
        [("2025-01-28", "Bild", step("talks")), ("2025-02-12", "Marca", step("done", when=SUMMER))],
        BOTH,
    ),
    "brought forward days later": ([SIGNED, ("2025-01-20", "Bild", step("done"))], BOTH),
    "brought forward at the deadline": (
        [("2025-01-22", "Marca", step("done", when=SUMMER)), ("2025-01-31", "Bild", step("done"))],
        BOTH,
    ),
    "brought forward by a new bid": (
        [SIGNED, ("2025-01-15", "Bild", step("bid")), ("2025-01-17", "AS", step("done"))],
        {"2025-summer": 1, "2025-winter": 2},
    ),
    "lent until he is bought": ([SIGNED, ("2025-01-11", "Bild", step("done", deal=Deal.LOAN))], BOTH),
    "the talks before a signing": ([("2025-01-03", "Bild", step("talks")), SIGNED], {"2025-summer": 2}),
    "talks for January before it": ([("2025-01-03", "Bild", step("talks", when=JANUARY)), SIGNED], BOTH),
    "a refusal before it": ([("2025-01-08", "Bild", step("rejected")), SIGNED], BOTH),
    "talks long before it": ([("2024-11-03", "Bild", step("talks")), SIGNED], BOTH),
    "they will try again": ([DEADLINE_DAY, ("2024-09-01", "Bild", relay("interest"))], PARTED),
    "an appointment told again": ([coach("08-25", "done"), coach("09-10", "done")], {"2024-summer": 2}),
    "a denial after the deadline": ([DEADLINE_DAY, ("2024-09-04", "Bild", step("denied"))], {"2024-summer": 2}),
    "a denial weeks after it": ([DEADLINE_DAY, ("2024-09-24", "Bild", step("denied"))], PARTED),
    "a relay after the deadline": ([DEADLINE_DAY, ("2024-09-01", "Bild", relay("bid"))], {"2024-summer": 2}),
    "a relay a week after it": ([DEADLINE_DAY, ("2024-09-07", "Bild", relay("bid"))], PARTED),
    "a coach across the deadline": ([coach("08-25", "talks"), coach("09-10", "done")], {"2025-winter": 2}),
    "a coach done in the days after it": (
        [coach("08-29", "talks"), coach("09-01", "agreed"), coach("09-02", "done")],
        {"2024-summer": 3},
    ),
    "a coach after a silence": ([coach("08-01", "talks"), coach("09-10", "done")], PARTED),
}


@pytest.mark.parametrize("name", STORIES)
@pytest.mark.parametrize("backwards", [False, True], ids=["in turn", "backwards"])
def test_the_windows_of_a_story(ledger: Ledger, register: Register, name: str, backwards: bool) -> None:
    told, reports = STORIES[name]
    store = RumourStore(ledger, register)
    for day, outlet, claim in reversed(told) if backwards else told:
        say(ledger, day, outlet, claim)
        store.update()
    for rumours in (store.rumours(), book(ledger, register, "2025-02-15").rumours()):
        assert {one.window: len(one.reports) for one in rumours} == reports


def test_a_coach_who_agrees_after_the_deadline_is_open_under_his_old_id(ledger: Ledger, register: Register) -> None:
    say(ledger, *coach("08-25", "talks"))
    (before,) = book(ledger, register).rumours()
    say(ledger, *coach("09-01", "agreed"))
    held = book(ledger, register, "2024-09-05")
    assert held.standing(held.rumour(before.id)).status == "open"
    assert book(ledger, register).rumour(before.id).stage == "agreed"


@pytest.mark.parametrize(("day", "status"), [("09-05", "off"), ("11-05", "window closed")])
def test_an_appointment_just_after_the_deadline_ends_the_candidates_before_it(
    ledger: Ledger, register: Register, day: str, status: str
) -> None:
    say(ledger, *coach("08-25", "talks"))
    say(ledger, f"2024-{day}", "Bild", move("Bea Lindqvist", "Arsenal", stage="done", role=Role.COACH))
    for held in (book(ledger, register), book(ledger, register, "2024-12-01")):
        assert [held.standing(one).status for one in held.rumours() if one.stage == "talks"] == [status]


def test_a_report_that_changes_its_window_is_not_alerted_again(ledger: Ledger, register: Register) -> None:
    said = {}
    for told in (coach("08-25", "talks"), coach("09-10", "done")):
        say(ledger, *told)
        held = book(ledger, register)
        (rumour,) = held.rumours()
        said[rumour.window] = [alert.key for alert in from_rumours(held, Rule("all"), at("2024-08-24"))]
    (before,), (after, _) = said["2024-summer"], said["2025-winter"]
    assert before == after


def test_who_is_wanted_for_the_summer_outlasts_the_caretaker(ledger: Ledger, register: Register) -> None:
    say(ledger, "2025-01-20", "Marca", step("interest", role=Role.COACH, when=SUMMER))
    say(ledger, "2025-01-30", "Bild", move("Bea Lindqvist", "Arsenal", stage="done", role=Role.COACH))
    held = book(ledger, register, "2025-02-10")
    assert [held.standing(one).status for one in held.rumours() if one.stage == "interest"] == ["open"]


@pytest.mark.parametrize(("relayed", "window"), [("21", "2025-summer"), ("05", "2025-winter")])
def test_forecasts_file_a_relay_as_rumours_do(ledger: Ledger, register: Register, relayed: str, window: str) -> None:
    say(ledger, *FOR_SUMMER)
    say(ledger, f"2024-10-{relayed}", "Bild", relay("interest"))
    reports = reports_from(ledger.claims(), book(ledger, register).names, Judged(), KnownBy.SEEN, lambda _: ()).reports
    assert [report.filed_under for report in reports if report.cited] == [window]


def test_forecasts_do_not_move_talks_by_a_later_signing(ledger: Ledger, register: Register) -> None:
    for told in (("2025-01-03", "Bild", step("talks")), SIGNED, ("2025-01-11", "AS", step("done"))):
        say(ledger, *told)
    reports = reports_from(ledger.claims(), book(ledger, register).names, Judged(), KnownBy.SEEN, lambda _: ()).reports
    assert [report.filed_under for report in reports] == ["2025-winter", "2025-summer", "2025-summer"]


def test_a_relay_goes_back_when_its_source_takes_the_time_out(ledger: Ledger, register: Register) -> None:
    store = RumourStore(ledger, register)
    say(ledger, *FOR_SUMMER, key="scoop")
    say(ledger, "2024-10-21", "Bild", relay("interest"))
    store.update()
    say(ledger, "2024-10-20", "Marca", key="scoop")
    store.update()
    assert [one.window for one in store.rumours()] == ["2025-winter"]


@pytest.mark.parametrize("seed", range(6))
def test_one_by_one_in_any_order_gives_the_rows_of_a_rebuild(ledger: Ledger, register: Register, seed: int) -> None:
    dice, store = random.Random(seed), RumourStore(ledger, register)
    for _ in range(25):
        day = date(2024, 8, 24) + timedelta(days=dice.randrange(30))
        claim = step(
            dice.choice(["interest", "talks", "bid", "denied", "withdrawn", "done"]),
            cites=dice.choice([[], ["Marca"]]),
            when=dice.choice([None, None, None, JANUARY, SUMMER]),
            role=Role.COACH if seed % 2 else Role.PLAYER,
        )
        say(ledger, str(day), dice.choice(["Marca", "Bild", "AS"]), claim, key=f"article {dice.randrange(18)}")
        store.update()
    kept = tables(ledger)
    store.rebuild()
    assert tables(ledger) == kept
    assert {r.id: r.reports for r in store.rumours()} == {
        r.id: r.reports for r in book(ledger, register, "2030-01-01").rumours()
    }


def test_a_change_keeps_its_id_when_another_report_moves_it(ledger: Ledger, register: Register) -> None:
    held, ids = book(ledger, register), {}
    for told in (("2025-01-03", "Bild", step("talks")), AGREED):
        say(ledger, *told)
        change = next(one for one in held.changes(at("2024-01-01")) if one.report.outlet == "Bild")
        ids[change.rumour.window] = held.change_id(change)
    assert ids["2025-winter"] == ids["2025-summer"]


def test_two_changes_of_one_text_have_two_ids(ledger: Ledger, register: Register) -> None:
    say(ledger, *FOR_SUMMER)
    say(ledger, "2024-10-20", "Bild", relay("interest"), step("bid", when=JANUARY))
    held = book(ledger, register)
    changes = held.changes(at("2024-01-01"))
    assert len(set(map(held.change_id, changes))) == len(changes)
