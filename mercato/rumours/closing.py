"""What one rumour does to others: a move ends its rivals, a new contract or an appointment the talk before it."""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import NamedTuple

from mercato.model import AT_HAND, ENDS, SETTLED, Certainty, ClaimKind, Deal, Stage
from mercato.model.reports import Newness, Report
from mercato.model.rumours import Conflict, ConflictValue, Rival, Rumour
from mercato.register.seasons import order
from mercato.rumours.news import OLD_NEWS
from mercato.rumours.overtaking import Business, RivalReport, Signing, goes_on
from mercato.rumours.posts import fills

UNBROKEN = timedelta(days=21)
"""The longest silence over which a story of a coach is followed across a deadline."""
DECIDED = (Stage.ADVANCED, Stage.AGREED)
"""The stages of a decision to stay: less is a wish or talks, more is a new contract."""
_AT_ONCE = timedelta(days=3)
"""Nobody is bought twice in so short a time; weeks later he may have been sold on."""
_LONGEST_LOAN = timedelta(days=760)  # two seasons
_STILL_CALLED_THEIRS = timedelta(days=30)
_NEW_CLUB = "new club"


class Passage(NamedTuple):
    """A change of clubs by their keys, and when it was told; `left` is empty where nobody names that club."""

    left: str
    joined: str
    at: datetime


def with_one_signing(window: Sequence[Rumour]) -> list[Rumour]:
    """A person's rumours of a window. Of signings that exclude each other one is believed, and all tell of it."""
    signings = [r for r in window if r.kind is ClaimKind.MOVE and r.is_reported_done and not r.was_sooner]
    found = []
    for rumour in window:
        rivals = [other for other in signings if _excludes(other, rumour)] if rumour in signings else []
        if rivals:
            sides = sorted((rumour, *rivals), key=_weight, reverse=True)
            rumour = replace(rumour, conflicts=(*rumour.conflicts, _clash(sides)), doubtful=rumour is not sides[0])
        found.append(rumour)
    return found


def _weight(signing: Rumour) -> tuple[bool, int, datetime, str]:
    return signing.announced, len(signing.independent_origins), signing.turned_at, signing.id


def _excludes(one: Rumour, other: Rumour) -> bool:
    is_final = not (one.is_loan or other.is_loan or one.loan_return or other.loan_return)
    return is_final and abs(one.turned_at - other.turned_at) <= _AT_ONCE and settles(one, other) and settles(other, one)


def _clash(sides: Sequence[Rumour]) -> Conflict:
    """The conflict of some signings, of which the first is believed."""
    values = (
        ConflictValue(
            r.club_name,
            tuple(node.name for node in r.independent_origins),
            tuple(claim for report in r.reports if report.stage is Stage.DONE for claim in report.claims),
        )
        for r in sides
    )
    taken, next_ = sides[:2]
    if taken.announced and not next_.announced:
        rule = "a club has announced it"
    elif len(taken.independent_origins) > len(next_.independent_origins):
        rule = "most independent origins tell of it"
    else:
        rule = "it is the latest" if taken.turned_at > next_.turned_at else "a tie: neither origins nor dates decide"
    return Conflict(_NEW_CLUB, tuple(values), taken.club_name, rule)


def with_rivals(rumour: Rumour, window: Sequence[Rumour], earlier: Sequence[Rumour]) -> Rumour:
    """The rumour with the others of its `window` on its person, and with what those or `earlier` ones have settled."""
    others = [other for other in window if other.id != rumour.id]
    done = [other for other in others if other.is_reported_done and not other.was_sooner]
    sooner = [other for other in earlier if other.is_reported_done and _is_overtaken(rumour, other)]
    sooner.sort(key=lambda other: (other.turned_at, other.id))  # kept rumours come in any order
    loans = [one for one in (*done, *earlier) if one.is_loan and one.is_reported_done and not one.loan_return]
    closing = [other for other in done if settles(other, rumour) and not _is_over_again(other, rumour, done)]
    closing = [other for other in closing if not _goes_on(rumour, other)]
    closing += (other for other in sooner if settles(other, rumour))
    left = (other for other in earlier if other.is_reported_done and _is_warmed_up(rumour, other))
    closing += sorted((other for other in left if settles(other, rumour)), key=lambda other: other.id)
    closing = [other for other in closing if rumour.kind is not ClaimKind.MOVE or not _is_back(other, loans)]
    rumour = replace(
        rumour,
        rivals=tuple(Rival(other.id, other.kind, other.club_name, other.stage) for other in others),
        elsewhere=min(closing, key=lambda other: other.turned_at).id if closing else None,
        was_sooner=rumour.was_sooner or any(_forestalls(other, rumour) for other in sooner),
        renewed=next((other.id for other in (*done, *sooner) if _binds(other, rumour)), None),
        called_off_by=next((other.id for other in others if word_to_stay(other, rumour, others)), None),
    )
    stays = [other for other in others if other.kind is ClaimKind.STAY]
    renewals = [other for other in (*done, *earlier) if other.kind is ClaimKind.STAY and other.is_reported_done]

    def is_ended(talk: Rumour) -> bool:
        return any(_binds(one, talk) for one in renewals) or any(word_to_stay(one, talk, others) for one in stays)

    return _with_reopening(rumour, is_ended) if stays or renewals else rumour


