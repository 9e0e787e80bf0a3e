"""Of two clubs that are set against each other, one wins."""

import pytest

from mercato.model import ENDS, Stage
from tests.extraction.reading import steps

ARSENAL_WIN = [
    ("en", "Tom Ashby will join not Chelsea but Arsenal."),
    ("en", "It is Arsenal, not Chelsea, who are in talks to sign Tom Ashby."),
    ("en", "Arsenal and not Chelsea have made a bid for Tom Ashby."),
    ("it", "Non il Chelsea ma l'Arsenal ha presentato un'offerta per Tom Ashby."),
    ("it", "Tom Ashby non andrà al Chelsea bensì all'Arsenal."),
    ("it", "Tom Ashby tratta con l'Arsenal e non con il Chelsea."),
    ("it", "Chelsea bruciato dall'Arsenal per Tom Ashby"),
    ("es", "No fue el Chelsea sino el Arsenal quien hizo una oferta por Tom Ashby."),
    ("es", "Tom Ashby no fichará por el Chelsea, sino por el Arsenal."),
    ("es", "Tom Ashby negocia con el Arsenal y no con el Chelsea."),
    ("de", "Nicht Chelsea, sondern Arsenal verhandelt mit Tom Ashby."),
    ("de", "Tom Ashby wechselt zu Arsenal und nicht zu Chelsea."),
    ("de", "Chelsea von Arsenal ausgestochen: Tom Ashby kommt"),
    ("fr", "Tom Ashby ne signera pas à Chelsea mais à Arsenal."),
    ("fr", "Tom Ashby va signer à Arsenal et non à Chelsea."),
    ("fr", "Chelsea doublé par Arsenal pour Tom Ashby"),
    ("fr", "Chelsea se fait griller par Arsenal pour Tom Ashby"),
    ("pt", "Não foi o Chelsea, mas o Arsenal que fez uma proposta por Tom Ashby."),
    ("pt", "Tom Ashby não vai para o Chelsea, mas para o Arsenal."),
    ("pt", "Tom Ashby negocia com o Arsenal e não com o Chelsea."),
    ("pt", "Chelsea leva chapéu do Arsenal por Tom Ashby"),
]
CHELSEA_GO_ON = [
    ("en", "Arsenal, not Chelsea, are favourites to sign Tom Ashby."),
    ("fr", "Chelsea a été doublé par Arsenal pour Tom Ashby, mais revient à la charge avec une nouvelle offre."),
    ("pt", "Chelsea toma chapéu do Arsenal e acerta com Tom Ashby"),
]


def stages(language: str, text: str) -> dict[str, Stage | None]:
    return {claim.to.name: claim.stage for claim in steps(text, "2025-01-15", language) if claim.to}


@pytest.mark.parametrize(("language", "text"), ARSENAL_WIN)
def test_one_move_is_on_and_the_other_off(language: str, text: str) -> None:
    is_off = {club: stage in ENDS for club, stage in stages(language, text).items()}
    assert is_off == {"Arsenal": False, "Chelsea": True}


@pytest.mark.parametrize(("language", "text"), CHELSEA_GO_ON)
def test_a_ranking_or_an_earlier_defeat_ends_nothing(language: str, text: str) -> None:
    assert stages(language, text)["Chelsea"] not in ENDS


def test_a_bid_that_was_anothers_is_denied() -> None:
    told = stages("en", "Arsenal, not Chelsea, have made a bid for Tom Ashby.")
    assert told == {"Arsenal": Stage.BID, "Chelsea": Stage.DENIED}


def test_the_winner_may_yet_fail() -> None:
    assert stages("fr", "Rennes a été doublé par Lens pour Tom Ashby. Mais le transfert a capoté.")["Lens"] in ENDS


def test_a_club_that_once_wanted_him_is_not_the_seller() -> None:
    (move,) = steps("Coritiba contrata Tom Ashby, ex-alvo do Santos", "2025-01-15", "pt")
    assert move.from_ is None
