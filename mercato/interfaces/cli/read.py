"""`mercato read`: articles into the ledger, and what was found in them."""

from bisect import bisect_right
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import click

from mercato.errors import DocumentSkipped
from mercato.interfaces.cli.options import (
    any_language,
    json_option,
    ledger_option,
    parse_apart,
    reader_option,
    workers_option,
)
from mercato.interfaces.cli.output import cost_told, print_json, print_lines, print_marked, progress, say, warn_if_long
from mercato.interfaces.opening import open_ledger
from mercato.interfaces.wording.harmless import one_line
from mercato.model.counting import counted
lazy from mercato.interfaces.ingest import Event, Ingested, Report, ingest
lazy from mercato.interfaces.wording.claims import Mark, document_head, headline, marks
lazy from mercato.model import Document, claims_to_row
lazy from mercato.sources import Declared, open_source
lazy from mercato.sources.dates import check_date


@click.command()
@click.argument("inputs", metavar="FILE|URL|-...", nargs=-1, required=True)
@ledger_option
@json_option
@click.option(
    "--language", metavar="CODE", type=any_language, help="The texts' language, such as en; otherwise it is found out."
)
@click.option("--date", metavar="DATE", help="The texts' date of publication, such as 2025-06-09.")
@click.option("--outlet", metavar="NAME", help="Who published the texts, such as juvefc.com.")
@click.option(
    "--as-published",
    is_flag=True,
    help="For archives: a text counts as seen on its date, and --as-of tells what could be known then. Else from now.",
)
@workers_option
@reader_option
@click.pass_context
def read(
    ctx: click.Context,
    inputs: tuple[str, ...],
    ledger_file: Path | str | None,
    as_json: bool,
    language: str | None,
    date: str | None,
    outlet: str | None,
    as_published: bool,
    workers: int | None,
    reader_name: str,
) -> None:
    """Read articles into the ledger and show what was found in them.

    FILE is a text, a page (HTML, MHTML), JSON Lines or CSV; URL an address of a page; "-" standard input. Reading the
    same article again adds nothing, nor another date or outlet; a changed one becomes a new version beside the old. The
    ledger goes by the reader that read a text last, also where that one had read it before. What can't be read is
    passed over, named and counted.
    """
    from mercato.interfaces.readers import make_reader

    reader = make_reader(reader_name)
    declared = _declared(language, date, outlet)
    with (
        open_ledger(ledger_file, create=True) as ledger,
        cost_told(reader),
        progress("reading", prints_meanwhile=True) as step,
    ):

        def watch(event: Event) -> None:
            if isinstance(event, Ingested):
                print_json(as_record(event)) if as_json else _show(event)
            else:
                say(f"mercato: {event}")
            step()

        report = ingest(
            inputs, reader, ledger, declared, watch=watch, open_with=_open, as_published=as_published, workers=workers
        )
        for line in summary(report, ledger.place):
            say(line)
    if report.failed:
        ctx.exit(1)


def _open(what: str, declared: Declared | None) -> Iterator[Document | DocumentSkipped]:
    for opened in open_source(what, declared, parse=parse_apart):
        if isinstance(opened, Document):
            warn_if_long(f"mercato: {what}", opened.text)
        yield opened


def as_record(event: Ingested) -> dict[str, Any]:
    """A document's claims as one JSON row, and what of it was new to the ledger."""
    row = claims_to_row(event.document.key, event.claims)
    return row | {
        "document": {
            "id": event.document.id,
            "title": event.document.title,
            "outlet": event.document.outlet,
            "published": str(event.document.published) if event.document.published else None,
            "language": event.document.language,
            "version": event.appended.version,
            "new": event.appended.document_new,
            "claims_new": event.appended.claims_new,
            "not_kept": event.not_kept,
        }
    }


def summary(report: Report, place: Path | str) -> Iterator[str]:
    """What a run did, in one line and one more for each kind of trouble."""
    yield (
        f"{counted(report.documents, 'document')} ({report.documents_new:,} new), "
        f"{counted(report.claims, 'claim')} ({report.claims_new:,} new), "
        f"{report.skipped.total():,} skipped; ledger {place}"
    )
    if report.further_versions:
        yield (
            f"  {report.further_versions:,} with the id, path or address of an earlier text, whose claims no longer "
            "count: another article needs an id of its own, across all files"
        )
    if report.readings_changed:
        yield f"  {report.readings_changed:,} read by another reader before: the ledger now goes by this one"
    if report.undated:
        yield f"  {report.undated:,} without a date, taken as today's news; --date gives one at the first reading"
    if report.not_corrected:
        yield (
            f"  {report.not_corrected:,} read before with another date, outlet or language: the ledger keeps the old "
            "ones. Only a changed text is stored anew"
        )
    if report.read_otherwise:
        yield (
            f"  {report.read_otherwise:,} read otherwise than before by the same reader (another threshold, "
            "register or answer): the ledger keeps the first reading. Amend it, or read into a new ledger (--ledger)"
        )
    if report.seen_earlier:
        yield (
            f"  {report.seen_earlier:,} first seen after their date: they now count from that date. "
            "`mercato amend --not-seen DAY` takes a wrong one back"
        )
    if report.seen_later:
        yield (
            f"  {report.seen_later:,} whose article had another text after their date, and --as-published does not "
            "undo that: read an edited article without --as-published"
        )
    if report.other_languages:
        which = ", ".join(f"{count:,} {code}" for code, count in report.other_languages.most_common())
        yield f"  left for later, in a language that is not read: {which}"
    for reason, count in report.skipped.most_common():
        yield f"  skipped {count:,}: {reason}"
    if report.stopped:
        yield "  stopped early: the rest is unread. Run it again; answers that have come are kept"
    if report.unusable:
        yield f"  {counted(len(report.unusable), 'input')} could not be used"


def _declared(language: str | None, date: str | None, outlet: str | None) -> Declared:
    check_date(date, "--date")
    return Declared(language=language, date=date, outlet=outlet)


def _show(event: Ingested) -> None:
    """The document's head, its claims, and the parts of its text that they rest on."""
    document = event.document
    print_lines([one_line(document_head(document)) + _news(event)])
    print_lines(f"  {one_line(headline(claim))}" for claim in event.claims)
    if event.not_kept:
        given = ", ".join(f"{name} {value}" for name, value in event.not_kept.items())
        print_lines([f"  not stored: {one_line(given)}; the ledger keeps what it was first read with"])
    if event.appended.amended:
        print_lines(["  the article has amendments: mercato amend --list"])
    if not event.claims:
        print_lines(["  its language is not read" if event.is_left else "  no claim found"])
    found: dict[int, list[Mark]] = {}
    for mark in marks(event.claims, document):
        found.setdefault(bisect_right(document.blocks, mark.start, key=lambda block: block.start) - 1, []).append(mark)
    for at, block in enumerate(document.blocks):
        inside = [_shifted(mark, block.start) for mark in found.get(at, ()) if mark.end <= block.end]
        if inside:
            print()
            print_marked(document.text[block.start : block.end], inside, indent="    ")
    print()


def _shifted(mark: Mark, by: int) -> Mark:
    return mark._replace(start=mark.start - by, end=mark.end - by)


def _news(event: Ingested) -> str:
    if event.appended.went_back:
        return f" (back to version {event.appended.version} of this article)"
    if event.appended.document_new:
        return f" (version {event.appended.version} of this article)" if event.appended.version > 1 else ""
    if event.appended.reading_changed:
        return " (read again by another reader; the ledger now goes by this)"
    return " (read before; now counts from its date)" if event.appended.seen_earlier else " (read before)"
