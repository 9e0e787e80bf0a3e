"""Clubs that a text means without naming them there: "i toscani", "the Belgians", "Bielsa's men".

They are guesses, so the rules take no notice of them; the network weighs them as any other mention.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from importlib.resources import files

from mercato.extraction.names import ClubName


@lru_cache(maxsize=1)
def regional_words() -> dict[str, tuple[str, ...]]:
    """For each town the words by which its clubs are called after their region, from `regions.txt`."""
    found: dict[str, tuple[str, ...]] = {}
    for line in files("mercato.extraction").joinpath("regions.txt").read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            words, towns = line.split(": ")
            for town in towns.split(", "):
                found[town] = (*found.get(town, ()), *words.split(", "))
    return found


class Allusions:
    """Which club of a text a region's word or a country stands for: the one met last, else the first to come."""

    def __init__(self, clubs: Iterable[ClubName]) -> None:
        self.by_word: dict[str, ClubName] = {}
        self.by_country: dict[str, ClubName] = {}
        self.named = {name.key: name for name in clubs}
        for name in reversed(self.named.values()):
            self.meet(name)

    def meet(self, name: ClubName) -> None:
        """Notes that the text speaks of a club."""
        club = name.club
        if club is not None and not club.national:
            self.by_country[club.country] = name
            for word in regional_words().get(club.city[0].text, ()) if club.city else ():
                self.by_word[word] = name
