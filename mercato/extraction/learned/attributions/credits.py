"""What a text says of an outlet's report beside citing it: that it is untrue, was the first, or is behind all of it.

The network credits a denial to the outlet that has told the opposite, and mostly takes names in the order of the text.
"""

from collections.abc import Sequence

from mercato.extraction.citations.source_names import opens_credit
from mercato.extraction.learned.inputs.trace import Mention, Trace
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


def closing_credit(trace: Trace) -> list[Mention]:
    """Who is named in a last line "Source: ...", and so for all of the text. Several such lines close its items."""
    rows = [sentence.row for sentence in trace.sentences]
    credits = [at for at, row in enumerate(rows) if opens_credit(trace.text, row.start)]
    if len(rows) < 2 or credits != [len(rows) - 1] or rows[-2].block == rows[-1].block:
        return []
    is_news = bool(trace.sentences[-1].events)  # "Source: he has agreed terms, the Sun adds"
    return [one for one in trace.mentions if one.sentence in credits and isinstance(one.value, Link) and not is_news]


def _outlets(wording: Wording) -> list[Mention]:
    return [one for one in wording.named if isinstance(one.value, Link)]
