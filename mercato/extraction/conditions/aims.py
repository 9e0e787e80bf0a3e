"""Means and aims: in "must sell Harkin if they are to sign Valente" the signing hangs on the sale, for all the "if".

So it does in "Harkin's sale could pave the way for Valente". Unlike a mere condition, the means is news of its own.
"""

from collections.abc import Iterator
from typing import NamedTuple

from mercato.extraction.conditions.clauses import Clause, clause_of
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Row
from mercato.extraction.steps.event import Event
from mercato.model import Claim, EvidenceRole

_GETTING = frozenset({"acquire", "pursue", "bid", "agree"})


class _Aim(NamedTuple):
    span: Offsets
    names: frozenset[str]
    means: Clause


class Aims:
    """The aims of one document, each with its means."""

    def __init__(self, text: str, language: Language) -> None:
        self._text = text
        self._wanting = any_of(language.words.get("aiming", frozenset()))
        self._enabling = any_of(language.words.get("enabling", frozenset()))
        self._aims: list[_Aim] = []

    def is_aim(self, clause: Clause, nodes: Row) -> bool:
        """Whether an "if" tells whom a club wants to get, and the rest of the sentence is about somebody else."""
        start, end = clause.span
        if not self._wanting.search(self._text, start, end):
            return False
        others = {m.being for node in nodes.people for m in node.people if not start <= m.start < end}
        first = next((being for being in clause.people if being not in others), None)
        return any(event.frame in _GETTING and first in dict(event.people) for event in clause.events)

    def note(self, row: Sentence, nodes: Row, events: list[Event], sentence: int, wanted: list[Offsets]) -> None:
        """Notes the aims of a sentence: the `wanted` ones, and what is told to be made possible."""
        enabled = self._enabling.search(self._text, row.start, row.end) if len(nodes.people) > 1 else None
        for start, end in [*wanted, *([(enabled.start(), row.end)] if enabled else ())]:
            # What is added about him ("who is also wanted by Fulham") doesn't wait for the means.
            added = (n.start for n in nodes if start < n.start < end and (n.has("relatives") or n.has("amid")))
            aim = clause_of((start, min(added, default=end)), nodes, events, sentence)
            for span in self._beside(row, start, end):
                means = clause_of(span, nodes, events, sentence)
                if means.people:
                    names = frozenset(being.name for being in aim.people if being not in means.people)
                    self._aims.append(_Aim(aim.span, names, means))
                    break

    def _beside(self, row: Sentence, start: int, end: int) -> Iterator[Offsets]:
        """The words of a sentence before some of its characters, then those behind."""
        for low, high in ((row.start, start), (end, row.end)):
            words = self._text[low:high]
            yield high - len(words.lstrip(" ,.")), low + len(words.rstrip(" ,."))

    def means_of(self, claim: Claim) -> Clause | None:
        """What must happen first, where a claim's step is told as an aim."""
        steps = [e.span for e in claim.evidence if e.role in (EvidenceRole.TRIGGER, EvidenceRole.STAGE)]
        for aim, names, means in self._aims:
            start, end = min(aim[0], means.span[0]), max(aim[1], means.span[1])
            if claim.person.name in names and any(step.start < end and start < step.end for step in steps):
                return means
        return None
