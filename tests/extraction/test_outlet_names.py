"""An outlet's record is kept by its name: a namesake's report is not its own, and the town in a title wants nobody."""

import pytest

from tests.extraction.reading import steps

CITING = {
    "en": "According to {}, Lecce have offered €5m to Frosinone for Tom Harkin.",
    "it": "Secondo {}, il Lecce ha offerto 5 milioni al Frosinone per Tom Harkin.",
    "fr": "Selon {}, Lens a offert 5 M€ à Metz pour Tom Harkin.",
}


@pytest.mark.parametrize(
    ("language", "written", "name", "outlet"),
    [
        ("en", "Gazzetta della Sport", "Gazzetta dello Sport", "gazzetta"),
        ("en", "Corriere dello Sera", "Corriere della Sera", "corriere-della-sera"),
        ("en", "Bild Sport", "Bild", "bild"),
        ("en", "BBC Radio Leeds", "BBC Radio Leeds", "bbc"),
        ("en", "BBC Radio Stoke", "BBC Radio Stoke", "bbc"),
        ("en", "BBC Newcastle", "BBC Newcastle", "bbc"),
        ("en", "the Times of Malta", "Times of Malta", None),
        ("en", "the Indian Express", "Indian Express", None),
        ("en", "the Guardian Nigeria", "Guardian Nigeria", None),
        ("en", "the Scottish Daily Mail", "Daily Mail", "daily-mail"),
        ("en", "the Portuguese Record", "Record", "record-pt"),
        ("en", "the Toronto Sun", "Toronto Sun", None),
        ("en", "Toronto Star", "Toronto Star", None),
        ("en", "the Surrey Mirror", "Surrey Mirror", None),
        ("en", "the Saturday Mirror", "Daily Mirror", "daily-mirror"),
        ("it", "Sport Parma", "Sport Parma", None),
        ("it", "la Gazzetta Regionale", "Gazzetta Regionale", None),
        ("it", "la Gazzetta dell'Irpinia", "Gazzetta dell'Irpinia", None),
        ("it", "l'Agi", "AGI", "agi"),
        ("it", "la Gazzetta del Salento", "Gazzetta del Salento", None),
        ("it", "Il Giornale di Lecco", "Il Giornale di Lecco", None),
        ("it", "Il Mattino di Napoli", "Il Mattino", "il-mattino"),
        ("it", "La Stampa di Novara", "La Stampa", "la-stampa"),
        ("it", "la Gazzetta di Mancini", "Gazzetta dello Sport", "gazzetta"),
        ("fr", "France Bleu Nantes", "France Bleu", "france-bleu"),
    ],
)
def test_one_claim_has_one_source(language: str, written: str, name: str, outlet: str | None) -> None:
    (claim,) = steps(CITING[language].format(written), language=language)
    assert [(link.name, link.id) for link in claim.attribution.chain] == [(name, outlet)]


def test_a_club_behind_a_title_is_a_club_where_it_heads_a_list() -> None:
    claims = steps("Secondo la Gazzetta Milan, Inter e Lazio seguono Tom Harkin.", language="it")
    assert [list(claim.attribution.sources) for claim in claims] == [["Gazzetta dello Sport"]] * 3


def test_a_club_behind_a_network_is_a_club_where_its_clause_goes_on() -> None:
    (claim,) = steps("According to the BBC Leeds have bid for Burnley winger Tom Harkin.")
    assert claim.to is not None
    assert claim.to.name == "Leeds United"
