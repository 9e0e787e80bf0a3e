"""Which contract a club, a person and a rumour show, whatever window it was told in."""

from typing import Any

import pytest

from mercato.interfaces.cli.person import show
from mercato.interfaces.exports.rows import rumour_row
from mercato.interfaces.wording.rumours import said_terms
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Deal, Terms, Timing
from mercato.register import Register
from mercato.rumours.club_view import club_view
from tests.rumours.made import book, move, say, tables
from tests.rumours.test_paths import ADA
from tests.rumours.test_turns import bound, step

FOR_SUMMER = step("interest", when=Timing("in the summer", "2024-summer"))


def contract(until: str) -> dict[str, Any]:
    return bound(ClaimKind.CONTRACT, "Roma", until)


@pytest.mark.parametrize("moment", [None, "2025-01-01"])
@pytest.mark.parametrize(
    "signed",
    [
        bound(ClaimKind.STAY, "Roma", "2090", "done"),
        move(ADA, "Roma", "Como", "done", terms=Terms(contract_until="2090")),
    ],
)
@pytest.mark.parametrize(
    ("later", "ends"),
    [
        (step("interest"), ["2090"]),
        (contract("2092"), ["2092"]),
        (contract("2024-06"), ["2090"]),
        (move(ADA, "Arsenal", stage="done"), []),
        (bound(ClaimKind.STAY, "Roma", None, "done"), []),
    ],
)
def test_a_contract_of_a_past_year_runs_until_something_ends_it(
    ledger: Ledger,
    register: Register,
    moment: str | None,
    signed: dict[str, Any],
    later: dict[str, Any],
    ends: list[str],
) -> None:
    say(ledger, "2023-07-01", "Marca", signed)
    say(ledger, "2024-07-01", "Bild", later)
    held = book(ledger, register, moment)
    assert [one.until for one in club_view(held, "Roma").contracts] == ends
    assert [one.until for one in club_view(held, "Roma", "2023-summer").contracts] == ["2090"]


@pytest.mark.parametrize(
    ("moment", "asked", "ends"),
    [
        ("2024-12-31", {}, ["2024-12"]),
        ("2025-01-01", {}, []),
        (None, {"open_only": False}, ["2024-12 (run out)"]),
        (None, {"window": "2025-winter"}, ["2024-12 (run out)"]),
    ],
)
def test_a_club_shows_a_contract_that_has_run_out_only_with_the_past(
    ledger: Ledger, register: Register, moment: str | None, asked: dict[str, Any], ends: list[str]
) -> None:
    say(ledger, "2024-11-20", "Marca", contract("2024-12"), step("talks"))
    assert [one.row[1] for one in club_view(book(ledger, register, moment), "Roma", **asked).contracts] == ends


@pytest.mark.parametrize("told", [[], [FOR_SUMMER]])
@pytest.mark.parametrize(("moment", "end"), [("2024-02-01", "2025"), (None, "2025 (run out)")])
def test_a_person_has_a_contract_that_is_in_no_rumour(
    ledger: Ledger,
    register: Register,
    capsys: pytest.CaptureFixture[str],
    told: list[Any],
    moment: str | None,
    end: str,
) -> None:
    say(ledger, "2024-01-05", "Marca", contract("2025"))
    say(ledger, "2024-01-06", "Bild", *told)
    show(book(ledger, register, moment), ADA, as_json=False)
    assert capsys.readouterr().out.count(f"contract until {end}\n") == 1


