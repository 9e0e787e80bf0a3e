"""Reports out of turn: an old refusal, a bid after the signing, talk after a collapse or a return from loan."""

from typing import Any

import pytest

from mercato.ledger import Ledger
from mercato.model import ClaimKind, ClubRef, Condition, Deal, Money, MoneyKind, PersonFacts, PersonRef
from mercato.model.reports import Newness
from mercato.model.rumours import Rumour
from mercato.register import Register
from mercato.rumours.chain_parts import EventState
from mercato.rumours.club_view import club_view
from mercato.rumours.rates import current_fees
from tests.rumours.made import book, move, say
from tests.rumours.test_paths import ADA, only
from tests.rumours.test_turns import bound, statuses, step, tell

LENT = move(ADA, "Everton", "Roma", "done", deal=Deal.LOAN)
BACK = move(ADA, "Roma", "Everton", "done")


def millions(rumour: Rumour) -> set[float]:
    return {fee.low / 1e6 for fee in current_fees(rumour.fees)}


@pytest.mark.parametrize(
    ("first", "second", "stands", "fee"),
    [
        (step("rejected", 40), step("bid", 55), "bid", 55),
        (step("rejected", 40), step("agreed", 55), "agreed", 55),
        (step("interest"), step("agreed", 55), "rejected", None),
        (step("rejected", 40), step("bid", 42), "rejected", None),
        (step("rejected", 40), step("bid"), "rejected", None),
    ],
    ids=["raised", "agreed", "not known as refused", "papers differ on the size", "no sum to tell by"],
)
def test_the_refusal_of_an_earlier_offer_ends_nothing(
    ledger: Ledger, register: Register, first: dict[str, Any], second: dict[str, Any], stands: str, fee: float | None
) -> None:
    tell(ledger, ("03", "Marca", first), ("15", "Marca", second), ("19", "Bild", step("rejected", 40)))
    rumour = only(ledger, register)
    assert rumour.stage == stands
    assert fee is None or millions(rumour) == {fee}


def test_a_bid_that_is_told_after_the_signing_is_not_its_fee(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("done", 34)), ("02", "Bild", step("bid", 20)), ("03", "Marca", step("bid", 34)))
    rumour = only(ledger, register)
    assert (millions(rumour), rumour.conflicts) == ({34}, ())


def test_a_raised_bid_overtakes_all_who_name_the_one_before(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("bid", 40)), ("02", "Bild", step("bid", 40)), ("03", "AS", step("bid", 52)))
    tell(ledger, ("15", "Marca", step("bid", 55)), ("16", "Kicker", step("bid", 40)))
    assert millions(only(ledger, register)) == {52, 55}


@pytest.mark.parametrize(
    ("reports", "standing"),
    [
        ([step("rejected", 20), step("rejected", 25), step("rejected", 30)], {30}),
        ([step("bid", 20), step("bid", 20), step("bid", 26)], {26}),
        ([step("bid", 26), step("bid", 20)], {26, 20}),
        ([step("rejected", 20), step("bid"), step("done")], set()),
        ([step("rejected", 20), step("interest", 25), step("done")], {25}),
        ([step("bid", 20), step("done")], {20}),
    ],
    ids=["each refused", "improved", "lower", "undisclosed", "prepared since", "not refused"],
)
def test_bids_that_are_days_apart_follow_each_other(
    ledger: Ledger, register: Register, reports: list[dict[str, Any]], standing: set[float]
) -> None:
    tell(ledger, *zip(("01", "08", "15"), ("Marca", "Bild", "AS"), reports, strict=False))
    assert millions(only(ledger, register)) == standing


def test_another_figure_of_the_next_day_is_for_the_same_bid(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("bid", 20)), ("02", "Bild", step("bid", 30)))
    assert [one.what for one in only(ledger, register).conflicts] == ["fee"]


@pytest.mark.parametrize(("last", "until"), [("rejected", "2025"), ("agreed", "2029")])
def test_a_renewal_that_fails_moves_no_end(ledger: Ledger, register: Register, last: str, until: str) -> None:
    old, new = bound(ClaimKind.CONTRACT, "Roma", "2025"), bound(ClaimKind.STAY, "Roma", "2029", "agreed")
    tell(ledger, ("01", "Marca", old), ("05", "Marca", new), ("20", "Marca", bound(ClaimKind.STAY, "Roma", None, last)))
    assert [rumour.contract for rumour in book(ledger, register).rumours()] == [until]


