"""Annotated texts as the learned step sees them: a document's candidates, and what the annotations say of each."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

import numpy as np

from mercato.evaluation.matching import ClaimRow, same_club, same_outlet, same_person, same_year
from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.learned.candidates import Candidate, Candidates
from mercato.extraction.learned.layers import DEALS, STAGES
from mercato.extraction.learned.layout import Inputs
from mercato.extraction.phrases.nodes import Mark
from mercato.model import ClaimKind, Link, Money, Role

CLUBS = ("to", "from", "club")
"""The fields of an annotation that name a club."""
BAGS = ("feature.id", "trait.id")
"""The columns of an example that hold features."""
NOT_ASKED = -1
"""The answer where an annotation leaves a field free."""


def example(candidates: Candidates, gold: Sequence[ClaimRow]) -> Inputs:
    """The inputs of a document, with further columns for the answers, named as in `Scores`."""
    given = candidates.inputs()
    gold = as_read(gold, candidates)
    his = {being: [claim for claim in gold if same_person(claim["person"], being.name)] for being in candidates.people}
    claims = [next((claim for claim in his[c.being] if _is_about(claim, c)), None) for c in candidates.all]
    mentions = (candidates.at.get(token) for token in given["cue.token"][given["tie.cue"]].tolist())
    terms = [_term(claims[at], m and m.value) for at, m in zip(given["tie.candidate"].tolist(), mentions, strict=True)]
    answers = {
        "candidate.claimed": [int(claim is not None) for claim in claims],
        "candidate.home": [_home(his[candidate.being], candidate) for candidate in candidates.all],
        "candidate.coach": [int(c["role"] == Role.COACH) if c and c.get("role") else NOT_ASKED for c in claims],
        "candidate.stages": [STAGES.index(c["stage"]) if c and c.get("stage") else NOT_ASKED for c in claims],
        "candidate.deals": [DEALS.index(c["deal"]) if c and "deal" in c else NOT_ASKED for c in claims],
        "tie.belongs": [belongs for belongs, _ in terms],
        "tie.besides": [besides for _, besides in terms],
    }
    return given | {name: np.array(column, np.int64) for name, column in answers.items()}


def feature_counts(examples: Iterable[Inputs]) -> Counter[int]:
    """How many of some examples have each feature."""
    return Counter(id_ for given in examples for name in BAGS for id_ in set(given[name].tolist()))


def as_read(gold: Sequence[ClaimRow], candidates: Candidates) -> list[ClaimRow]:
    """Annotations with the names that the reader has for their clubs: "Zenit" is "Zenit St Petersburg"."""
    return [{**claim, **{f: _club_as_read(claim[f], candidates) for f in CLUBS if claim.get(f)}} for claim in gold]


def _club_as_read(club: str, candidates: Candidates) -> str:
    if any(same_club(club, read.name) for read in candidates.clubs.values()):
        return club
    known = candidates.trace.resolver.register.index.lookup(club)
    return next((candidates.clubs[entry.id].name for entry in known if entry.id in candidates.clubs), club)


def _is_about(claim: ClaimRow, candidate: Candidate) -> bool:
    return claim["kind"] == candidate.kind and (not candidate.club or same_club(claim.get("to"), candidate.club.name))


def _home(claims: Sequence[ClaimRow], candidate: Candidate) -> int:
    """Whether the club of a candidate is the one that the claims have the person at."""
    fields = [(claim, "from" if claim["kind"] in (ClaimKind.MOVE, ClaimKind.EXIT) else "club") for claim in claims]
    homes = [claim[field] for claim, field in fields if field in claim]
    if candidate.club is None or not homes:
        return NOT_ASKED
    return int(any(same_club(home, candidate.club.name) for home in homes))


def _term(claim: ClaimRow | None, value: object) -> tuple[int, int]:
    """Whether a term, a condition or a source is the claim's; whether a sum tells its add-ons, a source its origin."""
    if claim is None:
        return NOT_ASKED, NOT_ASKED
    if isinstance(value, Money) and "fee" in claim:
        fee = claim["fee"]
        if not fee or fee["currency"] != value.currency:
            return 0, NOT_ASKED
        further = (fee["high"] - fee["low"], fee["high"]) if fee["high"] > fee["low"] else ()
        return int(abs(fee["low"] - value.low) < 1), int(any(abs(sum_ - value.low) < 1 for sum_ in further))
    if isinstance(value, Mark) and "deal" in claim:
        return int((claim["deal"] or "").startswith(value.entry.name)), NOT_ASKED
    if isinstance(value, str) and "until" in claim:
        return int(bool(claim["until"]) and same_year(claim["until"], value)), NOT_ASKED
    if isinstance(value, Clause) and "condition" in claim:
        return int(bool(claim["condition"])), NOT_ASKED
    if isinstance(value, Link) and "sources" in claim:
        names = (value.name, value.span.text) if value.span else (value.name,)
        cited = [any(same_outlet(source, name) for name in names) for source in claim["sources"]]
        return int(any(cited)), int(cited[0]) if any(cited) else NOT_ASKED
    return NOT_ASKED, NOT_ASKED
