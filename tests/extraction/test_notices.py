"""What a club announces beside its signings, and a step that is told beside such a matter."""

import pytest

from tests.extraction.reading import told


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Fulham announce the passing of Tom Harkin"),
        ("en", "Fulham confirm Tom Harkin injury blow"),
        ("en", "Fulham announce Tom Harkin as new captain"),
        ("en", "Fulham announce Tom Harkin as Player of the Season"),
        ("it", "Il Parma annuncia la scomparsa di Luca Ferrante"),
        ("it", "Lutto nel Parma: ci ha lasciato Luca Ferrante"),
        ("it", "Parma, ufficiale: Ferrante è il nuovo capitano"),
        ("es", "El Getafe anuncia el fallecimiento de Pablo Ferrán"),
        ("es", "Adiós a Pablo Ferrán\n\nEl Getafe ha comunicado la muerte de su exguardameta a los 77 años."),
        ("de", "VfL Bochum bestätigt Karriereende von Jonas Hollbeck"),
        ("de", "VfL Bochum bestätigt Kreuzbandriss bei Hollbeck"),
        ("fr", "Lille officialise le forfait de Hugo Marchal"),
        ("fr", "Lille annonce le retour de Marchal à l'entraînement"),
        ("pt", "Flamengo anuncia cirurgia de Tiago Brenha"),
        ("pt", "CBF anuncia convocação de Tiago Brenha, do Bahia"),
        ("nl", "AZ heeft Joost Hollander officieel uitgeroepen tot speler van het jaar."),
    ],
)
def test_a_notice_of_another_matter_is_no_move(language: str, text: str) -> None:
    assert told(language, text) == []


@pytest.mark.parametrize(
    ("language", "text", "step"),
    [
        ("en", "Fulham announce Tom Harkin amid injury crisis", "move Fulham done"),
        ("en", "Injury crisis: Fulham announce Tom Harkin", "move Fulham done"),
        ("en", "Fulham announce Player of the Year Tom Harkin", "move Fulham done"),
        ("en", "Fulham announce Tom Harkin\n\nThe striker missed the spring with an injury.", "move Fulham done"),
        ("it", "Il Parma annuncia l'addio di Ferrante: l'omaggio dei tifosi", "exit Parma done"),
        ("fr", "Lille annonce le retour de Hugo Marchal, déjà à l'entraînement", "move Lille done"),
        ("pt", "Flamengo anuncia volta de Tiago Brenha com homenagem", "move Flamengo done"),
    ],
)
def test_a_step_that_is_announced_beside_one_stands(language: str, text: str, step: str) -> None:
    assert told(language, text) == [step]


@pytest.mark.parametrize(
    ("language", "text", "step"),
    [
        ("en", "Fulham sign Tom Harkin following knee surgery", "move Fulham done"),
        ("en", "Fulham sign Harkin as injury cover", "move Fulham done"),
        ("en", "Harkin joins Fulham ahead of derby", "move Fulham done"),
        ("en", "Harkin joins Fulham\n\nHe could make his debut in Saturday's derby.", "move Fulham done"),
        ("en", "Tom Harkin leaves Fulham after injury-hit season", "exit Fulham done"),
        ("en", "Tom Harkin signs new Fulham deal after derby defeat", "stay Fulham done"),
        ("it", "Luca Ferrante firma con il Parma dopo la squalifica", "move Parma done"),
        ("es", "El Getafe ficha a Pablo Ferrán pese a su lesión", "move Getafe done"),
        ("de", "Hollbeck verlässt Bochum nach Verletzung", "exit Bochum done"),
        ("fr", "Hugo Marchal signe à Lille après la blessure de Morel", "move Lille done"),
        ("pt", "Flamengo contrata Brenha após lesão", "move Flamengo done"),
    ],
)
def test_a_plain_step_is_told_beside_an_injury_or_a_match(language: str, text: str, step: str) -> None:
    assert told(language, text) == [step]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Harkin joins Fulham training after knee surgery"),
        ("en", "Fulham want Harkin back after knee surgery"),
        ("en", "Harkin leaves England after injury"),
        ("en", "Hull have left Tom Harkin, 25, out of their tour so that he can attend the birth of his daughter."),
        ("en", "Brighton have refused to release Tom Harkin early for the World Cup."),
        ("fr", "Guendouzi (Lazio) rejoint l'équipe de France après le forfait de Tchouaméni"),
        ("it", "Ferrante torna al Parma dopo l'infortunio"),
        ("es", "El Getafe recupera a Ferrán tras su lesión"),
        ("de", "Bochum holt Hollbeck nach Verletzung zurück in den Kader"),
    ],
)
def test_who_is_fit_again_or_with_his_country_has_not_moved(language: str, text: str) -> None:
    assert told(language, text) == []
