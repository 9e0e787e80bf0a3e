"""`mercato changes --since`: what is new."""

from datetime import datetime, timedelta
from pathlib import Path

import click

from mercato.interfaces.cli.book_options import as_of_option, open_book, say_if_nothing_was_seen, since_moment
from mercato.interfaces.cli.options import WholeNumber, json_option, ledger_option
from mercato.interfaces.cli.output import print_json, print_table, say
lazy from mercato.interfaces.wording.claims import SHORT_ID
lazy from mercato.interfaces.wording.news import change_record, how_listed
lazy from mercato.interfaces.wording.rumours import what, why_called_off
lazy from mercato.rumours.change import Change
lazy from mercato.rumours.retractions import all_changes

_LATE = timedelta(days=2)
_COLUMNS = ("known since", "rumour", "person", "what", "stage", "outlet", "rests on", "new")


@click.command()
@ledger_option
@json_option
@as_of_option
@click.option("--since", metavar="MOMENT", type=since_moment, required=True, help="A day (2025-06-09) or a moment.")
@click.option("--limit", type=WholeNumber(1), help="The latest so many.")
def changes(
    ledger_file: Path | str | None, as_json: bool, as_of: datetime | None, since: datetime, limit: int | None
) -> None:
    """List what was news, edited away or called off since a moment, latest first; no repetitions or echoes."""
    with open_book(ledger_file, as_of) as book:
        say_if_nothing_was_seen(book)
        found = all_changes(book, since, limit)
    if as_json:
        for change in found:
            print_json(change_record(change))
    elif found:
        print_table(
            _COLUMNS,
            (
                (
                    f"{c.at:%Y-%m-%d %H:%M}",
                    c.rumour.id[:SHORT_ID],
                    c.rumour.person_name,
                    what(c.rumour),
                    c.report.stage.value if c.report.stage else "",
                    "" if c.listed_at else c.report.outlet,
                    c.report.path[0] if len(c.report.path) > 1 and not c.listed_at else "",
                    _new(c),
                )
                for c in found
            ),
        )
    else:
        say(f"Nothing new since {since:%Y-%m-%d %H:%M} UTC.")


def _new(change: Change) -> str:
    """What a report has brought; an old one that was read late would look like today's news."""
    report = change.report
    if change.listed_at:
        return how_listed(change.rumour)
    if change.retracted_at:
        return f"edited away (claim {report.claims[0][:SHORT_ID]})"
    if change.back_at:
        return "back after it was edited away"
    new = ", ".join(item.value for item in report.new)
    if change.cause:
        new = f"called off: {why_called_off(change.rumour, change.cause)}"
    is_late = report.known_at - report.when.latest > _LATE
    return f"{new} (published {report.when.latest:%Y-%m-%d})" if is_late else new
