"""A loan that costs nothing is no free transfer: "llega cedido sin coste". The networks hear only the last words."""

from collections.abc import Sequence

from mercato.extraction.learned.corrections.odds import NO_LOANS, Odds
from mercato.extraction.learned.inputs.trace import Reading
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.phrases.nodes import NodeKind
from mercato.extraction.terms.deals import told_deals
from mercato.model import ClaimKind, Deal, Money


def settle_free_loans(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Leaves the forms of a loan to a move whose only words for a lasting one say what a loan costs. In place."""
    sentences = odds.trace.sentences
    loans = [one for one in wordings if one.name == "free_loans" and _is_whole(one, sentences[one.sentence])]
    for being in filter(None, {one.sole_player(odds.candidates, odds.has_step) for one in loans}):
        his = odds.candidates.sentences_of(being)
        marks = (mark for number in his for mark in told_deals(sentences[number].marks))
        for_good = (mark for mark in marks if mark.entry.name in (Deal.FREE, Deal.PERMANENT))
        moves = odds.likely(being, ClaimKind.MOVE)
        is_priced = any(isinstance(one.value, Money) and one.sentence in his for one in odds.trace.mentions)
        if len(moves) != 1 or (is_priced and odds.deal(moves[0]) is Deal.PERMANENT):
            continue  # beside a purchase the loan is an old one, or was refused
        if all(meets(mark.start, mark.end, loans) for mark in for_good):
            odds.deals_ruled_out.setdefault(moves[0], NO_LOANS)


def _is_whole(words: Wording, sentence: Reading) -> bool:
    """Whether no step and no "but" stands among them, and no word looks back: "tras su cesión llega gratis"."""
    inside = [node for node in sentence.nodes if words.start < node.start and node.end < words.end]
    before = [node for node in sentence.nodes if node.end <= words.start][-2:]
    is_parted = any(node.kind is NodeKind.EVENT or node.has("contrasts") for node in inside)
    return not is_parted and not any(node.has("background") for node in (*before, *inside))
