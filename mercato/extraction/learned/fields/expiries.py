"""Which contract a date ends: the one that is running, or one that is offered or signed. The network gives both."""

import datetime
import re
from collections.abc import Sequence
from dataclasses import replace

from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.times import PARTS
from mercato.extraction.grammar.word_lists import any_like, any_of
from mercato.extraction.learned.inputs.candidates import Candidate
from mercato.extraction.learned.inputs.trace import Mention, Trace
from mercato.extraction.learned.inputs.wordings import Wording
from mercato.extraction.phrases.nodes import CLAUSE_MARKS
from mercato.model import LOANS, Claim, ClaimKind, Deal, EvidenceRole

Told = tuple[Candidate, Claim]
_REACH = 50  # characters from the words for a contract to its end
_LINK = len(" to ") + 1  # characters from a time back into the one that it is linked with
_PERIOD = re.compile(r"\d{4}(?:[-/–]\d{2,4})?")
_SEASON_ENDS = 6  # the month that a bare year mostly means
_LONGEST_LOAN = 14  # months: a season, announced some weeks ahead
_NO_LOAN = 30  # months: two seasons and a half, which hardly a loan of the corpus outlasts
_RUNNING = 0.6  # a contract that is less sure is mostly the new one; chosen on the texts that were learned from
_NOT_OFFERED = 0.8  # likewise, beside a buyer's


def expiries_of_others(trace: Trace, wordings: Sequence[Wording]) -> dict[ClaimKind, set[Mention]]:
    """The dates that a kind of claim can't have, by the words before them or around them.

    No renewal or loan ends when the "previous contract" did, and no contract is running that is "on offer".
    Nor does a loan or a contract end in the month "since" which it runs, or a loan at a time that nothing calls an end.
    None ends when a ban does, or a sponsor's contract.
    """
    ends: dict[str, set[Mention]] = {"old_ends": set(), "offered_ends": set(), "starts": set(), "bound_since": set()}
    for words in (wording for wording in wordings if wording.name in ends):
        dates = (m for m in trace.mentions if m.sentence == words.sentence and isinstance(m.value, str))
        date = next((m for m in dates if words.start <= m.start <= words.end + _REACH), None)
        if date is not None and CLAUSE_MARKS.isdisjoint(trace.text[words.end : date.start]):
            ends[words.name].add(date)
    old, offered, starts, signed = ends.values()
    others = {m for one in wordings if one.name == "other_ends" for m in one.named if isinstance(m.value, str)}
    starts.update(m for m in trace.mentions if isinstance(m.value, str) and not _may_end_a_loan(m, trace))
    return {
        ClaimKind.STAY: old | others,
        ClaimKind.CONTRACT: offered | signed | others,
        ClaimKind.MOVE: old | offered | others | starts | _beyond_any_loan(trace),
        ClaimKind.EXIT: starts,
    }


def _beyond_any_loan(trace: Trace) -> set[Mention]:
    """Dates years ahead, in a text that has a contract for them to end: a renewed one, or that of a sure purchase."""
    day, marks = trace.resolver.day, (mark for sentence in trace.sentences for mark in sentence.marks)
    renews = any(event.frame == "renew" for event in trace.events)
    if day is None or not (renews or any(mark.entry.name == Deal.LOAN_OBLIGATION for mark in marks)):
        return set()
    return {m for m in trace.mentions if isinstance(m.value, str) and _months_to(m.value, day) > _NO_LOAN}


def _months_to(until: str, day: datetime.date) -> int:
    year, _, month = until.partition("-")
    return 12 * (int(year) - day.year) + int(month[:2] or _SEASON_ENDS) - day.month


def only_tells_when(trace: Trace) -> bool:
    """Whether a text has a time, and no more of a loan: the network hears "until" in "at the end of the season"."""
    times = [mention for mention in trace.mentions if isinstance(mention.value, str)]
    lending = trace.language.words.get("lending")
    if not times or not lending or any_like(lending).search(trace.text):
        return False
    if any(mark.entry.name in LOANS for sentence in trace.sentences for mark in sentence.marks):
        return False
    has_length = any(item.kind is ItemKind.LENGTH for sentence in trace.sentences for item in sentence.row.items)
    return not has_length and not any(_may_end_a_loan(time, trace) for time in times)


