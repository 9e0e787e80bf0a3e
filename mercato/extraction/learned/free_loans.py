"""A loan that costs nothing is no free transfer: "llega cedido sin coste". The networks hear only the last words."""

from __future__ import annotations

from collections.abc import Sequence

from mercato.extraction.learned.odds import NO_LOANS, Odds
from mercato.extraction.learned.trace import Reading
from mercato.extraction.learned.wordings import Wording, meets
from mercato.extraction.phrases.nodes import NodeKind
from mercato.extraction.terms.deals import told_deals
from mercato.model import ClaimKind, Deal


def settle_free_loans(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Leaves the forms of a loan to a move whose only words for a lasting one say what a loan costs. In place."""
    sentences = odds.trace.sentences
    loans = [one for one in wordings if one.name == "free_loans" and _is_whole(one, sentences[one.sentence])]
    for being in filter(None, {one.sole_player(odds.candidates, odds.has_step) for one in loans}):
        his = {mention.sentence for mention in odds.candidates.mentions[being]}
        marks = (mark for number in his for mark in told_deals(sentences[number].marks))
        for_good = (mark for mark in marks if mark.entry.name in (Deal.FREE, Deal.PERMANENT))
        moves = odds.likely(being, ClaimKind.MOVE)
        if len(moves) == 1 and all(meets(mark.start, mark.end, loans) for mark in for_good):
            odds.deals_ruled_out.setdefault(moves[0], NO_LOANS)


def _is_whole(words: Wording, sentence: Reading) -> bool:
    """Whether no other step stands among them, nor a word before that looks back: "tras su cesión llega gratis"."""
    inside = [node for node in sentence.nodes if words.start < node.start and node.end < words.end]
    before = [node for node in sentence.nodes if node.end <= words.start][-2:]
    is_step_among = any(node.kind is NodeKind.EVENT for node in inside)
    return not is_step_among and not any(node.has("background") for node in (*before, *inside))
