"""A loan that costs nothing is no free transfer: "llega cedido sin coste". The networks hear only the last words."""

from __future__ import annotations

from collections.abc import Sequence

from mercato.extraction.learned.trace import Reading, Trace
from mercato.extraction.learned.wordings import Wording, meets
from mercato.extraction.phrases.nodes import NodeKind
from mercato.extraction.terms.deals import told_deals
from mercato.model import LOANS, Deal


def free_loan(trace: Trace, wordings: Sequence[Wording]) -> Deal | None:
    """The form of loan that a text tells, where its only words for a lasting move say what a loan costs."""
    loans = [one for one in wordings if one.name == "free_loans" and _is_whole(one, trace.sentences[one.sentence])]
    marks = [mark for sentence in trace.sentences for mark in told_deals(sentence.marks)] if loans else []
    for_good = (mark for mark in marks if mark.entry.name in (Deal.FREE, Deal.PERMANENT))
    if not loans or not all(meets(mark.start, mark.end, loans) for mark in for_good):
        return None
    purchases = {Deal(mark.entry.name) for mark in marks if mark.entry.name in LOANS} - {Deal.LOAN}
    return purchases.pop() if len(purchases) == 1 else Deal.LOAN


def _is_whole(words: Wording, sentence: Reading) -> bool:
    """Whether no other step stands among them, nor a word before that looks back: "tras su cesión llega gratis"."""
    inside = [node for node in sentence.nodes if words.start < node.start and node.end < words.end]
    before = [node for node in sentence.nodes if node.end <= words.start][-2:]
    is_step_among = any(node.kind is NodeKind.EVENT for node in inside)
    return not is_step_among and not any(node.has("background") for node in (*before, *inside))