@pytest.mark.parametrize(("done", "wanted"), [(Deal.LOAN, Deal.PERMANENT), (Deal.PERMANENT, Deal.LOAN)])
def test_later_talk_does_not_change_the_form_of_a_signing(
    ledger: Ledger, register: Register, done: Deal, wanted: Deal
) -> None:
    tell(ledger, ("01", "Marca", step("done", deal=done)), ("20", "Bild", step("interest", 50, deal=wanted)))
    rumour = only(ledger, register)
    assert (rumour.deals, rumour.fees) == ((done,), ())


@pytest.mark.parametrize(
    ("said", "forms"),
    [
        ("loan+option loan loan", "loan+option"),
        ("loan+option loan+obligation loan", "loan+obligation loan+option"),
        ("loan loan+option", "loan+option loan"),
        ("loan+option permanent loan", "loan permanent loan+option"),
    ],
)
def test_a_bare_loan_does_not_drop_the_option(ledger: Ledger, register: Register, said: str, forms: str) -> None:
    tell(ledger, *((f"1{day}", "Marca", step("talks", deal=Deal(form))) for day, form in enumerate(said.split())))
    assert " ".join(only(ledger, register).deals) == forms


@pytest.mark.parametrize(("day", "stands"), [("09", "withdrawn"), ("25", "interest")])
def test_mere_interest_just_after_a_collapse_does_not_undo_it(
    ledger: Ledger, register: Register, day: str, stands: str
) -> None:
    tell(ledger, ("05", "Marca", step("agreed")), ("08", "Marca", step("withdrawn")), (day, "Bild", step("interest")))
    assert only(ledger, register).stage == stands


@pytest.mark.parametrize("lent", ["2023-08-01", "2024-07-01"])
@pytest.mark.parametrize("seller", ["Roma", None])
def test_who_is_back_from_a_loan_is_on_the_market(
    ledger: Ledger, register: Register, lent: str, seller: str | None
) -> None:
    say(ledger, lent, "Marca", LENT)
    tell(ledger, ("10", "Marca", BACK), ("20", "Bild", move(ADA, "Arsenal", seller, "bid")))
    assert statuses(ledger, register)["move Arsenal"] == "open"


@pytest.mark.parametrize(
    "signings",
    [
        [LENT, BACK | {"deal": Deal.PERMANENT}],
        [move(ADA, "Lazio", "Roma", "done"), move(ADA, "Roma", "Lazio", "done", deal=Deal.LOAN)],
    ],
    ids=["bought back", "sold and lent back"],
)
def test_a_sale_is_no_return(ledger: Ledger, register: Register, signings: list[dict[str, Any]]) -> None:
    say(ledger, "2023-08-01" if signings[0] is LENT else "2024-07-05", "Marca", signings[0])
    tell(ledger, ("10", "Marca", signings[1]), ("20", "Bild", move(ADA, "Arsenal", None, "bid")))
    assert statuses(ledger, register)["move Arsenal"] == "elsewhere"


