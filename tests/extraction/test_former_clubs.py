"""A list of clubs behind one "former"."""

import pytest

from tests.extraction.reading import steps
from tests.extraction.test_wordings import DAY, in_short


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille want ex-Hull and Leeds man Tom Harkin."),
        ("en", "Lille want former Hull, Leeds and Everton striker Tom Harkin."),
        ("de", "Lille will den ehemaligen Schalke- und Werder-Stürmer Tom Harkin."),
        ("en", "Lille want former Hull, Leeds striker Tom Harkin."),
        ("en", "Lille want Leeds old boy Tom Harkin."),
        ("de", "Lille will Tom Harkin (früher Schalke und Mainz)."),
        ("it", "Il Lille vuole l'ex Genoa, Torino e Lecce Tom Harkin."),
        ("it", "Il Lille vuole l'ex attaccante di Genoa e Torino Tom Harkin."),
        ("es", "El Lille quiere al ex del Betis y del Sevilla Tom Harkin."),
        ("fr", "Lille veut l'ancien attaquant de Lens et de Nice Tom Harkin."),
        ("pt", "Lille quer o ex-Benfica e Braga Tom Harkin."),
        ("pt", "Lille quer Tom Harkin, com passagens por Flamengo, Bahia e Santos."),
    ],
)
def test_none_of_them_is_his_club_or_a_suitor(language: str, text: str) -> None:
    assert list(map(in_short, steps(text, DAY, language))) == ["move to Lille interest"]


def test_the_list_ends_where_another_player_is_described() -> None:
    claims = steps("Lille want Joe Marsh, ex-Hull, Everton striker Tom Harkin and Sam Okoro.", DAY)
    assert "move from Everton to Lille interest" in map(in_short, claims)
