"""A model's answer becomes claims: every value is held against the text, and dropped where its words are not there."""

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from mercato.extraction.asked.conditions import condition_in
from mercato.extraction.asked.figures import QuotedFigures
from mercato.extraction.asked.names import Names
from mercato.extraction.asked.schema import ASKED_CERTAINTIES, ASKED_KINDS, CLUBS_OF, UNNAMED, Term
from mercato.extraction.citations.speakers import NAMELESS, with_speaker
from mercato.extraction.conditions.binding import with_condition
from mercato.extraction.drafts.draft import claim_id, held
from mercato.extraction.learned.fields.fees import PURCHASE_OF
from mercato.extraction.learned.further.quantities import LONGEST_CONTRACT, WHOLE_SHARE
from mercato.extraction.learned.further.questions import WITH_TERMS
from mercato.extraction.terms.money_kinds import or_usual
from mercato.model import (
    LOANS,
    PURCHASES,
    Attribution,
    Certainty,
    Claim,
    ClaimKind,
    Deal,
    Evidence,
    EvidenceRole,
    MoneyKind,
    ReaderVersion,
    Role,
    Span,
    Stage,
    Terms,
    Timing,
)
from mercato.register.seasons import is_name, order

_STAGELESS = (ClaimKind.CONTRACT, ClaimKind.PRICE)
_WINDOWS_APART = 8  # from that of a text's day; a model may mistake the year of a contract's end for the window
_VAST = 1e15
_ROLES = {
    Term.LENGTH: EvidenceRole.LENGTH,
    Term.ENDS: EvidenceRole.END,
    Term.WAGE: EvidenceRole.WAGE,
    Term.ADD_ONS: EvidenceRole.FEE,
    Term.PURCHASE: EvidenceRole.FEE,
    Term.SELL_ON: EvidenceRole.SELL_ON,
}
_OPENING = re.compile(r'\{\s*"claims"')
_DRAFTS = 4


class BrokenAnswer(Exception):
    """The answer is not of the form asked for."""


class _Unfounded(Exception):
    """The words of the text don't bear out a value; the argument says of which field."""


def claims_in(text: str) -> list[Mapping[str, Any]]:
    """The rows of an answer; raises BrokenAnswer. A fence of code or some words around the JSON are borne with.

    Of several lists the last holds, as a model may draft one first; but an empty one behind it is an aside.
    """
    *drafts, last = [found.start() for found in _OPENING.finditer(text)][-_DRAFTS:] or [max(text.find("{"), 0)]
    rows = _rows_at(text, last)
    for start in reversed(drafts):
        with suppress(BrokenAnswer):
            rows = rows or _rows_at(text, start)
    return rows


def _rows_at(text: str, start: int) -> list[Mapping[str, Any]]:
    try:
        answer, _ = json.JSONDecoder().raw_decode(text, start)
    except (ValueError, RecursionError) as fault:
        raise BrokenAnswer(f"it is no JSON ({fault})") from fault
    told = answer.get("claims") if isinstance(answer, dict) else None
    if not isinstance(told, list):
        raise BrokenAnswer('it is no {"claims": [...]}')
    rows = _rows(told)
    if any(told) and not any(isinstance(row.get("person"), dict) for row in rows):
        raise BrokenAnswer("its values come without their words")
    stages = [row.get("stage") for row in rows if row.get("kind") not in _STAGELESS]
    if stages and all(map(_is_bare, stages)):
        raise BrokenAnswer("its stages come without their words")
    return rows


