"""Names with a part that is something else by itself."""

import pytest

from tests.extraction.reading import steps

DAY = "2025-07-10"


@pytest.mark.parametrize(
    ("language", "text", "person"),
    [
        ("en", "Fulham have bid for Omar al-Harbi.", "Omar al-Harbi"),
        ("en", "Fulham have signed Kevin St. Rose from Leeds.", "Kevin St. Rose"),
        ("en", "Fulham have signed Harry May.", "Harry May"),
        ("es", "De Zabalza ficha por el Betis.", "De Zabalza"),
        ("es", "El Betis ha hecho una oferta por el 'Pocho' Ávila, de Osasuna.", "Pocho Ávila"),
        ("it", "Il Torino ha fatto un'offerta per Del Prato del Parma.", "Del Prato"),
        ("it", "Il Torino ha fatto un'offerta per Nicolo' Zorzetto del Genoa.", "Nicolo' Zorzetto"),
        ("it", "Il Torino ha fatto un'offerta per Zorzetto della Luparense.", "Zorzetto"),
        ("it", "Il Torino vuole Raspadori da Zorzetto.", "Raspadori"),
        ("it", "Il Torino ha fatto un'offerta per Carlos del Zorzal.", "Carlos del Zorzal"),
        ("es", "El Betis ha hecho una oferta por Zabalza del Zorzal.", "Zabalza del Zorzal"),
        ("de", "Werder-Star Romano Schulz wechselt zu Fulham.", "Romano Schulz"),
        ("it", "Secondo Romano Tom Harkin ha un accordo con il Torino.", "Tom Harkin"),
        ("de", "Zorzettos Wechsel zu Fulham ist perfekt.", "Zorzetto"),
        ("es", "Son cedido al Betis.", "Son"),  # a plain word too, but a step follows
        ("fr", "Lens a fait une offre pour le Diable Rouge Tom Harkin.", "Tom Harkin"),
        ("es", "Iván De Los Santos ficha por el Lille.", "Iván De Los Santos"),
        ("es", "Mikel San José ficha por el Lille.", "Mikel San José"),
        ("it", "Gaetano Russi firma con il Lille.", "Gaetano Russi"),
        ("pt", "Lille contrata Wellington Zorzetto.", "Wellington Zorzetto"),
        ("de", "Park Sang-Woo wechselt zu Lille.", "Park Sang-Woo"),
        ("de", "Mainz holt Do-hyun Yoon.", "Do-hyun Yoon"),
        ("en", "Kim Tae Won signs for Lille.", "Kim Tae Won"),
    ],
)
def test_it_is_one_person_with_the_whole_name(language: str, text: str, person: str) -> None:
    assert [claim.person.name for claim in steps(text, DAY, language)] == [person]


@pytest.mark.parametrize(
    ("language", "text", "seller"),
    [
        ("en", "Fulham have signed Tom Harkin from Inter Turku.", "Inter Turku"),
        ("en", "Fulham have signed Tom Harkin from Cambridge City.", "Cambridge City"),
        ("en", "Fulham have signed Tom Harkin from Newcastle Town.", "Newcastle Town"),
        ("en", "After losing to Newcastle City have made a bid for Bruno Guimaraes.", "Newcastle United"),
        ("en", "Fulham have signed Tom Harkin from Ipswich Vale.", "Ipswich Vale"),
        ("en", "Fulham have signed Tom Harkin from Brighton Albion.", "Brighton & Hove Albion"),
        ("es", "Cómo fichará el Betis a Tom Harkin, del Girona.", "Girona"),
        ("es", "El Betis ficha a Tom Harkin, del Atlético Antoniano.", "Atlético Antoniano"),
        ("es", "El Betis ficha a Tom Harkin, del Inter de Bogotá.", "Inter de Bogotá"),
        ("es", "El Betis ficha a Tom Harkin, del Atlético de Simeone.", "Atlético Madrid"),
        ("it", "Il Bari ha preso Zorzetto del Trastevere.", "Trastevere"),
        ("de", "Werder bietet für St. Paulis Tom Harkin.", "St. Pauli"),
        ("de", "Sorgenkind Tom Harkin wechselt zu Mainz.", None),
        ("es", "El Betis quiere fichar a Tom Harkin, según Fabrizio Romano en su cuenta de Twitter.", None),
    ],
)
def test_the_club_left(language: str, text: str, seller: str | None) -> None:
    assert [claim.from_ and claim.from_.name for claim in steps(text, DAY, language)] == [seller]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Ulsterman Ben Marsh signs for Lille."),
        ("it", "Nacim El Zorzani firma con il Lille."),
        ("de", "Louey Ben Zorzat wechselt zu Lille."),
    ],
)
def test_a_strange_word_before_a_name_is_no_seller(language: str, text: str) -> None:
    assert [claim.from_ for claim in steps(text, DAY, language)] == [None]


def test_a_korean_is_the_same_man_in_any_order_of_his_names() -> None:
    names = ("Hwang Hee-chan", "Hwang Heechan", "Heechan Hwang", "Hee Chan Hwang")
    assert [claim.person.id for name in names for claim in steps(f"Lille want {name}.", DAY)] == ["Q18551518"] * 4


def test_an_article_is_no_first_name_before_a_saint() -> None:
    (claim,) = steps("El St. Pauli ha presentado una oferta por Tom Harkin.", DAY, "es")
    assert (claim.person.name, claim.to and claim.to.name) == ("Tom Harkin", "St. Pauli")
