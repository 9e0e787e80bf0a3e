"""Clubs that a text means without naming them there: "i toscani", "the Belgians", "Bielsa's men".

They are guesses, so the rules take no notice of them; the network weighs them as any other mention.
"""

from collections.abc import Iterable

from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.regions import regional_words
from mercato.model.languages import common_words
from mercato.register import Club

_SHORTEST = 3  # letters of a word that may stand for a whole name


def _words_for(club: Club, code: str) -> tuple[str, ...]:
    """With a capital the words of its name ("der VfL", "Chiefs"); without, its region's and its nicknames' forms."""
    initials = [word for name in club.names for word in name.text.split() if word[-1].isupper()]
    parts = [word for word in (*club.name.split(), *initials) if word[0].isupper() and len(word) >= _SHORTEST]
    bent = ((name.text.lower().removesuffix("s"), name.language) for name in club.nicknames)
    # Lyon's "gones" are not in the English "gone".
    bending = name_words()["bent_nicknames"]
    stems = [stem for stem, of in bent if of in bending and (of == code or stem not in common_words(code))]
    return (*parts, *regional_words(club), *stems, *(f"{stem}s" for stem in stems))


class Allusions:
    """Which club of a text a word or a country stands for: the one met last, else the first to come."""

    def __init__(self, clubs: Iterable[ClubName], code: str) -> None:
        self.by_word: dict[str, ClubName] = {}
        self.by_country: dict[str, ClubName] = {}
        self.named = {name.key: name for name in clubs}
        self._words = {key: dict.fromkeys(_words_for(n.club, code), n) for key, n in self.named.items() if n.club}
        for name in reversed(self.named.values()):
            self.meet(name)

    def meet(self, name: ClubName) -> None:
        """Notes that the text speaks of a club."""
        club = name.club
        if club is not None and not club.national:
            self.by_country[club.country] = name
            self.by_word |= self._words.get(name.key, {})
