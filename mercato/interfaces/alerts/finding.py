"""What rules find: alerts, each with a key that is the same whenever it is found again."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import product
from typing import TYPE_CHECKING, Any

import msgspec

from mercato.forecasting.chances import Chance
from mercato.forecasting.kept import STAY, filed
from mercato.interfaces.alerts.edits import Edit, edit_of
from mercato.interfaces.alerts.rules import Event, Rule
from mercato.interfaces.publishers import is_from
from mercato.interfaces.wording.news import (
    called_off_line,
    change_line,
    ending_words,
    listed_line,
    news_line,
    report_words,
)
from mercato.interfaces.wording.people import people_shown
from mercato.interfaces.wording.rumours import what, why_called_off
from mercato.ledger.search import came_with
from mercato.model import ENDS, ClaimKind, Stage, rung
from mercato.model.folding import fold
from mercato.model.reports import Newness, Report, ReportRole
from mercato.model.rumours import Rumour
from mercato.rumours.book import RumourBook
from mercato.rumours.called_off import first_in
from mercato.rumours.change import Change
from mercato.rumours.closing import words_of_signing
from mercato.rumours.entries import EntryMaker
from mercato.rumours.filters import RumourFilter, has_words
from mercato.rumours.put_back import PutBack
from mercato.rumours.retractions import those_on

if TYPE_CHECKING:
    from mercato.forecasting.forecasts import Forecast

OLD_NEWS = timedelta(days=7)
"""What was published so long before a rule looks is no news, though it is read only now: an archive, a late edit."""


@dataclass(frozen=True, slots=True)
class Alert:
    """One thing to tell. `title` is a line for people, `body` the same for programs.

    `other_key` is one under which it may have been told already.
    `known_as` are the ids of rumour and text that its report has, and had before a merge, an import or an edit.
    `edit` is there where its article has had several texts, and so may have said the same before.
    """

    key: str
    rule: str
    event: Event
    title: str
    body: dict[str, Any]
    other_key: str | None = None
    known_as: tuple[tuple[str, str], ...] = ()
    edit: Edit | None = None

    def after(self, other: str) -> Alert:
        """The same once more, to put right the alert with another key."""
        return replace(self, key=_key(self.key, other), known_as=())


def from_rumours(book: RumourBook, rule: Rule, since: datetime) -> Iterator[Alert]:
    """The alerts of a rule on reports that became known since a moment, the oldest first."""
    if not set(rule.events) - {Event.PROBABILITY, Event.RETRACTION}:
        return
    asked = RumourFilter(club=rule.club, person=rule.person, kinds=rule.kinds, changed_since=since)
    found = [
        (rumour, report, event)
        for rumour in book.rumours(asked)
        for report in rumour.reports
        if report.known_at >= since and since - report.when.latest <= OLD_NEWS
        if (event := _event_of(rule, rumour, report)) and is_from(book.names, rule.outlet, report)
    ]
    # Not as they were read: a feed lists the newest first.
    for rumour, report, event in sorted(found, key=lambda one: _out_by(book, one[1])):
        # What is dated ahead is known only then, though it may have been read before the rule was there.
        if report.seen_at >= since and not _is_republished(book, rumour, report):
            yield _on_report(book, rule, event, rumour, report, report.seen_at)


def from_put_back(book: RumourBook, back: Sequence[PutBack], rule: Rule, since: datetime) -> Iterator[Alert]:
    """The alerts of a rule on reports that are back since a moment: due only where it has told of the edit between."""
    asked = RumourFilter(club=rule.club, person=rule.person, kinds=rule.kinds)
    for rumour, report, at in back:
        event = _event_of(rule, rumour, report)
        if event and at >= since and book.fits(rumour, asked) and is_from(book.names, rule.outlet, report):
            alert = _on_report(book, rule, event, rumour, report, at)
            if alert.edit:
                yield replace(alert, edit=replace(alert.edit, only_corrects=True))


def _on_report(book: RumourBook, rule: Rule, event: Event, rumour: Rumour, report: Report, at: datetime) -> Alert:
    """The alert on a report that its article has had since a moment."""
    article = book.view.document(report.document_id).document.key
    about = (rule.name, article, *_about(book, rumour, report))
    key = _key(*about, str(report.stage), *report.facts)
    alert = alert_on(key, rule, event, rumour, report, report_words(book.view, report))
    if stage := _overtaken_by(rumour, report, _out_by(book, report), at):
        alert = replace(alert, title=f"{alert.title}; since then: {stage}")
    # With another stage or other facts an article is news again, but no further origin.
    if _is_only_origin(rule, rumour, report):
        return replace(alert, key=_key(*about), other_key=key)
    return replace(alert, edit=edit_of(book, article, rumour, at))


def _out_by(book: RumourBook, report: Report) -> datetime:
    """By when a report was out. An edited page keeps its date, which so tells nothing of what it says now."""
    first = next(book.view.documents(book.view.document(report.document_id).document.key))
    is_edit = first.document.id not in (report.document_id, report.first_text)
    return report.known_at if is_edit else min(report.when.latest, report.known_at)


def _overtaken_by(rumour: Rumour, report: Report, out_by: datetime, read_at: datetime) -> Stage | None:
    """The other stage that later reports had told when this one was read: else it would pass for a step back."""
    later = [
        one.stage
        for one in rumour.reports
        if one.seen_at < read_at and one.when.earliest and one.when.earliest > out_by
        if Newness.NEW_STAGE in one.new
    ]
    return later[-1] if later and later[-1] is not report.stage else None


def from_called_off(book: RumourBook, ended: Sequence[Change], rule: Rule, since: datetime) -> Iterator[Alert]:
    """The alerts of a rule on those of some rumours that were called off since a moment, the oldest first.

    As any end it is a denial, and news where no least stage is asked for. It has no stage that a rule could name.
    Who is told of a signing itself needs no word on the talk that it ends.
    """
    if (event := _event_of_end(rule)) is None:
        return
    asked = RumourFilter(club=rule.club, person=rule.person, kinds=rule.kinds)
    together: dict[str, list[Change]] = {}
    for change in sorted(ended, key=lambda change: change.at):
        rumour, report, cause = change.rumour, change.report, change.cause
        is_new = report.seen_at >= since and since - report.when.latest <= OLD_NEWS
        if not (cause and is_new and book.fits(rumour, asked) and is_from(book.names, rule.outlet, report)):
            continue
        if cause.stage is not Stage.DONE:
            article = book.view.document(report.document_id).document.key
            about = (article, *_about(book, rumour, rumour.reports[0]))
        elif book.fits(cause, asked) and _hears_of_signing(book, rule, cause):
            continue
        else:
            about = _about(book, cause, first_in(cause))  # one alert for a signing, however much talk it ends
        together.setdefault(_key(rule.name, "called off", *about), []).append(change)
    for key, changes in together.items():
        yield _ending(book, key, rule, event, changes)


def from_lists(book: RumourBook, ended: Sequence[Change], rule: Rule, since: datetime) -> Iterator[Alert]:
    """The alerts of a rule on those of some rumours that a list has ended since a moment: one for each move."""
    asked = RumourFilter(club=rule.club, person=rule.person, kinds=rule.kinds)
    together: dict[str, list[tuple[Event, Change]]] = {}
    for change in ended:
        event = _event_of_end(rule, came_true=change.rumour.came_true)
        if event and not rule.outlet and change.at >= since and book.fits(change.rumour, asked):
            together.setdefault(_listed_key(rule, change.rumour), []).append((event, change))
    for key, found in together.items():
        (event, first), *more = sorted(found, key=lambda one: _tells_most(one[1].rumour))
        rumour, off = first.rumour, [change.rumour.id for _, change in more if not change.rumour.came_true]
        alert = alert_on(key, rule, event, rumour, first.report, "")
        body = alert.body | {
            **dict.fromkeys(("outlet", "address", "published")),  # they would be those of the last report
            "path": [],
            "stage": Stage.DONE.value if rumour.came_true else None,
            "listed_at": first.at.isoformat(),
            "outcome": msgspec.to_builtins(rumour.outcome),
            "also_called_off": off,
        }
        yield replace(alert, title=listed_line(rumour, len(off)), body=body)


def _tells_most(rumour: Rumour) -> tuple[bool, bool, int, str]:
    """Sorts first what came true, a move before an exit, then the one that had come furthest."""
    return not rumour.came_true, rumour.kind is ClaimKind.EXIT, -rung(rumour.stage), rumour.id


def _listed_key(rule: Rule, rumour: Rumour) -> str:
    return _key(rule.name, "listed", rumour.person, rumour.window, rumour.outcome.club_name if rumour.outcome else "")


def _event_of_end(rule: Rule, *, came_true: bool = False) -> Event | None:
    """The first of a rule's events that it is when a rumour is over. What is done has reached any least stage."""
    is_news = came_true or rule.stage is None
    events = (one for one in rule.events if (one is Event.DENIAL and not came_true) or (one is Event.NEWS and is_news))
    return None if rule.stage in ENDS else next(events, None)


