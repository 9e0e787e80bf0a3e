"""What a person states of a claim, and the words that it comes to rest on."""

import pytest

from mercato.errors import Misused
from mercato.extraction.by_hand import Statement, stated
from mercato.interfaces.wording.claims import fields
from mercato.sources import document_from_text
from tests.extraction.reading import reader

PAGE = document_from_text(
    "Genoa winger Marco Bellandi may swap the sea for the Rossoneri after the season if Rafael Leao leaves. "
    "They offer €8m plus €2m, or would borrow him until 2027, Kicker writes. The Ruhr side also like Tom Marsh.",
    key="page",
    date="2026-01-10",
    language="en",
)


def state(claim, **values):
    return stated(Statement.of(values), claim, PAGE, reader().register)


@pytest.fixture(scope="module")
def bid():
    return state(None, person="Bellandi", to="AC Milan", from_="Genoa", stage="bid", fee="€8m", words="They offer")


@pytest.mark.parametrize(
    ("values", "field", "value", "words"),
    [
        ({}, "person", "Marco Bellandi", "Bellandi"),
        ({}, "to", "AC Milan (Q1543)", "Rossoneri"),
        ({"person": "Tom Marsh"}, "person", "Tom Marsh", "Tom Marsh"),
        ({"to": "Schalke", "words": "Ruhr side"}, "to", "Schalke", "Ruhr side"),
        ({"to": "Genoa", "from_": "Q1543"}, "from", "AC Milan", "Rossoneri"),
        ({"stage": "denied", "words": "may swap"}, "certainty", "denied", ""),
        ({"certainty": "asked"}, "certainty", "asked", ""),
        ({"role": "coach"}, "role", "coach", ""),
        ({"post": "youth coach", "words": "the sea"}, "post", "youth coach", "the sea"),
        ({"post": "director", "words": "the sea"}, "role", "coach", ""),
        ({"deal": "loan", "words": "borrow"}, "deal", "loan", "borrow"),
        ({"fee": "€8m plus €2m"}, "fee", "EUR 8,000,000 to 10,000,000", "€8m plus €2m"),
        ({"until": "2027-06", "deal": "loan", "words": "borrow"}, "until", "2027-06", "2027"),
        ({"until": "2027-06"}, "new contract", "until 2027-06", "2027"),
        ({"window": "2026-summer", "words": "after the season"}, "when", "2026-summer", "after the season"),
        ({"sources": ("Kicker",)}, "source", "Kicker", "Kicker"),
        ({"condition": "if Rafael Leao leaves"}, "condition", "Rafael Le", "if Rafael Leao leaves"),
        ({"kind": "stay", "words": "the sea"}, "club", "Genoa", "Genoa"),
        ({"kind": "exit", "words": "the sea"}, "fee", "EUR 8,000,000", "€8m"),
    ],
)
def test_a_value_is_set_with_its_words(bid, values, field, value, words):
    (found,) = (one for one in fields(state(bid, **values)) if one.name == field)
    assert found.value.startswith(value)
    assert "".join(found.words) == words


def test_a_stay_needs_no_club():
    assert state(None, person="Tom Marsh", kind="stay", stage="talks", words="also like").club is None


@pytest.mark.parametrize("values", [{"clear": ("fee", "from")}, {"kind": "stay", "words": "the sea"}])
def test_a_field_goes_with_its_words(bid, values):
    claim = state(bid, **values)
    assert (claim.fee, claim.from_) == (None, None)
    assert {"fee", "from"}.isdisjoint(item.role for item in claim.evidence)


@pytest.mark.parametrize("values", [{"role": "player"}, {"clear": ("post",)}])
def test_a_post_goes_with_its_words(bid, values):
    claim = state(state(bid, post="director", words="the sea"), **values)
    assert claim.post is None
    assert "post" not in {item.role for item in claim.evidence}


