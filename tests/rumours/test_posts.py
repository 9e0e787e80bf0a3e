"""An appointment ends the talk of candidates for its own post, and of no others."""

from typing import Any

import pytest

from mercato.interfaces.exports.rows import table_rows
from mercato.interfaces.wording.rumours import what
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Post, Role
from mercato.model.rumours import Rumour
from mercato.register import Register
from tests.rumours.made import book, move, say

WANTED, APPOINTED = "Ada Brandt", "Bea Lindqvist"
OUTLETS = ("Marca", "Bild", "AS", "Kicker", "Record")


def staff(person: str, stage: str, post: Post | None = None, club: str = "Arsenal") -> dict[str, Any]:
    return move(person, club, stage=stage, role=Role.COACH, post=post)


def held(ledger: Ledger, register: Register) -> dict[str, tuple[Rumour, str]]:
    """Each person's move and its status; the tables and a book of a past moment must agree."""
    kept, past = book(ledger, register), book(ledger, register, "2024-12-31")
    moves = [{one.person_name: one for one in some.rumours() if one.kind is ClaimKind.MOVE} for some in (kept, past)]
    assert moves[0] == moves[1]
    return {name: (one, past.standing(one).status) for name, one in moves[1].items()}


@pytest.mark.parametrize(
    ("wanted", "appointed", "status"),
    [
        (None, None, "off"),
        (None, Post.CARETAKER, "open"),
        (None, Post.ASSISTANT, "open"),
        (None, Post.YOUTH_COACH, "open"),
        (None, Post.WOMENS_COACH, "open"),
        (None, Post.DIRECTOR, "open"),
        (Post.CARETAKER, Post.CARETAKER, "off"),
        (Post.CARETAKER, None, "off"),
        (Post.DIRECTOR, Post.DIRECTOR, "off"),
        (Post.DIRECTOR, None, "open"),
        (Post.ASSISTANT, Post.ASSISTANT, "open"),
    ],
)
def test_an_appointment_ends_the_talk_of_its_post(
    ledger: Ledger, register: Register, wanted: Post | None, appointed: Post | None, status: str
) -> None:
    say(ledger, "2024-12-01", "Marca", staff(WANTED, "talks", wanted))
    say(ledger, "2024-12-03", "Bild", staff(APPOINTED, "done", appointed))
    assert held(ledger, register)[WANTED][1] == status


@pytest.mark.parametrize("club", ["Arsenal Women", "Borussia Dortmund II"])
def test_the_coach_of_a_further_team_is_its_head_coach(ledger: Ledger, register: Register, club: str) -> None:
    post = Post.WOMENS_COACH if "Women" in club else Post.YOUTH_COACH
    say(ledger, "2024-12-01", "Marca", staff(WANTED, "talks", club=club))
    say(ledger, "2024-12-03", "Bild", staff(APPOINTED, "done", post, club))
    assert held(ledger, register)[WANTED][1] == "off"


@pytest.mark.parametrize(("reports", "post"), [(4, "caretaker"), (5, "coach")])
def test_one_text_of_many_gives_no_post(ledger: Ledger, register: Register, reports: int, post: str) -> None:
    for at, outlet in enumerate(OUTLETS[:reports]):
        say(ledger, "2024-12-03", outlet, staff(APPOINTED, "done", None if at else Post.CARETAKER))
    assert held(ledger, register)[APPOINTED][0].post == post


def test_a_caretakers_hopes_do_not_give_him_the_job(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-12-03", "Bild", staff(APPOINTED, "done", Post.CARETAKER))
    for outlet in OUTLETS:
        say(ledger, "2024-12-10", outlet, staff(APPOINTED, "interest", Post.COACH))
    assert what(held(ledger, register)[APPOINTED][0]) == "→ Arsenal (caretaker)"


@pytest.mark.parametrize(
    "promotion",
    [
        staff(APPOINTED, "done", Post.COACH),
        move(APPOINTED, None, stage="done", kind=ClaimKind.STAY, club="Arsenal", role=Role.COACH, post=Post.COACH),
    ],
    ids=["as a move", "as a stay"],
)
def test_a_caretakers_promotion_ends_the_talk_since_he_came(
    ledger: Ledger, register: Register, promotion: dict[str, Any]
) -> None:
    for outlet in OUTLETS:
        say(ledger, "2024-12-01", outlet, staff(APPOINTED, "done", Post.CARETAKER))
    say(ledger, "2024-12-10", "Marca", staff(WANTED, "talks"))
    assert held(ledger, register)[WANTED][1] == "open"
    say(ledger, "2024-12-20", "Bild", promotion)
    assert held(ledger, register)[WANTED][1] == "off"


def test_a_promotion_that_its_own_text_takes_back_is_none(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-12-01", "Bild", staff(APPOINTED, "done", Post.CARETAKER))
    say(ledger, "2024-12-01", "AS", staff(APPOINTED, "done", Post.CARETAKER))
    say(ledger, "2024-12-10", "Marca", staff(WANTED, "talks"))
    say(ledger, "2024-12-20", "Bild", staff(APPOINTED, "done", Post.COACH), staff(APPOINTED, "rejected"))
    assert held(ledger, register)[WANTED][1] == "open"


def test_a_caretakers_promotion_is_news(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-12-01", "Bild", staff(APPOINTED, "done", Post.CARETAKER))
    say(ledger, "2024-12-10", "Bild", staff(APPOINTED, "interest", Post.COACH))
    promotion = say(ledger, "2024-12-20", "Bild", staff(APPOINTED, "done", Post.COACH))
    assert held(ledger, register)[APPOINTED][0].last_news.document_id == promotion.id


def test_a_coachs_new_contract_is_no_appointment(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-12-10", "Marca", staff(WANTED, "talks"))
    renewal = move(APPOINTED, None, stage="done", kind=ClaimKind.STAY, club="Arsenal", role=Role.COACH)
    say(ledger, "2024-12-20", "Bild", renewal)
    assert held(ledger, register)[WANTED][1] == "open"


@pytest.mark.parametrize("table", ["rumours", "claims"])
def test_exports_have_the_post(ledger: Ledger, register: Register, table: str) -> None:
    say(ledger, "2024-12-03", "Bild", staff(APPOINTED, "done", Post.ASSISTANT), move(WANTED, "Roma"))
    rows = table_rows(table, book(ledger, register))
    assert {row["person"]: row["post"] for row in rows} == {APPOINTED: "assistant", WANTED: None}
