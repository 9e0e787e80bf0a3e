"""National teams that are named by their associations: "the Belgian FA", "la federazione turca"."""

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.names import ClubName
from mercato.register import Register

_REACH = 40  # characters before a nationality in which the words for an association begin


def with_associations(text: str, items: list[Item], language: Language, register: Register) -> list[Item]:
    """The items with each nationality and the words for an association beside it as one: that country's team."""
    words = any_of(language.words.get("associations", frozenset()))
    for nation in [item for item in items if item.kind is ItemKind.DEMONYM]:
        start, end = nation.start, nation.end
        if behind := words.match(text, end + 1):
            end = behind.end()
        else:
            before = words.finditer(text, max(start - _REACH, items[0].start), start)
            start = next((found.start() for found in before if found.end() + 1 == start), start)
        team = register.clubs.get(f"national:{nation.value}")
        if team is not None and (start, end) != (nation.start, nation.end):
            whole = Item(ItemKind.CLUB, start, end, KEYS[ItemKind.CLUB], value=ClubName(team.name, team))
            items = [whole if i is nation else i for i in items if i is nation or i.end <= start or end <= i.start]
    return items
