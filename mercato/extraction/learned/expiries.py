"""Which contract a date ends: the one that is running, or one that is offered or signed. The network gives both."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from mercato.extraction.learned.candidates import Candidate
from mercato.extraction.learned.trace import Mention, Trace
from mercato.extraction.learned.wordings import Wording
from mercato.extraction.phrases.nodes import CLAUSE_MARKS
from mercato.model import Claim, ClaimKind, EvidenceRole

Told = tuple[Candidate, Claim]
_REACH = 50  # characters from the words for a contract to its end
_RUNNING = 0.6  # a contract that is less sure is mostly the new one; chosen on the texts that were learned from


def expiries_of_others(trace: Trace, wordings: Sequence[Wording]) -> dict[ClaimKind, set[Mention]]:
    """The dates that a kind of claim can't have, by the words before them or around them.

    No renewal or loan ends when the "previous contract" did, and no contract is running that is "on offer".
    Nor does a loan or a contract end in the month "since" which it runs.
    """
    ends: dict[str, set[Mention]] = {"old_ends": set(), "offered_ends": set(), "starts": set(), "bound_since": set()}
    for words in (wording for wording in wordings if wording.name in ends):
        dates = (m for m in trace.mentions if m.sentence == words.sentence and isinstance(m.value, str))
        date = next((m for m in dates if words.start <= m.start <= words.end + _REACH), None)
        if date is not None and CLAUSE_MARKS.isdisjoint(trace.text[words.end : date.start]):
            ends[words.name].add(date)
    old, offered, starts, signed = ends.values()
    return {ClaimKind.STAY: old, ClaimKind.CONTRACT: offered | signed, ClaimKind.MOVE: old | offered | starts}


def each_expiry_once(told: Sequence[Told]) -> list[Told]:
    """The claims, where a person's stay and his running contract end alike with that date left to one of them."""
    contracts = {(c.being, claim.until): claim for c, claim in told if claim.kind is ClaimKind.CONTRACT}
    kept = list(told)
    for at, (candidate, stay) in enumerate(told):
        contract = contracts.get((candidate.being, stay.until)) if stay.kind is ClaimKind.STAY else None
        if contract is not None and (contract.confidence or 0) >= _RUNNING:
            evidence = tuple(words for words in stay.evidence if words.role is not EvidenceRole.UNTIL)
            kept[at] = candidate, replace(stay, until=None, evidence=evidence)
        elif contract is not None:
            del contracts[candidate.being, stay.until]
    return [
        (c, claim) for c, claim in kept if claim.kind is not ClaimKind.CONTRACT or (c.being, claim.until) in contracts
    ]
