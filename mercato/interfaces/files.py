"""Files that are there whole or not at all."""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from mercato.errors import MercatoError

PRIVATE = 0o600
"""The mode of a file with secrets."""


@contextmanager
def written_whole(path: Path, mode: int = 0o666) -> Iterator[Path]:
    """A place beside a file to write to; it becomes the file when all went well, and is gone where something did not.

    A file that was there keeps its permissions, and a link to it stays one. A pipe or a device is written to as it is.
    A new file gets `mode`, less the umask. Raises MercatoError where it can't be written.
    """
    try:
        if path.exists() and not path.is_file():
            yield path
        else:
            with _beside(Path(os.path.realpath(path)), mode) as beside:
                yield beside
    except OSError as fault:
        raise MercatoError(f"{path}: can't be written ({fault.strerror or fault}).") from None


@contextmanager
def _beside(file: Path, mode: int) -> Iterator[Path]:
    beside = file.with_name(f"{file.name}.{os.getpid()}.part")  # two programs at once must not write into one
    try:
        beside.touch(mode)
        if file.exists():
            shutil.copymode(file, beside)
        yield beside
        with beside.open("rb") as written:
            os.fsync(written.fileno())
        beside.replace(file)
    finally:
        beside.unlink(missing_ok=True)
