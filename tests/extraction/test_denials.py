"""A negation or a word of denying ends a move only where it is of the move."""

import pytest

from mercato.model import AT_HAND, ENDS, LADDER, Claim, Stage
from tests.extraction.reading import steps

ALIVE = [
    ("en", "The Stoke manager did not deny that talks for Tom Ashby are under way."),
    ("en", "Tom Ashby's agent has denied that his move to Stoke is off."),
    ("it", "Il Genoa non ha mai nascosto il suo interesse per Tom Ashby."),
    ("it", "Genoa e Tom Ashby mai così vicini"),
    ("es", "El Betis nunca ha ocultado su interés por Tom Ashby."),
    ("es", "Tom Ashby niega haber rechazado la oferta del Betis."),
    ("de", "Das Interesse an Tom Ashby wollte Mainz nicht dementieren."),
    ("de", "Mainz dementiert Abbruch der Gespräche mit Tom Ashby"),
    ("fr", "Le président de Lens ne nie pas discuter avec Tom Ashby."),
    ("fr", "Tom Ashby dément avoir refusé la proposition de Lens."),
    ("pt", "O Braga nunca escondeu o interesse em Tom Ashby."),
    ("pt", "Santos nega ter desistido de Tom Ashby"),
]
AT_A_STAGE = [
    ("de", "Tom Ashby bestreitet, schon in Mainz unterschrieben zu haben.", Stage.DENIED),
    ("en", "Claims that Stoke have agreed a fee for Tom Ashby are wide of the mark.", Stage.DENIED),
    ("en", "Stoke have denied reaching an agreement with Hull for Tom Ashby.", Stage.DENIED),
    ("en", "Tom Ashby has denied agreeing personal terms with Stoke.", Stage.DENIED),
    ("en", "Hull insist they have received no offer from Stoke for Tom Ashby.", Stage.DENIED),
    ("fr", "Un journal évoquait une offre de 8 M€ de Lens pour Tom Ashby. Il n'en est rien.", Stage.DENIED),
    ("pt", "Presidente do Santos não nega conversas com Tom Ashby", Stage.TALKS),
    ("en", "Stoke have signed Tom Ashby, days after he denied agreeing terms.", Stage.DONE),
    ("en", "Stoke have never hidden their interest in Tom Ashby, but they have now pulled out.", Stage.WITHDRAWN),
    ("en", "Stoke, who made no secret of their interest in Tom Ashby, have had a bid rejected.", Stage.REJECTED),
    ("en", "Tom Ashby has signed for Stoke, but denies receiving a signing-on fee.", Stage.DONE),
    ("es", "El Betis negocia por Tom Ashby, pero niega haber alcanzado un acuerdo.", Stage.TALKS),
    ("pt", "Na mira do Braga, Tom Ashby nega acordo por renovação", Stage.INTEREST),
    ("en", "Stoke want Tom Ashby, though Hull say they have received no bid from Stoke yet.", Stage.INTEREST),
    ("fr", "Lens a fait une offre pour Tom Ashby. On le disait blessé. Il n'en est rien.", Stage.BID),
    ("fr", "Lens négocie avec Tom Ashby et l'on craignait un échec. Il n'en est rien.", Stage.TALKS),
    ("fr", "Tom Ashby n'est pas une piste de second plan pour Lens, c'est la priorité.", Stage.INTEREST),
]
ENDED = [
    ("es", "El agente de Tom Ashby ni confirma ni desmiente su salida, pero descarta al Betis."),
    ("de", "Tom Ashby wird die Rückrunde nicht bestreiten und ist bei Mainz kein Thema."),
    ("pt", "O Braga não esconde a admiração por Tom Ashby; no entanto, nega negociações."),
    ("en", "Stoke issued a statement after denying interest in Tom Ashby."),
    ("en", "Tom Ashby denies turning down Stoke because of money"),
    ("fr", "Lens nie avoir renoncé à Tom Ashby à cause de son genou."),
    ("en", "Tom Ashby denied visa as move to Stoke is off"),
    ("en", "A rejected £4m bid for Tom Ashby has not deterred Stoke."),
    ("de", "Trotz Absage von Tom Ashby: Mainz gibt nicht auf"),
    ("it", "Tom Ashby non era mai stato così vicino al Genoa, poi è saltato tutto."),
]
DOUBTFUL = [
    ("es", "Tom Ashby no llegará al Betis hasta el verano como pronto, y no hay acuerdo."),
    ("de", "Wenn überhaupt: Tom Ashby kommt nicht vor dem Sommer zu Mainz 05."),
]
OTHER_ARRIVALS = [
    ("fr", "Lens négocie pour Tom Ashby. Le successeur d'Ashby n'arrivera pas avant l'été."),
    ("en", "Stoke are in talks to sign Tom Ashby this week. He won't join the national team until June."),
]
DELAYED = [
    ("en", "Hull striker Tom Ashby will not join Stoke until the end of the season."),
    ("en", "Tom Ashby won't move to Stoke until July."),
    ("es", "Tom Ashby no se incorporará al Betis hasta julio."),
    ("it", "Tom Ashby non arriverà al Genoa prima di giugno."),
    ("fr", "Tom Ashby ne rejoindra Lens qu'en juin."),
    ("de", "Tom Ashby wechselt nicht vor dem Sommer zu Mainz 05."),
    ("pt", "Tom Ashby não chega ao Braga antes de julho."),
]


