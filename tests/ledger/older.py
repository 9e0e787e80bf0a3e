"""Ledgers of the forms that earlier versions wrote."""

import re
from pathlib import Path

import apsw

from mercato.ledger.migrations import MIGRATIONS, migrate
from mercato.ledger.postgres import Postgres

OLD_FORMS = Path(__file__).with_name("old_forms")


def _statements(name: str) -> list[str]:
    text = (OLD_FORMS / name).read_text(encoding="utf-8")
    return [statement.strip() for statement in re.split(r";\n(?=CREATE|INSERT|\Z)", text) if statement.strip()]


def make_old(place: Path | str, step: int, *more: str) -> None:
    """A ledger as a mercato of that step made it: kept as its SQL, as today's code can't make it any more.

    PostgreSQL never had these forms; there the first steps of today take the old rows. `more` are further ones.
    """
    rows = sorted(
        [*_statements(f"step_{step}_rows.sql"), *more], key=lambda line: _PARENTS_FIRST.index(line.split('"')[1])
    )
    if isinstance(place, Path):
        old = apsw.Connection(str(place))
        old.execute("PRAGMA application_id=0x6D657263")
        old.execute("PRAGMA journal_mode=WAL")
        for statement in (*_statements(f"step_{step}_schema.sql"), *rows):
            old.execute(statement)
        old.close()
        return
    database = Postgres(place)
    migrate(database, MIGRATIONS[:step])
    for statement in rows:
        if '"migration"' not in statement:
            database.execute(statement)
    for table in filter(database.has_table, _PARENTS_FIRST[1:]):
        database.after_copy(table)
    database.close()


_PARENTS_FIRST = [
    "migration", "document", "reading", "claim", "evidence", "attribution_link", "skip", "sighting", "choice",
    "name", "name_word", "name_document",
]  # fmt: skip
