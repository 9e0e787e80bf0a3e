"""What a signing, a renewal or an announcement settles: in its own rumour, in the others, and in later windows."""

from datetime import date
from typing import Any

import pytest

from mercato.interfaces.wording.rumours import said_terms, what
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Deal, MoneyKind, Role, Terms, Timing, Wage
from mercato.register import Register
from mercato.rumours.club_view import club_view
from mercato.rumours.status import status_of
from mercato.rumours.store import RumourStore
from mercato.rumours.verdicts import VerdictKind, record
from tests.rumours.made import at, book, move, say
from tests.rumours.test_paths import ADA, only
from tests.rumours.test_turns import bound, statuses, step, tell


@pytest.mark.parametrize(
    ("announces", "denies", "stands"),
    [("arsenal.com", "Bild", "done"), ("arsenal.com", "arsenal.com", "denied"), ("chelseafc.com", "Bild", "denied")],
)
def test_what_a_club_has_announced_only_a_club_takes_back(
    ledger: Ledger, register: Register, announces: str, denies: str, stands: str
) -> None:
    tell(ledger, ("01", announces, step("done")), ("03", denies, step("denied")))
    assert only(ledger, register).stage == stands


@pytest.mark.parametrize(
    ("signed", "day", "other", "stands"),
    [
        (["Marca"], "05", "Kicker", "talks"),
        (["Marca"], "02", "Kicker", "done"),
        (["Marca"], "05", "Bild", "done"),
        (["Marca", "AS"], "05", "Kicker", "done"),
        (["arsenal.com"], "05", "Kicker", "done"),
    ],
)
def test_two_origins_that_tell_of_bargaining_outvote_one_that_had_it_done(
    ledger: Ledger, register: Register, signed: list[str], day: str, other: str, stands: str
) -> None:
    tell(ledger, *(("01", outlet, step("done")) for outlet in signed))
    tell(ledger, (day, "Bild", step("rejected")), ("10", other, step("talks")))
    assert only(ledger, register).stage == stands


def test_a_renewal_ends_talk_of_a_sale_until_it_is_told_again(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", step("talks")), ("02", "AS", move(ADA, "Fulham", "Roma", deal=Deal.LOAN)))
    tell(ledger, ("09", "Bild", bound(ClaimKind.STAY, "Roma", "2029", "done")))
    assert statuses(ledger, register) == {"move Arsenal": "off", "move Fulham": "open", "stay Roma": "done"}
    tell(ledger, ("20", "Kicker", step("interest")))
    assert statuses(ledger, register)["move Arsenal"] == "open"


def test_who_has_left_again_is_on_the_market_again(ledger: Ledger, register: Register) -> None:
    sacked = move(ADA, None, "Arsenal", "done", kind=ClaimKind.EXIT)
    tell(ledger, ("01", "AS", move(ADA, "Lazio")), ("02", "Marca", step("done")), ("20", "Bild", sacked))
    tell(ledger, ("25", "Kicker", move(ADA, "Fulham")))
    found = statuses(ledger, register)
    assert (found["move Lazio"], found["move Fulham"]) == ("elsewhere", "open")


@pytest.mark.parametrize(
    ("day", "deal", "stand"),
    [("25", None, ["done", "elsewhere"]), ("25", Deal.LOAN, ["open", "open"]), ("05", None, ["open", "open"])],
)
def test_a_sale_in_january_settles_what_had_been_told_for_the_summer(
    ledger: Ledger, register: Register, day: str, deal: Deal | None, stand: list[str]
) -> None:
    summer = Timing("in the summer", "2024-summer")
    say(ledger, "2024-01-10", "Marca", *(move(ADA, club, "Roma", when=summer) for club in ("Arsenal", "Fulham")))
    say(ledger, f"2024-01-{day}", "Bild", step("done", deal=deal))
    held = book(ledger, register, "2024-03-01")
    later = sorted((r for r in held.rumours() if r.window == summer.window), key=lambda r: r.club_name)
    assert [held.standing(rumour).status for rumour in later] == stand


@pytest.mark.parametrize(
    ("told", "ends"),
    [
        (step("agreed", terms=Terms(contract_until="2029")), [[("2025", ("Marca",))], []]),
        (step("done", terms=Terms(contract_until="2029")), [[], [("2029", ("Bild",))]]),
        (step("done"), [[], []]),
        (step("done", deal=Deal.LOAN), [[("2025", ("Marca",))], []]),
    ],
)
def test_a_sale_ends_the_contract_with_the_seller(
    ledger: Ledger, register: Register, told: dict[str, Any], ends: list[object]
) -> None:
    tell(ledger, ("01", "Marca", bound(ClaimKind.CONTRACT, "Roma", "2025")), ("09", "Bild", told))
    held = book(ledger, register, "2024-07-10")
    assert [[(c.until, c.origins) for c in club_view(held, club).contracts] for club in ("Roma", "Arsenal")] == ends


def test_a_loan_is_called_one_and_has_the_price_of_its_purchase(ledger: Ledger, register: Register) -> None:
    for day, millions in (("01", 40), ("09", 44)):
        tell(ledger, (day, "Marca", step("talks", millions, MoneyKind.OBLIGATION, deal=Deal.LOAN_OBLIGATION)))
    rumour = only(ledger, register)
    assert (what(rumour), rumour.fees) == ("Roma → Arsenal (loan)", ())
    assert rumour.purchase is not None
    assert rumour.purchase.low == 44e6


def test_a_woman_moves_between_the_womens_sides(ledger: Ledger, register: Register) -> None:
    (known,) = register.people_called("Olivia Smith")
    coach = move("Carl Holt", "Arsenal", "Chelsea Women", role=Role.COACH)
    claims = move(known.name, "Arsenal", "Liverpool", id=known.id), move(ADA, "Gotham FC", "Roma")
    say(ledger, "2024-07-01", "Marca", *claims, coach)
    assert set(map(what, book(ledger, register).rumours())) == {
        "Liverpool Women → Arsenal Women",
        "Roma Women → Gotham FC",
        "Chelsea Women → Arsenal (coach)",
    }


def test_an_announcement_that_was_taken_back_protects_no_later_report(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "arsenal.com", step("done")), ("03", "arsenal.com", step("withdrawn")))
    tell(ledger, ("10", "Marca", step("done")), ("12", "Bild", step("denied")))
    assert only(ledger, register).stage == "denied"


