"""Hashtags that are names: "Robin #Gosens" and "#AtleticoMadrid" stand in the sentence as those."""

import re

from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.mentions.club_choice import ClubChoice
from mercato.extraction.mentions.word_parts import WordParts

_SHORTEST, _LONGEST = 3, 30  # letters of a word, and of a tag
_INNER_CAPITAL = re.compile(r"(?<=[a-z])(?=[A-Z])")


def spaced(tag: str) -> str:
    """The words that a hashtag runs together, as far as capitals tell them."""
    return _INNER_CAPITAL.sub(" ", tag)


def without_hashes(text: str, items: list[Item], clubs: ClubChoice, parts: WordParts) -> list[Item]:
    """The items of a sentence with each such hashtag as a name or a word."""
    for at, item in enumerate(items):
        if item.kind is not ItemKind.NAME or item.key[0] != "#":
            continue
        word = text[item.start + 1 : item.end]
        if item.key[1:] in parts.register.by_handle and not clubs.tagged(word):
            continue
        before = text[items[at - 1].start : item.start].rstrip(" ") if at else ""
        if names := parts.register.index.lookup(spaced(word)) or clubs.tagged(word):
            items[at] = Item(ItemKind.NAME, item.start + 1, item.end, KEYS[ItemKind.NAME], names)
        elif word.istitle() and (_calls_for_a_name(before, word, parts) or parts.is_well_known(word)):
            items[at] = Item(ItemKind.WORD, item.start + 1, item.end, word.lower())
    return [item for item in items if item.key != "#"]


def _calls_for_a_name(before: str, word: str, parts: WordParts) -> bool:
    """Behind a given name, or inside a sentence: "offerta per #Bellandri". A plain word is a topic: "di #Mercato"."""
    if not before.isalpha():
        return False
    return before.istitle() or (before in parts.language.preposition_roles and not _is_topic(word.lower(), parts))


def _is_topic(tag: str, parts: WordParts) -> bool:
    """A plain word, two of them run together, or one with a year."""
    cuts = range(_SHORTEST, min(len(tag), _LONGEST) - _SHORTEST + 1)
    is_two = any(tag[:at] in parts.common and tag[at:] in parts.common for at in cuts)
    return is_two or not tag.isalpha() or tag in parts.common or tag in parts.vocabulary
