"""The file of outcomes and forecasts after a writer's death."""

import shutil
from contextlib import closing

import apsw
import pytest

from mercato.errors import LedgerError
from mercato.forecasting.tables import open_tables


def test_a_reader_rolls_back_what_a_killed_writer_has_left_and_adds_nothing(tmp_path):
    live, left = tmp_path / "live" / "store", tmp_path / "left" / "store"
    with closing(open_tables(live, create=True)) as tables:
        tables.append("kept", [("whole", "2025-01-01", "{}")])
    with closing(apsw.Connection(str(live))) as writer, writer:
        writer.execute("INSERT INTO kept VALUES ('half', '2025-01-02', '{}')")
        writer.cache_flush()
        shutil.copytree(live.parent, left.parent)
    with closing(open_tables(left, create=False)) as tables:
        assert tables.rows("SELECT name FROM kept") == [("whole",)]
        with pytest.raises(LedgerError, match="can't be written"):
            tables.append("kept", [("more", "2025-01-03", "{}")])