@dataclass(frozen=True, slots=True)
class AnswerReader:
    """Turns the rows of an answer about one part of a document into claims; counts in `dropped` what did not hold."""

    names: Names
    figures: QuotedFigures
    reader: ReaderVersion
    dropped: Counter[str]

    def read(self, rows: list[Mapping[str, Any]]) -> Iterator[Claim]:
        """The claims of the rows that hold, each with those of its values that do."""
        steps = (
            self._deal, self._fee, self._until, self._window, self._terms, self._condition,
            self._sources, self._unnamed, self._voice,
        )  # fmt: skip
        for row in rows:
            with self._or_dropped("claim by its "):
                claim = self._bare(row)
                for step in steps:
                    with self._or_dropped():
                        claim = step(claim, row)
                if claim.kind in _STAGELESS and not (claim.fee or claim.until):
                    raise _Unfounded("figure")
                yield claim

    @contextmanager
    def _or_dropped(self, what: str = "") -> Iterator[None]:
        try:
            yield
        except _Unfounded as field:
            self.dropped[f"{what}{field}"] += 1

    def _bare(self, row: Mapping[str, Any]) -> Claim:
        """Kind, stage and person, which a claim can't do without, and its clubs: a move needs the one it goes to."""
        kind, document = _member(ClaimKind, row.get("kind")), self.names.placer.document
        if kind not in ASKED_KINDS:
            raise _Unfounded("kind")
        stage = None if kind in _STAGELESS else self._value(row.get("stage"), "stage", None, _of(Stage))
        if stage is None and kind not in _STAGELESS:
            raise _Unfounded("stage")
        near = stage[1].start if stage else None
        person = self._named(row.get("person"), "person", near, self.names.person)
        if person is None:
            raise _Unfounded("person")
        found = {}
        for part in CLUBS_OF[kind]:
            with self._or_dropped():
                found[part] = self._named(row.get(part), part, near, self.names.club)
        if (left := found.get("from")) and (joined := found.get("to")) and left[0] == joined[0]:
            self.dropped["from"] += 1
            del found["from"]
        clubs = {part: club[0] for part, club in found.items() if club}
        goal = clubs.get(CLUBS_OF[kind][0])
        needs_none = kind is ClaimKind.PRICE or (kind is not ClaimKind.MOVE and not row.get(CLUBS_OF[kind][0]))
        if goal is None and not needs_none:
            raise _Unfounded("club")
        words = {"person": person, "trigger": stage, "stage": stage, **found}
        return Claim(
            id=claim_id(document, kind, person[0], goal, self.reader),
            document_id=document.id,
            kind=kind,
            person=person[0],
            role=_member(Role, row.get("role")) or Role.PLAYER,
            to=clubs.get("to"),
            from_=clubs.get("from"),
            club=clubs.get("club"),
            stage=stage[0] if stage else None,
            evidence=tuple(Evidence(EvidenceRole(role), one[1]) for role, one in words.items() if one),
            reader=self.reader,
        )

    def _deal(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        found = self._value(row.get("deal"), "deal", _near(claim), _of(Deal)) if claim.stage else None
        return _resting(replace(claim, deal=found[0]), EvidenceRole.DEAL, found[1]) if found else claim

    def _fee(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        """The lower end must stand in the words; add-ons or a total may be told further on."""
        told = row.get("fee")
        if _is_bare(told):
            raise _Unfounded("fee")
        if claim.kind is ClaimKind.CONTRACT or not isinstance(told, Mapping):
            return claim
        if not (low := _number(told.get("low")) or _number(told.get("high"))):  # "up to £60m" has no lower end
            return claim
        words = self.names.placer.place(told.get("words"), _near(claim))
        if words is None or not (fee := self.figures.price(low, str(told.get("currency") or "") or None, words)):
            raise _Unfounded("fee")
        claim = _resting(claim, EvidenceRole.FEE, words)
        if (high := _number(told.get("high"))) > low:
            if upper := self.figures.upper_end(fee, high, words):
                fee, claim = replace(fee, high=high), _resting(claim, EvidenceRole.FEE, upper)
            else:
                self.dropped["upper end of a fee"] += 1
        return replace(claim, fee=or_usual(fee, claim.kind, claim.deal))

    def _until(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        """The end of a contract with a new club is a further term, and no `until`."""
        if claim.kind not in (ClaimKind.CONTRACT, ClaimKind.STAY) and claim.deal not in LOANS:
            return claim
        found = self._value(row.get("until"), "until", _near(claim), self.figures.date)
        return _resting(replace(claim, until=found[0]), EvidenceRole.UNTIL, found[1]) if found else claim

    def _window(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        day = self.names.trace.resolver.day
        if claim.stage is None or day is None:
            return claim

        def window(name: str, _: Span) -> str | None:
            return name if is_name(name) and abs(order(name) - 2 * day.year) <= _WINDOWS_APART else None

        found = self._value(row.get("window"), "window", _near(claim), window)
        if found is None:
            return claim
        name, words = found
        return _resting(replace(claim, when=Timing(words.text, name, span=words)), EvidenceRole.WHEN, words)

    def _terms(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        for told in _rows(row.get("terms")) if claim.kind in WITH_TERMS else ():
            term, words = _member(Term, told.get("term")), self.names.placer.place(told.get("words"), _near(claim))
            terms = term and words and self._with_term(claim, term, _number(told.get("value")), words)
            if terms and words:
                claim = _resting(replace(claim, terms=terms), _ROLES[term], words)
            else:
                self.dropped[str(term or "term")] += 1
        return _with_loans_fee(claim)

    def _with_term(self, claim: Claim, term: Term, value: float, words: Span) -> Terms | None:
        terms, figures = claim.terms, self.figures
        match term:
            case Term.LENGTH if value <= LONGEST_CONTRACT and (years := figures.number(value, words)):
                return replace(terms, length_years=years)
            case Term.SELL_ON if value < WHOLE_SHARE and (share := figures.number(value, words)):
                return replace(terms, sell_on_percent=share)
            case Term.ENDS if date := figures.date(f"{value:.0f}", words):
                return replace(terms, contract_until=date) if claim.kind is ClaimKind.MOVE else terms
            case Term.WAGE if wage := figures.wage(value, words):
                return replace(terms, wage=wage)
            case Term.ADD_ONS | Term.PURCHASE if money := figures.sum(value, None, words):
                kind = MoneyKind.ADD_ONS if term is Term.ADD_ONS else PURCHASE_OF.get(claim.deal, MoneyKind.OPTION)
                others = (one for one in terms.amounts if (one.kind, one.low) != (kind, money.low))
                return replace(terms, amounts=(*others, replace(money, kind=kind)))
        return None

    def _condition(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        told = row.get("condition")
        if not isinstance(told, Mapping) or not told.get("words"):
            return claim
        words = self.names.placer.place(told["words"], _near(claim))
        if words is None:
            raise _Unfounded("condition")
        name = " ".join(str(told.get("person") or "").split())
        person = self.names.person(name, words) if name else None
        return with_condition(claim, condition_in(words, str(told.get("event")), person, self.names.trace))

    def _sources(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        """The chain as the rules would write it, a journalist and his outlet as one link; and so how it is held."""
        found = []
        sources = row.get("sources")
        for told in sources if isinstance(sources, list) else ():
            with self._or_dropped():
                if isinstance(told, str) and not told[:1].isupper():  # "reports in Italy"
                    raise _Unfounded("source")
                found.append(self._named(told, "source", _near(claim), self.names.source))
        chain = tuple(self.names.trace.attribution.chains.of([one[0] for one in found if one]))
        for words in filter(None, (link.span for link in chain)):
            claim = _resting(claim, EvidenceRole.SOURCE, words)
        worded = next((one for one in ASKED_CERTAINTIES if one == row.get("certainty")), Certainty.REPORTED)
        certainty = held(worded, claim.kind, claim.stage, cited=bool(chain))
        return replace(claim, attribution=Attribution(chain), certainty=certainty)

    def _unnamed(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        if claim.attribution.sources:
            return claim
        found = self._value(row.get("unnamed"), "unnamed", _near(claim), lambda value, _: UNNAMED.get(value))
        return with_speaker(claim, found and replace(NAMELESS[found[0]], span=found[1]))

    def _voice(self, claim: Claim, row: Mapping[str, Any]) -> Claim:
        found = self._named(row.get("voice"), "voice", _near(claim), partial(self.names.voice, claim))
        return with_speaker(claim, found and found[0])

    def _value[T](
        self, told: object, what: str, near: int | None, settle: Callable[[str, Span], T | None]
    ) -> tuple[T, Span] | None:
        """What a value stands for, with its words; None where none is given."""
        if _is_bare(told):
            raise _Unfounded(what)
        if not isinstance(told, Mapping) or told.get("value") in (None, ""):
            return None
        words = self.names.placer.place(told.get("words"), near)
        if words is None or (settled := settle(str(told["value"]), words)) is None:
            raise _Unfounded(what)
        return settled, words

    def _named[T](
        self, told: object, what: str, near: int | None, settle: Callable[[str, Span], T | None]
    ) -> tuple[T, Span] | None:
        """Who a name stands for, with its words; None where none is given. A bare name is its own words."""
        told = {"name": told, "words": told} if isinstance(told, str) else told
        if not isinstance(told, Mapping) or not (name := " ".join(str(told.get("name") or "").split())):
            return None
        words = self.names.placer.place(told.get("words"), near) or self.names.place(name)
        if words is None or (settled := settle(name, words)) is None:
            raise _Unfounded(what)
        return settled, words


def _with_loans_fee(claim: Claim) -> Claim:
    """Beside the price of a purchase the fee is the loan's; alone it is that price, unless the text says otherwise."""
    fee, purchase = claim.fee, PURCHASE_OF.get(claim.deal)
    if fee is None or purchase is None:
        return claim
    if any(one.kind in PURCHASES and one.low > fee.high for one in claim.terms.amounts):
        return replace(claim, fee=replace(fee, kind=MoneyKind.LOAN_FEE))
    return claim if fee.kind is MoneyKind.LOAN_FEE else replace(claim, fee=replace(fee, kind=purchase))


def _near(claim: Claim) -> int | None:
    """Where its stage is told: of words that stand several times, the nearest are meant."""
    return next((one.span.start for one in claim.evidence if one.role is EvidenceRole.STAGE), None)


def _resting(claim: Claim, role: EvidenceRole, words: Span) -> Claim:
    """The claim with these words among its evidence."""
    evidence = Evidence(role, words)
    return claim if evidence in claim.evidence else replace(claim, evidence=(*claim.evidence, evidence))


def _rows(told: object) -> list[Mapping[str, Any]]:
    return [row for row in told if isinstance(row, Mapping)] if isinstance(told, list) else []


def _is_bare(told: object) -> bool:
    """Whether a value comes without its words, as from a server that does not hold its model to the schema."""
    return bool(told) and isinstance(told, str | int | float)


def _number(told: object) -> float:
    """Zero for what is no number of ours: JSON has integers beyond any float."""
    if isinstance(told, str):
        with suppress(ValueError):
            told = float(told)
    return float(told) if isinstance(told, int | float) and 0 < told < _VAST else 0.0


def _of[T](vocabulary: Callable[[str], T]) -> Callable[[str, Span], T | None]:
    return lambda value, _: _member(vocabulary, value)


def _member(vocabulary: Any, value: object) -> Any:
    try:
        return vocabulary(value)
    except ValueError:
        return None
