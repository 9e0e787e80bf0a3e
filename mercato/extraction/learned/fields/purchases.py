"""Whether a loan may, must or can't end in a purchase, by the `terms` of a language's `wordings.yaml`.

The network knows the set phrases. It takes other words for a plain loan or a sale, and overlooks a "no" before them.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.terms.bygone import is_bygone
from mercato.extraction.terms.deals import told_deals
from mercato.model import LOANS, Deal

DEAL_OF = {"options": Deal.LOAN_OPTION, "obligations": Deal.LOAN_OBLIGATION, "plain_loans": Deal.LOAN}
"""By the name of a wording. Of two that overlap the later holds: "a mandatory option to buy", "no option to buy"."""
_RANK = list(DEAL_OF).index


def purchases_of(
    candidates: Candidates, wordings: Sequence[Wording], deals: Mapping[Candidate, Deal | None]
) -> dict[Candidate, Wording]:
    """The words that settle the form of each loan among the likely `deals`; none where a text has two forms for it."""
    trace, said = candidates.trace, [one for one in wordings if one.name in DEAL_OF]
    void = {one.sentence for one in wordings if one.name == "no_purchases"}
    later = {one.start for one in wordings if one.name == "later_purchases" and len(deals) == 1}
    told: dict[Candidate, list[Wording]] = defaultdict(list)
    for wording in said if deals else ():
        if not any(_outranks(other, wording) for other in said):
            told[_deal_meant(wording, candidates, list(deals))].append(wording)
    found = {}
    for loan, (first, *more) in told.items():
        if any(one.name != first.name for one in more) or trace.sentences[first.sentence].row.is_question:
            continue
        if DEAL_OF[first.name] is Deal.LOAN:
            holds = deals[loan] in LOANS and _is_last_word(first, said, trace)
        else:
            is_void = any(one.sentence in void for one in (first, *more))
            is_open = _is_open(deals[loan], first) or (
                first.start in later and _follows_loan(deals[loan], first, trace)
            )
            holds = is_open and not is_void and _is_affirmed(first, loan, trace)
        if holds:
            found[loan] = first
    return found


def _outranks(one: Wording, other: Wording) -> bool:
    return _RANK(one.name) > _RANK(other.name) and one.start < other.end and other.start < one.end


def _is_last_word(denial: Wording, said: Sequence[Wording], trace: Trace) -> bool:
    """Whether no "but" follows it, and the rules have no purchase in other words: "not an option but an obligation"."""
    marks = (mark for sentence in trace.sentences for mark in told_deals(sentence.marks))
    purchases = (mark for mark in marks if mark.entry.name in (Deal.LOAN_OPTION, Deal.LOAN_OBLIGATION))
    if any(node.has("contrasts") and node.start >= denial.end for node in trace.sentences[denial.sentence].nodes):
        return False
    return all(any(one.start < mark.end and mark.start < one.end for one in said) for mark in purchases)


def _is_open(deal: Deal | None, purchase: Wording) -> bool:
    """Whether a deal is a loan that may have this purchase. An obligation stays one: who must buy also "may"."""
    return deal in (Deal.LOAN, Deal.LOAN_OPTION, DEAL_OF[purchase.name])


def _follows_loan(deal: Deal | None, purchase: Wording, trace: Trace) -> bool:
    """Whether the network has no loan, for the price of the purchase, though the words before it tell of one."""
    before = (mark for one in trace.sentences for mark in told_deals(one.marks) if mark.end <= purchase.start)
    forms = {mark.entry.name for mark in before}
    return deal not in LOANS and Deal.LOAN in forms and Deal.PERMANENT not in forms


def _deal_meant(wording: Wording, candidates: Candidates, likely: Sequence[Candidate]) -> Candidate:
    """That of the person who was spoken of last; of several of his, that of the suitor who was."""

    def nearness(party: Being | str) -> tuple[int, int]:
        mentions = (one for one in candidates.mentions[party] if one.sentence <= wording.sentence)
        return max(((m.sentence, m.start if m.start < wording.end else -m.start) for m in mentions), default=(-1, 0))

    return max(likely, key=lambda one: (nearness(one.being), nearness(one.club.key) if one.club else ()))


def _is_affirmed(wording: Wording, loan: Candidate, trace: Trace) -> bool:
    """Whether it is affirmed and of now; in a sentence of its own, whether no other club has or wants it."""
    sentence, language = trace.sentences[wording.sentence], trace.language
    row = sentence.row
    if any(item.key in language.negations for item in row.items):
        return False
    if is_bygone(wording.start, row.items, sentence.marks, language, trace.resolver.day):
        return False
    named = (one.value for one in trace.among(row.start, wording.start) if one.is_name)
    clubs = [club.key for club in named if isinstance(club, ClubName)]
    is_borrowers = not clubs or (loan.club is not None and loan.club.key in clubs)
    return is_borrowers or any(mark.entry.name == Deal.LOAN for mark in sentence.marks)