def _with_reopening(rumour: Rumour, is_ended: Callable[[Rumour], bool]) -> Rumour:
    """An open rumour with the report marked until which another had ended it, if that is no news anyway."""
    reports, is_over = rumour.reports, rumour.elsewhere or rumour.renewed or rumour.called_off_by
    if is_over or rumour.stage in ENDS or all(report.is_news for report in reports):
        return rumour
    counts = range(1, len(reports) + 1)
    at = bisect_left(counts, True, key=lambda count: not is_ended(replace(rumour, reports=reports[:count])))
    if not 0 < at < len(reports) or reports[at].is_news or reports[at].stage in ENDS:
        return rumour
    return replace(rumour, reports=(*reports[:at], replace(reports[at], new=(Newness.REOPENED,)), *reports[at + 1 :]))


def is_candidate(rumour: Rumour) -> bool:
    """Whether it is talk of a post that may go to another. Who has agreed may be waited for, under a caretaker."""
    return bool(rumour.post) and rumour.kind is ClaimKind.MOVE and rumour.stage not in SETTLED


def with_appointments(candidate: Rumour, appointments: Iterable[Rumour]) -> Rumour:
    """A candidate's rumour with that appointment, of those of its club around its window, which has ended it."""
    filling = [one for one in appointments if fills(one.post, candidate.post)]
    if first := min(_ending(candidate, filling), key=lambda one: (one.signed_at, one.id), default=None):
        return replace(candidate, taken=first.id)
    return _with_reopening(candidate, lambda talk: bool(_ending(talk, filling))) if filling else candidate


def _ending(candidate: Rumour, appointments: Iterable[Rumour]) -> list[Rumour]:
    near = (one for one in appointments if one.window == candidate.window or _is_across_the_deadline(candidate, one))
    return [one for one in near if _is_overtaken(candidate, one)]


def may_have_changed_at(rumour: Rumour) -> datetime:
    """No news of it is later. Any report may reopen a candidate's, which is not kept: it hangs on others' rumours."""
    return max(report.known_at for report in rumour.reports) if is_candidate(rumour) else rumour.changed_at


def _is_across_the_deadline(candidate: Rumour, appointment: Rumour) -> bool:
    """Whether only a deadline parts the two. Who is wanted for the summer outlasts the caretaker of January."""
    last = candidate.reports[-1].when.latest
    was_told_ahead = last.date() <= appointment.closes < candidate.closes
    return abs(appointment.signed_at - last) <= UNBROKEN and not was_told_ahead


def settles(done: Rumour, rumour: Rumour) -> bool:
    """Whether what is done ends a rumour. An arrival doesn't settle whether he stays there, or is lent from there."""
    is_sooner = order(done.window) < order(rumour.window)
    if done.kind is ClaimKind.EXIT and rumour.kind is ClaimKind.STAY and not (is_sooner and done.is_loan):
        return done.club == rumour.club and rumour.last_news.when.latest <= done.turned_at
    return done.kind is ClaimKind.MOVE and business_of(done).excludes(business_of(rumour), is_sooner=is_sooner)


def business_of(one: Rumour) -> Business:
    """What a rumour is about, for telling which deals exclude each other."""
    deal, last = next(iter(one.deals), None), one.reports[-1].when.latest
    turned = one.turned_at if one.timeline else last
    return Business(one.kind, one.club, one.from_keys, deal, one.stage, one.is_reported_done, turned, last)


def _is_over_again(arrival: Rumour, rumour: Rumour, done: Sequence[Rumour]) -> bool:
    return business_of(arrival).is_over_by(rumour.reports[-1].when.latest, map(business_of, done))


def is_return(arrival: Passage, loans: Iterable[Passage], *, is_bought: bool) -> bool:
    """Whether he has only come back to the club that lent him: he is on the market as before. Forecasts ask it too."""
    lately = (loan for loan in loans if timedelta() < arrival.at - loan.at <= _LONGEST_LOAN)
    return not is_bought and any(loan.left == arrival.joined and arrival.left in (loan.joined, "") for loan in lately)


def _is_back(arrival: Rumour, loans: Iterable[Rumour]) -> bool:
    is_bought = bool(arrival.fees) or Deal.PERMANENT in arrival.deals
    return arrival.loan_return or is_return(_passage(arrival), map(_passage, loans), is_bought=is_bought)


