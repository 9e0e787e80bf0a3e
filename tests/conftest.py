"""What tests of several rooms need and takes long to make."""

import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.once import made_once


@pytest.fixture(scope="session")
def samples_ledger(tmp_path_factory: pytest.TempPathFactory) -> Callable[[], Path]:
    """Gives a new copy of a ledger into which the samples have been read."""
    from mercato.interfaces.cli.demo import read_samples
    from mercato.ledger import Ledger

    def read(path: Path) -> None:
        with Ledger.open(path) as ledger:
            read_samples(ledger)

    original = made_once(tmp_path_factory, "samples", read)
    return lambda: Path(shutil.copy(original, tmp_path_factory.mktemp("samples")))
