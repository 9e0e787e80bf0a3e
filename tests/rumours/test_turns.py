"""A story with turns: which reports move its stage, which fees and contracts are overtaken, what closes it."""

from typing import Any

import pytest

from mercato.ledger import Ledger
from mercato.model import ClaimKind, Money, MoneyKind, Timing
from mercato.model.reports import Newness
from mercato.model.rumours import Rumour
from mercato.register import Register
from mercato.rumours.club_view import club_view
from tests.rumours.made import book, move, say
from tests.rumours.test_paths import ADA, only


def tell(ledger: Ledger, *reports: tuple[str, str, dict[str, Any]]) -> None:
    for day, outlet, claim in reports:
        say(ledger, f"2024-07-{day}", outlet, claim)


def step(stage: str, millions: float = 0, kind: MoneyKind = MoneyKind.FEE, **more: Any) -> dict[str, Any]:
    fee = Money(millions * 1e6, millions * 1e6, "EUR", kind) if millions else None
    return move(ADA, "Arsenal", "Roma", stage, fee=fee, **more)


def bound(kind: ClaimKind, club: str, until: str | None, stage: str | None = None) -> dict[str, Any]:
    return move(ADA, None, stage=stage, kind=kind, club=club, until=until)


def stages(rumour: Rumour) -> list[str]:
    return [point.stage for point in rumour.timeline]


def statuses(ledger: Ledger, register: Register) -> dict[str, str]:
    held = book(ledger, register, "2024-07-30")
    return {f"{r.kind} {r.club_name}": held.standing(r).status for r in held.rumours()}


@pytest.mark.parametrize(
    ("later", "confidence", "stands"),
    [
        ("rejected", 0.9, "done"),
        ("withdrawn", 0.9, "withdrawn"),
        ("denied", 0.9, "denied"),
        ("rejected", 0.5, "rejected"),
    ],
)
def test_a_look_back_does_not_undo_a_signing(
    ledger: Ledger, register: Register, later: str, confidence: float, stands: str
) -> None:
    tell(ledger, ("01", "Marca", step("done", confidence=confidence)), ("03", "Bild", step(later)))
    assert only(ledger, register).stage == stands


def test_drift_leaves_the_stage_to_those_who_know(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("interest")), ("02", "Bild", step("advanced", cites=["Marca"])))
    tell(ledger, ("04", "Kicker", step("talks")))
    rumour = only(ledger, register)
    assert stages(rumour) == ["interest", "talks"]
    assert Newness.NEW_STAGE in rumour.reports[-1].new


@pytest.mark.parametrize(
    ("first", "day", "then"), [("interest", "09", "talks"), ("talks", "02", "bid"), ("advanced", "02", "done")]
)
def test_a_source_that_is_seen_through_others_can_go_on(
    ledger: Ledger, register: Register, first: str, day: str, then: str
) -> None:
    tell(ledger, ("01", "Bild", step(first, cites=["Marca"])), (day, "Kicker", step(then, cites=["Marca"])))
    assert only(ledger, register).reports[-1].new == (Newness.NEW_STAGE,)


@pytest.mark.parametrize(
    ("stage", "day", "stands"), [("interest", "20", "rejected"), ("bid", "02T20:00", "rejected"), ("bid", "09", "bid")]
)
def test_a_late_relay_takes_no_refusal_back(
    ledger: Ledger, register: Register, stage: str, day: str, stands: str
) -> None:
    tell(ledger, ("01", "Marca", step(stage)), ("02T08:00", "Kicker", step("rejected")))
    tell(ledger, (day, "Bild", step(stage, cites=["Marca"])))
    assert only(ledger, register).stage == stands


def test_an_outlet_that_uses_its_background_again_tells_news(ledger: Ledger, register: Register) -> None:
    text = " ".join(f"word{n} stands in its own place here and nowhere else, says number {n}." for n in range(12))
    say(ledger, "2024-07-01", "Marca", step("talks"), text=text)
    say(ledger, "2024-07-05", "Marca", step("done"), text=f"A new opening. {text}")
    rumour = only(ledger, register)
    assert (rumour.stage, rumour.reports[-1].role) == ("done", "update")