@pytest.mark.parametrize(
    ("values", "why"),
    [
        ({"stage": "done"}, "--words"),
        ({"post": "director"}, "--words"),
        ({"post": "director", "role": "player", "words": "the sea"}, "who is no player"),
        ({"stage": "done", "words": "has signed"}, "does not have"),
        ({"to": "Arsenal"}, "--words"),
        ({"to": "Genoa"}, "from Genoa to Genoa"),
        ({"club": "Genoa"}, "takes --to and --from"),
        ({"clear": ("to",)}, "needs --to"),
        ({"clear": ("person",)}, "can't be cleared"),
        ({"kind": "contract", "words": "until"}, "needs --until"),
        ({"fee": "much"}, "no sum"),
        ({"certainty": "denied"}, "--stage"),
        ({"until": "June"}, "2027-06"),
        ({"window": "summer", "words": "season"}, "no window"),
        ({"person": " "}, "no word"),
        ({"person": "Tom\nMarsh"}, "control"),
        ({"words": "the sea"}, "alone"),
    ],
)
def test_what_makes_no_claim_is_refused(bid, values, why):
    with pytest.raises(Misused, match=why):
        state(bid, **values)


def test_a_signing_that_was_read_as_a_renewal(bid):
    move = state(state(bid, kind="stay", words="offer"), kind="move", to="Genoa", clear=("from",), words="offer")
    assert (move.to, move.from_, move.club) == (bid.from_, None, None)


def test_people_and_sources_are_written_as_the_reader_would():
    text = "Cruzeiro striker Fred, 36, may join Santos, says David Ornstein of The Athletic."
    page = document_from_text(text, key="page", date="2020-01-10", language="en")
    (read,) = reader().read(page)
    claim = stated(Statement(person="Fred", sources=("David Ornstein", "The Athletic")), read, page, reader().register)
    assert (claim.person, claim.attribution.sources) == (read.person, read.attribution.sources)


def restate(text, language="en", **values):
    page = document_from_text(text, key="page", date="2026-01-10", language=language)
    return stated(Statement.of(values), reader().read(page)[-1], page, reader().register)


LOAN = "L’Inter tratta per Marco D’Amico: prestito oneroso da 2 milioni con diritto di riscatto a 12,5 milioni."


@pytest.mark.parametrize(
    ("values", "sums"),
    [
        ({"fee": "12,5 milioni"}, {"option": 12.5e6}),
        ({"fee": "2 milioni"}, {"loan_fee": 2e6}),
        ({"fee": "2 milioni con diritto di riscatto a 12,5 milioni"}, {"loan_fee": 2e6, "option": 12.5e6}),
        ({"deal": "loan+obligation"}, {"loan_fee": 2e6, "obligation": 12.5e6}),
        ({"deal": "loan"}, {"loan_fee": 2e6}),
        ({"deal": "permanent"}, {"fee": 2e6}),
        ({"deal": "free"}, {}),
    ],
)
def test_sums_pay_for_what_the_deal_has(values, sums):
    claim = restate(LOAN, "it", words="prestito", **values)
    assert {one.kind: one.high for one in (claim.fee, *claim.terms.amounts) if one} == sums


def test_a_conversion_is_no_total():
    assert restate("Leeds bid £50m (€58m) for Tom Marsh.", fee="£50m (€58m)").fee.high == 50e6


def test_a_clause_stays_one():
    assert restate("Hull winger Tom Marsh has a release clause of £20m.", fee="£20m").fee.kind == "release_clause"


def test_the_end_of_a_new_contract_is_cleared():
    assert (
        restate("Leeds have signed Tom Marsh on a contract until 2029.", clear=("until",)).terms.contract_until is None
    )


def test_a_surname_of_two_words_is_completed():
    assert restate(LOAN, "it", person="D'Amico").person.name == "Marco D’Amico"


def test_a_value_rests_on_its_own_row():
    table = "Done deals\n\nPlayer | From | To | Fee\nTom Marsh | Hull | Leeds | £5m\nSam Holt | Stoke | Burnley | £5m"
    assert restate(table, fee="£5m").evidence[-1].span.end == len(table)
