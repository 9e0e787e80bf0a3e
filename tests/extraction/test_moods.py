"""Tense, mood and negation tell the same whatever the verb: what is foretold or wished for is not done.

The sentences are the product of the moods and steps in `moods.yaml`: a minimum functionality test, after Ribeiro and
others, "Beyond accuracy: behavioral testing of NLP models with CheckList" (2020).
"""

from collections.abc import Iterator
from itertools import product
from pathlib import Path

import pytest
import yaml

from mercato.model import ENDS, Claim, ClaimKind, Stage
from tests.extraction.reading import steps

DAY = "2025-07-10"
TABLE = yaml.safe_load((Path(__file__).parent / "moods.yaml").read_text("utf-8"))
STAGES = {
    "foretold": (Stage.ADVANCED, Stage.AGREED),
    "possible": (Stage.INTEREST, Stage.TALKS, Stage.ADVANCED),
    "done": (Stage.DONE,),
}
KNOWN_MISSES = {
    "El Getafe no va a cerrar el fichaje de Iker Solana.",
    "O Arouca não vai fechar a contratação de Nuno Teles.",
    "O Arouca acaba de fechar a contratação de Nuno Teles.",
    "Nuno Teles não será dispensado pelo Arouca.",
    "Malo Kervel vient de devenir un joueur de Nantes.",
    "Lars Brenner muss an Mainz verkauft werden.",
    "Lars Brenner wird nicht in Mainz beurlaubt.",
}


def sentences(language: str) -> Iterator[tuple[str, ClaimKind, str]]:
    for voice in TABLE[language].values():
        for (mood, forms), (kind, written) in product(voice["moods"].items(), voice["steps"].items()):
            for form, (subject, verb) in product(forms, (step.split(" | ") for step in written)):
                yield mood, ClaimKind(kind), f"{subject} {form.replace('_', verb)}."


def is_right(mood: str, kind: ClaimKind, claims: list[Claim]) -> bool:
    """A negated step is over, or its opposite, or not told at all: who is not sold stays."""
    if mood != "negated":
        return len(claims) == 1 and claims[0].kind is kind and claims[0].stage in STAGES[mood]
    opposite = {ClaimKind.STAY: ClaimKind.EXIT, ClaimKind.EXIT: ClaimKind.STAY}.get(kind)
    return all(c.stage in ENDS if c.kind is kind else c.kind is opposite and c.stage is not Stage.DONE for c in claims)


@pytest.mark.parametrize("language", TABLE)
def test_a_mood_tells_the_same_of_every_step(language: str) -> None:
    told = list(sentences(language))
    missed = {text for mood, kind, text in told if not is_right(mood, kind, steps(text, DAY, language))}
    assert missed == KNOWN_MISSES & {text for _, _, text in told}
