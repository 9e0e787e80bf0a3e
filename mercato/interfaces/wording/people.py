"""People in words where a name alone won't do."""

from mercato.register import Register
from mercato.rumours.names import PLAIN


def person_called(register: Register, key: str, spelt: str = "") -> str:
    """A key as a user would write it; one of the register's with its name. A key has lost how the name is `spelt`."""
    if key in register.people:
        return f"{register.people[key].name} ({key})"
    folded, _, club = key.removeprefix(PLAIN).partition("@")
    name = spelt or folded.title()
    at = register.clubs[club].name if club in register.clubs else club.removeprefix(PLAIN).title()
    return f"{name} @ {at}" if club else name
