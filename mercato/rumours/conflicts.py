"""Facts that can't all be true: each value with its sources, the one that is taken, and by which rule."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from itertools import takewhile
from typing import NamedTuple

from mercato.model import ENDS, LOANS, SETTLED, Claim, ClaimKind, Money, MoneyKind, Stage, rung
from mercato.model.reports import OriginNode, Report, ReportRole
from mercato.model.rumours import Conflict, ConflictValue, Rumour, SaidFee, TimelinePoint
from mercato.rumours.entries import Entry
from mercato.rumours.names import Names
from mercato.rumours.paths import RETOLD_WITHIN
from mercato.rumours.rates import current_fees, is_conversion, middle_one, yearly_rates

SAME_FEE = 0.15
"""Fees no further apart than this share of the larger one are one fee, rounded differently."""
CONTRACT = "contract until"
"""What a conflict on the end of a contract is called."""

_MANY = 4  # origins
_BIDS = (Stage.BID, Stage.REJECTED)
_PAID = (MoneyKind.FEE, MoneyKind.LOAN_FEE)
_PRICES = (MoneyKind.ASKING_PRICE, MoneyKind.VALUATION, MoneyKind.RELEASE_CLAUSE)


class Origin(NamedTuple):
    """On whose word a document speaks, whether it is an `echo` of another, and who has published it."""

    key: str
    name: str
    echo: bool
    outlet: str
    outlet_name: str


Origins = Mapping[str, Origin]
"""By the ids of documents."""


@dataclass(frozen=True, slots=True)
class Said:
    """A value as one report gives it."""

    value: str
    origin: str
    origin_name: str
    document_id: str
    claim: str
    at: datetime
    echo: bool
    outlet: str
    outlet_name: str
    renewal: bool = False


def contract_values(entries: Iterable[Entry], origins: Origins) -> list[Said]:
    """Until when the person is said to be under contract.

    What was said before a renewal was signed was true then, and the contract with his new club is another one.
    """
    held = _without_failed_renewals([e for e in entries if e.source.id in origins])
    renewed = {e.source.id for e in held if _is_renewal(e.claim)}
    buyers = {e.club for e in held if e.claim.kind is ClaimKind.MOVE and e.claim.from_ and e.claim.stage in SETTLED}
    found: list[Said] = []
    for entry in held:
        claim = entry.claim
        if not claim.until or not (claim.kind is ClaimKind.CONTRACT or _is_renewal(claim)) or entry.club in buyers:
            continue
        if _is_renewal(claim) and claim.stage is Stage.DONE:
            found = [said for said in found if said.value[:4] >= claim.until[:4]]
        found.append(_said(entry, claim.until, origins, renewal=entry.source.id in renewed))
    renewals = [e for e in held if _is_renewal(e.claim) and e.club not in buyers]
    signed = next((e for e in renewals if e.claim.stage is Stage.DONE and e.runs_to and not e.claim.until), None)
    return _after(signed, found, {e.claim.until for e in renewals}, origins) if signed else found


def _without_failed_renewals(entries: Sequence[Entry]) -> list[Entry]:
    """A new contract that was agreed, and then refused, given up or denied, has moved no end."""
    stays = [entry for entry in entries if entry.claim.kind is ClaimKind.STAY]
    ended = {entry.club: entry.when.latest for entry in stays if entry.claim.stage in ENDS}
    agreed = (entry for entry in stays if entry.claim.stage is Stage.AGREED and entry.club in ended)
    failed = {entry.number for entry in agreed if entry.when.latest < ended[entry.club]}
    return [entry for entry in entries if entry.number not in failed]


def _after(signed: Entry, said: Iterable[Said], new_ends: set[str | None], origins: Origins) -> list[Said]:
    """What is left after a renewal that is told by its length. An end that is named is better than a reckoned one."""
    left = [s for s in said if s.value[:4] >= signed.runs_to or s.at > signed.when.latest or s.value in new_ends]
    # "Four years" in January may be three and a half.
    is_named = any(s.value[:4] >= str(int(signed.runs_to) - 1) for s in left)
    return left if is_named else [*left, _said(signed, signed.runs_to, origins, renewal=True)]


def borrowed_contract(entries: Iterable[Entry], before: Iterable[Rumour], origins: Origins) -> ConflictValue | None:
    """The end that a window's texts have told ahead of it, unless he has signed or left since by a rumour `before`."""
    signed = [rumour.turned_at for rumour in before if rumour.is_reported_done and not rumour.is_loan]
    standing = (e for e in entries if not e.is_borrowed or all(at < e.when.latest for at in signed))
    return contract_conflict(contract_values(standing, origins))[0]


