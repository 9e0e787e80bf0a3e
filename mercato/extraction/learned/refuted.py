"""Outlets whose report a text contradicts: "Madrid have denied a story in Marca". Marca has told the opposite.

The network takes them for sources of the denial, which would count in their record as if they had taken it back.
"""

from __future__ import annotations

from collections.abc import Sequence

from mercato.extraction.learned.wordings import Wording, meets
from mercato.model import Link


def refuted_outlets(wordings: Sequence[Wording]) -> set[str]:
    """The names of those whose story has a word of refuting before it in its sentence, or is called untrue there."""
    citations = [one for one in wordings if one.name == "citations"]
    found: set[str] = set()
    for story in (one for one in wordings if one.name == "stories" and not meets(one.start, one.end, citations)):
        beside = (one for one in wordings if one.sentence == story.sentence)
        if any(one.name == ("refuting" if one.start <= story.start else "untrue") for one in beside):
            found.update(link.name for link in story.every(Link))
    return found
