"""The tables of the documentation that benchmarks write."""

from pathlib import Path
from runpy import run_path

import pytest

with_tables = run_path(str(Path(__file__).parents[1] / "benchmarks" / "write_tables.py"))["with_tables"]
PAGE = "<!-- table 2 of a.py -->\n| old |\n| rows |\n\nWords.\n\n<!-- table 1 of b.py -->\n| other |\n\n| by hand |\n"


def test_only_the_table_under_its_mark_is_replaced() -> None:
    assert with_tables(PAGE, "a.py", "| first |\n\n| new |\n") == PAGE.replace("| old |\n| rows |", "| new |")


def test_a_table_that_is_not_printed_is_an_error() -> None:
    with pytest.raises(SystemExit, match="no table 2"):
        with_tables(PAGE, "a.py", "| first |\n")
