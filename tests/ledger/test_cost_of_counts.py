"""Counts as of a moment look at sightings and choices only where a row's own moment is too late."""

import re

import pytest

from mercato.ledger import Ledger
from tests.ledger.cluster import Cluster
from tests.ledger.made import at, claim, document


def test_only_a_text_that_came_later_is_looked_up(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    texts = [document(key=str(number)) for number in range(20)]
    with Ledger.open(cluster.new_address()) as ledger:
        ledger.append(texts[0], [claim(texts[0])], at("2025-06-20"))
        ledger.append_batch([(text, [claim(text)]) for text in texts], at("2025-06-10"))
        execute, plans = ledger.database.execute, []

        def explained(sql: str, parameters: list[object]) -> object:
            plans.extend(str(line) for (line,) in execute(f"EXPLAIN ANALYZE {sql}", parameters))
            return execute(sql, parameters)

        monkeypatch.setattr(ledger.database, "execute", explained)
        assert ledger.as_of(at("2025-06-15")).counts().claims == 20
    assert re.findall(r" on choice .*loops=(\d+)", "\n".join(plans)) == ["1"]


def test_the_server_compiles_no_statement(cluster: Cluster) -> None:
    with Ledger.open(cluster.new_address()) as ledger:
        assert ledger.database.value("SHOW jit") == "off"
