"""Alerts on reports that are back after they were edited away."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from mercato.interfaces.alerts.edits import edit_of
from mercato.interfaces.alerts.finding import Alert, alert_on
from mercato.interfaces.alerts.rules import Event, Rule
from mercato.interfaces.wording.news import change_line, report_words
from mercato.rumours.book import RumourBook
from mercato.rumours.change import Change


def from_comebacks(book: RumourBook, back: Sequence[Change], rule: Rule, since: datetime) -> Iterator[Alert]:
    """The alerts of a rule on those of some reports that are back since a moment, the oldest first.

    The rule narrows nothing here: the outbox takes one only where the rule's last word on it was the retraction.
    """
    for change in sorted(back, key=lambda change: change.at):
        rumour, report = change.rumour, change.report
        article = book.view.document(report.document_id).document.key
        if change.at >= since and (edit := edit_of(book, article, rumour, change.at)):
            alert = alert_on(report.claims[0], rule, Event.NEWS, rumour, report, report_words(book.view, report))
            body = alert.body | {"back_at": change.at.isoformat()}
            yield replace(alert, title=change_line(change), body=body, edit=replace(edit, is_comeback=True))
