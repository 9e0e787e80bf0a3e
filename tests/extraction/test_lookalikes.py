"""What only looks like something else: a town like its club, a pronoun like an "if", a tag or a month like a name."""

import pytest

from mercato.ledger import Ledger
from tests.extraction.reading import candidates, document, reader, steps

DAY = "2025-07-01"


def moves(language: str, text: str) -> set[tuple[str, str]]:
    """Who is linked with which club."""
    return {(claim.person.name, claim.to.name) for claim in steps(text, DAY, language) if claim.to}


def people(language: str, text: str) -> set[str]:
    """All whom a text is found to speak of."""
    return {being.name for being in candidates(text, language).people}


@pytest.mark.parametrize(
    ("language", "text", "name"),
    [
        ("en", "De Jong could join Manchester United.", "De Jong"),
        ("de", "Van Dijk wechselt zum FC Bayern.", "Van Dijk"),
        ("fr", "De Bruyne va signer à Naples.", "De Bruyne"),
        ("de", "Von Hollbeck trennt sich Mainz im Sommer, Tim Hollbeck geht.", "Tim Hollbeck"),
        ("en", "Manchester United are close to signing goalkeeper Phallon Tullis-Joyce.", "Phallon Tullis-Joyce"),
        ("it", "Il Milan vuole Marco Rossi-Ferrari. Rossi-Ferrari ha detto sì.", "Marco Rossi-Ferrari"),
    ],
)
def test_a_surname_keeps_its_parts(language: str, text: str, name: str) -> None:
    assert people(language, text) == {name}


def test_an_affair_is_called_after_two_people() -> None:
    assert people("it", "Inter e Juventus lavorano allo scambio Frattesi-Cambiaso.") == {"Frattesi", "Cambiaso"}


def test_an_affair_that_begins_with_the_club_has_words_that_the_ledger_takes(tmp_path) -> None:
    made = document("Juventus-Sancho, si tratta\n\nLa Juventus tratta con lo United per Jadon Sancho.", DAY, "it")
    claims = reader().read(made)
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        ledger.append(made, claims, reader=reader().version)
    assert claims
    assert all(evidence.span.text for claim in claims for evidence in claim.evidence)


def test_a_first_name_at_another_club_is_another_man() -> None:
    text = "O Flamengo contratou Pedro Rocha, do Cruzeiro. Já o Grêmio quer o centroavante Pedro, da Fiorentina."
    assert moves("pt", text) == {("Pedro Rocha", "Flamengo"), ("Pedro", "Grêmio")}
    assert people("pt", "O Flamengo quer Pedro Rocha, do Cruzeiro. Pedro, do Cruzeiro, aceitou.") == {"Pedro Rocha"}


def test_the_summer_is_no_goalkeeper() -> None:
    text = "Yann Sommer spielt bei Inter. Granit Xhaka soll im Sommer zu Sunderland wechseln."
    assert moves("de", text) == {("Granit Xhaka", "Sunderland")}
    assert moves("de", "Yann Sommer spielt bei Inter. Nun will Basel Sommer holen.") == {("Yann Sommer", "Basel")}


def test_the_day_of_an_embedded_post_is_nobody() -> None:
    text = "Mostafa Mohamed est suivi par Lens.\n\nÇa avance.\n\n— Actu Foot (@ActuFoot_) January 27, 2025"
    assert "January" not in people("fr", text)


@pytest.mark.parametrize(
    ("language", "text", "suitors"),
    [
        ("it", "La Juventus vuole Sandro Tonali. Il centrocampista potrebbe arrivare a Torino lunedì.", {"Juventus"}),
        ("it", "La Juventus vuole Sandro Tonali, che piace anche al Torino.", {"Juventus", "Torino"}),
        ("es", "El Betis quiere a Dani Ceballos, que sueña con volver a Sevilla.", {"Real Betis"}),
        ("es", "Dani Ceballos llega a Sevilla.", {"Sevilla"}),
    ],
)
def test_the_town_of_a_suitor_is_no_second_one(language: str, text: str, suitors: set[str]) -> None:
    assert {club for _, club in moves(language, text)} == suitors


@pytest.mark.parametrize(
    ("written", "name", "is_known"),
    [
        ("Nacional-URU", "Nacional", True),
        ("Talleres (ARG)", "Talleres", True),
        ("Vitória-BA", "Vitória", True),
        ("Liverpool-URU", "Liverpool-URU", False),
        ("Botafogo-PB", "Botafogo-PB", True),
        ("Flamengo-PI", "Flamengo-PI", False),
        ("América-PE", "América-PE", False),
    ],
)
def test_a_tag_tells_which_club_and_is_nobody(written: str, name: str, is_known: bool) -> None:
    (claim,) = steps(f"O Santos quer contratar Tomás Verón, do {written}.", DAY, "pt")
    assert claim.from_ is not None
    assert (name in claim.from_.name, claim.from_.id is not None, claim.attribution.chain) == (True, is_known, ())


@pytest.mark.parametrize(
    ("clause", "is_condition"),
    [
        (", e o jogador se apresenta na segunda-feira", False),
        (", que pode se tornar o reforço mais caro do clube", False),
        (", que se destacou no estadual", False),
        (", enquanto o Sporting negoceia com o Famalicão por Gustavo Sá", False),
        (" se Matheus Pereira sair", True),
        (" se vender Matheus Pereira", True),
    ],
)
def test_a_reflexive_pronoun_is_no_if(clause: str, is_condition: bool) -> None:
    claims = steps(f"O Cruzeiro vai contratar Rui Teles{clause}.", DAY, "pt")
    assert [claim.condition is not None for claim in claims if claim.person.name == "Rui Teles"] == [is_condition]


def test_what_has_gone_on_for_years_is_not_years_ago() -> None:
    text = "O Liverpool já sondou Gonçalo Inácio, do Sporting, enquanto o Manchester United o segue há três anos."
    assert [claim.when for claim in steps(text, DAY, "pt")] == [None, None]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("de", 'Wie das Portal "The Athletic" berichtet, will Dortmund Hugo Larsson holen.'),
        ("en", "According to The Athletic, INEOS have approved Manchester United's bid for Bryan Mbeumo."),
    ],
)
def test_neither_a_word_for_an_outlet_nor_an_owner_is_a_source(language: str, text: str) -> None:
    (claim,) = steps(text, DAY, language)
    assert [link.name for link in claim.attribution.chain] == ["The Athletic"]


def test_a_german_club_is_declined() -> None:
    assert moves("de", "Kai Eisele wechselt von Hansa Rostock zum Halleschen FC.") == {("Kai Eisele", "Hallescher FC")}
