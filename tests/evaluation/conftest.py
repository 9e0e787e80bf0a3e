"""What the tests of fitting share."""

import shutil
from pathlib import Path

import pytest

from mercato.extraction.learned.judge import RECORD, SHIPPED


@pytest.fixture
def mine(tmp_path: Path) -> Path:
    """A folder of networks without the linear models."""
    for path in (*SHIPPED.glob("weights*.npz"), SHIPPED / RECORD):
        shutil.copy(path, tmp_path)
    return tmp_path
