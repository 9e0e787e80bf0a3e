"""A signing that is told by what somebody now is, beside fans, natives and renewals in the same words."""

import pytest

from mercato.model import EvidenceRole
from tests.extraction.reading import steps, told


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("en", "Tom Harkin becomes a Hammer", "West Ham United"),
        ("en", "Tom Harkin is our newest Canary", "Norwich City"),
        ("en", "Tom Harkin is now a Red", "Liverpool"),
        ("en", "Tom Harkin has become a Red Devil", "Manchester United"),
        ("en", "Mattia Perin is a Gunner", "Arsenal"),
        ("en", "Welcome to Newcastle, Mattia Perin!", "Newcastle United"),
        ("it", "Marco Bellandi è del Napoli", "Napoli"),
        ("en", "Official: Tom Harkin is a Gunner!", "Arsenal"),
        ("en", "Tom Harkin is a Gunner, on loan", "Arsenal"),
        ("en", "Against our prediction: Arsenal sign Tom Harkin", "Arsenal"),
        ("it", "Marco Bellandi è rossonero!", "AC Milan"),
        ("es", "Pablo Quiroga ya es bético", "Real Betis"),
        ("de", "Jonas Hollbeck wird Schalker", "Schalke"),
        ("de", "Offiziell: Jonas Hollbeck ist ein Borusse", "Borussia Dortmund"),
        ("fr", "Paul Marchal devient un Dogue", "Lille"),
        ("pt", "Rui Baltazar já é benfiquista", "Benfica"),
        ("nl", "Sem Verhoeven wordt Heraclied", "Heracles Almelo"),
    ],
)
def test_who_is_now_one_of_a_club_has_joined_it(language: str, text: str, club: str) -> None:
    assert told(language, text) == [f"move {club} done"]


def test_the_singular_of_a_nickname_is_no_club_of_its_own() -> None:
    (claim,) = steps("Tom Harkin is now a Hammer after his £38m move from Southampton.", "2025-07-10")
    words = {one.role: one.span.text for one in claim.evidence}
    assert claim.to is not None
    assert (claim.to.name, words[EvidenceRole.TO]) == ("West Ham United", "Hammer")


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Bukayo Saka is a Gunner!"),
        ("en", "Mattia Perin is a Gunner, if Arsenal pay £35m"),
        ("en", "Tom Harkin is a Hammer!\n\nThe actor has been a fan since he was six."),
        ("pt", "João Neves é benfiquista, mas vale 110 milhões em Paris"),
        ("it", "Marco Bellandi è genoano, da sempre"),
        ("it", "Marco Bellandi è del Napoli?"),
        ("es", "Oficial: Pablo Quiroga es bético hasta 2031"),
        ("de", "Mattia Perin ist kein Schalker"),
        ("de", "Jonas Hollbeck ist Kölner! Weltmeister feiert Karneval"),
        ("fr", "Mattia Perin est Marseillais, ou presque"),
    ],
)
def test_a_fan_an_old_hand_and_one_who_may_come_have_not_joined(language: str, text: str) -> None:
    assert not [claim for claim in told(language, text) if claim.startswith("move") and claim.endswith("done")]


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("en", "Prediction: Mattia Perin becomes a Gunner", "Arsenal"),
        ("it", "Pronostico: Mattia Perin diventa rossonero", "AC Milan"),
        ("es", "Predicción: Mattia Perin ya es bético", "Real Betis"),
        ("de", "Prognose: Bochum verpflichtet Jonas Hollbeck", "Bochum"),
        ("fr", "Pronostic : Mattia Perin devient un Dogue", "Lille"),
        ("pt", "Palpite: Mattia Perin já é benfiquista", "Benfica"),
        ("nl", "Voorspelling: Mattia Perin is nu Ajacied", "Ajax"),
    ],
)
def test_what_is_predicted_has_not_happened(language: str, text: str, club: str) -> None:
    assert told(language, text) == [f"move {club} interest"]
