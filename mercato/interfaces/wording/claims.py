"""A claim in words: the one line, the fields with the words they rest on, and the marks in its text."""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from mercato.model import (
    PURCHASES,
    BlockKind,
    Certainty,
    Claim,
    ClaimKind,
    Condition,
    Deal,
    Document,
    EvidenceRole,
    LinkKind,
    Money,
    MoneyKind,
    Spell,
    Stage,
    Timing,
    Wage,
    claim_to_schema,
)
from mercato.model.amendments import HAND

if TYPE_CHECKING:
    from mercato.ledger import StoredClaim

SHORT_ID = 8
"""Letters of an id that are shown; `mercato explain` takes as many as make it unique."""
AS_SAID = "as said"
"""Stands where the text's own words are all there is: they are beside it."""
LOAN_RETURN = "return from loan"


class Field(NamedTuple):
    """One field of a claim: its name, its value in English, and the words of the text it rests on, as they stand."""

    name: str
    value: str
    words: tuple[str, ...]


class Mark(NamedTuple):
    """Characters `start` to `end` of a text, and what they stand for ("person", "to", "fee")."""

    start: int
    end: int
    label: str = ""


def document_head(document: Document) -> str:
    """A document on one line: its title (or headline, or key), outlet, author, date and language, as far as known."""
    headlines = (document.text[b.start : b.end] for b in document.blocks if b.kind is BlockKind.HEADLINE)
    name = document.title or next(headlines, document.key)
    parts = (name, document.outlet, document.author, str(document.published or "no date"), document.language)
    return " · ".join(part for part in parts if part)


def clubs(claim: Claim) -> str:
    """The clubs of a claim: "Juventus → AC Milan", or the one club."""
    if claim.club:
        return claim.club.name
    if claim.to:
        return f"{claim.from_.name if claim.from_ else ''} → {claim.to.name}".strip()
    return f"{claim.from_.name} →" if claim.from_ else ""


def form(claim: Claim) -> str:
    """The form of the deal, or that it is a return from loan; empty where the text tells neither."""
    return LOAN_RETURN if claim.loan_return else claim.deal.value if claim.deal else ""


def cited(claim: Claim) -> str:
    """Whom the text credits, origin first: "Corriere dello Sport, via JuventusNews24"; not who is quoted."""
    return ", via ".join(link.name for link in claim.attribution.chain if link.kind is not LinkKind.VOICE)


def voices(claim: Claim) -> str:
    """Who is quoted in person."""
    return ", ".join(claim.attribution.voices)


def headline(claim: Claim) -> str:
    """The claim on one line, its short id first."""
    parts = [
        f"{claim.id[:SHORT_ID]}  {claim.kind.value}",
        claim.person.name,
        clubs(claim),
        claim.post.value if claim.post else "",
        claim.stage.value if claim.stage else "",
        form(claim),
        money(claim.fee) if claim.fee else "",
        f"until {claim.until}" if claim.until else "",
        _spell(claim.spell) if claim.spell and claim.kind is ClaimKind.SPELL else "",
        hedge(claim),
        f"condition: {claim.condition.text}" if claim.condition else "",
        f"quoted: {voices(claim)}" if voices(claim) else "",
        f"source: {cited(claim)}" if cited(claim) else "",
    ]
    return " · ".join(part for part in parts if part)


def hedge(claim: Claim) -> str:
    """Its certainty, where that is less than a report and the stage does not say so."""
    is_plain = claim.certainty in (Certainty.FACT, Certainty.REPORTED) or claim.stage is Stage.DENIED
    return "" if is_plain else claim.certainty.value


def money(amount: Money) -> str:
    """An amount in its currency: "EUR 4,000,000 to 5,500,000"."""
    low, high = (f"{end:,.0f}" for end in (amount.low, amount.high))
    return f"{amount.currency} {low}" if low == high else f"{amount.currency} {low} to {high}"


def fields(claim: Claim) -> list[Field]:
    """Every field that is set, in order, with the words it rests on; a field without words has none to show.

    Values are in English whatever the text is in, the words in the language of the text.
    """
    words: dict[EvidenceRole, list[str]] = {}
    for item in claim.evidence:
        words.setdefault(item.role, []).append(item.span.text)
    return [
        Field(name, value, tuple(dict.fromkeys(text for role in roles for text in words.get(role, ()))))
        for name, value, roles in _values(claim)
        if value
    ]


def in_english(claim: Claim) -> list[dict[str, Any]]:
    """The fields for other programs: `field`, its `value` in English, and the `words` of the text it rests on."""
    return [{"field": name, "value": value, "words": list(words)} for name, value, words in fields(claim)]


def as_record(stored: StoredClaim) -> dict[str, Any]:
    """A stored claim in the schema's fields, with its document and the moments it was seen and written down.

    `in_english` has every field again as it is to be read: its value in English beside the words of the text.
    """
    source = stored.source
    return {
        "id": stored.claim.id,
        **claim_to_schema(stored.claim),
        "in_english": in_english(stored.claim),
        "document": {
            "id": source.id,
            "key": source.key,
            "version": source.version,
            "address": source.address,
            "outlet": source.outlet,
            "title": source.title,
            "author": source.author,
            "published": str(source.published) if source.published else None,
            "language": source.language,
            "seen_at": source.seen_at.isoformat(),
        },
        "seen_at": stored.seen_at.isoformat(),
        "recorded_at": stored.recorded_at.isoformat(),
    }


def marks(claims: Iterable[Claim], document: Document) -> list[Mark]:
    """Where the claims' words stand in the text."""
    return [
        Mark(item.span.start, item.span.end, item.role.value)
        for claim in claims
        if claim.document_id == document.id
        for item in claim.evidence
    ]


