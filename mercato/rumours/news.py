"""What is new: the facts of each report against all that was said before it, and whether it moves the stage."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta

from mercato.model import AT_HAND, ENDS, LADDER, LOANS, Certainty, Claim, Deal, Money, MoneyKind, Post, Stage, rung
from mercato.model.reports import Newness, Report
from mercato.model.rumours import SURELY_READ
from mercato.rumours.conflicts import SAME_FEE
from mercato.rumours.names import Names
from mercato.rumours.paths import RETOLD_WITHIN, UNDOING, Sourced, origin_of
from mercato.rumours.rates import is_conversion

STALE_AFTER = timedelta(days=14)
"""A transfer story that brought nothing for two weeks has stopped moving, in the middle of a window or out of it."""

OLD_NEWS = timedelta(days=7)
"""For so long after an end, sites still pass on what was told before it."""

_STILL_RETOLD = timedelta(days=21)  # later on, a source that is cited for interest has spoken anew
_BARGAINING = (Stage.TALKS, Stage.BID, Stage.ADVANCED)
_OUTVOTES = 2  # origins that tell of bargaining, against a single one that had it done
_SURENESS = (Certainty.DENIED, Certainty.ASKED, Certainty.SPECULATED, Certainty.REPORTED, Certainty.FACT)


@dataclass(slots=True)
class Heard:
    """What has been said in a rumour whose window `closes` on a day.

    `new` is what each document brought, `turns` are the documents that changed the stage. `said` has for each origin
    the stages that it gave, and when it last did; `done` who had it completed, and whether that was surely read;
    `announced` that a club has; `going_on` who has told of bargaining well after that. `refused` are the sums
    that were, `offered` those told since the last refusal. `turned` is when the stage last changed.
    """

    closes: date
    new: dict[str, tuple[Newness, ...]] = field(default_factory=dict)
    turns: set[str] = field(default_factory=set)
    facts: set[str] = field(default_factory=set)
    sums: set[Money] = field(default_factory=set)
    stage: Stage | None = None
    turned: datetime | None = None
    said: dict[str, dict[Stage, datetime]] = field(default_factory=dict)
    done: set[tuple[str, bool]] = field(default_factory=set)
    announced: bool = False
    going_on: set[str] = field(default_factory=set)
    last_news: datetime | None = None
    refused: set[Money] = field(default_factory=set)
    offered: set[Money] = field(default_factory=set)

    @property
    def ended(self) -> datetime | None:
        """When the deal was told to be off, while it is."""
        return self.turned if self.stage in UNDOING else None

    @property
    def doubtful(self) -> bool:
        """Whether one origin alone has it done, in words that may be misread: that must not close a player's market."""
        return len(self.done) == 1 and not any(sure for _, sure in self.done)


def facts_of(report: Sourced, also: Iterable[Claim], names: Names) -> frozenset[str]:
    """What a report states besides the stage, each as one comparable line; `also` are its facts about the person."""
    found: set[str] = set()
    said = (entry.claim if entry.club_read else replace(entry.claim, from_=None) for entry in report.entries)
    for claim in (*said, *also):
        found.update(_facts(claim, names))
    return frozenset(found)


def _facts(claim: Claim, names: Names) -> Iterable[str]:
    if claim.deal:
        yield deal_fact(claim.deal)
    if claim.post is Post.COACH:  # a caretaker's promotion brings no new stage
        yield f"for good, {claim.stage}"
    if claim.from_:
        yield from_fact(names.club_key(claim.from_))
    if claim.until:
        yield f"until {claim.until}"
    if claim.condition:
        person = claim.condition.person
        yield f"if {(person.name.split()[-1] if person else claim.condition.text).casefold()}"
    yield from map(_sum_fact, _sums(claim))
    terms = claim.terms
    if terms.wage:
        yield f"wage {terms.wage.low:.0f}-{terms.wage.high:.0f} {terms.wage.currency}"
    if terms.length_years is not None:
        yield f"length {terms.length_years:g} years"
    if terms.contract_until:
        yield f"new contract until {terms.contract_until}"
    if terms.sell_on_percent is not None:
        yield f"sell-on {terms.sell_on_percent:g} %"
    if terms.cost:
        yield f"cost {terms.cost.casefold()}"


def from_fact(club: str) -> str:
    """The fact that the person would leave the club of this key."""
    return f"from {club}"


def deal_fact(deal: Deal) -> str:
    """The fact that a deal would have this form."""
    return f"deal {deal.value}"


def _with_implied(facts: frozenset[str]) -> frozenset[str]:
    """Who has told of a loan with an option or an obligation has told of a loan."""
    return facts if facts.isdisjoint(map(deal_fact, LOANS)) else facts | {deal_fact(Deal.LOAN)}


def _sums(claim: Claim) -> set[Money]:
    return {amount for amount in (claim.fee, *claim.terms.amounts) if amount}


