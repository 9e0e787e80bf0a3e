"""How the rumours that are asked for are found."""

from mercato.ledger import Ledger
from mercato.register import Register
from mercato.rumours.filters import RumourFilter, Sieve
from mercato.rumours.store import RumourStore
from tests.rumours.made import move, say


def test_a_name_in_full_is_found_by_the_index_in_order_and_once(ledger: Ledger, register: Register) -> None:
    say(ledger, "2025-07-01", "Marca", move("Ada Novello", "Everton", "Roma"))
    say(ledger, "2025-07-02", "Marca", move("Ivo Brankov", "Everton F.C.", "Roma"))
    say(ledger, "2025-07-03", "Marca", move("Udo Kesting", "Everton", "Everton F.C."))
    say(ledger, "2025-07-04", "Marca", move("Leo Tarvis", "Arsenal", "Roma"))
    (store := RumourStore(ledger, register)).update()
    found = Sieve(register, store.names).candidates(store, RumourFilter(club="Everton F.C."))
    assert [one.person_name for one in found] == ["Udo Kesting", "Ivo Brankov", "Ada Novello"]
