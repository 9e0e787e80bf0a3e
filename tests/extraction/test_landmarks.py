"""Strangers who are told of by a famous name."""

import pytest

from tests.extraction.reading import steps

DAY = "2026-01-08"


def who(language: str, text: str) -> list[str]:
    return [claim.person.name for claim in steps(text, DAY, language)]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Haaland's cousin has signed for Hull."),
        ("en", "Hull sign Harry Kane's understudy."),
        ("en", "Hull want the 'Scottish Messi'."),
        ("en", "Hull sign winger praised by Messi."),
        ("it", "Il Genoa vuole un attaccante alla Haaland."),
        ("pt", "Bahia contrata atacante que jogou com Neymar."),
        ("it", "Il figlio di Ibrahimovic ha firmato con il Genoa."),
        ("it", "L'Inter cerca il vice Lautaro."),
        ("es", "El hijo de Marcelo, cerca del Getafe."),
        ("es", "El Getafe ficha al 'nuevo Messi'."),
        ("de", "Bellingham-Bruder wechselt zu Mainz."),
        ("de", "Mainz hat den Sohn von Lewandowski verpflichtet."),
        ("de", "Mainz will den neuen Haaland."),
        ("fr", "Lens recrute un ancien coéquipier de Mbappé."),
        ("fr", "Lens veut le nouveau Mbappé."),
        ("pt", "Ex-companheiro de Neymar acerta com o Bahia."),
        ("pt", 'Lille contrata o "novo Neymar".'),
    ],
)
def test_the_famous_one_does_not_move(language: str, text: str) -> None:
    assert not who(language, text)


@pytest.mark.parametrize(
    ("language", "text", "person"),
    [
        ("en", "Hull sign Tom Harkin, brother of Joe Marsh.", "Tom Harkin"),
        ("fr", "Le frère de Mbappé signe à Lens\n\nEthan Mbappé quitte Lille pour Lens.", "Ethan Mbappé"),
        ("en", "Haaland's brother says he will join Real Madrid.", "Haaland"),
        ("en", "Real Madrid hold talks with Haaland's brother.", "Haaland"),
        ("it", "Il fratello di Leao arriva a Milano per il rinnovo con il Milan.", "Leao"),
        ("it", "Serve un nuovo Calhanoglu: il turco è vicino al Galatasaray.", "Calhanoglu"),
        ("de", "Mainz holt Hollbeck - Backup für das Tor", "Hollbeck"),
        ("it", "Il Genoa vuole di nuovo Haaland.", "Haaland"),
    ],
)
def test_who_is_named_for_himself_or_spoken_for_keeps_his_step(language: str, text: str, person: str) -> None:
    assert who(language, text) == [person]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("pt", "Adversário do Benfica contrata Tom Harkin."),
        ("es", "Un rival del Betis ficha a Tom Harkin."),
        ("fr", "Un concurrent de l'OM recrute Tom Harkin."),
        ("it", "L'avversaria del Genoa prende Tom Harkin."),
        ("de", "Gegner von Borussia Dortmund holt Tom Harkin"),
    ],
)
def test_what_a_rival_does_is_not_done_by_the_club(language: str, text: str) -> None:
    assert not [claim for claim in steps(text, DAY, language) if claim.to]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille are Fulham's rivals for Tom Harkin."),
        ("es", "El Lille es el gran rival del Fulham en la puja por Tom Harkin."),
        ("pt", "Lille vira rival do Fulham na disputa por Tom Harkin."),
    ],
)
def test_rivals_for_a_player_both_want_him(language: str, text: str) -> None:
    assert {claim.to.name for claim in steps(text, DAY, language) if claim.to} == {"Lille", "Fulham"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds' rivals Lille want Tom Harkin."),
        ("es", "El Lille, rival del Betis, ficha a Tom Harkin."),
        ("pt", "Rival do Flamengo, Lille contrata Tom Harkin."),
    ],
)
def test_a_rival_with_a_name_is_the_only_suitor(language: str, text: str) -> None:
    assert [(claim.from_, claim.to.name) for claim in steps(text, DAY, language)] == [(None, "Lille")]
