"""Where shards lie and results go: local paths and object-store addresses, all through Arrow's file systems."""

import contextlib
import io
import os
import re
import secrets
from collections.abc import Callable
from pathlib import Path
from typing import IO, Any, cast
from urllib.parse import quote

import pyarrow as pa
from pyarrow import fs

from mercato.errors import SourceUnusable

SUFFIXES = (
    ".warc", ".warc.gz", ".warc.zst", ".wet", ".wet.gz", ".parquet",
    ".jsonl", ".jsonl.gz", ".jsonl.zst", ".ndjson", ".ndjson.gz", ".ndjson.zst", ".json.gz", ".json.zst",
)  # fmt: skip
_UNFINISHED = "/_temporary/"  # where Spark and Hadoop leave attempts, cut off or doubled
_ADDRESS = re.compile(r"[a-z][a-z0-9+.-]{0,20}://", re.IGNORECASE)
_KEPT = "%:/?#[]@!$&'()*+,;="
"""What `quote` leaves in an address that somebody wrote: all that means something there. Spaces and accents go."""
_BY_RENAME = frozenset(("local", "hdfs", "mock"))
"""Stores in which a half-written file can be seen; in object stores a file is there once it is whole."""
_HALF_WRITTEN = re.compile(r"\A\..{1,255}\.(?:parquet|json)\.[0-9a-f]{8}\.tmp")
FAULTS = (OSError, ValueError, pa.ArrowException)

Opener = Callable[[str], tuple[fs.FileSystem, str]]
openers: dict[str, Opener] = {}
"""How addresses of a scheme are opened, where Arrow does not know it or is to be told more (credentials, a mock)."""


def is_in_store(address: str) -> bool:
    """Whether it is an address, not a path."""
    return _ADDRESS.match(address) is not None


def resolve(address: str) -> tuple[fs.FileSystem, str]:
    """The file system of a path or address, and the path in it. Raises SourceUnusable for a scheme nobody knows."""
    if not is_in_store(address):
        return fs.LocalFileSystem(), str(Path(address).absolute())
    scheme = address.split("://", 1)[0].lower()
    try:
        if scheme in openers:
            return openers[scheme](address)
        system, path = fs.FileSystem.from_uri(quote(address, safe=_KEPT))
    except FAULTS as fault:
        raise unusable(address, fault) from fault
    return system, path


def full_address(address: str) -> str:
    """One spelling for a path, wherever it is given from; an address of a store stays as it is."""
    if is_in_store(address):
        return address
    path = Path(address)
    return str(path.parent.resolve() / path.name)  # a link keeps its name, which tells the format


def state_of(address: str) -> str | None:
    """What changes when a file does: its size and when it was written. None where it isn't there, or can't be asked."""
    try:
        system, path = resolve(address)
        info = system.get_file_info(path)
    except (SourceUnusable, *FAULTS):
        return None
    # Whole seconds, as not every machine that mounts a folder is told more.
    return f"{info.size} {(info.mtime_ns or 0) // 10**9}" if info.type == fs.FileType.File else None


def unusable(address: str, fault: BaseException) -> SourceUnusable:
    """The error for a shard or folder that can't be reached."""
    lines = str(fault).splitlines()
    why = " ".join(lines[0].split()) if lines else type(fault).__name__
    return SourceUnusable(f"{address}: can't be used ({why}). Check the address and the right to read and write there.")


def list_shards(address: str, other: Callable[[str], None] = lambda _: None) -> list[str]:
    """The shards under a folder in order, or the one file that the address names; `other` hears the other names."""
    system, path = resolve(address)
    try:
        info = system.get_file_info(path)
        if info.type == fs.FileType.File:
            return [address]
        if info.type != fs.FileType.Directory:
            raise SourceUnusable(f"{address}: there is nothing of that name. Give a file, a folder or @LIST.")
        inside = system.get_file_info(fs.FileSelector(path, recursive=True))
    except FAULTS as fault:
        raise unusable(address, fault) from fault
    base = address.rstrip("/")
    found = []
    for file in sorted(i.path for i in inside if i.type == fs.FileType.File):
        if _UNFINISHED in file[len(path.rstrip("/")) :]:
            continue
        if file.lower().endswith(SUFFIXES):
            found.append(file)
        else:
            other(file.rpartition("/")[2])
    if not found:
        raise SourceUnusable(f"{address}: holds no archive. Known are {', '.join(SUFFIXES)}.")
    names = [one[len(path.rstrip("/")) :].lstrip("/") for one in found]
    return [f"{base}/{quote(name) if is_in_store(address) else name}" for name in names]


