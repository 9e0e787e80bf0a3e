"""Lists of women's football mostly say "Chelsea" for Chelsea Women, and tell nothing of the men's moves."""

from collections import Counter
from collections.abc import Mapping, Sequence

from mercato.model import ClubRef, PersonRef
from mercato.model.folding import fold
from mercato.register import WOMENS_SIDE, Person, Register
from mercato.rumours.names import Names
from mercato.rumours.outcomes import folded_names

Cells = Mapping[str, str]


def womens_rows(register: Register, rows: Sequence[Cells]) -> list[bool]:
    """For each row of a list, whether it is of women's football.

    Its league tells, by its name or by most of its players whom the register has; where it has none, those of all.
    """
    womens = {
        fold(name)
        for one in register.competitions.values()
        if one.gender == "w"
        for name in (one.id, one.name, *(name.text for name in one.names))
    }
    lead: Counter[str] = Counter()
    for cells in rows:
        lead[_league(cells)] += _vote(register, cells)
    whole = lead.total()
    return [league in womens or (lead[league] or whole) > 0 for league in map(_league, rows)]


def womens_team(club: ClubRef, names: Names) -> ClubRef:
    """The team that a women's list covers by a club's name. One that may be the men's is never taken for it."""
    if names.is_womens(names.club_key(club)):
        return club
    side = names.womens_side(club)
    return side if side != club else ClubRef(WOMENS_SIDE.format(club.name))


def people_listed(person: PersonRef, register: Register) -> list[Person]:
    """Those of the register whom a row may mean."""
    known = register.people.get(person.id or "")
    return [known] if known else [one for name in folded_names(person.name) for one in register.people_called(name)]


def _league(cells: Cells) -> str:
    return fold(cells.get("league") or cells.get("to_league") or cells.get("from_league", ""))


def _vote(register: Register, cells: Cells) -> int:
    """1 for a woman, -1 for a man, 0 where the register has nobody of that name, or both."""
    genders = {one.gender for one in people_listed(PersonRef(cells["player"], cells.get("player_id")), register)}
    return ("w" in genders) - ("m" in genders)
