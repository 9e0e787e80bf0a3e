"""The words that a claim of the network rests on, wherever in the sentence it has looked."""

import numpy as np
import pytest

from mercato.extraction.learned.fields.grounds import Grounds
from mercato.extraction.learned.fields.stage_words import StageWords
from mercato.extraction.learned.layers import STAGES, Scores
from mercato.model import Claim, ClaimKind, EvidenceRole, Stage
from tests.extraction.reading import candidates, document, reader, steps

WHOLE = None


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("Everton have no plans to sign Tom Harkin.", "no plans to sign"),
        ("Everton will enjoy Tom Harkin.", WHOLE),
        ("Leeds will offer Tom Harkin a new deal, to the dismay of Everton.", WHOLE),
        ("Fulham want Joe Marsh, but Tom Harkin suits Everton.", WHOLE),
        ("Everton want Joe Marsh, to say nothing of Tom Harkin.", "want"),
    ],
)
def test_a_move_rests_on_a_whole_step_that_may_be_its_own_or_on_its_sentence(text: str, words: str | None) -> None:
    found = candidates(text)
    (move,) = (c for c in found.all if c.being.name == "Tom Harkin" and c.club and c.club.name == "Everton")
    move.proposed = None
    claim = Claim(id="", document_id="", kind=ClaimKind.MOVE, person=move.being.ref, reader=reader().version)
    for token in range(len(found.trace.tokens)):
        evidence = Grounds(document(text), found, move, token, None).evidence(claim, claim, None, None, None)
        assert [e.span.text for e in evidence if e.role is EvidenceRole.TRIGGER] == [words or text]


def wording(text: str, marked: dict[str, Stage], club: str) -> str | None:
    """The words for talks, by a network that has marked some phrases and heeds the name of one club."""
    found = candidates(text)
    given, spans = found.inputs(), found.trace.spans
    odds = np.full((len(spans), len(STAGES)), -12.0)
    for phrase, stage in marked.items():
        odds[[0 <= start - text.index(phrase) < len(phrase) for start, _ in spans], STAGES.index(stage)] = 3
    heeded = np.array([20.0 * (text[slice(*spans[at])] == club) for at in given["cue.token"][given["tie.cue"]]])
    scores = Scores(**dict.fromkeys(Scores._fields) | {"heeded": heeded, "wording": odds})
    words = StageWords(found.trace, given, scores).of(Stage.TALKS, range(len(heeded)))
    return words and text[slice(*words)]


@pytest.mark.parametrize(("club", "words"), [("Leeds", "have rung"), ("Everton", "envoys sit down"), ("Fulham", None)])
def test_a_stage_rests_on_the_nearest_words_for_it_in_the_sentence_that_is_heeded(club: str, words: str | None) -> None:
    text = "Leeds have rung about Tom Harkin, and today Everton's envoys sit down. Fulham admire him."
    marked = {"have rung": Stage.TALKS, "'s envoys sit down.": Stage.TALKS, "admire": Stage.INTEREST}
    assert wording(text, marked, club) == words


def test_a_claim_is_quoted_by_the_sentence_that_has_its_stage() -> None:
    (claim,) = steps("Leeds want Fulham's Tom Harkin. He scored twice in May. The clubs have now opened talks.")
    assert claim.wording is not None
    assert "opened talks" in claim.wording.text