def open_shard(address: str) -> IO[bytes]:
    """A shard for reading, as a file that can be searched. Raises SourceUnusable."""
    system, path = resolve(address)
    try:
        return cast(IO[bytes], system.open_input_file(path))
    except FAULTS as fault:
        raise unusable(address, fault) from fault


class Checked(io.RawIOBase):
    """A shard that remembers a failure of its store, which the readers of formats take for a broken archive."""

    def __init__(self, file: IO[bytes], address: str) -> None:
        super().__init__()
        self._file = file
        self._address = address
        self._fault: Exception | None = None

    def check(self) -> None:
        """Raise SourceUnusable where reading has failed."""
        if self._fault is not None:
            raise unusable(self._address, self._fault) from self._fault

    def read(self, size: int = -1) -> bytes:
        """As a file does."""
        try:
            return self._file.read(size) if size >= 0 else self._file.read()
        except FAULTS as fault:
            self._fault = fault
            raise

    def readinto(self, buffer: Any) -> int:
        """As a file does."""
        data = self.read(len(buffer))
        buffer[: len(data)] = data
        return len(data)

    def seek(self, offset: int, whence: int = 0) -> int:
        """As a file does."""
        return self._file.seek(offset, whence)

    def readable(self) -> bool:
        """Yes."""
        return True

    seekable = readable


def read_whole(address: str) -> bytes | None:
    """The bytes of a small file; None where there is none."""
    system, path = resolve(address)
    try:
        if system.get_file_info(path).type != fs.FileType.File:
            return None
        with system.open_input_stream(path, compression=None) as stream:
            return cast(bytes, stream.read())
    except FAULTS as fault:
        raise unusable(address, fault) from fault


def make_folder(address: str) -> None:
    """Make a folder where there is none."""
    system, path = resolve(address)
    try:
        system.create_dir(path, recursive=True)
    except FAULTS as fault:
        raise unusable(address, fault) from fault


def names_in(address: str) -> set[str]:
    """The names of the files in a folder; none where there is no folder."""
    system, path = resolve(address)
    try:
        found = system.get_file_info(fs.FileSelector(path, allow_not_found=True))
    except FAULTS as fault:
        raise unusable(address, fault) from fault
    return {info.base_name for info in found if info.type == fs.FileType.File}


def remove_half_written(address: str) -> None:
    """Take away what `write_whole` left in a folder when it was killed."""
    system, path = resolve(address)
    for name in filter(_HALF_WRITTEN.fullmatch, names_in(address)):
        with contextlib.suppress(*FAULTS):
            system.delete_file(f"{path}/{name}")


def write_whole(address: str, fill: Callable[[Any], None]) -> None:
    """Write a file so that it is there whole or not at all; `fill` writes into the stream it is given."""
    system, path = resolve(address)
    try:
        if system.type_name in _BY_RENAME:
            _write_and_rename(system, path, fill)
        else:
            _write_at_once(system, path, fill)
    except (OSError, pa.ArrowException) as fault:
        raise unusable(address, fault) from fault


def _write_and_rename(system: fs.FileSystem, path: str, fill: Callable[[Any], None]) -> None:
    folder, _, name = path.rpartition("/")
    target = f"{folder}/.{name}.{secrets.token_hex(4)}.tmp"
    try:
        with system.open_output_stream(target, compression=None) as stream:
            fill(stream)
        if system.type_name == "local":
            _sync(target)
        system.move(target, path)
    except BaseException:
        with contextlib.suppress(*FAULTS):
            system.delete_file(target)
        raise


def _write_at_once(system: fs.FileSystem, path: str, fill: Callable[[Any], None]) -> None:
    """Fill memory first: a stream into an object store that is given up half-way is closed, and then the half is there.

    The results of a shard are a small part of it.
    """
    whole = pa.BufferOutputStream()
    fill(whole)
    with system.open_output_stream(path, compression=None) as stream:
        stream.write(whole.getvalue())


def _sync(path: str) -> None:
    number = os.open(path, os.O_RDONLY)
    try:
        os.fsync(number)
    finally:
        os.close(number)
