"""A lesser club's news does not go to the famous one whose name it bears, nor the other way round."""

import pytest

from tests.extraction.reading import steps
from tests.extraction.test_which_club import routes

URUGUAY, COLOMBIA, ECUADOR = "canchaviva.com.uy", "canchaviva.com.co", "canchaviva.com.ec"


def clubs(language: str, text: str, outlet: str | None = None) -> set[str | None]:
    return {club for route in routes(language, text, outlet) for club in route}


@pytest.mark.parametrize(
    ("outlet", "text", "club"),
    [
        (URUGUAY, "Peñarol quiere a Lucas Pereda, delantero de Liverpool.", "Liverpool Montevideo"),
        (URUGUAY, "Peñarol quiere a Lucas Pereda, lateral de Racing.", "Racing Montevideo"),
        (URUGUAY, "Danubio fichó a Lucas Pereda, de River.", "River Plate Montevideo"),
        (COLOMBIA, "El América fichó a Lucas Pereda.", "América de Cali"),
        (ECUADOR, "Chelsea compró a Lucas Pereda a Independiente.", "Independiente del Valle"),
        (ECUADOR, "Lucas Pereda deja Independiente y firma con Barcelona.", "Barcelona SC"),
        (ECUADOR, "Barcelona SC busca un nueve. Barcelona ofertó por Lucas Pereda, de Palmeiras.", "Barcelona SC"),
    ],
)
def test_a_paper_of_spanish_america_calls_its_own_club_by_the_famous_name(outlet: str, text: str, club: str) -> None:
    assert club in clubs("es", text, outlet)


@pytest.mark.parametrize(
    ("outlet", "text", "club"),
    [
        (URUGUAY, "El Liverpool sigue a Lucas Pereda, de Peñarol.", "Liverpool"),
        (URUGUAY, "Darwin Núñez deja Liverpool y firma con Peñarol.", "Liverpool"),
        (URUGUAY, "Liverpool quiere a Lucas Pereda, de Benfica.", "Liverpool"),
        (URUGUAY, "Liverpool ofreció 12 millones de dólares por Lucas Pereda, de Peñarol.", "Liverpool"),
        (URUGUAY, "Lucas Pereda deja Peñarol y se va a Europa: firmó con Liverpool.", "Liverpool"),
        (URUGUAY, "River Plate quiere a Lucas Pereda, figura de Peñarol.", "River Plate"),
        (COLOMBIA, "Lucas Pereda jugará en la Liga MX con América.", "Club América"),
        (COLOMBIA, "América fichó al colombiano Lucas Pereda.", "Club América"),
        (COLOMBIA, "Lucas Pereda deja Pachuca y firma con América.", "Club América"),
        (ECUADOR, "Barcelona sigue a Lucas Pereda, de Emelec. El club catalán lo vio en marzo.", "Barcelona"),
        (ECUADOR, "Independiente quiere a Lucas Pereda, de Independiente del Valle.", "Independiente"),
        ("Marca", "Barcelona fichó a Lucas Pereda, de Emelec.", "Barcelona"),
    ],
)
def test_any_sign_of_the_famous_club_keeps_it(outlet: str, text: str, club: str) -> None:
    assert club in clubs("es", text, outlet)


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("en", "Fulham have signed Tom Harkin from Juventus Bucharest.", "Juventus Bucharest"),
        ("en", "Fulham have signed Tom Harkin from Real de Brikama.", "Real de Brikama"),
        ("de", "Tim Harkin wechselt zu Bayern Alzenau.", "Bayern Alzenau"),
        ("de", "Für Jonas Reiter bietet Arsenal Lissabon 60 Millionen Euro.", "Arsenal"),
        ("pt", "O Bahia contratou Tiago Fontes, do Barcelona de Ilhéus.", "Barcelona de Ilhéus"),
        ("en", "Fulham have signed Tom Harkin from Olympiacos Athens.", "Olympiacos"),
        ("en", "Tottenham want Chelsea Lagos-born striker Tom Harkin.", "Chelsea"),
        ("es", "Lucas Pereda ficha por el NEC Nimega.", "NEC Nijmegen"),
        ("es", "Lucas Pereda ficha por el Valladolid de Almada.", "Real Valladolid"),
        ("it", "Luca Ferrante firma con il Milan di Arcore.", "AC Milan"),
    ],
)
def test_a_known_name_with_a_town_that_is_not_its_own_is_another_club(language: str, text: str, club: str) -> None:
    assert club in clubs(language, text)


@pytest.mark.parametrize(
    ("text", "club"),
    [
        ("Carrick Rangers have signed Tom Harkin.", "Carrick Rangers"),
        ("Fulham have loaned Tom Harkin to Real Union.", "Real Unión"),
        ("Fulham want Pogon striker Tom Harkin.", "Pogoń Szczecin"),
        ("Fulham have signed Tom Harkin from Gornik.", "Górnik Zabrze"),
        ("Fulham have signed Tom Harkin from Gornik Polkowice.", "Gornik Polkowice"),
    ],
)
def test_names_that_hold_a_shorter_one_or_are_short_themselves(text: str, club: str) -> None:
    assert club in clubs("en", text)


@pytest.mark.parametrize(
    ("player", "seller"),
    [
        ("Roms Tim Harkin", "Roma"),
        ("Ulms Tim Harkin", "SSV Ulm"),
        ("Mailands Tim Harkin", "AC Milan"),
        ("Mailands Lautaro Martínez", "Inter Milan"),
        ("Madrids Stürmer Julián Álvarez", "Atlético Madrid"),
    ],
)
def test_a_town_in_the_genitive_is_the_players_club(player: str, seller: str) -> None:
    assert routes("de", f"Leipzig will {player} verpflichten.") == [(seller, "RB Leipzig")]


def test_a_short_surname_is_no_clubs_genitive() -> None:
    assert [claim.person.name for claim in steps("Leipzig holt Tim Paus von Mainz.", language="de")] == ["Tim Paus"]