@pytest.mark.parametrize(
    ("deal", "stage", "is_news"), [(None, "done", False), (Deal.LOAN, "done", True), (None, "bid", True)]
)
def test_a_signing_that_is_told_again_in_autumn_is_no_news(
    ledger: Ledger, register: Register, deal: Deal | None, stage: str, is_news: bool
) -> None:
    tell(ledger, ("01", "Marca", step("done", deal=deal)))
    say(ledger, "2024-11-05", "Bild", step(stage))
    held = book(ledger, register, "2024-11-10")
    assert bool(held.changes(at("2024-11-01"))) is is_news
    assert len(club_view(held, "Arsenal", open_only=False).ins) == 1 + is_news
    assert {r.window: r.was_sooner for r in held.rumours()} == {"2024-summer": False, "2025-winter": not is_news}


@pytest.mark.parametrize(
    ("later", "listed"),
    [
        (None, True),
        (move(ADA, "Arsenal", stage="talks"), True),
        (move(ADA, "Arsenal", stage="done"), False),
        (move(ADA, "Arsenal", "Roma", "done", deal=Deal.LOAN), True),
        (move(ADA, None, "Roma", "done", kind=ClaimKind.EXIT), False),
        (bound(ClaimKind.STAY, "Roma", None, "done"), False),
    ],
)
def test_a_club_has_the_contracts_of_people_in_no_rumour_until_they_end(
    ledger: Ledger, register: Register, later: dict[str, Any] | None, listed: bool
) -> None:
    for outlet, until in (("Marca", "2026"), ("AS", "2026"), ("Kicker", "2025"), ("Sport", "2023")):
        say(ledger, "2023-07-01", outlet, bound(ClaimKind.CONTRACT, "AS Roma", until))
    if later:
        tell(ledger, ("09", "Bild", later))
    found = club_view(book(ledger, register, "2024-07-10"), "Roma").contracts
    assert [(c.person, c.until, len(c.origins), c.others) for c in found] == [(ADA, "2026", 2, ("2025",))] * listed


