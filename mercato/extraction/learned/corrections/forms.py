"""The form of another deal, told beside this one, by a language's `forms.yaml`.

The networks give a move any form that stands near it: the free exit of next year, the loan that follows a purchase or
went before it, the way in which the player who is replaced has left.
"""

import re
from collections.abc import Iterator, Sequence

from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.inputs.candidates import Candidate
from mercato.extraction.learned.inputs.trace import Mention
from mercato.extraction.learned.inputs.wordings import Wording, meets
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.terms.deals import deals_in_idioms, told_deals
from mercato.model import AT_HAND, ClaimKind, Deal, Money

_OF_OTHERS = frozenset({"later_frees", "later_loans", "old_loans", "replaced"})
_WITH_A_THIRD = 3  # clubs
_CLAUSE_END = re.compile(r"[,;:.!?](?!\d)|\n|$")


def settle_forms(odds: Odds, wordings: Sequence[Wording]) -> None:
    """Corrects the odds in place."""
    if not any(one.name in _OF_OTHERS for one in wordings):
        return
    for at in (at for being in odds.candidates.people for at in odds.likely(being, ClaimKind.MOVE)):
        if at not in odds.deals_ruled_out and (left := _forms_left(odds, at, wordings)):
            odds.deals_ruled_out[at] = {None, *Deal} - left


def _forms_left(odds: Odds, at: int, wordings: Sequence[Wording]) -> set[Deal | None]:
    """The forms that a move may have, where the networks or the rules have that of another deal; else nothing."""
    move, sentences = odds.candidates.all[at], odds.trace.sentences
    payments = list(_payments(odds, move, wordings))
    others = [one for one in wordings if one.name in _OF_OTHERS and _is_of_another(odds, at, one, payments)]
    marks, words = [one.marks for one in sentences], [_reach(odds, one) for one in others]
    was_lent = any(one.name == "old_loans" for one in others) and Deal.LOAN in deals_in_idioms(marks, words)
    # These name the option that is taken up. Beside a loan of today they would name one that is to come.
    buyouts = [(one.start, one.end) for one in payments if one.name == "buyouts" and was_lent]
    untold = deals_in_idioms(marks, [*words, *buyouts])
    heard = {odds.deal(at), move.proposed and move.proposed.deal}
    is_sale = any(mark.entry.name == Deal.PERMANENT for one in marks for mark in told_deals(one))
    by_a_sum = {Deal.PERMANENT} if any(one.last(Money) for one in others) and not is_sale else set()
    if heard.isdisjoint(untold | by_a_sum):
        return set()
    if buyouts:
        return {Deal.PERMANENT}
    his = odds.candidates.sentences_of(move.being)
    told = {mark.entry.name for number in his for mark in told_deals(sentences[number].marks)}
    return {None, *(one for one in Deal if one in told and one not in untold), *({odds.deal(at)} - untold - by_a_sum)}


def sums_of_the_replaced(being: Being, wordings: Sequence[Wording]) -> list[Mention]:
    """What was paid for others, whose place he may take."""
    others = (one for one in wordings if one.name == "replaced" and one.last(Being) not in (None, being))
    return [mention for one in others for mention in one.named if isinstance(mention.value, Money)]


def tells_no_fee(wording: Wording) -> bool:
    """Whether its sums are no fee. What a club gets from a move is a share only if it is neither buyer nor seller."""
    if wording.name == "shares":
        return len({club.key for club in wording.every(ClubName)}) == _WITH_A_THIRD
    return wording.name in ("no_fees", "prizes")


def _payments(odds: Odds, move: Candidate, wordings: Sequence[Wording]) -> Iterator[Wording]:
    """The words by which the club of a move pays or would pay, in a sentence of no other player. A wage is no sum."""
    if move.club is None or any(one.name == "no_payments" for one in wordings):
        return
    no_fees, is_named_in = [one for one in wordings if tells_no_fee(one)], odds.candidates.is_named_in
    for one in wordings:
        is_fee = one.name == "payments" and bool(one.every(Money)) and not meets(one.start, one.end, no_fees)
        is_paid = is_fee and _is_named_last(odds, move.club, one)
        is_suitors = (is_paid or one.name == "buyouts") and is_named_in(move.club.key, one.sentence)
        if is_suitors and one.sole_player(odds.candidates, odds.has_step) is move.being:
            yield one


def _is_of_another(odds: Odds, at: int, wording: Wording, payments: Sequence[Wording]) -> bool:
    """Whether the words tell of another deal than this move."""
    move = odds.candidates.all[at]
    if wording.name == "replaced":
        return wording.last(Being) not in (None, move.being)
    if move.club is None or odds.subject(wording) is not move.being:
        return False
    if wording.name == "later_loans":
        if not wording.every(Being) and odds.stage(at) not in AT_HAND:
            return False  # "Hull want X, who will tour before being loaned out"
        # A club that is named behind the words is the borrower; so is any suitor of one who renews first.
        is_before = odds.candidates.mentions[move.club.key][-1].start < wording.end
        return is_before and _is_named_last(odds, move.club, wording) and not odds.likely(move.being, ClaimKind.STAY)
    # The news comes first. A later sentence has the bid of last winter, or the option of a loan.
    return any(one.sentence <= wording.sentence for one in payments)


def _is_named_last(odds: Odds, club: ClubName, wording: Wording) -> bool:
    """Whether it is the nearest club before the words, and so the one that acts: not in "X, for whom Hull paid"."""
    before = [one.value.key for one in odds.trace.among(0, wording.start) if isinstance(one.value, ClubName)]
    return before[-1:] == [club.key]


def _reach(odds: Odds, wording: Wording) -> Offsets:
    """The words; those for an old loan with the rest of their clause, which has its option."""
    end = _CLAUSE_END.search(odds.trace.text, wording.end) if wording.name == "old_loans" else None
    return wording.start, end.start() if end else wording.end
