"""A person of a document: the fullest name, and what the text and the register say of them."""

from collections import Counter

import msgspec

from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.mentions.names import ClubName
from mercato.model import PersonRef
from mercato.register import Person


class Being(msgspec.Struct, eq=False):
    """A person of the document: the fullest name, what the text and the register say of them."""

    name: str
    people: tuple[Person, ...] = ()
    age: int | None = None
    positions: set[str] = set()
    countries: set[str] = set()
    current: Counter[str] = msgspec.field(default_factory=Counter)
    former: set[str] = set()
    # The club that has borrowed the player, with its words: his club only where no other is known.
    borrower: tuple[ClubName, Offsets] | None = None
    employer: ClubName | None = None
    role: str = "player"
    first: Offsets = (0, 0)
    clubs: dict[str, ClubName] = {}
    spans: dict[str, Offsets] = {}

    @property
    def person(self) -> Person | None:
        """The register's person, where only one is left."""
        return self.people[0] if len(self.people) == 1 else None

    @property
    def is_well_known(self) -> bool:
        """Whether they may be somebody who is shipped, not only imported."""
        return any(person.shipped for person in self.people)

    @property
    def ref(self) -> PersonRef:
        """The person as a claim speaks of them: the document's fullest name."""
        return PersonRef(self.name, self.person.id if self.person else None)

    @property
    def club(self) -> ClubName | None:
        """The club that the text puts them at."""
        return self.clubs[max(self.current, key=self.current.__getitem__)] if self.current else None

    def is_at(self, club: ClubName) -> bool:
        """Whether this is the club that the text puts them at."""
        return club.key in self.current and max(self.current, key=self.current.__getitem__) == club.key

    def at(self, club: ClubName, span: Offsets, weight: int = 1) -> None:
        """Notes that the text puts them at the club."""
        self.current[club.key] += weight
        self.clubs[club.key] = club
        self.spans.setdefault(club.key, span)
