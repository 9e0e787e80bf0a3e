"""Everyday wordings that only look like a step, a club or a fee, each beside what must stay as it is."""

import pytest

from tests.extraction.reading import steps

DAY = "2025-07-10"
ES_BID = "El Celta ofreció 4 millones por Luis Mora."


@pytest.mark.parametrize(
    ("language", "text", "stage"),
    [
        ("es", "El Celta sigue a Luis Mora. La plantilla está cerrada.", "interest"),
        ("pt", "O Braga monitora Rui Teles. O elenco está fechado.", "interest"),
        ("de", "Köln will Lars Brenner. Die Kaderplanung ist abgeschlossen.", "interest"),
        ("en", "Leeds are sounding out the market and like Tom Harkin.", "interest"),
        ("fr", "Lens sonde le marché et suit Paul Morin.", "interest"),
        ("it", "Il Parma ha posto fine alla trattativa per Luca Verdi.", "withdrawn"),
        ("es", "El Celta puso fin a las conversaciones por Luis Mora.", "withdrawn"),
        ("es", f"{ES_BID} Insuficiente para el Elche.", "rejected"),
        ("en", "Leeds bid £5m for Tom Harkin. Not enough for Hull.", "rejected"),
        ("es", "El Celta tiene un acuerdo con Luis Mora. Los clubes siguen negociando.", "advanced"),
        # Near misses.
        ("es", "El Celta sigue a Luis Mora. Hoy se cierra el fichaje.", "agreed"),
        ("es", "El Celta no pone fin a las negociaciones por Luis Mora.", "talks"),
        ("es", "El Celta pone fin a las negociaciones por Luis Mora con un acuerdo total.", "agreed"),
        ("es", f"{ES_BID} Podría ser insuficiente para el Elche.", "bid"),
        ("en", "Leeds have made a new £8m bid for Tom Harkin after £5m was deemed too low by Hull.", "bid"),
        ("es", "El Celta tiene un acuerdo con Luis Mora para negociar en junio.", "talks"),
    ],
)
def test_how_far_a_move_has_come(language: str, text: str, stage: str) -> None:
    assert [claim.stage for claim in steps(text, DAY, language)] == [stage]


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Fulham have received a no from Everton for Tom Harkin.", ["move Everton Fulham"]),
        ("de", "Köln kassiert von Mainz eine Absage für Lars Brenner.", ["move Mainz Cologne"]),
        ("it", "Su Luca Verdi resta il Lecce.", ["move - Lecce"]),
        ("fr", "Lens suit Paul Morin. Le Nantais intéresse aussi Metz.", ["move Nantes Lens", "move Nantes Metz"]),
        ("es", "Luis Mora podría dejar el Elche rumbo a Arabia.", ["exit Elche -"]),
        ("es", "Luis Mora no piensa moverse del Elche.", ["stay - -"]),
    ],
)
def test_which_club_has_which_part(language: str, text: str, told: list[str]) -> None:
    found = ((c.kind, *(club.name if club else "-" for club in (c.from_, c.to))) for c in steps(text, DAY, language))
    assert list(map(" ".join, found)) == told


@pytest.mark.parametrize(
    ("language", "text", "low", "high"),
    [
        ("it", "Il Parma ha offerto 5-600 mila euro per Luca Verdi.", 0.5, 0.6),
        ("it", "Il Parma ha acquistato Luca Verdi per euro 750.000.", 0.75, 0.75),
        ("en", "Leeds have signed Tom Harkin for £8m (£10m with add-ons).", 8, 10),
        ("it", "Il Parma prende Luca Verdi per 12 milioni. Con i bonus si arriva a 15.", 12, 15),
        ("it", "Il Parma prende Luca Verdi per 20 milioni (2 di prestito più 18 di riscatto).", 2, 2),
        # Near misses.
        ("it", "Il Parma ha offerto 50-200 mila euro per Luca Verdi.", 0.05, 0.2),
        ("it", "Luca Verdi al Pisa in prestito con obbligo di riscatto a 30 milioni: 5 di bonus e 25 fissi.", 30, 30),
    ],
)
def test_the_fee_in_millions(language: str, text: str, low: float, high: float) -> None:
    fee = steps(text, DAY, language)[0].fee
    assert fee is not None
    assert (fee.low / 1e6, fee.high / 1e6) == (low, high)


@pytest.mark.parametrize(
    ("language", "text", "sources"),
    [
        ("de", "Nach AZ-Infos will Augsburg Lars Brenner.", ["Abendzeitung"]),
        ("de", "Köln will nach Elbpost-Informationen Lars Brenner.", ["Elbpost"]),
        ("de", "Laut Verhandlungskreisen will Köln Lars Brenner.", []),
        ("fr", "Lens suit Paul Morin. Le Parisien plaît beaucoup à Lens.", []),
    ],
)
def test_who_is_cited(language: str, text: str, sources: list[str]) -> None:
    assert [list(claim.attribution.sources) for claim in steps(text, DAY, language)] == [sources]


def test_who_takes_over_a_club_comes_to_it() -> None:
    (claim,) = steps("Treinador Kovalic assume o Corinthians com contrato de dois anos", language="pt")
    assert (claim.to and claim.to.name, claim.stage) == ("Corinthians", "done")


def test_a_name_with_an_apostrophe_is_whole_in_capitals() -> None:
    (claim,) = steps("WEST HAM WANT CELTIC STRIKER LIAM O'DOWREY")
    assert claim.person.name == "Liam O'Dowrey"
