"""Files that are made once for all processes of a test run."""

import fcntl
import os
from collections.abc import Callable
from pathlib import Path

import pytest


def made_once(
    folders: pytest.TempPathFactory, name: str, make: Callable[[Path], None], file: str = "ledger.sqlite"
) -> Path:
    """The file in a folder of that name; the first process that asks has `make` write it, and the others wait."""
    own = folders.getbasetemp()
    path = (own.parent if "PYTEST_XDIST_WORKER" in os.environ else own) / name / file
    path.parent.mkdir(exist_ok=True)
    with path.with_name("lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not path.with_name("done").exists():
            make(path)
            path.with_name("done").touch()
    return path