def _hears_of_signing(book: RumourBook, rule: Rule, signing: Rumour) -> bool:
    words = words_of_signing(signing)
    return any(_event_of(rule, signing, word) and is_from(book.names, rule.outlet, word) for word in words)


def _ending(book: RumourBook, key: str, rule: Rule, event: Event, changes: Sequence[Change]) -> Alert:
    """One alert for the rumours that one cause has ended; it names the one that had come furthest."""
    first, *more = sorted(changes, key=lambda change: (-rung(change.rumour.stage), change.rumour.id))
    rumour, report, cause = first.rumour, first.report, first.cause or first.rumour
    alert = alert_on(key, rule, event, rumour, report, ending_words(book.view, report, cause))
    body = alert.body | {
        "called_off_by": cause.id,
        "called_off_why": why_called_off(rumour, cause),
        "also_called_off": [change.rumour.id for change in more],
    }
    known_as = tuple(ids for change in changes for ids in _known_as(change.rumour, change.report))
    title = called_off_line(rumour, report, cause, len(more))
    by_list = _listed_key(rule, rumour) if rumour.outcome else None
    return replace(alert, title=title, body=body, other_key=by_list, known_as=known_as)


def from_retractions(book: RumourBook, retracted: Sequence[Change], rule: Rule, since: datetime) -> Iterator[Alert]:
    """The alerts of a rule on those of some reports that were edited away since a moment, the oldest first."""
    asked = RumourFilter(club=rule.club, kinds=rule.kinds)
    his = those_on(book, rule.person, [change for change in retracted if change.at >= since])
    for change in sorted(his, key=lambda change: change.at):
        rumour, report = change.rumour, change.report
        if book.fits(rumour, asked) and _reaches(rumour, report, rule) and is_from(book.names, rule.outlet, report):
            article = book.view.document(report.document_id).document.key
            key = _key(rule.name, Event.RETRACTION, article, *_about(book, rumour, report))
            alert = alert_on(key, rule, Event.RETRACTION, rumour, report, report_words(book.view, report))
            body = alert.body | {"retracted_at": change.at.isoformat()}
            edit = edit_of(book, article, rumour, change.at)
            yield replace(alert, title=change_line(change), body=body, edit=edit)


