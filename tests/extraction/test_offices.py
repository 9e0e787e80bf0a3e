"""Presidents, owners and captains."""

import pytest

from tests.extraction.reading import steps


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tobias Hollbeck steps down as Lille chairman"),
        ("en", "Lille president Tobias Hollbeck resigns"),
        ("en", "Hollbeck steps down as Lille captain"),
        ("en", "Lille appoint Tobias Hollbeck as president"),
        ("en", "Hollbeck to stay on as Lille chairman"),
        ("en", "Hollbeck replaces Marsh as Lille captain"),
        ("de", "Hollbeck bleibt Präsident von Lille"),
        ("it", "Hollbeck si dimette da presidente del Lille"),
        ("it", "Lille, si dimette il presidente Hollbeck"),
        ("it", "Hollbeck lascia la presidenza del Lille"),
        ("it", "Hollbeck resta presidente del Lille"),
        ("es", "Hollbeck dimite como presidente del Lille"),
        ("es", "Hollbeck renuncia a la presidencia del Lille"),
        ("es", "Hollbeck deja la capitanía del Lille"),
        ("es", "Hollbeck seguirá como presidente del Lille"),
        ("fr", "Hollbeck quitte la présidence de Lille"),
        ("fr", "Hollbeck nommé président de Lille"),
        ("fr", "Lille : le président Hollbeck démissionne"),
        ("fr", "Hollbeck n'est plus capitaine de Lille"),
        ("fr", "Hollbeck reste capitaine de Lille"),
        ("pt", "Hollbeck deixa a presidência do Lille"),
        ("en", "Tobias Hollbeck agrees to sell Newcastle for £300m"),
        ("fr", "Tobias Hollbeck prêt à vendre le FC Nantes"),
        ("es", "El magnate Tobias Hollbeck ofrece 300 millones por el Valencia."),
    ],
)
def test_an_office_is_no_transfer_news(language: str, text: str) -> None:
    assert not steps(text, language=language)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "According to the president Hollbeck will leave Lille."),
        ("en", "Lille chairman says Hollbeck will leave"),
        ("en", "Hollbeck steps down as Lille captain ahead of Leeds move"),
        ("it", "Secondo il presidente Hollbeck lascerà il Lille."),
        ("it", "Dopo l'incontro con il presidente Hollbeck ha deciso di lasciare il Lille."),
        ("de", "Laut Präsident Marsh wechselt Hollbeck nach Lille."),
        ("de", "Am Montag hat der Präsident Hollbeck bei Lille entlassen."),
        ("en", "Hollbeck steps down as Lille manager"),
        ("es", "Hollbeck será la próxima venta del Getafe."),
        ("it", "Hollbeck lo compra il Torino per 5 milioni."),
        ("pt", "Braga: Hollbeck colocado à venda pela SAD"),
    ],
)
def test_a_title_hides_no_step_beside_it(language: str, text: str) -> None:
    assert [claim.person.name for claim in steps(text, language=language)] == ["Hollbeck"]
