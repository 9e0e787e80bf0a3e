"""Names that the register lacks: which spellings are one person, and who stays apart."""

import pytest

from mercato.ledger import Ledger
from mercato.register import Register
from mercato.rumours.store import RumourStore
from tests.rumours.made import book, move, say, tables

ONE = [
    ("Đorđe Đurđević", "Djordje Djurdjevic"),
    ("Mads Bjørnsgård", "Mads Bjoernsgaard"),
    ("Ollie Harkin", "Oliver Harkin"),
    ("Ollie Harkin", "Olly Harkin", "Oliver Harkin", "O Harkin"),
    ("Ihor Zabrov", "Igor Zabrov"),
]
SEVERAL = [
    ("Ollie Harkin", "Owen Harkin"),
    ("Jacob Harkin", "Josh Harkin", "J Harkin"),
    ("Alexis Harkin", "Alexander Harkin", "Alex Harkin"),
    ("Billy Harkin", "Bobby Harkin"),
]


def people(ledger: Ledger, register: Register, names: tuple[str, ...], homes: tuple[str, ...] = ("Roma",)) -> int:
    """How many people some names are; one by one, at once and in memory it must be the same."""
    store = RumourStore(ledger, register)
    for day, name in enumerate(names):
        say(ledger, f"2024-07-0{day + 1}", "Marca", move(name, "Arsenal", homes[day % len(homes)]))
        store.update()
    by_day = tables(ledger)
    store.rebuild()
    assert tables(ledger) == by_day
    assert store.rumours() == book(ledger, register, "2024-08-01").rumours()
    return len({rumour.person for rumour in store.rumours()})


@pytest.mark.parametrize("names", ONE, ids=str)
def test_spellings_at_one_club_are_one_person(ledger: Ledger, register: Register, names: tuple[str, ...]) -> None:
    assert people(ledger, register, names) == 1


@pytest.mark.parametrize("names", SEVERAL, ids=str)
def test_brothers_and_lookalikes_stay_apart(ledger: Ledger, register: Register, names: tuple[str, ...]) -> None:
    assert people(ledger, register, names) == len(names)


@pytest.mark.parametrize("names", [names for names in ONE if len(names) == 2], ids=str)
def test_a_suitor_in_common_does_not_join_two_clubs_players(
    ledger: Ledger, register: Register, names: tuple[str, ...]
) -> None:
    assert people(ledger, register, names, ("Roma", "Porto")) == 2
