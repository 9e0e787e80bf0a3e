"""Lists become claims. Their confidence is absent: the layout leaves no odds to weigh, and none were fitted."""

from dataclasses import replace
from datetime import timedelta
from typing import NamedTuple

from mercato.extraction.assembly import READER_VERSION
from mercato.extraction.drafts.draft import claim_id, held
from mercato.extraction.grammar.items import ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.list_words import UNMADE, Column, Label, Term
from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.names import ClubName, club_ref
from mercato.extraction.tabular.cells import Entry
from mercato.extraction.tabular.choice import Choice
from mercato.extraction.tabular.layout import Layout, Section
from mercato.extraction.tabular.names import ListNames
from mercato.extraction.terms.money_kinds import or_usual
from mercato.model import (
    LOANS,
    Certainty,
    Claim,
    ClaimKind,
    Deal,
    Document,
    Evidence,
    EvidenceRole,
    Role,
    Stage,
    Terms,
    Timing,
)
from mercato.register.seasons import REFERENCE

_DOUBTED: dict[Label | None, Label] = {
    Label.ARRIVALS: Label.TARGETS,
    Label.COMPLETED: Label.RUMOURS,
    Label.DEPARTURES: Label.MAY_LEAVE,
}
_STAGES: dict[Label | None, Stage] = {
    label: Stage.TALKS if label is Label.TALKS else Stage.INTEREST for label in UNMADE
}
_DEALS = {term: deal for term in Term for deal in Deal if term.value == deal.value}
_LOOKS_BACK = timedelta(days=75)  # later on, lists are of those who have signed for the next window
_LEAVING = (Label.DEPARTURES, Label.MAY_LEAVE)
_Sides = tuple[Offsets | None, Offsets | None]


class Listed(NamedTuple):
    """The claims of a document's lists, and the stretches of text that these take up."""

    claims: list[Claim]
    lines: list[Offsets]


def read_lists(document: Document, language: Language, names: ListNames) -> Listed:
    """Reads the lists of transfers in a document. What is not surely one is left to be read as sentences."""
    sections = Layout(document, language, names).sections()
    choice, found = Choice(sections, names), Listed([], [])
    for section in sections:
        if choice.is_without_news(section):
            found.lines.extend(section.lines)
        elif choice.is_of_transfers(section):
            label = _DOUBTED.get(section.label, section.label) if choice.is_doubted(section) else section.label
            claims = _Claims(document, names, replace(section, label=label)).all()
            found.claims.extend(claims)
            found.lines.extend(section.lines if claims or all(map(_is_no_news, section.entries)) else ())
    return Listed(list({claim.id: claim for claim in found.claims}.values()), found.lines)


