"""A return from loan that a text tells as one, where the loan itself was never read."""

import pytest

from mercato.interfaces.wording.rumours import what
from mercato.ledger import Ledger
from mercato.model import Deal
from mercato.register import Register
from tests.rumours.made import book, move, say
from tests.rumours.test_paths import ADA, only
from tests.rumours.test_turns import statuses, tell

BACK = move(ADA, "Roma", "Lazio", "done")
RECALLED = BACK | {"loan_return": True}
TO_BE_RECALLED = move(ADA, "Roma", "Lazio", loan_return=True)


@pytest.mark.parametrize(("deal", "status"), [(None, "open"), (Deal.LOAN, "open"), (Deal.PERMANENT, "elsewhere")])
def test_it_ends_no_talk_unless_another_text_has_him_bought(
    ledger: Ledger, register: Register, deal: Deal | None, status: str
) -> None:
    tell(ledger, ("05", "Bild", move(ADA, "Arsenal")), ("10", "Marca", RECALLED), ("11", "AS", BACK | {"deal": deal}))
    assert statuses(ledger, register)["move Arsenal"] == status


def test_it_is_called_a_return(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("10", "Marca", RECALLED))
    assert what(only(ledger, register)).endswith("(return from loan)")


def test_it_does_not_clash_with_a_sale_on_the_next_day(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("10", "Marca", RECALLED), ("11", "Bild", move(ADA, "Arsenal", "Lazio", "done")))
    assert [one.is_reported_done for one in book(ledger, register).rumours()] == [True, True]


def test_he_may_return_to_the_club_that_others_call_his(ledger: Ledger, register: Register) -> None:
    wanted = move(ADA, "Arsenal", "Roma")
    tell(ledger, ("05", "Bild", wanted), ("06", "Kicker", wanted), ("10", "Marca", TO_BE_RECALLED))
    assert len(book(ledger, register).rumours()) == 2


def test_that_he_is_called_the_lenders_later_shows_no_recall(ledger: Ledger, register: Register) -> None:
    tell(ledger, ("10", "Marca", TO_BE_RECALLED))
    for outlet in ("Bild", "Kicker"):
        say(ledger, "2024-11-05", outlet, move(ADA, "Arsenal", "Roma"))
    assert not any(one.came_true for one in book(ledger, register).rumours())