def _may_end_a_loan(time: Mention, trace: Trace) -> bool:
    """ "on loan in January" is when it begins. One for a season or a year lasts as long as that."""
    return _is_a_period(time, trace) or _is_called_an_end(time, trace)


def _is_a_period(time: Mention, trace: Trace) -> bool:
    """Whether it is all of a season or a year, and no part of one: "the summer of 2026", "early 2026"."""
    sentence = trace.sentences[time.sentence]
    if any(node.start == time.start and node.has("time", "season_next") for node in sentence.nodes):
        return True
    parts = (mark for mark in sentence.marks if mark.entry.category == "seasons" or mark.entry.name in PARTS)
    is_part = any(mark.start < time.start < mark.end + _LINK for mark in parts)
    return not is_part and _PERIOD.fullmatch(trace.text, time.start, time.end) is not None


def _is_called_an_end(time: Mention, trace: Trace) -> bool:
    """Whether "until" or "to" leads it, or words of ending stand near; so where a language lists none.

    Those in a phrase that tells when don't count: "at the end of the season".
    """
    sentence, words, text = trace.sentences[time.sentence], trace.language.words, trace.text
    start, end = max(time.start - _REACH, sentence.row.start), min(time.end + _REACH, sentence.row.end)
    if "ending" not in words or any_of(words["until_words"]).search(text, start, time.end):
        return True
    if text[start : time.start].endswith(tuple(f" {phrase} " for phrase in words.get("up_to", ()))):
        return True
    linked = (one for one in trace.among(time.start - _LINK, time.start) if one.end < time.start)
    if any(isinstance(one.value, str) and one.value != time.value for one in linked):
        return True  # "da luglio a dicembre"
    whens = [range(mark.start, mark.end) for mark in sentence.marks if mark.entry.category == "when"]
    return any(
        all(word.start() not in when for when in whens) for word in any_like(words["ending"]).finditer(text, start, end)
    )


def without_new_contracts(claims: Sequence[Claim]) -> list[Claim]:
    """The end of the contract that a buyer offers is not that of a running one too. A loan leaves that one running."""
    bought = (claim for claim in claims if claim.deal not in LOANS)
    new = {(claim.person, e.span.end) for claim in bought for e in claim.evidence if e.role is EvidenceRole.END}
    return [
        claim
        for claim in claims
        if claim.kind is not ClaimKind.CONTRACT
        or (claim.confidence or 0) >= _NOT_OFFERED
        or not any(e.role is EvidenceRole.UNTIL and (claim.person, e.span.end) in new for e in claim.evidence)
    ]


def each_expiry_once(told: Sequence[Told]) -> list[Told]:
    """The claims, where a person's stay and his running contract end alike with that date left to one of them."""
    contracts = {(c.being, claim.until): claim for c, claim in told if claim.kind is ClaimKind.CONTRACT}
    kept = list(told)
    for at, (candidate, stay) in enumerate(told):
        contract = contracts.get((candidate.being, stay.until)) if stay.kind is ClaimKind.STAY else None
        if contract is not None and (contract.confidence or 0) >= _RUNNING:
            kept[at] = candidate, _without_expiry(stay)
        elif contract is not None:
            del contracts[candidate.being, stay.until]
    return [
        (c, claim) for c, claim in kept if claim.kind is not ClaimKind.CONTRACT or (c.being, claim.until) in contracts
    ]


def loan_or_renewal(told: Sequence[Told], day: datetime.date | None) -> list[Told]:
    """The claims, where somebody renews and is lent out until the same date, with that date left to one of the two.

    A loan seldom lasts beyond a year, and a contract is renewed so as to outlast it.
    """
    if day is None:
        return list(told)
    stays = {(c.being, claim.until) for c, claim in told if claim.kind is ClaimKind.STAY}
    both = stays & {(c.being, claim.until) for c, claim in told if claim.deal in LOANS}

    def is_the_others(candidate: Candidate, claim: Claim) -> bool:
        if not claim.until or (candidate.being, claim.until) not in both:
            return False
        return claim.deal in LOANS if _months_to(claim.until, day) > _LONGEST_LOAN else claim.kind is ClaimKind.STAY

    return [(c, _without_expiry(claim) if is_the_others(c, claim) else claim) for c, claim in told]


def _without_expiry(claim: Claim) -> Claim:
    return replace(claim, until=None, evidence=tuple(e for e in claim.evidence if e.role is not EvidenceRole.UNTIL))