def test_a_club_has_one_contract_for_two_names_that_are_merged(ledger: Ledger, register: Register) -> None:
    names = ("Tom Harkin", "Tommo Quill")
    for name, outlet in zip(names, ("Marca", "AS"), strict=True):
        say(
            ledger,
            "2024-07-01",
            outlet,
            move(name, None, stage=None, kind=ClaimKind.CONTRACT, club="Roma", until="2099"),
        )
    held = book(ledger, register)
    assert len(club_view(held, "Roma").contracts) == 2
    record(ledger, VerdictKind.SAME, *map(held.person_key, names), "tester")
    assert [len(one.origins) for one in club_view(book(ledger, register), "Roma").contracts] == [2]


def test_a_release_ends_the_contract(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("01", "Marca", bound(ClaimKind.CONTRACT, "Roma", "2026")))
    tell(ledger, ("09", "Bild", move(ADA, None, "Roma", "done", kind=ClaimKind.EXIT)))
    assert club_view(book(ledger, register, "2024-07-10"), "Roma").contracts == ()


@pytest.mark.parametrize(
    ("stage", "later", "until"),
    [("done", None, "2028"), ("talks", None, "2025"), ("done", "2029", "2029"), ("done", "2025", "2028")],
)
def test_a_renewal_that_is_told_by_its_length_replaces_the_old_end(
    ledger: Ledger, register: Register, stage: str, later: str | None, until: str
) -> None:
    tell(ledger, *(("01", outlet, bound(ClaimKind.CONTRACT, "Roma", "2025")) for outlet in ("Marca", "AS")))
    tell(ledger, ("09", "Bild", bound(ClaimKind.STAY, "Roma", None, stage) | {"terms": Terms(length_years=4)}))
    if later:
        tell(ledger, ("12", "Kicker", bound(ClaimKind.CONTRACT, "Roma", later)))
    assert [rumour.contract for rumour in book(ledger, register).rumours()] == [until]


@pytest.mark.parametrize(
    ("day", "to", "years", "deal", "until"),
    [
        ("2024-07-09", "Arsenal", 5, None, "2029"),
        ("2025-01-09", "Arsenal", 4.5, None, "2029"),
        ("2025-01-09", "Flamengo", 3, None, "2027"),
        ("2024-07-09", "Arsenal", 2, Deal.LOAN, None),
    ],
)
def test_a_new_contract_is_reckoned_from_its_length(
    ledger: Ledger, register: Register, day: str, to: str, years: float, deal: Deal | None, until: str | None
) -> None:
    say(ledger, day, "Bild", move(ADA, to, "Roma", "done", deal=deal, terms=Terms(length_years=years)))
    assert only(ledger, register).new_contract == until


@pytest.mark.parametrize(
    ("signing", "lender", "loan", "closed"),
    [
        ("agreed", None, "done", set()),
        ("agreed", "Arsenal", "done", set()),
        ("agreed", "Roma", "done", {"Arsenal"}),
        ("talks", None, "done", {"Arsenal"}),
        ("done", "Roma", "done", set()),
        ("done", None, "talks", set()),
        ("done", "Roma", "talks", {"Fulham"}),
    ],
)
def test_a_new_signing_may_be_lent_on_at_once(
    ledger: Ledger, register: Register, signing: str, lender: str | None, loan: str, closed: set[str]
) -> None:
    tell(ledger, ("01", "AS", move(ADA, "Lazio", deal=Deal.LOAN)), ("02", "Marca", step(signing)))
    tell(ledger, ("03", "Bild", move(ADA, "Fulham", lender, loan, deal=Deal.LOAN)))
    assert {r.club_name for r in book(ledger, register).rumours() if r.elsewhere} == {"Lazio", *closed}


@pytest.mark.parametrize(
    ("appointed", "role", "off"),
    [("Peter Quill", Role.COACH, True), ("Andrea Berta", Role.COACH, False), ("Peter Quill", Role.PLAYER, False)],
)
@pytest.mark.parametrize("moment", [None, "2024-07-30"])
def test_an_appointment_ends_the_talk_of_other_candidates(
    ledger: Ledger, register: Register, appointed: str, role: Role, off: bool, moment: str | None
) -> None:
    early, beaten, late = (move(name, "Everton", role=Role.COACH) for name in ("Carl Holt", "Ben Ash", "Dan Roe"))
    say(ledger, "2024-07-01", "Marca", early, late, move("Carl Holt", "Fulham", role=Role.COACH), move(ADA, "Everton"))
    say(ledger, "2024-07-09", "Bild", move(appointed, "Everton", stage="done", role=role), beaten)
    say(ledger, "2024-07-20", "AS", late)
    found = book(ledger, register, moment).rumours()
    ended = {(r.person_name, r.club_name) for r in found if status_of(r, date(2024, 7, 30)) == "off"}
    assert ended == ({("Carl Holt", "Everton"), ("Ben Ash", "Everton")} if off else set())


