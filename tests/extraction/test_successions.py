"""A change of coach in a few words, beside substitutions, stand-ins and captains in the same words."""

import pytest

from tests.extraction.reading import steps


def changes(language: str, text: str) -> list[str]:
    claims = steps(text, "2025-07-10", language)
    clubs = (claim.to or claim.from_ or claim.club for claim in claims)
    return sorted(
        f"{one.kind} {one.role} {one.person.name} {club and club.name} {one.stage}"
        for one, club in zip(claims, clubs, strict=True)
    )


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("en", "Joe Marsh out, Tom Harkin in as Udinese change coach", "Udinese"),
        ("it", "Ribaltone Bari: fuori Joe Marsh, tocca a Tom Harkin", "Bari"),
        ("it", "Il Bari allontana Joe Marsh, panchina a Tom Harkin", "Bari"),
        ("es", "Cambio de entrenador en el Getafe: adiós a Joe Marsh, hola a Tom Harkin", "Getafe"),
        ("de", "Bochum beurlaubt Joe Marsh und befördert Tom Harkin", "Bochum"),
        ("fr", "Nantes : Joe Marsh viré, Tom Harkin nommé", "Nantes"),
        ("pt", "Troca de técnico: Joe Marsh cai e Tom Harkin assume o Santos", "Santos"),
        ("nl", "Trainerswissel bij Ajax: Joe Marsh eruit, Tom Harkin erin", "Ajax"),
    ],
)
def test_one_goes_and_the_other_comes(language: str, text: str, club: str) -> None:
    assert changes(language, text) == [f"exit coach Joe Marsh {club} done", f"move coach Tom Harkin {club} done"]


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("en", "Hull put Tom Harkin in charge", "Hull City"),
        ("it", "L'Udinese cambia ds: Tom Harkin al posto di Joe Marsh", "Udinese"),
        ("de", "Neuer Sportdirektor in Bochum: Tom Harkin kommt für Joe Marsh", "Bochum"),
        ("fr", "Tom Harkin remplace Joe Marsh sur le banc de Montpellier.", "Montpellier"),
        ("pt", "Tom Harkin rende Joe Marsh no banco do Braga", "Braga"),
        ("nl", "Tom Harkin lost Joe Marsh af als technisch directeur van Ajax", "Ajax"),
    ],
)
def test_who_is_only_replaced_has_joined_nobody(language: str, text: str, club: str) -> None:
    assert changes(language, text) == [f"move coach Tom Harkin {club} done"]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin takes over from Joe Marsh as Millwall captain"),
        ("en", "Isak out, Ekitike in: Liverpool boss explains his selection"),
        ("en", "Joe Marsh banned: Tom Harkin takes charge of Chelsea as they face Wolves"),
        ("en", "Thomas Frank out, Xavi in: Tottenham fans make their demands clear"),
        ("it", "Accadde oggi: ribaltone Bari, fuori Joe Marsh, dentro Tom Harkin"),
        ("es", "Tom Harkin releva a Joe Marsh como capitán de Osasuna"),
        ("de", "Kovac raus, Terzic rein: BVB-Fans fordern Trainerwechsel"),
        ("it", "Suggestione Milan: panchina a Conte"),
        ("de", "Bayern-Aufstellung: Musiala rein, Gnabry raus"),
        ("fr", "Angers : Tom Harkin succède à Joe Marsh comme capitaine"),
        ("en", "Joe Marsh sent off, Tom Harkin takes charge of Hull"),
        ("es", "Tom Harkin sustituye a Joe Marsh en el banquillo del Getafe ante el Alavés"),
        ("de", "Trainer Joe Marsh gesperrt: Tom Harkin übernimmt das Kommando beim VfL Bochum"),
        ("fr", "Tom Harkin remplace Joe Marsh sur le banc de Montpellier ce dimanche"),
        ("pt", "Joe Marsh castigado: Tom Harkin assume o comando do Braga"),
        ("en", "Amorim out, Southgate in: Manchester United fans want a new manager"),
        ("it", "Fuori Joe Marsh, dentro Tom Harkin: a Bari i tifosi chiedono un nuovo allenatore"),
        ("es", "Fuera Xabi Alonso, llega Klopp: la afición pide un nuevo entrenador en el Real Madrid"),
        ("de", "Kovac raus, Terzic kommt: Fans fordern neuen Trainer in Dortmund"),
        ("fr", "Exit Fonseca, place à Sage : les supporters réclament un nouvel entraîneur à Lyon"),
        ("pt", "Santos: sai Joe Marsh, entra Tom Harkin, torcida pede novo técnico"),
        ("nl", "Heitinga eruit, Ten Hag erin: fans eisen nieuwe trainer bij Ajax"),
    ],
)
def test_a_place_in_the_team_an_armband_and_a_wish_are_no_appointment(language: str, text: str) -> None:
    assert not [claim for claim in changes(language, text) if claim.endswith("done")]


@pytest.mark.parametrize(
    "text",
    [
        "Joe Marsh banned for a year: Tom Harkin takes charge of Hull until the end of the season",
        "Hull sack Joe Marsh and Tom Harkin takes charge of Hull against Leeds",
        "Joe Marsh sacked and Tom Harkin steps in as Hull fans demand answers",
    ],
)
def test_a_long_ban_a_first_match_and_angry_fans_take_no_appointment_back(text: str) -> None:
    assert "move coach Tom Harkin Hull City done" in changes("en", text)


def test_a_word_on_the_chairman_takes_no_appointment_back() -> None:
    text = "Tom Harkin replaces Joe Marsh as manager of Hull\n\nThe former captain was welcomed by the chairman."
    assert "move coach Tom Harkin Hull City done" in changes("en", text)
