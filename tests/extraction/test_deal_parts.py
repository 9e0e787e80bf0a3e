"""The parts of a deal: the purchase behind a loan, and what a second sum is to a fee."""

from typing import Any

import pytest

from mercato.errors import DataFileError
from mercato.extraction.grammar import add_on_words, word_tables
from mercato.model import Claim, ClaimKind, Deal, EvidenceRole, MoneyKind
from tests.extraction.reading import steps

OPTION, OBLIGATION = Deal.LOAN_OPTION, Deal.LOAN_OBLIGATION
LENT = {
    "en": "Leeds have signed Tom Harkin on loan from Hull",
    "it": "Marco Rossini passa dal Lecce al Como in prestito",
    "es": "El Betis ficha cedido a Pablo Cortina, del Getafe",
    "de": "Mainz leiht Lars Brenner vom VfL Wolfsburg aus",
    "fr": "Metz prête Paul Marchal à Lille",
    "pt": "O Braga empresta Rui Teles ao Benfica",
}
SOLD = {
    "en": "Leeds have signed Tom Harkin from Hull for £20m",
    "it": "Il Como ha offerto 20 milioni al Lecce per Marco Rossini",
    "es": "El Betis ficha a Pablo Cortina, del Getafe, por 20 millones de euros",
    "de": "Lars Brenner wechselt für 20 Millionen Euro von Mainz zum VfL Wolfsburg",
    "fr": "Lille a recruté Paul Marchal à Metz pour 20 M€",
    "pt": "O Benfica contratou Rui Teles ao Braga por 20 milhões de euros",
}


def moves(text: str, language: str = "en") -> list[Claim]:
    return [claim for claim in steps(text, "2025-07-10", language) if claim.kind is ClaimKind.MOVE]


@pytest.mark.parametrize(
    ("language", "rest", "deal", "words"),
    [
        ("en", " with a mandatory £9m purchase.", OBLIGATION, "mandatory £9m purchase"),
        ("it", ", con acquisto obbligatorio.", OBLIGATION, "acquisto obbligatorio"),
        ("it", ". Il Como avrà la facoltà di comprarlo.", OPTION, "facoltà di comprarlo"),
        ("es", ", con compra forzosa.", OBLIGATION, "compra forzosa"),
        ("de", ". Mainz darf ihn danach kaufen.", OPTION, "darf ihn danach kaufen"),
        ("fr", ", qui pourra l'acheter.", OPTION, "pourra l'acheter"),
        ("es", ". El Betis tendrá que comprarlo por seis millones de euros.", OBLIGATION, "tendrá que comprarlo"),
        ("it", ", senza diritto né obbligo di riscatto.", Deal.LOAN, "senza diritto né obbligo"),
        ("fr", ". Le prêt ne comporte pas d'option d'achat.", Deal.LOAN, "pas d'option d'achat"),
        ("pt", ". A compra será obrigatória.", OBLIGATION, "compra será obrigatória"),
    ],
)
def test_a_purchase_is_told_with_its_words(language: str, rest: str, deal: Deal, words: str) -> None:
    (claim,) = moves(LENT[language] + rest, language)
    assert claim.deal is deal
    assert [one.span.text for one in claim.evidence if one.role is EvidenceRole.DEAL] == [words]


@pytest.mark.parametrize(
    ("language", "rest"),
    [
        ("it", ". Il Como non potrà riscattarlo."),
        ("it", ". Esclusa la facoltà di comprarlo."),
        ("it", ". Il nuovo acquisto dovrà sostenere le visite."),
        ("es", ". El Getafe quería una compra forzosa."),
        ("de", ". Er kann dort zu einer festen Größe werden."),
    ],
    ids=["negated", "ruled out", "the man himself", "the lender's wish", "another sense"],
)
def test_what_only_sounds_like_a_purchase_leaves_a_plain_loan(language: str, rest: str) -> None:
    assert [claim.deal for claim in moves(LENT[language] + rest, language)] == [Deal.LOAN]


def test_an_option_that_is_taken_up_is_a_sale() -> None:
    text = "Tras su cesión, el Betis activa la opción de compra de Pablo Cortina y paga 9 millones al Getafe."
    assert [claim.deal for claim in moves(text, "es")] == [Deal.PERMANENT]