def new_contract(entries: Sequence[Entry], origins: Origins) -> ConflictValue | None:
    """The end of the contract with the destination, as last said: terms change while they are talked about.

    Where none is named it is reckoned from the length, unless that may be a loan's.
    """
    said = [_said(entry, until, origins) for entry in entries if (until := entry.claim.terms.contract_until)]
    if not said and not any(entry.claim.deal in LOANS for entry in entries):
        said = [_said(e, e.runs_to, origins) for e in entries if e.runs_to and e.claim.kind is ClaimKind.MOVE]
    return _value(said[-1].value, [one for one in said if one.value == said[-1].value]) if said else None


def club_values(entries: Iterable[Entry], origins: Origins, names: Names) -> list[Said]:
    """Which club the person is said to be at.

    One that he is also said to join may have him on loan, or since this window: no contradiction.
    """
    moves = [e for e in entries if e.claim.kind is ClaimKind.MOVE and e.source.id in origins]
    both = {e.club for e in moves}
    left = ((e, names.club_key(e.claim.from_), e.claim.from_.name) for e in moves if e.claim.from_)
    return [
        _said(e, names.club_name(key, name), origins)
        for e, key, name in left
        if key not in both and not names.is_national(key)
    ]


def fees_said(
    entries: Iterable[Entry],
    reports: Sequence[Report],
    timeline: Sequence[TimelinePoint],
    nodes: Iterable[OriginNode],
    since: date,
) -> tuple[SaidFee, ...]:
    """The fees of the move itself, each once for each origin, in the order of time; a denied one is none.

    Those of an earlier round (a refused one, though no sum is told since), from before `since`, or since raised are
    marked as overtaken. A loan's fee and a price are not compared: the later kind stands.
    """
    claims = {entry.claim.id: entry.claim for entry in entries if entry.claim.kind is not ClaimKind.STAY}
    called = {node.key: node.name for node in nodes}
    rounds = _rounds(reports, timeline)
    found: dict[tuple[str, Money], tuple[int, SaidFee]] = {}
    for report in (r for r in reports if r.echo_of is None and r.role is not ReportRole.DENIAL):
        origin, now, day = (
            called.get(report.origin, report.path[0]),
            rounds[report.document_id],
            report.when.latest.date(),
        )
        for paid, id_ in {
            sum_: one for one in report.claims if one in claims and (sum_ := paid_by(claims[one]))
        }.items():
            before = found.get((origin, paid))
            if before and report.rests_on and (before[0] == now or report.stage not in SETTLED):
                continue  # passed on again, not said again
            if report.rests_on and any(by == origin and is_conversion(paid, said, day) for by, said in found):
                continue  # the relay's arithmetic, not its source's word
            found.pop((origin, paid), None)
            found[origin, paid] = (now, SaidFee(paid.low, paid.high, paid.currency, paid.kind, origin, id_, day))
    last, latest = max(reversed(found.values()), key=lambda pair: pair[0], default=(0, None))
    current = [
        fee for at, fee in found.values() if at == last and fee.day >= since and latest and fee.kind is latest.kind
    ]
    if timeline and timeline[-1].stage in SETTLED:
        current = [fee for fee in current if not _is_short(fee, claims)]
    if last < max(rounds.values()):
        current = _since_the_refusal(current, [one for one in reports if rounds[one.document_id] == last])
    raised = set(_raised(current, claims))
    return tuple(
        replace(fee, overtaken=fee not in current or (fee.low, fee.currency) in raised) for _, fee in found.values()
    )


