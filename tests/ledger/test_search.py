"""Names and documents are looked up alike in both databases."""

from datetime import UTC, datetime

from mercato.ledger import Ledger, search
from mercato.ledger.names import NameRole
from tests.rumours.made import move, say

JUNE = datetime(2025, 6, 15, tzinfo=UTC)


def test_a_name_is_found_by_its_beginning_and_given_as_written(ledger: Ledger) -> None:
    say(ledger, "2025-07-01", "Marca", move("Jón Quellmark", "Roma"), move("Ada Quellmark", "Roma"))
    database, role = ledger.database, NameRole.PERSON
    ((number, text),) = search.names_begun(database, role, ["jon", "quell"], 5)
    assert search.name_numbers(database, role, [text, "roma"]) == {text: number}
    assert search.as_written(database, role, number, None) == "Jón Quellmark"
    assert search.as_written(database, role, number, JUNE) is None
    assert len(search.claims_on(database, number, None, 5)) == 1
    for other, name in ((NameRole.CLUB, "Roma"), (NameRole.OUTLET, "Marca")):
        ((number, _),) = search.names_begun(database, other, [name.lower()], 5)
        assert search.as_written(database, other, number, datetime.now(UTC)) == name


def test_publications_are_those_behind_a_number_or_of_a_moment(ledger: Ledger) -> None:
    first = say(ledger, "2025-06-01", "Marca")
    say(ledger, "2025-07-01", "Kicker")
    ((_, number),) = search.places_in_lists(ledger.database, [first.id, "none"])
    assert [row[1:3] for row in search.publications(ledger.database, number, None)] == [("Kicker", None)]
    assert [row[:2] for row in search.publications(ledger.database, 0, JUNE)] == [(number, "Marca")]
