"""Women's teams that the register lacks: "Linfield Ladies" are not Linfield, and "Ladies" is no club."""

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.word_lists import any_of, club_words
from mercato.extraction.mentions.name_company import is_strange
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.mentions.word_parts import WordParts
from mercato.register import WOMENS_SIDE, Register

_LONGEST = 12  # characters behind the last item, for a word in small letters that no table has is none


def with_womens_teams(text: str, items: list[Item], parts: WordParts) -> list[Item]:
    """The items with each such word in the name before it. A team has one name in all languages: "Getafe Women"."""
    women = any_of(club_words()["women"])
    if not items or not women.search(text, items[0].start, items[-1].end + _LONGEST):
        return items
    out: list[Item] = []
    for item in items:
        if out and item.start < out[-1].end:
            continue
        word = women.match(text, item.end + 1) if text[item.end : item.end + 1] == " " else None
        if word and (club := _club(text, item, parts, has_capital=not word[0].islower())):
            team = _team(club, parts.register)
            item = Item(ItemKind.CLUB, item.start, word.end(), KEYS[ItemKind.CLUB], value=team)
        out.append(item)
    return out


def _club(text: str, item: Item, parts: WordParts, *, has_capital: bool) -> ClubName | None:
    """Whose team it would be. A country's is the country's; a strange word is a club only where both have a capital."""
    if isinstance(item.value, ClubName):
        return None if item.value.is_national else item.value
    written = text[item.start : item.end]
    is_town = item.kind is ItemKind.WORD and is_strange(text, item, parts) and not parts.is_word(written)
    return ClubName(written) if has_capital and (is_town or item.kind is ItemKind.CITY) else None


def _team(club: ClubName, register: Register) -> ClubName:
    if club.club is not None and club.club.gender == "w":
        return club
    known = register.womens_side(club.name)
    return ClubName(known.name, known) if known else ClubName(WOMENS_SIDE.format(club.name))
