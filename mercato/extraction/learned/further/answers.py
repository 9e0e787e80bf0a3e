"""The model's answers become terms of claims, in the place of those that the rules had given them."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from mercato.extraction.learned.further.model import Answers
from mercato.extraction.learned.further.quantities import FurtherTerm, Quantity
from mercato.extraction.learned.further.questions import WITH_TERMS, Question
from mercato.extraction.learned.inputs.trace import Trace
from mercato.model import Claim, Document, Evidence, EvidenceRole, Terms

_ROLES = {
    FurtherTerm.LENGTH: EvidenceRole.LENGTH,
    FurtherTerm.ENDS: EvidenceRole.END,
    FurtherTerm.WAGE: EvidenceRole.WAGE,
    FurtherTerm.SELL_ON: EvidenceRole.SELL_ON,
}


def with_terms(claims: Sequence[Claim], answers: Answers, document: Document, trace: Trace) -> list[Claim]:
    """The claims, the moves and stays among them with the terms that are theirs and the words for each."""

    def answered(at: int, claim: Claim, own: Mapping[EvidenceRole, Question]) -> Claim:
        terms = replace(claim.terms, wage=None, length_years=None, sell_on_percent=None, contract_until=None)
        evidence = [words for words in claim.evidence if words.role not in _ROLES.values()]
        for role, (figure, _, _, resting) in own.items():
            terms = _with(terms, figure, trace)
            # The rules quote the whole phrase: "a contract of four years".
            theirs = (words for words in resting.get(at, ()) if words.role is role)
            evidence.append(next(theirs, None) or Evidence(role, document.span(figure.start, figure.end)))
        return replace(claim, terms=terms, evidence=tuple(evidence))

    return [
        answered(at, claim, {role: answers[at, term] for term, role in _ROLES.items() if (at, term) in answers})
        if claim.kind in WITH_TERMS
        else claim
        for at, claim in enumerate(claims)
    ]


def _with(terms: Terms, figure: Quantity, trace: Trace) -> Terms:
    if figure.money is not None:
        wage = trace.extras.wage(figure.money, figure.pay, (figure.start, figure.end))
        return replace(terms, wage=wage, amounts=tuple(one for one in terms.amounts if one is not figure.money))
    if figure.may_be is FurtherTerm.ENDS:
        return replace(terms, contract_until=figure.date)
    if figure.may_be is FurtherTerm.LENGTH:
        return replace(terms, length_years=figure.number)
    return replace(terms, sell_on_percent=figure.number)
