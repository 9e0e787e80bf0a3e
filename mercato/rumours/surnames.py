"""A surname alone, without any club ("Hojlund renews"), is the register's man only while no other may be meant.

Who else is in the news changes as texts come in. So such a claim has a node of its own, which tells the year and whom
it is taken for, and `people.settle` decides with the rest of its block.
"""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from mercato.model import Claim
from mercato.register import Person
from mercato.rumours.names import PLAIN, Names, block_of, name_words, person_plain
from mercato.rumours.verdicts import Judged

_GUESSED = "@?"
_AGES = {"player": (16, 40), "coach": (25, 75)}


class Guess(NamedTuple):
    """Whom a surname of some year is taken for."""

    year: int
    person: str


def guess_of(node: str) -> Guess | None:
    """What the node of a bare surname tells; None of any other."""
    year, _, person = node.partition(_GUESSED)[2].partition(" ")
    return Guess(int(year), person) if node.startswith(PLAIN) and year.isdecimal() and person else None


def node_of(claim: Claim, person: str, day: date, names: Names, judged: Judged) -> str:
    """The node of a claim that is taken for a `person`'s: his key, unless it has nothing but his surname."""
    words, known = name_words(claim.person.name), names.register.people.get(person)
    if claim.to or claim.from_ or claim.club or len(words) != 1 or known is None:
        return person
    plain = person_plain(claim.person)
    if block_of(known.name) != block_of(claim.person.name) or judged.key(plain) == person:
        return person
    if any(judged.key(other.id) != person for other in _active(names.bearers(claim.person.name), day)):
        return plain
    return f"{plain}{_GUESSED}{day.year} {person}"


def _active(people: list[Person], day: date) -> Iterator[Person]:
    """Players and coaches who have a club, unless their age speaks against it."""
    for person in people:
        if person.club_id and person.role in _AGES:
            (least, most), age = _AGES[person.role], person.age_on(day)
            if age is None or (least <= age[1] and age[0] <= most):
                yield person