def _passage(move: Rumour) -> Passage:
    return Passage(move.home, move.club, move.turned_at)


def _forestalls(done: Rumour, rumour: Rumour) -> bool:
    """Whether a step is the very one that had been told for a later window. Who is only lent may still be sold then."""
    is_same = done.id == rumour.continues and (not done.is_loan or rumour.kind is ClaimKind.EXIT)
    return is_same and _is_all_before(rumour, done)


def _binds(done: Rumour, rumour: Rumour) -> bool:
    """Whether a new contract ends talk of leaving, until that is told again."""
    return (
        done.kind is ClaimKind.STAY and business_of(done).excludes(business_of(rumour)) and _is_overtaken(rumour, done)
    )


def word_to_stay(stay: Rumour, rumour: Rumour, others: Sequence[Rumour]) -> Report | None:
    """The report that has ended an exit, where the latest word is that he stays. A named suitor may go on trying."""
    if (stay.kind, rumour.kind, stay.club) != (ClaimKind.STAY, ClaimKind.EXIT, rumour.club):
        return None
    is_firm = stay.stage in DECIDED and not (stay.conditions or stay.may_be_misread)
    if not is_firm or rumour.stage in SETTLED or not business_of(stay).excludes(business_of(rumour)):
        return None
    since = (one for one in stay.reports if one.is_news and one.when.latest > rumour.last_news.when.latest)
    words = [one for one in since if one.stage in DECIDED and one.certainty in (Certainty.REPORTED, Certainty.FACT)]
    moves = [one for one in others if one.kind is ClaimKind.MOVE and one.stage in (Stage.BID, *AT_HAND)]
    if not words or _ends_by(words[-1], rumour.closes) or any(move.stage is Stage.AGREED for move in moves):
        return None
    told = [*rumour.reports, *(report for move in moves for report in move.reports if report.is_news)]
    if not Signing(words[-1:]).overtakes(told):
        return None
    return next(word for word in words if Signing([word]).overtakes(told))


def words_of_signing(done: Rumour) -> list[Report]:
    """The reports that have it signed, as they came in."""
    return sorted(_signing(done), key=lambda word: word.arrival)


def had_ended(rumour: Rumour, done: Rumour, word: Report) -> bool:
    """Whether a signing had ended a rumour by one of its words. Talk may have gone on until the club spoke."""
    if rumour.stage is Stage.DONE:
        return rumour.turned_at <= word.when.latest
    then = replace(done, reports=tuple(one for one in done.reports if one.arrival <= word.arrival))
    is_rival = rumour.elsewhere == done.id and order(done.window) >= order(rumour.window)
    return not _goes_on(rumour, then) if is_rival else _is_overtaken(rumour, then)


def _ends_by(stay: Report, deadline: date) -> bool:
    """Whether he only stays until then: "to the end of the season" is what is said of one who leaves in the summer."""
    return bool(stay.until_year) and f"{stay.until_year}-06" <= deadline.isoformat()


def _is_overtaken(rumour: Rumour, done: Rumour) -> bool:
    """Whether a rumour is not told since a step. Who recalls one of a closed window beside his news knows of it."""
    is_own = done.person == rumour.person
    is_sooner = is_own and order(done.window) < order(rumour.window)
    if is_sooner and done.turned_at.date() > done.closes + OLD_NEWS:
        return _is_all_before(rumour, done)
    is_departure = is_own and done.kind is not ClaimKind.STAY and not business_of(done).is_for_a_time
    return Signing(_signing(done), is_departure, is_sooner).overtakes(rumour.reports)


def _signing(done: Rumour) -> list[Report]:
    return [report for report in done.reports if report.stage is Stage.DONE and report.when.latest >= done.signed_at]


def _goes_on(rumour: Rumour, move: Rumour) -> bool:
    """Of two that are both told as done, `with_one_signing` has chosen."""
    if rumour.kind is not ClaimKind.MOVE or rumour.stage in (Stage.DONE, Stage.WITHDRAWN, Stage.DENIED):
        return False
    steps = (RivalReport(report, report.path[0], move.club in rumour.from_keys) for report in rumour.reports)
    return goes_on(steps, business_of(move), _signing(move))


def _is_warmed_up(rumour: Rumour, done: Rumour) -> bool:
    """Whether old talk is told again in the next window as if he were still at the club that he has just left."""
    is_as_before = done.kind is ClaimKind.MOVE and not done.is_loan and rumour.from_keys == (done.home,)
    is_soon = rumour.reports[-1].when.latest - done.turned_at <= _STILL_CALLED_THEIRS
    return is_as_before and is_soon and rumour.stage is Stage.INTEREST and Newness.RECYCLED in rumour.reports[0].new


def _is_all_before(rumour: Rumour, done: Rumour) -> bool:
    return rumour.reports[-1].when.latest < done.turned_at
