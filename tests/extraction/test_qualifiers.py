"""Words that tell how a deal stands: "not yet" ends nothing, "no longer" does."""

import pytest

from mercato.model import LADDER, Stage
from tests.extraction.reading import steps

DAY = "2025-07-10"
OPEN, EARLY = LADDER[:-1], LADDER[:3]


@pytest.mark.parametrize(
    ("language", "text", "stages"),
    [
        ("it", "Il passaggio di Tom Harkin al Torino non è ancora ufficiale.", (Stage.ADVANCED, Stage.AGREED)),
        ("pt", "Tom Harkin ainda não assinou pelo Braga.", OPEN),
        ("fr", "Les négociations entre Lens et Nantes pour Tom Harkin sont au point mort.", OPEN),
        ("it", "Il Genoa non ha ancora accettato l'offerta del Torino per Tom Harkin.", (Stage.BID,)),
        ("it", "È improbabile che Tom Harkin firmi con il Torino.", EARLY),
        ("fr", "Le transfert de Tom Harkin à Lens est loin d'être bouclé.", EARLY),
        ("es", "Al Betis ya no le interesa Tom Harkin.", (Stage.WITHDRAWN,)),
        ("it", "Il Torino aveva chiuso per Tom Harkin. L'attaccante non ha superato le visite.", (Stage.WITHDRAWN,)),
        ("es", "El Betis ha presentado una oferta por Tom Harkin. El Celta la ha rechazado.", (Stage.REJECTED,)),
        ("fr", "Malgré le refus de Nantes, Lens prépare une nouvelle offre pour Tom Harkin.", (Stage.REJECTED,)),
        ("pt", "Tom Harkin não é mais jogador do Flamengo.", (Stage.DONE,)),
        ("en", "Tom Harkin has no interest in joining Leeds.", (Stage.REJECTED,)),
        ("en", "Leeds have no interest in signing Tom Harkin.", (Stage.DENIED,)),
        ("en", "Tom Harkin's move to Fulham is in danger of collapsing.", OPEN),
        ("de", "Der Wechsel von Tom Harkin zum FC Bayern ist noch nicht vom Tisch.", OPEN),
        ("de", "Tom Harkin wechselt wohl zu Borussia Dortmund.", (Stage.ADVANCED, Stage.AGREED)),
        # What another clause tells holds, and what is said of somebody else's deal changes nothing.
        ("it", "Il Milan tratta Dusan Vlahovic, che non interessa più alla Juventus.", (Stage.TALKS,)),
        ("it", "Dopo il no del Genoa, il Torino pensa a Tom Harkin.", (Stage.INTEREST,)),
        ("en", "Leeds rejected Fulham's bid for Tom Harkin and there is still no agreement.", (Stage.REJECTED,)),
        ("it", "Dopo il no del Genoa, il Torino ha offerto 12 milioni per Tom Harkin.", (Stage.BID,)),
        ("en", "Fulham were said to be no longer interested, but have signed Tom Harkin.", (Stage.DONE,)),
    ],
)
def test_the_stage_is_one_that_the_words_leave(language: str, text: str, stages: tuple[Stage, ...]) -> None:
    (claim,) = steps(text, DAY, language)
    assert claim.stage in stages


def test_of_two_players_in_a_sentence_none_is_meant() -> None:
    claims = steps("El Betis ha fichado a Tom Harkin y ya no le interesa Joe Brindle.", DAY, "es")
    assert [claim.stage for claim in claims if claim.person.name == "Tom Harkin"] == [Stage.DONE]


FIRST_BID = {
    "en": "Leeds bid £10m for Hull striker Tom Harkin last week.",
    "it": "Il Torino ha offerto 10 milioni al Genoa per Tom Harkin.",
    "es": "El Betis ofreció 10 millones al Celta por Tom Harkin.",
    "de": "Mainz bot dem VfL Bochum 10 Millionen Euro für Tom Harkin.",
    "fr": "Lens a proposé 10 millions d'euros à Nantes pour Tom Harkin.",
    "pt": "O Braga ofereceu 10 milhões de euros ao Santos por Tom Harkin.",
}


@pytest.mark.parametrize(
    ("language", "sequel", "stage", "millions"),
    [
        ("en", "They have now raised the offer to £14m.", Stage.BID, 14),
        ("en", "The improved offer is worth £14m.", Stage.BID, 14),
        ("en", "A Saudi club have now made a new offer of £14m.", Stage.BID, 10),
        ("de", "Das Angebot müsste auf 14 Millionen Euro aufgestockt werden.", Stage.BID, 10),
        ("en", "They could now raise the offer to £14m.", Stage.BID, 10),
        ("en", "Fulham have now raised their offer to £14m.", Stage.BID, 10),
        ("it", "Nelle ultime ore il rilancio a 14 milioni.", Stage.BID, 14),
        ("es", "Ahora ha subido la oferta a 14 millones.", Stage.BID, 14),
        ("de", "Das neue Angebot liegt bei 14 Millionen Euro.", Stage.BID, 14),
        ("fr", "Le club a porté son offre à 14 millions d'euros.", Stage.BID, 14),
        ("pt", "A nova proposta é de 14 milhões.", Stage.BID, 14),
    ],
)
def test_a_raised_offer_is_the_one_that_stands(language: str, sequel: str, stage: Stage, millions: int) -> None:
    claim = steps(f"{FIRST_BID[language]} {sequel}", DAY, language)[0]
    assert (claim.stage, claim.fee and claim.fee.low) == (stage, millions * 1e6)
