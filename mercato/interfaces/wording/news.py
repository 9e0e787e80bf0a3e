"""News in words: one line for what a report says of its rumour, the sentence that it rests on, and its record."""

import re
from dataclasses import replace
from typing import TYPE_CHECKING, Any

import msgspec

from mercato.interfaces.wording.claims import Mark
from mercato.interfaces.wording.harmless import one_line
from mercato.interfaces.wording.rumours import what, why_called_off
from mercato.model import Certainty, Document
from mercato.model.counting import counted
from mercato.model.reports import Newness, Report
from mercato.model.rumours import Rumour

if TYPE_CHECKING:
    from mercato.ledger import LedgerView, StoredClaim
    from mercato.rumours.change import Change

LONGEST_WORDS = 300
"""Characters of a sentence that are shown; some sample sentences list half a squad."""
_SENTENCE_END = re.compile(r"[.!?…][\"”’»)]*\s+(?=[^\W\d_a-z]|[\"“„«])|\n")


def change_record(change: Change) -> dict[str, Any]:
    """A report with news, and enough of its rumour to name it."""
    rumour = change.rumour
    return {
        "rumour": rumour.id,
        "person": rumour.person_name,
        "what": what(rumour),
        "window": rumour.window,
        "report": msgspec.to_builtins(change.report),
        "retracted_at": msgspec.to_builtins(change.retracted_at),
        "back_at": msgspec.to_builtins(change.back_at),
        "called_off_by": change.called_off_by,
        "called_off_why": why_called_off(rumour, change.cause) if change.cause else None,
        "listed_at": msgspec.to_builtins(change.listed_at),
        "outcome": msgspec.to_builtins(rumour.outcome) if change.listed_at else None,
    }


def news_line(rumour: Rumour, report: Report) -> str:
    """Who, where to, how far and on whose word; a guess is called one, and so is a source that only agrees."""
    agrees = report.new == (Newness.NEW_ORIGIN,)
    notes = (
        report.stage.value if report.stage else "",
        report.certainty.value if report.certainty in (Certainty.SPECULATED, Certainty.ASKED) else "",
        "one more source" if agrees else "",
        Newness.REOPENED.value if Newness.REOPENED in report.new else "",
        "may be misread" if rumour.may_be_misread else "",
    )
    return _line(rumour, report, ", ".join(filter(None, notes)))


def change_line(change: Change) -> str:
    """The same, beginning with what an edit has done to the report."""
    edit = "Edited away: " if change.retracted_at else "Back again: " if change.back_at else ""
    return edit + news_line(change.rumour, change.report)


def called_off_line(rumour: Rumour, report: Report, cause: Rumour, more: int = 0) -> str:
    """The same for a rumour that the report of another has ended, and with it so many `more`."""
    return _line(rumour, report, f"called off: {why_called_off(rumour, cause)}{_ends(more)}")


def listed_line(rumour: Rumour, more: int = 0) -> str:
    """The same for one that a list has ended."""
    return f"{rumour.person_name}: {what(rumour)} ({how_listed(rumour)}{_ends(more)})"


def how_listed(rumour: Rumour) -> str:
    """What a list has made of a rumour, and which."""
    return f"{'done' if rumour.came_true else 'called off'}: {rumour.outcome}"


def _ends(more: int) -> str:
    return f"; ends {counted(more, 'more rumour')}" if more else ""


def _line(rumour: Rumour, report: Report, how: str) -> str:
    who = ", via ".join(dict.fromkeys((*report.path[:1], report.outlet)))
    return f"{rumour.person_name}: {what(rumour)}{f' ({how})' if how else ''}, {who}"


def report_words(view: LedgerView, report: Report) -> str:
    """The sentence of a report that gives its stage, on one line."""
    claims = [stored for stored in view.claims_of(report.document_id) if stored.claim.id in report.claims]
    staged = [stored for stored in claims if stored.claim.stage is report.stage] or claims
    return claim_words(view, staged[0]) if staged else ""


def ending_words(view: LedgerView, report: Report, cause: Rumour) -> str:
    """The same of a report that has called a rumour off: its stage is that of the `cause`."""
    return report_words(view, replace(report, stage=cause.stage))


def claim_words(view: LedgerView, stored: StoredClaim) -> str:
    """The sentence of a claim, on one line."""
    return one_line(words(stored, view.document(stored.source.id).document)[0])


def words(stored: StoredClaim, document: Document) -> tuple[str, list[Mark]]:
    """The sentence that a claim's wording stands in, and what in it is evidence."""
    evidence, wording = stored.claim.evidence, stored.claim.wording
    if wording is None:
        return "", []
    start, end = _sentence(document, wording.start, wording.end)
    marks = [
        Mark(item.span.start - start, item.span.end - start, item.role.value)
        for item in evidence
        if start <= item.span.start and item.span.end <= end
    ]
    return document.text[start:end], marks


def _sentence(document: Document, start: int, end: int) -> tuple[int, int]:
    """The bounds of the sentence round a run of words, cut at words where it is overlong."""
    block = next(((b.start, b.end) for b in document.blocks if b.start <= start and end <= b.end), None)
    first, last = block or (0, len(document.text))
    ends = [match.end() for match in _SENTENCE_END.finditer(document.text, first, last)]
    low = max((at for at in ends if at <= start), default=first)
    high = min((at for at in ends if at >= end), default=last)
    if high - low > LONGEST_WORDS:
        spare = max(LONGEST_WORDS - (end - start), 0) // 2
        low = low if start - low <= spare else document.text.find(" ", start - spare, start) + 1 or start
        high = high if high - end <= spare else max(document.text.rfind(" ", end, end + spare), end)
    while high > low and document.text[high - 1].isspace():
        high -= 1
    return low, high
