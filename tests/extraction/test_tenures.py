"""A sacking or a resignation that is spoken of and has not happened, beside those that have."""

import pytest

from tests.extraction.reading import told


@pytest.mark.parametrize(
    ("language", "text", "claim"),
    [
        ("es", "El Valencia descarta destituir a Corberán", "exit Valencia denied"),
        ("fr", "Paul Marchal n'a pas remis sa démission d'entraîneur de Metz", "exit Metz denied"),
        ("en", "Hull won't accept manager Tom Harkin's resignation", "exit Hull City rejected"),
        ("it", "Il Bari non accoglie le dimissioni di Marco Bellandi", "exit Bari rejected"),
        ("pt", "Rui Baltazar entregou o cargo, mas o Bahia recusou o pedido de demissão", "exit Bahia rejected"),
        ("de", "Bochums Trainer Hollbeck nimmt seinen Rücktritt zurück", "exit Bochum withdrawn"),
        ("nl", "Trainer Verhoeven trekt zijn ontslag bij Roda JC in", "exit Roda JC Kerkrade withdrawn"),
        ("it", "Spezia, il tecnico Bellandi è all'ultima spiaggia", "exit Spezia interest"),
        ("de", "Trainer Hollbeck sitzt in Bochum nicht mehr fest im Sattel", "exit Bochum interest"),
        ("en", "Hull supporters have demanded the resignation of manager Tom Harkin", "exit Hull City interest"),
        ("es", "El DT Pablo Quiroga descartó renunciar como técnico de Rayados", "stay Monterrey interest"),
        ("en", "Amorim survives Manchester United sack", "stay Manchester United advanced"),
        ("it", "Juventus, Tudor resta in panchina", "stay Juventus advanced"),
        ("es", "Corberán salva el puesto en el Valencia", "stay Valencia advanced"),
    ],
)
def test_a_coach_who_is_in_office_has_not_gone(language: str, text: str, claim: str) -> None:
    assert told(language, text) == [claim]


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("it", "Tudor confermato sulla panchina della Juventus", "Juventus"),
        ("de", "Wolfsburg stärkt Simonis den Rücken", "Wolfsburg"),
        ("pt", "Flamengo banca Filipe Luís", "Flamengo"),
        ("fr", "Kombouaré sauve sa tête à Nantes", "Nantes"),
    ],
)
def test_who_is_kept_is_not_hired_has_signed_nothing_and_is_out_of_danger(language: str, text: str, club: str) -> None:
    assert told(language, text) == [f"stay {club} advanced"]


@pytest.mark.parametrize(
    ("language", "text", "claim"),
    [
        ("en", "Thomas Frank sacked by Tottenham after refusing to resign", "exit Tottenham Hotspur done"),
        ("en", "Burnley sack Scott Parker\n\nOnly last week the club denied sacking talks.", "exit Burnley done"),
        ("it", "La Fiorentina esonera Pioli, che aveva rifiutato le dimissioni", "exit Fiorentina done"),
        ("es", "El Betis ratifica a Pellegrini con una renovación hasta 2027", "stay Real Betis done"),
    ],
)
def test_what_has_been_done_all_the_same_stays_done(language: str, text: str, claim: str) -> None:
    assert told(language, text) == [claim]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("es", "El Atlético de Simeone se juega el cuarto puesto"),
        ("de", "Nagelsmann: Ein Systemwechsel steht nicht zur Debatte"),
    ],
)
def test_the_words_alone_make_no_claim(language: str, text: str) -> None:
    assert told(language, text) == []