def _sum_fact(amount: Money) -> str:
    return f"{amount.kind.value} {amount.low:.0f}-{amount.high:.0f} {amount.currency}"


def certainty_of(report: Sourced) -> Certainty:
    """The strongest way in which a report holds its claims."""
    return max((entry.claim.certainty for entry in report.entries), key=_SURENESS.index)


def is_announced(reports: Sequence[Sourced], turns: set[str]) -> bool:
    """Whether a club has told it as done since the stage last changed."""
    since = max((at for at, report in enumerate(reports) if report.document_id in turns), default=0)
    return reports[since].stage is Stage.DONE and any(report.announces for report in reports[since:])


def news_of(
    reports: Sequence[Sourced], facts: Mapping[str, frozenset[str]], earlier: Sequence[Report], closes: date
) -> Heard:
    """All that some reports have brought. `earlier` are those of the same story in windows before."""
    heard = Heard(closes)
    by_document = {report.document_id: report for report in reports}
    for report in reports:
        _hear(heard, report, origin_of(report, by_document), facts[report.document_id])
    first = reports[0].document_id
    if _is_recycled(reports[0], facts[first], earlier):
        heard.new[first] = (Newness.RECYCLED, *(item for item in heard.new[first] if item is Newness.NEW_ORIGIN))
    return heard


def _is_recycled(report: Sourced, facts: frozenset[str], earlier: Sequence[Report]) -> bool:
    """Whether a window's first report only warms up what had been told by then: a look back may be told later."""
    told = [one for one in earlier if one.when.latest < report.when.latest]
    if not told or not facts <= _with_implied(frozenset().union(*(one.facts for one in told))):
        return False
    if told[-1].stage is Stage.REJECTED and report.when.latest - told[-1].when.latest < STALE_AFTER:
        return False  # that they will try again
    had_talked = any(one.stage not in (None, Stage.INTEREST, Stage.DENIED) for one in told)
    return report.stage in (None, Stage.INTEREST) or (report.stage is Stage.TALKS and had_talked)


def _hear(heard: Heard, report: Sourced, origin: str, facts: frozenset[str]) -> None:
    """Take one more report into what has been said."""
    stage, at = report.stage, report.when.latest
    sums = set().union(*(_sums(entry.claim) for entry in report.entries))
    converted = {_sum_fact(one) for one in sums if any(is_conversion(one, other, at.date()) for other in heard.sums)}
    adds = not heard.said or (report.copy is None and not facts - converted <= heard.facts)
    said = heard.said.get(origin, {})
    # Who writes just after an end may not have heard of it: what his source said before is then as if just said.
    lately = {step: max(when, heard.ended or when) for step, when in said.items()}
    drifts = _drifts(report, said)
    is_old = _is_outbid(report, heard) or _is_answered(report, heard) or (not adds and _is_behind(report, heard))
    is_word = not (drifts or is_old or _retells(report, lately, adds=adds))
    if is_word and _goes_on(report, heard):
        heard.going_on.add(origin)
    turns = stage is not None and (heard.stage is None or (is_word and _overturns(report, heard)))
    seconds = is_word and stage is heard.stage and stage not in (*said, None, Stage.INTEREST)
    is_first_denial = turns and stage is Stage.DENIED and bool(heard.said)  # news as a stage, and no origin
    brought = {
        Newness.NEW_FACT: adds,
        Newness.NEW_STAGE: turns,
        Newness.DRIFT: drifts,
        Newness.NEW_ORIGIN: (origin not in heard.said or seconds) and not (report.gathered or is_first_denial),
    }
    new = tuple(item for item, holds in brought.items() if holds)
    late = heard.last_news is not None and at - heard.last_news >= STALE_AFTER
    heard.new[report.document_id] = new or (Newness.STALE if late else Newness.REPETITION,)
    heard.facts |= _with_implied(facts)
    heard.sums |= sums
    heard.said[origin] = said | {stage: at} if stage and is_word else said
    if turns:
        heard.stage, heard.turned = stage, at
        heard.turns.add(report.document_id)
        heard.announced, heard.done, heard.going_on = False, set(), set()  # they hold for the stage that stood
    if stage is Stage.REJECTED and is_word:
        heard.refused, heard.offered = heard.refused | _fees(report), set()
    elif rung(stage) >= rung(Stage.BID):
        heard.offered |= _fees(report)
    if stage is Stage.DONE:
        heard.announced |= report.official
        sureness = (entry.claim.confidence for entry in report.entries if entry.claim.stage is stage)
        heard.done.add((origin, any(each is None or each >= SURELY_READ for each in sureness)))
    if any(item.is_news for item in new):
        heard.last_news = at