def test_a_journalist_and_his_paper_are_one_in_separate_reports(ledger: Ledger, register: Register) -> None:
    tell(
        ledger,
        ("01", "Marca", step("talks", 30, journalists=["David Ornstein"])),
        ("02", "The Athletic", step("talks", 30)),
    )
    rumour = only(ledger, register)
    assert [node.name for node in rumour.independent_origins] == ["David Ornstein"]
    assert len(rumour.fees) == 1


@pytest.mark.parametrize("later", [("20", "Bild", step("talks")), ("20", "AS", step("talks", cites=["Bild"]))])
def test_who_denied_it_first_did_not_report_it_first(
    ledger: Ledger, register: Register, later: tuple[str, str, dict[str, Any]]
) -> None:
    tell(ledger, ("01", "Kicker", step("denied", cites=["Bild"])), ("10", "Marca", step("interest")), later)
    lead = only(ledger, register).lead
    assert (lead.first, lead.next) == (("Marca",), "Bild")


def test_a_look_back_that_is_told_later_makes_no_story_recycled(ledger: Ledger, register: Register) -> None:
    tell(
        ledger, ("01", "Marca", step("interest")), ("20", "Bild", step("rejected", when=Timing("then", "2024-winter")))
    )
    assert not any(Newness.RECYCLED in r.reports[0].new for r in book(ledger, register).rumours())