class _Claims:
    """The claims of one list."""

    def __init__(self, document: Document, names: ListNames, section: Section) -> None:
        self._document, self._names, self._section = document, names, section
        self._calendar = names.register.calendar

    def all(self) -> list[Claim]:
        return [claim for entry in self._section.entries if (claim := self._claim(entry)) is not None]

    def _is_leaving(self, entry: Entry) -> bool:
        label = self._section.label
        return label in _LEAVING or (label is not Label.ARRIVALS and Term.GONE in entry.terms)

    def _sides(self, entry: Entry) -> _Sides:
        """The club that he leaves and the one that he joins. What the entry says of them goes before the label."""
        label, own = self._section.label, self._section.club
        left, joined = entry.sides.get(Column.FROM), entry.sides.get(Column.TO)
        other = self._names.best_club(entry.clubs)
        if label is Label.RENEWALS:
            return None, own
        if left and joined:
            return left, joined
        if self._is_leaving(entry):
            return own, joined or other or left
        if joined or label in (Label.ARRIVALS, Label.TARGETS) or not other:
            return left or other, joined or own
        return (left, other) if left else self._in_order(entry, other)

    def _in_order(self, entry: Entry, club: Offsets) -> _Sides:
        """Where no word tells a direction, the first of two clubs is left: "[Hull - Lens]", "[Unattached - Hull]"."""
        is_row = self._section.label is None
        second = self._names.best_club([name for name in entry.clubs if name != club])
        if second is not None and (is_row or self._names.is_known_club(*second)):
            return min(club, second), max(club, second)
        is_unattached = is_row and Term.FREE in entry.terms and entry.terms[Term.FREE] < club
        return (None, club) if is_unattached else (club, self._section.club)

    def _claim(self, entry: Entry) -> Claim | None:
        if _is_no_news(entry) or entry.person is None:
            return None
        section, (left, joined) = self._section, self._sides(entry)
        source, goal = (self._names.club(*side) if side else None for side in (left, joined))
        clubs = [club for club in (source, goal) if club]
        if not (source if self._is_leaving(entry) else goal) or len({club.key for club in clubs}) < len(clubs):
            return None
        is_club = self._document.text[slice(*entry.person)] in (club.name for club in clubs)
        if is_club or (any(club.is_national for club in clubs) and Term.COACH not in entry.terms):
            return None
        kind = ClaimKind.STAY if section.label is Label.RENEWALS else ClaimKind.MOVE if goal else ClaimKind.EXIT
        stage = _STAGES.get(section.label, Stage.DONE)
        person = self._names.person(*entry.person, clubs)
        words = {
            EvidenceRole.TRIGGER: section.words if section.label else (entry.start, entry.end),
            EvidenceRole.STAGE: (entry.person[0], entry.end),
            EvidenceRole.PERSON: entry.person,
            EvidenceRole.FROM: left,
            EvidenceRole.CLUB if kind is ClaimKind.STAY else EvidenceRole.TO: joined,
        }
        claim = Claim(
            id=claim_id(self._document, kind, person, club_ref(goal or source), READER_VERSION),
            document_id=self._document.id,
            kind=kind,
            person=person,
            role=Role.COACH if Term.COACH in entry.terms else Role.PLAYER,
            to=club_ref(goal) if kind is ClaimKind.MOVE else None,
            from_=club_ref(source),
            club=club_ref(goal) if kind is ClaimKind.STAY else None,
            stage=stage,
            certainty=held(Certainty.REPORTED, kind, stage, cited=False),
            evidence=tuple(self._evidence(role, span) for role, span in words.items() if span),
            reader=READER_VERSION,
        )
        if kind is not ClaimKind.STAY:
            claim = self._with_window(self._with_deal(claim, entry), clubs[-1])
        return self._with_end(claim, entry)

    def _with_window(self, claim: Claim, club: ClubName) -> Claim:
        """For some weeks after a deadline a list of moves made looks back, where a report would look ahead."""
        if claim.stage is not Stage.DONE or self._document.published is None or self._section.label is None:
            return claim
        day, country = self._document.published.day, club.club.country if club.club else REFERENCE
        last, coming = (self._calendar.current(one, country) for one in (day - _LOOKS_BACK, day))
        if last == coming or coming.is_open(day):
            return claim
        words = self._evidence(EvidenceRole.WHEN, self._section.words)
        when = Timing(words.span.text, last.name, span=words.span)
        return replace(claim, when=when, evidence=(*claim.evidence, words))

    def _with_deal(self, claim: Claim, entry: Entry) -> Claim:
        """The deal is the entry's, else the label's ("Loans out"); a fee alone makes a sale, be it undisclosed."""
        told = (entry.terms, self._section.terms)
        found = ((deal, terms[term]) for terms in told for term, deal in _DEALS.items() if term in terms)
        is_sold = Term.UNDISCLOSED in entry.terms and claim.kind is ClaimKind.MOVE
        deal, words = next(found, (Deal.PERMANENT, entry.terms[Term.UNDISCLOSED]) if is_sold else (None, None))
        figure = next((figure for figure in entry.figures if figure.money and not figure.word), None)
        evidence = [self._evidence(EvidenceRole.DEAL, words)] if words else []
        if figure is not None and figure.money is not None and deal is not Deal.FREE:
            fee = or_usual(figure.money, claim.kind, deal)
            roles = (EvidenceRole.FEE,) if deal else (EvidenceRole.FEE, EvidenceRole.DEAL)
            evidence += (self._evidence(role, (figure.start, figure.end)) for role in roles)
            claim, deal = replace(claim, fee=fee, terms=Terms(amounts=(fee,))), deal or Deal.PERMANENT
        return replace(claim, deal=deal, evidence=(*claim.evidence, *evidence))

    def _with_end(self, claim: Claim, entry: Entry) -> Claim:
        """A year to come is the end of the new contract or of the loan."""
        years = (one for one in entry.figures if one.kind is ItemKind.DATE and (one.date or "")[:4].isdigit())
        end = next((one for one in years if self._names.year and (one.date or "")[:4] > str(self._names.year)), None)
        if end is None or end.date is None or "/" in end.date or claim.kind is ClaimKind.EXIT:
            return claim
        claim = replace(claim, evidence=(*claim.evidence, self._evidence(EvidenceRole.UNTIL, (end.start, end.end))))
        if claim.kind is ClaimKind.STAY or claim.deal in LOANS:
            return replace(claim, until=end.date[:7])
        return replace(claim, terms=replace(claim.terms, contract_until=end.date[:7]))

    def _evidence(self, role: EvidenceRole, words: Offsets) -> Evidence:
        return Evidence(role, self._document.span(*words))


def _is_no_news(entry: Entry) -> bool:
    """Who comes back from a loan or up from the academy makes no transfer."""
    is_bought = Term.FREE in entry.terms or any(figure.money for figure in entry.figures)
    return Term.RETURNS in entry.terms and not is_bought
