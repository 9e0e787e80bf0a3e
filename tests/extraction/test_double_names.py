"""A surname with a hyphen is one name, and neither a compound nor two people."""

import pytest

from tests.extraction.reading import steps

DAY = "2025-07-10"


def people(language: str, text: str) -> list[str]:
    return [claim.person.name for claim in steps(text, DAY, language)]


@pytest.mark.parametrize(
    ("language", "text", "person"),
    [
        ("de", "Milinković-Savić wechselt zu Juventus.", "Milinković-Savić"),
        ("de", "Everton will Keane Lewis-Potter verpflichten.", "Keane Lewis-Potter"),
        ("nl", "Norton-Cuffy vertrekt naar Juventus.", "Norton-Cuffy"),
        ("nl", "Everton heeft een bod gedaan op Gourna-Douath.", "Gourna-Douath"),
    ],
)
def test_two_surnames_are_no_compound(language: str, text: str, person: str) -> None:
    assert people(language, text) == [person]


@pytest.mark.parametrize(
    ("language", "text", "person"),
    [
        ("de", "Der Tah-Transfer zum FC Bayern ist perfekt.", "Tah"),
        ("de", "Der Milinković-Savić-Transfer zu Juventus ist perfekt.", "Milinković-Savić"),
        ("de", "Schmidt-Domino: Chelsea legt ein Angebot vor.", "Schmidt"),
        ("de", "Bayern-Star Tom Harkin wechselt zu Fulham.", "Tom Harkin"),
        ("nl", "Brobbey-transfer naar Fulham is rond.", "Brobbey"),
    ],
)
def test_a_noun_behind_the_hyphen_is_no_part_of_the_name(language: str, text: str, person: str) -> None:
    assert people(language, text) == [person]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("it", "Palmer-Brown firma con la Juventus."),
        ("it", "L'Everton ha fatto un'offerta per Palmer-Brown."),
        ("es", "El Fulham quiere fichar a Palmer-Brown, del Torino."),
        ("pt", "O Everton fez uma proposta por Palmer-Brown."),
    ],
)
def test_who_takes_a_step_or_is_its_object_is_one_man(language: str, text: str) -> None:
    assert people(language, text) == ["Palmer-Brown"]


def test_an_affair_is_still_of_two() -> None:
    assert set(people("it", "Inter e Juventus trattano lo scambio Frattesi-Cambiaso.")) == {"Frattesi", "Cambiaso"}
