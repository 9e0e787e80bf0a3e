"""What a sentence is made of once names, figures and phrases are found: a row of items."""

from enum import IntEnum, auto

import msgspec

from mercato.model import Money
from mercato.register import NameEntry, NameKind


class ItemKind(IntEnum):
    """What an item is."""

    WORD = 0
    MARK = auto()
    NUMBER = auto()
    MONEY = auto()
    AGE = auto()
    DATE = auto()
    LENGTH = auto()
    NAME = auto()
    PERSON = auto()
    CLUB = auto()
    OUTLET = auto()
    COUNTRY = auto()
    DEMONYM = auto()
    COMPETITION = auto()
    GROUND = auto()
    CITY = auto()
    PHRASE = auto()
    PERCENT = auto()


NATIONS = frozenset({ItemKind.COUNTRY, ItemKind.DEMONYM})
NO_NAME = object()
"""The value of a word that names nobody, though it has a capital."""
KEYS = {
    ItemKind.MONEY: "<money>",
    ItemKind.AGE: "<age>",
    ItemKind.DATE: "<date>",
    ItemKind.LENGTH: "<length>",
    ItemKind.NAME: "<name>",
    ItemKind.PERSON: "<person>",
    ItemKind.CLUB: "<club>",
    ItemKind.OUTLET: "<outlet>",
    ItemKind.COUNTRY: "<country>",
    ItemKind.DEMONYM: "<demonym>",
    ItemKind.COMPETITION: "<competition>",
    ItemKind.GROUND: "<ground>",
    ItemKind.CITY: "<city>",
    ItemKind.PERCENT: "<percent>",
}


class Item(msgspec.Struct, eq=False, gc=False):
    """A run of characters that stands for one thing. `key` is what patterns see: the word, or "<club>".

    Made by the hundred for each text, as nodes are: a Struct is made in a third of a dataclass's time.
    """

    kind: ItemKind
    start: int
    end: int
    key: str
    names: tuple[NameEntry, ...] = ()
    value: object = None
    # Whether its words are not the name, and only point back to it: "the latter".
    is_anaphor: bool = False

    @property
    def may_be_town(self) -> bool:
        """Whether the register has a town of this name, whatever it was taken for."""
        return any(entry.kind is NameKind.CITY for entry in self.names)

    def become(self, kind: ItemKind, value: object) -> None:
        """Makes it stand for a thing of that kind."""
        self.kind, self.key, self.value = kind, KEYS[kind], value


class Figure(msgspec.Struct, eq=False, gc=False):
    """A figure read from text: an amount, an age, a date, a length of time, a percentage."""

    kind: ItemKind
    start: int
    end: int
    money: Money | None = None
    number: float | None = None
    date: str | None = None
    word: str = ""
    # Whether a sum is the last of two that tell of a change: "by £5m to £65m".
    is_changed: bool = False
