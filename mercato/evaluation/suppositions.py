"""Sentences with an "if" on which no transfer hangs, to set into annotated texts: `data/suppositions/<code>.txt`.

In a short annotated text nearly every "if" is some claim's condition; in real news most are of matches and injuries.
"""

import re
from functools import cache
from importlib.resources import files
from random import Random

from mercato.evaluation.corpus import CONDITION_WORDS
from mercato.evaluation.matching import place
from mercato.evaluation.runner import Annotated
from mercato.evaluation.texts import with_text

_ASIDE = 5  # one sentence in so many is kept for measuring
_SENTENCE_END = re.compile(r"(?<=\w{3}\.)(?=\s+[A-ZÀ-Þ]|\Z)")


@cache
def suppositions_of(language: str, kept_aside: bool) -> list[str]:
    """Those of a language that are learned from, or the others; none where it has no table."""
    path = files("mercato.evaluation") / "data" / "suppositions" / f"{language}.txt"
    lines = path.read_text("utf-8").splitlines() if path.is_file() else []
    return [line for at, line in enumerate(lines) if (at % _ASIDE == 0) is kept_aside]


def is_one_sentence(text: str) -> bool:
    """Whether a supposition has but one place in a text."""
    return len(_SENTENCE_END.findall(text)) == 1


def with_supposition(text: Annotated, kept_aside: bool = False) -> tuple[Annotated, str] | None:
    """A text with such a sentence behind one of its own, and that sentence; always the same for one id.

    None where it has no step, or a condition whose words are not quoted: any clause would count as that.
    """
    dice, document = Random(text.id), text.document
    steps = [claim for claim in text.gold if claim["stage"] and place(claim)]
    choices = suppositions_of(document.language or "", kept_aside)
    ends = [end.start() for end in _SENTENCE_END.finditer(document.text)]
    if not (steps and choices and ends) or any(one["condition"] and CONDITION_WORDS not in one for one in text.gold):
        return None
    about, at = dice.choice(steps), dice.choice(ends)
    sentence = dice.choice(choices).format(person=about["person"].split()[-1], club=place(about))
    longer = with_text(document, f"{document.text[:at]} {sentence}{document.text[at:]}")
    return text._replace(document=longer), sentence
