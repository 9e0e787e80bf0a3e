"""One club under several names, as far as only a person's other reports can tell."""

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from mercato.model import Claim, ClubRef, Role
from mercato.model.rumours import Rumour
from mercato.register import WOMENS_SIDE
from mercato.rumours.entries import Entry
from mercato.rumours.names import PLAIN, Names, club_parts, is_plain, word_rows

_SECOND_TEAM = re.compile(rf"\b(?:{'|'.join(word for row in word_rows('second_teams.txt') for word in row)})(?!\w)")


def with_womens_sides(person: str, entries: Sequence[Entry], earlier: Iterable[Rumour], names: Names) -> list[Entry]:
    """The entries of a player whom the register lacks, all at the women's teams once one of her clubs is one."""
    before = (key for rumour in earlier if not rumour.post for key in (rumour.club, *rumour.from_keys))
    is_told = any(tells_of_a_woman(entry, names) for entry in entries) or any(map(names.is_womens, before))
    if person in names.register.people or not is_told:
        return list(entries)
    return [at_womens_sides(entry, names) for entry in entries]


def tells_of_a_woman(entry: Entry, names: Names) -> bool:
    """Whether an entry has a player at a women's team; a coach there may be a man."""
    return entry.claim.role is Role.PLAYER and any(map(names.is_womens, entry.clubs))


def at_womens_sides(entry: Entry, names: Names) -> Entry:
    """A player's entry with the women's teams of its clubs."""
    return _renamed(entry, names.womens_side, names) if entry.claim.role is Role.PLAYER else entry


def with_one_name(entries: Sequence[Entry], earlier: Iterable[Rumour], names: Names) -> list[Entry]:
    """A person's entries, each club that the register lacks under the fullest name that these or `earlier` give."""
    called = {rumour.club: rumour.club_name for rumour in earlier if is_plain(rumour.club, names.register)}
    for entry in entries:
        said = ((names.club_key(club), club.name) for club in _clubs(entry))
        called |= {key: name for key, name in said if is_plain(key, names.register) and key not in called}
    fuller = {key: ClubRef(called[full]) for key in called if (full := fullest(key, called)) != key}
    if not fuller:
        return list(entries)
    return [_renamed(entry, lambda club: fuller.get(names.club_key(club), club), names) for entry in entries]


def fullest(key: str, others: Iterable[str]) -> str:
    """The key of "SV Todesfelde" for that of "Todesfelde"; its own where the others have none such, or a TSV too."""
    fitting = sorted({other for other in others if is_short_for(key, other)}, key=lambda other: (-len(other), other))
    return fitting[0] if fitting and all(is_short_for(other, fitting[0]) for other in fitting) else key


def is_short_for(key: str, other: str) -> bool:
    """Whether two keys are one, or of a name that the register lacks and of the same with "FC" or the like."""
    if key == other or not (key.startswith(PLAIN) and other.startswith(PLAIN)):
        return key == other
    (name, forms), (other_name, other_forms) = club_parts(key), club_parts(other)
    return bool(name) and name == other_name and forms <= other_forms


def are_alike(key: str, other: str) -> bool:
    """Whether one of two keys is short for the other; forecasts have them without the prefix."""
    if key == other:
        return True
    key, other = (PLAIN + one.removeprefix(PLAIN) for one in (key, other))
    return is_short_for(key, other) or is_short_for(other, key)


def first_team(name: str) -> str:
    """A club's name without what marks a youth or second team."""
    return " ".join(_SECOND_TEAM.sub(" ", name).split())


def is_further_team(name: str) -> bool:
    """Whether a club's name is that of its women's, youth or second team."""
    return name.endswith(WOMENS_SIDE.format("")) or first_team(name) != name


def _clubs(entry: Entry) -> list[ClubRef]:
    return [club for club in (entry.claim.to, entry.claim.from_, entry.claim.club) if club]


def _renamed(entry: Entry, meant: Callable[[ClubRef], ClubRef], names: Names) -> Entry:
    to, from_, own = (club and meant(club) for club in (entry.claim.to, entry.claim.from_, entry.claim.club))
    return with_claim(entry, replace(entry.claim, to=to, from_=from_, club=own), names)


def with_claim(entry: Entry, claim: Claim, names: Names) -> Entry:
    """The entry with a claim that has other clubs."""
    keys = frozenset(names.club_key(club) for club in (claim.to, claim.from_, claim.club) if club)
    club, home = (names.club_key(one) if one else "" for one in (claim.goal, claim.from_ or claim.club))
    return replace(entry, claim=claim, club=club, clubs=keys, home=home)