def _is_republished(book: RumourBook, rumour: Rumour, report: Report) -> bool:
    """Whether a report is no news and its outlet had the same text before: an article whose address has changed."""
    if report.is_news and Newness.REOPENED not in report.new:
        return False
    text = book.view.document(report.document_id).document.text
    before = (one for one in rumour.reports[: rumour.reports.index(report)] if one.outlet == report.outlet)
    return any(book.view.document(one.document_id).document.text == text for one in before)


def _is_only_origin(rule: Rule, rumour: Rumour, report: Report) -> bool:
    others = tuple(event for event in rule.events if event is not Event.ORIGIN)
    return _event_of(replace(rule, events=others), rumour, report) is None


def _about(book: RumourBook, rumour: Rumour, report: Report) -> tuple[str, ...]:
    """Which rumour an article tells of, the same after an edit.

    The person is as the text has him: a rumour gets another id when two names turn out to be one person. So is the
    window, which a later report may change, or an earlier sighting of a text without a date.
    """
    stored = book.view.claim_alone(report.claims[0])
    who = stored.claim.person.id or fold(stored.claim.person.name)
    source = replace(stored.source, seen_at=came_with(book.ledger.database, stored.source.id))
    window = EntryMaker(book.names).entry(0, stored.claim, source).window
    return who, str(rumour.kind), rumour.club, window


def _event_of(rule: Rule, rumour: Rumour, report: Report) -> Event | None:
    """The first of a rule's events that a report is. An end is no step, so no least stage holds it back."""
    fits = _reaches(rumour, report, rule)
    for event in rule.events:
        if _happened(event, rumour, report) and (fits or (event is Event.DENIAL and rule.stage not in ENDS)):
            return event
    return None


def alert_on(key: str, rule: Rule, event: Event, rumour: Rumour, report: Report, words: str) -> Alert:
    """What every alert on a report holds."""
    body = {
        "event": str(event),
        "rumour": rumour.id,
        "person": rumour.person_name,
        "what": what(rumour),
        "words": words,
        "window": rumour.window,
        "stage": report.stage.value if report.stage else None,
        "outlet": report.outlet,
        "path": list(report.path),
        "new": [item.value for item in report.new],
        "independent_origins": len(rumour.independent_origins),
        "document": report.document_id,
        "address": report.address,
        "published": str(report.published) if report.published else None,
    }
    return Alert(key, rule.name, event, news_line(rumour, report), body, known_as=_known_as(rumour, report))