def move(language: str, text: str) -> Claim:
    (claim,) = (one for one in steps(text, "2025-01-15", language) if one.to)
    return claim


@pytest.mark.parametrize(("language", "text"), ALIVE)
def test_two_negations_leave_a_move_alive(language: str, text: str) -> None:
    assert move(language, text).stage in LADDER[:-1]


@pytest.mark.parametrize(("language", "text", "stage"), AT_A_STAGE)
def test_a_denial_holds_for_its_own_step_alone(language: str, text: str, stage: Stage) -> None:
    assert move(language, text).stage is stage


@pytest.mark.parametrize(("language", "text"), DELAYED)
def test_who_does_not_come_until_the_summer_comes_then(language: str, text: str) -> None:
    claim = move(language, text)
    assert claim.stage in AT_HAND
    assert (claim.when and claim.when.window) == "2025-summer"


@pytest.mark.parametrize(("language", "text"), ENDED)
def test_two_negations_of_another_matter_undo_no_end(language: str, text: str) -> None:
    assert move(language, text).stage in ENDS


@pytest.mark.parametrize(("language", "text"), DOUBTFUL)
def test_the_summer_at_the_earliest_is_no_deal(language: str, text: str) -> None:
    assert move(language, text).stage not in AT_HAND


@pytest.mark.parametrize(("language", "text"), OTHER_ARRIVALS)
def test_another_arrival_does_not_date_the_move(language: str, text: str) -> None:
    assert move(language, text).when is None


def test_a_move_of_a_later_year_is_no_deal_of_this_window() -> None:
    claim = move("en", "Tom Ashby will not join Stoke until 2026.")
    assert claim.when or claim.stage not in AT_HAND


CONTRADICTED = [
    ("en", "Stoke have denied reports in Marca that they have agreed a deal for Tom Ashby.", ()),
    ("en", "Contrary to reports in Bild, Stoke are not interested in Tom Ashby, Marca understands.", ("Marca",)),
    ("en", "Claims by Bild that Stoke want Tom Ashby are untrue, according to Marca.", ("Marca",)),
    ("it", "Il Genoa ha smentito le indiscrezioni di Tuttosport su un accordo per Tom Ashby.", ()),
    (
        "es",
        "Al contrario de lo publicado por Marca, el Betis no está interesado en Tom Ashby, según Relevo.",
        ("Relevo",),
    ),
    ("de", "Mainz hat einen Bericht der Bild über eine Einigung mit Tom Ashby dementiert.", ()),
    ("fr", "Contrairement à ce qu'annonçait L'Equipe, Lens ne s'intéresse pas à Tom Ashby.", ()),
    ("pt", "O Braga desmentiu a notícia do Record sobre um acordo por Tom Ashby.", ()),
]
CITED = [
    ("en", "Stoke have denied any interest in Tom Ashby, according to a report in Marca.", ("Marca",)),
    ("en", "Stoke have denied any interest in Tom Ashby, Marca reports.", ("Marca",)),
    ("en", "Marca reports that rumours linking Stoke with Tom Ashby are wide of the mark.", ("Marca",)),
    ("es", "El Betis niega su interés por Tom Ashby, una información publicada por Marca.", ("Marca",)),
    ("en", "A report in Marca says that talk of Stoke wanting Tom Ashby is untrue.", ("Marca",)),
    ("it", "Il Genoa ha smentito l'interesse per Tom Ashby, secondo quanto riportato da Tuttosport.", ("Tuttosport",)),
    ("es", "El Betis ha desmentido su interés por Tom Ashby, según una información de Marca.", ("Marca",)),
    ("de", "Laut einem Bericht der Bild hat Mainz ein Interesse an Tom Ashby dementiert.", ("Bild",)),
    ("fr", "Lens dément tout intérêt pour Tom Ashby, selon les informations de L'Equipe.", ("L'Equipe",)),
    ("pt", "O Braga nega interesse em Tom Ashby, segundo informações do Record.", ("Record",)),
]


@pytest.mark.parametrize(("language", "text", "sources"), CONTRADICTED + CITED)
def test_a_denial_is_not_credited_to_the_outlet_that_it_contradicts(
    language: str, text: str, sources: tuple[str, ...]
) -> None:
    (claim,) = steps(text, "2025-07-10", language)
    assert (claim.stage, claim.attribution.sources) == (Stage.DENIED, sources)
