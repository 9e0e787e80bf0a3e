"""Initials with stops are a part of the name behind them: "C.A. Osasuna", "K. Thuram", "Samuel J. Okoro"."""

import re

from mercato.extraction.grammar.items import Item, ItemKind
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.word_lists import name_words
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.mentions.word_parts import WordParts
from mercato.model.folding import fold

_INITIALS = re.compile(r"(?<![\w.])(?:[A-ZÀ-Þ]\. ?){1,4}$")
_REACH = 12  # characters of four initials
_WITH_MIDDLE = re.compile(r"\w\w+ [A-Z]")


def with_initials(text: str, items: list[Item], parts: WordParts) -> list[Item]:
    """The items, with such initials inside their names. One before a surname tells its bearers apart."""
    out: list[Item] = []
    for item in items:
        if len(out) > 1 and out[-1].key == "." and isinstance(item.value, ClubName | PersonName):
            if (name := _whole_name(out[-2], item)) is not None:
                item.start, item.value = out[-2].start, name
                del out[-2:]
            elif (first := _first_initial(text, out, item, parts.language)) is not None:
                item.start = out[first].start
                _take_initials(text[item.start : item.end], item, parts)
                del out[first:]
        out.append(item)
    return out


def follows_initials(text: str, start: int) -> bool:
    """Whether any stand right before an offset."""
    return _INITIALS.search(text, max(start - _REACH, 0), start) is not None


def _whole_name(first: Item, last: Item) -> PersonName | None:
    """The one name of "Samuel J" and "Okoro"."""
    given, surname = first.value, last.value
    if isinstance(given, PersonName) and isinstance(surname, PersonName) and _WITH_MIDDLE.fullmatch(given.name):
        return None if " " in surname.name else PersonName(f"{given.name}. {surname.name}")
    return None


def _first_initial(text: str, before: list[Item], name: Item, language: Language) -> int | None:
    """Where among the items before a name its initials begin. A lone letter may as well end a sentence: "plan B."."""
    found = _INITIALS.search(text, max(name.start - _REACH, before[0].start), name.start)
    first = next((at for at, item in enumerate(before) if found and item.start == found.start()), None)
    if first is None or len(before) - first > 2:
        return first
    if name.kind is ItemKind.CLUB or before[first].kind is not ItemKind.WORD:
        return None
    phrase = first and language.lexicon.match([item.key for item in before], first - 1)
    return None if phrase and phrase[0] > first else first


def _take_initials(written: str, item: Item, parts: WordParts) -> None:
    """Letters that many clubs have make one of a strange name: "C.D. Teruel". Else the first tells who is meant."""
    name = item.value
    if not isinstance(name, PersonName):
        return
    letters = written.removesuffix(name.name).replace(".", "").replace(" ", "")
    is_stranger = not (name.people or parts.is_surname(name.name))
    if is_stranger and parts.joined and letters.lower() in name_words()["club"]:  # in English "A.C." is a man's
        item.become(ItemKind.CLUB, ClubName(f"{letters} {name.name}"))
        return
    bearers = name.people or (one for one in parts.by_last_names(name.name) if one.shipped)
    item.value = PersonName(name.name, tuple(one for one in bearers if fold(one.name).startswith(fold(written[0]))))
