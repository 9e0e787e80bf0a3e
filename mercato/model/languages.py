"""Which languages there are: those whose folder of data lies beside the reader."""

from functools import lru_cache
from importlib.resources import files
from importlib.resources.abc import Traversable


def language_folders() -> Traversable:
    """The folder that holds one folder of data for each language."""
    return files("mercato").joinpath("extraction", "languages")


@lru_cache(maxsize=1)
def language_codes() -> tuple[str, ...]:
    """The ISO 639-1 codes of the languages that can be read, found by their folders."""
    return tuple(
        sorted(
            folder.name
            for folder in language_folders().iterdir()
            if folder.is_dir() and folder.joinpath("language.yaml").is_file()
        )
    )


def is_foreign(code: str | None) -> bool:
    """Whether a language is known, and is none of those that are read."""
    return code is not None and code not in language_codes()


@lru_cache(maxsize=16)
def common_words(code: str) -> frozenset[str]:
    """Words of a language that are no names, in small letters, from its `common_words.txt`; none without one."""
    return frozenset(listed_words(f"languages/{code}/common_words.txt"))


@lru_cache(maxsize=1)
def listed_given_names() -> frozenset[str]:
    """First names of people in football all over the world, as `given_names.txt` writes them."""
    groups = (line.partition(":")[2] for line in listed_lines("lists/given_names.txt"))
    return frozenset(name.strip() for group in groups for name in group.split(",")) - {""}


def listed_words(name: str) -> list[str]:
    """The words of `listed_lines`."""
    return [word for line in listed_lines(name) for word in line.split()]


def listed_lines(name: str) -> list[str]:
    """The lines of a file beside the reader, but for comments and empty ones; none where there is no such file."""
    path = files("mercato").joinpath("extraction", name)
    lines = path.read_text(encoding="utf-8").splitlines() if path.is_file() else []
    return [line for line in lines if line and not line.startswith("#")]
