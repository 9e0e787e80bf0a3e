"""What is read last, and in the same way whichever reader has found the claims: their windows and who speaks."""

from __future__ import annotations

from collections.abc import Sequence

from mercato.extraction.citations.speakers import Speakers
from mercato.extraction.grammar.language import Language
from mercato.extraction.learned.trace import Reading
from mercato.extraction.terms.dating import Dating
from mercato.model import Claim, Document


def finished(
    claims: list[Claim], document: Document, language: Language, read: Sequence[Reading], by_calendar_year: bool
) -> list[Claim]:
    """The claims with their windows, voices and unnamed sources, by the sentences as the rules have `read` them.

    `by_calendar_year` says that the seasons of the text's clubs end in December.
    """
    dating = Dating(document, language, [(one.row, one.marks) for one in read], by_calendar_year)
    speakers = Speakers(document, language, [(one.row, one.nodes) for one in read])
    return speakers.credited(dating.dated(claims))
