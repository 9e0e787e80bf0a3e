"""A setback that came earlier, or is of something else, does not end a move."""

import pytest

from mercato.model import ENDS, LADDER, Claim, Stage
from tests.extraction.reading import steps

AT_A_STAGE = [
    ("en", "Stoke reach agreement for Tom Ashby after first bid was rejected", Stage.AGREED),
    ("en", "Stoke close in on Tom Ashby after two bids were rejected", Stage.ADVANCED),
    ("en", "Stoke sign Tom Ashby six months after deal collapsed", Stage.DONE),
    ("en", "Stoke land Tom Ashby after two bids were rejected", Stage.DONE),
    ("en", "Stoke return for Tom Ashby after January move fell through", Stage.INTEREST),
    ("en", "Stoke admit interest in Tom Ashby but deny making a bid", Stage.INTEREST),
    ("it", "Tom Ashby firma con il Genoa dopo aver rifiutato altre offerte", Stage.DONE),
    ("es", "El Betis retoma las negociaciones por Tom Ashby, que se rompieron la semana pasada", Stage.TALKS),
    ("de", "Mainz bestätigt Gespräche mit Tom Ashby, dementiert aber Einigung", Stage.TALKS),
    ("de", "Tom Ashby wechselt zu Mainz 05 und verzichtet auf Gehalt", Stage.DONE),
    ("fr", "Tom Ashby refuse toutes les offres et attend Rennes", Stage.INTEREST),
    ("pt", "Braga volta à carga por Tom Ashby depois de o negócio ter falhado em janeiro", Stage.INTEREST),
]
OPEN = [
    ("it", "Tom Ashby rinuncia a un milione per andare al Genoa"),
    ("es", "Tom Ashby se niega a entrenar para fichar por el Betis"),
    ("de", "Mainz einigt sich mit Tom Ashby, nachdem das erste Angebot abgelehnt worden war"),
    ("de", "Mainz gibt im Poker um Tom Ashby nicht auf"),
    ("en", "Stoke have not signed Tom Ashby yet"),
    ("fr", "Le transfert de Tom Ashby à Rennes n'est pas annulé"),
]
ENDED = [
    ("en", "Stoke end talks for Tom Ashby after second bid was rejected"),
    ("en", "Stoke return for Tom Ashby after opening bid was rejected"),
    ("en", "Stoke agreed a deal for Tom Ashby, which collapsed last week"),
    ("en", "Stoke sign new striker after Tom Ashby deal collapsed"),
    ("en", "Stoke agree deal for Tom Ashby alternative after bid was rejected"),
    ("en", "Stoke bid £2m for Tom Ashby but he rejects all offers"),
    ("en", "Tom Ashby rejects several offers to join Stoke"),
    ("en", "Tom Ashby was set to join Stoke after rejecting other offers before the deal collapsed"),
    ("it", "Il Genoa aveva chiuso per Tom Ashby, dopo le visite salta tutto"),
    ("en", "Stoke confirm talks with Tom Ashby have ended and deny agreement"),
    ("it", "Il Genoa chiude la trattativa per Tom Ashby dopo il no del giocatore"),
    ("fr", "Tom Ashby refuse de voyager pour signer à Rennes"),
    ("it", "Tom Ashby rifiuta un milione per andare al Genoa"),
    ("es", "Tom Ashby se niega a bajarse el sueldo para fichar por el Betis"),
    ("de", "Mainz gibt bei Tom Ashby auf"),
    ("fr", "Rennes revient à la charge pour Tom Ashby et essuie un nouveau refus"),
    ("pt", "Tom Ashby recusa várias propostas do Braga"),
    ("en", "Tom Ashby wants to join Leeds but Stoke have rejected several offers"),
    ("es", "El Celta ha rechazado varias ofertas del Betis por Tom Ashby, que quiere fichar por el Betis"),
    ("en", "Leeds resumed talks for Tom Ashby, but they collapsed last week"),
    ("pt", "Braga voltou à carga por Tom Ashby, mas desistiu na semana passada"),
    ("en", "Leeds agree to cancel Tom Ashby deal after failed medical"),
    ("en", "Tom Ashby gives up on £10m move to join Leeds"),
    ("en", "Tom Ashby rejected multiple approaches to sign for Leeds"),
    ("it", "Tom Ashby dice no all'Arabia Saudita, doccia fredda per l'Al Nassr"),
    ("it", "Il Genoa ha trattato Tom Ashby dopo Natale per poi ritirarsi"),
    ("de", "Erstes Angebot abgelehnt - Mainz gibt im Poker um Tom Ashby nicht auf"),
    ("en", "Leeds get Tom Ashby answer after bid rejected"),
    ("en", "Leeds confirm Tom Ashby decision after deal collapses"),
    ("it", "Tom Ashby rifiuta la Francia, è un no per il Marsiglia"),
    ("es", "Tom Ashby rechazó todas las propuestas para volver al Betis"),
    ("fr", "Tom Ashby a refusé plusieurs offres pour partir à Al-Hilal"),
    ("pt", "Tom Ashby recusou diversas ofertas para defender o Flamengo"),
    ("pt", "Flamengo retomou conversas por Tom Ashby e desistiu na semana passada"),
    ("de", "Berater bestätigt Interesse an Tom Ashby, Mainz dementiert Kontakt"),
    ("de", "Transfer von Tom Ashby zu Mainz im zweiten Anlauf nach dem Medizincheck geplatzt"),
]


def move(language: str, text: str) -> Claim:
    (claim,) = (one for one in steps(text, "2025-07-10", language) if one.to)
    return claim


@pytest.mark.parametrize(("language", "text", "stage"), AT_A_STAGE)
def test_the_step_beside_a_setback_is_the_stage(language: str, text: str, stage: Stage) -> None:
    assert move(language, text).stage is stage


@pytest.mark.parametrize(("language", "text"), OPEN)
def test_a_move_that_goes_on_is_neither_off_nor_done(language: str, text: str) -> None:
    assert move(language, text).stage in LADDER[:-1]


@pytest.mark.parametrize(("language", "text"), ENDED)
def test_the_same_words_leave_a_real_end(language: str, text: str) -> None:
    assert move(language, text).stage in ENDS


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Tom Ashby returns to Everton after Fulham move falls through"),
        ("es", "Tom Ashby regresa al Celta tras caerse su traspaso"),
        ("fr", "Tom Ashby revient à Brest après son transfert avorté"),
    ],
)
def test_who_is_back_from_a_failed_move_has_completed_none(language: str, text: str) -> None:
    claims = steps(text, "2025-07-10", language)
    assert Stage.DONE not in {one.stage for one in claims}


def test_the_club_for_which_he_will_not_play_is_his_own() -> None:
    claim = move("en", "Tom Ashby refuses to play for Everton in bid to join Arsenal")
    assert (claim.from_ and claim.from_.name, claim.to and claim.to.name) == ("Everton", "Arsenal")
