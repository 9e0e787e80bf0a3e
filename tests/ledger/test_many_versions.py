"""An article with hundreds of texts: which are edits, and what it costs to tell."""

from datetime import timedelta

from mercato.ledger import Ledger
from mercato.ledger.rows import HEAD, document_head
from mercato.ledger.sqlite import Sqlite
from tests.ledger.made import at, document

HEADS = f"SELECT {HEAD} FROM document d WHERE d.key = ? ORDER BY d.version"


def see(ledger: Ledger, key: str, text: object, minute: int) -> None:
    ledger.append(document(f"Text {text}", key), [], seen_at=at("2025-06-10") + timedelta(minutes=minute))


def work(ledger: Ledger, key: str) -> int:
    """What the heads of an article take: steps of SQLite's machine, or pages that PostgreSQL looks at."""
    database = ledger.database
    if isinstance(database, Sqlite):
        steps: list[None] = []
        database._connection.set_progress_handler(lambda: bool(steps.append(None)), 100)
        database.execute(HEADS, (key,))
        return len(steps)
    database.execute("ANALYZE document, sighting")
    plan = database.execute(f"EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {HEADS}", (key,))[0][0]
    top = plan[0]["Plan"]  # type: ignore[index]
    return int(top["Shared Hit Blocks"] + top["Shared Read Blocks"])


def test_every_text_is_an_edit_but_the_one_seen_first(ledger: Ledger) -> None:
    for text, minute in (("late", 9), ("first", 1), ("of the same moment", 1), ("late", 1), ("first", 20)):
        see(ledger, "blog", text, minute)
    see(ledger, "another", "earlier still", 0)
    assert [document_head(row).is_edit for row in ledger.database.execute(HEADS, ("blog",))] == [True, False, True]


def test_texts_that_are_stored_newest_first_do_not_cost_their_square(ledger: Ledger) -> None:
    costs = []
    for count in (150, 600):
        for number in range(count):
            see(ledger, f"blog of {count}", number, count - number)
        costs.append(work(ledger, f"blog of {count}"))
    assert costs[1] < 8 * costs[0]  # four times as many; a square costs sixteen times