def test_a_club_that_had_him_months_ago_does_not_list_him_as_leaving(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-03-10", "Marca", move(ADA, "Arsenal", "Everton"))
    assert club_view(book(ledger, register, "2024-03-11"), "Everton").outs
    tell(ledger, ("01", "Bild", step("talks")), ("02", "Kicker", step("bid")))
    assert not club_view(book(ledger, register, "2024-07-03"), "Everton").outs


@pytest.mark.parametrize(
    ("before", "day", "now", "is_recycled"),
    [
        ("interest", "2024-03-10", "talks", False),
        ("talks", "2024-03-10", "talks", True),
        ("rejected", "2024-02-05", "interest", False),
        ("rejected", "2024-03-10", "interest", True),
    ],
)
def test_a_further_step_or_a_new_try_is_not_recycled(
    ledger: Ledger, register: Register, before: str, day: str, now: str, is_recycled: bool
) -> None:
    say(ledger, "2024-01-28", "Marca", step(before))
    say(ledger, day, "Bild", step(now))
    (summer,) = (one for one in book(ledger, register, "2024-04-01").rumours() if one.window == "2024-summer")
    assert (Newness.RECYCLED in summer.reports[0].new) is is_recycled


@pytest.mark.parametrize(
    ("earlier", "later", "state"),
    [
        (bound(ClaimKind.STAY, "Roma", "2030", "done"), step("agreed"), EventState.OPEN),
        (bound(ClaimKind.STAY, "Roma", "2030", "done"), step("interest"), EventState.BROKEN),
        (move(ADA, None, "Roma", "agreed", kind=ClaimKind.EXIT), step("rejected"), EventState.OPEN),
        (step("bid"), bound(ClaimKind.STAY, "Roma", "2030", "done"), EventState.BROKEN),
        (move(ADA, None, "Roma", kind=ClaimKind.EXIT), step("withdrawn"), EventState.IN_DOUBT),
        (step("withdrawn"), move(ADA, None, "Roma", kind=ClaimKind.EXIT), EventState.OPEN),
    ],
)
def test_a_departure_in_a_chain_goes_by_what_was_told_last(
    ledger: Ledger, register: Register, earlier: dict[str, Any], later: dict[str, Any], state: EventState
) -> None:
    leaves = Condition("if he goes", None, ClaimKind.EXIT, PersonRef(ADA), from_=ClubRef("Roma"))
    tell(ledger, ("01", "Marca", move("Bea Lindqvist", "Roma", condition=leaves)))
    tell(ledger, ("05", "Bild", earlier), ("20", "Bild", later))
    (chain,) = book(ledger, register, "2024-07-25").chains("Bea Lindqvist")
    assert [event.state for event in chain.events if event.words == f"{ADA} leaves Roma"] == [state]


@pytest.mark.parametrize(
    ("day", "offer", "stands"),
    [("04", 40, "rejected"), ("04", 50, "bid"), ("04", 0, "bid"), ("20", 40, "bid")],
    ids=["the same", "a higher one", "no sum to tell by", "weeks later"],
)
def test_a_bid_that_is_told_just_after_its_refusal_is_no_new_one(
    ledger: Ledger, register: Register, day: str, offer: float, stands: str
) -> None:
    tell(ledger, ("03", "Marca", step("rejected", 40)), (day, "Bild", step("bid", offer)))
    assert only(ledger, register).stage == stands


@pytest.mark.parametrize(
    ("day", "report", "status"),
    [
        ("11", step("talks", cites=["Marca"]), "off"),
        ("11", step("talks"), "open"),
        ("11", step("bid", 40, cites=["Marca"]), "open"),
        ("25", step("talks", cites=["Marca"]), "open"),
    ],
    ids=["old news", "another origin", "a new step", "weeks later"],
)
def test_who_passes_on_old_talk_does_not_undo_a_renewal(
    ledger: Ledger, register: Register, day: str, report: dict[str, Any], status: str
) -> None:
    renewal = bound(ClaimKind.STAY, "Roma", "2030", "done")
    tell(ledger, ("01", "Marca", step("talks")), ("10", "AS", renewal), (day, "Bild", report))
    assert statuses(ledger, register)["move Arsenal"] == status


@pytest.mark.parametrize(
    ("day", "home", "status"),
    [("09-10", "Roma", "elsewhere"), ("09-10", "Everton", "open"), ("11-20", "Roma", "open")],
    ids=["as if unsold", "from his new club", "months later"],
)
def test_old_talk_that_is_told_after_a_sale_opens_nothing(
    ledger: Ledger, register: Register, day: str, home: str, status: str
) -> None:
    say(ledger, "2024-08-10", "Marca", step("interest"))
    say(ledger, "2024-08-23", "AS", move(ADA, "Everton", "Roma", "done"))
    say(ledger, f"2024-{day}", "Bild", move(ADA, "Arsenal", home))
    held = book(ledger, register, "2024-12-01")
    assert [held.standing(one).status for one in held.rumours() if one.window == "2025-winter"] == [status]


@pytest.mark.parametrize(
    ("day", "stage", "fee", "status"),
    [("11", "agreed", 0, "off"), ("15", "agreed", 0, "open"), ("11", "done", 0, "done"), ("11", "agreed", 70, "open")],
    ids=["a day late", "days later", "a further step", "a new sum"],
)
def test_a_late_paper_does_not_undo_a_renewal_that_the_club_has_announced(
    ledger: Ledger, register: Register, day: str, stage: str, fee: float, status: str
) -> None:
    renewal = bound(ClaimKind.STAY, "Roma", "2030", "done")
    tell(ledger, ("01", "Marca", step("agreed")), ("10", "asroma.com", renewal), (day, "Bild", step(stage, fee)))
    assert statuses(ledger, register)["move Arsenal"] == status


@pytest.mark.parametrize(
    ("day", "cited", "fee", "stands"),
    [
        ("20", "Marca", 0, "withdrawn"),
        ("29", "Marca", 0, "interest"),
        ("20", "Marca", 50, "interest"),
        ("20", "AS", 0, "interest"),
        ("20", "Kicker", 0, "interest"),
    ],
    ids=["old talk", "weeks later", "a new sum", "who told of the end", "another source"],
)
def test_a_relay_that_tells_less_than_its_source_had_does_not_revive_a_deal(
    ledger: Ledger, register: Register, day: str, cited: str, fee: float, stands: str
) -> None:
    tell(ledger, ("01", "Marca", step("agreed")), ("03", "AS", step("withdrawn")))
    tell(ledger, (day, "Bild", step("interest", fee, cites=[cited])))
    assert only(ledger, register).stage == stands


@pytest.mark.parametrize("full", [Deal.LOAN_OPTION, Deal.LOAN_OBLIGATION])
def test_a_relay_with_a_bare_loan_is_no_news_and_reopens_nothing(
    ledger: Ledger, register: Register, full: Deal
) -> None:
    tell(ledger, ("10", "Marca", step("agreed", deal=full)), ("11", "Bild", step("withdrawn")))
    tell(ledger, ("12", "AS", step("agreed", deal=Deal.LOAN, cites=["Marca"])))
    rumour = only(ledger, register)
    assert (rumour.stage, rumour.reports[-1].new) == ("withdrawn", (Newness.REPETITION,))


def test_an_option_is_news_after_a_bare_loan(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("talks", deal=Deal.LOAN)), ("02", "Marca", step("talks", deal=Deal.LOAN_OPTION)))
    assert only(ledger, register).reports[-1].new == (Newness.NEW_FACT,)