def _is_short(fee: SaidFee, claims: Mapping[str, Claim]) -> bool:
    """Whether a sum of the bargaining is below the last that the deal was agreed at: it is told late."""
    if not 0 <= rung(claims[fee.claim].stage) <= rung(Stage.BID):
        return False
    agreed = next(filter(None, (paid_by(one) for one in reversed([*claims.values()]) if one.stage in SETTLED)), None)
    return agreed is not None and (agreed.currency, agreed.kind) == (fee.currency, fee.kind) and fee.high < agreed.low


def _since_the_refusal(fees: Sequence[SaidFee], round_: Sequence[Report]) -> list[SaidFee]:
    """Of a round that is over, the sums that were not refused: "are preparing £25m" may be what is agreed then."""
    told = takewhile(lambda report: report.stage is not Stage.REJECTED, reversed(round_))
    claims = {claim for report in told for claim in report.claims}
    return [fee for fee in fees if fee.claim in claims]


def _raised(fees: Sequence[SaidFee], claims: Mapping[str, Claim]) -> Iterator[tuple[float, str]]:
    """The sums of which a higher bid is told later: who else names them tells of the earlier one.

    Another origin's figure is for the same bid where it is hardly higher, or told within two days.
    """
    bids = [fee for fee in fees if claims[fee.claim].stage in _BIDS]
    for fee in fees:
        higher = (bid for bid in bids if bid.currency == fee.currency and fee.high < bid.low and fee.day < bid.day)
        if any(bid.origin == fee.origin or (fee in bids and _is_next_bid(bid, fee)) for bid in higher):
            yield fee.low, fee.currency


def _is_next_bid(bid: SaidFee, before: SaidFee) -> bool:
    return bid.day - before.day > RETOLD_WITHIN and before.high < (1 - SAME_FEE) * bid.low


def _rounds(reports: Iterable[Report], timeline: Iterable[TimelinePoint]) -> dict[str, int]:
    """Of which round of bargaining each document tells: a bid after a refusal begins one, and so does an agreement."""
    turns = {point.document_id: point.stage for point in timeline}
    found: dict[str, int] = {}
    now, failed, standing = 0, False, None
    for report in reports:
        turn = turns.get(report.document_id)
        if (failed and turn in (Stage.BID, Stage.ADVANCED)) or (turn in SETTLED and standing not in SETTLED):
            now, failed = now + 1, False
        failed, standing = failed or turn is Stage.REJECTED, turn or standing
        looks_back = report.stage in ENDS and standing not in ENDS
        found[report.document_id] = now - looks_back
    return found


def paid_by(claim: Claim) -> Money | None:
    """A claim's own fee; its loan's, where that is an option's price. Other sums are mostly other bids.

    Once a deal is agreed, what it is "worth" or the clause that it meets is its fee.
    """
    if claim.fee is None or claim.fee.kind in _PAID:
        return claim.fee
    if claim.fee.kind in _PRICES and claim.stage in SETTLED and claim.deal not in LOANS:
        return replace(claim.fee, kind=MoneyKind.FEE)
    return next((one for one in claim.terms.amounts if one.kind is MoneyKind.LOAN_FEE), None)


def _is_renewal(claim: Claim) -> bool:
    return claim.kind is ClaimKind.STAY and claim.stage in SETTLED


def _said(entry: Entry, value: str, origins: Origins, renewal: bool = False) -> Said:
    key, name, echo, outlet, called = origins[entry.source.id]
    return Said(value, key, name, entry.source.id, entry.claim.id, entry.when.latest, echo, outlet, called, renewal)


def contract_conflict(said: Sequence[Said]) -> tuple[ConflictValue | None, Conflict | None]:
    """The contract's end to go by, and the conflict where reports disagree; 2027 and June 2027 agree."""
    values = sorted({s.value for s in said}, key=lambda v: (len(v), v))
    full = {v: max((w for w in values if w.startswith(v)), key=len) for v in values}
    return _settle(CONTRACT, [(full[s.value], s) for s in said])


def club_conflict(said: Sequence[Said]) -> Conflict | None:
    """Disagreement on where the person plays now. One voice against many is a slip, the writer's or the reader's."""
    voices = Counter(value for value, _ in {(s.value, s.origin) for s in said})
    outvoted = max(voices.values(), default=0) >= _MANY
    return _settle("current club", [(s.value, s) for s in said if voices[s.value] > 1 or not outvoted])[1]


