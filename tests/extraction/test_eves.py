"""A clause that is paid, a race that is won, a trial and a farewell are no signing yet."""

import pytest

from mercato.model import AT_HAND, ClaimKind, Stage
from tests.extraction.reading import steps

CLAUSES = [
    ("en", "Arsenal have triggered Tom Ashby's £65m release clause at Bournemouth."),
    ("en", "The buy-out clause in Tom Ashby's Osasuna contract was paid by Arsenal on Monday."),
    ("it", "L'Arsenal ha pagato la clausola di Tom Ashby."),
    ("es", "El Arsenal deposita la cláusula de Tom Ashby."),
    ("de", "Arsenal aktiviert die Ausstiegsklausel von Tom Ashby."),
    ("fr", "Arsenal a activé la clause libératoire de Tom Ashby."),
    ("pt", "O Arsenal acionou a cláusula de rescisão de Tom Ashby, do Benfica."),
    ("nl", "De afkoopclausule van Tom Ashby is geactiveerd door Arsenal."),
]
RACES = [
    ("en", "The battle for Tom Ashby has been won by Arsenal."),
    ("it", "L'Arsenal vince la corsa a Tom Ashby"),
    ("es", "El Arsenal gana la carrera por Tom Ashby"),
    ("de", "Arsenal hat das Rennen um Tom Ashby gewonnen."),
    ("fr", "Arsenal a remporté la bataille pour Tom Ashby."),
    ("pt", "Arsenal ganha corrida por Tom Ashby"),
    ("nl", "De strijd om Tom Ashby is gewonnen door Arsenal."),
]
FAREWELLS = [
    ("en", "Tom Ashby has said goodbye to his Leeds team-mates ahead of a move to Arsenal."),
    ("es", "Tom Ashby se despide de sus compañeros del Celta antes de poner rumbo al Arsenal"),
    ("pt", "Tom Ashby se despede dos companheiros de Flamengo antes de ir para o Arsenal"),
]
TRIALS = [
    ("en", "Arsenal take winger Tom Ashby on trial"),
    ("es", "Tom Ashby, a prueba en el Arsenal"),
    ("de", "Der vereinslose Tom Ashby trainiert bei Arsenal mit und hofft auf einen Vertrag."),
    ("fr", "Libre de tout contrat, Tom Ashby s'entraîne avec Arsenal dans l'espoir d'y signer."),
]
SIGNED_BESIDES = [
    ("en", "Arsenal win race for Leverkusen's Tom Ashby as deal is announced"),
    ("es", "El Arsenal gana la carrera por Tom Ashby y anuncia su fichaje por 16 millones de euros."),
    ("fr", "Arsenal a levé la clause libératoire de Tom Ashby et officialisé dans la foulée son arrivée."),
]
NO_DEED = [
    ("en", "Arsenal are ready to trigger Tom Ashby's release clause."),
    ("en", "Leeds fear Arsenal will pay Tom Ashby's release clause."),
    ("en", "Selling a winger could help Arsenal win the race for Tom Ashby."),
    ("en", "Will Arsenal trigger Tom Ashby's release clause?"),
    ("en", "Arsenal have triggered Tom Ashby's release clause, but he has turned them down."),
    ("en", "Tom Ashby's agent flies to London ahead of talks over Arsenal move."),
    ("en", "Tom Ashby's £65m release clause was activated on January 1 amid Arsenal interest."),
    ("en", "Arsenal will pay Tom Ashby's release clause if Jon Marsh leaves."),
    ("en", "Arsenal will pay less than the release clause for Tom Ashby."),
    ("en", "Arsenal win battle to secure Tom Ashby's future."),
    ("de", "Arsenal aktiviert die Ausstiegsklausel von Tom Ashby nicht."),
    ("pt", "Arsenal paga multa rescisória de Tom Ashby após saída do treinador."),
    ("it", "Chi paga la clausola prende Tom Ashby: l'Arsenal ci pensa."),
    ("es", "El Sevilla teme un clausulazo del Arsenal por Tom Ashby."),
    ("es", "El Leeds solo venderá a Tom Ashby si el Arsenal paga la cláusula."),
]


def to_arsenal(language: str, text: str) -> list[Stage | None]:
    return [claim.stage for claim in steps(text, "2025-01-15", language) if claim.to and claim.to.name == "Arsenal"]


@pytest.mark.parametrize(("language", "text"), CLAUSES)
def test_a_clause_that_is_met_leaves_the_players_word_open(language: str, text: str) -> None:
    assert to_arsenal(language, text) == [Stage.ADVANCED]


@pytest.mark.parametrize(("language", "text"), RACES + FAREWELLS)
def test_a_race_that_is_won_and_a_farewell_are_agreed(language: str, text: str) -> None:
    assert to_arsenal(language, text) == [Stage.AGREED]


@pytest.mark.parametrize(("language", "text"), TRIALS)
def test_a_trial_is_no_signing(language: str, text: str) -> None:
    assert to_arsenal(language, text) in ([Stage.INTEREST], [Stage.TALKS])


@pytest.mark.parametrize(("language", "text"), SIGNED_BESIDES)
def test_a_signing_that_is_told_besides_stands(language: str, text: str) -> None:
    assert to_arsenal(language, text) == [Stage.DONE]


@pytest.mark.parametrize(("language", "text"), NO_DEED)
def test_what_is_feared_asked_or_undone_is_not_at_hand(language: str, text: str) -> None:
    assert set(to_arsenal(language, text)).isdisjoint(AT_HAND)


def test_a_race_that_is_lost_is_given_up() -> None:
    assert to_arsenal("de", "Arsenal zieht im Werben um Tom Ashby den Kürzeren") == [Stage.WITHDRAWN]


@pytest.mark.parametrize(
    "where", [" en LaLiga", pytest.param("", marks=pytest.mark.xfail(strict=True, reason="both pass for suitors"))]
)
def test_who_pays_the_clause_is_not_the_seller(where: str) -> None:
    text = f"El Arsenal abonó ayer{where} la cláusula de rescisión de Tom Ashby. Osasuna se queda sin su lateral."
    moves = [claim for claim in steps(text, "2025-01-15", "es") if claim.kind is ClaimKind.MOVE]
    assert [(move.from_ and move.from_.name, move.to.name) for move in moves] == [("Osasuna", "Arsenal")]