def test_a_purchase_is_of_who_was_spoken_of_last() -> None:
    claims = moves(f"{LENT['fr']}. Nantes prête Luc Perrin à Brest, qui pourra l'acheter.", "fr")
    assert {claim.person.name: claim.deal for claim in claims} == {"Paul Marchal": Deal.LOAN, "Luc Perrin": OPTION}


@pytest.mark.parametrize(
    ("language", "rest", "low", "high"),
    [
        ("en", ", of which £5m depends on variables.", 15, 20),
        ("es", ", tres de ellos en variables.", 17, 20),
        ("pt", ", dos quais 5 dependem de objetivos.", 15, 20),
        ("en", ". With bonuses it can reach £26m.", 20, 26),
        ("en", ", potentially reaching £24m.", 20, 24),
        ("de", ". Drei Millionen Boni kommen hinzu.", 20, 23),
        ("fr", ". L'accord comprend également 5 M€ de bonus.", 20, 25),
        ("en", ". The guaranteed portion is £16m.", 16, 20),
        ("pt", " garantidos e 9 milhões em bónus de desempenho.", 20, 29),
        ("it", ", di cui 18 milioni subito e il resto in bonus.", 18, 20),
        ("de", ". Darin nicht enthalten sind Boni von fünf Millionen Euro.", 20, 25),
        ("en", ". If every clause is met it will come to £29m.", 20, 29),
        ("en", ", which could eventually be worth £45m.", 20, 45),
        ("en", " + £7.5m and expect him on Monday.", 20, 27.5),
        ("de", ". Mit Boni wären es 24.", 20, 24),
        ("de", " und eine weitere Million an Prämien.", 20, 21),
        ("es", ", más uno y medio en bonos.", 20, 21.5),
        ("es", " y otros 500.000 en variables.", 20, 20.5),
        ("it", " bonus compresi. La base fissa è di 17.", 17, 20),
        ("pt", ", havendo 7,5 milhões em variáveis.", 20, 27.5),
        ("en", ", £2m more than they first offered.", 20, 20),
        ("es", ". El Getafe esperaba llegar a 32 con variables.", 20, 20),
        ("en", ". Hull had held out for £30m including add-ons.", 20, 20),
        ("en", ". He can leave for £10m if they are relegated.", 20, 20),
        ("en", ". Their summer outlay could reach £100m.", 20, 20),
        ("en", " + £3m agent fees.", 20, 20),
        ("es", ", cuatro más de lo que costó.", 20, 20),
        ("fr", ", dont 8 réglés comptant.", 20, 20),
        ("en", ", payable in four tranches.", 20, 20),
        ("it", ". Il Lecce chiede di arrivare a 35 milioni con i bonus.", 20, 20),
    ],
)
def test_what_a_second_sum_is_to_a_fee(language: str, rest: str, low: int, high: int) -> None:
    (claim,) = moves(SOLD[language] + rest, language)
    assert claim.fee is not None
    assert (claim.fee.low, claim.fee.high) == (low * 1e6, high * 1e6)


@pytest.mark.parametrize(("language", "rest"), [("fr", " bonus compris."), ("en", " add-ons included.")])
def test_a_fee_that_holds_its_add_ons_is_no_add_on_itself(language: str, rest: str) -> None:
    (claim,) = moves(SOLD[language] + rest, language)
    assert claim.fee is not None
    assert claim.fee.kind is MoneyKind.FEE


def test_the_fee_is_the_sum_of_its_instalments() -> None:
    (claim,) = moves("Lille a recruté Paul Marchal à Metz contre trois versements de 2 M€, soit 6 M€ au total.", "fr")
    assert claim.fee is not None
    assert (claim.fee.low, claim.fee.high) == (6e6, 6e6)


def test_the_franconians_are_no_currency() -> None:
    text = "Lars Brenner wechselt von Greuther Fürth zum HSV, dafür bekommen die Franken 1,2 Millionen Euro."
    (claim,) = moves(text, "de")
    assert claim.fee is not None
    assert (claim.fee.low, claim.fee.currency) == (1_200_000, "EUR")


@pytest.mark.parametrize(
    ("table", "told"), [({"extras": ["bonus"]}, "known keys: called"), ({"called": "bonus"}, "list")]
)
def test_a_wrong_table_is_named(table: dict[str, Any], told: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(word_tables, "load_table", lambda *_, **__: table)
    with pytest.raises(DataFileError, match=f"xx/add_ons.yaml.*{told}"):
        add_on_words.add_on_words("xx")
