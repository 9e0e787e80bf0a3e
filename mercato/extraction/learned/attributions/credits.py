"""What a text says of an outlet's report beside citing it: that it is untrue, or that it was the first.

The network credits a denial to the outlet that has told the opposite, and mostly takes names in the order of the text.
"""

from collections.abc import Sequence

from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.model import Link

_PARTING = frozenset(",:;")


def refuted_outlets(wordings: Sequence[Wording], text: str) -> set[Mention]:
    """Where an outlet's story has a word of refuting before it in its clause, or is called untrue there."""
    citations = [one for one in wordings if one.name == "citations"]
    found: set[Mention] = set()
    for story in (one for one in wordings if one.name == "stories" and not meets(one.start, one.end, citations)):
        beside = [one for one in wordings if one.sentence == story.sentence]
        gaps = [text[one.end : story.start] for one in beside if one.name == "refuting" and one.start <= story.start]
        gaps += (text[story.end : one.start] for one in beside if one.name == "untrue" and one.start > story.start)
        if any(map(_PARTING.isdisjoint, gaps)):
            found.update(_outlets(story))
    return found


def first_outlets(wordings: Sequence[Wording]) -> set[Mention]:
    """Where an outlet is cited or confirmed by another, or said to have had it first."""
    return {outlet for one in wordings if one.name == "origins" for outlet in _outlets(one)[-1:]}


def _outlets(wording: Wording) -> list[Mention]:
    return [one for one in wording.named if isinstance(one.value, Link)]
