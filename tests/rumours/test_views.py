"""What is shown of rumours: under which ids, with which seller, and on a club's page."""

import pytest

from mercato.errors import NotFound
from mercato.ledger import Ledger
from mercato.model import ClaimKind, ClubRef, Condition, PersonFacts, PersonRef
from mercato.register import Register
from mercato.rumours.club_view import Sought, club_view
from mercato.rumours.verdicts import VerdictKind, record
from tests.rumours.made import book, move, say


@pytest.mark.parametrize("moment", [None, "2024-08-01"])
@pytest.mark.parametrize(
    "fuller", [move("Ada Novello", "Todesfelde", "Lecce"), move("Novello", "SV Todesfelde", "Lecce")]
)
def test_an_id_outlasts_a_fuller_name(
    ledger: Ledger, register: Register, fuller: dict[str, object], moment: str | None
) -> None:
    say(ledger, "2024-07-01", "Marca", move("Novello", "Todesfelde", "Lecce"))
    (first,) = book(ledger, register).rumours()
    say(ledger, "2024-07-02", "Bild", fuller)
    found = book(ledger, register, moment).rumour(first.id[:8])
    assert (found.id != first.id, len(found.reports)) == (True, 2)


def test_both_ids_outlast_a_merge_and_no_other_is_found(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"))
    say(ledger, "2024-07-02", "Bild", move("Adelina Nuovo", "Arsenal"))
    before = book(ledger, register).rumours()
    record(ledger, VerdictKind.SAME, *(rumour.person for rumour in before), "an editor")
    (merged,) = book(ledger, register).rumours()
    assert [book(ledger, register).rumour(rumour.id).id for rumour in before] == [merged.id, merged.id]
    with pytest.raises(NotFound):
        book(ledger, register).rumour("0" * 12)


def test_the_seller_is_the_club_that_the_conflict_takes(ledger: Ledger, register: Register) -> None:
    for day in "123":
        say(ledger, f"2024-07-0{day}", "Marca", move("Ada Novello", "Arsenal", "Lecce"))
    for day, outlet in (("4", "Bild"), ("5", "Kicker")):
        say(ledger, f"2024-07-0{day}", outlet, move("Ada Novello", "Arsenal", "Torino"))
    (rumour,) = book(ledger, register).rumours()
    assert rumour.from_names[0] == rumour.conflicts[0].chosen == "Torino"


@pytest.mark.parametrize(
    ("moment", "shown"),
    [("2024-07-05", {"Ada Novello", "Bea Castellan"}), ("2024-08-01", {"Ada Novello"}), ("2024-10-01", set())],
)
def test_a_club_has_this_windows_signings_and_this_weeks_refusals(
    ledger: Ledger, register: Register, moment: str, shown: set[str]
) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal", "Lecce", "done"))
    say(ledger, "2024-07-02", "Marca", move("Bea Castellan", "Arsenal", "Lecce", "rejected"))
    assert {rumour.person_name for rumour in club_view(book(ledger, register, moment), "Arsenal").ins} == shown


def test_the_position_of_a_stranger_is_what_most_texts_say(ledger: Ledger, register: Register) -> None:
    for day, position in enumerate(("forward", "winger", "winger"), 1):
        facts = PersonFacts(position=position)
        say(ledger, f"2024-07-0{day}", "Marca", move("Ada Novello", "Arsenal", person_facts=facts))
    assert club_view(book(ledger, register, "2024-07-05"), "Arsenal").sought == (Sought("winger", ("Ada Novello",)),)


@pytest.mark.parametrize(
    ("stage", "sought"), [("talks", Sought("forward", ("Ada Novello",))), ("withdrawn", Sought("striker", ()))]
)
def test_a_need_stands_without_names_only_where_nobody_is_wanted_for_it(
    ledger: Ledger, register: Register, stage: str, sought: Sought
) -> None:
    (striker,) = register.people_called("Harry Kane")
    goes = Condition("if he goes", None, ClaimKind.EXIT, PersonRef(striker.name, striker.id), from_=ClubRef("Arsenal"))
    wanted = move("Ada Novello", "Arsenal", stage=stage, condition=goes, person_facts=PersonFacts(position="forward"))
    say(ledger, "2024-07-01", "Marca", wanted)
    assert club_view(book(ledger, register, "2024-07-05"), "Arsenal").sought == (sought,)
