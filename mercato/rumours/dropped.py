"""What edits have taken out of articles, so that the id of a rumour that went with it still leads to its words."""

from collections.abc import Sequence
from datetime import datetime

from mercato.ledger.amending import amendments
from mercato.ledger.dialect import Database
from mercato.model.amendments import HAND
from mercato.rumours.entries import EntryMaker
from mercato.rumours.ids import rumour_id
from mercato.rumours.names import Names
from mercato.rumours.reading import claims_dropped, claims_numbered, marks, parts


def note_dropped(database: Database, articles: Sequence[str], names: Names) -> None:
    """Keep what some articles no longer say, under the id that each claim alone would give a rumour."""
    rows = _dropped(database, articles, names, None)
    database.execute(f"DELETE FROM rumour_dropped WHERE article IN ({marks(articles)})", articles)
    database.execute_many("INSERT INTO rumour_dropped VALUES (?, ?, ?)", rows)


def _dropped(
    database: Database, articles: Sequence[str], names: Names, moment: datetime | None
) -> list[tuple[str, int, str]]:
    """The rows of `rumour_dropped` for some articles, as they were at a moment."""
    maker = EntryMaker(names)  # without verdicts, so that a later one changes no row
    entries = (maker.entry(*row) for row in claims_dropped(database, articles, moment))
    return [(e.source.key, e.number, rumour_id(e.node, e.claim.kind, e.club, e.window)) for e in entries if e.is_rumour]


def why_gone(database: Database, prefix: str, names: Names, moment: datetime | None, *, is_kept: bool) -> str:
    """In words, which edit had ended a rumour whose id began so; empty where none is known to have.

    Unless the answer `is_kept` in the tables, which are of today, all edited articles are gone through.
    """
    if is_kept:
        sql = "SELECT max(claim) FROM rumour_dropped WHERE rumour >= ? AND rumour < ?"
        number = database.value(sql, (prefix, prefix + "~"))
    else:
        edited = (str(key) for (key,) in database.execute("SELECT DISTINCT key FROM document WHERE version > 1"))
        rows = (row for part in parts(edited) for row in _dropped(database, part, names, moment))
        number = max((claim for _, claim, id_ in rows if id_.startswith(prefix)), default=None)
    if number is None:
        return ""
    ((_, claim, source, _),) = claims_numbered(database, [int(str(number))])
    if any(one.ends(claim, source.seen_at) for one in amendments(database, source.key, moment)):
        return ""
    if claim.reader.name == HAND:
        return f"it rested on amendment {claim.reader.version}, which an edit has ended (`mercato amend --list`)"
    return (
        f"there was one on {claim.person.name}, but {source.outlet or 'its source'} has changed the article, which no "
        f"longer says it (`mercato explain {claim.id}` shows what it said)"
    )
