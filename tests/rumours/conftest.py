"""Joining is one behaviour: tests that take `ledger` run on SQLite, and among the long ones on PostgreSQL too."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from mercato.interfaces.cli.main import cli
from mercato.ledger import Ledger
from mercato.register import Register, load_shipped
from tests.ledger.cluster import Cluster, running
from tests.rumours.running import Run
from tests.rumours.saga import fill


@pytest.fixture(scope="session")
def register() -> Register:
    return load_shipped()


@pytest.fixture(scope="session")
def cluster() -> Iterator[Cluster]:
    with running(durable=False) as started:  # hundreds of schemas, and nothing here is about the disk
        yield started


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.long)])
def ledger(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Ledger]:
    if request.param == "sqlite":
        place: Path | str = tmp_path / "ledger.sqlite"
    else:
        cluster: Cluster = request.getfixturevalue("cluster")
        place = cluster.new_address()
    with Ledger.open(place) as opened:
        yield opened


@pytest.fixture
def run(tmp_path: Path, register: Register, monkeypatch: pytest.MonkeyPatch) -> Run:
    """The command line, on a ledger that holds the saga."""
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", "")
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        fill(ledger, register)

    def runner(*arguments: str) -> Result:
        return CliRunner().invoke(cli, list(arguments), catch_exceptions=True)

    return runner
