"""Two names in a list that have a word in common, and say it once (conjunction reduction)."""

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import NameKind

_WORD = 20  # characters that hold a word for siblings


def complete_names(text: str, items: list[Item], parts: WordParts) -> None:
    """Gives the shortened name of each such pair its whole value."""
    for first, joint, second in zip(items, items[1:], items[2:], strict=False):
        if joint.key not in parts.language.words["conjunctions"] or text[first.end : second.start] != f" {joint.key} ":
            continue
        if isinstance(first.value, ClubName):
            # Inside a sentence a new clause may begin: "out of favour at Bristol City and Rovers have bid".
            if first is items[0] or text[second.end : second.end + 1] in ",.\n":
                _share_town(text, first, second, parts)
        elif isinstance(second.value, PersonName) and first.kind in (ItemKind.PERSON, ItemKind.WORD):
            _share_surname(text, first, second.value, parts)


def _share_town(text: str, first: Item, second: Item, parts: WordParts) -> None:
    """ "Sheffield United and Wednesday"."""
    town, rest = text[first.start : first.end].rpartition(" ")[0], text[second.start : second.end]
    if not (town and rest.istitle()):
        return
    index = parts.register.index
    for id_ in index.ids(f"{town} {rest}", NameKind.CLUB):
        club = parts.register.clubs[id_]
        is_read = isinstance(second.value, ClubName) and second.value.key == id_
        if club.shipped and id_ in index.ids(town, NameKind.CITY) and not is_read:
            second.become(ItemKind.CLUB, ClubName(club.name, club))


def _share_surname(text: str, first: Item, second: PersonName, parts: WordParts) -> None:
    """ "Jude and Jobe Bellingham". Many go by a first name alone: they must be called siblings, or he be well known."""
    given, surname = text[first.start : first.end].rpartition(" ")[2], second.name.partition(" ")[2]
    if not (surname and given.istitle()):
        return
    middle, _, last = surname.partition(" ")
    surname = last if last and parts.is_given_name(middle) else surname
    start, name = first.end - len(given), f"{given} {surname}"
    whole = PersonName(name, parts.register.people_called(name))
    before = text[max(start - _WORD, 0) : start].lower().split()[-1:]
    are_siblings = not parts.language.words.get("siblings", frozenset()).isdisjoint(before)
    is_own_name = start > first.start or parts.is_surname(given) or parts.is_well_known(given)
    is_family = parts.is_surname(given) and not parts.is_given_name(given)  # "i fratelli Thuram e Nico Paz"
    if (are_siblings and not (is_family or parts.is_well_known(given))) or (whole.is_well_known and not is_own_name):
        first.start = start  # where nouns have capitals, "Zwillinge" was taken for his first name
        first.become(ItemKind.PERSON, whole)