def test_a_bare_loan_after_a_refused_obligation_is_another_offer(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("rejected", deal=Deal.LOAN_OBLIGATION)))
    tell(ledger, ("12", "Marca", step("agreed", deal=Deal.LOAN)))
    assert only(ledger, register).deals == (Deal.LOAN, Deal.LOAN_OBLIGATION)


@pytest.mark.parametrize(
    ("stage", "deal", "is_shown"),
    [("rejected", Deal.LOAN, False), ("bid", Deal.LOAN, True), ("rejected", Deal.LOAN_OPTION, True)],
)
def test_the_price_of_an_option_goes_with_it(
    ledger: Ledger, register: Register, stage: str, deal: Deal, is_shown: bool
) -> None:
    offer = step(stage, deal=Deal.LOAN_OPTION) | {"fee": Money(2e7, 2e7, "EUR", MoneyKind.OPTION)}
    tell(ledger, ("01", "Marca", offer), ("12", "Marca", step("agreed", deal=deal)))
    assert (only(ledger, register).purchase is not None) is is_shown


@pytest.mark.parametrize(("cites", "stage"), [(("Marca",), "rejected"), ((), "bid")])
def test_a_relay_of_the_refused_bid_opens_nothing_days_later(
    ledger: Ledger, register: Register, cites: tuple[str, ...], stage: str
) -> None:
    tell(ledger, ("01", "Marca", step("bid", 25)), ("02", "AS", step("rejected", 25)))
    tell(ledger, ("06", "Bild", step("bid", 25, cites=cites)))
    assert only(ledger, register).stage == stage


def test_a_denial_is_a_new_stage_and_no_new_origin(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("talks")), ("02", "AS", step("denied")))
    assert only(ledger, register).reports[1].new == (Newness.NEW_STAGE,)


@pytest.mark.parametrize(
    ("day", "known", "sellers"),
    [
        ("2024-12-01", bound(ClaimKind.CONTRACT, "Roma", "2029"), ("Roma",)),
        ("2024-10-01", bound(ClaimKind.STAY, "Roma", "2029", "done"), ("Roma",)),
        ("2024-07-01", move(ADA, "Roma", "Porto", "done"), ("Roma",)),
        ("2024-07-01", move(ADA, "Roma", "Porto", "done", deal=Deal.LOAN), ()),
        ("2024-07-01", move(ADA, "Roma", "Porto", "agreed"), ()),
        ("2023-07-01", move(ADA, "Roma", "Porto", "done"), ()),
    ],
    ids=["a contract", "a renewal", "bought", "borrowed", "not signed", "long ago"],
)
def test_a_bid_that_names_no_seller_is_for_the_player_of_the_club_that_has_him(
    ledger: Ledger, register: Register, day: str, known: dict[str, Any], sellers: tuple[str, ...]
) -> None:
    say(ledger, day, "Marca", known)
    say(ledger, "2024-12-28", "Bild", move(ADA, "Fulham", stage="bid"))
    assert book(ledger, register).rumours()[0].from_names == sellers


@pytest.mark.parametrize(("is_return", "sought"), [(True, 0), (False, 1)])
def test_a_club_that_recalls_its_own_player_looks_for_nobody(
    ledger: Ledger, register: Register, is_return: bool, sought: int
) -> None:
    keeper = PersonFacts(position="goalkeeper")
    tell(ledger, ("01", "Marca", move(ADA, "Roma", "Everton", "talks", loan_return=is_return, person_facts=keeper)))
    assert len(club_view(book(ledger, register, "2024-07-10"), "Roma").sought) == sought
