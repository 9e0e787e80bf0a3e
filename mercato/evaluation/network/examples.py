"""Annotated texts as the learned step sees them: a document's candidates, and what the annotations say of each."""

from collections import Counter
from collections.abc import Iterable, Sequence

import numpy as np

from mercato.evaluation.corpus import rationales
from mercato.evaluation.matching import ClaimRow, same_club, same_outlet, same_person, same_year
from mercato.extraction.conditions.clauses import Clause
from mercato.extraction.learned.inputs.candidates import Candidate, Candidates
from mercato.extraction.learned.inputs.layout import STEP, Inputs, Ints
from mercato.extraction.learned.inputs.trace import Trace
from mercato.extraction.learned.layers import DEALS, STAGES
from mercato.extraction.phrases.nodes import Mark
from mercato.model import ClaimKind, Link, Money, Role

CLUBS = ("to", "from", "club")
"""The fields of an annotation that name a club."""
BAGS = ("feature.id", "trait.id")
"""The columns of an example that hold features."""
NOT_ASKED = -1
"""The answer where an annotation leaves a field free."""
_LEADS = 2  # tokens by which a step may begin before its rationale: "have | made an offer"


def example(candidates: Candidates, gold: Sequence[ClaimRow]) -> Inputs:
    """The inputs of a document, with further columns for the answers, named as in `Scores`; `gold` is `as_read`."""
    given = candidates.inputs()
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
    quoted = {"token.wording": _wording(candidates.trace, gold), "tie.heeded": _heeded(candidates.trace, claims, given)}
    return given | quoted | {name: np.array(column, np.int64) for name, column in answers.items()}


def _quoted(trace: Trace, claim: ClaimRow | None) -> list[int]:
    """The tokens of a claim's rationales."""
    places = rationales(claim, trace.text) if claim and claim.get("stage") else ()
    return [token for start, end in places for token, span in enumerate(trace.spans) if start <= span[0] < end]


def _wording(trace: Trace, gold: Sequence[ClaimRow]) -> Ints:
    """The stage that each token tells. That it tells none, the number after theirs, is known if all are quoted."""
    quoted = [(claim["stage"], _quoted(trace, claim)) for claim in gold if claim.get("stage")]
    answers = np.full(len(trace.tokens), len(STAGES) if all(tokens for _, tokens in quoted) else NOT_ASKED)
    for stage, tokens in quoted:
        answers[tokens] = STAGES.index(stage)
    return answers


def _heeded(trace: Trace, claims: Sequence[ClaimRow | None], given: Inputs) -> Ints:
    """Whether each tie stands in a sentence of its claim's rationales, and is no other step of that sentence."""
    token, sentence = given["cue.token"][given["tie.cue"]], given["token.sentence"]
    answers, is_step = np.full(len(token), NOT_ASKED), given["cue.sort"][given["tie.cue"]] == STEP
    for at, claim in enumerate(claims):
        if quoted := _quoted(trace, claim):
            its = given["tie.candidate"] == at
            leading = np.isin(token[its], np.subtract.outer(quoted, range(_LEADS + 1)))
            answers[its] = np.isin(sentence[token[its]], sentence[quoted]) & (leading | ~is_step[its])
    return answers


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