def test_a_bid_is_no_story_warmed_up(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-01-10", "Marca", step("interest"))
    say(ledger, "2024-07-10", "Marca", step("bid"))
    assert Newness.NEW_STAGE in book(ledger, register).rumours()[0].reports[0].new


@pytest.mark.parametrize(
    ("told", "millions"),
    [
        ([step("bid", 45), step("rejected", 45), step("bid", 60), step("bid", 45, cites=["Marca"])], 60),
        ([step("bid", 45), step("rejected"), step("interest"), step("bid", 60)], 60),
        ([step("talks", 45), step("talks", 45), step("done", 70), step("rejected", 55)], 70),
        ([step("talks", 1, MoneyKind.LOAN_FEE), step("talks", 1, MoneyKind.LOAN_FEE), step("bid", 13)], 13),
        ([step("talks", 30), step("denied", 90)], 30),
    ],
)
def test_fees_that_are_overtaken_neither_count_nor_clash(
    ledger: Ledger, register: Register, told: list[dict[str, Any]], millions: float
) -> None:
    tell(ledger, *zip(("01", "02", "03", "04"), ("Marca", "Bild", "Kicker", "AS"), told, strict=False))
    rumour = only(ledger, register)
    fee = book(ledger, register).standing(rumour).fee
    assert (fee and (fee.low, fee.high), rumour.conflicts) == ((millions * 1e6, millions * 1e6), ())


def test_a_renewal_replaces_the_end_that_many_named_before(ledger: Ledger, register: Register) -> None:
    old = bound(ClaimKind.CONTRACT, "Roma", "2025")
    tell(ledger, ("01", "Marca", old), ("02", "Bild", old), ("09", "AS", bound(ClaimKind.STAY, "Roma", "2029", "done")))
    (rumour,) = book(ledger, register).rumours()
    assert (rumour.contract, rumour.conflicts) == ("2029", ())


def test_the_contract_with_the_buyer_does_not_clash_with_the_old_one(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", bound(ClaimKind.CONTRACT, "Roma", "2025"))
    say(ledger, "2024-07-09", "Bild", step("done"), bound(ClaimKind.CONTRACT, "Arsenal", "2029"))
    assert only(ledger, register).conflicts == ()


def test_who_has_arrived_may_be_lent_on(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("done")), ("09", "Bild", move(ADA, "Fulham", "Arsenal")))
    assert statuses(ledger, register) == {"move Arsenal": "done", "move Fulham": "open"}


def test_who_has_left_does_not_stay(ledger: Ledger, register: Register) -> None:
    left = move(ADA, None, "Roma", "done", kind=ClaimKind.EXIT)
    tell(ledger, ("01", "Marca", bound(ClaimKind.STAY, "Roma", None, "agreed")), ("09", "Bild", left))
    assert statuses(ledger, register)["stay Roma"] == "elsewhere"
    tell(ledger, ("20", "AS", bound(ClaimKind.STAY, "Roma", None, "talks")))
    assert statuses(ledger, register)["stay Roma"] == "open"


def test_one_slip_does_not_give_a_club_the_contract_of_anothers_player(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", move(ADA, "Arsenal", "Lazio")), ("02", "Bild", step("interest")))
    say(ledger, "2024-07-03", "AS", move(ADA, "Fulham", "Roma"), bound(ClaimKind.CONTRACT, "Roma", "2025"))
    held = book(ledger, register, "2024-07-10")
    assert [len(club_view(held, club).contracts) for club in ("Roma", "Lazio")] == [1, 0]


@pytest.mark.parametrize(("day", "stands"), [("16", "withdrawn"), ("25", "agreed")])
def test_a_relay_just_after_a_collapse_does_not_revive_the_deal(
    ledger: Ledger, register: Register, day: str, stands: str
) -> None:
    tell(ledger, ("10", "Bild", step("agreed")), ("15", "Kicker", step("withdrawn")))
    tell(ledger, (day, "AS", step("agreed", cites=["Bild"])))
    assert only(ledger, register).stage == stands


@pytest.mark.parametrize(("pounds", "is_new"), [(42.0, False), (55.0, True)])
def test_a_fee_in_other_money_is_news_only_where_it_is_another_fee(
    ledger: Ledger, register: Register, pounds: float, is_new: bool
) -> None:
    converted = step("bid", cites=["Marca"]) | {"fee": Money(pounds * 1e6, pounds * 1e6, "GBP")}
    tell(ledger, ("01", "Marca", step("bid", 50)), ("02", "Daily Mail", converted))
    rumour = only(ledger, register)
    assert (Newness.NEW_FACT in rumour.reports[-1].new, len(rumour.fees)) == (is_new, 1 + is_new)


@pytest.mark.parametrize(("stage", "fees"), [("agreed", [60e6]), ("interest", [])])
def test_what_a_deal_is_worth_is_its_fee_once_it_is_agreed(
    ledger: Ledger, register: Register, stage: str, fees: list[float]
) -> None:
    tell(ledger, ("01", "Marca", step(stage) | {"fee": Money(60e6, 60e6, "EUR", MoneyKind.VALUATION)}))
    assert [fee.low for fee in only(ledger, register).fees] == fees


def test_of_two_fees_the_later_heads_the_rumour_and_settles_the_conflict(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("bid", 55)), ("02", "Bild", step("bid", 40)))
    rumour = only(ledger, register)
    fee = book(ledger, register).standing(rumour).fee
    assert fee is not None
    assert (fee.middle, rumour.conflicts[0].chosen) == (40e6, "EUR 40,000,000")


def test_a_rival_is_told_with_its_status(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", move(ADA, "Chelsea", "Roma", "agreed")), ("09", "Bild", step("done")))
    held = book(ledger, register, "2024-07-30")
    (signing,) = (rumour for rumour in held.rumours() if rumour.came_true)
    assert [(rival.club_name, status) for rival, status in held.rivals(signing)] == [("Chelsea", "elsewhere")]


@pytest.mark.parametrize(("today", "shown"), [("2024-09-01", 2), ("2024-09-20", 0)])
def test_a_club_shows_its_deadline_day_for_a_week(ledger: Ledger, register: Register, today: str, shown: int) -> None:
    say(ledger, "2024-07-01", "Marca", move("Bea Lindqvist", "Arsenal", "Lyon", "done"))
    say(ledger, "2024-08-30", "Bild", step("withdrawn"))
    assert len(club_view(book(ledger, register, today), "Arsenal").ins) == shown
