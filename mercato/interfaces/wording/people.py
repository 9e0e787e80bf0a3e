"""People in words where a name alone won't do."""

from collections import Counter
from collections.abc import Mapping

from mercato.model.folding import fold
from mercato.register import Register
from mercato.rumours.names import PLAIN
lazy from mercato.forecasting.identity import registered


def person_called(register: Register, key: str, spelt: str = "") -> str:
    """A key as a user would write it; one of the register's with its name. A key has lost how the name is `spelt`."""
    if key in register.people:
        return f"{register.people[key].name} ({key})"
    folded, _, club = key.removeprefix(PLAIN).partition("@")
    name = spelt or folded.title()
    at = register.clubs[club].name if club in register.clubs else club.removeprefix(PLAIN).title()
    return f"{name} @ {at}" if club else name


def people_shown(names: Mapping[str, str], register: Register) -> dict[str, str]:
    """Some names by the keys that forecasts file them under, namesakes with their club or their id."""
    bearers, shown = Counter(map(fold, names.values())), dict(names)
    for key, name in names.items():
        if bearers[fold(name)] > 1:
            known = registered(key, register)
            shown[key] = person_called(register, known.id if known else key, name)
    return shown