def _known_as(rumour: Rumour, report: Report) -> tuple[tuple[str, str], ...]:
    return tuple(product((rumour.id, *rumour.aliases), filter(None, (report.document_id, report.first_text))))


def _happened(event: Event, rumour: Rumour, report: Report) -> bool:
    match event:
        case Event.NEWS:
            return report.is_news
        case Event.ORIGIN:
            # A source that has only come round to the standing step is no further origin.
            heard = (one for one in rumour.reports if one.origin == report.origin and Newness.NEW_ORIGIN in one.new)
            return report == next(heard, None)
        case Event.DENIAL:
            return report.role is ReportRole.DENIAL or (report.stage in ENDS and Newness.NEW_STAGE in report.new)
        case _:
            return False


def _reaches(rumour: Rumour, report: Report, rule: Rule) -> bool:
    stage = report.stage or rumour.stage
    if rule.stage in ENDS:
        return stage is rule.stage
    return rule.stage is None or rung(stage) >= rung(rule.stage) >= 0


def from_forecasts(
    book: RumourBook, forecasts: Sequence[tuple[datetime, Forecast]], rule: Rule, since: datetime
) -> Iterator[Alert]:
    """The alerts on figures that crossed a rule's: each kept forecast since a moment against the one before it.

    Of a club's own people every outcome counts, of others the move to it. Before a first forecast everybody stays.
    """
    if Event.PROBABILITY not in rule.events or rule.probability is None:
        return
    club = filed(book.club_key(rule.club)) if rule.club else None
    own = _own_people(book, rule.club) if rule.club else set()
    named = {filed(rumour.person) for rumour in book.rumours(RumourFilter(person=rule.person))} if rule.person else ()
    called = people_shown({said.person_key: said.person for _, said in forecasts}, book.register)
    for last, said in _newer(forecasts, since):
        if rule.person and said.person_key not in named and not has_words([fold(said.person)], rule.person):
            continue
        for chance in said.chances:
            old = last.of(chance.outcome) if last else float(chance.outcome == STAY)
            crossed = (old < rule.probability) != (chance.probability < rule.probability)
            if crossed and (club in (None, filed(chance.outcome)) or (said.person_key, said.window) in own):
                yield _crossing(rule.name, rule.probability, said, called[said.person_key], chance, old)


def _own_people(book: RumourBook, club: str) -> set[tuple[str, str]]:
    """Whom a club would lose or keep, and in which window, as forecasts file them."""
    leaving, staying = RumourFilter(from_=club), RumourFilter(club=club, kinds=(ClaimKind.STAY,))
    return {(filed(rumour.person), rumour.window) for asked in (leaving, staying) for rumour in book.rumours(asked)}


def _newer(
    forecasts: Sequence[tuple[datetime, Forecast]], since: datetime
) -> Iterator[tuple[Forecast | None, Forecast]]:
    """The forecasts with chances that were kept since a moment, each after the one before it.

    One that is made afterwards for a past day is no news, and nothing to hold the next against.
    """
    before: dict[tuple[str, str], Forecast] = {}
    for said_at, said in forecasts:
        last = before.get((said.person_key, said.window))
        if not said.chances or (last is not None and said.moment < last.moment):
            continue
        before[said.person_key, said.window] = said
        if said_at >= since and since - said.moment <= OLD_NEWS:
            yield last, said


def _crossing(rule: str, figure: float, said: Forecast, person: str, chance: Chance, old: float) -> Alert:
    crossed = "rose above" if chance.probability >= figure else "fell below"
    title = f"{person}, {chance.name} ({said.window}): {crossed} {figure:.0%} ({chance.probability:.0%})"
    body = {
        "event": str(Event.PROBABILITY),
        "person": said.person,
        "person_key": said.person_key,
        "outcome": chance.outcome,
        "name": chance.name,
        "window": said.window,
        "before": old,
        "now": chance.probability,
        "low": chance.low,
        "high": chance.high,
        "reasons": [reason.sentence for reason in chance.reasons],
        "moment": said.moment.isoformat(),
    }
    return Alert(_key(rule, said.id, chance.outcome), rule, Event.PROBABILITY, title, body)


def _key(*parts: str) -> str:
    return hashlib.sha256("\x1f".join(parts).encode()).hexdigest()[:24]
