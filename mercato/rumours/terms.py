"""The terms of a rumour's deal, from its form to its conditions, as far as an agreement has not left them behind."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from itertools import takewhile
from typing import Any

from mercato.model import AT_HAND, LOANS, SETTLED, Claim, Deal, Stage
from mercato.model.reports import Report, ReportRole
from mercato.model.rumours import ConditionLink, SaidFee, SaidTerms, TimelinePoint
from mercato.rumours.conflicts import Origins
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names

_BARGAINING = timedelta(days=30)
"""What was said longer than this before a deal came close was said of another attempt."""


def without_other_deals(entries: Sequence[Entry], timeline: Sequence[TimelinePoint]) -> Sequence[Entry]:
    """The entries but for talk of a purchase after a loan is agreed, or of a loan after a purchase is."""
    if not timeline or timeline[-1].stage not in SETTLED:
        return entries
    at_hand = [entry for entry in entries if entry.claim.stage in AT_HAND]
    forms = [entry.claim.deal in LOANS for entry in at_hand if entry.claim.deal]
    since = (entry for entry in entries if forms and entry.order > at_hand[-1].order and entry.claim.deal)
    others = {entry.number for entry in since if (entry.claim.deal in LOANS) != forms[-1]}
    return [entry for entry in entries if entry.number not in others]


def of_this_attempt(entries: Sequence[Entry], timeline: Sequence[TimelinePoint]) -> Sequence[Entry]:
    """The entries whose terms hold: the swap that was talked of in spring is not the form of August's signing."""
    if not timeline or timeline[-1].stage not in SETTLED:
        return entries
    *_, close = takewhile(lambda point: point.stage in AT_HAND, reversed(timeline))
    return [entry for entry in entries if close.at.latest - entry.when.latest <= _BARGAINING]


def deals_of(entries: Sequence[Entry]) -> tuple[Deal, ...]:
    """The forms of the deal, the latest said first. A bare loan after one with a purchase is that one, told briefly.

    But an obligation makes a sale of a loan: one that was only bargained over gives way to the form that is signed.
    """
    claims = [entry.claim for entry in entries]
    forms: list[Deal] = []
    loan_stands = False
    for claim in claims:
        if claim.deal and not (claim.deal is Deal.LOAN and loan_stands):
            forms.append(claim.deal)
            loan_stands = claim.deal in LOANS
        if claim.stage in (Stage.REJECTED, Stage.WITHDRAWN):
            loan_stands = False
    at_hand = [claim for claim in claims if claim.stage in AT_HAND]
    if forms[-1:] == [Deal.LOAN_OBLIGATION] and all(claim.deal is not Deal.LOAN_OBLIGATION for claim in at_hand):
        forms += reversed(deals_of([entry for entry in entries if entry.claim.stage is Stage.DONE]))
    return tuple(dict.fromkeys(reversed(forms)))


def is_told_as_return(entries: Sequence[Entry]) -> bool:
    """Whether a text has a move as a return from loan, and none as a purchase. A plain loan may be the old one."""
    claims = [entry.claim for entry in entries]
    is_bought = any(claim.fee or claim.deal not in (None, Deal.LOAN) or claim.stage is Stage.BID for claim in claims)
    return not is_bought and any(claim.loan_return for claim in claims)


def purchase_price(entries: Sequence[Entry], reports: Iterable[Report]) -> SaidFee | None:
    """For how much a loan may or must become a sale, as last said; not what was said before it became a plain one."""
    if (forms := deals_of(entries))[1:] and forms[0] is Deal.LOAN:
        entries = list(takewhile(lambda entry: entry.claim.deal in (None, Deal.LOAN), reversed(entries)))[::-1]
    said = (
        SaidFee(sum_.low, sum_.high, sum_.currency, sum_.kind, origin, claim.id, day)
        for claim, origin, day in _latest_first(entries, reports)
        if (sum_ := claim.purchase)
    )
    return next(said, None)


def terms_of(entries: Sequence[Entry], reports: Iterable[Report]) -> tuple[SaidTerms, ...]:
    """The new contract's length and wage, the sell-on share and a loan's end, each as last said: offers rise."""
    found, untold = [], ["length_years", "wage", "sell_on_percent"]
    if next(iter(deals_of(entries)), None) in LOANS and not is_told_as_return(entries):
        untold.append("loan_until")
    for claim, origin, day in _latest_first(entries, reports):
        if own := {name: value for name in untold if (value := _term(claim, name)) is not None}:
            found.append(SaidTerms(origin, claim.id, day, **own))
            untold = [name for name in untold if name not in own]
    return tuple(found)


def _term(claim: Claim, name: str) -> Any:
    if name == "loan_until":
        return claim.until if claim.deal in LOANS else None
    return getattr(claim.terms, name)


def _latest_first(entries: Sequence[Entry], reports: Iterable[Report]) -> Iterator[tuple[Claim, str, date]]:
    """The claims of the reports that are no copy or denial, each with its origin and day."""
    telling = {r.document_id: r for r in reports if r.echo_of is None and r.role is not ReportRole.DENIAL}
    for entry in reversed(entries):
        if report := telling.get(entry.source.id):
            yield entry.claim, report.path[0], report.when.latest.date()


def conditions_of(entries: Iterable[Entry], origins: Origins, names: Names) -> tuple[ConditionLink, ...]:
    """What the deal is said to hang on, each time that it is said."""
    found = []
    for entry in entries:
        said = entry.claim.condition
        if said is None:
            continue
        club = said.from_ or said.club
        person = said.person
        found.append(
            ConditionLink(
                text=said.text,
                claim=entry.claim.id,
                origin=origins[entry.source.id].name,
                kind=said.kind,
                person=person.id if person else None,
                person_name=names.person_name(person.id or "", person.name) if person else None,
                club=names.club_key(club) if club else None,
                club_name=names.club_name(names.club_key(club), club.name) if club else None,
                to=names.club_key(said.to) if said.to else None,
                to_name=names.club_name(names.club_key(said.to), said.to.name) if said.to else None,
                negated=said.negated,
            )
        )
    return tuple(found)
