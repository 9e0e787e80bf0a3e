"""The tables in YAML that come with the package."""

from collections.abc import Sequence
from importlib.resources.abc import Traversable
from typing import Any

lazy import yaml

from mercato.errors import DataFileError


def load_yaml(path: Traversable) -> Any:
    """What such a file holds. Raises OSError, UnicodeDecodeError or YAMLError.

    By the parser in C, which is much faster. That has no bound on depth, so it is not for a stranger's file.
    """
    with path.open(encoding="utf-8") as stream:
        return yaml.load(stream, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))


def load_sections(path: Traversable, sections: Sequence[str]) -> dict[str, Any]:
    """A file that has just these sections at its top level. Raises DataFileError, which names it."""
    try:
        raw = load_yaml(path)
    except (OSError, UnicodeDecodeError, yaml.YAMLError) as error:
        raise DataFileError(f"{path}: can't be read: {error}. Restore the file or reinstall mercato.") from error
    if not isinstance(raw, dict) or set(raw) != set(sections):
        named = ", ".join(f"`{section}`" for section in sections)
        raise DataFileError(f"{path}: the top level must hold {named}, nothing else.")
    return raw