def _settle(what: str, said: Sequence[tuple[str, Said]]) -> tuple[ConflictValue | None, Conflict | None]:
    """The value that most independent origins name; among equals a renewal's, then the latest."""
    if not said:
        return None, None
    groups: dict[str, list[Said]] = {}
    for value, item in _in_own_mouths(said):
        groups.setdefault(value, []).append(item)
    values = tuple(_value(value, items) for value, items in sorted(groups.items()))
    if len(values) == 1:
        return values[0], None
    ranked = sorted(groups, key=lambda v: (_origins(groups[v]), _renewals(groups[v]), _latest(groups[v]), v))
    chosen, next_ = ranked[-1], ranked[-2]
    return _value(chosen, groups[chosen]), Conflict(what, values, chosen, _rule(groups, chosen, next_))


def _in_own_mouths(said: Sequence[tuple[str, Said]]) -> Iterator[tuple[str, Said]]:
    """A value is a relay's own where the source that it cites for the story has itself given only others."""
    own = {(item.origin, value) for value, item in said if item.outlet == item.origin}
    spoken = {origin for origin, _ in own}
    for value, item in said:
        departs = item.origin in spoken and (item.origin, value) not in own
        yield value, replace(item, origin=item.outlet, origin_name=item.outlet_name) if departs else item


def _rule(groups: Mapping[str, list[Said]], chosen: str, next_: str) -> str:
    """Why the chosen value is taken, against the next best."""
    a, b = groups[chosen], groups[next_]
    counts = ", ".join(f"{value}: {_origins(items)}" for value, items in sorted(groups.items()))
    if _origins(a) > _origins(b):
        return f"named by the most independent origins ({counts}); a copy of another report does not count"
    if _renewals(a) > _renewals(b):
        return f"as many origins ({counts}), but the reports that name it also report the renewal that set it"
    if _latest(a) > _latest(b):
        return f"as many origins ({counts}), and the latest to be said"
    return f"nothing tells the values apart ({counts}, said at the same time); the later one is shown"


def _origins(items: Iterable[Said]) -> int:
    return len({item.origin for item in items if not item.echo})


def _renewals(items: Iterable[Said]) -> int:
    return len({item.origin for item in items if item.renewal and not item.echo})


def _latest(items: Iterable[Said]) -> datetime:
    return max(item.at for item in items)


def _value(value: str, items: Sequence[Said]) -> ConflictValue:
    origins = tuple(dict.fromkeys(item.origin_name for item in items))
    return ConflictValue(value, origins, tuple(dict.fromkeys(item.claim for item in items)))


def fee_conflict(fees: Sequence[SaidFee]) -> Conflict | None:
    """Current fees that no rounding brings together."""
    ends = _comparable(current_fees(fees))
    main = sorted(ends, key=lambda fee: sum(ends[fee]))
    if not main or min(high for _, high in ends.values()) >= (1 - SAME_FEE) * max(low for low, _ in ends.values()):
        return None
    groups: dict[str, list[SaidFee]] = {}
    for fee in main:
        groups.setdefault(_amount(fee), []).append(fee)
    values = tuple(
        ConflictValue(text, tuple(f.origin for f in said), tuple(f.claim for f in said))
        for text, said in groups.items()
    )
    return Conflict(
        "fee", values, _amount(middle_one(ends)), "the middle one of each origin's last word; of two the later"
    )


def _comparable(fees: Sequence[SaidFee]) -> dict[SaidFee, tuple[float, float]]:
    """Their ends in one currency. Yearly averages convert them: what is stored must not hang on a user's rates."""
    if len({fee.currency for fee in fees}) < 2:
        return {fee: (fee.low, fee.high) for fee in fees}
    units = ((fee, yearly_rates().to_euros(1, fee.currency, fee.day)) for fee in fees)
    return {fee: (fee.low * unit.amount, fee.high * unit.amount) for fee, unit in units if unit}


def _amount(fee: SaidFee) -> str:
    low, high = f"{fee.low:,.0f}", f"{fee.high:,.0f}"
    return f"{fee.currency} {low}" if low == high else f"{fee.currency} {low} to {high}"
