"""Where a ledger is: a file's path, or the address of a PostgreSQL database."""

import re
from pathlib import Path

from mercato.errors import Misused, without_password

SCHEMES = ("postgresql://", "postgres://")
# How other programs name a database. Taken for a path, it would become folders with a password in their names.
_OTHER_ADDRESS = re.compile(
    r"^(?:[a-z][a-z0-9+:]+://|postgres(?:ql)?:|(?:host|dbname|user|service)=)|(?<!\S)password\s*=", re.IGNORECASE
)


def is_address(place: Path | str) -> bool:
    """Whether this is the address of a server rather than the path of a file."""
    return isinstance(place, str) and place.lower().startswith(SCHEMES)


def as_place(text: str) -> Path | str:
    """What a user gave as the ledger: an address as it is, anything else as a path with `~` resolved.

    Raises Misused for an address of another form, and for a blank: as a path that is the current folder.
    """
    if not text.strip():
        raise Misused("The path is empty, as that of a variable that is not set. Give the path of a file.")
    if is_address(text.strip()):
        return text.strip()
    if other := _OTHER_ADDRESS.search(text.strip()):
        raise Misused(f"A ledger is no {other[0]}... Give the path of a file, or postgresql://user@host/database.")
    return Path(text).expanduser()


def shown(place: Path | str) -> str:
    """The place as it may be printed: an address of any kind loses its password."""
    return str(place) if isinstance(place, Path) or "://" not in place else without_password(place.strip())
