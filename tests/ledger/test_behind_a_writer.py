"""A server does not wait long for one who writes, and is behind no longer than it must be."""

from pathlib import Path
from threading import Lock

import pytest

from mercato.errors import LedgerAway
from mercato.ledger import Ledger
from mercato.register import load_register
from mercato.rumours.book import RumourBook
from mercato.rumours.rates import load_rates
from tests.ledger.cluster import Cluster
from tests.rumours.made import move, say


def test_a_server_catches_up_as_soon_as_the_writer_is_gone(place: Path | str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("mercato.rumours.store._FOLLOWER_PAUSES", 3_600)
    with Ledger.open(place, wait=0.01) as ledger, Ledger.open(place) as other:
        served = RumourBook(ledger, load_register(user=False), load_rates(), turn=Lock())
        served.update()
        with other.writing(), monkeypatch.context() as patched:
            say(other, "2025-09-01", "Marca", move("Ada Novello", "Arsenal"))
            assert (served.rumours(), served.lags) == ([], True)
            patched.setattr(ledger, "waiting", lambda _: pytest.fail("it waits once more"))
            assert (served.rumours(), served.lags) == ([], True)
        say(ledger, "2025-09-02", "Marca", move("Bea Quintero", "Arsenal"))
        assert (len(served.rumours()), served.lags) == (2, False)


def test_the_short_wait_does_not_outlast_an_outage(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    with Ledger.open(cluster.new_address(), wait=7) as ledger:
        ledger.database.close()
        with monkeypatch.context() as patched:
            for name in ("_address", "place"):
                patched.setattr(ledger.database, name, "postgresql://mercato@127.0.0.1:1/none")
            with pytest.raises(LedgerAway), ledger.waiting(0.5):
                pass
        assert ledger.database.value("SHOW lock_timeout") == "7s"
