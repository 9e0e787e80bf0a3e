"""One claim for each person, kind and club, where a model tells it twice: most often in two parts of a long text."""

from collections.abc import Iterable
from dataclasses import replace

from mercato.model import ENDS, Claim, EvidenceRole, Stage, Terms, rung

_FILLED = {
    "from_": EvidenceRole.FROM,
    "deal": EvidenceRole.DEAL,
    "fee": EvidenceRole.FEE,
    "until": EvidenceRole.UNTIL,
    "when": EvidenceRole.WHEN,
}
"""The fields that one telling takes from the other where it has none, with the role of their words."""
_OF_TERMS = {EvidenceRole.LENGTH, EvidenceRole.END, EvidenceRole.WAGE, EvidenceRole.SELL_ON}


def merged(claims: Iterable[Claim]) -> list[Claim]:
    """The claims in the order of their first telling."""
    found: dict[tuple[str, ...], Claim] = {}
    for claim in claims:
        earlier = found.get(key := _key(claim))
        if earlier is None:
            found[key] = claim
        else:
            found[key] = _filled(claim, earlier) if _goes_beyond(claim, earlier) else _filled(earlier, claim)
    return list(found.values())


def _key(claim: Claim) -> tuple[str, ...]:
    club = claim.goal
    person = claim.person.id or claim.person.name.casefold()
    return claim.kind, person, (club.id or club.name.casefold()) if club else ""


def _goes_beyond(later: Claim, earlier: Claim) -> bool:
    """Whether the later telling has the news. That mostly stands first, and what follows is how it came about."""
    if earlier.stage is Stage.INTEREST and later.stage in ENDS:
        return True
    return 0 <= rung(earlier.stage) < rung(later.stage)


def _filled(claim: Claim, other: Claim) -> Claim:
    """Sources and conditions are of one step, and are taken only from a telling of the same."""
    if other.stage in ENDS and claim.stage is not other.stage:
        other = replace(other, deal=None, fee=None, terms=Terms())  # those of an offer that has failed
    taken = {name: value for name in _FILLED if getattr(claim, name) is None and (value := getattr(other, name))}
    roles = {_FILLED[name] for name in taken}
    if claim.stage is other.stage and not claim.attribution.chain:
        taken |= {"attribution": other.attribution, "certainty": other.certainty}
        roles |= {EvidenceRole.SOURCE, EvidenceRole.VOICE}
    if claim.stage is other.stage and claim.condition is None:
        taken["condition"] = other.condition
        roles.add(EvidenceRole.CONDITION)
    if claim.terms == Terms() != other.terms:
        taken["terms"] = other.terms
        roles |= _OF_TERMS
    words = (one for one in other.evidence if one.role in roles and one not in claim.evidence)
    return replace(claim, **taken, evidence=(*claim.evidence, *words))