def _values(claim: Claim) -> Iterator[tuple[str, str, tuple[EvidenceRole, ...]]]:
    """Name, value and the roles of evidence that speak for it."""
    role, terms = EvidenceRole, claim.terms
    yield "kind", claim.kind.value, (role.TRIGGER,)
    yield "person", _with_id(claim.person.name, claim.person.id), (role.PERSON,)
    yield "role", claim.role.value, ()
    yield "post", claim.post.value if claim.post else "", (role.POST,)
    for name, club, spoken in (
        ("from", claim.from_, role.FROM),
        ("to", claim.to, role.TO),
        ("club", claim.club, role.CLUB),
    ):
        yield name, _with_id(club.name, club.id) if club else "", (spoken,)
    staged = any(item.role is role.STAGE for item in claim.evidence)
    yield "stage", claim.stage.value if claim.stage else "", (role.STAGE if staged else role.TRIGGER,)
    yield "deal", form(claim), (role.DEAL, role.LOAN_RETURN)
    yield "fee", _fee(claim.fee) if claim.fee else "", (role.FEE,)
    yield "until", claim.until or "", (role.UNTIL,)
    yield "certainty", claim.certainty.value, (role.HEDGE,)
    yield "quoted", voices(claim), (role.VOICE,)
    yield "source", cited(claim), (role.SOURCE,)
    yield "condition", event(claim.condition) or AS_SAID if claim.condition else "", (role.CONDITION,)
    # Where one run of words stands for money and there is a fee, it is the fee's, and no other amount's.
    taken = claim.fee is not None and sum(item.role is role.FEE for item in claim.evidence) == 1
    for amount in terms.amounts:
        if not _is_shown_by(claim.fee, amount):
            yield amount.kind.value.replace("_", " "), money(amount), () if taken else (role.FEE,)
    yield "cost", _cost(claim) if terms.cost else "", (role.COST,)
    yield "wage", pay(terms.wage) if terms.wage else "", (role.WAGE,)
    yield "length", f"{terms.length_years:g} years" if terms.length_years is not None else "", (role.LENGTH,)
    yield "new contract", f"until {terms.contract_until}" if terms.contract_until else "", (role.END,)
    yield "sell-on", f"{terms.sell_on_percent:g} %" if terms.sell_on_percent is not None else "", (role.SELL_ON,)
    yield "when", _when(claim.when) if claim.when else "", (role.WHEN,)
    yield "spell", _spell(claim.spell) if claim.spell else "", (role.START, role.END, role.LENGTH)
    yield "confidence", f"{claim.confidence:.2f}" if claim.confidence is not None else "", ()
    yield "read", f"by hand (amendment {claim.reader.version})" if claim.reader.name == HAND else "", ()


def event(condition: Condition) -> str:
    """What a condition hangs on, in English: "Mike Maignan leaves AC Milan". Empty where only its words are known."""
    if condition.person is None:
        return ""
    name, to = condition.person.name, condition.to.name if condition.to else ""
    left = condition.from_.name if condition.from_ else ""
    club = condition.club.name if condition.club else left or to
    joins, leaves, stays = (f"does not {v}" if condition.negated else f"{v}s" for v in ("join", "leave", "stay"))
    match condition.kind:
        case ClaimKind.MOVE:
            return f"{name} {joins} {to}{f' from {left}' if left else ''}" if to else ""
        case ClaimKind.EXIT:
            return f"{name} {leaves} {club}".strip()
        case ClaimKind.STAY | ClaimKind.CONTRACT:
            return f"{name} {stays}{f' with {club}' if club else ''}"
        case _:
            return ""


def _fee(amount: Money) -> str:
    """An amount, and what it is where it is no plain fee."""
    if amount.kind in PURCHASES:
        return f"{money(amount)} to buy"
    return money(amount) if amount.kind is MoneyKind.FEE else f"{money(amount)} ({amount.kind.value.replace('_', ' ')})"


def _is_shown_by(fee: Money | None, amount: Money) -> bool:
    """Whether an amount is the fee or one of its ends, which in a row of its own would pass for a second fee."""
    if fee is None or (fee.kind, fee.currency) != (amount.kind, amount.currency):
        return False
    return {amount.low, amount.high} <= {fee.low, fee.high}


def _cost(claim: Claim) -> str:
    """What words that name no amount come to."""
    if any(amount.kind is MoneyKind.MARGINAL for amount in claim.terms.amounts):
        return "a small sum"
    return "nothing" if claim.deal is Deal.FREE else "no amount named"


def _when(timing: Timing) -> str:
    return timing.window or timing.date or AS_SAID


def _with_id(name: str, id_: str | None) -> str:
    return f"{name} ({id_})" if id_ else name


def pay(wage: Wage) -> str:
    """A wage in its currency: "EUR 4,000,000 a season net"."""
    net = {None: "", True: " net", False: " gross"}[wage.net]
    period = f" a {wage.period}" if wage.period else ""
    return f"{money(Money(wage.low, wage.high, wage.currency))}{period}{net}"


def _spell(spell: Spell) -> str:
    parts = [
        f"{spell.start or '?'} to {spell.end or '?'}" if spell.start or spell.end else "",
        f"{spell.months} months" if spell.months is not None else "",
        "on loan" if spell.on_loan else "",
        f"from {spell.parent.name}" if spell.parent else "",
        "youth" if spell.youth else "",
    ]
    return ", ".join(part for part in parts if part) or "dates not given"