def _drifts(report: Sourced, said: Mapping[Stage, datetime]) -> bool:
    """Whether a report makes more of it than its source has just `said`.

    An offer is an event and no wording, and a source that had it as close may have gone on within the hour.
    """
    stage, furthest = report.stage, max(map(rung, said), default=None)
    if furthest is None or rung(stage) <= furthest:
        return False
    if report.copy is not None:
        return True
    fresh = report.when.latest - max(said.values()) <= RETOLD_WITHIN
    return report.cites and fresh and stage is not Stage.BID and furthest < rung(Stage.ADVANCED)


def _retells(report: Sourced, said: Mapping[Stage, datetime], *, adds: bool) -> bool:
    """Whether a report passes on what its source has `said` before, and may have been overtaken since."""
    stage = report.stage
    if report.copy is not None:
        return True
    if not report.cites or stage is None:
        return False
    if stage is Stage.INTEREST:  # every further step tells of interest too, unless the source has since told of an end
        is_lately = any(report.when.latest - at <= _STILL_RETOLD for at in said.values())
        return stage in said or (is_lately and not adds and set(said) <= set(LADDER))
    return stage in said and not adds and report.when.latest - said[stage] <= RETOLD_WITHIN


def _is_behind(report: Sourced, heard: Heard) -> bool:
    """Whether a report tells of a step that had been reached, just after the deal was told off.

    So does one at second hand, and after the collapse of a deal that was at hand anybody's word of mere interest.
    """
    if heard.stage not in ENDS:
        return False
    told = [(stage, at) for said in heard.said.values() for stage, at in said.items()]
    has_collapsed = heard.stage is Stage.WITHDRAWN and any(stage in AT_HAND for stage, _ in told)
    if not (report.gathered or (has_collapsed and report.stage is Stage.INTEREST)):
        return False
    is_soon = any(stage in ENDS and report.when.latest - at <= OLD_NEWS for stage, at in told)
    return is_soon and any(0 <= rung(report.stage) <= rung(stage) for stage, _ in told)


def _fees(report: Sourced) -> set[Money]:
    return {fee for entry in report.entries if (fee := entry.claim.fee) and fee.kind is MoneyKind.FEE}


def _is_outbid(report: Sourced, heard: Heard) -> bool:
    """Whether a refusal is of an earlier offer: known as refused, and clearly less than one that was told since."""
    refused = _fees(report) & heard.refused if report.stage is Stage.REJECTED else ()
    pairs = ((fee, offer) for fee in refused for offer in heard.offered if fee.currency == offer.currency)
    return any(fee.high < (1 - SAME_FEE) * offer.low for fee, offer in pairs)


def _is_answered(report: Sourced, heard: Heard) -> bool:
    """Whether a bid is the one that has just been refused. Relays pass its sum on for a week."""
    if report.stage is not Stage.BID or heard.stage is not Stage.REJECTED:
        return False
    is_same = bool(heard.refused & _fees(report))
    if not (is_same or _may_be_older(report, heard)):
        return False
    within = OLD_NEWS if is_same and report.cites else RETOLD_WITHIN
    refusals = (said[Stage.REJECTED] for said in heard.said.values() if Stage.REJECTED in said)
    return any(report.when.latest - at <= within for at in refusals)


def _may_be_older(report: Sourced, heard: Heard) -> bool:
    """Whether a page may have added a bid before the refusal that stands. A higher sum than was told is a new bid."""
    added = report.entries[0].added
    if not (added and added.earliest and heard.turned and added.earliest < heard.turned):
        return False
    told = [one for one in heard.sums if one.kind is MoneyKind.FEE]
    return not told or all(any(_is_no_more(fee, one, added.latest.date()) for one in told) for fee in _fees(report))


def _is_no_more(fee: Money, other: Money, day: date) -> bool:
    return (1 - SAME_FEE) * fee.low <= other.high if fee.currency == other.currency else is_conversion(fee, other, day)


def _goes_on(report: Sourced, heard: Heard) -> bool:
    """Whether a report tells of bargaining too long after a lone origin had it done to be merely late."""
    if len({origin for origin, _ in heard.done}) != 1 or report.stage not in (*_BARGAINING, Stage.REJECTED):
        return False
    signed = (said[Stage.DONE] for said in heard.said.values() if Stage.DONE in said)
    return all(report.when.latest - at > RETOLD_WITHIN for at in signed)


def _overturns(report: Sourced, heard: Heard) -> bool:
    """Whether a reported stage replaces the one that stands: a further step, an end, or a step after an end.

    A refusal that is told after the signing is a look back, and so is interest after the deadline. What a club has
    announced only a club takes back.
    """
    stage = report.stage
    if heard.stage is Stage.DONE:
        if heard.announced:
            return stage in UNDOING and report.official
        if stage in _BARGAINING and len(heard.going_on) >= _OUTVOTES:
            return True
        if not heard.doubtful:
            return stage in UNDOING
    if stage is Stage.INTEREST and report.when.latest.date() > heard.closes:
        return False
    if stage in LADDER and heard.stage in LADDER:
        return rung(stage) > rung(heard.stage)
    return stage is not heard.stage