@pytest.mark.parametrize(
    ("day", "later", "of_rumour", "of_club"),
    [
        ("01-20", step("talks"), "2090", "2090"),
        ("01-20", contract("2092"), "2090", "2092"),
        ("01-20", bound(ClaimKind.STAY, "Roma", "2092", "done"), None, "2092"),
        ("06-20", contract("2092"), "2092", "2092"),
    ],
)
def test_a_rumour_for_a_later_window_has_the_contract_that_its_text_tells(
    ledger: Ledger, register: Register, day: str, later: dict[str, Any], of_rumour: str | None, of_club: str
) -> None:
    held = book(ledger, register)
    say(ledger, "2024-01-05", "Marca", contract("2090"), FOR_SUMMER)
    assert [rumour.contract for rumour in held.rumours()] == ["2090"]
    say(ledger, f"2024-{day}", "Bild", later)
    assert [(r.contract, r.conflicts) for r in held.rumours() if r.window == "2024-summer"] == [(of_rumour, ())]
    assert [one.until for one in club_view(held, "Roma").contracts] == [of_club]
    assert held.rumours() == book(ledger, register, "2025-01-01").rumours()
    day_by_day = tables(ledger)
    held.rebuild()
    assert tables(ledger) == day_by_day


@pytest.mark.parametrize(("deal", "until"), [(None, "2025-06"), (Deal.FREE, None)])
def test_a_loan_has_its_end_as_long_as_it_is_one(
    ledger: Ledger, register: Register, deal: Deal | None, until: str | None
) -> None:
    say(ledger, "2024-07-01", "Marca", step("talks", deal=Deal.LOAN, until="2025-06"))
    say(ledger, "2024-07-05", "Bild", step("done", deal=deal))
    held = book(ledger, register)
    (rumour,) = held.rumours()
    assert rumour_row(held, rumour)["loan_until"] == until
    assert list(map(said_terms, rumour.terms)) == [f"loan until {until} (Marca, 2024-07-01)"] * bool(until)


def test_the_contract_of_somebody_on_loan_is_his_own_clubs(ledger: Ledger, register: Register) -> None:
    say(ledger, "2023-07-01", "Marca", move(ADA, "Como", "Roma", "done", deal=Deal.LOAN), contract("2090"))
    say(ledger, "2023-11-01", "Bild", move(ADA, "Arsenal", "Como"), bound(ClaimKind.CONTRACT, "Como", "2090"))
    assert [one.until for one in club_view(book(ledger, register), "Roma").contracts] == ["2090"]


def test_a_person_is_shown_with_the_end_that_others_tell(
    ledger: Ledger, register: Register, capsys: pytest.CaptureFixture[str]
) -> None:
    say(ledger, "2024-01-05", "Marca", contract("2088"))
    say(ledger, "2024-01-06", "Bild", contract("2090"))
    show(book(ledger, register), ADA, as_json=False)
    assert "contract until 2090 (others say 2088)\n" in capsys.readouterr().out


@pytest.mark.parametrize("beside", [[], [move("Jürgen Klopp", "Germany", "Liverpool", id="eac:455353")]])
@pytest.mark.parametrize(
    ("told", "moment", "window", "is_listed"),
    [
        ("2023-09-11", "2024-05-31", None, True),
        ("2023-09-11", "2024-06-01", None, False),
        ("2023-09-11", None, "2024-winter", True),
        ("2023-09-11", None, "2025-summer", False),
        ("2025-06-11", None, None, True),  # he is back, and the register is behind
    ],
)
def test_a_contract_ends_with_the_time_at_the_club_that_the_register_has(
    ledger: Ledger, register: Register, beside: list[Any], told: str, moment: str | None, window: str, is_listed: bool
) -> None:
    his = move(
        "Jürgen Klopp", None, stage=None, kind=ClaimKind.CONTRACT, club="Liverpool", until="2090", id="eac:455353"
    )
    say(ledger, told, "Bild", his, *beside)
    assert bool(club_view(book(ledger, register, moment), "Liverpool", window).contracts) is is_listed


def test_the_end_of_a_loan_in_the_register_ends_no_contract(ledger: Ledger, register: Register) -> None:
    (lent,) = register.people_called("Hamed Junior Traorè")
    signed = move(lent.name, "Auxerre", "Bournemouth", "done", id=lent.id, terms=Terms(contract_until="2090"))
    say(ledger, "2025-06-11", "Bild", signed)
    assert [one.until for one in club_view(book(ledger, register, "2026-02-01"), "Auxerre").contracts] == ["2090"]
