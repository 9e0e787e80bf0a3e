"""What edits have taken out of articles, so that the id of a rumour that went with it still leads to its words."""

from __future__ import annotations

from collections.abc import Sequence

from mercato.ledger.amending import amendments
from mercato.ledger.dialect import Database
from mercato.model.amendments import HAND
from mercato.rumours.entries import EntryMaker
from mercato.rumours.ids import rumour_id
from mercato.rumours.names import Names
from mercato.rumours.reading import claims_dropped, claims_numbered, marks


def note_dropped(database: Database, articles: Sequence[str], names: Names) -> None:
    """Keep what some articles no longer say, under the id that each claim alone would give a rumour."""
    maker = EntryMaker(names)  # without verdicts, so that a later one changes no row
    entries = (maker.entry(*row) for row in claims_dropped(database, articles))
    rows = [(e.source.key, e.number, rumour_id(e.node, e.claim.kind, e.club, e.window)) for e in entries if e.is_rumour]
    database.execute(f"DELETE FROM rumour_dropped WHERE article IN ({marks(articles)})", articles)
    database.execute_many("INSERT INTO rumour_dropped VALUES (?, ?, ?)", rows)


def why_gone(database: Database, prefix: str) -> str:
    """In words, which edit has ended a rumour whose id began so; empty where none is known to have."""
    sql = "SELECT max(claim) FROM rumour_dropped WHERE rumour >= ? AND rumour < ?"
    number = database.value(sql, (prefix, prefix + "~"))
    if number is None:
        return ""
    ((_, claim, source, _),) = claims_numbered(database, [int(str(number))])
    if any(one.ends(claim, source.seen_at) for one in amendments(database, source.key)):
        return ""
    if claim.reader.name == HAND:
        return f"it rested on amendment {claim.reader.version}, which an edit has ended (`mercato amend --list`)"
    return (
        f"there was one on {claim.person.name}, but {source.outlet or 'its source'} has changed the article, which no "
        f"longer says it (`mercato explain {claim.id}` shows what it said)"
    )
