"""A loan that costs nothing, and a free transfer beside a loan."""

import pytest

from tests.extraction.reading import steps


@pytest.mark.parametrize(
    ("language", "text", "deal"),
    [
        ("en", "Everton have signed Tom Harbin on a free loan.", "loan"),
        ("es", "Raúl Quintanar llega cedido al Getafe sin coste.", "loan"),
        ("es", "Raúl Quintanar llega cedido al Getafe sin coste y con opción de compra.", "loan+option"),
        ("it", "Marco Bellandri arriva al Genoa in prestito a costo zero.", "loan"),
        ("fr", "Théo Marvenne rejoint Rennes en prêt, sans indemnité.", "loan"),
        ("pt", "Caio Brandelo chega ao Santos por empréstimo, sem custos.", "loan"),
        ("de", "Der VfB Stuttgart leiht Jonas Hellberg ablösefrei aus.", "loan"),
        ("es", "Tras su cesión llega gratis al Getafe Raúl Quintanar.", "free"),
        ("es", "Raúl Quintanar acaba su cesión y queda gratis para el Betis.", "free"),
        ("pt", "Caio Brandelo foi cedido a custo zero ao Braga, ficando o Benfica com 50% do passe.", "free"),
        ("it", "Marco Bellandri al Genoa non in prestito ma a costo zero.", "free"),
        ("en", "Everton have agreed a £5m deal for Tom Harbin. They had him on loan for nothing.", "permanent"),
        ("fr", "Rennes offre 6 M€ pour Théo Marvenne. Lorient avait refusé un prêt gratuit.", "permanent"),
        ("it", "Dopo il prestito Marco Bellandri a zero al Genoa", "free"),
        ("pt", "O Santos contrata em definitivo o emprestado Caio Brandelo a custo zero.", "free"),
        ("de", "Jonas Hellberg wird vom VfB Stuttgart ablösefrei verpflichtet und verliehen.", "free"),
    ],
)
def test_what_a_loan_costs_does_not_make_it_a_transfer(language: str, text: str, deal: str) -> None:
    assert [claim.deal for claim in steps(text, "2025-07-10", language)] == [deal]


def test_another_players_free_transfer_stays_one() -> None:
    text = "Raúl Quintanar llega cedido al Getafe sin coste. El Betis ficha a Pablo Cerdán, que llega libre."
    assert [claim.deal for claim in steps(text, "2025-07-10", "es")] == ["loan", "free"]


def test_another_player_may_come_for_nothing_beside_a_loan() -> None:
    text = "Genoa, Marco Bellandri in prestito e Luca Ferri a zero"
    assert [claim.deal for claim in steps(text, "2025-07-10", "it")] == ["loan", "free"]
