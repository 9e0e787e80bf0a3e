"""What clubs are called after their region or their colours: words that many clubs share."""

from functools import lru_cache

from mercato.model.languages import listed_lines
from mercato.register import Club


def regional_words(club: Club) -> tuple[str, ...]:
    """The words, in small letters, that `regions.txt` has for a club or for its town."""
    table = regions()
    return table.get(f"={club.name}", ()) + (table.get(club.city[0].text, ()) if club.city else ())


@lru_cache(maxsize=1)
def regions() -> dict[str, tuple[str, ...]]:
    """The words for each town, and for each club with "=" before its name."""
    found: dict[str, tuple[str, ...]] = {}
    for line in listed_lines("lists/regions.txt"):
        words, bearers = line.split(": ")
        for bearer in bearers.split(", "):
            found[bearer] = (*found.get(bearer, ()), *words.split(", "))
    return found
