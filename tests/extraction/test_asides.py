"""Dates, sums and words that stand beside a move and are not its own."""

import pytest

from mercato.model import Claim, ClaimKind, Deal, Stage
from tests.extraction.reading import read

DAY = "2025-07-10"


def move(language: str, text: str, day: str = DAY) -> Claim:
    (found,) = (claim for claim in read(text, day, language) if claim.kind is ClaimKind.MOVE)
    return found


@pytest.mark.parametrize(
    ("language", "text", "window"),
    [
        ("it", "La Lazio tratta Tom Harkin, arrivato al Genoa nell'estate del 2023.", None),
        ("fr", "Arrivé en janvier à Nantes, Tom Harkin plaît à Lille.", None),
        ("es", "El Sevilla quiere a Tom Harkin, cedido el pasado enero.", None),
        ("pt", "O Santos fez proposta por Tom Harkin, contratado pelo Porto em agosto de 2023.", None),
        ("es", "El Sevilla intentó fichar a Tom Harkin el pasado enero.", "2025-winter"),
        ("it", "Tom Harkin, arrivato al Genoa nel 2023, piace alla Lazio per gennaio.", "2026-winter"),
        ("es", "El Sevilla quiere a Tom Harkin para el mercado de invierno.", "2026-winter"),
    ],
)
def test_the_time_of_an_arrival_is_not_that_of_the_next_move(language: str, text: str, window: str | None) -> None:
    when = move(language, text).when
    assert (when and when.window) == window


@pytest.mark.parametrize(("club", "window"), [("Santos", "2026-winter"), ("Benfica", "2026-summer")])
def test_next_season_begins_in_january_where_seasons_do(club: str, window: str) -> None:
    when = move("pt", f"O {club} quer Tom Harkin para a próxima temporada.", "2025-12-15").when
    assert (when and when.window) == window


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Harkin is under contract with Leeds until June next year."),
        ("es", "Tom Harkin tiene contrato con el Sevilla hasta junio del próximo año."),
        ("pt", "Tom Harkin tem contrato com o Porto até junho do ano que vem."),
    ],
)
def test_a_month_of_next_year(language: str, text: str) -> None:
    assert [claim.until for claim in read(text, "2026-02-10", language)] == ["2027-06"]


@pytest.mark.parametrize(
    ("language", "text", "fee"),
    [
        ("es", "El Sevilla ficha a Tom Harkin, que tendrá una cláusula de 90 millones.", None),
        ("pt", "O Santos anunciou Tom Harkin, com contrato até 2028 e multa de 60 milhões de euros.", None),
        ("es", "El Sevilla ficha a Tom Harkin tras pagar su cláusula de 25 millones.", 25e6),
        ("fr", "Al-Hilal offre à Tom Harkin un contrat de 40 M€ sur trois ans.", None),
        ("es", "El Sevilla ha fichado a Tom Harkin por 12 «kilos».", 12e6),
    ],
)
def test_what_the_new_contract_holds_is_no_fee(language: str, text: str, fee: float | None) -> None:
    found = move(language, text).fee
    assert (found and found.high) == fee


@pytest.mark.parametrize(
    ("language", "text", "is_told"),
    [
        ("en", "Leeds want Tom Harkin, who earns £90,000 a week at Fulham.", False),
        ("fr", "Lille veut Tom Harkin, qui touche 3 millions par an à Nantes.", False),
        ("en", "Leeds have signed Tom Harkin, who will earn £90,000 a week.", True),
    ],
)
def test_what_he_earns_now_is_no_term_of_a_move(language: str, text: str, is_told: bool) -> None:
    assert (move(language, text).terms.wage is not None) is is_told


@pytest.mark.parametrize(
    ("language", "text"),
    [("es", "El Real Madrid ficha a Huijsen hasta 2030."), ("pt", "Tom Harkin assina pelo Porto até 2030.")],
)
def test_a_signing_with_its_end_is_no_renewal(language: str, text: str) -> None:
    assert [(claim.kind, claim.stage) for claim in read(text, DAY, language)] == [(ClaimKind.MOVE, Stage.DONE)]


@pytest.mark.parametrize(
    ("language", "text", "is_over"),
    [
        ("es", "El Sevilla hará oficial el fichaje de Tom Harkin en las próximas horas.", False),
        ("fr", "Lille officialisera demain l'arrivée de Tom Harkin.", False),
        ("fr", "Tom Harkin aurait pu signer à Lille.", False),
        ("es", "Se retrasa la llegada de Tom Harkin al Sevilla.", False),
        ("pt", "A transferência de Tom Harkin para o Porto arrasta-se.", False),
        ("it", "Lazio, via libera per Tom Harkin.", False),
        ("es", "El Sevilla ha fichado a Tom Harkin, que viajará en las próximas horas.", True),
    ],
)
def test_what_is_to_come_or_drags_on_is_not_over(language: str, text: str, is_over: bool) -> None:
    assert (move(language, text).stage in (Stage.DONE, Stage.WITHDRAWN)) is is_over


def test_an_option_is_ruled_out_for_him_alone_of_whom_that_is_said() -> None:
    text = "O Benfica empresta Gouveia ao Nice sem opção de compra. "
    text += "O Porto empresta Tom Harkin ao Lille com opção de compra."
    assert [claim.deal for claim in read(text, DAY, "pt") if claim.to] == [Deal.LOAN, Deal.LOAN_OPTION]


def test_a_free_hand_is_no_free_transfer() -> None:
    assert move("es", "El Sevilla tiene vía libre para fichar a Tom Harkin.").deal is None


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("pt", "O Inter contratou Tom Harkin, que chega a Porto Alegre hoje.", "SC Internacional"),
        ("pt", "O Inter contratou Tom Harkin, que chega hoje.", "Inter Milan"),
        ("it", "L'Atl. Madrid vuole Tom Harkin.", "Atlético Madrid"),
    ],
)
def test_which_club_a_short_name_means(language: str, text: str, club: str) -> None:
    to = move(language, text).to
    assert (to and to.name) == club


def test_a_tournament_is_no_seller() -> None:
    assert move("es", "Cruz Azul fichó a Tom Harkin para el Apertura 2026.").from_ is None


@pytest.mark.parametrize(
    ("language", "text", "years"),
    [
        ("en", "Tom Harkin played for Leeds from 2016 to 2019.", ("2016", "2019")),
        ("es", "Tom Harkin jugó en el Sevilla entre 2016 y 2019.", ("2016", "2019")),
        ("fr", "Tom Harkin a porté le maillot de Lille de 2016 à 2019.", ("2016", "2019")),
        ("pt", "O Santos quer Tom Harkin, ex-Flamengo.", (None, None)),
    ],
)
def test_a_spell_that_is_over(language: str, text: str, years: tuple[str | None, str | None]) -> None:
    (spell,) = (claim.spell for claim in read(text, DAY, language) if claim.spell)
    assert (spell.start, spell.end, spell.ended) == (*years, True)


def test_the_next_summer_window_is_not_the_next_window() -> None:
    when = move("es", "El Sevilla quiere fichar a Tom Harkin en la próxima ventana de verano.", "2025-11-12").when
    assert when is not None
    assert when.window == "2026-summer"
