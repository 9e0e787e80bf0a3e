"""What is refused beside a move, a comment for one, leaves the move as it is."""

import pytest

from mercato.model import ENDS, Stage
from tests.extraction.reading import steps

ON = [
    ("en", "Stoke have confirmed the arrival of Tom Ashby, but refused to reveal the fee.", Stage.DONE),
    ("en", "Stoke want Tom Ashby, although the chairman refused to comment.", Stage.INTEREST),
    ("it", "Al Genoa piace Tom Ashby, ma il presidente si è rifiutato di commentare.", Stage.INTEREST),
    ("es", "El Betis negocia por Tom Ashby. Su agente se negó a hacer declaraciones.", Stage.TALKS),
    ("de", "Mainz verhandelt mit Tom Ashby. Der Verein lehnte jeden Kommentar ab.", Stage.TALKS),
    ("fr", "Lens négocie avec Tom Ashby. Son agent a refusé de commenter.", Stage.TALKS),
    ("pt", "O Braga negoceia com Tom Ashby. O empresário recusou comentar.", Stage.TALKS),
    ("en", "Stoke have made Hull an offer they can't refuse for Tom Ashby.", Stage.BID),
    ("it", "Il Genoa non ha esitato: preso Tom Ashby.", Stage.DONE),
    ("es", 'Tom Ashby, tras firmar: "No pude rechazar al Betis"', Stage.DONE),
    ("de", "Tom Ashby musste nicht lange überlegen und unterschrieb in Mainz.", Stage.DONE),
    ("fr", "Tom Ashby n'a pas hésité à rejoindre Lens.", Stage.DONE),
    ("pt", "Tom Ashby não hesitou em assinar pelo Braga.", Stage.DONE),
    ("en", "Tom Ashby has signed for Stoke, who rejected him as a boy.", Stage.DONE),
    ("fr", "Lens a recruté hier Tom Ashby, qui a renoncé à la sélection.", Stage.DONE),
    ("it", 'Tom Ashby ha firmato con il Genoa: "Ho rifiutato tutto il resto"', Stage.DONE),
    ("en", 'Tom Ashby joined Stoke on Monday. "I never gave up on this dream," he said.', Stage.DONE),
    ("es", "Tom Ashby ficha por el Betis, el club que lo descartó de niño", Stage.DONE),
]
OFF = [
    ("fr", "Tom Ashby n'a pas hésité à recaler le PSG."),
    ("en", "Stoke have taken Tom Ashby off their shortlist."),
    ("en", "Stoke swoop for Tom Ashby and have £10m bid rejected"),
    ("en", "Tom Ashby joined Stoke on loan but has rejected a permanent move."),
    ("pt", "Tom Ashby chega ao Santos, é reprovado nos exames e clube desiste da contratação"),
]


def stages(language: str, text: str) -> list[Stage | None]:
    return [claim.stage for claim in steps(text, "2025-01-15", language) if claim.to]


@pytest.mark.parametrize(("language", "text", "stage"), ON)
def test_the_move_keeps_its_stage(language: str, text: str, stage: Stage) -> None:
    assert stages(language, text) == [stage]


@pytest.mark.parametrize(("language", "text"), OFF)
def test_a_real_end_is_still_one(language: str, text: str) -> None:
    (stage,) = stages(language, text)
    assert stage in ENDS


def test_what_is_not_commented_on_is_no_fact() -> None:
    assert Stage.DONE not in stages("pt", "Benfica não comenta contratação de Tom Ashby")