@pytest.mark.parametrize(("stage", "stands"), [("interest", "off"), ("talks", "off"), ("advanced", "open")])
def test_a_suitor_whom_the_news_of_a_renewal_names_is_not_told_again(
    ledger: Ledger, register: Register, stage: str, stands: str
) -> None:
    tell(ledger, ("01", "Marca", step("interest")))
    for day, outlet in (("09", "Bild"), ("10", "AS")):
        say(ledger, f"2024-07-{day}", outlet, bound(ClaimKind.STAY, "Roma", "2029", "done"), step(stage))
    assert statuses(ledger, register)["move Arsenal"] == stands


@pytest.mark.parametrize(
    ("day", "chelsea", "clashes"), [("02", "elsewhere", [["Arsenal", "Chelsea"]]), ("20", "done", [])]
)
def test_of_two_signings_at_once_one_is_believed(
    ledger: Ledger, register: Register, day: str, chelsea: str, clashes: list[list[str]]
) -> None:
    for outlet in ("Marca", "Bild", "Kicker"):
        say(ledger, "2024-07-01", outlet, move(ADA, "Arsenal", "Roma", stage="done"))
    for outlet in ("The Sun", "AS"):
        say(ledger, f"2024-07-{day}", outlet, move(ADA, "Chelsea", "Roma", stage="done"))
    found = {rumour.club_name: rumour for rumour in book(ledger, register).rumours()}
    assert [status_of(found[club], date(2024, 7, 30)) for club in ("Arsenal", "Chelsea")] == ["done", chelsea]
    for rumour in found.values():
        assert [[value.value for value in clash.values] for clash in rumour.conflicts] == clashes


def test_a_position_is_not_looked_for_in_a_window_that_has_closed(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Mattia Perin", "Arsenal"))
    assert club_view(book(ledger, register, "2024-07-10"), "Arsenal", open_only=False).sought
    assert not club_view(book(ledger, register, "2024-11-10"), "Arsenal", open_only=False).sought


def test_a_split_holds_once_the_register_has_one_of_the_two(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Mattia Perin", "Arsenal", "Juventus"))
    say(ledger, "2024-07-02", "Bild", move("Mattia Perin", "Leeds United", "Luton Town"))
    RumourStore(ledger, register).update()
    held = book(ledger, register)
    (person,) = {rumour.person for rumour in held.rumours()}
    one, other = (held.person_key(f"Mattia Perin @ {club}") for club in ("Juventus", "Luton Town"))
    record(ledger, VerdictKind.APART, one, other, "editor")
    RumourStore(ledger, register).update()
    people = {rumour.club_name: rumour.person for rumour in book(ledger, register).rumours()}
    assert people["Arsenal"] == person != people["Leeds United"]


@pytest.mark.parametrize(("day", "rule"), [("01", "a tie"), ("02", "it is the latest")])
def test_a_tie_of_two_signings_is_told_as_one(ledger: Ledger, register: Register, day: str, rule: str) -> None:
    for outlet in ("Marca", "Bild"):
        say(ledger, "2024-07-01", outlet, move(ADA, "Arsenal", "Roma", stage="done"))
    for outlet in ("The Sun", "AS"):
        say(ledger, f"2024-07-{day}", outlet, move(ADA, "Chelsea", "Roma", stage="done"))
    assert all(rumour.conflicts[0].rule.startswith(rule) for rumour in book(ledger, register).rumours())


def test_each_term_stands_as_last_said_and_not_as_denied(ledger: Ledger, register: Register) -> None:
    first, second = (Wage(amount, amount, "EUR", None, net=True) for amount in (3e6, 4e6))
    tell(ledger, ("01", "Marca", step("talks", terms=Terms(wage=first, length_years=4))))
    tell(ledger, ("09", "Bild", step("bid", terms=Terms(wage=second, sell_on_percent=10))))
    tell(ledger, ("09", "Kicker", step("denied", terms=Terms(length_years=6))))
    assert list(map(said_terms, only(ledger, register).terms)) == [
        "wage EUR 4,000,000 net, sell-on 10 % (Bild, 2024-07-09)",
        "4 years (Marca, 2024-07-01)",
    ]
